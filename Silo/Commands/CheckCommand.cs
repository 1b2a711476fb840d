using System.CommandLine;
using System.Runtime.CompilerServices;
using Grains;
using Grains.Admin;
using Grains.Core;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Silo.Check;
using Silo.Hosting;
using Silo.Settings;
using Web.Core;
using Web.Live;

namespace Silo.Commands;

/// <summary>
/// <c>check</c> and <c>database check</c>: what will not work, and what to do about it. They change nothing.
/// </summary>
internal static class CheckCommand
{
    private const string English = "en";

    /// <summary>Codes of a second factor last 30 s, and payment providers refuse calls that are 5 min off.</summary>
    private static readonly TimeSpan ClockOff = TimeSpan.FromSeconds(5),
        ClockWrong = TimeSpan.FromSeconds(30);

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
                        .Concat(ConverterCheck.RunAsync(settings.Data, LibreOffice(settings), cancellation)),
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

        var asked = TimeProvider.System.GetUtcNow();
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

        var providers = new ProviderCheck(services, settings.Server);
        if (facts is not null && settings.Database is not null)
        {
            // It told its time at some moment of the trial.
            var now = TimeProvider.System.GetUtcNow();
            providers.Clocks.Add(
                (
                    new("数据库", "the database"),
                    facts.Now < asked ? asked - facts.Now
                    : facts.Now > now ? now - facts.Now
                    : TimeSpan.Zero
                )
            );
        }

        // The providers' check names a setting that is wrong.
        if (
            facts is not null
            && Valid<BackupOptions>(services) is { } options
            && await BackupCheck.RunAsync(settings, options, cancellation) is { } backups
        )
        {
            yield return backups;
        }

        await foreach (var finding in providers.RunAsync())
        {
            yield return finding;
        }

        await foreach (var finding in new MerchantCheck(services, settings, clock).RunAsync(cancellation))
        {
            yield return finding;
        }

        yield return Clock(clock.GetUtcNow(), facts?.LastEntry, providers.Clocks);
    }

    internal static Finding Clock(
        DateTimeOffset now,
        DateTimeOffset? lastEntry,
        IReadOnlyList<(Bilingual Other, TimeSpan Ahead)> others
    )
    {
        Bilingual subject = new("时钟", "clock"),
            advice =
                new(
                    "请用 NTP 校准两边的时钟（timedatectl set-ntp true）",
                    "keep both clocks right with NTP (timedatectl set-ntp true)"
                );
        if (lastEntry - now > ClockWrong)
        {
            return Finding.Fail(
                subject,
                new(
                    $"本机时间是 {now:u}，但 Hub 已有 {lastEntry:u} 的记录",
                    $"it says {now:u}, but the hub has been at {lastEntry:u} already"
                ),
                new("请用 NTP 校准（timedatectl set-ntp true）", "set it right with NTP (timedatectl set-ntp true)")
            );
        }

        if (others.Count == 0)
        {
            return Finding.Ok(
                subject,
                new(
                    $"本机时间是 {now:u}；没有其他服务器可供比对",
                    $"it says {now:u}; there is no other server to compare it with"
                )
            );
        }

        var (other, ahead) = others.MaxBy(static it => it.Ahead.Duration());
        Bilingual state = new(
            $"比{other.Zh}的时钟{(ahead > TimeSpan.Zero ? "快" : "慢")} {ahead.Duration().TotalSeconds:F0} 秒",
            $"it is {ahead.Duration().TotalSeconds:F0} s {(ahead > TimeSpan.Zero ? "ahead of" : "behind")} that of {other.En}"
        );
        return ahead.Duration() > ClockWrong ? Finding.Fail(subject, state, advice)
            : ahead.Duration() > ClockOff ? Finding.Warn(subject, state, advice)
            : Finding.Ok(
                subject,
                new(
                    $"与{string.Join("、", others.Select(static it => it.Other.Zh).Distinct())}的时钟一致",
                    $"it agrees with that of {string.Join(", ", others.Select(static it => it.Other.En).Distinct())}"
                )
            );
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
        services.AddSections(typeof(UploadOptions).Assembly);
        services.AddSections(typeof(CheckCommand).Assembly);
        return services.BuildServiceProvider();
    }
}
