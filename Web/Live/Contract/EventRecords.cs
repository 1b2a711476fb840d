using System.ComponentModel.DataAnnotations;
using Grains.Gatherings;
using Modules.Meetings;
using Modules.Study;
using Platform.Organisation;

namespace Web.Live;

// The arguments of the events in IActivityClient. The records from FrameEvent to PointsEvent only describe JSON that is written
// by hand for speed, and LiveContractTests compares the two. The others are serialized themselves.

/// <summary>The new entries of a room's log. Without entries, it confirms that the client is up to date.</summary>
/// <param name="G">The room's id.</param>
/// <param name="E">The epoch, which a client passes back to resume after it has reconnected.</param>
/// <param name="H">The sequence number up to which this frame brings the client.</param>
/// <param name="M">The entries.</param>
/// <param name="X">The runs of messages that are not shown live. The client reads them over HTTP.</param>
/// <param name="Xr">The replies among those messages.</param>
/// <param name="T">The server's time, in Unix milliseconds.</param>
public sealed record FrameEvent(
    string G,
    string E,
    long H,
    FrameCounts? N,
    VotingCounts? Voting,
    LiveEntry[]? M,
    SeqRange[]? X,
    ReplyLink[]? Xr,
    DateTimeOffset T
);

/// <summary>The attendance: <c>[expected, present, excused, inside]</c>.</summary>
[WrittenAsArray]
public sealed record FrameCounts(int Expected, int Present, int Excused, int Inside);

/// <summary>A run of sequence numbers: <c>[first, last]</c>.</summary>
[WrittenAsArray]
public sealed record SeqRange(long First, long Last);

/// <summary>The sequence numbers of a reply and of the message that it answers: <c>[reply, target]</c>.</summary>
[WrittenAsArray]
public sealed record ReplyLink(long Reply, long Target);

/// <summary>The whole state of room <c>g</c> in epoch <c>e</c>, for a connection that is too far behind for frames.</summary>
public sealed record ResyncEvent(string G, string E, LiveSnapshot Snapshot);

/// <summary>The lines that have changed in the roster of gathering <c>g</c>, for officers who watch it.</summary>
public sealed record RosterEvent(string G, RosterLineView[] Lines, Counts Counts);

/// <summary>The seats of gathering <c>g</c> by organisation, for officers who watch them.</summary>
/// <param name="Whole">These are all that the officer may see, in the order of the tree. Otherwise they are those that changed.</param>
/// <param name="Own">The organisations whose people the officer looks after by a post there.</param>
/// <param name="Arriving">The crowd is still arriving, so no reminder should be offered.</param>
public sealed record UnitsEvent(string G, bool Whole, UnitSeats[] Units, string[] Own, bool Arriving);

/// <summary>A gathering of the member was planned, opened, closed or signed, or its absent members were called again.</summary>
public sealed record NewsEvent(
    [property: AllowedValues("planned", "opened", "again", "closed", "signed")] string Kind,
    BriefView Gathering
);

/// <summary>The member has earned study points, or they were taken back.</summary>
/// <param name="Today">The member's points today.</param>
/// <param name="CapLeft">What is left of the rule's daily limit, if it has one.</param>
[Extends(typeof(EarnedPoints))]
public sealed record PointsEvent(int Today, int? CapLeft);

/// <summary>There are new messages in a chat of the member.</summary>
/// <param name="Recount">The client must reload the number of unread messages.</param>
public sealed record PostedEvent(string Chat, ChatPost[] Posts, bool Recount);

/// <summary>A study item has appeared, was corrected or is gone. Of one that is gone, only the id is sent.</summary>
public sealed record StudyEvent(
    [property: AllowedValues("new", "changed", "urgent", "gone")] string Kind,
    string Id,
    StudyBrief? Item
);

/// <summary>The reflections below a study item that are new or have changed.</summary>
public sealed record ReflectionsEvent(string Item, ReflectionView[] Changed);

/// <summary>The microphones that are open in room <c>g</c>.</summary>
public sealed record MicrophonesEvent(string G, Microphone[] Open);

/// <summary>The server is about to close the connection, and gives the reason in Chinese and English.</summary>
/// <param name="ReturnAfterMs">How long the client should wait before it reconnects.</param>
public sealed record ByeEvent(
    [property: AllowedValues("signed-out", "slow", "draining", "too-many-errors", "too-many-connections")] string Code,
    string Zh,
    string En,
    int ReturnAfterMs
);
