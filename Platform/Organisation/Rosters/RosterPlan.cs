using System.Security.Cryptography;
using System.Text;

namespace Platform.Organisation;

/// <summary>
/// A checked roster, ready to be written in one transaction: everything in it is valid, unique within itself and
/// against the <see cref="StoredRoster"/> it was checked with. The writer looks again at what the plan hangs on where the tree
/// has another version by then, and the database's own constraints guard against what else was written since; then nothing
/// of the plan is written.
/// </summary>
/// <param name="Nodes">New nodes only, parents before children.</param>
/// <param name="Members">New members only.</param>
/// <param name="Offices">New offices only; node and member are in the plan or exist already.</param>
public sealed record RosterPlan(
    IReadOnlyList<RosterNode> Nodes,
    IReadOnlyList<RosterMember> Members,
    IReadOnlyList<RosterOffice> Offices
)
{
    public static RosterPlan Empty { get; } = new([], [], []);

    /// <summary>New enterprises only.</summary>
    public IReadOnlyList<RosterEnterprise> Enterprises { get; init; } = [];

    /// <summary>What the file corrects of people who are on the roster already.</summary>
    public IReadOnlyList<RosterUpdate> Updates { get; init; } = [];

    public RosterPast Past { get; init; } = RosterPast.None;

    /// <summary>Those on the roster whom the file lists again.</summary>
    public IReadOnlyList<string> ListedAgain { get; init; } = [];

    /// <summary>People on the roster who get a new 工号.</summary>
    public int StaffNumbers => Updates.Count(static it => it.Now.StaffNumber != it.Was.StaffNumber);

    /// <summary>
    /// Version of the tree that the book was read at; null: of any, and what the plan hangs on is looked at anyway.
    /// </summary>
    public long? Tree { get; init; }

    /// <summary>Paths that the nodes of <see cref="Roots"/> had in the book, by id.</summary>
    public IReadOnlyDictionary<string, string> Paths { get; init; } = new Dictionary<string, string>();

    /// <summary>Nodes that the plan hangs on and does not bring itself.</summary>
    public IReadOnlySet<string> Roots()
    {
        var roots = Nodes
            .SelectMany(static node => new[] { node.Parent, node.Sector })
            .OfType<string>()
            .Concat(Members.Select(static member => member.Node))
            .Concat(Updates.Select(static update => update.Now.Actor.Node))
            .Concat(Offices.Select(static office => office.Node))
            .Concat(Past.Nodes)
            .Concat(Enterprises.Select(static enterprise => enterprise.Node))
            .ToHashSet(StringComparer.Ordinal);
        roots.ExceptWith(Nodes.Select(static node => node.Id));
        return roots;
    }

    /// <summary>
    /// What of the tree the plan touches and whom it updates, as SHA-256 in lower hex: where the tree changes elsewhere it stays
    /// the same, whatever ids the check mints.
    /// </summary>
    public string Footprint()
    {
        var names = Nodes.ToDictionary(static node => node.Id, static node => node.Name, StringComparer.Ordinal);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var (id, path) in Paths.OrderBy(static root => root.Key, StringComparer.Ordinal))
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"{id} {path}\n"));
        }
        foreach (var node in Nodes)
        {
            // Of an added parent the id is new each time.
            var above = string.Join('/', node.Path.Split('/').Select(id => names.GetValueOrDefault(id, id)));
            hash.AppendData(Encoding.UTF8.GetBytes($"{node.Kind} {above}\n"));
        }
        foreach (var (was, _) in Updates)
        {
            hash.AppendData(
                Encoding.UTF8.GetBytes(
                    $"{was.Number} {was.Version} {was.Actor.Name} {was.Phone} {was.Joined:O} {was.StaffNumber}\n"
                )
            );
        }
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}

/// <summary>
/// A new node. <paramref name="Path"/> runs from the root and ends with the node itself: <c>/b-1/b-7/</c>.
/// </summary>
public sealed record RosterNode(string Id, string? Parent, NodeKind Kind, string Name, string Path)
{
    /// <summary>Six digits; null where unknown.</summary>
    public string? Region { get; init; }

    /// <summary>Parent on the sector's line, in the plan or there already; null: none of its own.</summary>
    public string? Sector { get; init; }
}

