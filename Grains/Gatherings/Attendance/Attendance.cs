using System.Text.Json.Serialization;
using Dapper;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>A device came in. <paramref name="Device"/> is unique for a connection.</summary>
/// <param name="Watching">
/// An officer looks in from the console: who does not lead this gathering takes no seat by that.
/// </param>
[GenerateSerializer, Immutable, Alias("enter")]
public sealed record Enter(Actor Actor, [property: Id(0)] string Device, [property: Id(1)] bool Watching = false)
    : RoomCommand(Actor)
{
    /// <summary>It reads along with its owner's token, and attends for nobody.</summary>
    [Id(2)]
    public bool IsProgram { get; init; }

    /// <summary>The sign-in under which it came, which outlasts the connection.</summary>
    [Id(3)]
    public string? Session { get; init; }

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.RollCall.DecideEnter(this, draft);
}

/// <summary>
/// A device went. Where <paramref name="Lost"/>, the member has <see cref="RoomLimits.Grace"/> to come back before the
/// interval ends.
/// </summary>
[GenerateSerializer, Immutable, Alias("exit")]
public sealed record Exit(Actor Actor, [property: Id(0)] string Device, [property: Id(1)] bool Lost)
    : RoomCommand(Actor)
{
    /// <summary>Set where the member leaves without the connection that took the seat.</summary>
    [Id(2)]
    public Departure? Departure { get; init; }

    internal override RoomAnswer DecideIn(Room room, Draft draft) =>
        Departure is null
            ? room.RollCall.DecideExit(this, draft)
            : room.RollCall.DecideDeparture(Actor, Departure, draft);
}

/// <summary>The member gives up the seat that was taken under one of these sign-ins.</summary>
/// <param name="SignedOut">They have ended, and with them whatever is still connected under them.</param>
[GenerateSerializer, Immutable, Alias("room-departure")]
public sealed record Departure([property: Id(0)] string[] Sessions, [property: Id(1)] bool SignedOut);

/// <summary>
/// 请假 for <paramref name="Member"/>: by the member before entering, by an officer for anyone not present.
/// </summary>
[GenerateSerializer, Immutable, Alias("excuse-member")]
public sealed record ExcuseMember(Actor Actor, [property: Id(0)] string Member, [property: Id(1)] string Reason)
    : RoomCommand(Actor)
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Excusing.DecideExcuse(this, draft);
}

/// <summary>Takes back 请假: by the member, or by an officer.</summary>
[GenerateSerializer, Immutable, Alias("withdraw-excuse")]
public sealed record WithdrawExcuse(Actor Actor, [property: Id(0)] string Member) : RoomCommand(Actor)
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Excusing.DecideWithdraw(this, draft);
}

/// <summary>
/// One line of the roster, frozen when the gathering opens: later moves of the member do not change it.
/// </summary>
/// <param name="Expected">Counts in 应到; false for invited activists, applicants and guests.</param>
/// <param name="Eligible">May vote here: counts for the quorum shown to officers.</param>
[GenerateSerializer, Immutable, Alias("roster-line")]
[method: ExplicitConstructor]
public sealed record RosterLine(
    [property: Id(0)] string Member,
    [property: Id(1), NameOf("Member")] string Name,
    [property: Id(2)] string Unit,
    [property: Id(3)] Category Category,
    [property: Id(4)] Relation Relation,
    [property: Id(5)] bool Expected,
    [property: Id(6)] bool Eligible
)
{
    /// <summary>
    /// Votes by a policy of the organisation above although the formal relation is elsewhere (S0-35).
    /// </summary>
    [Id(7)]
    public bool Granted { get; init; }

    /// <summary>现场: in the hall, until marked 离场.</summary>
    [Id(8)]
    public bool OnSite { get; init; }

    /// <summary>When the member last followed the link to the video conference.</summary>
    [Id(9)]
    public DateTimeOffset? ConferenceAt { get; init; }

    /// <summary>Invited in person, so the line needs no office or membership.</summary>
    [Id(10)]
    public bool Invited { get; init; }

    /// <summary>What rights are asked for: whoever stands on the roster has it as home here.</summary>
    internal Belonging Belonging => new(Category, Relation, Granted: Granted);
}

