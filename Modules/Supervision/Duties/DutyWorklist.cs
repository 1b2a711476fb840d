using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>
/// The desk's lines about duties: those for which nothing is planned, and in grey those that were missed.
/// </summary>
[PartOf(OptionalPart.Records)]
internal sealed class DutyWorklist(HubDatabase database, DutyPolicies policies, DutyPlans plans, HubCalendar calendar)
    : IFeature,
        IWorklistSource
{
    /// <summary>A duty of a quarter or a year comes to the desk in its last month.</summary>
    private static readonly TimeSpan Ahead = TimeSpan.FromDays(31);

    public async Task<IEnumerable<WorkItem>> GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var nodes = await database.Query<(string Id, string Path, string Name)>(
            $"select id, path, name from node where id in ({Responsible.Nodes(officer, now)} limit {Paging.Max})",
            cancellation
        );
        if (nodes.Count == 0)
        {
            return [];
        }

        // Dues and the end of a term have lines of their own.
        string[] ids = [.. nodes.Select(static it => it.Id)];
        var open = await database.Query<DutyLine>(
            $"""
            select node, ends_at, duty, period, state, have, needs, proof, at from duty
            where node in {ids} and ends_at > {now} and ends_at <= {now + Ahead} and state = 'Open'
                and duty not in ('dues', 'election') order by ends_at, node, duty
            """,
            cancellation
        );
        var missed = await database.Query<(string Node, string Name, DateTimeOffset EndsAt, string Duty)>(
            $"""
            select n.id, n.name, d.ends_at, d.duty from node n cross join duty d
            where (n.id in {ids} or n.parent in {ids}) and d.node = n.id and d.ends_at > {now - MissedNotices.Shown}
                and d.ends_at <= {now} and d.state = 'Missed' and d.reason is null
            limit {Paging.Max}
            """,
            cancellation
        );
        var versions = await policies.Versions(cancellation);
        var planned =
            open.Count == 0 ? [] : await plans.GetAll(nodes.Select(static it => (it.Id, it.Path)), versions, now);
        var rules = versions.Running(calendar.DateOf(now));
        return open.Where(it => plans.WithPlan(it, planned).State == DutyState.Open)
            .Join(
                rules.Index(),
                static line => line.Duty,
                static rule => rule.Item.Id,
                static (line, rule) => Unplanned(line, rule.Item, rule.Index)
            )
            .Concat(
                missed.Select(static it => new WorkItem(
                    WorkItemKind.DutyMissed,
                    $"{it.Node}/{it.Duty}",
                    it.Name,
                    it.EndsAt,
                    null
                )
                {
                    Theirs = true,
                    To = PageOf(it.Node, it.EndsAt),
                })
            );
    }

    /// <summary>
    /// Of duties that end together, the desk shows the one with the lowest id: the shortest period, then the order of
    /// the list.
    /// </summary>
    private static WorkItem Unplanned(DutyLine line, DutyRule rule, int place) =>
        new(WorkItemKind.Duty, $"{(int)rule.Cycle:00}.{place:00}/{line.Node}", rule.Zh, null, line.EndsAt)
        {
            Variant = rule.IsAdded ? null : rule.Id,
            To = $"/org/year/{line.Node}?do={rule.Id}",
        };

    // At midnight on New Year's Eve the year is the old one in every time zone of China.
    private static string PageOf(string node, DateTimeOffset ended) =>
        $"/org/year/{node}?year={ended.AddHours(-1).Year}";
}
