namespace Platform.Organisation;

/// <summary>What an officer changes about a person. The names are stored; never rename one.</summary>
public enum RosterChangeKind
{
    Name,
    Phone,
    Joined,
    Department,
    StaffNumber,
    Category,
    Relation,

    /// <summary>The 党小组, or the branch where an import or an officer has corrected it.</summary>
    Place,

    /// <summary>The membership has ended.</summary>
    End,

    /// <summary>The person was entered by mistake.</summary>
    Remove,

    /// <summary>The record is a duplicate of another.</summary>
    Merge,

    /// <summary>The day of coming to the branch in which the person was entered.</summary>
    Arrived,

    /// <summary>The day of 转正.</summary>
    Confirmed,
}

/// <summary>The names are stored; never rename one.</summary>
public enum RosterChangeState
{
    Waiting,
    Done,
    Declined,
    Withdrawn,
    Undone,
}

/// <summary>Who has to confirm a change before it holds. The names are stored; never rename one.</summary>
public enum Confirmation
{
    Nobody,

    /// <summary>The member, or a second officer.</summary>
    Second,

    /// <summary>The level above, or a second officer where there is none.</summary>
    Above,

    /// <summary>The holders of both accounts.</summary>
    Both,
}

/// <summary>Why a membership has ended. The names are stored; never rename one.</summary>
public enum EndReason
{
    /// <summary>转出</summary>
    TransferredOut,

    /// <summary>去世</summary>
    Deceased,

    /// <summary>退党</summary>
    Resigned,

    /// <summary>除名</summary>
    StruckOff,

    /// <summary>开除党籍</summary>
    Expelled,

    /// <summary>停止党籍</summary>
    Suspended,
    Other,
}

public static class EndReasons
{
    public static string Word(this EndReason why) =>
        why switch
        {
            EndReason.TransferredOut => "转出",
            EndReason.Deceased => "去世",
            EndReason.Resigned => "退党",
            EndReason.StruckOff => "除名",
            EndReason.Expelled => "开除党籍",
            EndReason.Suspended => "停止党籍",
            _ => "离开",
        };
}

/// <summary>A row of <c>roster_change</c>. An empty value means that there is none.</summary>
[method: ExplicitConstructor]
public sealed record RosterChange(
    string Id,
    RosterChangeKind Kind,
    string Member,
    string Node,
    string Was,
    string Wanted,
    string Reason,
    string MadeBy,
    DateTimeOffset At
)
{
    public RosterChangeState State { get; init; }

    public Confirmation Needs { get; init; }

    /// <summary>The record that a merge keeps.</summary>
    public string? Other { get; init; }

    /// <summary>The last day of a membership.</summary>
    public DateOnly? Day { get; init; }

    /// <summary>The import or the merge that it came with.</summary>
    public string? Parent { get; init; }

    public DateTimeOffset ChangedAt { get; init; }

    /// <summary>Of the person's standing, when the change was decided.</summary>
    public long? Version { get; init; }

    public string? Agreed { get; init; }

    public string? DecidedBy { get; init; }

    /// <summary>When it came to hold, or was declined.</summary>
    public DateTimeOffset? DecidedAt { get; init; }

    public string? UndoneBy { get; init; }

    /// <summary>Why it was declined or undone.</summary>
    public string? Answer { get; init; }

    /// <summary>It takes the person off the roster.</summary>
    public bool IsDeparture => Kind is RosterChangeKind.End or RosterChangeKind.Remove or RosterChangeKind.Merge;

    /// <summary>It changes who votes.</summary>
    public bool IsStanding => Kind is RosterChangeKind.Category or RosterChangeKind.Relation;

    /// <summary>The person was entered in the wrong branch. No other change of place has a reason.</summary>
    public bool IsBranchCorrection => Kind == RosterChangeKind.Place && Reason.Length > 0;

    internal IEnumerable<string> People => Other is null ? [Member] : [Member, Other];

    internal bool Ends(EndReason reason) => Kind == RosterChangeKind.End && Wanted == $"{reason}";

    internal static RosterChange From(
        RosterEntry entry,
        RosterChangeKind kind,
        string wanted,
        string reason,
        Actor actor,
        DateTimeOffset now
    ) =>
        new(
            Ids.New("u-"),
            kind,
            entry.Member,
            entry.Person.Node,
            entry.ValueOf(kind),
            wanted,
            reason,
            actor.Member,
            now
        )
        {
            Version = entry.Version,
        };
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class RollActions
{
    public const string Change = "roll.change";
    public const string Confirm = "roll.confirm";
    public const string Decline = "roll.decline";
    public const string Undo = "roll.undo";
    public const string UndoImport = "roll.undo-import";
}
