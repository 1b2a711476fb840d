using System.Text.Json.Serialization;

namespace Modules.Elections;

/// <summary>A person on a ballot or in a result.</summary>
[method: ExplicitConstructor]
public sealed record Nominee(string Member, string Name)
{
    /// <summary>Only in the list of people to choose from.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NamesakeHint? Namesake { get; init; }
}

/// <summary>A step that needs nothing but the press of a button.</summary>
internal sealed record Proceed(string? RequestId);

/// <summary>An organisation that elects or evaluates, and what one person is to it.</summary>
public sealed record Constituency(NodeRow Node, Actor Actor)
{
    public bool IsBranch => Node.Kind is NodeKind.Branch or NodeKind.JointBranch;

    public bool HasEnded => Node.EndedAt is not null;

    public bool IsOnRoster => Actor.Path.StartsWith(Node.Path, StringComparison.Ordinal);

    public bool IsMember => IsOnRoster && Rights.IsPartyMember(Actor.Category);

    public bool IsOnCommittee =>
        Actor.TrustedOffices.Any(office => office.Node == Node.Id && !Rights.IsPostOfWork(office.Role));

    /// <summary>The root's level above is outside the hub, so the root's own officers record what it decides.</summary>
    public bool IsAbove => Rights.AuthorizeAppoint(Actor, Role.Secretary, Node.Kind, Node.Path) is null;

    /// <summary>The level above can step in, because a new branch has no committee yet.</summary>
    public bool Organises => IsOnCommittee || IsAbove;

    public bool Sees => Rights.Belongs(Actor, Node.Path) || Organises;
}

/// <summary>Finds constituencies and their people.</summary>
public sealed class Constituencies(
    HubDatabase database,
    IOrganisationStore organisation,
    NodeArchive archive,
    NameRule names
) : IFeature
{
    /// <summary>A group elects and evaluates as part of its branch, so its id finds the branch.</summary>
    public async Task<Constituency?> Find(Actor actor, string id) =>
        await organisation.Node(id, default) switch
        {
            { Kind: NodeKind.Group, Parent: { } branch } => await Find(actor, branch),
            { } node when !OutsideTree.IsOutside(node.Path) => new Constituency(node, actor),
            _ => null,
        };

    /// <summary>The same for reading: also one that has ended, for those who have its files now.</summary>
    public async Task<Constituency?> FindOnRecord(Actor actor, string id) =>
        await Find(actor, id)
        ?? (
            await archive.Open(actor, id) is { Node: { EndedAt: not null, Kind: not NodeKind.Group } } ended
                ? new Constituency(ended.Node, ended.Reader)
                : null
        );

    public Task<IReadOnlyList<string>> PartyMembers(NodeRow node) => database.Query<string>(PartyMembersOf(node));

    /// <summary>The members who hide their membership from this reader.</summary>
    internal Task<HashSet<string>> Hidden(Constituency unit, IEnumerable<string> members) =>
        names.Withheld(ReaderOf(unit), members);

    /// <summary>Those who hide it from the ordinary members, and so stand on nobody's form.</summary>
    internal Task<HashSet<string>> HiddenFromMembers(Constituency unit, IEnumerable<string> members) =>
        names.Withheld(
            ReaderOf(unit) with
            {
                Actor = unit.Actor with { Member = "", Name = "", Offices = [] },
                KeepsList = false,
            },
            members
        );

    // Groups do not divide a constituency.
    internal static ListReader ReaderOf(Constituency unit) =>
        new(unit.Actor, unit.Node.Path)
        {
            IsOneRoster = true,
            KeepsList = unit is { IsBranch: true, IsOnCommittee: true },
        };

    /// <summary>Everybody on the roster of the node or below it, as <c>m</c>. Further conditions can follow.</summary>
    internal static Sql Roster(NodeRow node) =>
        $"member m join node n on n.id = m.node where n.path >= {node.Path} and n.path < {Paths.End(node.Path)}";

    internal static Sql PartyMembersOf(NodeRow node) =>
        $"select m.id from {Roster(node)} and m.category in ('Full', 'Probationary', 'Disciplined')";
}
