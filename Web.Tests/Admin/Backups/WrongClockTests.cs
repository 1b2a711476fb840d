using Grains.Gatherings;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>A clock that jumps, and a hub that was off.</summary>
[Trait("Database", "Both")]
public sealed class WrongClockTests : IDisposable
{
    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_clock_four_years_ahead_erases_nothing_and_deletions_go_on_when_it_comes_back(bool fromTheStart)
    {
        await using var hub = await _site.OpenAsync();
        var meeting = await hub.MeetAsync();
        await (fromTheStart ? hub.RestartAsync() : Task.CompletedTask);

        hub.Clock.Set(Site.Years);
        await hub.WorkAsync();

        var trouble = Assert.Single(await hub.TroublesAsync<ClockGuard>());
        Assert.True(trouble.Rings);
        Assert.Contains("1460 days", trouble.En, StringComparison.Ordinal);
        Assert.Null(await hub.Get<RetentionJob>().RunIfDue());

        hub.Clock.Set(-Site.Years);
        await hub.Get<ClockGuard>().Observe(default);
        var settings = CheckTests.Usual(hub.Storage.Data) with { Database = hub.Storage.Postgres, Clock = hub.Clock };
        Assert.DoesNotContain("has been at", (await CheckTests.CheckAsync(settings)).Lines, StringComparison.Ordinal);
        Assert.Empty(await hub.TroublesAsync<ClockGuard>());
        Assert.NotNull(await hub.Get<RetentionJob>().RunIfDue());
        await hub.HasAsync(meeting);
    }

    [Fact]
    public async Task What_was_stored_while_the_clock_was_years_behind_is_kept_for_its_true_time()
    {
        await using var hub = await _site.OpenAsync();
        await hub.KeepPicturesAsync(days: 2);
        hub.Clock.Set(-Site.Years);
        await hub.WorkAsync();
        var meeting = await hub.MeetAsync();
        hub.Clock.Set(Site.Years);

        await hub.WorkAsync(Site.Day);
        await hub.HasAsync(meeting);

        await hub.WorkAsync(2 * Site.Day);
        Assert.Null(await hub.Media.FindAsync(meeting.Picture.Id));
    }

    [Fact]
    public async Task Confirming_a_gap_of_years_erases_nothing_yet_because_the_earlier_date_may_have_been_the_wrong_one()
    {
        await using var hub = await _site.OpenAsync();
        var meeting = await hub.MeetAsync();
        hub.Clock.Set(Site.Years);

        Assert.True(await hub.Get<ClockGuard>().Confirm("hub"));
        await hub.WorkAsync();
        await hub.WorkAsync(Site.Day);

        await hub.HasAsync(meeting);
        Assert.Contains(new HeldDeletion(DataKind.RoomText, 1), await hub.Get<HeldDeletions>().Read());
    }

