using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The command by which a member flags (reports) a message or question to the officers who moderate the room.
/// <paramref name="Seq"/> is the message's log sequence number. The reason has at most
/// <see cref="RoomLimits.ReasonCodePoints"/> characters.
/// </summary>
[GenerateSerializer, Immutable, Alias("flag")]
public sealed record Flag(Actor Actor, [property: Id(0)] long Seq, [property: Id(1)] string Reason) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conversation.Flag(this, work);

    /// <summary>Leaves out who flagged, so that no log can show it.</summary>
    public override string ToString() => $"{nameof(Flag)} {Seq}";
}

/// <summary>An officer dismisses the flags on somebody else's message, which stays visible.</summary>
[GenerateSerializer, Immutable, Alias("dismiss-flags")]
public sealed record DismissFlags(Actor Actor, [property: Id(0)] long Seq) : RoomCommand(Actor), IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) =>
        room.Conversation.Moderation.Dismiss(this, work);
}

/// <summary>The author of a hidden message asks for a review. There is one appeal for each message.</summary>
[GenerateSerializer, Immutable, Alias("appeal")]
public sealed record Appeal(Actor Actor, [property: Id(0)] long Seq, [property: Id(1)] string Text) : RoomCommand(Actor)
{
    internal override Phase AllowedPhases => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conversation.Appeal(this, work);
}

/// <summary>Decides an appeal finally. The officer must not be the one who hid the message.</summary>
[GenerateSerializer, Immutable, Alias("decide-appeal")]
public sealed record DecideAppeal(
    Actor Actor,
    [property: Id(0)] long Seq,
    [property: Id(1)] bool Restore,
    [property: Id(2)] string Note
) : RoomCommand(Actor), IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Leading.JudgeAppeal(this, work);
}

/// <summary>Sent by the scheduler to pass an overdue appeal to the organisation above.</summary>
[GenerateSerializer, Immutable, Alias("escalate-appeal")]
public sealed record EscalateAppeal(Actor Actor, [property: Id(0)] long Seq) : RoomCommand(Actor)
{
    internal override Phase AllowedPhases => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) =>
        room.Conversation.Moderation.Escalate(this, work);
}

/// <summary>
/// Stores a flag, one row for each message and member. It is not in the log: only officers see it, without the
/// reporter's name.
/// </summary>
public sealed record FlagWrite(long Seq, string Member, string Reason, DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May(
            $"""
            insert into flag (gathering, seq, member, reason, at) values ({gathering}, {Seq}, {Member}, {Reason}, {At})
            on conflict do nothing
            """
        );
}

/// <summary>All open flags of a message are settled.</summary>
/// <param name="Outcome">
/// One of the constants below, which are stored. If the author removed the message, its flags are deleted instead.
/// </param>
public sealed record FlagsSettled(long Seq, string Outcome) : IRoomWrite
{
    public const string Hidden = "hidden";
    public const string Dismissed = "dismissed";
    public const string TakenBack = "taken-back";

    RowWrite IRoomWrite.Row(string gathering) =>
        Outcome == TakenBack
            ? Sql.May($"delete from flag where gathering = {gathering} and seq = {Seq}")
            : Sql.May(
                $"update flag set settled = {Outcome} where gathering = {gathering} and seq = {Seq} and settled is null"
            );
}

/// <summary>The author of a hidden message appeals; once decided it stays decided.</summary>
/// <param name="Restored">Whether the message was restored, or null while the appeal is undecided.</param>
[method: ExplicitConstructor]
public sealed record AppealWrite(
    long Seq,
    string Member,
    string Text,
    DateTimeOffset At,
    bool? Restored = null,
    string? DecidedBy = null,
    DateTimeOffset? DecidedAt = null,
    bool Escalated = false
) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into appeal (gathering, seq, member, text, at, restored, decided_by, decided_at)
            values ({gathering}, {Seq}, {Member}, {Text}, {At}, {Restored}, {DecidedBy}, {DecidedAt})
            on conflict (gathering, seq) do update set text = excluded.text, escalated = {Escalated},
                restored = excluded.restored, decided_by = excluded.decided_by, decided_at = excluded.decided_at
            where appeal.restored is null
            """
        );
}

/// <summary>What is stored of flags and appeals of a gathering.</summary>
public sealed record FlagRows(
    IReadOnlyList<(long Seq, string Member, bool Settled)> Flags,
    IReadOnlyList<AppealWrite> Appeals
);

/// <summary>The in-memory flags and appeals of one room.</summary>
public sealed class FlagsState
{
    private readonly HashSet<(long Seq, string Member)> _flagged = [];
    private readonly HashSet<long> _open = [];
    private readonly Dictionary<long, AppealWrite> _appeals = [];

    public bool IsOpen(long seq) => _open.Contains(seq);

    public bool HasFlagged(long seq, string member) => _flagged.Contains((seq, member));

    /// <summary>How many of the member's flags are on messages that still await a decision.</summary>
    public int FlagsBy(string member) => _flagged.Count(f => f.Member == member && IsOpen(f.Seq));

    public AppealWrite? AppealOf(long seq) => _appeals.GetValueOrDefault(seq);

    /// <summary>Seqs of the member's appeals that were denied; null if there are none.</summary>
    public long[]? DeniedTo(string member) =>
        _appeals
            .Values.Where(a => a.Member == member && a.Restored == false)
            .Select(static a => a.Seq)
            .Order()
            .ToArray()
            is [_, ..] seqs
            ? seqs
            : null;

    /// <summary>Seqs of the hidden messages for which the member has appealed.</summary>
    public long[] AppealedBy(string member) =>
        [.. _appeals.Values.Where(a => a.Member == member).Select(static a => a.Seq).Order()];

    public void Load(FlagRows rows)
    {
        foreach (var (seq, member, settled) in rows.Flags)
        {
            _flagged.Add((seq, member));
            if (!settled)
            {
                _open.Add(seq);
            }
        }

        foreach (var appeal in rows.Appeals)
        {
            Apply(appeal);
        }
    }

    public void Apply(FlagWrite flag)
    {
        _flagged.Add((flag.Seq, flag.Member));
        _open.Add(flag.Seq);
    }

    public void Apply(FlagsSettled settled) => _open.Remove(settled.Seq);

    public void Apply(AppealWrite appeal) => _appeals[appeal.Seq] = appeal;
}
