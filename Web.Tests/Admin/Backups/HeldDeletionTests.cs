using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>Far more would be deleted than usual.</summary>
[Trait("Database", "Both")]
public sealed class HeldDeletionTests
{
    [Fact]
    public async Task An_unusual_amount_waits_night_after_night_until_that_amount_is_confirmed()
    {
        using var site = new Site();
        await using var hub = await site.OpenAsync();
        var meetings = await Task.WhenAll(Enumerable.Range(0, 60).Select(_ => hub.MeetAsync()));
        await hub.WorkAsync(Site.Day);
        await hub.KeepPicturesAsync(days: 1);

        await hub.WorkAsync(Site.Day);
        await hub.WorkAsync(2 * Site.Day);

        await hub.HasAsync(meetings);
        Assert.Equal([new HeldDeletion(DataKind.RoomMedia, 60)], (await hub.Get<RetentionJob>().Read()).Unusual);
        Assert.EndsWith(
            "hub retention confirm RoomMedia 60",
            Assert.Single(await hub.TroublesAsync<HeldDeletions>()).En,
            StringComparison.Ordinal
        );
        Assert.Equal(RetentionRefusals.Amount, await ConfirmAsync(hub, DataKind.RoomMedia, 59));
        Assert.Null(await ConfirmAsync(hub, DataKind.RoomMedia, 60));
        Assert.Null(await ConfirmAsync(hub, DataKind.RoomMedia, 60));

        await hub.WorkAsync(Site.Day);
        Assert.Equal(0, await hub.Database.First<long>($"select count(*) from media"));
        Assert.Empty(await hub.TroublesAsync<HeldDeletions>());
    }

    [Fact]
    public async Task Lowering_the_number_of_backups_by_many_is_held_in_both_places()
    {
        using var site = new Site(keep: 7);
        await using var hub = await site.OpenAsync();
        await hub.NightsAsync(6);
        hub.Backups.Keep = 1;

        await hub.NightsAsync();

        Assert.Equal((7, 7), (hub.Zips().Length, (await hub.OffsiteNamesAsync()).Count));
        Assert.Null(await ConfirmAsync(hub, DataKind.Backups, 6));
        await hub.NightsAsync();
        Assert.Equal((1, 8), (hub.Zips().Length, (await hub.OffsiteNamesAsync()).Count));
        Assert.Contains("Deleted 7 of the kind Backups, hub-", hub.Logs.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Files_that_an_older_database_does_not_know_are_kept_while_those_of_deleted_uploads_go()
    {
        await using var hub = await StoredHub.OpenAsync(
            fill: static it => Migrated.SqliteAsync(it.Storage.Data),
            fillsSqlite: true
        );
        var (database, older) = (Path.Combine(hub.Storage.Data, "hub.db"), hub.Folder["older.db"]);
        var deleted = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => hub.UploadAsync(10)));
        await hub.Media.DeleteAsync([.. deleted.Select(static it => it.Id)]);
        await hub.RestartAsync(() => Task.Run(() => File.Copy(database, older)));
        var later = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => hub.UploadAsync(10)));
        await hub.RestartAsync(() => Task.Run(() => File.Copy(older, database, overwrite: true)));

        await hub.Get<CleanUp>().RunAsync(TimeProvider.System.Now() + (2 * CleanUp.Age));

        Assert.Equal(
            later.Select(static it => it.Sha256).Order(),
            Directory
                .GetFiles(Path.Combine(hub.Storage.Data, "media"), "*", SearchOption.AllDirectories)
                .Select(Path.GetFileName)
                .Order()
        );
        Assert.Equal([new HeldDeletion(DataKind.StrayFiles, 3)], await hub.Get<HeldDeletions>().Read());
        Assert.Equal(0, await hub.Database.First<long>($"select count(*) from deleted_media"));
    }

    private static Task<Refusal?> ConfirmAsync(StoredHub hub, DataKind kind, long count) =>
        hub.Get<IRetentionHolds>().Confirm("hub", new(kind, count), hub.Clock.Now());
}
