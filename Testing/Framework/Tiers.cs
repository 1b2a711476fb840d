using Xunit.Abstractions;

namespace Testing;

/// <summary>Puts every test into the gate's fixed part, or into one part of the long run (docs/develop/testing.md).</summary>
internal static class Tiers
{
    public const string Trait = "Tier";

    /// <summary>The only tier that a test or a class names itself: <c>[Trait("Tier", "gate")]</c>.</summary>
    public const string Gate = "gate";
    public const string Postgres = "postgres";
    public const string Sweeps = "sweeps";
    public const string Browser = "browser";
    public const string Sound = "sound";

    /// <summary>In the second run, for a test that has had its only run.</summary>
    public const string Done = "done";

    private static readonly string[] SweepAreas = ["Web.Tests.Attacks.", "Web.Tests.Faults.", "Web.Tests.Hosting."];

    /// <summary>Web.Tests runs a second time, with its hubs on PostgreSQL.</summary>
    public static bool IsSecondRun { get; } = Environment.GetEnvironmentVariable("HUB_TEST_DATABASE") == "postgres";

    public static string Of(ITestCase test, bool isSecondRun)
    {
        var name = test.TestMethod.TestClass.Class.Name;
        if (isSecondRun)
        {
            return Has("Database", "Both") || IsIn("Web.Tests.Matrix.") ? Postgres : Done;
        }

        return Has(Trait, Gate) ? Gate
            : Has("Category", "Sound") ? Sound
            : Has("Category", "Browser") ? Browser
            : name.Contains("Postgres", StringComparison.Ordinal) ? Postgres
            : Has("Category", "Slow") || SweepAreas.Any(IsIn) ? Sweeps
            : Gate;

        bool Has(string trait, string value) => test.Traits.GetValueOrDefault(trait)?.Contains(value) == true;
        bool IsIn(string area) => name.StartsWith(area, StringComparison.Ordinal);
    }
}
