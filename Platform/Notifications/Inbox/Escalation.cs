using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>When nobody's phone rings, by the hub's calendar. The start is included, the end is not.</summary>
public readonly record struct QuietHours(TimeOnly From, TimeOnly Until)
{
    public static readonly QuietHours Usual = new(new TimeOnly(22, 0), new TimeOnly(7, 0));

    /// <summary>As they are stored: minutes of the day.</summary>
    public static QuietHours Create(int starts, int ends) =>
        new(TimeOnly.MinValue.AddMinutes(starts), TimeOnly.MinValue.AddMinutes(ends));

    /// <summary>When the quiet hours end in which this moment lies; null: it lies outside.</summary>
    internal DateTimeOffset? EndAfter(DateTimeOffset moment, HubCalendar calendar)
    {
        var time = TimeOnly.FromDateTime(moment.ToOffset(calendar.Offset).DateTime);
        return time.IsBetween(From, Until)
            ? calendar.At(calendar.DateOf(moment).AddDays(time < Until ? 0 : 1), Until)
            : null;
    }
}

/// <summary>A line whose turn has come, and how its member stands to it.</summary>
public sealed record Unread(Urgency Urgency, DateTimeOffset At)
{
    /// <summary>
    /// When the gathering ends to which it calls, or opens of which it reminds; null: it is over, or there is none.
    /// </summary>
    public DateTimeOffset? EndsAt { get; init; }

    /// <summary>The member has read it, entered the room or excused themselves.</summary>
    public bool Settled { get; init; }

    /// <summary>A device of the member is connected: its page may yet show the line.</summary>
    public bool Connected { get; init; }

    /// <summary>When the first message left the hub.</summary>
    public DateTimeOffset? RangAt { get; init; }

    /// <summary>When the member last got any message.</summary>
    public DateTimeOffset? LastAt { get; init; }

    /// <summary>Messages that the member got about this gathering.</summary>
    public int Sent { get; init; }

    /// <summary>An earlier line about the same place is on its way, with its next turn then.</summary>
    public DateTimeOffset? Behind { get; init; }

    /// <summary>There is a reason on record to wake people. What members founded themselves has none.</summary>
    public bool IsEmergency { get; init; }

    /// <summary>An officer ticked that an SMS may follow.</summary>
    public bool Sms { get; init; }

    /// <summary>
    /// Messages that the member got today about gatherings of this branch that members founded; null: it is another.
    /// </summary>
    public int? FoundersToday { get; init; }

    /// <summary>So many of those are enough.</summary>
    public int MaxFounders { get; init; } = Escalation.MaxFounders;
}

/// <summary>What happens to a line at its turn.</summary>
public enum Step
{
    Over,
    Wait,
    Message,
    Sms,
}

/// <param name="At">Of <see cref="Step.Wait"/>: its next turn.</param>
public readonly record struct Move(Step Step, DateTimeOffset At = default);

/// <summary>Who is reached outside the hub, and when: one pure rule for every channel.</summary>
public static class Escalation
{
    /// <summary>So long a page that is open has to show a summons.</summary>
    public static readonly TimeSpan ShownWithin = TimeSpan.FromSeconds(10);
    public static readonly TimeSpan SmsAfter = TimeSpan.FromMinutes(3);
    public static readonly TimeSpan SoonAfter = TimeSpan.FromMinutes(10);
    public const int MaxGathering = 3;

    /// <summary>Unless the organisation has decided otherwise.</summary>
    public const int MaxFounders = MessagePolicy.UsualFounded;

    /// <summary>Between two messages to one person: 企业微信 drops silently what goes beyond 30 a minute.</summary>
    public static readonly TimeSpan Apart = TimeSpan.FromSeconds(3);
    private static readonly TimeOnly DigestAt = new(8, 30);

    /// <summary>A digest that a fault has held up is made up for until the end of its working day.</summary>
    internal static readonly TimeOnly DigestUntil = new(18, 0);

    /// <summary>
    /// A turn comes a little after its time. One that comes later than this, after a fault, is judged by its own
    /// moment.
    /// </summary>
    private static readonly TimeSpan Late = TimeSpan.FromMinutes(1);

    public static Move Decide(Unread line, QuietHours quiet, WorkingDays days, DateTimeOffset now)
    {
        if (
            line.Settled
            || line.Urgency == Urgency.Never
            || now >= LapsesAt(line, days)
            || line.Sent >= MaxGathering
            || line.FoundersToday >= line.MaxFounders
            || (line.RangAt is not null && (!line.Sms || line.FoundersToday is not null))
            || (line.Urgency == Urgency.Digest && now >= LastTurn(line, quiet, days))
        )
        {
            return new Move(Step.Over);
        }

        if (line.Behind is { } ahead)
        {
            // One message tells of both. Where none goes out, this line has a turn of its own.
            return new Move(Step.Wait, ahead > now + Late ? ahead : now + Late);
        }

        var begins =
            line.RangAt + SmsAfter
            ?? line.Urgency switch
            {
                Urgency.Now or Urgency.Emergency when line.Connected => line.At + ShownWithin,
                Urgency.Soon or Urgency.Meeting => line.At + SoonAfter,
                Urgency.Digest => NextDigest(line.At, days),
                _ => line.At,
            };
        begins = line.LastAt + Apart is { } free && free > begins ? free : begins;
        if (now < begins)
        {
            return new Move(Step.Wait, begins);
        }

        // Who is summoned a moment before the quiet hours is called, however long an open page had to show it.
        var rings =
            now - begins > Late ? now
            : line is { Urgency: Urgency.Now, RangAt: null } ? line.At
            : begins;
        var wakes =
            line.Urgency is Urgency.Security or Urgency.Emergency or Urgency.Chosen
            || (line.IsEmergency && line.FoundersToday is null);
        return !wakes && quiet.EndAfter(rings, days.Calendar) is { } end && end > now
            ? new Move(Step.Wait, end)
            : new Move(line.RangAt is null ? Step.Message : Step.Sms);
    }

    /// <summary>From when on a line is worth no message.</summary>
    public static DateTimeOffset LapsesAt(Unread line, WorkingDays days) =>
        line.Urgency switch
        {
            Urgency.Now or Urgency.Meeting => line.EndsAt ?? line.At,
            Urgency.Soon => line.At.AddDays(3),
            Urgency.Chosen => line.At.AddMinutes(10),
            Urgency.Emergency => line.At.AddDays(2),
            Urgency.Digest => NextDigest(NextDigest(line.At, days), days),
            _ => line.At.AddDays(1),
        };

    /// <summary>The moment that a message names: that of the event. A digest is one itself.</summary>
    public static DateTimeOffset EventAt(Urgency urgency, DateTimeOffset at, WorkingDays days) =>
        urgency == Urgency.Digest ? NextDigest(at, days) : at;

    /// <summary>Who sleeps by day gets the digest in the hour after their quiet hours.</summary>
    private static DateTimeOffset LastTurn(Unread digest, QuietHours quiet, WorkingDays days)
    {
        var morning = NextDigest(digest.At, days);
        var evening = days.Calendar.At(days.Calendar.DateOf(morning), DigestUntil);
        return quiet.EndAfter(morning, days.Calendar)?.AddHours(1) is { } awake && awake > evening ? awake : evening;
    }

    private static DateTimeOffset NextDigest(DateTimeOffset after, WorkingDays days)
    {
        var day = days.Calendar.DateOf(after);
        while (!days.IsWorking(day) || days.Calendar.At(day, DigestAt) <= after)
        {
            day = day.AddDays(1);
        }

        return days.Calendar.At(day, DigestAt);
    }
}
