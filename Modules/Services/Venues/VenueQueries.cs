using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>Venues as columns, because the phone gets them all to sort them by a position that it never sends.</summary>
/// <param name="Centres">Which of them are <see cref="VenueKind.Centre"/>, counted from 0.</param>
/// <param name="Closed">Which of them are closed today.</param>
/// <param name="Units">For which the reader may add venues.</param>
internal sealed record VenueList(
    string[] Ids,
    string[] Names,
    double[] Latitudes,
    double[] Longitudes,
    int[] Centres,
    int[] Closed,
    IReadOnlyList<HostUnit> Units
);

internal sealed record NearVenue(string Id, string Name, int Metres);

/// <param name="Until">Null: until further notice.</param>
/// <param name="Nearest">The nearest venue that is open then.</param>
internal sealed record VenueClosure(
    string Id,
    DateTimeOffset From,
    DateTimeOffset? Until,
    string Reason,
    NearVenue? Nearest
);

/// <summary>A time at which the venue is not free. Who has it is not told.</summary>
internal sealed record TakenTime(DateTimeOffset From, DateTimeOffset To, bool IsHeld);

/// <param name="Times">Those that it has; if it has lost them all, those that it asked for.</param>
/// <param name="IsOurs">The reader made it, or acts for its unit.</param>
internal sealed record BookingView(
    string Id,
    string Venue,
    string VenueName,
    string UnitName,
    string Purpose,
    BookingState State,
    TimeRange[] Times,
    DateTimeOffset? HeldUntil,
    string Reason,
    bool IsOurs,
    bool Decides
);

internal sealed record BookingsView(BookingView[] Bookings);

/// <param name="Bookings">The reader's own; for whoever keeps the venue, all.</param>
/// <param name="Units">For which the reader may book.</param>
internal sealed record VenueView(
    string Id,
    string NodeName,
    VenuePlan Plan,
    long Version,
    VenueClosure[] Closures,
    TakenTime[] Taken,
    BookingView[] Bookings,
    IReadOnlyList<HostUnit> Units,
    bool Keeps
);

/// <summary>Where a member can ask in person.</summary>
internal sealed record ActivityCentre(
    string Id,
    string Name,
    string Address,
    string Phone,
    int Opens,
    int Closes,
    bool DaysOff
);

internal sealed record OwnCentreView(ActivityCentre? Centre);