internal sealed record Newcomer(RosterLine Line) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
            values ({gathering}, {Line.Member}, {Line.Name}, {Line.Unit}, {Line.Category}, {Line.Relation}, 0, 0)
            """
        );
}

/// <summary>
/// A member came in or went out (union over devices): append-only, intervals are read from the pairs.
/// </summary>
[GenerateSerializer, Immutable, Alias("attendance-mark")]
[method: ExplicitConstructor]
public sealed record AttendanceMark(
    [property: Id(0)] string Member,
    [property: Id(1)] bool Inside,
    [property: Id(2)] DateTimeOffset At
);

/// <summary>
/// 请假: excused with a reason, by the member before entering or by an officer. An empty reason withdraws it.
/// </summary>
[GenerateSerializer, Immutable, Alias("excuse")]
[method: ExplicitConstructor]
public sealed record Excuse(
    [property: Id(0)] string Member,
    [property: Id(1)] string Reason,
    [property: Id(2)] string By,
    [property: Id(3)] DateTimeOffset At
) : IRoomWrite
{
    /// <summary>请假 takes one tap. The reason can follow.</summary>
    public const string NoReason = "—";

    public bool IsWithdrawn => Reason.Length == 0;

    RowWrite IRoomWrite.Row(string gathering) =>
        IsWithdrawn
            ? Sql.May($"delete from excuse where gathering = {gathering} and member = {Member}")
            : Sql.May(
                $"""
                insert into excuse (gathering, member, reason, excused_by, at)
                    values ({gathering}, {Member}, {Reason}, {By}, {At})
                on conflict (gathering, member) do update set reason = excluded.reason,
                    excused_by = excluded.excused_by, at = excluded.at
                """
            );
}

/// <summary>Where an expected member stands. 应到 = 实到 + 请假 + 缺席 at every moment.</summary>
public enum Presence
{
    Absent,
    Present,
    Excused,
}

/// <summary>One roster line as it stands now, for officers only.</summary>
[GenerateSerializer, Immutable, Alias("roster-status")]
public sealed record RosterStatus(
    [property: Id(0)] RosterLine Line,
    [property: Id(1)] Presence Presence,
    [property: Id(2)] bool Inside,
    [property: Id(3)] DateTimeOffset? FirstIn,
    [property: Id(4)] int Seconds,
    [property: Id(5)] int Messages,
    [property: Id(6), PrivateText(OnlyAfterReset = true)] string? Reason
)
{
    /// <summary>When the member was last called once more.</summary>
    [Id(7)]
    public DateTimeOffset? RemindedAt { get; init; }

    /// <summary>After the closing: the member says that the mark is wrong, and nobody has decided yet.</summary>
    [Id(8)]
    public bool Disputed { get; init; }

    /// <summary>What the record said before a dispute was upheld.</summary>
    [Id(9)]
    public MeetingMark? CorrectedFrom { get; init; }

    /// <summary>
    /// 未激活, of somebody who is absent. The room does not know it: see <see cref="NotJoinedQueries"/>.
    /// </summary>
    [Id(10)]
    public bool NotJoined { get; init; }

    /// <summary>Since when the member has had no device, while their seat is still kept.</summary>
    [Id(11)]
    public DateTimeOffset? DroppedAt { get; init; }
}

/// <summary>The figures everyone in the room sees; absolute, so that a lost one does no harm.</summary>
/// <param name="Expected">应到</param>
/// <param name="Present">实到: came in at least once.</param>
/// <param name="Excused">请假</param>
/// <param name="Inside">Connected or 现场 now, with guests and without 列席.</param>
[GenerateSerializer, Immutable, Alias("counts")]
public sealed record Counts(
    [property: Id(0)] int Expected,
    [property: Id(1)] int Present,
    [property: Id(2)] int Excused,
    [property: Id(3), JsonPropertyOrder(1)] int Inside,
    [property: Id(4), JsonPropertyOrder(1)] int Eligible,
    [property: Id(5), JsonPropertyOrder(1)] int EligibleInside
)
{
    public static readonly Counts None = new(0, 0, 0, 0, 0, 0);

    /// <summary>Only while a meeting that votes is open.</summary>
    [Id(30), JsonPropertyOrder(2)]
    public VotingCounts? Voting { get; init; }

    /// <summary>缺席</summary>
    public int Absent => Expected - Present - Excused;
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class AttendanceActions
{
    public const string Accept = "attendance.accept";
    public const string Excuse = "attendance.excuse";
    public const string Export = "attendance.export";
    public const string OffSite = "attendance.off-site";
    public const string OnSite = "attendance.on-site";
    public const string WithdrawExcuse = "attendance.withdraw-excuse";
}
