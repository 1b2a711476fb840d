namespace Grains.Core;

/// <summary>Who may be the second person of a decision. A feature adds the right that it takes, and its own refusal.</summary>
internal static class Approval
{
    /// <summary>Nobody approves what they asked for or entered, or what is about them.</summary>
    /// <param name="parties">The authors and the people concerned.</param>
    public static bool Bars(Actor by, params IEnumerable<string?> parties) => parties.Contains(by.Member);

    /// <summary>The officer is above the organisation, or stands in because none of the others is.</summary>
    /// <param name="officers">Everybody who could be asked, without the people concerned.</param>
    public static bool ActsAsAbove(Actor by, string path, IEnumerable<Actor> officers) =>
        IsAbove(by, path) || !officers.Any(it => IsAbove(it, path));

    /// <summary>The same where a vacancy above has to be waited out: only the root has a stand-in.</summary>
    public static bool ActsAsAbove(Actor by, string path) => IsAbove(by, path) || Rights.IsRoot(path);

    private static bool IsAbove(Actor by, string path) => Rights.AskSuperior(by, path) is null;
}
