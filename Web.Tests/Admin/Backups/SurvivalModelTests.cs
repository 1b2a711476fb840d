using Modules.Admin;
using Platform.Core;
using Platform.Storage.Backups;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>Mixes nights, long stops, wrong clocks, kills, clones and restores, as an attentive operator meets them.</summary>
[Trait("Database", "Both")]
[Trait("Category", "Slow")]
public sealed class SurvivalModelTests : IAsyncLifetime
{
    private const int KeptDays = 30;

    private readonly Site _site = new(keep: 3);
    private readonly Dictionary<string, List<Stored>> _backups = [];
    private List<Stored> _acknowledged = [];
    private StoredHub _hub = null!;
    private string _lastSent = "";

    public async Task InitializeAsync()
    {
        _hub = await _site.OpenAsync();
        await _hub.KeepPicturesAsync(KeptDays);
    }

    public async Task DisposeAsync()
    {
        await _hub.DisposeAsync();
        _site.Dispose();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Whatever_was_acknowledged_and_has_not_truly_expired_can_still_be_had(int seed)
    {
        var random = new Random(seed);
        Func<Task>[] events =
        [
            Night,
            () => Jump(Site.Years, restarts: random.Next(2) == 0),
            () => Jump(-Site.Years, restarts: random.Next(2) == 0),
            () => Jump(random.Next(2, 60) * TimeSpan.FromHours(random.Next(2) == 0 ? 1 : -1), restarts: false),
            () => Stop(random.Next(4, 25) * Site.Day),
            () => Kill(atFile: random.Next(1, 7)),
            () => Clone(isTwin: random.Next(2) == 0, isFirst: random.Next(2) == 0),
            () => Restore(earlier: false),
            () => Restore(earlier: true),
        ];
        Func<Task>[] life = [.. events, .. events];
        random.Shuffle(life);
        await Night();
        foreach (var happen in life)
        {
            await Meet(_hub.Clock.Now());
            await happen();
            await _hub.HasAsync(Alive(_acknowledged));
        }

        await Restore(earlier: false);
        await Stop((KeptDays + 1) * Site.Day);
        for (var night = 0; night < 3; night++)
        {
            await Night();
        }

        // Nothing is held for good either. Only what a clock has dated ahead outlives its time.
        Assert.Equal(
            0,
            await _hub.Database.First<long>($"select count(*) from media where created_at < {_hub.Clock.Now()}")
        );
        Assert.Equal((3, 3), (_hub.Zips().Length, (await _hub.OffsiteNamesAsync()).Count));
    }

    private IEnumerable<Meeting> Alive(List<Stored> stored) =>
        stored.Where(it => it.TrulyAt.AddDays(KeptDays) > _hub.Clock.Now()).Select(static it => it.Meeting);

    private async Task Meet(DateTimeOffset truly) => _acknowledged.Add(new(await _hub.MeetAsync(), truly));

    private Task Night() => Work(Site.Day);

    private async Task Work(TimeSpan after = default)
    {
        var last = await _hub.Get<BackupQueries>().Last();
        await _hub.WorkAsync(after);
        Assert.Null((await _hub.Get<DailyBackups>().Read()).Failure);
        if (last != await _hub.Get<BackupQueries>().Last())
        {
            _backups[_lastSent = await _hub.LastSentAsync()] = [.. _acknowledged];
        }
    }

    private async Task Jump(TimeSpan by, bool restarts)
    {
        var truly = _hub.Clock.Now();
        await _hub.Get<ClockGuard>().Observe(default);
        await (restarts ? _hub.RestartAsync() : Task.CompletedTask);
        _hub.Clock.Set(by);
        await Work();
        await Meet(truly);
        _hub.Clock.Set(-by);
        await Work(TimeSpan.FromMinutes(1));
    }

    private async Task Stop(TimeSpan length)
    {
        await _hub.RestartAsync();
        await Work(length);
        Assert.True(await _hub.Get<ClockGuard>().Confirm("hub"));
        await Work();
    }

    /// <summary>A real process makes the night's backup, and gets kill -9 as it begins its nth file.</summary>
    private async Task Kill(int atFile)
    {
        _hub.Clock.Advance(Site.Day);
        await _hub.Get<ClockGuard>().Observe(default);
        await _hub.RestartAsync(() => _site.KillBackupAsync(_hub, atFile));
        await Work(TimeSpan.FromMinutes(10));
        await Night();
    }

    private async Task Clone(bool isTwin, bool isFirst)
    {
        await using var clone = await _site.CloneAsync(_hub, isTwin);
        await clone.MeetAsync();
        await (isFirst ? clone.WorkAsync(Site.Day) : Task.CompletedTask);
        await Meet(_hub.Clock.Now());
        await Night();
        for (var night = 0; night < 4; night++)
        {
            await clone.WorkAsync(Site.Day);
        }

        await Assert.ThrowsAsync<BackupException>(() => _hub.OffsiteBackups().OpenAsync(null, default));
        await using (var drill = await _site.RestoreAsync(_hub.Clock.Now(), _lastSent))
        {
            await drill.HasAsync(Alive(_acknowledged));
        }

        await _hub.TakeOverAsync();
        _backups[_lastSent = await _hub.LastSentAsync()] = [.. _acknowledged];
    }

    private async Task Restore(bool earlier)
    {
        var name = earlier ? (await _hub.OffsiteNamesAsync()).Last(_backups.ContainsKey) : null;
        var lost = _hub;
        _hub = await _site.RestoreAsync(lost.Clock.Now(), name);
        await lost.DisposeAsync();
        _acknowledged = [.. _backups[name ?? _lastSent]];
        await _hub.HasAsync(Alive(_acknowledged));
        await Night();
    }

    private sealed record Stored(Meeting Meeting, DateTimeOffset TrulyAt);
}
