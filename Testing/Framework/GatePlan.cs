using System.Text.RegularExpressions;
using Xunit.Abstractions;

namespace Testing;

/// <summary>The long tests that <c>.ci/plan.py</c> adds to the gate.</summary>
/// <param name="lines">Each is a tier, a tab, and a class or a route. Null outside the gate.</param>
internal sealed class GatePlan(IReadOnlySet<string>? lines)
{
    public const string Trait = "InGate";

    /// <summary>
    /// <c>[Trait("Routes", "Each")]</c> marks a test that loops over the routes, and asks <see cref="Sweeps"/> about each.
    /// </summary>
    private const string Loops = "Routes";

    public static GatePlan Current { get; } =
        new(Environment.GetEnvironmentVariable("HUB_TEST_PLAN") is { } file ? File.ReadLines(file).ToHashSet() : null);

    /// <summary>A theory's case counts for a route if that is its first argument.</summary>
    public bool Runs(ITestCase test, string tier) =>
        tier == Tiers.Gate
        || Names(tier, test.TestMethod.TestClass.Class.Name)
        || (test.TestMethodArguments is [string row, ..] && Names(tier, WithoutConstraints(row)))
        || (test.Traits.ContainsKey(Loops) && HasRoutes(tier));

    public bool Sweeps(Type tests, string row) =>
        (Tiers.IsSecondRun ? Tiers.Postgres : Tiers.Sweeps) is var tier
        && (lines is null || Names(tier, tests.FullName!) || Names(tier, WithoutConstraints(row)));

    private bool Names(string tier, string name) => lines?.Contains($"{tier}\t{name}") == true;

    private bool HasRoutes(string tier) =>
        lines?.Any(it => it.StartsWith($"{tier}\t", StringComparison.Ordinal) && it.Contains('/')) == true;

    private static string WithoutConstraints(string row) => Regex.Replace(row, @"\{\**(\w+)[^}]*\}", "{$1}");
}
