namespace Modules.Services;

/// <summary>党群服务中心 of a region, or 活动站室 of an enterprise. The names are stored; never rename one.</summary>
internal enum VenueKind
{
    Centre,
    Station,
}

/// <summary>The names are stored; never rename one.</summary>
internal enum BookingState
{
    /// <summary>It awaits approval, and holds the room meanwhile.</summary>
    Held,
    Booked,
    Declined,

    /// <summary>Nobody approved it in time.</summary>
    Lapsed,
    Cancelled,
}

/// <param name="Seats">0: not known.</param>
/// <param name="Opens">In minutes of the day, as <paramref name="Closes"/>.</param>
/// <param name="DaysOff">It is open on weekends and holidays too.</param>
/// <param name="Approves">A booking needs approval.</param>
internal sealed record VenuePlan(
    VenueKind Kind,
    [Text(60)] string Name,
    [Text(60)] string Address,
    [Text(60)] string Phone,
    int Seats,
    int Opens,
    int Closes,
    bool DaysOff,
    bool Approves,
    Coordinates Position
);

/// <summary>[from, to): one may begin when another ends.</summary>
[method: ExplicitConstructor]
internal sealed record TimeRange(DateTimeOffset From, DateTimeOffset To)
{
    public bool Overlaps(TimeRange other) => From < other.To && other.From < To;

    /// <summary>Reads the same in both languages, such as 2027-03-02 14:00–16:00.</summary>
    public string Text(HubCalendar calendar) =>
        $"{calendar.DateOf(From).Text()} {calendar.TimeOf(From)[..5]}–{calendar.TimeOf(To)[..5]}";
}

[method: ExplicitConstructor]
internal sealed record ClosureRow(
    string Id,
    string Venue,
    DateTimeOffset StartsAt,
    DateTimeOffset? EndsAt,
    string Reason
)
{
    public TimeRange Time => new(StartsAt, EndsAt ?? DateTimeOffset.MaxValue);
}

[method: ExplicitConstructor]
internal sealed record VenueRow(
    string Id,
    string Node,
    string NodeName,
    string Path,
    VenueKind Kind,
    string Name,
    string Address,
    string Phone,
    int Seats,
    int Opens,
    int Closes,
    bool DaysOff,
    bool Approves,
    long Latitude,
    long Longitude,
    long Version
)
{
    /// <summary>The live event for its pages.</summary>
    public const string Notice = "venue";

    public Position Position => Position.OfStored(Latitude, Longitude);

    public VenuePlan Plan =>
        new(
            Kind,
            Name,
            Address,
            Phone,
            Seats,
            Opens,
            Closes,
            DaysOff,
            Approves,
            new Coordinates(CoordinateSystem.Wgs84, Position.Latitude, Position.Longitude)
        );

    /// <summary>Those that are not over, the earliest first.</summary>
    public IReadOnlyList<ClosureRow> Closures { get; init; } = [];

    public bool IsClosedAt(DateTimeOffset moment) => Closures.Any(it => it.StartsAt <= moment && moment < it.Time.To);

    public bool IsOpenFor(TimeRange time, WorkingDays days)
    {
        var day = days.Calendar.DateOf(time.From);
        var midnight = days.Calendar.At(day, TimeOnly.MinValue);
        return time.From >= midnight.AddMinutes(Opens)
            && time.To <= midnight.AddMinutes(Closes)
            && (DaysOff || days.IsWorking(day))
            && !Closures.Any(it => it.Time.Overlaps(time));
    }

    public bool IsKeptBy(Actor actor) => Hosts.Organises(actor, Path);

    /// <summary>
    /// Comes first in every commit about the venue, so that its times are looked at by one transaction after the other.
    /// </summary>
    public Changes Lock() =>
        new Changes()
            .Must($"update venue set version = version where id = {Id} and version = {Version}")
            .NotifyOpenPages(Notice, Id);
}

[method: ExplicitConstructor]
internal sealed record BookingRow(
    string Id,
    string Venue,
    string VenueName,
    string Node,
    string Path,
    string Unit,
    string UnitName,
    string Member,
    string Purpose,
    BookingState State,
    DateTimeOffset At,
    DateTimeOffset EndsAt,
    DateTimeOffset? HeldUntil,
    string? DecidedBy,
    string? DeciderName,
    string Reason,
    long Version
)
{
    public bool IsOurs(Actor actor) => Member == actor.Member || Hosts.ActsFor(actor, Unit);

    /// <summary>Nobody approves their own request.</summary>
    public Approval Approval =>
        new(Flow.Venue, CommonRefusals.NotFound)
        {
            Authors = [Member],
            Officer = actor => Hosts.Organises(actor, Path) ? null : CommonRefusals.NotFound,
        };

    public Changes Becomes(BookingState state, string? actorId, string reason) =>
        new Changes()
            .NotifyOpenPages(VenueRow.Notice, Venue)
            .NotifyWorklist(Node)
            .Must(
                $"""
                update venue_booking set state = {state},
                    held_until = {(state == BookingState.Held ? HeldUntil : null)}, decided_by = {actorId},
                    reason = {reason}, version = version + 1
                where id = {Id} and version = {Version}
                """
            )
            .May(
                $"update venue_time set holds = 0 where booking = {Id} and {state is BookingState.Held or BookingState.Booked} = 0"
            );
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class VenueActions
{
    public const string Cancel = "venue.cancel";
    public const string Close = "venue.close";
    public const string Decide = "venue.decide";
    public const string Import = "venue.import";
    public const string Place = "venue.place";
    public const string Policy = "venue.policy";
    public const string Save = "venue.save";
}
