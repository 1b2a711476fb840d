namespace Platform.Core;

/// <summary>Who may see that a person belongs to the branch. The names are stored; never rename one.</summary>
public enum Audience
{
    /// <summary>支部成员</summary>
    Members,

    /// <summary>仅负责人: officers of the branch and above.</summary>
    Officers,

    /// <summary>不公开: only the branch's own officers, whose duty attendance and quorum are.</summary>
    Nobody,
}

/// <summary>
/// What a member has chosen. <paramref name="Conflicts"/>: full names from which the membership is hidden, as the
/// member typed them.
/// </summary>
[GenerateSerializer, Immutable, Alias("privacy-settings")]
public sealed record PrivacySettings([property: Id(0)] Audience Audience, [property: Id(1)] string[] Conflicts)
{
    public static readonly PrivacySettings Default = new(Audience.Members, []);

    public const int MaxConflicts = 20;

    /// <summary>The path of the branch, for a member who is in one of its 党小组.</summary>
    [Id(3)]
    public string? BranchOfGroup { get; init; }
}

/// <summary>Whose name is about to be shown.</summary>
/// <param name="Path">Path of the node on whose roster the person stands.</param>
public readonly record struct Subject(string Member, string Path);

/// <summary>The one rule by which lists show names (features A10).</summary>
public static class Privacy
{
    /// <summary>Stands for a withheld name in a file or a text.</summary>
    public const string Withheld = "（不公开）";

    /// <summary>
    /// Whether <paramref name="viewer"/> may see the person's name in a list of the organisation. Officers of the very
    /// branch always do: attendance and quorum are their duty. A conflict is hidden from everyone of that name above and
    /// beside it; that it may hit a namesake does no harm, and nobody has to be looked up to name one. On the roster of a
    /// gathering who answers for its attendance sees everyone (ADR 14),
    /// and who looks from above sees names by this rule.
    /// </summary>
    public static bool Shows(Actor viewer, Subject subject, PrivacySettings settings)
    {
        if (
            viewer.Member == subject.Member
            || IsOfficerOfTheBranch(viewer, subject.Path)
            || IsOfficerOfTheBranch(viewer, BranchOf(subject, settings))
        )
        {
            return true;
        }

        if (settings.Conflicts.Contains(viewer.Name, StringComparer.Ordinal))
        {
            return false;
        }

        return settings.Audience switch
        {
            Audience.Members => Rights.Convenes(viewer, subject.Path) || IsFellow(viewer, subject, settings),
            Audience.Officers => Rights.AuthorizeOfficer(viewer, subject.Path) is null,
            _ => false,
        };
    }

    // People of one branch see each other, whichever 党小组 they are in.
    private static bool IsFellow(Actor viewer, Subject subject, PrivacySettings settings) =>
        viewer.Path != OutsideTree.NoBranchPath
        && (viewer.Path == subject.Path || viewer.Branch.Path == BranchOf(subject, settings));

    // A branch's lists give its own path for the people in its groups, and above that path is the committee.
    private static string BranchOf(Subject subject, PrivacySettings settings) =>
        settings.BranchOfGroup is { } branch && subject.Path.StartsWith(branch, StringComparison.Ordinal)
            ? branch
            : subject.Path;

    private static bool IsOfficerOfTheBranch(Actor viewer, string path) =>
        viewer.Offices.Any(o => o.Path == path && Rights.AuthorizeOfficer(viewer with { Offices = [o] }, path) is null);
}
