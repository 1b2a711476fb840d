using Modules.Admin;
using Platform.Core;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Hosting;

namespace Web.Tests.Admin;

/// <summary>Clones, moves and restores, which all write under one hub's id.</summary>
[Trait("Database", "Both")]
public sealed class CopiedHubTests : IDisposable
{
    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_clone_rotates_nothing_away_and_its_backup_is_not_restored_unasked(bool isTwin)
    {
        await using var real = await _site.OpenAsync();
        await real.NightsAsync();
        await using var clone = await _site.CloneAsync(real, isTwin);
        var meeting = await real.MeetAsync();
        await real.NightsAsync();
        var sent = await real.OffsiteNamesAsync();

        await clone.NightsAsync(3);

        Assert.Equal(sent, (await real.OffsiteNamesAsync())[3..]);
        Assert.Contains(
            "did not write",
            Assert.Single(await clone.TroublesAsync<OwnBackups>()).En,
            StringComparison.Ordinal
        );
        var (code, lines) = await CheckTests.CheckAsync(
            CheckTests.Usual(real.Storage.Data) with
            {
                Database = real.Storage.Postgres,
            },
            $"Backups:Secret={real.Backups.Secret}",
            $"Backups:Folder={real.Backups.Folder}",
            $"Offsite:Folder={_site.Offsite}"
        );
        Assert.Equal(ExitCode.CheckFailed, code);
        Assert.Contains(clone.Database.Folder, lines, StringComparison.Ordinal);
        var refused = await Assert.ThrowsAsync<BackupException>(() => real.OffsiteBackups().OpenAsync(null, default));
        Assert.Contains(
            $"{sent[0]} ({Environment.MachineName}:{real.Database.Folder})",
            refused.Message,
            StringComparison.Ordinal
        );

        await real.NightsAsync();
        Assert.True(Assert.Single(await real.TroublesAsync<OwnBackups>()).Rings);
        await real.TakeOverAsync();

        Assert.Empty(await real.TroublesAsync<OwnBackups>());
        Assert.Equal(2, (await real.OffsiteNamesAsync()).Count);
        await using var restored = await _site.RestoreAsync(real.Clock.Now());
        await restored.HasAsync(meeting);
    }

    [Fact]
    public async Task A_hub_that_was_moved_goes_on_making_backups_and_rotates_again_after_one_command()
    {
        await using var old = await _site.OpenAsync();
        await old.NightsAsync(2);
        await using var moved = await _site.CloneAsync(old, isTwin: false);

        await moved.NightsAsync(2);

        Assert.Equal(4, (await moved.OffsiteNamesAsync()).Count);
        Assert.Matches("copied or moved.*take-over", Assert.Single(await moved.TroublesAsync<OwnBackups>()).En);
        await Assert.ThrowsAsync<BackupException>(() => moved.OffsiteBackups().OpenAsync(null, default));

        await moved.TakeOverAsync();

        Assert.Equal(2, (await moved.OffsiteNamesAsync()).Count);
        Assert.Empty(await moved.TroublesAsync<OwnBackups>());
    }

    [Fact]
    public async Task After_an_earlier_backup_is_restored_the_later_ones_are_rotated_away_and_never_pass_for_the_newest()
    {
        using var site = new Site(keep: 3);
        await using var lost = await site.OpenAsync();
        await lost.NightsAsync(3);
        var (local, sent) = (lost.Zips(), await lost.OffsiteNamesAsync());
        await using var hub = await site.RestoreAsync(lost.Clock.Now(), sent[^1]);
        var meeting = await hub.MeetAsync();

        await hub.NightsAsync();

        await using (var again = await site.RestoreAsync(hub.Clock.Now()))
        {
            await again.HasAsync(meeting);
        }

        await hub.NightsAsync(2);
        Assert.Equal(3, hub.Zips().Length);
        Assert.Empty(hub.Zips().Intersect(local));
        Assert.Empty((await hub.OffsiteNamesAsync()).Intersect(sent));
        Assert.Empty(await hub.TroublesAsync<OwnBackups>());
    }
}