/// <summary>Venues are open to everybody under the same root.</summary>
[PartOf(OptionalPart.Activities)]
internal sealed class VenueQueries(HubDatabase database, HubCalendar calendar, TimeProvider clock)
    : IFeature,
        IApprovals
{
    /// <summary>In a province, the list has those that are nearest in the tree.</summary>
    private const int MaxListed = 1_000;

    /// <summary>Five decimals are a metre.</summary>
    private const int Decimals = 5;

    public async Task<VenueList> List(Actor actor)
    {
        var now = clock.Now();
        VenueRow[] rows =
        [
            .. (await Around(actor.Path))
                .OrderByDescending(it => it.Path.AsSpan().CommonPrefixLength(actor.Path))
                .Take(MaxListed),
        ];
        return new VenueList(
            [.. rows.Select(static it => it.Id)],
            [.. rows.Select(static it => it.Name)],
            [.. rows.Select(static it => Math.Round(it.Position.Latitude, Decimals))],
            [.. rows.Select(static it => Math.Round(it.Position.Longitude, Decimals))],
            Which(static it => it.Kind == VenueKind.Centre),
            Which(it => it.IsClosedAt(now)),
            await database.Query<HostUnit>(
                $"select id, name from node where id in {Hosts.UnitsOf(actor)} order by length(path), id"
            )
        );

        int[] Which(Func<VenueRow, bool> holds) =>
            [.. rows.Index().Where(it => holds(it.Item)).Select(static it => it.Index)];
    }

    /// <summary>The open centre that is nearest in the tree. Where there is none, a station stands in.</summary>
    public async Task<OwnCentreView> CentreOf(Actor actor) =>
        new(
            (await Around(actor.Path))
                .Where(it => !it.IsClosedAt(clock.Now()))
                .OrderBy(static it => it.Kind)
                .ThenByDescending(it => it.Path.Split('/').Intersect(actor.Path.Split('/')).Count())
                .ThenBy(static it => it.Path.Length)
                .Select(static it => new ActivityCentre(
                    it.Id,
                    it.Name,
                    it.Address,
                    it.Phone,
                    it.Opens,
                    it.Closes,
                    it.DaysOff
                ))
                .FirstOrDefault()
        );

    public async Task<VenueView?> View(Actor actor, string id)
    {
        if (await Visible(actor, id) is not { } row)
        {
            return null;
        }

        var now = clock.Now();
        var taken = await database.Query<(DateTimeOffset From, DateTimeOffset To, BookingState State)>(
            $"""
            select t.starts_at, t.ends_at, b.state from venue_time t join venue_booking b on b.id = t.booking
                where t.venue = {id} and t.holds = 1 and t.ends_at > {now} order by t.starts_at
            """
        );
        var around = row.Closures.Count > 0 ? await Around(row.Path) : [];
        var closures = row.Closures.Select(it => new VenueClosure(
            it.Id,
            it.StartsAt,
            it.EndsAt,
            it.Reason,
            Nearest(row.Position, around.Where(other => !other.IsClosedAt(it.StartsAt > now ? it.StartsAt : now)))
        ));
        return new VenueView(
            id,
            row.NodeName,
            row.Plan,
            row.Version,
            [.. closures],
            [.. taken.Select(static it => new TakenTime(it.From, it.To, it.State == BookingState.Held))],
            await Views(
                actor,
                $"b.venue = {id} and ({Ours(actor)} or ({row.IsKeptBy(actor)} = 1 and b.state in ('Held', 'Booked')))"
            ),
            await UnitsFor(actor),
            row.IsKeptBy(actor)
        );
    }

    /// <summary>
    /// The bookings of the reader and of the units that they act for, and the requests that they are to decide.
    /// </summary>
    public async Task<BookingsView> Own(Actor actor) =>
        new(await Views(actor, $"({Ours(actor)} or (b.held_until is not null and v.node in {Hosts.UnitsOf(actor)}))"));

    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        Hosts.UnitsOf(officer) is not { Length: > 0 } units
            ? []
            : (await Bookings($"b.held_until is not null and b.held_until > {now} and v.node in {units}")).Select(
                static it => new OpenRequest(
                    it.Approval,
                    new WorkItem(WorkItemKind.Venue, it.Id, it.VenueName, it.At, it.HeldUntil)
                    {
                        To = $"/activities/venues/{it.Venue}",
                    }
                )
            );

    /// <summary>The units that the person acts for, and their own. A group books as its branch.</summary>
    internal Task<IReadOnlyList<HostUnit>> UnitsFor(Actor actor) =>
        database.Query<HostUnit>(
            $"""
            select id, name from node
            where id in (select case when kind = 'Group' then parent else id end from node
                where id in {Hosts.UnitsOf(actor).Append(actor.Branch.Id).ToArray()})
            order by length(path) desc, id
            """
        );

    internal async Task<VenueRow?> Visible(Actor actor, string id) =>
        await Read($"v.id = {id} and {SameRoot(actor.Path)}") is [var row] ? row : null;

    internal Task<IReadOnlyList<VenueRow>> Around(string path) => Read(SameRoot(path));

    internal async Task<NearVenue?> Nearest(VenueRow to, Func<VenueRow, bool> fits) =>
        Nearest(to.Position, (await Around(to.Path)).Where(it => it.Id != to.Id && fits(it)));

    internal static NearVenue? Nearest(Position to, IEnumerable<VenueRow> among) =>
        among.MinBy(it => to.MetresTo(it.Position)) is { } near
            ? new NearVenue(near.Id, near.Name, to.MetresTo(near.Position))
            : null;

    /// <summary>Closures are read second: one that comes in between has changed the venue's version.</summary>
    internal async Task<IReadOnlyList<VenueRow>> Read(Sql which)
    {
        Sql listed = $"venue v join node n on n.id = v.node where v.removed_at is null and {which}";
        var rows = await database.Query<VenueRow>(
            $"select v.*, n.name as node_name, n.path from {listed} order by v.kind, v.name, v.id"
        );
        var closures = (
            await database.Query<ClosureRow>(
                $"""
                select * from venue_closure where venue in (select v.id from {listed})
                    and (ends_at is null or ends_at > {clock.Now()}) order by starts_at, id
                """
            )
        ).ToLookup(static it => it.Venue);
        return [.. rows.Select(it => it with { Closures = [.. closures[it.Id]] })];
    }

    internal Task<IReadOnlyList<BookingRow>> Bookings(Sql which, int max = Paging.Max) =>
        database.Query<BookingRow>(
            $"""
            select b.*, v.name as venue_name, v.node, n.path, u.name as unit_name, m.name as decider_name
            from venue_booking b join venue v on v.id = b.venue join node n on n.id = v.node
                join node u on u.id = b.unit left join member m on m.id = b.decided_by
            where {which} order by case b.state when 'Held' then 0 when 'Booked' then 1 else 2 end, b.ends_at,
                b.id limit {max}
            """
        );

    internal Task<IReadOnlyList<TimeRange>> TimesOf(string booking) =>
        database.Query<TimeRange>(
            $"""select starts_at as "from", ends_at as "to" from venue_time where booking = {booking} and holds = 1 order by starts_at"""
        );

    private static Sql SameRoot(string path)
    {
        var root = path[..(path.IndexOf('/', 1) + 1)];
        return $"n.path >= {root} and n.path < {Paths.End(root)}";
    }

    private static Sql Ours(Actor actor) => $"(b.member = {actor.Member} or b.unit in {Hosts.UnitsOf(actor)})";

    /// <summary>Until the day of their last time is over.</summary>
    private async Task<BookingView[]> Views(Actor actor, Sql which)
    {
        var rows = await Bookings(
            $"b.ends_at > {calendar.At(calendar.DateOf(clock.Now()), TimeOnly.MinValue)} and {which}"
        );
        var times = (
            await database.Query<(string Booking, DateTimeOffset From, DateTimeOffset To, bool Holds)>(
                $"""
                select booking, starts_at, ends_at, holds from venue_time
                where booking in {rows.Select(static it => it.Id).ToArray()} order by starts_at
                """
            )
        ).ToLookup(static it => it.Booking);
        return
        [
            .. rows.Select(it => new BookingView(
                it.Id,
                it.Venue,
                it.VenueName,
                it.UnitName,
                it.Purpose,
                it.State,
                [
                    .. times[it.Id]
                        .Where(time => time.Holds || it.State is not (BookingState.Held or BookingState.Booked))
                        .Select(static time => new TimeRange(time.From, time.To)),
                ],
                it.HeldUntil,
                it.Reason,
                it.IsOurs(actor),
                it.State == BookingState.Held && it.Approval.Admits(actor)
            )),
        ];
    }
}
