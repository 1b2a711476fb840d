using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>A gathering on the branch's page.</summary>
/// <param name="Id">Absent, like the topic, where the gathering is not for all the branch's members.</param>
/// <param name="Host">Who holds it, unless that is the branch itself.</param>
internal sealed record MonthGathering(
    string? Id,
    GatheringType Type,
    string? Topic,
    string? Host,
    DateTimeOffset At,
    bool Held
);

/// <summary>A duty as members see it: done, planned or neither, and never late.</summary>
internal sealed record MonthDuty(string Id, string Zh, string En, bool Done, bool Planned);

internal sealed record BranchThisMonth(string Branch, string Month, MonthGathering[] Gatherings, MonthDuty[] Duties);

/// <summary>The running month of a branch, for its members: without late marks and without absentees.</summary>
internal sealed class ThisMonth(
    HubDatabase database,
    DutyUpdater books,
    DutyQueries duties,
    DutyPlans plans,
    DutyPolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public async Task<BranchThisMonth> Get(NodeRow node)
    {
        var (branch, path) =
            node.Kind == NodeKind.Group ? (node.Parent!, node.Path[..^(node.Id.Length + 1)]) : (node.Id, node.Path);
        await books.Settle(branch);
        var (now, versions) = (clock.Now(), await policies.Versions());
        var month = Period.From(Cycle.Month, calendar.DateOf(now));
        var planned = await plans.GetAll([(branch, path)], versions, now);
        var held = await duties.Gatherings([branch], month);
        var all = held.Where(it => it.Expected > 0 || it.Host == branch)
            .Concat(planned.Where(it => month.Holds(calendar.DateOf(it.OpenedAt))))
            .OrderBy(static it => it.OpenedAt)
            .ToList();
        var words = (
            await database.Query<(string Id, string Topic, string Host)>(
                $"select id, topic, node_name from gathering where id in {all.Select(static it => it.Gathering).ToArray()}"
            )
        ).ToDictionary(static it => it.Id);
        var lines = (await duties.Lines([branch], month))
            .Where(it => it.IsOwed && it.Period == month.Id)
            .Select(it => plans.WithPlan(it, planned));
        return new BranchThisMonth(
            branch,
            month.Id,
            [.. all.DistinctBy(static it => it.Gathering).Select(Shown)],
            [
                .. versions
                    .Running(month.First)
                    .Where(static it => Serving.KindFor(it) is not null)
                    .Join(
                        lines,
                        static it => it.Id,
                        static it => it.Duty,
                        static (rule, line) =>
                            new MonthDuty(
                                rule.Id,
                                rule.Zh,
                                rule.En,
                                line.State == DutyState.Done,
                                line.State == DutyState.Planned
                            )
                    ),
            ]
        );

        MonthGathering Shown(HeldGathering it)
        {
            var (id, topic, host) = words[it.Gathering];
            var isForAll =
                !it.Kind.IsCommittee()
                && !it.Kind.SpansUnits()
                && node.Path.Contains($"/{it.Host}/", StringComparison.Ordinal);
            return new MonthGathering(
                isForAll ? id : null,
                it.Kind,
                isForAll ? topic : null,
                it.Host == branch ? null : host,
                it.OpenedAt,
                held.Contains(it)
            );
        }
    }
}
