using System.CommandLine;
using System.Data.Common;
using Platform.Core;
using Platform.Storage;
using Silo.Hosting;
using Silo.Settings;

namespace Silo.Commands;

/// <summary><c>config</c>: every setting as <c>run</c> would have it, and where it comes from.</summary>
internal static class ConfigCommand
{
    private const int KeyWidth = 34,
        ValueWidth = 28;

    public static Command Create(ServerSettings server)
    {
        var command = RunCommand.Like(
            "config",
            "show every setting and where it comes from",
            server,
            static (settings, _, cancellation) => ShowAsync(settings, cancellation)
        );
        command.Subcommands.Add(Reset());
        return command;
    }

    /// <summary>
    /// What operators have saved. It reads only: a database that is older than this program stays as it is.
    /// </summary>
    /// <returns>Null where the database cannot be asked.</returns>
    internal static async Task<SettingHistory?> SavedAsync(RunSettings settings, CancellationToken cancellation)
    {
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        try
        {
            if (!HubDatabase.MayExist(storage))
            {
                return SettingHistory.Empty;
            }

            await using var database = HubDatabase.Connect(storage);
            return await database.HasTableAsync("setting_change", cancellation)
                ? await SettingHistory.Read(database, cancellation)
                : SettingHistory.Empty;
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            return null;
        }
    }

    internal static async Task<int> ShowAsync(RunSettings settings, CancellationToken cancellation)
    {
        var saved = await SavedAsync(settings, cancellation);
        foreach (
            var (key, setting, value) in settings.Server.Resolve(
                SettingKeys.Sections,
                (saved ?? SettingHistory.Empty).Values()
            )
        )
        {
            var source =
                value.Source == SettingSource.CommandLine ? "command line" : value.Source.ToString().ToLowerInvariant();
            await settings.Output.WriteLineAsync(
                $"{key, -KeyWidth} {setting.Shown(value.Text).ReplaceLineEndings(" "), -ValueWidth} {source} {value.Place}".TrimEnd()
            );
        }

        if (saved is null)
        {
            await Console.Error.WriteLineAsync(
                "hub: the database cannot be reached, so what was set in the console is not shown"
            );
        }

        return ExitCode.Done;
    }

    // The way out where what was saved no longer fits what the server says, and the hub does not start.
    private static Command Reset()
    {
        var key = new Argument<string>("KEY")
        {
            Description = "a setting such as Room:MemberRate, or a section such as WeCom",
        };
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var command = new Command("reset", "take back what was set in the console") { key, data, database };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                await using var open = await HubDatabase.OpenAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    cancellation
                );
                var reset = await SettingHistory.Reset(
                    open,
                    SettingKeys.Sections,
                    parsed.GetValue(key)!,
                    ProcessClock.Current.GetUtcNow(),
                    cancellation
                );
                await Console.Out.WriteLineAsync(
                    reset.Count > 0
                        ? $"no longer set in the console: {string.Join(", ", reset)}"
                        : throw new CommandException(
                            ExitCode.BadOption,
                            $"nothing of {parsed.GetValue(key)} is set in the console"
                        )
                );
                return ExitCode.Done;
            }
        );
        return command;
    }
}
