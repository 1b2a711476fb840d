using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Storage;
using Silo.Hosting;

namespace Silo.Settings;

/// <summary>Hands the settings to the configuration, from which the options classes are filled.</summary>
internal static class SettingLayers
{
    /// <summary>What the server says, and below it what <paramref name="console"/> does.</summary>
    public static IEnumerable<KeyValuePair<string, string?>> Values(
        ServerSettings server,
        IReadOnlyDictionary<string, string> console
    ) =>
        from it in server.Resolve(SettingKeys.Sections, console)
        where it.Value.Source != SettingSource.Default && !server.Options.Contains(it.Setting)
        from pair in it.Setting.Kind == SettingKind.List
            ? it.Value.Text.Split(',').Select((item, nth) => KeyValuePair.Create($"{it.Key}:{nth}", (string?)item))
            : [KeyValuePair.Create(it.Key, (string?)it.Value.Text)]
        select pair;

    /// <summary>One section as the server sets it, for a command that runs no hub.</summary>
    /// <exception cref="OptionsValidationException">A hub would not start with it.</exception>
    public static T Get<T>(ServerSettings? server)
        where T : class
    {
        var services = new ServiceCollection().AddSingleton<IConfiguration>(
            new ConfigurationBuilder()
                .AddInMemoryCollection(Values(server ?? new ServerSettings(), SettingHistory.Empty.Values()))
                .Build()
        );
        services.AddSections([typeof(T)]);
        using var provider = services.BuildServiceProvider();
        return provider.GetRequiredService<IOptions<T>>().Value;
    }

    /// <summary>
    /// Puts the server's settings in the place of whatever the host would read by itself, which has no keys checked and
    /// another order.
    /// </summary>
    public static void AddServer(ConfigurationManager configuration, ServerSettings server)
    {
        configuration.Sources.Clear();
        configuration.AddInMemoryCollection(
            Environment
                .GetEnvironmentVariables()
                .Keys.Cast<string>()
                .Where(static name =>
                    name.StartsWith("OTEL_", StringComparison.Ordinal)
                    || name.StartsWith("Logging__", StringComparison.Ordinal)
                )
                .Select(static name =>
                    KeyValuePair.Create(
                        name.Replace("__", ":", StringComparison.Ordinal),
                        Environment.GetEnvironmentVariable(name)
                    )
                )
                .Concat(Values(server, SettingHistory.Empty.Values()))
        );
    }

    /// <summary>Adds what operators have saved, and follows what they save from now on.</summary>
    public static async Task AddConsoleAsync(
        WebApplicationBuilder builder,
        ServerSettings server,
        HubDatabase database,
        CancellationToken cancellation
    )
    {
        // The demo points the hub at the providers that it plays.
        foreach (var setting in SettingKeys.Sections.SelectMany(static section => section.Settings))
        {
            if (
                builder.Configuration[setting.Key] is { } played
                && played != server.Given.GetValueOrDefault(setting.Key)?.Text
            )
            {
                server.Given[setting.Key] = new SettingValue(played, SettingSource.CommandLine, "--demo");
            }
        }

        builder.Configuration.AddInMemoryCollection([
            .. Values(server, (await SettingHistory.Read(database, cancellation)).Values()),
        ]);
        builder.Services.AddSingleton(server);
        NodeJob.Add(builder.Services, NodeJobs.Settings, static (services, _) =>
            services.GetRequiredService<SettingService>().Follow()
        );
    }
}
