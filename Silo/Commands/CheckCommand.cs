using System.CommandLine;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Modules;
using Modules.Admin;
using Platform.Core;
using Platform.Http;
using Silo.Check;
using Silo.Hosting;
using Silo.Settings;
using Web.Hosting;
using Web.Live;

namespace Silo.Commands;

/// <summary>
/// <c>check</c> and <c>database check</c>: what will not work, and what to do about it. They change nothing.
/// </summary>
internal static class CheckCommand
{
    private const string English = "en";

    public static Command Create(ServerSettings server)
    {
        var language = Language();
        var check = RunCommand.Like(
            "check",
            "list what will not work with these settings",
            server,
            (settings, parsed, cancellation) =>
                Finding.ReportAsync(
                    FindAsync(settings, settings.Clock, cancellation)
                        .Concat(
                            ConverterCheck.RunAsync(settings.Data, LibreOffice(settings), settings.Clock, cancellation)
                        ),
                    settings.Output,
                    chinese: parsed.GetValue(language) != English
                )
        );
        check.Add(language);
        return check;
    }

    public static Command Database()
    {
        var (data, database, language) = (DataOptions.Data(), DataOptions.Database(), Language());
        var check = new Command("check", "try each construct that the hub uses") { data, database, language };
        check.SetAction(
            async (parsed, cancellation) =>
                await Finding.ReportAsync(
                    (
                        await DatabaseCheck.RunAsync(
                            DataOptions.Storage(parsed.GetValue(data)!, parsed.GetValue(database)),
                            cancellation
                        )
                    ).Findings.ToAsyncEnumerable(),
                    Console.Out,
                    chinese: parsed.GetValue(language) != English
                )
        );
        return new Command("database", "see whether a database will do") { check };
    }

    internal static async IAsyncEnumerable<Finding> FindAsync(
        RunSettings settings,
        TimeProvider clock,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        OrleansHost.Check(settings);
        var saved = await ConfigCommand.SavedAsync(settings, cancellation) ?? SettingHistory.Empty;
        await using var services = Services(settings, saved, clock);
        yield return MachineCheck.Folder(
            settings.Data,
            services.GetRequiredService<IOptions<UploadOptions>>().Value.FreeMegabytes
        );
        foreach (var port in MachineCheck.Ports(settings))
        {
            yield return port;
        }

        yield return MachineCheck.IoUring(services.GetRequiredService<IOptions<LiveOptions>>().Value);
        foreach (var finding in await HttpsCheck.RunAsync(settings, TimeProvider.System, cancellation))
        {
            yield return finding;
        }

        var (facts, findings) = await DatabaseCheck.RunAsync(
            DataOptions.Storage(settings.Data, settings.Database),
            cancellation
        );
        // Where nothing can be written every construct fails, and the first says why.
        foreach (
            var finding in findings
                .Take(1)
                .Concat(findings.Skip(1).Where(static it => it.Verdict == Verdict.Fail).Take(1))
        )
        {
            yield return finding;
        }

        if (facts is { Schema: > 0 } && Valid<ClockOptions>(services) is { } gaps)
        {
            foreach (var finding in await DataCheck.RunAsync(settings, gaps, clock, cancellation))
            {
                yield return finding;
            }
        }

        var providers = new ProviderCheck(services, settings.Server);

        // The providers' check names a setting that is wrong.
        if (
            facts is not null
            && Valid<BackupOptions>(services) is { } options
            && Valid<OffsiteOptions>(services) is { } offsite
            && await BackupCheck.RunAsync(settings, options, offsite.IsOn, cancellation) is { } backups
        )
        {
            yield return backups;
            foreach (var finding in await RecoveryCheck.RunAsync(settings, options, offsite, clock, cancellation))
            {
                yield return finding;
            }
        }

        await foreach (var finding in providers.RunAsync())
        {
            yield return finding;
        }

        await foreach (var finding in new MerchantCheck(services, settings, clock).RunAsync(cancellation))
        {
            yield return finding;
        }

        yield return ClockCheck.Run(
            clock.GetUtcNow(),
            facts?.LastEntry,
            settings.Database is null ? null : facts?.Ahead,
            providers.Clocks,
            settings.IsInCluster
        );
        foreach (var finding in await JobCheck.RunAsync(settings, cancellation))
        {
            yield return finding;
        }
    }

    // Never by the locale: scripts on Chinese systems read the English form too.
    private static Option<string> Language() =>
        new Option<string>("--lang", "--language")
        {
            Description = "language of the findings; 中文请用 --lang zh",
            DefaultValueFactory = static _ => English,
        }.AcceptOnlyFromAmong(English, "zh", "zh-CN");

    private static T? Valid<T>(ServiceProvider services)
        where T : class
    {
        try
        {
            return services.GetRequiredService<IOptions<T>>().Value;
        }
        catch (OptionsValidationException)
        {
            return null;
        }
    }

    private static string LibreOffice(RunSettings settings)
    {
        using var services = Services(settings, SettingHistory.Empty, settings.Clock);
        return services.GetRequiredService<IOptions<UploadOptions>>().Value.LibreOffice;
    }

    /// <summary>The options and the providers as a hub would have them, without its database and its grains.</summary>
    private static ServiceProvider Services(RunSettings settings, SettingHistory saved, TimeProvider clock)
    {
        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(clock)
            .AddSingleton<IConfiguration>(
                new ConfigurationBuilder()
                    .AddInMemoryCollection(SettingLayers.Values(settings.Server, saved.Values()))
                    .Build()
            )
            .Configure<InboxOptions>(inbox => inbox.Url = settings.Address)
            .AddHubGrains();
        // It needs the database, and a check sends nothing that it could hold back.
        services.RemoveAll<RestoreHold>();
        services.AddSections(typeof(WebHosting).Assembly.GetTypes());
        services.AddSections(typeof(CheckCommand).Assembly.GetTypes());
        return services.BuildServiceProvider();
    }
}
