using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Core;

[Trait("Database", "Both")]
public sealed class JobSchedulerTests : IAsyncLifetime
{
    private static readonly JobInfo Sample = new("webhooks", "样例", "Sample");
    private static readonly JobInfo Other = Sample with { Id = "exams" };

    private StoredHub _hub = null!;

    public async Task InitializeAsync() => _hub = await StoredHub.OpenAsync();

    public async Task DisposeAsync() => await _hub.DisposeAsync();

    [Fact]
    public async Task A_job_that_throws_or_hangs_delays_no_other_and_the_stop_cancels_it()
    {
        var throwing = new Source(Sample with { Id = "duties" }, Throw);
        var hanging = new Source(Sample, static stopping => new TaskCompletionSource().Task.WaitAsync(stopping));
        var sound = new Source(Other);
        using var rounds = Rounds(throwing, hanging, sound);
        while (sound.Turns < 3 || throwing.Turns < 3 || hanging.Turns == 0)
        {
            _hub.Clock.Advance(JobInfo.Round);
            await rounds.Next(null!, PartStates.AllOn).WaitAsync(Timing.Hang);
            await rounds.Flush();
        }

        _hub.Clock.Advance(Sample.Patience + JobInfo.Round);
        await rounds.Next(null!, PartStates.AllOn);
        await rounds.Flush();

        Assert.Equal((1, 1), (hanging.Turns, sound.Recounts));
        Assert.Equal(JobState.Stuck, (await LineAsync(Sample)).State);
        Assert.Contains("job/webhooks", await AlarmsAsync());
        Assert.Contains("The job webhooks has been running", _hub.Logs.Text, StringComparison.Ordinal);

        await rounds.Stop();
        await rounds.Idle().WaitAsync(Timing.Hang);
        Assert.DoesNotContain("The job webhooks failed", _hub.Logs.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_work_of_a_part_that_is_off_is_left_out_until_it_is_on_again()
    {
        var (optional, other) = (new TrainingSource(), new Source(Other));
        using var rounds = Rounds(optional, other);

        await rounds.RunAsync(parts: new PartStates([OptionalPart.Study]));
        Assert.Equal((0, 1, JobState.Off), (optional.Turns, other.Turns, (await LineAsync(Sample)).State));

        await rounds.RunAsync();
        Assert.Equal(1, optional.Turns);
    }

    [Fact]
    public async Task A_job_that_throws_pauses_ever_longer_unless_it_is_urgent()
    {
        var normal = new Source(Sample, Throw);
        var urgent = new Source(Other with { Priority = JobPriority.OpensRooms }, Throw);
        using var rounds = Rounds(normal, urgent);

        await PassAsync(rounds, seconds: 60);

        // At 0, 2, 6, 14 and 30 seconds, and next at 60.
        Assert.Equal((5, 30), (normal.Turns, urgent.Turns));
        Assert.Empty(await AlarmsAsync());
        await PassAsync(rounds, seconds: 2);
        Assert.Equal(["job/exams", "job/webhooks"], await AlarmsAsync());
    }

    [Theory]
    [InlineData("throws")]
    [InlineData("throws beside")]
    [InlineData("is not stored")]
    public async Task A_bad_item_raises_the_alarm_and_makes_no_other_late(string how)
    {
        var done = 0;
        Func<Task> bad = how switch
        {
            "throws" => static () => Throw(default),
            "throws beside" => static () => JobTurn.RunInBackground(static () => Throw(default), "key"),
            _ => () => _hub.Get<CommandRunner>().Run(new Changes().Must($"insert into part_off (part) values (null)")),
        };
        Func<Task>[] items = [bad, () => Task.FromResult(++done)];
        using var rounds = Rounds(new Source(Sample, _ => JobTurn.Each(items, static it => it())));

        await PassAsync(rounds, seconds: 62);

        Assert.Equal(31, done);
        Assert.Equal(["job/webhooks"], await AlarmsAsync());
        Assert.Matches($"The job webhooks failed.*fault {(await LineAsync(Sample)).FaultId}", _hub.Logs.Text);
    }

    [Fact]
    public async Task A_job_that_sets_failed_items_aside_does_not_turn_green_between_their_tries()
    {
        var turn = 0;
        using var rounds = Rounds(
            new Source(Sample with { RetriesWithin = TimeSpan.FromMinutes(1) }, stopping =>
                turn++ % 20 == 0 ? Throw(stopping) : Task.CompletedTask
            )
        );

        await PassAsync(rounds, seconds: 90);

        Assert.Equal(["job/webhooks"], await AlarmsAsync());
    }

    [Fact]
    public async Task Restarts_keep_the_last_success_and_the_failures_until_a_turn_succeeds()
    {
        var succeededAt = _hub.Clock.Now();
        await _hub.AddNode().RunJobsAsync(new Source(Sample));
        for (var start = 0; start < 3; start++)
        {
            _hub.Clock.Advance(TimeSpan.FromMinutes(1));
            await _hub.AddNode().RunJobsAsync(new Source(Sample, Throw));
        }

        Assert.Equal(succeededAt, (await LineAsync(Sample)).SucceededAt);
        Assert.Equal(["job/webhooks"], await AlarmsAsync());

        await _hub.AddNode().RunJobsAsync(new Source(Sample));
        Assert.Empty(await AlarmsAsync());
    }

    [Fact]
    public async Task A_sound_job_is_recorded_once_a_minute_and_a_clock_that_stops_is_noticed()
    {
        var (start, source) = (_hub.Clock.Now(), new Source(Sample with { Every = TimeSpan.FromSeconds(10) }));
        using var rounds = Rounds(source);

        await PassAsync(rounds, seconds: 60);
        Assert.Equal((6, start), (source.Turns, (await LineAsync(Sample)).SucceededAt));
        await PassAsync(rounds, seconds: 2);
        Assert.True((await LineAsync(Sample)).SucceededAt >= start.AddSeconds(50));

        _hub.Clock.Advance(TimeSpan.FromMinutes(6));
        Assert.Equal(["jobs"], await AlarmsAsync());
    }

    [Fact]
    public async Task Only_a_heavy_job_runs_in_the_lane_of_heavy_work()
    {
        bool? heavy = null,
            light = null;
        using var rounds = Rounds(
            new Source(Sample with { IsHeavy = true }, _ => Task.FromResult(heavy = HeavyWork.IsCurrent)),
            new Source(Other, _ => Task.FromResult(light = HeavyWork.IsCurrent))
        );

        await rounds.RunAsync();

        Assert.Equal((true, false), (heavy, light));
    }

    [Fact]
    public async Task A_sound_node_does_not_hide_a_failing_one_until_that_is_gone()
    {
        using var failing = new JobScheduler(_hub.AddNode(), [new Source(NodeJobs.Search, Throw)], "a");
        using var sound = new JobScheduler(_hub.AddNode(), [new Source(NodeJobs.Search)], "b");

        await failing.RunAsync();
        await sound.RunAsync();
        Assert.True(await LineAsync(NodeJobs.Search) is { Node: "a", State: JobState.Failing });

        _hub.Clock.Advance(TimeSpan.FromMinutes(6));
        await sound.RunAsync();
        Assert.True(await LineAsync(NodeJobs.Search) is { Node: "b", State: JobState.Ok });
    }

    [Fact]
    public async Task The_backup_job_fails_for_as_long_as_the_last_backup_has()
    {
        await File.WriteAllTextAsync(_hub.Folder["file"], "");
        _hub.Backups.Folder = _hub.Folder["file/backups"];
        _hub.Backups.Secret = Convert.ToBase64String(new byte[32]);
        var source = _hub.Get<BackupJob>();
        using var rounds = Rounds(source);

        _hub.Clock.Advance(TimeSpan.FromDays(1));
        await PassAsync(rounds, seconds: 130);

        Assert.True(await LineAsync(source.Info) is { State: JobState.Failing, Alarm: true, SucceededAt: null });
    }

    private static Task Throw(CancellationToken stopping) => throw new IOException();

    private JobScheduler Rounds(params IJob[] sources) => new(_hub.AddNode(), sources);

    private async Task PassAsync(JobScheduler rounds, int seconds)
    {
        for (var end = _hub.Clock.Now().AddSeconds(seconds); _hub.Clock.Now() < end; _hub.Clock.Advance(JobInfo.Round))
        {
            await rounds.RunAsync();
        }
    }

    private async Task<JobLine> LineAsync(JobInfo job) =>
        (await _hub.Get<JobMonitor>().Read()).Single(it => it.Id == job.Id);

    private async Task<IEnumerable<string>> AlarmsAsync() =>
        (await _hub.Get<JobMonitor>().Troubles(_hub.Clock.Now(), default)).Select(static it => it.Key);

    [PartOf(OptionalPart.Training)]
    private sealed class TrainingSource() : Source(Sample);

    private class Source(JobInfo job, Func<CancellationToken, Task>? work = null) : IJob
    {
        public JobInfo Info => job;

        public int Turns { get; private set; }

        public int Recounts { get; private set; }

        public Task RecountDeadlines() => Task.FromResult(++Recounts);

        public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
        {
            Turns++;
            return work?.Invoke(cancellation) ?? Task.CompletedTask;
        }
    }
}
