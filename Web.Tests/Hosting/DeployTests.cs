using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Silo.Commands;
using Silo.Settings;

namespace Web.Tests.Hosting;

/// <summary>
/// The container, its cluster and the proxies' samples ask for nothing that the program does not know.
/// </summary>
public sealed partial class DeployTests
{
    [Theory]
    [InlineData("deploy/compose.yaml", 3)]
    [InlineData("deploy/nginx.conf", 2)]
    [InlineData("deploy/Caddyfile", 2)]
    [InlineData("deploy/kubernetes.yaml", 5)]
    [InlineData("Silo/Container.targets", 2)]
    public void What_is_shipped_asks_for_options_that_there_are(string file, int min)
    {
        var known = RunCommand
            .Create(new())
            .Options.Select(static option => Plain(option.Name))
            .Concat(
                SettingKeys
                    .Sections.SelectMany(static section => section.Settings)
                    .Select(static it => it.Key.Replace(":", "__", StringComparison.Ordinal))
            )
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var requested = Asked()
            .Matches(File.ReadAllText(Path.Combine(Root(), file)))
            .Select(static match => Plain(match.Groups[1].Value))
            .Distinct()
            .ToList();
        Assert.True(requested.Count >= min, "The file was not read.");
        Assert.All(requested, option => Assert.Contains(option, known));
    }

    private static string Plain(string name) => name.Replace("-", "", StringComparison.Ordinal);

    private static string Root([CallerFilePath] string self = "") =>
        Path.Combine(Path.GetDirectoryName(self)!, "..", "..");

    // As an option of a command, or as a setting.
    [GeneratedRegex(@"(?:[\[ ]--(?!from-)|HUB__)([A-Za-z][A-Za-z-]*(?:__(?!FILE)[A-Za-z]+)?)")]
    private static partial Regex Asked();
}
