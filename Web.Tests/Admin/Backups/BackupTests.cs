using System.Data.Common;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Dapper;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Audit;
using Platform.Storage.Backups;
using Platform.Storage.Migrations;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>
/// <c>backup</c>, <c>restore</c> and <c>upgrade --check</c>, over a database with a row in every table.
/// </summary>
public sealed class BackupTests(BackupTests.Source source) : IClassFixture<BackupTests.Source>, IAsyncLifetime
{
    private const string Secret = "nobody-may-read-this";
    private static readonly byte[] Film = RandomNumberGenerator.GetBytes(300_000);

    /// <summary>A restore writes into these itself.</summary>
    private static readonly string[] Rewritten = ["audit", "backup"];

    private readonly TemporaryFolder _folder = new();
    private readonly List<string> _databases = [];
    private readonly StringWriter _said = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var database in _databases)
        {
            await (await PostgresServer.SharedAsync()).DropDatabaseAsync(database);
        }

        await _said.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Every_table_and_the_media_go_from_SQLite_to_PostgreSQL_to_PostgreSQL_to_SQLite_to_SQLite()
    {
        var (file, expected) = (source.File, await ContentsAsync(source.Storage));
        Assert.Contains(expected, static row => row.StartsWith("orleans_state ", StringComparison.Ordinal));
        foreach (var postgres in new[] { true, true, false, false })
        {
            var target = await EmptyAsync(postgres);

            Assert.Equal(ExitCode.Done, await BackupCommand.RestoreAsync(file, target, source.Key, _said, default));

            Assert.Equal(expected, await ContentsAsync(target));
            await using var database = await HubDatabase.OpenAsync(target);
            var media = new MediaStore(database, TestDate.Clock);
            await using var bytes = await media.OpenAsync((await media.FindAsync(source.Media))!);
            Assert.Equal(SHA256.HashData(Film), await SHA256.HashDataAsync(bytes!));
            // Numbers go on behind the restored ones, and triggers and foreign keys hold again.
            await database.Execute(
                $"insert into attendance_mark (gathering, member, inside, at) values ('g', 'm', 1, 1)"
            );
            Assert.Equal(1, await database.Execute($"delete from attendance_mark where gathering = 'g' and id > 1"));
            await Assert.ThrowsAnyAsync<DbException>(() => database.Execute($"delete from audit"));
            await Assert.ThrowsAnyAsync<DbException>(() => database.Execute($"update member set node = 'nowhere'"));
            await BackupCommand.BackupAsync(file = _folder[$"{Guid.NewGuid():N}.hub"], target, null, _said, default);
        }
    }

    [Fact]
    public async Task A_backup_holds_no_readable_secret_no_key_no_session_and_no_running_secret_vote()
    {
        using var zip = await ZipFile.OpenReadAsync(source.File);
        var all = string.Concat(
            zip.Entries.Select(static entry => new StreamReader(entry.Open(), Encoding.Latin1).ReadToEnd())
        );

        Assert.Contains("a-plain-value", all, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, all, StringComparison.Ordinal);
        Assert.DoesNotContain((await File.ReadAllTextAsync(source.Key)).Trim(), all, StringComparison.Ordinal);
        Assert.DoesNotContain(zip.Entries, static entry =>
            entry.Name.EndsWith("session", StringComparison.Ordinal)
            || entry.Name is "poll_key" or "cluster_certificate"
        );
    }

    [Fact]
    public async Task Without_the_key_it_names_the_lost_secrets_and_puts_values_in_their_place_that_nobody_knows()
    {
        var target = await EmptyAsync(postgres: false);

        await BackupCommand.RestoreAsync(source.File, target, keyFile: null, _said, default);

        await using var database = await HubDatabase.OpenAsync(target);
        var lost = (await new RestoreHold(database).Read())!.Lost;
        Assert.Superset(
            new HashSet<string>
            {
                "webhook.secret",
                "webhook.url",
                "hall.secret",
                "training_class.secret",
                "push_key.private_key",
                "push_browser.auth",
                "guest_link.code",
            },
            lost.Select(static it => it.Column).ToHashSet()
        );
        Assert.All(lost, it => Assert.Contains($"  {it.Column}: 1; ", _said.ToString(), StringComparison.Ordinal));
        var secrets = await database.Query<string>(
            $"select secret from webhook where paused_at is not null union select secret from hall union select secret from training_class union select totp_secret from operator"
        );
        Assert.Equal([32, 32, 32, 32], secrets.Select(static it => Convert.FromHexString(it).Length));
        Assert.Equal(["events.missed"], await database.Query<string>($"select kind from webhook_call"));
        Assert.Equal(
            0,
            await database.First<long>(
                $"select (select count(*) from push_key) + (select count(*) from push_browser) + (select count(*) from guest_link)"
            )
        );
    }

    [Fact]
    public async Task A_database_in_another_encoding_is_refused()
    {
        var server = await PostgresServer.SharedAsync();
        var target = new StorageOptions
        {
            Data = _folder["ascii"],
            Postgres = await server.CreateDatabaseAsync(encoding: "SQL_ASCII"),
        };

        var fault = await Record.ExceptionAsync(() =>
            BackupCommand.RestoreAsync(source.File, target, null, _said, default)
        );

        await server.DropDatabaseAsync(target.Postgres);
        Assert.Contains("has to be in UTF8", fault?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_key_is_refused_instead_of_losing_the_secrets()
    {
        var target = await EmptyAsync(postgres: false);
        BackupKey.New().Save(_folder["other.key"]);

        var fault = await Assert.ThrowsAsync<BackupException>(() =>
            BackupCommand.RestoreAsync(source.File, target, _folder["other.key"], _said, default)
        );

        Assert.Equal(BackupFault.Key, fault.Fault);
        await IsEmptyAsync(target);
    }

    [Theory]
    [InlineData("cut short")]
    [InlineData("one bit of the media")]
    [InlineData("a table replaced")]
    [InlineData("no backup")]
    public async Task A_damaged_file_restores_nothing(string damage)
    {
        var (target, file, bytes) = (
            await EmptyAsync(postgres: false),
            _folder["damaged.hub"],
            await File.ReadAllBytesAsync(source.File)
        );
        bytes[bytes.AsSpan().IndexOf(Film.AsSpan(1_000, 32))] ^= (byte)(damage == "one bit of the media" ? 1 : 0);
        await File.WriteAllBytesAsync(
            file,
            damage switch
            {
                "cut short" => bytes[..^40],
                "no backup" => Film,
                _ => bytes,
            }
        );
        if (damage == "a table replaced")
        {
            using var zip = await ZipFile.OpenAsync(file, ZipArchiveMode.Update);
            zip.GetEntry("tables/office")!.Delete();
            zip.CreateEntry("tables/office");
        }

        var fault = await Assert.ThrowsAsync<BackupException>(() =>
            BackupCommand.RestoreAsync(file, target, source.Key, _said, default)
        );

        Assert.Contains("damaged", fault.Message, StringComparison.Ordinal);
        await IsEmptyAsync(target);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restore_that_fails_half_way_leaves_the_target_empty_and_one_into_a_used_target_changes_nothing(
        bool postgres
    )
    {
        var (broken, target) = (
            new StorageOptions { Data = await Migrated.SqliteAsync(_folder["broken"]) },
            await EmptyAsync(postgres)
        );
        await RunAsync(
            broken,
            "pragma foreign_keys = off; insert into privacy (member, audience, changed_at) values ('nobody', 'Nobody', 1)"
        );
        await BackupCommand.BackupAsync(_folder["broken.hub"], broken, source.Key, _said, default);

        await Assert.ThrowsAnyAsync<Exception>(() =>
            BackupCommand.RestoreAsync(_folder["broken.hub"], target, source.Key, _said, default)
        );
        await IsEmptyAsync(target);

        await RunAsync(target, "create table mine (id bigint)");
        var fault = await Assert.ThrowsAsync<BackupException>(() =>
            BackupCommand.RestoreAsync(source.File, target, source.Key, _said, default)
        );
        Assert.Equal(BackupFault.NotEmpty, fault.Fault);
        await RunAsync(target, "select id from mine");
        await Assert.ThrowsAnyAsync<DbException>(() => RunAsync(target, "select id from member"));
    }

    [Fact]
    public async Task An_older_schema_is_checked_and_backed_up_as_it_is_and_comes_back_up_to_date()
    {
        var (old, target) = (await EmptyAsync(postgres: false), await EmptyAsync(postgres: true));
        await using (var database = await HubDatabase.OpenAsIsAsync(old))
        {
            await Migrator.RunAsync(database, [.. Migration.All.Take(66)], default);
        }

        await RunAsync(
            old,
            """
            insert into node (id, kind, name, path, created_at) values ('b-1', 'Branch', '支部', '/b-1/', 1);
            insert into member (id, number, name, category, relation, phone, node, created_at) values ('m-1', '1', '甲', 'Full', 'Registered', '+86 138 0000 0000', 'b-1', 1);
            create table by_hand (id bigint)
            """
        );

        await BackupCommand.BackupAsync(_folder["old.hub"], old, source.Key, _said, default);
        await UpgradeCommand.RunAsync(old, check: true, _said, TestDate.Clock, default);
        await BackupCommand.RestoreAsync(_folder["old.hub"], target, source.Key, _said, default);

        Assert.All(
            [
                "the database has version 66",
                "  0067_phones, through ",
                "time: about 1 s",
                "stop them first",
                " MB free",
                " hours old",
                "not restored: by_hand",
            ],
            line => Assert.Contains(line, _said.ToString(), StringComparison.Ordinal)
        );
        await using var restored = await HubDatabase.OpenAsIsAsync(target);
        Assert.Equal(Migration.All.Count, (await UpgradePlan.MakeAsync(restored, default)).Schema);
        Assert.Equal("13800000000", await restored.First<string>($"select phone from member"));
    }

    [Fact]
    public async Task A_backup_over_48_hours_old_alarms_operators_and_the_upgrade_check_tells_its_age()
    {
        await using var database = await HubDatabase.OpenAsync(source.Storage);
        var (clock, backups) = (new FakeClock(), new BackupQueries(database, new RestoreHold(database)));
        var last = (await backups.Last())!.Value;
        clock.Advance(last.AddHours(49) - clock.GetUtcNow());
        Assert.Empty(await backups.Troubles(last.AddHours(48), default));
        Assert.True(Assert.Single(await backups.Troubles(last.AddHours(48).AddSeconds(1), default)).Rings);

        await UpgradeCommand.RunAsync(source.Storage, check: true, _said, clock, default);

        Assert.Contains("steps: 0", _said.ToString(), StringComparison.Ordinal);
        Assert.Contains("backup: 49.0 hours old; make one", _said.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_media_file_is_swept_away_under_a_backup()
    {
        await using var database = await HubDatabase.OpenAsync(
            new StorageOptions { Data = await Migrated.SqliteAsync(_folder["data"]) }
        );
        var files = new FileBlobs(database);
        await files.SaveAsync("00ff", new MemoryStream([1]), default);

        using (await FileBlobs.KeepAsync(database.Folder, default))
        {
            Assert.Equal(0, await files.SweepAsync(DateTimeOffset.MaxValue, default));
        }

        Assert.Equal(1, await files.SweepAsync(DateTimeOffset.MaxValue, default));
    }

    private async Task<StorageOptions> EmptyAsync(bool postgres)
    {
        var database = postgres ? await (await PostgresServer.SharedAsync()).CreateDatabaseAsync() : null;
        _databases.AddRange(database is null ? [] : [database]);
        return new StorageOptions { Data = _folder[$"{Guid.NewGuid():N}"], Postgres = database };
    }

    private static async Task IsEmptyAsync(StorageOptions target)
    {
        Assert.Empty(Directory.GetFileSystemEntries(target.Data).Select(Path.GetFileName).Except(["hub.lock"]));
        if (target.Postgres is not null)
        {
            await using var database = await HubDatabase.OpenAsIsAsync(target);
            Assert.Equal(
                0,
                await database.First<long>($"select count(*) from pg_class where relnamespace = 'public'::regnamespace")
            );
        }
    }

    private static async Task RunAsync(StorageOptions storage, string sql)
    {
        await using var database = await HubDatabase.OpenAsIsAsync(storage);
        using var lease = await database.WriteAsync(default);
        await lease.Connection.ExecuteAsync(sql);
    }

    /// <summary>Every row that a restore has to bring back unchanged, as text.</summary>
    private static async Task<List<string>> ContentsAsync(StorageOptions storage)
    {
        await using var database = await HubDatabase.OpenAsIsAsync(storage);
        Assert.Null((await new AuditVerifier(database).RunAsync()).Break);
        using var lease = await database.ReadAsync(default);
        await using var moment = await database.SnapshotAsync(lease.Connection, default);
        var rows = new List<string>();
        foreach (
            var table in (await Schema.ReadAsync(database, moment)).Where(static table =>
                BackupRules.Holds(table.Key) && !Rewritten.Contains(table.Key)
            )
        )
        {
            var columns = table.Where(static column =>
                column.Name != "epoch"
                && !BackupRules.IsBlanked(column)
                && column is not { Table: "inbox", Name: "next_at" or "turn_at" }
            );
            rows.AddRange(
                (
                    await lease.Connection.QueryAsync(
                        $"select {string.Join(", ", columns.Select(static it => $"\"{it.Name}\"").Order())} from \"{table.Key}\"",
                        transaction: moment
                    )
                ).Select(row =>
                    $"{table.Key} {string.Join('|', ((IDictionary<string, object?>)row).Values.Select(static it => it is byte[] bytes ? Convert.ToHexString(bytes) : it ?? "null"))}"
                )
            );
        }

        rows.Sort(StringComparer.Ordinal);
        return rows;
    }

    /// <summary>
    /// A SQLite database with a film and a row in every table, whichever tables there are, and its backup.
    /// </summary>
    public sealed class Source : IAsyncLifetime
    {
        private readonly TemporaryFolder _folder = new();

        public StorageOptions Storage => new() { Data = _folder["data"] };
        public string File => _folder["source.hub"];
        public string Key => Path.Combine(Storage.Data, BackupKey.FileName);
        public string Media { get; private set; } = "";

        public async Task InitializeAsync()
        {
            await Migrated.SqliteAsync(Storage.Data);
            await using (var database = await HubDatabase.OpenAsync(Storage))
            {
                Media = (
                    await new MediaStore(database, TestDate.Clock).SaveAsync(
                        new NewMedia("m", null, MediaPurpose.Video, null, "video/mp4", 1, 1),
                        new MemoryStream(Film)
                    )
                ).Id;
                await database.WriteAsync(
                    async (connection, transaction) =>
                    {
                        // All keys have the same value, so every foreign key holds in the end.
                        await connection.ExecuteAsync("pragma defer_foreign_keys = on");
                        foreach (
                            var table in (await Schema.ReadAsync(database, transaction)).Where(static table =>
                                table.Key is not ("audit" or "audit_head" or "backup" or "media")
                            )
                        )
                        {
                            await connection.ExecuteAsync(
                                $"insert or ignore into \"{table.Key}\" values ({string.Join(", ", table.Select(Value))})"
                            );
                        }

                        return true;
                    },
                    default
                );
            }

            await BackupCommand.BackupAsync(File, Storage, null, TextWriter.Null, default);
        }

        public Task DisposeAsync()
        {
            _folder.Dispose();
            return Task.CompletedTask;
        }

        private static string Value(Column column) =>
            column switch
            {
                { Type: "blob" or "bytea" } => "x'00ff'",
                { Type: "bigint" or "integer" } => "1",
                _ when BackupRules.IsSecret(column)
                        || column
                            is { Table: "ballot_count", Name: "counts" or "earlier" }
                                or { Table: "session", Name: "id" } => $"'{Secret}'",
                _ => "'a-plain-value 甲😀''\"'",
            };
    }
}
