namespace Modules.Services;

/// <param name="Weekdays">0 is Sunday. None: the rota rests.</param>
internal sealed record RotaPlan(int[] Weekdays, DutyHours Hours);

[method: ExplicitConstructor]
internal sealed record DutyAgency(string Id, string Name);

/// <param name="SwapWith">The day for which its agency has agreed to swap it; <paramref name="SwapBy"/> said so.</param>
internal sealed record BoardDay(
    string Id,
    string Agency,
    string AgencyName,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    string Place,
    int Slots,
    int Booked,
    string? SwapWith,
    string SwapBy
);

/// <summary>The duty of one directory from today on, for its officers and its agencies.</summary>
/// <param name="Id">Of the node that keeps the directory.</param>
/// <param name="Agencies">Those for which the reader speaks.</param>
/// <param name="Version">Of the rota; 0 while there is none.</param>
internal sealed record DutyBoard(
    string Id,
    string Name,
    IReadOnlyList<DutyAgency> Agencies,
    RotaPlan? Rota,
    long Version,
    BoardDay[] Days
);

internal sealed record DutyBoards(DutyBoard[] Boards);

[method: ExplicitConstructor]
internal sealed record RotaRow(
    string Node,
    int Weekdays,
    int Starts,
    int Ends,
    int SlotMinutes,
    string Place,
    long Version
)
{
    public RotaPlan Plan =>
        new(
            [.. Enumerable.Range(0, 7).Where(day => (Weekdays & (1 << day)) != 0)],
            new DutyHours(Starts, Ends, SlotMinutes, Place)
        );
}

internal sealed class RotaQueries(HubDatabase database, HubCalendar calendar, TimeProvider clock) : IFeature
{
    /// <summary>One for each node that the officer acts for, the highest first.</summary>
    public async Task<DutyBoards> Boards(Actor actor) =>
        new(
            await Task.WhenAll(
                (
                    await database.Query<string>(
                        $"select id from node where id in {Hosts.UnitsOf(actor)} order by length(path), id"
                    )
                ).Select(node => Board(DutyCaller.From(actor), node))
            )
        );

    public Task<DutyBoard> Board(LinkedContact caller) => Board(DutyCaller.From(caller), caller.Node);

    internal Task<RotaRow?> RotaOf(string node) => database.First<RotaRow>($"select * from rota where node = {node}");

    /// <summary>The organisation's own desks take no turns, but can have single days.</summary>
    internal Task<IReadOnlyList<DutyAgency>> Agencies(string node) =>
        database.Query<DutyAgency>(
            $"select id, name from agency where node = {node} and kind <> 'Unit' and removed_at is null order by position, id"
        );

    internal async Task<DutyDayRow?> SpokenFor(DutyCaller caller, string id) =>
        await Read($"d.id = {id}") is [var row] && caller.SpeaksFor(row.Agency, row.Node) ? row : null;

    internal Task<IReadOnlyList<DutyDayRow>> Read(Sql which) =>
        database.Query<DutyDayRow>(
            $"""
            select d.*, a.name as agency_name, a.node, (select count(*) from appointment
                where duty = d.id and {DutyDayRow.Holds}) as booked,
                (select count(*) from appointment where duty = d.id and {DutyDayRow.Holds}
                    and starts_at > {clock.Now()}) as booked_ahead
            from duty_day d join agency a on a.id = d.agency where {which} order by d.starts_at, a.position, d.id
            """
        );

    private async Task<DutyBoard> Board(DutyCaller caller, string node)
    {
        var rota = await RotaOf(node);
        var days = await Read(
            $"a.node = {node} and d.cancelled_at is null and d.starts_at >= {calendar.At(calendar.DateOf(clock.Now()), TimeOnly.MinValue)}"
        );
        return new DutyBoard(
            node,
            (await database.First<string>($"select name from node where id = {node}"))!,
            [.. (await Agencies(node)).Where(it => caller.SpeaksFor(it.Id, node))],
            rota?.Plan,
            rota?.Version ?? 0,
            [
                .. days.Select(static it => new BoardDay(
                    it.Id,
                    it.Agency,
                    it.AgencyName,
                    it.StartsAt,
                    it.EndsAt,
                    it.Place,
                    it.Slots.Count(),
                    it.Booked,
                    it.SwapWith,
                    it.SwapBy
                )),
            ]
        );
    }
}
