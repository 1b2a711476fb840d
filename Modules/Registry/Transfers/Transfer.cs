using System.Text.Json.Serialization;

namespace Modules.Registry;

/// <summary>States of a case (rules §7). The names are stored; never rename one.</summary>
public enum TransferState
{
    Draft,
    Submitted,

    /// <summary>源支部同意</summary>
    SourceBranchOk,

    /// <summary>源党委开出介绍信</summary>
    SourceCommitteeIssued,

    /// <summary>A letter is under way: in the member's pocket or on the wire.</summary>
    InTransit,

    /// <summary>目标党委收到</summary>
    TargetCommitteeReceived,

    /// <summary>The roster has changed: the relation is at the target.</summary>
    TargetBranchAccepted,

    /// <summary>Both superiors have receipted: closed.</summary>
    Filed,
    Returned,
    Withdrawn,

    /// <summary>Nobody finished it in time: the relation is where it was all along, at the source.</summary>
    Expired,
}

/// <summary>Which way a case goes. The names are stored; never rename one.</summary>
public enum TransferKind
{
    /// <summary>From a branch of this hub to another one.</summary>
    Inside,

    /// <summary>To a branch outside: by a letter, receipted by hand.</summary>
    Out,

    /// <summary>From outside: a letter that the member holds is presented here.</summary>
    In,

    /// <summary>A whole branch's members to another node.</summary>
    Unit,
}

/// <summary>Why somebody moves. The names are stored; never rename one.</summary>
public enum TransferReason
{
    Work,
    Study,
    Residence,
    Retirement,
    Other,
}

/// <summary>Whose turn it is. <see cref="Hub"/>: the hub itself files.</summary>
public enum TransferTurn
{
    Member,
    SourceBranch,
    SourceCommittee,
    TargetCommittee,
    TargetBranch,
    Hub,
    Nobody,
}

/// <summary>Which side of a case somebody is on. <see cref="Above"/> watches: an organiser of a node above one of the two.</summary>
public enum TransferSide
{
    Member,
    Source,
    Target,
    Above,
}

/// <summary>The slots of a dossier (S0-06: at least four papers). The names are stored; never rename one.</summary>
public enum PaperSlot
{
    /// <summary>原党支部证明</summary>
    BranchProof,

    /// <summary>上级党委介绍信</summary>
    CommitteeLetter,

    /// <summary>党费缴纳证明</summary>
    DuesProof,

    /// <summary>身份与其他材料</summary>
    Other,
}

/// <summary>How the member can be reached while the case runs: the form asks for those in <c>CONTACT</c> of the client. The names are stored; never rename one.</summary>
public enum ContactField
{
    Phone,
    Address,
}

/// <summary>How a pocket member was sought. The names are stored; never rename one.</summary>
public enum OutreachMethod
{
    /// <summary>上门</summary>
    Visit,

    /// <summary>电话</summary>
    Call,
    Message,

    /// <summary>请他转入: only the hub records this one.</summary>
    Invitation,
}

/// <summary>A transfer of a relation: a member's, or that of a whole unit.</summary>
public sealed record Transfer
{
    /// <summary><c>t-</c> + 22 base64url characters, chosen by who opens it, so that a retry opens it once.</summary>
    public string Id { get; init; } = "";
    public TransferKind Kind { get; init; }

    /// <summary>Who moves; null for a whole unit.</summary>
    public string? Member { get; init; }
    public string MemberName { get; init; } = "";

    /// <summary>The branch that sends; null for an arrival from outside, whose name alone is known.</summary>
    public string? Source { get; init; }
    public string SourceName { get; init; } = "";

    /// <summary>The committee that issues for it.</summary>
    [JsonIgnore]
    public string? SourceOffice { get; init; }

    /// <summary>The branch that takes in; null where it is outside, whose name alone is known.</summary>
    public string? Target { get; init; }
    public string TargetName { get; init; } = "";

    [JsonIgnore]
    public string? TargetOffice { get; init; }
    public TransferReason Reason { get; init; }
    public string Note { get; init; } = "";
    public DateTimeOffset OpenedAt { get; init; }

    /// <summary>
    /// The officer who opened a whole unit's case, from the committee or from above it; null for a member's own.
    /// </summary>
    [JsonIgnore]
    public string? OpenedBy { get; init; }

    /// <summary>How many members move.</summary>
    public int Count { get; init; }

    public TransferState State { get; init; }

    /// <summary>Grows with each change, and the next one names it; -1 while the case is not stored.</summary>
    [JsonIgnore]
    public long Version { get; init; } = -1;

    /// <summary>How many steps it has.</summary>
    [JsonIgnore]
    public long Steps { get; init; }
    public DateTimeOffset Since { get; init; }

