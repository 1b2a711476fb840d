using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Platform.Storage.Migrations;
using Silo.Check;
using Silo.Commands;
using Silo.Settings;
using Web.Tests.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>The backups that the hub makes by itself.</summary>
[Trait("Database", "Both")]
public sealed class DailyBackupTests
{
    private static readonly string Key = BackupKey.New().Text();

    [Fact]
    public async Task One_checked_backup_a_day_is_made_and_rotation_deletes_only_its_own_files()
    {
        await using var hub = await OpenAsync();
        var (daily, film) = (hub.Get<DailyBackups>(), await hub.UploadAsync(1000));
        (hub.Backups.Keep, hub.Backups.At) = (2, new TimeOnly(23, 30));
        Assert.Equal("23:30:00", HubCalendar.Usual.TimeOf((await daily.Read()).NextAt!.Value));
        Assert.True(await hub.NextBackupAsync());
        var replaced = Assert.Single(Files(hub));
        Assert.Matches(@"hub-\d{4}-\d\d-\d\d-233000\.zip$", replaced);
        var foreign = Path.Combine(hub.Backups.Folder, "hub-2020-01-01-233000.zip");
        File.Copy(replaced, foreign);
        await File.WriteAllTextAsync(replaced, "somebody's own");

        var made = new List<string>();
        for (var day = 0; day < 3; day++)
        {
            hub.Clock.Advance(TimeSpan.FromHours(23.9));
            Assert.False(await daily.RunIfDue());
            Assert.True(await hub.NextBackupAsync());
            made.Add(Files(hub)[^1]);
        }

        Assert.Equal([foreign, replaced, made[1], made[2]], Files(hub));
        Assert.Equal(hub.Backups.Folder, (await hub.Get<BackupQueries>().Latest(1))[0].Folder);
        Assert.False(File.Exists(Path.Combine(hub.Storage.Data, BackupKey.FileName)));
        await using var copy = await RestoreAsync(made[2]);
        await copy.ServesAsync(film);
        Assert.Empty((await copy.Get<RestoreHold>().Read())!.Lost);
        Assert.False(File.Exists(Path.Combine(copy.Storage.Data, BackupKey.FileName)));
    }

    [Fact]
    public async Task Missed_days_are_made_up_once_and_by_one_node()
    {
        await using var hub = await OpenAsync();
        var nodes = Enumerable.Range(0, 4).Select(_ => hub.AddNode().GetRequiredService<DailyBackups>()).ToList();
        hub.Clock.Advance(TimeSpan.FromDays(3));

        var made = await Task.WhenAll(nodes.Select(static node => Task.Run(() => node.RunIfDue())));

        Assert.Single(made, static it => it);
        Assert.False(await nodes[0].RunIfDue());
        Assert.Single(Files(hub));
        Assert.All(nodes, static node => Assert.Equal(0, node.Failures));
    }

    [Fact]
    public async Task A_backup_gives_way_to_gatherings_but_not_for_ever()
    {
        await using var hub = await OpenAsync();
        await hub.NextBackupAsync();
        hub.IsBusy = true;

        Assert.False(await hub.NextBackupAsync());
        hub.Clock.Advance(TimeSpan.FromHours(12));
        Assert.True(await hub.Get<DailyBackups>().RunIfDue());
    }

    [Fact]
    public async Task Too_little_room_writes_nothing_keeps_the_last_backup_and_alarms_with_the_cause()
    {
        await using var hub = await OpenAsync();
        var daily = hub.Get<DailyBackups>();
        hub.Backups.Keep = 1;
        await hub.NextBackupAsync();
        var last = Files(hub);
        hub.Backups.FreeMegabytes = int.MaxValue;

        Assert.False(await hub.NextBackupAsync());

        Assert.Equal(last, Files(hub));
        var trouble = Assert.Single(await daily.Troubles(hub.Clock.Now(), default));
        Assert.True(trouble.Rings);
        Assert.Contains($"too little room in {hub.Backups.Folder}", trouble.En, StringComparison.Ordinal);
        Assert.Contains("空间不足", trouble.Zh, StringComparison.Ordinal);
        Assert.False(await daily.RunIfDue());
        Assert.Equal((1, hub.Clock.Now() + DailyBackups.Retry), (daily.Failures, (await daily.Read()).NextAt));
        Assert.Matches("(?m)^FAIL +backups .*\n +→ There is too little room", await CheckAsync(hub));

        hub.Backups.FreeMegabytes = 0;
        Assert.Matches("(?m)^warn +backups .* failed\n +→ There is too little room", await CheckAsync(hub));
        Assert.True(await hub.NextBackupAsync());
        Assert.Empty(await daily.Troubles(hub.Clock.Now(), default));
        Assert.NotEqual(last[0], Assert.Single(Files(hub)));
        Assert.Matches("(?m)^ok +backups +daily at 02:00 into ", await CheckAsync(hub));
    }

