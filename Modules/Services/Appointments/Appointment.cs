using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Modules.Services;

/// <summary>The names are stored; never rename one.</summary>
internal enum AppointmentState
{
    Booked,

    /// <summary>By the person.</summary>
    Cancelled,

    /// <summary>The agency does not come that day.</summary>
    CalledOff,
    NoShow,

    /// <summary>A no-show was entered, and no longer counts.</summary>
    Lifted,
}

[method: ExplicitConstructor]
internal sealed record AppointmentRow(
    string Id,
    string Duty,
    string Agency,
    string AgencyName,
    string Node,
    string Place,
    string Member,
    string? ServiceName,
    string? Papers,
    string Ticked,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    AppointmentState State,
    string? MissedBy,
    string? Dispute,
    bool IsDisputed
)
{
    public string[] PaperList => Lines(Papers);

    /// <summary>
    /// What the person shows at the counter. With the slot it tells the booking apart, and it says nothing about them.
    /// </summary>
    public string Number =>
        FormattableString.Invariant(
            $"{BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(Id))) % 10_000:D4}"
        );

    public static string[] Lines(string? text) => (text ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>How many open bookings a person can have.</summary>
internal static class Allowance
{
    public const int Days = 90;

    /// <summary>
    /// Until when two no-shows within 90 calendar days leave the person one booking; null: they don't, or no longer.
    /// </summary>
    /// <param name="noShows">The earliest first.</param>
    public static DateTimeOffset? LimitedUntil(DateTimeOffset[] noShows, WorkingDays days, DateTimeOffset now) =>
        noShows
            .Zip(noShows.Skip(1))
            .Where(it => it.Second < days.EndOf(it.First, Limit.CalendarDays(Days)))
            .Select(it => (DateTimeOffset?)days.EndOf(it.Second, Limit.CalendarDays(Days)))
            .LastOrDefault(until => until > now);

    public static int Get(DateTimeOffset? limitedUntil) => limitedUntil is null ? 2 : 1;
}
