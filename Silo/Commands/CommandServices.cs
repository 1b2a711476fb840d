using System.CommandLine;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Modules;
using Platform.Core;
using Platform.Storage;
using Silo.Settings;

namespace Silo.Commands;

/// <summary>The hub's features for a command that runs beside it, with the settings saved in the console too.</summary>
internal static class CommandServices
{
    /// <summary>A command that takes <c>--data</c> and <c>--database</c>, and needs the present schema.</summary>
    public static Command Create(
        string name,
        string description,
        ServerSettings server,
        Func<ParseResult, IServiceProvider, CancellationToken, Task<int>> action
    )
    {
        var (data, connection) = (DataOptions.Data(), DataOptions.Database());
        var command = new Command(name, description) { data, connection };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                await using var database = await HubDatabase.OpenToReadAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(connection)),
                    cancellation
                );
                if (await database.IsBehindAsync(cancellation))
                {
                    throw new CommandException(
                        ExitCode.BadOption,
                        "the database is not upgraded yet; first upgrade every hub that uses it"
                    );
                }

                var saved = await SettingHistory.Read(database, cancellation);
                await using var services = new ServiceCollection()
                    .AddLogging(static logging =>
                        logging
                            .SetMinimumLevel(LogLevel.Warning)
                            .AddFilter(typeof(DeletionGuard).FullName, LogLevel.Information)
                            .AddConsole(static it => it.LogToStandardErrorThreshold = LogLevel.Information)
                    )
                    .AddSingleton<IConfiguration>(
                        new ConfigurationBuilder()
                            .AddInMemoryCollection(SettingLayers.Values(server, saved.Values()))
                            .Build()
                    )
                    .AddHubStorage(database)
                    .AddHubGrains()
                    .BuildServiceProvider();
                return await action(parsed, services, cancellation);
            }
        );
        return command;
    }

    public static T Settings<T>(this IServiceProvider services)
        where T : class => services.GetRequiredService<IOptions<T>>().Value;
}
