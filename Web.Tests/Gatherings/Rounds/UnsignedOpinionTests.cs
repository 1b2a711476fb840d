using System.Text;
using System.Text.RegularExpressions;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;
using Platform.Storage.Migrations;
using Silo.Commands;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>
/// Tries to name the authors of unsigned opinions from what is stored. They have a hub of their own, because posting rules
/// hold for every later meeting.
/// </summary>
[Trait("Database", "Both")]
public sealed partial class UnsignedOpinionTests(HubServer hub) : IClassFixture<HubServer>
{
    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task Neither_the_database_nor_a_backup_orders_opinions_or_consents_as_they_came()
    {
        var people = new List<Actor>();
        while (people.Count < 8)
        {
            people.Add(await hub.ActorAsync(await hub.AddMemberAsync()));
        }

        var round = await HeldRound.OpenAsync(hub, await hub.OpenAsync(), [.. people]);
        await hub.SubmitAsync(round.Gathering, new SetPostingRules(round.Chair, "就事论事。"));
        var written = new List<string>();
        foreach (var person in people.OrderByDescending(static it => it.Member, StringComparer.Ordinal))
        {
            hub.Clock.Elapse(TimeSpan.FromSeconds(1));
            await hub.SubmitAsync(round.Gathering, new AcceptRules(person, 1));
            written.Add(await round.GiveAsync(person, $"意见{written.Count}"));

            // An opinion has no row until four others hide it.
            Assert.Equal(
                written.Count < 5 ? [] : written[..5].Order(StringComparer.Ordinal),
                await Stored(Database, "opinion", "id")
            );
        }

        foreach (var stage in new[] { RoundStage.Judging, RoundStage.Closed })
        {
            await round.AdvanceAsync(stage);

            await AssertNoOrder(Database, opinions: 8, consents: 9);
            await AssertNoOrderInBackup();
            await (TestDatabase.OnPostgres ? Task.CompletedTask : AssertNoOrderInFile());
        }
    }

    [Fact]
    public async Task An_upgrade_takes_the_order_and_the_times_out_of_stored_rows()
    {
        using var folder = new TemporaryFolder();
        var postgres = TestDatabase.OnPostgres
            ? await (await PostgresServer.SharedAsync()).CreateDatabaseAsync()
            : null;
        await using var database = await HubDatabase.OpenAsIsAsync(
            new StorageOptions { Data = folder["data"], Postgres = postgres }
        );
        var earlier = Migration.All.TakeWhile(static it =>
            !it.Name.EndsWith("_unordered_opinions", StringComparison.Ordinal)
        );
        await Migrator.RunAsync(database, [.. earlier], default);
        var noon = new DateTimeOffset(2026, 7, 8, 4, 0, 0, TimeSpan.Zero);
        foreach (var (nth, n) in new[] { 5, 2, 7, 0, 3, 6, 1, 4 }.Index())
        {
            var (member, id, text) = ($"m-{7 - n}", $"o-{n}", $"意见{n}");
            await database.Execute($"insert into posting_consent values ('b-1', 1, {member}, {noon.AddSeconds(nth)})");
            await database.Execute(
                $"insert into opinion (gathering, id, round, text, batch, judged, agreed) values ('g-1', {id}, 1, {text}, 1, 9, {n})"
            );
        }

        await Migrator.RunAsync(database, Migration.All, default);

        await AssertNoOrder(database, opinions: 8, consents: 8);
        Assert.Equal(noon.AddHours(-12), await database.First<DateTimeOffset>($"select at from posting_consent"));
        Assert.Equal(
            Enumerable.Range(0, 8).Select(static n => ($"意见{n}", n)),
            await database.Query<(string, int)>($"select text, agreed from opinion order by id")
        );
    }

    [Fact]
    public async Task Every_unordered_table_is_rewritten_by_its_primary_key_and_has_no_row_ids()
    {
        var tables = typeof(UnorderedTable)
            .GetFields()
            .Select(static it => (UnorderedTable)it.GetValue(null)!)
            .ToList();
        Assert.NotEmpty(tables);
        foreach (var table in tables)
        {
            var key = TestDatabase.OnPostgres
                ? await Database.Query<string>(
                    $"""
                    select cast(column_name as text) from information_schema.key_column_usage
                    where constraint_name = {table.Name + "_pkey"} order by ordinal_position
                    """
                )
                : await Database.Query<string>(
                    $"""
                    select c.name from pragma_table_list t, pragma_table_info(t.name) c
                    where t.name = {table.Name} and t.wr = 1 and c.pk > 0 order by c.pk
                    """
                );
            Assert.Equal(table.Key, key);
        }
    }

    /// <summary>In the order in which the rows lie: by place on PostgreSQL, and as a scan of the table finds them on SQLite.</summary>
    private static Task<IReadOnlyList<string>> Stored(HubDatabase database, string table, string column) =>
        database.Query<string>(
            Script.SqlOf(
                $"select {column} from {table} {(database.Product == "sqlite" ? "not indexed" : "order by ctid")}"
            )
        );

    /// <summary>An order that follows from the keys, and one value for all, are the same whoever wrote what.</summary>
    private static async Task AssertNoOrder(HubDatabase database, int opinions, int consents)
    {
        foreach (
            var (table, key, count) in new[] { ("opinion", "id", opinions), ("posting_consent", "member", consents) }
        )
        {
            var keys = await Stored(database, table, key);
            Assert.Equal(count, keys.Count);
            Assert.Equal(keys.Order(StringComparer.Ordinal), keys);
            if (database.Product == "sqlite")
            {
                Assert.Equal(1, await database.First<int>($"select wr from pragma_table_list where name = {table}"));
            }
            else
            {
                Assert.Single((await Stored(database, table, "xmin::text || ' ' || cmin::text")).Distinct());
            }
        }

        Assert.Single(await database.Query<long>($"select distinct batch from opinion"));
        Assert.Single(await database.Query<long>($"select distinct at from posting_consent"));
    }

    /// <summary>SQLite fills a page from its end, so the places of the texts would show what no query does.</summary>
    private async Task AssertNoOrderInFile()
    {
        await Database.Execute($"pragma wal_checkpoint(truncate)");
        var texts = await Database.Query<string>($"select text from opinion order by id desc");
        using var folder = new TemporaryFolder();
        File.Copy(Path.Combine(hub.Storage.Data, "hub.db"), folder["copy.db"]);

        var file = Encoding.UTF8.GetString(await File.ReadAllBytesAsync(folder["copy.db"]));

        Assert.Equal(texts, OpinionText().Matches(file).Select(static it => it.Value));
    }

    [GeneratedRegex(@"意见\d")]
    private static partial Regex OpinionText();

    private async Task AssertNoOrderInBackup()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(
            0,
            await BackupCommand.BackupAsync(folder["hub.zip"], hub.Storage, null, TextWriter.Null, default)
        );

        using var backup = BackupFile.Peek(folder["hub.zip"], out var manifest);
        foreach (var (table, key) in new[] { ("opinion", "id"), ("posting_consent", "member") })
        {
            var part = manifest.Tables.Single(it => it.Name == table);
            using var reader = backup.Read(BackupFile.TableEntry(table));
            var keys = Enumerable
                .Range(0, (int)part.Rows)
                .Select(_ =>
                    (string)
                        Array.ConvertAll(part.Columns, _ => BackupFile.ReadValue(reader))[
                            Array.IndexOf(part.Columns, key)
                        ]!
                )
                .ToList();
            Assert.InRange(keys.Count, 8, 9);
            Assert.Equal(keys.Order(StringComparer.Ordinal), keys);
        }
    }
}
