namespace Grains.Tests.Core;

/// <summary>The twelve areas, and whose tables each may read. The compiler cannot see that, because SQL is text.</summary>
internal static class Areas
{
    /// <summary>Each may use those before it.</summary>
    private static readonly string[] Base =
    [
        "Core",
        "Organisation",
        "Notifications",
        "Gatherings",
        "Cases",
        "Registry",
    ];

    /// <summary>Each may use the base, but no other of these.</summary>
    private static readonly string[] Optional = ["Elections", "Study", "Dues", "Services"];

    public static readonly string[] All = [.. Base, .. Optional, "Supervision", "Admin"];

    /// <summary>The folders above all areas.</summary>
    public static readonly string[] OnTop = ["All", "Hosting", "Live", "Reference", "Today"];

    public static bool MayUse(string user, string used) =>
        user == used || OnTop.Contains(user) || Below(user).Contains(used);

    private static IEnumerable<string> Below(string area) =>
        area == "Supervision" ? [.. Base, .. Optional] : Base.TakeWhile(lower => lower != area);
}
