using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Answers for one month whether every branch met and people were reached, and whether the promises are kept.</summary>
public sealed class ParticipationSummaries(HubDatabase database, HubCalendar calendar, TimeProvider clock) : IFeature
{
    private const int MaxOpenPromises = 20;

    /// <param name="requested">Null for the running month, or the one before while only that has had a meeting.</param>
    public async Task<ParticipationSummary> Read(NodeRow node, Period? requested, CancellationToken cancellation)
    {
        var today = calendar.DateOf(clock.Now());
        var running = Period.From(Cycle.Month, today);
        var month = requested
            ?? Period.Parse(
                await database.First<string>(
                    $"""
                    select max(month) from month_turnout
                    where node = {node.Id} and month in ({running.Previous.Id}, {running.Id}) and meetings > 0
                    """,
                    cancellation
                )
            )
            ?? running;
        Sql isOwn = $"node = {node.Id} and month = {month.Id}";
        var (meetings, unnamed, expected, present) = await database.First<(int, int, int, int)>(
            $"""
            select cast(coalesce(sum(meetings), 0) as bigint), cast(coalesce(sum(unnamed), 0) as bigint),
                coalesce((select expected from month_reach where {isOwn}), 0),
                coalesce((select present from month_reach where {isOwn}), 0)
            from month_turnout where {isOwn}
            """,
            cancellation
        );
        var (branches, branchesMet) = await database.First<(int, int)>(
            $"""
            select count(*), count((select 1 from month_turnout t
                where t.node = n.id and t.month = {month.Id} and t.meetings > t.from_above limit 1))
            from node n
            where {Stretch.FromString(
                node.Path
            ).Holds} and n.kind in ('Branch', 'JointBranch') and n.dissolved_at is null
            """,
            cancellation
        );
        var promises = await ReadPromises(node, Period.From(Cycle.Year, month.First), today, cancellation);
        return new ParticipationSummary(
            month.Id,
            meetings,
            expected,
            present,
            unnamed,
            branches,
            branchesMet,
            promises
        );
    }

    private async Task<PromiseSummary> ReadPromises(
        NodeRow node,
        Period year,
        DateOnly today,
        CancellationToken cancellation
    )
    {
        Sql replies = $"""
            from opinion_reply r cross join gathering g cross join node n
            where g.id = r.gathering and n.id = g.node and {Stretch.FromString(
                node.Path
            ).Holds} and g.voided = 0 and g.trial = 0
            """;
        var (done, declined) = await database.First<(int, int)>(
            $"""
            select count(case when r.outcome = 'Done' then 1 end), count(case when r.outcome = 'Declined' then 1 end)
            {replies} and r.outcome_at >= {year.Begins(calendar)} and r.outcome_at < {year.Ends(calendar)}
                and {OpinionReplies.IsLatest}
            """,
            cancellation
        );
        var open = await database.Query<PromiseRow>(
            $"""
            select g.id as gathering, g.node as host, {BranchOfGroup.PlaceName($"n")} as host_name, g.type, r.text,
                coalesce(r.outcome_due, r.due) as due
            {replies} and {OpinionReplies.IsOpenPromise} order by 6, r.at, r.opinion
            """,
            cancellation
        );
        var late = open.Count(it => it.Due < today);
        return new PromiseSummary(
            done,
            declined,
            open.Count - late,
            late,
            [.. open.Take(MaxOpenPromises).Select(Show)]
        );

        // What was said in a room below stays there.
        OpenPromise Show(PromiseRow it) =>
            it.Host == node.Id && it.Type.ShowsTopicOutside(it.Host) && !it.Type.IsCommittee()
                ? new OpenPromise(it.HostName, it.Due, it.Gathering, it.Text)
                : new OpenPromise(it.HostName, it.Due, null, null);
    }

    [method: ExplicitConstructor]
    private sealed record PromiseRow(
        string Gathering,
        string Host,
        string HostName,
        GatheringType Type,
        string Text,
        DateOnly Due
    );
}
