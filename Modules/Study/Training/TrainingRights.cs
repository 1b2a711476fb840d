using Platform.Organisation;
using Platform.Storage;

namespace Modules.Study;

/// <summary>Who organises training, and who it is for.</summary>
internal static class TrainingRights
{
    public static bool Organises(Actor by, string path) =>
        Rights.OrganisingPosts(by).Any(it => path.StartsWith(it.Path, StringComparison.Ordinal));

    public static bool HasPostAt(Actor by, string node) => Rights.OrganisingPosts(by).Any(it => it.Node == node);

    /// <summary>
    /// People who sign up give their name to the organiser. Officers further up see it only if the person's privacy
    /// settings allow.
    /// </summary>
    public static ListReader ReaderOf(Actor by, string organiser) =>
        new(by) { HasOtherGround = HasPostAt(by, organiser) };

    /// <summary>Whether the class <c>c</c> is meant for this person.</summary>
    public static Sql IsFor(Actor by)
    {
        var isInsider = by.Category is not (Category.SeatHolder or Category.Guest);
        var isHead =
            by.Category == Category.SeatHolder || by.Memberships.Any(static it => it.Kind == MembershipKind.Seat);
        return $"(c.node in ({NodeLines.Of(by)}) and ({isInsider} = 1 or ({isHead} = 1 and c.open_to_heads = 1)))";
    }
}