    /// <summary>The node whose officers have it now; null while the member or the hub does.</summary>
    [JsonIgnore]
    public string? Desk { get; init; }
    public string? DeskName { get; init; }

    /// <summary>The node it was escalated to, which may act beside the desk.</summary>
    [JsonIgnore]
    public string? Above { get; init; }
    public string? AboveName { get; init; }

    [JsonIgnore]
    public bool Reminded { get; init; }

    /// <summary>Until when the step should be done.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>When the clock looks next: a reminder, then one level up after another.</summary>
    [JsonIgnore]
    public DateTimeOffset? AlarmAt { get; init; }

    /// <summary>When the case ends by itself.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    [JsonIgnore]
    public DateTimeOffset? SubmittedAt { get; init; }
    public DateTimeOffset? IssuedAt { get; init; }

    [JsonIgnore]
    public DateTimeOffset? ReceivedAt { get; init; }
    public DateTimeOffset? AcceptedAt { get; init; }
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>Of a letter on paper.</summary>
    public string? LetterNumber { get; init; }
    public DateTimeOffset? LetterUntil { get; init; }

    /// <summary>The first month (yyyy-MM) whose dues go to the target.</summary>
    public string? DuesFrom { get; init; }

    /// <summary>Why it was returned.</summary>
    public string? Why { get; init; }

    public TransferTurn Turn => TransferPath.Turn(Kind, State);

    /// <summary>
    /// Whether it has left the member's hands: before that it is a draft of the member's own, and so is what was
    /// discarded.
    /// </summary>
    [JsonIgnore]
    public bool IsSent => SubmittedAt is not null;

    /// <summary>What the reader is to it; not stored, and neither is what follows.</summary>
    public TransferSide As { get; init; }

    /// <summary>May see the dossier.</summary>
    [JsonIgnore]
    public bool IsParty => As != TransferSide.Above;

    /// <summary>The step is in the reader's hands now.</summary>
    public bool Mine { get; init; }
    public bool Overdue { get; init; }

    /// <summary>The case is the reader's to take back: the member's own, or a unit's of its committee or of who opened it.</summary>
    public bool MayWithdraw { get; init; }

    /// <summary>The reader may take back its acceptance.</summary>
    public bool MayUndo { get; init; }

    internal Transfer For(Actor reader, TransferSide side, DateTimeOffset now) =>
        this with
        {
            As = side,
            Mine =
                Flow.Transfer.Barred(reader) != Member
                && (TransferRights.Holds(reader, Desk) || TransferRights.Holds(reader, Above)),
            Overdue = Deadline < now,
            MayUndo = AcceptanceUndo.Validate(reader, this, now) is null,
            MayWithdraw =
                TransferPath.IsRunning(State)
                && (
                    side == TransferSide.Member
                    || (
                        Member is null
                        && side == TransferSide.Source
                        && (TransferRights.Holds(reader, SourceOffice) || OpenedBy == reader.Member)
                    )
                ),
        };
}

/// <summary>One step of a case: dense from 1, never changed. <paramref name="Note"/>: a reason where one was asked for.</summary>
/// <param name="Action">A word of the program: <c>opened</c>, <c>passed</c>, <c>returned</c>, <c>reminded</c>, <c>escalated</c> ….</param>
[method: ExplicitConstructor]
public sealed record TransferStep(
    long Seq,
    DateTimeOffset At,
    string Action,
    TransferState State,
    string Name,
    string Place,
    string Note
);

/// <summary>A paper of the dossier as a picture. <paramref name="Sha256"/> is the picture's, kept whatever becomes of it.</summary>
/// <param name="Accepted">Null until an officer has looked.</param>
[method: ExplicitConstructor]
public sealed record TransferPaper(
    PaperSlot Slot,
    string Media,
    string Sha256,
    DateTimeOffset At,
    [property: JsonIgnore] string PutBy,
    bool? Accepted = null,
    [property: JsonIgnore] string? CheckedBy = null,
    string? CheckedName = null,
    DateTimeOffset? CheckedAt = null,
    string? Why = null
);

/// <summary>For the two sides of a case.</summary>
public sealed record ContactLine([property: JsonRequired] ContactField Field, [Text(100)] string Text);

/// <summary>Opens a case for oneself; <paramref name="Submit"/> sends it off at once, which is the member's second tap, unless it is false.</summary>
/// <param name="Target">The branch wanted; null where it is outside and <paramref name="Place"/> names it.</param>
/// <param name="Place">Name of the branch outside: the target, or for an arrival the one that gave the letter.</param>
public sealed record BeginTransfer(
    string? RequestId,
    string? Id,
    [Optional] string? Target,
    [Optional, Text(100)] string? Place,
    TransferReason? Reason,
    [Optional, Text(200)] string? Note,
    [Optional] bool? Submit,
    [Optional] ContactLine[]? Contact
);