    [Fact]
    public async Task Old_backups_stay_while_the_newest_does_not_read_back()
    {
        await using var hub = await OpenAsync();
        await hub.NextBackupAsync();
        await hub.NextBackupAsync();
        var files = Files(hub);
        var whole = await File.ReadAllBytesAsync(files[1]);
        await File.WriteAllBytesAsync(files[1], [.. whole[..1000], .. new byte[1000], .. whole[2000..]]);
        (hub.Backups.Keep, hub.Backups.FreeMegabytes) = (1, int.MaxValue);

        await hub.NextBackupAsync();
        Assert.Equal(files, Files(hub));

        // With a good one, a lower number makes room even though no new backup fits.
        await File.WriteAllBytesAsync(files[1], whole);
        await hub.NextBackupAsync();
        Assert.Equal([files[1]], Files(hub));
    }

    [Fact]
    public async Task A_file_that_was_damaged_later_does_not_take_the_place_of_a_good_one()
    {
        await using var hub = await OpenAsync();
        hub.Backups.Keep = 2;
        await hub.NextBackupAsync();
        await hub.NextBackupAsync();
        var files = Files(hub);
        var whole = await File.ReadAllBytesAsync(files[1]);
        await File.WriteAllBytesAsync(files[1], [.. whole[..1000], .. new byte[1000], .. whole[2000..]]);

        Assert.True(await hub.NextBackupAsync());
        Assert.Equal(files, Files(hub)[..^1]);

        Assert.True(await hub.NextBackupAsync());
        Assert.Equal(2, Files(hub).Except(files).Count());
        Assert.Equal(2, Files(hub).Length);
    }

