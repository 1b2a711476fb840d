using System.Text.Json;

namespace Grains.Gatherings;

/// <summary>
/// The labels shown beside the author of a meeting's message: their post, whether they lead, and their branch. They are
/// stored with the message, as they were when it was written.
/// </summary>
/// <param name="Post">Their <see cref="Role"/> in the organisation that meets or above it, in camelCase.</param>
/// <param name="Leads">True if the author is the chair or lecturer, or notified @everyone. Otherwise null.</param>
/// <param name="Branch">The <see cref="Tag"/> of their branch, if several branches meet.</param>
[GenerateSerializer, Immutable, Alias("byline")]
public sealed record Byline(
    [property: Id(0)] string? Post,
    [property: Id(1)] bool? Leads,
    [property: Id(2)] string? Branch
)
{
    private const int TagLength = 6;

    /// <summary>
    /// The end of a branch's random id, by which clients look up its name. Every message carries it to every phone, so
    /// it is short.
    /// </summary>
    public static string Tag(string branch) => branch[^Math.Min(TagLength, branch.Length)..];

    /// <summary>
    /// Whether bylines show the author's branch. A virtual branch or life group (both are outside the organisation
    /// tree) must not learn its members' home branches.
    /// </summary>
    public static bool NamesBranches(GatheringInfo meeting) =>
        (meeting.Subtree || meeting.Type.SpansUnits()) && !OutsideTree.IsOutside(meeting.NodePath);

    /// <summary>Returns null if no label applies.</summary>
    internal static Byline? From(GatheringInfo meeting, Actor author, bool leads)
    {
        var (post, branch) = (PostOf(meeting, author), BranchOf(meeting, author));
        return post is null && branch is null && !leads ? null : new Byline(post, leads ? true : null, branch);
    }

    private static string? PostOf(GatheringInfo meeting, Actor author)
    {
        if (author.Offices.Length == 0)
        {
            return null;
        }

        var isOutside = OutsideTree.IsOutside(meeting.NodePath);
        // The longest path belongs to the organisation nearest to the one that meets.
        var nearest = author
            .Offices.Where(it =>
                it.Node == meeting.Node
                || (!isOutside && meeting.NodePath.StartsWith(it.Path, StringComparison.Ordinal))
            )
            .MinBy(static it => (-it.Path.Length, it.Role));
        return nearest is null ? null : JsonNamingPolicy.CamelCase.ConvertName(nearest.Role.ToString());
    }

    private static string? BranchOf(GatheringInfo meeting, Actor author)
    {
        if (!NamesBranches(meeting) || Guests.IsGuest(author.Member))
        {
            return null;
        }

        var isFromInvitedUnit =
            meeting.Type.SpansUnits() || author.Path.StartsWith(meeting.NodePath, StringComparison.Ordinal);
        if (!isFromInvitedUnit)
        {
            return null;
        }

        var branch = author.Branch.Id;
        return branch == meeting.Node ? null : Tag(branch);
    }
}
