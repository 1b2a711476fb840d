using System.Reflection;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Silo.Hosting;
using Web.Hosting;
using Web.Tests.Releases;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>No job can fail unseen.</summary>
public sealed class EveryJobTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Every_job_whose_tables_are_gone_is_logged_and_raises_an_alarm_except_that_of_confidential_reports()
    {
        using var folder = new TemporaryFolder();
        var (services, clock, logs) = (hub.Services, hub.Clock, hub.Logs);
        var database = services.GetRequiredService<HubDatabase>();
        services.GetRequiredService<IOptions<AuditOptions>>().Value.File = folder["audit.jsonl"];
        services.GetRequiredService<IOptions<DirectoryOptions>>().Value.File = folder["staff.csv"];

        // A working day, in the hour of the morning digest.
        clock.Advance(new DateTimeOffset(2026, 7, 8, 7, 35, 0, TimeSpan.FromHours(8)) - clock.GetUtcNow());
        var sources = services.GetServices<IJob>().ToList();
        using var rounds = new JobScheduler(services, sources);
        await DropTablesAsync(database);

        for (var round = 0; round < 3; round++)
        {
            clock.Elapse(TimeSpan.FromMinutes(5));
            await rounds.RunAsync(services.GetRequiredService<IGrainFactory>());
        }

        var troubles = await services.GetRequiredService<Alarms>().Troubles(default);
        var lines = await services.GetRequiredService<JobMonitor>().Read();
        Assert.Equal(
            ["confidential-reports"],
            sources.Select(static it => it.Info.Id).Except(lines.Select(static it => it.Id))
        );
        Assert.Distinct(lines.Select(static it => it.Id).Concat(NodeJobs.All.Select(static it => it.Id)));
        Assert.All(lines, line =>
        {
            Assert.Contains($"The job {line.Id} failed (fault {line.FaultId}", logs.Text, StringComparison.Ordinal);
            Assert.Contains(troubles, it =>
                it.Key == $"job/{line.Id}" && it.Rings && it.Zh.Contains(line.Zh, StringComparison.Ordinal)
            );
        });
        Assert.DoesNotMatch("(?i)confidential|disclos", logs.Text);
        Assert.Equal(lines.Count, await database.First<int>($"select count(*) from job_state"));
    }

    [Fact]
    public void No_job_starts_a_task_that_the_runner_cannot_see()
    {
        var starters =
            from type in hub.Services.GetServices<IJob>().Select(static it => it.GetType())
            from called in CompiledCode
                .ReachedFrom(type.GetMethod(nameof(IJob.Run))!, member => IsPartOf(type, member))
                .OfType<MethodInfo>()
            where
                called.Name is "Ignore" or "StartNew" or "ContinueWith" or "CreateTimer"
                || (called.DeclaringType == typeof(Task) && called.Name == nameof(Task.Run))
            select $"{type.Name} calls {called.Name}: await the work, or use JobTurn.Beside.";

        Assert.Empty(starters);
    }

    [Fact]
    public void A_loop_of_its_own_is_only_for_what_has_to_go_on_without_the_database() =>
        Assert.Equal(
            ["BackupMeter", "ClockTimer", "CutOffWatch", "GatewayNode", "NodeGauges", "Peers", "PurgeAtStop"],
            Features
                .Implementing<IHostedService>(WebHosting.Types.Concat(typeof(ClockTimer).Assembly.GetTypes()))
                .Select(static it => it.Name)
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public void A_timer_wakes_nothing_but_the_runner() =>
        Assert.Equal(
            ["ClockTimer.cs", "Composition.cs", "NodeJob.cs"],
            Directory
                .EnumerateFiles(Path.Combine(Repository.Root(), "Silo"), "*.cs", SearchOption.AllDirectories)
                .Where(static it => File.ReadAllText(it).Contains(nameof(ClockTimer), StringComparison.Ordinal))
                .Select(Path.GetFileName)
                .Order(StringComparer.Ordinal)
        );

    private static bool IsPartOf(Type type, MemberInfo? member) =>
        member is not null && (member == type || IsPartOf(type, member.DeclaringType));

    private static async Task DropTablesAsync(HubDatabase database)
    {
        var tables = await database.Query<string>(
            $"select name from pragma_table_list where type = 'table' and name not like 'sqlite%' and name not in ('job_state', 'restored')"
        );
        using var lease = await database.WriteAsync(default);
        await lease.Connection.ExecuteAsync(
            $"pragma foreign_keys = off; begin; {string.Concat(tables.Select(static it => $"drop table \"{it}\";"))} commit"
        );
    }
}
