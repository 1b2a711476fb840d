namespace Modules.Supervision;

/// <summary>A branch's gatherings and duties, divided among those who led it.</summary>
internal sealed class FileDuties(HubDatabase database, DutyQueries duties, HubCalendar calendar) : IFeature
{
    /// <summary>The valid ones, the latest first.</summary>
    internal async Task<IEnumerable<FileGathering>> Gatherings(
        string[] nodes,
        Period year,
        CancellationToken cancellation
    ) =>
        (
            await database.Query<(
                string Id,
                string Node,
                string Topic,
                GatheringType Type,
                DateTimeOffset At,
                string Duties
            )>(
                $"""
                select h.gathering, h.node, g.topic, h.kind, h.opened_at, h.duties from held h
                    join gathering g on g.id = h.gathering
                where h.node in {nodes} and {duties.Opened(year)} and h.valid = 1 order by h.opened_at desc
                """,
                cancellation
            )
        ).Select(it => new FileGathering(
            it.Id,
            it.Node,
            it.Topic,
            it.Type,
            calendar.DateOf(it.At),
            [
                .. Serving
                    .Within.Where(within => it.Duties.Split(' ').Contains(within.Duty))
                    .Select(static within => within.Kind)
                    .Prepend(it.Type)
                    .Distinct(),
            ]
        ));

    /// <summary>A duty that is done belongs to the day of its fact, any other to the last day of its period.</summary>
    internal async Task<Counted> Get(FileTerm[] terms, Period year, CancellationToken cancellation)
    {
        DutyLine[] owed =
        [
            .. (await duties.Lines([.. terms.Select(static it => it.Node).Distinct()], year, cancellation)).Where(
                line =>
                    line.IsOwed
                    && terms.Any(term =>
                        term.Node == line.Node
                        && term.Holds(
                            calendar.DateOf(
                                line is { State: DutyState.Done, At: { } at } ? at : line.EndsAt.AddMilliseconds(-1)
                            ),
                            calendar
                        )
                    )
            ),
        ];
        return new Counted(DutyQueries.Duties.Id, owed.Count(static it => it.State == DutyState.Done), owed.Length);
    }
}
