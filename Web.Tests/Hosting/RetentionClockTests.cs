using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Audit;
using Platform.Storage.Journal;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>The daily deleting, over a database of its own and a clock that fires when told.</summary>
public sealed class RetentionClockTests
{
    [Fact]
    public async Task It_begins_soon_after_the_start_keeps_each_kind_for_its_time_and_leaves_a_chain_that_verifies()
    {
        using var folder = new TemporaryFolder();
        await using var database = await OpenAsync(folder);
        var time = new FakeClock();
        await using var services = HubServices.Over(database, time);
        var now = time.GetUtcNow() + Job(services).Info.Every;
        await FillAsync(
            database,
            Fact(now.AddDays(-31), "roster.look"),
            Fact(now.AddDays(-30), "roster.look"),
            Fact(now.AddDays(-31), "roster.export"),
            Fact(now.AddDays(-366), "roster.export"),
            Fact(now.AddDays(-4_000), "transfer.accept"),
            Fact(now.AddDays(-31), "rosters.look")
        );
        var retention = new AuditRetention(database, time);
        await retention.SetAsync("m-0", "roster", 30);
        await retention.SetAsync("m-0", "roster.export", 365);

        using var log = new LogCapture();
        services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        using var rounds = new JobScheduler(services, [Job(services)]);
        time.Advance(Job(services).Info.Every);
        await rounds.RunAsync();
        Assert.Contains("2 entries", log.Text, StringComparison.Ordinal);
        // A look exactly thirty days old, exports of a month, other kinds and what only begins alike stay.
        Assert.Equal(
            [
                "audit.policy",
                "audit.policy",
                "audit.retain",
                "audit.retain",
                "roster.export",
                "roster.look",
                "rosters.look",
                "transfer.accept",
            ],
            await KeptAsync(database)
        );
        await VerifiesAsync(database, removed: 2);

        time.Advance(TimeSpan.FromDays(1));
        await rounds.RunAsync();
        Assert.Contains("1 entries", log.Text, StringComparison.Ordinal);
        await VerifiesAsync(database, removed: 3);
    }

    [Fact]
    public async Task A_round_that_fails_takes_nothing_and_the_next_makes_it_good()
    {
        using var folder = new TemporaryFolder();
        await using var database = await OpenAsync(folder);
        var time = new FakeClock();
        await using var services = HubServices.Over(database, time);
        await FillAsync(database, Fact(time.GetUtcNow().AddDays(-40), "roster.look"));
        var retention = new AuditRetention(database, time);
        await retention.SetAsync("m-0", "roster", 30);
        await RunAsync(database, "alter table audit_policy rename to audit_policy_away");

        using var log = new LogCapture();
        services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        using var rounds = new JobScheduler(services, [Job(services)]);
        time.Advance(Job(services).Info.Every);
        await rounds.RunAsync();
        Assert.Contains("The job retention failed", log.Text, StringComparison.Ordinal);
        await VerifiesAsync(database, removed: 0);
        await RunAsync(database, "alter table audit_policy_away rename to audit_policy");
        time.Advance(Job(services).Info.Every);
        await rounds.RunAsync();
        Assert.Contains("1 entries", log.Text, StringComparison.Ordinal);
        await VerifiesAsync(database, removed: 1);
    }

    [Fact]
    public async Task Sessions_go_30_days_after_they_expired_once_a_day_as_announced_and_never_at_a_gatherings_peak()
    {
        using var folder = new TemporaryFolder();
        await using var database = await OpenAsync(folder);
        var time = new FakeClock();
        await using var services = HubServices.Over(database, time);
        var (job, now) = (Job(services), time.GetUtcNow());
        await Provision.FillAsync(services, 1);
        await RunAsync(database, "delete from session");
        await database.Execute(
            $"""
            insert into session (id, member, device, opened_at, expires_at, seen_at)
            with recursive many (nth) as (select 0 union all select nth + 1 from many where nth < 1200)
            select 's' || nth, 'm-bench0', '', 0,
                case when nth = 0 then {now.AddDays(-29)} else {now.AddDays(-31)} end, 0 from many
            """
        );
        await database.Execute(
            GatheringStore.Insert(
                new GatheringInfo(
                    "g-1",
                    Provision.Node,
                    "/",
                    "",
                    false,
                    GatheringType.Flash,
                    "",
                    false,
                    "m-bench0",
                    "",
                    now.AddMinutes(9),
                    now
                ),
                new GatheringTerms(GatheringState.Planned, null, now.AddHours(1), null, 0),
                "e"
            )
        );

        var kinds = (await job.Read()).Kinds.ToDictionary(static it => it.Kind);
        Assert.Equal(
            ["Sessions 30 Days", "RoomMedia 1 Years", "Attendance 1 Years", "RoomText 3 Years", "Vouchers 30 Years"],
            kinds.Values.Take(5).Select(static it => $"{it.Kind} {it.Kept.Count} {it.Kept.Unit}")
        );
        Assert.Equal(1_200, kinds[DataKind.Sessions].Due);
        Assert.Null(await job.RunIfDue());
        await database.Execute($"update gathering set state = 'Open', head = 1");
        await database.Execute(
            $"insert into message (gathering, seq, kind, at, body) values ('g-1', 1, 'Message', {now}, '')"
        );
        time.Advance(TimeSpan.FromMinutes(9));
        Assert.Null(await job.RunIfDue());
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(1_200, await job.RunIfDue());
        Assert.Null(await job.RunIfDue());

        var caller = new Operator("o-1", "ops", [Duty.System]);
        Assert.NotNull(
            await services
                .GetRequiredService<RetentionPolicies>()
                .Set(caller, new SetRetention(DataKind.Attendance, 364, "太短", Edits.Was(new { Days = 365 })))
        );
        Assert.Null(
            await services
                .GetRequiredService<RetentionPolicies>()
                .Set(caller, new SetRetention(DataKind.Sessions, 7, "信息安全制度", Edits.Was(new { Days = 30 })))
        );
        Assert.Equal(1, (await job.Read()).Kinds[0].Due);
    }

    private static RetentionJob Job(IServiceProvider services) => services.GetRequiredService<RetentionJob>();

    private static AuditWrite Fact(DateTimeOffset at, string action) => new(at, "m-1", action, "g-1", "all");

    private static Task<HubDatabase> OpenAsync(TemporaryFolder folder) =>
        HubDatabase.OpenAsync(new StorageOptions { Data = folder.Path });

    private static async Task FillAsync(HubDatabase database, params AuditWrite[] writes)
    {
        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        Assert.Equal(Commit.Done, await journal.AppendAsync(new AuditWrites(writes)));
    }

    private static async Task<string[]> KeptAsync(HubDatabase database) =>
        [
            .. (
                await database.QueryAsync<string>(
                    "select action from audit where salt <> '' order by action",
                    null,
                    CancellationToken.None
                )
            ),
        ];

    private static async Task VerifiesAsync(HubDatabase database, long removed)
    {
        var verdict = await new AuditVerifier(database).RunAsync();
        Assert.Null(verdict.Break);
        Assert.Equal(removed, verdict.Removed);
    }

    private static async Task RunAsync(HubDatabase database, string sql)
    {
        using var lease = await database.WriteAsync(CancellationToken.None);
        await using var command = lease.Connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }
}
