namespace Platform.Organisation;

/// <summary>A person as a change of the roster is decided on.</summary>
/// <param name="Kind">Of the node on whose roster they stand.</param>
/// <param name="IsInUse">They have signed in.</param>
public sealed record RosterEntry(
    Actor Person,
    long Version,
    NodeKind Kind,
    string? Phone,
    DateOnly? Joined,
    string? Department,
    string? StaffNumber,
    DateTimeOffset EnteredAt,
    bool IsInUse,
    bool HasAttendedOrPaid
)
{
    public DateOnly? Arrived { get; init; }

    public DateOnly? Confirmed { get; init; }

    public bool TookPart => IsInUse || HasAttendedOrPaid;

    public string Member => Person.Member;

    public string Path => Person.Path;

    /// <summary>A group counts to its branch.</summary>
    public string BranchPath => Kind == NodeKind.Group ? NodePaths.Above(Path)! : Path;

    public bool HasLeft => Person.Node == OutsideFounded.Node;

    public IEnumerable<Office> Posts => Person.Offices.Where(static it => !OutsideTree.IsOutside(it.Path));

    public Standing Standing => new(Member, Version, Person.Node, Person.Category, Person.Relation);

    public string ValueOf(RosterChangeKind kind) =>
        kind switch
        {
            RosterChangeKind.Name => Person.Name,
            RosterChangeKind.Phone => Phone,
            RosterChangeKind.Joined => Joined?.Text(),
            RosterChangeKind.Arrived => Arrived?.Text(),
            RosterChangeKind.Confirmed => Confirmed?.Text(),
            RosterChangeKind.Department => Department,
            RosterChangeKind.StaffNumber => StaffNumber,
            RosterChangeKind.Category => $"{Person.Category}",
            RosterChangeKind.Relation => $"{Person.Relation}",
            RosterChangeKind.Place => Person.Node,
            _ => null,
        } ?? "";
}

/// <summary>Reads people for changes of the roster.</summary>
public sealed class RosterEntries(
    HubDatabase database,
    IOrganisationStore organisation,
    IEnumerable<IRosterFollower> followers
) : IFeature
{
    /// <summary>Keyed by member id. Unknown ids are omitted.</summary>
    internal async Task<Dictionary<string, RosterEntry>> Get(IEnumerable<string> members)
    {
        string[] ids = [.. members.Distinct()];
        if (ids is [])
        {
            return [];
        }

        var tookPart = Sql.AnyOf(followers.Select(static it => it.TookPart($"m.id")).OfType<Sql>());
        // The version comes first: whatever changes after this reading makes the commit fail.
        var rows = await database.Query<Row>(
            $"""
            select m.id, m.version, n.kind, m.phone, m.joined_on, m.arrived_on, m.confirmed_on, m.department, m.staff_number, m.created_at,
                case when {SignedIn.Ever($"m.id")} then 1 else 0 end as is_in_use,
                case when {tookPart} then 1 else 0 end as took_part
            from member m join node n on n.id = m.node where m.id in {ids}
            """
        );
        var actors = await organisation.Actors(ids, default);
        return rows.ToDictionary(static it => it.Id, it => it.ToEntry(actors[it.Id]));
    }

    /// <summary>Null unless all of them stand on rosters that the officer keeps.</summary>
    internal async Task<RosterEntry[]?> KeptBy(Actor actor, params string?[] members)
    {
        var found = await Get(members.OfType<string>());
        return members.All(it => found.GetValueOrDefault(it ?? "") is { } entry && Keeps(actor, entry))
            ? [.. members.Distinct().Select(it => found[it!])]
            : null;
    }

    internal static bool Keeps(Actor actor, RosterEntry entry) => DataRights.AuthorizeRolls(actor, entry.Path) is null;

    /// <summary>The committee members of the person's branch and of everything above it.</summary>
    public async Task<Actor[]> OfficersOver(string path)
    {
        var roles = Array.ConvertAll(Rights.CommitteeRoles, static it => $"{it}");
        var holders = await database.Query<string>(
            $"select distinct member from office where node in {NodePaths.Upwards(path)} and role in {roles} and ended_at is null"
        );
        return [.. (await organisation.Actors(holders, default)).Values];
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        long Version,
        NodeKind Kind,
        string? Phone,
        DateOnly? JoinedOn,
        DateOnly? ArrivedOn,
        DateOnly? ConfirmedOn,
        string? Department,
        string? StaffNumber,
        DateTimeOffset CreatedAt,
        bool IsInUse,
        bool TookPart
    )
    {
        public RosterEntry ToEntry(Actor person) =>
            new(person, Version, Kind, Phone, JoinedOn, Department, StaffNumber, CreatedAt, IsInUse, TookPart)
            {
                Arrived = ArrivedOn,
                Confirmed = ConfirmedOn,
            };
    }
}