/// <summary>Moves everyone on a node's roster to another node, as one case.</summary>
public sealed record BeginUnit(
    string? RequestId,
    string? Id,
    string? Source,
    string? Target,
    [Optional, Text(200)] string? Note
);

/// <summary>What a member or an officer asks of a case that is there.</summary>
public abstract record TransferCommand(string? RequestId);

/// <summary>Sends a draft off.</summary>
internal sealed record SendTransfer(string? RequestId) : TransferCommand(RequestId);

/// <summary>Says yes to the step in hand. One that the case has left behind has been done: a second click changes nothing.</summary>
/// <param name="From">The state that the sender saw.</param>
/// <param name="Letter">Number of a letter on paper; null for none.</param>
/// <param name="Days">Its validity in days.</param>
internal sealed record AdvanceTransfer(
    string? RequestId,
    TransferState? From,
    [Optional] string? Letter,
    [Optional] int? Days
) : TransferCommand(RequestId);

/// <summary>Gives it back to the source, with the reason that nobody may leave out.</summary>
internal sealed record ReturnTransfer(string? RequestId, [Text(200)] string? Why) : TransferCommand(RequestId);

/// <summary>The member does not want it any more.</summary>
internal sealed record WithdrawTransfer(string? RequestId) : TransferCommand(RequestId);

/// <summary>Puts a picture into a slot of the dossier; another one replaces it until it was accepted.</summary>
internal sealed record PutPaper(string? RequestId, PaperSlot? Slot, string? Media) : TransferCommand(RequestId)
{
    /// <summary>Of the picture as it is stored; never the sender's word.</summary>
    [JsonIgnore]
    public string Sha256 { get; init; } = "";
}

/// <summary>An officer of either side has looked at a paper.</summary>
internal sealed record CheckPaper(
    string? RequestId,
    PaperSlot? Slot,
    bool? Accepted,
    [Optional, Text(TransferLimits.NoteCodePoints)] string? Why
) : TransferCommand(RequestId);

/// <summary>An officer went to see or call somebody whose letter was never presented, or whose relation is not registered.</summary>
public sealed record ReachOut(string? RequestId, OutreachMethod? Way, [Optional, Text(200)] string? Note)
    : TransferCommand(RequestId);

/// <summary>Limits of transfers that the rules set (rules §7).</summary>
internal static class TransferLimits
{
    public const int NoteCodePoints = 200;
    public const int PlaceCodePoints = 100;
    public const int LetterLength = 40;

    /// <summary>A letter is valid at most so many days: three months.</summary>
    public const int LetterDays = 90;

    /// <summary>After so many days without an end a case returns to the source.</summary>
    public const int ExpiryDays = 90;

    /// <summary>A member gets at most one invitation or visit in so many days.</summary>
    public const int SoughtEveryDays = 30;

    /// <summary>Who is registered within so many months of one was found again.</summary>
    public const int FoundWithinMonths = 12;

    /// <summary>Members whom one case moves at most: they change in one transaction.</summary>
    public const int MaxUnit = 2_000;
}

/// <summary>A tenant's policy on transfers.</summary>
[Section("Transfer", Applies.AtOnce)]
public sealed class TransferOptions
{
    /// <summary>
    /// Working days that each step may take. Default 3. Past it the case goes one level up; it refuses nothing.
    /// </summary>
    [Between(1, 365)]
    public int StepDays { get; set; } = 3;

    /// <summary>
    /// Working days before the deadline at which the desk is reminded. Default 1; not below the step's own days.
    /// </summary>
    [Between(0, 365)]
    public int RemindDays { get; set; } = 1;

    /// <summary>
    /// How long a filing that could not be delivered waits for its next try. Default 1 minute, doubled up to an hour.
    /// </summary>
    [Between(1, 3_600)]
    public TimeSpan FilingRetry { get; set; } = TimeSpan.FromMinutes(1);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class TransferActions
{
    public const string Addressed = "transfer.addressed";
    public const string Escalated = "transfer.escalated";
    public const string Expired = "transfer.expired";
    public const string Filed = "transfer.filed";
    public const string MembersLook = "transfer.members.look";
    public const string Opened = "transfer.opened";
    public const string Paper = "transfer.paper";
    public const string Passed = "transfer.passed";
    public const string PocketLook = "transfer.pocket.look";
    public const string Rejected = "transfer.rejected";
    public const string Reminded = "transfer.reminded";
    public const string Returned = "transfer.returned";
    public const string Sought = "transfer.sought";
    public const string Undone = "transfer.undone";
    public const string Verified = "transfer.verified";
    public const string Withdrawn = "transfer.withdrawn";

    /// <summary>The step of a transfer, by the word that its timeline has for it.</summary>
    public static string Get(string step) => $"transfer.{step}";
}
