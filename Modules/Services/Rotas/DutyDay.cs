namespace Modules.Services;

/// <summary>When and where an agency is on duty on a day.</summary>
/// <param name="Starts">In minutes of the day, as <paramref name="Ends"/>.</param>
internal sealed record DutyHours(int Starts, int Ends, int SlotMinutes, [Text(60)] string Place)
{
    private const int MinSlot = 5;

    /// <summary>With the place cleaned; null where something is wrong.</summary>
    internal static DutyHours? Clean(DutyHours? hours) =>
        hours
            is {
                Starts: >= 0 and < VenueService.DayMinutes,
                Ends: > 0 and <= VenueService.DayMinutes,
                SlotMinutes: >= MinSlot
            }
        && hours.Ends - hours.Starts >= hours.SlotMinutes
        && Texts.Required(() => hours.Place) is { } place
            ? hours with
            {
                Place = place,
            }
            : null;
}

/// <summary>
/// Who acts for an agency on duty: its contact by a personal link, or an officer of the node whose directory it is in.
/// </summary>
internal sealed record DutyCaller(Actor? Officer, LinkedContact? Contact)
{
    public string Id => Officer?.Member ?? Contact!.Id;

    public static DutyCaller From(Actor officer) => new(officer, null);

    public static DutyCaller From(LinkedContact contact) => new(null, contact);

    /// <summary>The audit's line that says who issued the link, where one is used.</summary>
    internal Changes LinkUsed() =>
        Contact?.LinkedBy is { } issuer ? new Changes().Audit(AgencyActions.Use, Contact.Node, issuer) : new Changes();

    internal bool SpeaksFor(string agency, string node) =>
        Officer is null ? Contact!.Agency == agency : Hosts.ActsFor(Officer, node);
}

/// <param name="Booked">Slots that somebody has, of which <paramref name="BookedAhead"/> have not begun.</param>
[method: ExplicitConstructor]
internal sealed record DutyDayRow(
    string Id,
    string Agency,
    string AgencyName,
    string Node,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    int SlotMinutes,
    string Place,
    bool ByRota,
    string? SwapWith,
    string SwapBy,
    DateTimeOffset? CancelledAt,
    string Reason,
    int Booked,
    int BookedAhead,
    long Version
)
{
    /// <summary>The live event for pages of duty and slots.</summary>
    public const string Notice = "slots";

    /// <summary>The appointment has its slot. The unique index says the same.</summary>
    public static Sql Holds => $"state not in ('Cancelled', 'CalledOff')";

    public TimeRange Time => new(StartsAt, EndsAt);

    public IEnumerable<DateTimeOffset> Slots =>
        Enumerable
            .Range(0, (int)(EndsAt - StartsAt).TotalMinutes / SlotMinutes)
            .Select(nth => StartsAt.AddMinutes(nth * SlotMinutes));

    public bool IsOpenAt(DateTimeOffset now) => CancelledAt is null && EndsAt > now;

    /// <summary>
    /// Comes first in every commit about the day, so that no slot is booked while the day is cancelled or swapped.
    /// </summary>
    public Changes Lock() =>
        new Changes()
            .Must($"update duty_day set version = version where id = {Id} and version = {Version}")
            .NotifyOpenPages(Notice, Id);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class RotaActions
{
    public const string Add = "rota.add";
    public const string Cancel = "rota.cancel";
    public const string Consent = "rota.consent";
    public const string Look = "rota.look";
    public const string Plan = "rota.plan";
    public const string Swap = "rota.swap";
}
