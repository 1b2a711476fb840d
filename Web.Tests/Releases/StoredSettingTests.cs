using Platform.Core;
using Platform.Storage;
using Platform.Storage.Migrations;

namespace Web.Tests.Releases;

/// <summary>What a release stored about its settings still takes effect after the upgrade.</summary>
[Trait("Database", "Both")]
public sealed class StoredSettingTests
{
    [Fact]
    public async Task Days_under_the_keys_of_Transfer_join_those_of_the_calendar()
    {
        var values = await UpgradeAsync(
            194,
            $"""
            insert into setting_change (position, save, name, value, at, actor) values
                (1, 1, 'Transfer:Holidays', '2028-01-05', 1, 'o'), (2, 2, 'Transfer:Holidays', '2028-01-06', 2, 'o'),
                (3, 3, 'Calendar:Holidays', '2028-01-07', 3, 'o'), (4, 4, 'Transfer:WorkedWeekends', '2028-01-08', 4, 'o')
            """
        );

        Assert.Equal("2028-01-07,2028-01-06", values["Calendar:Holidays"]);
        Assert.Equal("2028-01-08", values["Calendar:WorkedWeekends"]);
        Assert.False(values.ContainsKey("Backups:SelfContained"));
    }

    [Fact]
    public async Task A_hub_that_made_self_contained_backups_goes_on_making_them()
    {
        var values = await UpgradeAsync(
            139,
            $"insert into daily_backup_file (file, folder, begun_at, at) values ('hub-1.zip', '/old', 1, 1)"
        );

        Assert.Equal("true", values["Backups:SelfContained"]);
    }

    [Fact]
    public async Task A_hub_that_was_told_to_share_its_media_goes_on_sharing_them()
    {
        var values = await UpgradeAsync(
            194,
            $"""
            update daily_backup set self_contained = 1;
            insert into setting_change (position, save, name, value, at, actor) values (1, 1, 'Backups:SelfContained', 'false', 1, 'o')
            """
        );

        Assert.Equal("false", values["Backups:SelfContained"]);
    }

    [Fact]
    public async Task A_hub_with_off_site_backups_goes_on_sharing_its_media()
    {
        var values = await UpgradeAsync(
            194,
            $"""
            update daily_backup set self_contained = 1;
            insert into backup_copy (kind, place, at, disk, sealed_by) values ('Offsite', '/far', 1, 'Other', 'k')
            """
        );

        Assert.False(values.ContainsKey("Backups:SelfContained"));
    }

    private static async Task<IReadOnlyDictionary<string, string>> UpgradeAsync(int schema, Sql stored)
    {
        await using var data = await ReleasedData.EmptyAsync();
        await using var database = await HubDatabase.OpenAsIsAsync(data.Storage);
        await Migrator.RunAsync(database, [.. Migration.All.Take(schema)], default);
        await database.Execute(stored);
        await Migrator.RunAsync(database, Migration.All, default);
        return (await SettingHistory.Read(database)).Values();
    }
}
