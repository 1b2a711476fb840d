namespace Modules.Study;

/// <summary>Who organises training, and who it is for.</summary>
internal static class TrainingRights
{
    public static bool Organises(Actor actor, string path) =>
        Rights.OrganisingPosts(actor).Any(it => path.StartsWith(it.Path, StringComparison.Ordinal));

    public static bool HasPostAt(Actor actor, string node) => Rights.OrganisingPosts(actor).Any(it => it.Node == node);

    /// <summary>
    /// People who sign up give their name to the organiser. Officers further up see it only if the person's privacy
    /// settings allow.
    /// </summary>
    public static ListReader ReaderOf(Actor actor, string organiser) =>
        new(actor) { HasOtherPurpose = HasPostAt(actor, organiser) };

    /// <summary>Whether the class <c>c</c> is meant for this person.</summary>
    public static Sql IsFor(Actor actor)
    {
        var isInsider = actor.Category is not (Category.SeatHolder or Category.Guest);
        var isHead =
            actor.Category == Category.SeatHolder || actor.Memberships.Any(static it => it.Kind == MembershipKind.Seat);
        return $"(c.node in ({NodeLines.Get(actor)}) and ({isInsider} = 1 or ({isHead} = 1 and c.open_to_heads = 1)))";
    }
}
