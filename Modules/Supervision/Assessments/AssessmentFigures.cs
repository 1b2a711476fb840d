namespace Modules.Supervision;

/// <summary>The two figures that only assessments need: posts filled, and flags decided in time.</summary>
internal sealed class AssessmentFigures(
    HubDatabase database,
    WorkingDays workingDays,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IFigures
{
    public static readonly Definition PostsFilled = new(
        "postsFilled",
        "班子配备率",
        "Posts filled",
        "期末（本期为现在）有人担任的支部岗位",
        "posts of branches that are held at the end of the period, or now while it runs",
        "书记岗位，以及期内设有的其他支委岗位",
        "the secretary's post, and every other committee post that was held during the period"
    );

    public static readonly Definition FlagsInTime = new(
        "flagsInTime",
        "举报及时处理率",
        "Flags decided in time",
        "在 1 个工作日内处理的举报",
        "flags that were decided within 1 working day",
        "期内的全部举报（未到时限的除外）",
        "all flags of the period, except those that still have time"
    );

    public int Position => 70;

    public IReadOnlyList<Definition> Defines { get; } = [PostsFilled, FlagsInTime];

    public Task<IReadOnlyList<NodeShare>> Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    ) => figure == PostsFilled ? Posts(stretch, period, cancellation) : Flags(stretch, period, cancellation);

    private async Task<IReadOnlyList<NodeShare>> Posts(Stretch stretch, Period period, CancellationToken cancellation)
    {
        var (begins, last) = (
            period.Begins(calendar),
            new[] { period.Ends(calendar).AddMilliseconds(-1), clock.Now() }.Min()
        );
        var rows = await database.Query<(string Node, string Path, long Filled, long Posts)>(
            $"""
            select n.id, n.path, count(distinct case when coalesce(o.ended_at, o.until, {long.MaxValue}) > {last}
                then o.role end),
                1 + count(distinct case when o.role <> 'Secretary' then o.role end)
            from node n left join office o on o.node = n.id and o.role in {Oversight.CommitteeRoles}
                and o.since <= {last} and coalesce(o.ended_at, o.until, {long.MaxValue}) > {begins}
            where {stretch.Holds} and n.kind in ('Branch', 'JointBranch') and n.created_at <= {last}
                and (n.dissolved_at is null or n.dissolved_at > {last})
            group by n.id, n.path
            """,
            cancellation
        );
        return last < begins ? [] : [.. rows.Select(static it => new NodeShare(it.Node, it.Path, it.Filled, it.Posts))];
    }

    private async Task<IReadOnlyList<NodeShare>> Flags(Stretch stretch, Period period, CancellationToken cancellation)
    {
        var now = clock.Now();
        var flags = await database.Query<(string Node, string Path, DateTimeOffset At, long? DecidedAt)>(
            $"""
            select n.id, n.path, f.at, f.decided_at from node n join flag_time f on f.node = n.id
            where {stretch.Holds} and f.at >= {period.Begins(calendar)} and f.at < {period.Ends(calendar)}
            """,
            cancellation
        );
        return
        [
            .. flags
                .Select(it => (it.Node, it.Path, it.DecidedAt, Due: workingDays.EndOf(it.At, 1)))
                .Where(it => it.DecidedAt is not null || it.Due <= now)
                .GroupBy(static it => (it.Node, it.Path))
                .Select(static same => new NodeShare(
                    same.Key.Node,
                    same.Key.Path,
                    same.Count(static it => it.DecidedAt < it.Due.Ms()),
                    same.Count()
                )),
        ];
    }
}
