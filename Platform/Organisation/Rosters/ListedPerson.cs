namespace Platform.Organisation;

/// <summary>One person as a line of a file has them. What the line leaves empty is null.</summary>
/// <param name="Lineage">Their organisation, from the root down.</param>
internal sealed record ListedPerson(
    SheetLine At,
    RosterNode[] Lineage,
    string Name,
    Category Category,
    Relation Relation
)
{
    public RosterNode Node => Lineage[^1];

    /// <summary>Their organisation, or the branch of their group.</summary>
    public RosterNode Branch => Node.Kind == NodeKind.Group ? Lineage[^2] : Node;

    /// <summary>The file names the organisation, and it is not just the chosen one.</summary>
    public bool IsPlaced { get; init; }

    /// <summary>The path of their organisation ends above their group, so a post that names none is the branch's.</summary>
    public bool IsGroupApart { get; init; }

    public CategorySource CategorySource { get; init; }

    /// <summary>The category is the file's, and no default.</summary>
    public bool SaysCategory => CategorySource < CategorySource.Chosen;

    public bool SaysRelation { get; init; }

    public string? Phone { get; init; }

    public TableDate? Joined { get; init; }

    /// <summary>When they came to the branch.</summary>
    public TableDate? Arrived { get; init; }

    /// <summary>The day of 转正, or for somebody on probation the day on which that ends.</summary>
    public TableDate? Confirmed { get; init; }

    /// <summary>What has to be asked before the line adds a person.</summary>
    public DoubtCause? Doubt { get; init; }

    /// <summary>Null where the line says nothing more about earlier branches and posts.</summary>
    public ListedPast? Past { get; init; }

    /// <summary>The cell says that nobody knows the day, so the registration number does not tell it either.</summary>
    public bool IsJoinedUnknown { get; init; }

    /// <summary>As it is written; not yet judged.</summary>
    public string Number { get; init; } = "";

    public string? StaffNumber { get; init; }

    public string? Department { get; init; }

    public IReadOnlyList<KeptValue> Kept { get; init; } = [];

    /// <summary>Null where the sheet has no such column.</summary>
    public RosterPosts? Posts { get; init; }

    /// <summary>The column of posts lists Party posts only.</summary>
    public bool IsPartyColumn { get; init; }

    /// <summary>Somebody is on the roster of the line's organisation, or anywhere in its branch.</summary>
    public bool IsHomeOf(Actor person) =>
        person.Node == Node.Id
        || (RosterPath.IsBranch(Branch.Kind) && person.Path.StartsWith(Branch.Path, StringComparison.Ordinal));
}
