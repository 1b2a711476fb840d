using System.Collections;
using System.CommandLine;
using System.CommandLine.Help;
using System.Text.Json;
using System.Text.RegularExpressions;
using Platform.Core;
using Silo.Commands;

namespace Silo.Settings;

/// <summary>
/// The one rule for all settings: the command line wins over the environment, and that over <c>hub.json</c>. What none of them
/// says is left to the console and the defaults. A key that does not exist, or a value that its key does not take, ends the command.
/// </summary>
/// <param name="folders">Where <c>hub.json</c> is looked for unless <c>--config</c> names it.</param>
internal sealed partial class SettingReader(
    Command root,
    ServerSettings settings,
    IDictionary environment,
    params string[] folders
)
{
    private const string Prefix = "HUB__",
        FromFile = ":FILE",
        FileName = "hub.json",
        ConfigKey = "Config";

    private readonly SettingKeys _keys = new(root);

    public static Option<string?> ConfigOption() =>
        new("--config")
        {
            Description = "file with settings; default: hub.json in this folder or beside the program",
            HelpName = "FILE",
            Recursive = true,
        };

    /// <summary>Fills the settings, and answers the command with all its options, wherever they were set.</summary>
    /// <exception cref="CommandException">A setting is wrong.</exception>
    public ParseResult Parse(string[] args)
    {
        var (rest, typed) = Split(args);
        var parsed = root.Parse(rest);
        var command = parsed.CommandResult.Command;
        if (parsed.Action is HelpAction)
        {
            return parsed;
        }

        var options = SettingKeys.OptionsOf(command).Union(SettingKeys.OptionsOf(root)).ToList();
        if (
            parsed
                .UnmatchedTokens.FirstOrDefault(static token => token.StartsWith("--", StringComparison.Ordinal))
                ?.Split('=')[0] is
            { } unknown
        )
        {
            throw new CommandException(
                ExitCode.BadOption,
                $"there is no option {unknown}; the nearest is {SettingKeys.Nearest(unknown, options.Select(static it => it.Name))}"
            );
        }

        var told = options.Where(option => parsed.GetResult(option) is { Implicit: false }).ToList();
        Take(
            SettingSource.CommandLine,
            typed.Concat(
                told.Select(option => new Entry(
                    SettingKeys.KeyOf(option.Name),
                    parsed.GetResult(option)!.Tokens is [.., var last] ? last.Value : "true",
                    option.Name
                ))
            )
        );
        TakeEnvironment();
        TakeFiles();
        return command.Name == SimulateCommand.Name
            ? parsed
            : root.Parse([
                .. rest,
                .. from option in options.Except(told)
                let given = settings.Given.GetValueOrDefault(SettingKeys.KeyOf(option.Name))
                where given is not null
                select $"{option.Name}={given.Text}",
            ]);
    }

    /// <summary>Takes <c>--Room:MemberRate=2</c> and <c>--Room:MemberRate 2</c> out of the arguments.</summary>
    private static (List<string> Others, List<Entry> Typed) Split(string[] args)
    {
        var (rest, typed) = (new List<string>(), new List<Entry>());
        for (var i = 0; i < args.Length; i++)
        {
            if (Typed().Match(args[i]) is { Success: true, Groups: [_, var key, var value] })
            {
                typed.Add(
                    new Entry(key.Value, value.Success ? value.Value : args.ElementAtOrDefault(++i), $"--{key.Value}")
                );
            }
            else
            {
                rest.Add(args[i]);
            }
        }

        return (rest, typed);
    }

    // Other names that begin with HUB_ are not ours: Kubernetes gives every pod HUB_PORT=tcp://… for a service called hub.
    private void TakeEnvironment()
    {
        var all = environment
            .Keys.Cast<string>()
            .Order(StringComparer.Ordinal)
            .Select(name => new Entry(
                name.Replace("__", ":", StringComparison.Ordinal),
                (string?)environment[name],
                name
            ))
            .ToList();
        Take(
            SettingSource.Environment,
            all.Where(static it => it.Place.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase))
                .Select(static it => it with { Key = it.Key["HUB:".Length..] })
        );
        // This name is refused as unknown. If it were ignored, the hub would start on SQLite in place of the named database.
        Take(SettingSource.Environment, all.Where(static it => it.Key is "HUB_DATABASE" or "HUB_DATABASE:FILE"));
        // The keys of a section also count without the prefix, such as Oidc__Issuer.
        Take(
            SettingSource.Environment,
            all.Where(static it =>
                !it.Place.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase) && IsInSection(it.Key)
            )
        );
    }

    private void TakeFiles()
    {
        if (
            (
                settings.Given.GetValueOrDefault(ConfigKey)?.Text
                ?? folders.Select(static folder => Path.Combine(folder, FileName)).FirstOrDefault(File.Exists)
            ) is
            { } file
        )
        {
            Take(SettingSource.File, Entries(Path.GetFullPath(file)));
        }

        // Whoever knows .NET expects this file to count, so it is not passed over in silence.
        if (Path.Combine(folders[^1], "appsettings.json") is var unread && File.Exists(unread))
        {
            throw new CommandException(ExitCode.BadOption, $"{unread} is not read; move its settings to {FileName}");
        }
    }

    private static bool IsInSection(string key) =>
        key.Split(':') is [{ Length: > 0 } name, _, ..]
        && SettingKeys.Sections.Any(section => section.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    private static List<Entry> Entries(string file)
    {
        try
        {
            return
            [
                .. SettingFile
                    .Read(File.ReadAllBytes(file))
                    .Select(it => new Entry(it.Key.Replace("__", ":", StringComparison.Ordinal), it.Value, file)),
            ];
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(ExitCode.FileFault, $"the settings in {file} cannot be read", fault);
        }
        catch (Exception fault) when (fault is JsonException or FormatException)
        {
            // The parser's own words quote the file, and that may be a secret.
            throw new CommandException(
                ExitCode.BadOption,
                fault is JsonException json
                    ? $"{file} is not JSON at line {json.LineNumber + 1}"
                    : $"{file}: {fault.Message}",
                fault
            );
        }
    }

    /// <summary>
    /// Adds what one source says to what the stronger ones have said. It is checked even where it loses.
    /// </summary>
    private void Take(SettingSource source, IEnumerable<Entry> entries)
    {
        var found = entries
            .Where(static entry => !string.IsNullOrWhiteSpace(entry.Value))
            .Select(entry => Identify(entry, source));
        foreach (var same in found.GroupBy(static it => it.Entry.Key).ToList())
        {
            var (setting, entry, _) = same.First();
            if (same.Count() > 1 && same.Any(static it => it.Index is null))
            {
                throw new CommandException(
                    ExitCode.BadOption,
                    $"{same.Key} is set twice: by {string.Join(" and ", same.Select(static it => it.Entry.Place).Distinct())}"
                );
            }

            var value = setting.Check(
                string.Join(',', same.OrderBy(static it => it.Index).Select(static it => it.Entry.Value))
            ) ?? throw new CommandException(ExitCode.BadOption, $"{same.Key} ({entry.Place}) takes {setting.Takes}");
            settings.Given.TryAdd(same.Key, new SettingValue(value, source, entry.Place));
        }
    }

    /// <summary>A key is a setting's own, or that with <c>:FILE</c>, or with the number of a value in a list.</summary>
    private (Setting Setting, Entry Entry, int? Index) Identify(Entry entry, SettingSource source)
    {
        if (_keys.Find(entry.Key) is var (own, key))
        {
            return (own, entry with { Key = key }, null);
        }

        var (cut, fromFile) = (
            Math.Max(0, entry.Key.LastIndexOf(':')),
            entry.Key.EndsWith(FromFile, StringComparison.OrdinalIgnoreCase)
        );
        var listed = int.TryParse(entry.Key[cut..].TrimStart(':'), out var index);
        if ((fromFile || listed) && _keys.Find(entry.Key[..cut]) is var (setting, name))
        {
            return fromFile
                ? (setting, entry with { Key = name, Value = Content(entry) }, null)
                : (setting, entry with { Key = name }, index);
        }

        var nearest = _keys.Nearest(fromFile && entry.Key.IndexOf(':') < cut ? entry.Key[..cut] : entry.Key);
        throw new CommandException(
            ExitCode.BadOption,
            source == SettingSource.Environment
                ? $"there is no setting {entry.Place}; the nearest is {nearest} ({Prefix}{nearest.Replace(":", "__", StringComparison.Ordinal)})"
                : $"there is no setting {entry.Key}{(source == SettingSource.File ? $" ({entry.Place})" : "")}; the nearest is {nearest}"
        );
    }

    private static string Content(Entry entry)
    {
        try
        {
            return File.ReadAllText(entry.Value!).TrimEnd('\r', '\n') is { Length: > 0 } content
                ? content
                : throw new IOException();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Not its name: somebody may have put the secret itself there.
            throw new CommandException(
                ExitCode.FileFault,
                $"the file that {entry.Key} ({entry.Place}) names is empty or cannot be read",
                fault
            );
        }
    }

    // The parser's own --port:5080 begins in lower case.
    [GeneratedRegex(@"^--([A-Z]\w*(?::\w+)+)(?:=(.*))?$", RegexOptions.Singleline)]
    private static partial Regex Typed();

    private sealed record Entry(string Key, string? Value, string Place);
}