    [Fact]
    public async Task Operators_are_warned_for_as_long_as_the_backups_need_two_keys()
    {
        await using var hub = await OpenAsync();
        var watch = new BackupKeyWatch(hub.Database);
        hub.Backups.Keep = 2;
        await hub.NextBackupAsync();
        Assert.Empty(await watch.Troubles(hub.Clock.Now(), default));
        if (TestDatabase.OnPostgres)
        {
            hub.Backups.Secret = BackupKey.New().Text();
        }
        else
        {
            hub.Backups.Secret = "";
            Assert.Matches("(?m)^warn +backups .*hub.key is missing", await CheckAsync(hub));
        }

        await hub.NextBackupAsync();

        var trouble = Assert.Single(await watch.Troubles(hub.Clock.Now(), default));
        Assert.StartsWith($"From {Path.GetFileName(Files(hub)[1])} on", trouble.En, StringComparison.Ordinal);
        Assert.Matches("(?m)^Warning .*another key", hub.Logs.Text);
        Assert.Matches("(?m)^warn +backups .*\n.*another key", await CheckAsync(hub));
        await hub.NextBackupAsync();
        Assert.Empty(await watch.Troubles(hub.Clock.Now(), default));
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_is_named_to_the_operators()
    {
        await using var hub = await OpenAsync();
        await File.WriteAllTextAsync(hub.Backups.Folder, "a file in its place");

        Assert.False(await hub.NextBackupAsync());

        Assert.StartsWith(
            $"{hub.Backups.Folder} cannot be written",
            (await hub.Get<DailyBackups>().Read()).Failure!.En,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task What_a_killed_node_left_is_removed_by_the_one_that_takes_over()
    {
        await using var hub = await OpenAsync();
        var shelf = new BackupFiles(hub.Database, PrivateFiles.Create(hub.Backups.Folder));
        hub.Clock.Advance(TimeSpan.FromDays(2));
        await hub.Database.Execute(
            $"update daily_backup set writing = 'hub-1.zip', taken_until = {hub.Clock.Now() + DailyBackups.Turn}"
        );
        await shelf.Begin("hub-1.zip", hub.Clock.Now(), default);
        await File.WriteAllTextAsync(shelf.Place("hub-1.zip.0123.partial"), "half");

        Assert.False(await hub.Get<DailyBackups>().RunIfDue());
        Assert.Null(await hub.Get<BackupQueries>().Last());
        hub.Clock.Advance(DailyBackups.Turn);
        Assert.True(await hub.Get<DailyBackups>().RunIfDue());

        Assert.NotNull(await Backup.VerifyAsync(Assert.Single(Files(hub)), default));
    }

    [Fact]
    public async Task A_restored_copy_leaves_the_folder_alone_until_it_is_confirmed()
    {
        await using var real = await OpenAsync();
        await real.NextBackupAsync();
        await real.NextBackupAsync();
        var files = Files(real);
        await using var copy = await RestoreAsync(files[1]);
        (copy.Backups.Folder, copy.Backups.Secret, copy.Backups.Keep) = (real.Backups.Folder, Key, 2);
        copy.Clock.Advance(TimeSpan.FromDays(5));
        var daily = copy.Get<DailyBackups>();

        Assert.False(await daily.RunIfDue());
        Assert.Equal(DailyState.Held, (await daily.Read()).State);
        Assert.Equal(files, Files(real));

        await copy.Get<RestoreHold>().Confirm("hub", copy.Clock.Now());
        Assert.True(await daily.RunIfDue());
        Assert.Equal((2, files[1]), (Files(real).Length, Files(real)[0]));
    }

    [Fact]
    public async Task Every_hub_but_the_demo_backs_up_with_no_setting()
    {
        await using var hub = await StoredHub.OpenAsync();
        var daily = hub.Get<DailyBackups>();
        hub.Clock.Advance(TimeSpan.FromDays(2));
        daily.IsDemo = true;
        Assert.False(await daily.RunIfDue());
        daily.IsDemo = false;

        Assert.True(await daily.RunIfDue());

        var file = Assert.Single(Directory.GetFiles(Path.Combine(hub.Storage.Data, "daily-backups")));
        var otherNode = await hub.AddNode().GetRequiredService<BackupKeys>().Current(default);
        Assert.Equal(otherNode!.Id, BackupFolder.ManifestOf(file)!.Key);
        Assert.Equal(!TestDatabase.OnPostgres, File.Exists(Path.Combine(hub.Storage.Data, BackupKey.FileName)));
        Assert.Matches("(?m)^ok +backups +daily at 02:00 into ", await CheckAsync(hub));
    }

    [Fact]
    public async Task An_upgraded_hub_backs_up_unless_it_is_told_not_to()
    {
        await using var hub = await StoredHub.OpenAsync(fill: static async it =>
        {
            await using var old = await HubDatabase.OpenAsIsAsync(it.Storage);
            await Migrator.RunAsync(old, [.. Migration.All.Take(136)], default);
        });
        hub.Clock.Advance(TimeSpan.FromDays(2));

        hub.Backups.Daily = false;
        Assert.False(await hub.Get<DailyBackups>().RunIfDue());
        hub.Backups.Daily = null;
        Assert.True(await hub.Get<DailyBackups>().RunIfDue());
    }

    [Fact]
    public async Task A_backup_by_hand_takes_the_key_of_the_settings_or_makes_one_that_lasts_as_long_as_the_database()
    {
        await using var hub = await StoredHub.OpenAsync();
        var (own, made) = (Path.Combine(hub.Storage.Data, BackupKey.FileName), hub.Folder["made.key"]);
        Assert.Equal(ExitCode.Done, (await HubProcess.RunAsync("backup-key", made)).Code);
        var key = await File.ReadAllTextAsync(made);

        await BackupCommand.BackupAsync(hub.Folder["1.zip"], hub.Storage, null, hub.Said, default, WithKey(key));
        Assert.False(File.Exists(own));
        Assert.Equal(BackupKey.Read(made).Id, (await Backup.VerifyAsync(hub.Folder["1.zip"], default))!.Key);

        await BackupCommand.BackupAsync(hub.Folder["2.zip"], hub.Storage, null, hub.Said, default);
        Assert.Equal(!TestDatabase.OnPostgres, File.Exists(own));
        Assert.Equal(
            (await hub.Get<BackupKeys>().Current(default))!.Id,
            BackupFolder.ManifestOf(hub.Folder["2.zip"])!.Key
        );
        Assert.Throws<OptionsValidationException>(static () => SettingLayers.Get<BackupOptions>(WithKey("a password")));
    }

    private static async Task<StoredHub> OpenAsync()
    {
        var hub = await StoredHub.OpenAsync();
        (hub.Backups.Folder, hub.Backups.Secret) = (hub.Folder["backups"], Key);
        return hub;
    }

    private static Task<StoredHub> RestoreAsync(string file) =>
        StoredHub.OpenAsync(fill: it =>
            BackupCommand.RestoreAsync(file, it.Storage, null, it.Said, default, WithKey(Key))
        );

    private static ServerSettings WithKey(string key) =>
        new() { Given = { ["Backups:Secret"] = new SettingValue(key, SettingSource.Environment) } };

    private static string[] Files(StoredHub hub) =>
        [.. Directory.GetFiles(hub.Backups.Folder).Order(StringComparer.Ordinal)];

    /// <summary>Its lines of <c>hub check</c>.</summary>
    private static async Task<string> CheckAsync(StoredHub hub)
    {
        var settings = CheckTests.Usual(hub.Storage.Data) with { Database = hub.Storage.Postgres };
        Finding[] findings = [(await BackupCheck.RunAsync(settings, hub.Backups, hasOffsite: false, default))!];
        using var output = new StringWriter();
        await Finding.ReportAsync(findings.ToAsyncEnumerable(), output);
        return output.ToString();
    }
}
