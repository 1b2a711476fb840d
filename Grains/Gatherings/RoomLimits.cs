namespace Grains.Gatherings;

/// <summary>
/// The fixed limits and time spans of live rooms (meetings, breakout groups and chats). Those that an operator can
/// change are in <see cref="RoomOptions"/>.
/// </summary>
public static class RoomLimits
{
    public const int TextCodePoints = PlainText.MaxMessage;
    public const int TopicCodePoints = 100;
    public const int PlaceCodePoints = 100;
    public const int DecisionCodePoints = 500;
    public const int ReasonCodePoints = 200;
    public const int MaxSlowSeconds = 60;
    public const int BatchCommands = 256;

    /// <summary>How many of the latest messages a snapshot carries.</summary>
    public const int SnapshotMessages = 50;
    public const int SnapshotQuestions = 100;

    /// <summary>How many UTF-16 units of a message are quoted in a reply to it, and in the minutes.</summary>
    public const int QuoteLength = 120;
    public const int RosterPage = 200;

    /// <summary>How many polls a gathering can have, including prepared ones.</summary>
    public const int MaxPolls = 50;
    public const int PollTitleCodePoints = 100;
    public const int MaxPollOptions = 20;
    public const int PollOptionCodePoints = 60;

    /// <summary>
    /// An anonymous poll with fewer ballots shows no result. Two polls with the same title must also have the same
    /// voters or differ by this many, so that comparing them reveals nobody's choice.
    /// </summary>
    public const int MinBallots = 5;

    /// <summary>How many of one member's flags (reports of a message) can wait for an officer of the room.</summary>
    public const int MaxFlags = 20;
    public const int RulesCodePoints = 1_000;
    public const int AppealCodePoints = 500;
    public const int MaxHands = 200;
    public const int MaxFloorSeconds = 900;

    /// <summary>How many questions can wait for an answer. Merged, hidden and recalled ones do not count.</summary>
    public const int MaxQuestions = 10_000;
    public const int QuestionCodePoints = 200;
    public const int AnswerCodePoints = 500;

    /// <summary>The emoji a member may react with; a closed set keeps counters small.</summary>
    public static readonly string[] Emoji = ["👍", "❤️", "👏", "🙏", "😄", "❓"];

    /// <summary>The reaction "received", with which members acknowledge a notice in a chat.</summary>
    public const string Received = "收到";
    public static readonly TimeSpan DefaultLength = TimeSpan.FromMinutes(30);
    public static readonly TimeSpan MaxLength = TimeSpan.FromHours(4);

    /// <summary>The longest theme day (主题党日), and the longest that an election keeps its meeting open.</summary>
    public static readonly TimeSpan WholeDay = TimeSpan.FromHours(24);

    /// <summary>How long a meeting waits for a vote that follows from the last one.</summary>
    public static readonly TimeSpan NextVoteWithin = TimeSpan.FromMinutes(15);
    public static readonly TimeSpan PlanAhead = TimeSpan.FromDays(180);
    public static readonly TimeSpan WarnBefore = TimeSpan.FromMinutes(5);

    /// <summary>Coming or leaving within this time of the start or the end is neither late nor early.</summary>
    public static readonly TimeSpan OnTimeWithin = TimeSpan.FromMinutes(5);

    /// <summary>
    /// A member who loses the connection and returns within this time counts as never having left. A policy may change
    /// it.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMinutes(3);

    /// <summary>How long a dead connection can go unnoticed.</summary>
    public static readonly TimeSpan DeadUnnoticed = TimeSpan.FromSeconds(35);

    /// <summary>Replaces <see cref="Grace"/> in chats and breakout groups.</summary>
    public static readonly TimeSpan Linger = TimeSpan.FromSeconds(15);

    /// <summary>After the grain restarts, a device that reconnects within this time counts as never gone.</summary>
    public static readonly TimeSpan ReturnAfterCrash = TimeSpan.FromSeconds(30);

    /// <summary>How long the chair has to be gone before somebody else can take over.</summary>
    public static readonly TimeSpan ChairAway = TimeSpan.FromMinutes(3);

    /// <summary>How long a web node's subscription to a room lasts unless it is renewed.</summary>
    public static readonly TimeSpan RelayLease = TimeSpan.FromSeconds(30);
    public static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How often an open room stores that it is alive. A crash shortens anybody's attendance by at most this much.
    /// </summary>
    public static readonly TimeSpan AliveEvery = TimeSpan.FromSeconds(5);

    /// <summary>How long an author may change what was said.</summary>
    public static readonly TimeSpan EditWithin = TimeSpan.FromMinutes(10);
    public static readonly TimeSpan RecallWithin = TimeSpan.FromMinutes(2);

    public const int AppealDays = 30;
    public static readonly TimeSpan SummonAgainEvery = TimeSpan.FromMinutes(1);

    /// <summary>For this long, somebody whom one officer has reminded is not rung by another.</summary>
    public static readonly TimeSpan RemindAfterColleague = TimeSpan.FromMinutes(10);

    /// <summary>If the system clock is set by less than this, the room does not announce a new closing time.</summary>
    public static readonly TimeSpan ClockSlack = TimeSpan.FromSeconds(5);
}
