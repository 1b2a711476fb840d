using System.Text.Json.Serialization;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The command by which a member's device enters a gathering (meeting). <paramref name="Device"/> is unique to the
/// connection.
/// </summary>
/// <param name="Watching">
/// An officer only watches from the console. That does not count as attending, unless they lead this gathering.
/// </param>
[GenerateSerializer, Immutable, Alias("enter")]
public sealed record Enter(Actor Actor, [property: Id(0)] string Device, [property: Id(1)] bool Watching = false)
    : RoomCommand(Actor)
{
    /// <summary>A program that reads with its owner's API token. It does not count as attendance.</summary>
    [Id(2)]
    public bool IsProgram { get; init; }

    /// <summary>The device's sign-in session, which outlasts the connection.</summary>
    [Id(3)]
    public string? Session { get; init; }

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.RollCall.DecideEnter(this, work);
}

/// <summary>
/// The command by which a device leaves. If the connection was <paramref name="Lost"/>, the member has
/// <see cref="RoomLimits.Grace"/> to reconnect before their stay ends.
/// </summary>
[GenerateSerializer, Immutable, Alias("exit")]
public sealed record Exit(Actor Actor, [property: Id(0)] string Device, [property: Id(1)] bool Lost)
    : RoomCommand(Actor)
{
    /// <summary>Set if the request to leave does not come over the connection with which the member entered, as when they sign out.</summary>
    [Id(2)]
    public Departure? Departure { get; init; }

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) =>
        Departure is null
            ? room.RollCall.DecideExit(this, work)
            : room.RollCall.DecideDeparture(Actor, Departure, work);
}

/// <summary>The member gives up their seat (their place inside the meeting), if it was taken under one of these sign-in sessions.</summary>
/// <param name="SignedOut">The sessions have ended, so devices still connected under them are removed too.</param>
[GenerateSerializer, Immutable, Alias("room-departure")]
public sealed record Departure([property: Id(0)] string[] Sessions, [property: Id(1)] bool SignedOut);

/// <summary>
/// Excuses <paramref name="Member"/> from attending (请假). Members send it before entering; an officer can send it for
/// anyone who has not come.
/// </summary>
[GenerateSerializer, Immutable, Alias("excuse-member")]
public sealed record ExcuseMember(Actor Actor, [property: Id(0)] string Member, [property: Id(1)] string Reason)
    : RoomCommand(Actor)
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Excusing.DecideExcuse(this, work);
}

/// <summary>Withdraws an excuse. The member or an officer sends it.</summary>
[GenerateSerializer, Immutable, Alias("withdraw-excuse")]
public sealed record WithdrawExcuse(Actor Actor, [property: Id(0)] string Member) : RoomCommand(Actor)
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Excusing.DecideWithdraw(this, work);
}

/// <summary>
/// One person on the roster, the participant list that is frozen when the gathering opens. A later transfer of the
/// member does not change it. <paramref name="Unit"/> names their organisation, <paramref name="Category"/> is their
/// standing (such as full member), and <paramref name="Relation"/> says whether they are registered there.
/// </summary>
/// <param name="Expected">
/// The person is required to attend (应到). False for invited activists, applicants and guests.
/// </param>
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
    /// <summary>The member is registered elsewhere, but a higher organisation's policy lets them vote here.</summary>
    [Id(7)]
    public bool Granted { get; init; }

    /// <summary>The member is marked as physically in the hall (现场).</summary>
    [Id(8)]
    public bool OnSite { get; init; }

    /// <summary>When the member last followed the link to the video conference.</summary>
    [Id(9)]
    public DateTimeOffset? ConferenceAt { get; init; }

    /// <summary>Invited individually, so they keep their place without an office or membership.</summary>
    [Id(10)]
    public bool Invited { get; init; }

    /// <summary>The input for checks of rights. Its kind of membership is left at the default, Home.</summary>
    internal Belonging Belonging => new(Category, Relation, Granted: Granted);
}

/// <summary>Adds a person who is not expected to the stored roster.</summary>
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
/// A member came in with their first device or went out with their last. Marks are only appended; each in-out pair is
/// one stay.
/// </summary>
[GenerateSerializer, Immutable, Alias("attendance-mark")]
[method: ExplicitConstructor]
public sealed record AttendanceMark(
    [property: Id(0)] string Member,
    [property: Id(1)] bool Inside,
    [property: Id(2)] DateTimeOffset At
);

/// <summary>An excuse (请假), entered by the member or an officer. An empty reason withdraws it.</summary>
[GenerateSerializer, Immutable, Alias("excuse")]
[method: ExplicitConstructor]
public sealed record Excuse(
    [property: Id(0)] string Member,
    [property: Id(1)] string Reason,
    [property: Id(2)] string By,
    [property: Id(3)] DateTimeOffset At
) : IRoomWrite
{
    /// <summary>The placeholder that lets a member excuse themselves with one tap and give the reason later.</summary>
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

/// <summary>An expected member's status. Expected = present + excused + absent at every moment.</summary>
public enum Presence
{
    Absent,
    Present,
    Excused,
}

/// <summary>
/// One roster line as it stands now, for officers only. <paramref name="Seconds"/> is the time spent inside.
/// <paramref name="Reason"/> is that of an excuse; it is withheld from an account that was reset and is unconfirmed.
/// </summary>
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
    /// <summary>When the member was last reminded to come.</summary>
    [Id(7)]
    public DateTimeOffset? RemindedAt { get; init; }

    /// <summary>After the closing: the member says that the mark is wrong, and nobody has decided yet.</summary>
    [Id(8)]
    public bool Disputed { get; init; }

    /// <summary>What the record said before a dispute was upheld.</summary>
    [Id(9)]
    public MeetingMark? CorrectedFrom { get; init; }

    /// <summary>The absentee never signed in. Filled in later from <see cref="NotJoinedQueries"/>.</summary>
    [Id(10)]
    public bool NotJoined { get; init; }

    /// <summary>Since when the member has had no device, while their seat is still kept.</summary>
    [Id(11)]
    public DateTimeOffset? DroppedAt { get; init; }
}

/// <summary>The figures that everyone in the room sees. They are totals, so a lost update does no harm.</summary>
/// <param name="Expected">Required to attend (应到).</param>
/// <param name="Present">Those of the expected who came in at least once (实到).</param>
/// <param name="Excused">Excused (请假).</param>
/// <param name="Inside">Connected or on site now, including guests but not observers.</param>
/// <param name="Eligible">How many may vote. <paramref name="EligibleInside"/> of them are inside.</param>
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

    /// <summary>Absent without an excuse (缺席).</summary>
    public int Absent => Expected - Present - Excused;
}

/// <summary>Action names for the audit trail. They are stored: never rename one.</summary>
public static class AttendanceActions
{
    public const string Accept = "attendance.accept";
    public const string Excuse = "attendance.excuse";
    public const string Export = "attendance.export";
    public const string OffSite = "attendance.off-site";
    public const string OnSite = "attendance.on-site";
    public const string WithdrawExcuse = "attendance.withdraw-excuse";
}
