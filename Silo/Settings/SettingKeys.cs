using System.CommandLine;
using System.CommandLine.Help;
using System.Text.RegularExpressions;
using Platform.Core;
using Web.Hosting;

namespace Silo.Settings;

/// <summary>Every key that there is: the options of the commands, and the properties of the options classes.</summary>
internal sealed partial class SettingKeys(Command root)
{
    private static readonly Lazy<List<Section>> Found = new(static () =>
        [.. Section.In(WebHosting.Types.Concat(typeof(SettingKeys).Assembly.GetTypes()))]
    );

    private readonly List<Option> _options = [.. OptionsBelow(root)];

    /// <summary>Looked for only when they are needed: most commands have no use for them.</summary>
    public static IReadOnlyList<Section> Sections => Found.Value;

    /// <summary><c>--cluster-id</c> is <c>ClusterId</c>, and <c>--tls-key</c> is <c>Tls:Key</c>.</summary>
    public static string KeyOf(string option) =>
        string.Concat(
            option
                .Split('-', StringSplitOptions.RemoveEmptyEntries)
                .Select(static word => word == "tls" ? "Tls:" : char.ToUpperInvariant(word[0]) + word[1..])
        );

    public static IEnumerable<Option> OptionsOf(Command command) =>
        command.Options.Where(static option => option is not (HelpOption or VersionOption));

    /// <summary>
    /// Whichever of the names takes the fewest changes to reach. A key may also have been typed without its section.
    /// </summary>
    public static string Nearest(string typed, IEnumerable<string> names) =>
        names.MinBy(name => Math.Min(Distance(typed, name), Distance(typed, name[(name.LastIndexOf(':') + 1)..]) + 1))!;

    /// <summary>
    /// The setting of a key in any case of letters, and the key as the hub spells it; null where there is none.
    /// </summary>
    public (Setting Setting, string Key)? Find(string key)
    {
        if (_options.Find(it => AreEqual(KeyOf(it.Name), key)) is { } option)
        {
            return (new Setting(KeyOf(option.Name), ""), KeyOf(option.Name));
        }

        var index = Index().Match(key);
        var sought = index.Success ? key.Remove(index.Index, index.Length).Insert(index.Index, Setting.AnyIndex) : key;
        return
            Sections.SelectMany(static section => section.Settings).FirstOrDefault(it => AreEqual(it.Key, sought))
                is { } setting
            && !key.Contains(Setting.AnyIndex)
            ? (setting, setting.Key.Replace(Setting.AnyIndex, index.Value, StringComparison.Ordinal))
            : null;
    }

    public string Nearest(string key) =>
        Nearest(
            key,
            Sections
                .SelectMany(static section => section.Settings)
                .Select(static it => it.Key.Replace(Setting.AnyIndex, "0", StringComparison.Ordinal))
                .Concat(_options.Select(static it => KeyOf(it.Name)))
        );

    private static bool AreEqual(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<Option> OptionsBelow(Command command) =>
        OptionsOf(command).Concat(command.Subcommands.SelectMany(OptionsBelow));

    /// <summary>Letters to add, drop, change or swap.</summary>
    private static int Distance(string one, string other)
    {
        (one, other) = (one.ToUpperInvariant(), other.ToUpperInvariant());
        var cost = Enumerable
            .Range(0, one.Length + 1)
            .Select(i => Enumerable.Range(i, other.Length + 1).ToArray())
            .ToArray();
        for (var i = 1; i <= one.Length; i++)
        {
            for (var j = 1; j <= other.Length; j++)
            {
                cost[i][j] = Math.Min(
                    Math.Min(cost[i - 1][j], cost[i][j - 1]) + 1,
                    cost[i - 1][j - 1] + (one[i - 1] == other[j - 1] ? 0 : 1)
                );
                if (i > 1 && j > 1 && one[i - 1] == other[j - 2] && one[i - 2] == other[j - 1])
                {
                    cost[i][j] = Math.Min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }

        return cost[^1][^1];
    }

    [GeneratedRegex(@"(?<=:)\d+(?=:)")]
    private static partial Regex Index();
}
