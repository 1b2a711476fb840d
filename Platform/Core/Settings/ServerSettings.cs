namespace Platform.Core;

/// <summary>Where a value comes from. The first of these that has one wins.</summary>
public enum SettingSource
{
    CommandLine,
    Environment,
    File,
    Console,
    Default,
}

/// <summary>A setting's value and where it comes from.</summary>
/// <param name="Place">The option, the variable or the file; empty for the console and the default.</param>
public sealed record SettingValue(string Text, SettingSource Source, string Place = "");

/// <summary>
/// What this process was started with: the command line, the environment and the file. The console cannot change it.
/// </summary>
public sealed class ServerSettings
{
    /// <summary>
    /// The options of <c>run</c>, which are read before there is a database and belong to no section.
    /// </summary>
    public List<Setting> Options { get; } = [];

    public Dictionary<string, SettingValue> Given { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Every key with the value that wins. A list of objects has keys for as many as are given.</summary>
    /// <param name="console">What operators have set, by key.</param>
    public IEnumerable<(string Key, Setting Setting, SettingValue Value)> Resolve(
        IEnumerable<Section> sections,
        IReadOnlyDictionary<string, string> console
    ) =>
        Options
            .Concat(
                sections
                    .OrderBy(static section => section.Name, StringComparer.Ordinal)
                    .SelectMany(static section => section.Settings)
            )
            .SelectMany(setting =>
                Keys(setting).Select(key => (key, setting, Given.GetValueOrDefault(key) ?? Stored(setting, console)))
            );

    // What another version of the hub has stored may be nothing that this one takes.
    private static SettingValue Stored(Setting setting, IReadOnlyDictionary<string, string> console) =>
        setting.Applies != Applies.OnServer
        && console.TryGetValue(setting.Key, out var stored)
        && setting.Check(stored) is { } value
            ? new SettingValue(value, SettingSource.Console)
            : new SettingValue(setting.Default, SettingSource.Default);

    private IEnumerable<string> Keys(Setting setting) =>
        setting.Key.Split(Setting.AnyIndex) is [var list, var rest]
            ? Given
                .Keys.Where(key => key.StartsWith(list, StringComparison.OrdinalIgnoreCase))
                .Select(key => list + key[list.Length..].Split(':')[0] + rest)
                .Distinct()
                .Order(StringComparer.Ordinal)
            : [setting.Key];
}