/// <summary>A new member on the roster of one node.</summary>
/// <param name="Number">Registration number, 19 digits, unique for ever.</param>
/// <param name="Joined">
/// Day of joining; where the roster says only the month, its first day; null where unknown.
/// </param>
/// <param name="Phone">Digits with an optional leading +; null where unknown.</param>
/// <param name="CredentialHash">
/// Hash of the first password or of the initial code; null: the member cannot sign in yet.
/// </param>
/// <param name="MustChange">The first sign-in has to set a password.</param>
public sealed record RosterMember(
    string Id,
    string Number,
    string Name,
    Category Category,
    Relation Relation,
    string Node,
    DateOnly? Joined,
    string? Phone,
    string? CredentialHash,
    bool MustChange
)
{
    /// <summary>工号; null where unknown.</summary>
    public string? StaffNumber { get; init; }

    /// <summary>部门; null where unknown.</summary>
    public string? Department { get; init; }

    /// <summary>The day of coming to the branch; null where unknown.</summary>
    public DateOnly? Arrived { get; init; }

    /// <summary>The day of 转正; null where unknown.</summary>
    public DateOnly? Confirmed { get; init; }

    public IReadOnlyList<KeptValue> Kept { get; init; } = [];
}

/// <summary>Somebody on the roster, whom a file may list again.</summary>
public sealed record RosterPerson(Actor Actor, string Number, string? Phone = null, DateOnly? Joined = null)
{
    public string? StaffNumber { get; init; }

    public string? Department { get; init; }

    /// <summary>The day of coming to the branch; null where unknown.</summary>
    public DateOnly? Arrived { get; init; }

    public IReadOnlyList<KeptValue> Kept { get; init; } = [];

    /// <summary>The day of 转正; null where unknown.</summary>
    public DateOnly? Confirmed { get; init; }

    /// <summary>Of their standing; 0 while it is as it was entered.</summary>
    public long Version { get; init; }

    public DateOnly EnteredOn { get; init; }

    /// <summary>They have signed in.</summary>
    public bool IsInUse { get; init; }
}

/// <summary>Somebody as the roster has them, and as the file says that they are.</summary>
public sealed record RosterUpdate(RosterPerson Was, RosterPerson Now);

/// <summary>A post: one role of one member on one node.</summary>
public sealed record RosterOffice(string Member, Role Role, string Node)
{
    /// <summary>Null where unknown.</summary>
    public DateOnly? BeganOn { get; init; }
}

/// <summary>What the database holds already, as far as a roster can collide with it.</summary>
/// <param name="Nodes">Every node that is not dissolved.</param>
/// <param name="Numbers">Every registration number ever issued, those of people who left included.</param>
/// <param name="People">Everybody in the hub.</param>
/// <param name="Secretaries">Nodes that have a running secretary.</param>
public sealed record StoredRoster(
    IReadOnlyList<NodeRow> Nodes,
    IReadOnlySet<string> Numbers,
    IReadOnlyList<RosterPerson> People,
    IReadOnlySet<string> Secretaries
)
{
    /// <summary>Region and parent on the sector's line of those nodes that have either.</summary>
    public IReadOnlyDictionary<string, (string? Region, string? Sector)> Lines { get; init; } =
        new Dictionary<string, (string? Region, string? Sector)>();

    /// <summary>
    /// Nodes where a policy gives votes to full members whose formal relation is elsewhere, now or later.
    /// </summary>
    public IReadOnlySet<string> Granting { get; init; } = new HashSet<string>();

    /// <summary>Version of the tree that all this was read at.</summary>
    public long Tree { get; init; }

    /// <summary>Running enterprises of the registry.</summary>
    public IReadOnlyList<RosterEnterprise> Enterprises { get; init; } = [];

    public IReadOnlyList<EarlierHome> EarlierHomes { get; init; } = [];

    public IReadOnlyList<MergedNode> Merged { get; init; } = [];

    /// <summary>The posts from before Hub, without their days.</summary>
    public IReadOnlySet<RosterOffice> PastPosts { get; init; } = new HashSet<RosterOffice>();

    /// <summary>The running posts that came with a roster, and whose start nobody has given.</summary>
    public IReadOnlySet<RosterOffice> UndatedPosts { get; init; } = new HashSet<RosterOffice>();

    public static StoredRoster Empty { get; } = new([], new HashSet<string>(), [], new HashSet<string>());

    /// <summary>The organisations of a name or a path of names, each with its path.</summary>
    public List<(string Id, string Path)> Find(string name)
    {
        var (tree, levels) = (new RosterTree(Nodes, static () => ""), RosterPath.Split(name));
        return (
            tree.Known(levels) is { } exact ? [exact]
            : levels is [var only] ? tree.Named(only.Name)
            : []
        ).ConvertAll(it => (it.Id, tree.PathOf(it)));
    }

    /// <summary>Two people of one name and one phone are one person.</summary>
    public static string PersonKey(string name, string phone) => name + "\n" + phone;
}
