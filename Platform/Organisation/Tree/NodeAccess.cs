namespace Platform.Organisation;

/// <summary>A node as one member may see it.</summary>
public sealed record NodePlace(NodeRow Node, Actor Actor, bool Officer);

/// <summary>
/// Lets the members of a node (those of the nodes below it among them) and its officers and those above see it. For
/// everyone else it is not there.
/// </summary>
public sealed class NodeAccess(IOrganisationStore organisation, NodeArchive archive) : IWebFeature
{
    public async Task<NodePlace?> OpenAsync(string node, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } actor ? await OpenAsync(node, actor, cancellation) : null;

    public async Task<NodePlace?> OpenAsync(string node, Actor actor, CancellationToken cancellation) =>
        await organisation.Node(node, cancellation) is { } row && Opens(actor, row.Path)
            ? new NodePlace(row, actor, Rights.AuthorizeOfficer(actor, row.Path) is null)
            : null;

    /// <summary>For reading history: also a node that has ended. Rights are then asked of the place's actor.</summary>
    public async Task<NodePlace?> OpenOnRecordAsync(string node, Actor actor, CancellationToken cancellation) =>
        await archive.Open(actor, node, cancellation) is var (row, reader) && Opens(reader, row.Path)
            ? new NodePlace(row, reader, Rights.AuthorizeOfficer(reader, row.Path) is null)
            : null;

    /// <summary>Whether the node at the path is there for somebody.</summary>
    public static bool Opens(Actor actor, string path) =>
        Rights.Belongs(actor, path)
        || Rights.IsOfficerOf(actor, path)
        || DataRights.AuthorizeRolls(actor, path) is null;
}
