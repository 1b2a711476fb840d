using Platform.Notifications;

namespace Modules.Meetings;

/// <summary>How far a summons has got among those expected. Who is in neither figure has a turn yet to come.</summary>
/// <param name="Notified">They have come, excused themselves, or a message went to their phone. Nobody learns which.</param>
/// <param name="Unreachable">Somebody has to call them.</param>
/// <param name="Members">The first of those, for who answers for the attendance.</param>
internal sealed record Reached(int Notified, int Unreachable, string[] Members)
{
    /// <summary>Only where it is asked for.</summary>
    public AbsentReach? Absent { get; init; }
}

/// <summary>How far a summons has got among those who are absent.</summary>
/// <param name="Reminded">已提醒: a message was delivered or handed to a channel.</param>
/// <param name="Waiting">Their turn is yet to come.</param>
/// <param name="Reasons">通知不到: all others, by their reason.</param>
/// <param name="Lines">The first of the unreachable and of the reminded, for who answers for the attendance.</param>
internal sealed record AbsentReach(int Reminded, int Waiting, ReasonCount[] Reasons, AbsentLine[] Lines);

internal sealed record ReasonCount(Unreached Why, int Count);

/// <param name="RemindedAt">When the last call was made that reached them.</param>
/// <param name="Why">Why none did.</param>
internal sealed record AbsentLine(string Member, DateTimeOffset? RemindedAt, Unreached? Why);

/// <summary>Why somebody can't be reached. None of it depends on whether they have read the summons.</summary>
internal enum Unreached
{
    /// <summary>未激活: they have never signed in.</summary>
    NotJoined,

    /// <summary>No channel may carry a message to them.</summary>
    NoChannel,

    /// <summary>Their quiet hours last beyond the end of the gathering.</summary>
    QuietHours,

    /// <summary>Their channels refused it, failed, or were not used.</summary>
    NotDelivered,
}

/// <summary>How far a call has got; the best of several counts.</summary>
internal enum Progress
{
    Lost,
    Waits,
    Told,
}

/// <summary>
/// A call to somebody who has neither come nor excused themselves. Officers never learn who
/// reads one: a reader stands where they would have stood without.
/// </summary>
/// <param name="At">Null: there was none.</param>
/// <param name="TurnAt">Of a reader: when the next message would have left.</param>
/// <param name="TriedAt">When a message was first tried, in vain.</param>
/// <param name="SentAt">When the last message about this gathering went to their phone.</param>
/// <param name="Known">A channel has their address.</param>
/// <param name="Works">Of a reader: the channel that failed has reached others since.</param>
/// <param name="Texted">An SMS is to follow.</param>
[method: ExplicitConstructor]
internal sealed record OpenCall(
    string Member,
    DateTimeOffset? At,
    DateTimeOffset? RangAt,
    DateTimeOffset? NextAt,
    DateTimeOffset? ReadAt,
    DateTimeOffset? TurnAt,
    DateTimeOffset? ClosedAt,
    DateTimeOffset ClosesAt,
    DateTimeOffset? TriedAt,
    DateTimeOffset? SentAt,
    bool Known,
    bool Works,
    bool Texted,
    bool Joined
)
{
    /// <summary>Providers pause for a minute. For whom they fail longer than that, somebody better calls.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private DateTimeOffset? Turn => ReadAt is null ? NextAt : TurnAt;

    /// <summary>Nothing has been tried, and nothing will be before the gathering is over.</summary>
    private bool IsSilenced => TriedAt is null && RangAt is null && Turn >= ClosesAt;

    /// <summary>Of a call that is lost.</summary>
    public Unreached Why =>
        !Joined ? Unreached.NotJoined
        : !Known && !Texted ? Unreached.NoChannel
        : IsSilenced ? Unreached.QuietHours
        : Unreached.NotDelivered;

    public Progress Stands(DateTimeOffset now)
    {
        if (SentAt is not null && !(SentAt < At))
        {
            return Progress.Told;
        }

        if (Turn is not { } turn || IsSilenced || !(Joined || Known || Texted))
        {
            return Progress.Lost;
        }

        if (RangAt is not null)
        {
            // An SMS has its turn then.
            return ReadAt is null || now < turn ? Progress.Waits : Progress.Told;
        }

        if (TriedAt is { } tried)
        {
            return Works ? Progress.Told
                : now < tried + Patience ? Progress.Waits
                : Progress.Lost;
        }

        var due = turn > At + Escalation.ShownWithin ? turn : At + Escalation.ShownWithin;
        return ReadAt is null || now < due ? Progress.Waits
            : ClosedAt <= due ? Progress.Lost
            : Known ? Progress.Told
            : !Texted ? Progress.Lost
            : now < At + Escalation.SmsAfter ? Progress.Waits
            : Progress.Told;
    }
}