    [Fact]
    public async Task A_backup_with_a_wrong_date_is_neither_restored_as_the_newest_nor_kept_for_ever()
    {
        await using var hub = await _site.OpenAsync();
        hub.Clock.Set(Site.Years);
        await hub.WorkAsync();
        var misdated = Path.GetFileName(Assert.Single(hub.Zips()));
        hub.Clock.Set(-Site.Years);
        var later = await hub.MeetAsync();
        await hub.WorkAsync(Site.Day);

        await using var restored = await _site.RestoreAsync(hub.Clock.Now());
        await restored.HasAsync(later);
        Assert.Equal(misdated, Path.GetFileName(BackupFolder.DailyFiles(hub.Backups.Folder)[1]));
        Assert.Equal(hub.Clock.Now().Ms(), (await hub.Get<BackupQueries>().Last())!.Value.Ms());

        await hub.WorkAsync(Site.Day);
        Assert.DoesNotContain(hub.Zips().Concat(await hub.OffsiteNamesAsync()), it =>
            it.EndsWith(misdated, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_hub_that_was_off_for_a_month_says_so_once_and_one_command_lets_it_go_on()
    {
        await using var hub = await _site.OpenAsync();
        await hub.KeepPicturesAsync(days: 30);
        var meetings = await Task.WhenAll(Enumerable.Range(0, 60).Select(_ => hub.MeetAsync()));
        await hub.WorkAsync(Site.Day);
        await hub.RestartAsync();

        await hub.WorkAsync(31 * Site.Day);
        await hub.WorkAsync(TimeSpan.FromMinutes(5));

        await hub.HasAsync(meetings);
        Assert.Single(hub.Logs.Text.Split('\n'), static it =>
            it.Contains("was off for 31 days", StringComparison.Ordinal)
        );
        var settings = CheckTests.Usual(hub.Storage.Data) with { Database = hub.Storage.Postgres, Clock = hub.Clock };
        Assert.Matches(
            "(?m)^warn +clock .*31 days.*\n.*hub clock confirm",
            (await CheckTests.CheckAsync(settings)).Lines
        );

        await ClockCommand.ConfirmAsync(hub.Get<IServiceProvider>(), hub.Said, default);
        await hub.WorkAsync();

        Assert.Contains("Deleted 60 of the kind RoomMedia", hub.Logs.Text, StringComparison.Ordinal);
        Assert.Empty(await hub.TroublesAsync<ClockGuard>());
        Assert.Empty(await hub.TroublesAsync<HeldDeletions>());
    }

    [Fact]
    public async Task After_nine_days_off_all_work_goes_on_and_only_deletions_wait()
    {
        await using var hub = await _site.OpenAsync();
        await hub.KeepPicturesAsync(days: 2);
        var (pictured, planned) = (await hub.MeetAsync(), (await hub.MeetAsync()).Gathering);
        await hub.Database.Execute($"update gathering set state = 'Planned' where id = {planned}");
        await hub.RestartAsync();
        hub.Clock.Advance(9 * Site.Day);
        var bills = new Counter(new("bills", "", ""));
        using var rounds = new JobScheduler(hub.Get<IServiceProvider>(), [hub.Get<ClockGuard>(), bills]);

        await rounds.RunAsync();
        await hub.WorkAsync();

        Assert.Equal(1, bills.Turns);
        Assert.Single(hub.Zips());
        await hub.HasAsync(pictured);
        // There are no grains here, so the call that writes the meeting off as missed throws.
        var fault = await Record.ExceptionAsync(() =>
            hub.Get<GatheringJob>().Run(hub.Get<IGrainFactory>(), hub.Clock.Now(), default)
        );
        Assert.Equal("No silo runs here.", fault?.Message);
    }

    [Fact]
    public async Task After_a_jump_promised_erasures_count_the_time_that_the_hub_has_seen_pass()
    {
        await using var hub = await _site.OpenAsync();
        var (guard, before) = (hub.Get<ClockGuard>(), hub.Clock.Now());
        hub.Clock.Set(Site.Years);

        await hub.WorkAsync();
        await hub.WorkAsync(Site.Day);

        Assert.Equal((before + Site.Day).Ms(), (await guard.TrustedTime(hub.Clock.Now())).Ms());
    }

    [Fact]
    public async Task After_a_jump_of_hours_deletions_wait_ten_minutes_and_nobody_is_asked()
    {
        await using var hub = await _site.OpenAsync();
        hub.Clock.Set(TimeSpan.FromHours(8));

        Assert.Null(await hub.Get<RetentionJob>().RunIfDue());
        Assert.Empty(await hub.TroublesAsync<ClockGuard>());

        hub.Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.NotNull(await hub.Get<RetentionJob>().RunIfDue());
    }

    private sealed class Counter(JobInfo job) : IJob
    {
        public JobInfo Info => job;

        public int Turns { get; private set; }

        public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
            Task.FromResult(Turns++);
    }
}
