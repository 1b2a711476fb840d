using System.Globalization;
using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>A new node below <paramref name="Parent"/>.</summary>
/// <param name="Enterprise">The enterprise that it is founded for, and that it covers from then on.</param>
public sealed record FoundNode(
    string? RequestId,
    NodeKind? Kind,
    [Text(RosterPath.MaxName)] string? Name,
    string? Parent,
    string? SectorParent = null,
    [Text(TreeService.MaxRegion)] string? Region = null,
    string? Enterprise = null
);

public sealed record RenameNode(string? RequestId, [Text(RosterPath.MaxName)] string? Name, FieldValues? Was = null)
    : IEdit;

/// <summary>Moves the node with everything below it.</summary>
public sealed record MoveNode(string? RequestId, string? Parent, NodePaper? Paper = null);

/// <summary>All members and nodes of one node go to another, and the first ends.</summary>
public sealed record MergeNode(string? RequestId, string? Into, NodePaper? Paper = null);

/// <summary>Ends a node.</summary>
/// <param name="To">Where its members and nodes go; without it the node has to be empty.</param>
public sealed record DissolveNode(string? RequestId, [Optional] string? To, NodePaper? Paper = null);

/// <summary>Puts a node on a sector's line, or without a <paramref name="Sector"/> back on its territorial line alone.</summary>
public sealed record SetSector(string? RequestId, [Optional] string? Sector, FieldValues? Was = null) : IEdit;

/// <summary>What a change of the tree or of the registry of enterprises did, or why it was refused. A retry is answered the same.</summary>
/// <param name="Id">The node or enterprise that was made or changed.</param>
/// <param name="Nodes">Nodes that went elsewhere; <paramref name="Members"/>: members that did.</param>
/// <param name="Warnings">What the rules advise against without forbidding it; see <see cref="TreeWarning"/>.</param>
public sealed record OrganisationAnswer(
    [property: JsonIgnore] Refusal? Refusal,
    string Id,
    int Nodes,
    int Members,
    string[] Warnings
)
{
    /// <summary>As kept with the command.</summary>
    internal static string Text(string id, int nodes = 0, int members = 0, string? warning = null) =>
        string.Create(CultureInfo.InvariantCulture, $"{id} {nodes} {members} {warning}");

    internal static OrganisationAnswer Parse(string text)
    {
        var parts = text.Split(' ');
        return new OrganisationAnswer(
            null,
            parts[0],
            Number(parts[1]),
            Number(parts[2]),
            parts[3].Split(',', StringSplitOptions.RemoveEmptyEntries)
        );
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}

/// <summary>Advice of the rules (§2) that forbids nothing. Words of the protocol.</summary>
public static class TreeWarning
{
    /// <summary>A joint branch generally has at most five units.</summary>
    public const string JointUnits = "unit.joint-most";

    /// <summary>
    /// Some of the enterprise's declared members have their relation elsewhere: they need a transfer.
    /// </summary>
    public const string TransferNeeded = "unit.transfer-needed";
}

/// <summary>
/// What every row of a change says of it. <paramref name="Version"/>: the tree's version that the change makes.
/// </summary>
public sealed record TreeEvent(long Version, string Actor, DateTimeOffset At);
