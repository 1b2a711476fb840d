using Dapper;
using Grains.Tests.Support;
using Storage;
using Storage.Backups;
using Storage.Migrations;

namespace Grains.Tests.Core;

public sealed class SqliteMigrationTests(SqliteFixture fixture) : MigrationSuite(fixture), IClassFixture<SqliteFixture>;

[Trait("Tier", "gate")]
public sealed class PostgresMigrationTests(PostgresFixture fixture)
    : MigrationSuite(fixture),
        IClassFixture<PostgresFixture>;

public abstract class MigrationSuite(DatabaseFixture fixture)
{
    /// <summary>The last step of the last release. Raise it with each release.</summary>
    private const int Released = Migration.FirstTolerant;

    [Fact]
    public void Steps_are_numbered_without_gaps() =>
        Assert.Equal(Enumerable.Range(1, Migration.All.Count), Migration.All.Select(step => step.Version));

    [Fact]
    public async Task Opening_again_changes_nothing_also_by_several_at_once()
    {
        var before = await AppliedAsync();

        await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(_ =>
                    Task.Run(async () =>
                    {
                        await using var another = await HubDatabase.OpenAsync(fixture.Options);
                    })
                )
        );

        Assert.Equal(before, await AppliedAsync());
        Assert.Equal(Migration.All.Count, before.Count);
    }

    [Fact]
    public async Task Several_hubs_that_start_on_an_empty_step_apply_it_once()
    {
        var step = new Migration(
            Migration.All.Count + 1,
            "9999_test",
            "-- oldest program: 9999\ncreate table once_only (id bigint not null)",
            null,
            null
        );
        IReadOnlyList<Migration> steps = [.. Migration.All, step];

        await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => Task.Run(() => Migrator.RunAsync(fixture.Database, steps, Scene.None)))
        );
        var error = await Assert.ThrowsAsync<NewerSchemaException>(() => HubDatabase.OpenAsync(fixture.Options));
        await RunAsync("drop table once_only");
        await RunAsync("delete from schema_version where name = '9999_test'");

        Assert.DoesNotContain('\n', error.Message);
        await using var back = await HubDatabase.OpenAsync(fixture.Options);
    }

    [Fact]
    public async Task An_older_program_restarts_on_a_newer_step_that_only_adds()
    {
        await Migrator.RunAsync(
            fixture.Database,
            [.. Migration.All, new(Migration.All.Count + 1, "9999_adds", "select 1", null, null)],
            Scene.None
        );

        await using var older = await HubDatabase.OpenAsync(fixture.Options);

        Assert.Equal(Migration.All.Count + 1, (await AppliedAsync()).Count);
        await RunAsync("delete from schema_version where name = '9999_adds'");
    }

    [Fact]
    public async Task The_last_release_can_run_on_every_step_since()
    {
        Assert.All(Migration.All.Skip(Released), static step =>
            Assert.True(
                step.Oldest <= Released,
                $"{step.Name} would stop the last release: add now, and take away after the next release."
            )
        );
        Assert.Empty(await BreaksAsync(Migration.All));
    }

    [Theory]
    [InlineData("alter table quiet_hours drop column ends")]
    [InlineData("alter table quiet_hours rename to quiet")]
    [InlineData("drop view place")]
    [InlineData(
        "drop table quiet_hours; create table quiet_hours (member ctext not null primary key, starts bigint not null, ends bigint not null, more bigint not null)"
    )]
    [InlineData("create unique index one_start on quiet_hours (starts)")]
    public async Task A_step_that_takes_away_or_forbids_something_is_found_out(string sql) =>
        Assert.Single(
            await BreaksAsync(
                [.. Migration.All, new(Migration.All.Count + 1, "9999_takes", sql, null, null)],
                Migration.All.Count
            ),
            static it => it.StartsWith("9999_takes", StringComparison.Ordinal)
        );

    [Fact]
    public async Task A_step_that_fails_leaves_the_schema_as_it_was()
    {
        var before = await AppliedAsync();
        var bad = new Migration(
            Migration.All.Count + 1,
            "9999_bad",
            "create table half (id bigint); insert into no_such_table values (1)",
            null,
            null
        );

        await Assert.ThrowsAnyAsync<System.Data.Common.DbException>(() =>
            Migrator.RunAsync(fixture.Database, [.. Migration.All, bad], Scene.None)
        );

        Assert.Equal(before, await AppliedAsync());
        await RunAsync("create table half (id bigint)");
        await RunAsync("drop table half");
    }

    /// <summary>
    /// Takes the steps behind <paramref name="from"/> and rolls them back. Answers those after which a program that
    /// knows the schema before them would fail.
    /// </summary>
    private async Task<List<string>> BreaksAsync(IReadOnlyList<Migration> steps, int from = Released)
    {
        var (isSqlite, isFresh) = (fixture.Database.Product == "sqlite", from < Migration.All.Count);
        var folder = Directory.CreateTempSubdirectory("hub-steps-").FullName;
        var breaks = new List<string>();
        await using (
            var own = isSqlite && isFresh ? await HubDatabase.OpenAsIsAsync(new StorageOptions { Data = folder }) : null
        )
        {
            var database = own ?? fixture.Database;
            using var lease = await database.WriteAsync(Scene.None);
            await using var transaction = await lease.Connection.BeginTransactionAsync();
            await lease.Connection.ExecuteAsync(
                isFresh && !isSqlite ? "create schema steps; set local search_path = steps" : "select 1"
            );
            var known = new Dictionary<int, (Column[] Columns, string[] Views, (string Table, string Rule)[] Unique)>();
            for (var version = from; version <= steps.Count; version++)
            {
                await Migrator.RunAsync(database, transaction, [.. steps.Take(version)], Scene.None);
                known[version] = (
                    [.. (await Schema.ReadAsync(database, transaction)).SelectMany(static table => table)],
                    [
                        .. await lease.Connection.QueryAsync<string>(
                            isSqlite
                                ? "select name from sqlite_master where type = 'view'"
                                : "select viewname::text from pg_views where schemaname = current_schema()"
                        ),
                    ],
                    [
                        .. await lease.Connection.QueryAsync<(string, string)>(
                            isSqlite
                                ? "select t.name, group_concat(c.name) from pragma_table_list t, pragma_index_list(t.name) i, pragma_index_info(i.name) c where i.\"unique\" group by i.name"
                                : "select tablename::text, substring(indexdef from '\\((.*?)\\)') from pg_indexes where schemaname = current_schema() and indexdef like 'CREATE UNIQUE%'"
                        ),
                    ]
                );
                var now = known[version];
                var old = known[Math.Max(from, steps.Take(version).Max(static step => step.Oldest))];
                var (tables, was) = (
                    old.Columns.Select(static it => it.Table).ToHashSet(),
                    old.Columns.ToDictionary(static it => (it.Table, it.Name))
                );
                string[] found =
                [
                    .. was
                        .Values.Select(static it => (it.Table, it.Name, it.Type))
                        .Except(now.Columns.Select(static it => (it.Table, it.Name, it.Type)))
                        .Select(static it => $"{it} is gone"),
                    .. old.Views.Except(now.Views).Select(static it => $"{it} is gone"),
                    .. now
                        .Columns.Where(it =>
                            tables.Contains(it.Table)
                            && it.NotNull
                            && (
                                was.GetValueOrDefault((it.Table, it.Name)) is { } before
                                    ? !before.NotNull || (before.Fills && !it.Fills)
                                    : !it.Fills
                            )
                        )
                        .Select(static it => $"{it.Table}.{it.Name} needs a value"),
                    // A new rule on a new column is met by the null that an older program leaves there.
                    .. now
                        .Unique.Except(old.Unique)
                        .Where(it => it.Rule.Split(',').All(name => was.ContainsKey((it.Table, name.Trim()))))
                        .Select(static it => $"{it} has to be unique"),
                ];
                breaks.AddRange(found.Length == 0 ? [] : [$"{steps[version - 1].Name}: {string.Join("; ", found)}"]);
            }
        }

        Directory.Delete(folder, recursive: true);
        return breaks;
    }

    private async Task<IReadOnlyList<long>> AppliedAsync() =>
        await fixture.Database.QueryAsync<long>(
            "select version * 10000000000000 + applied_at from schema_version order by 1",
            null,
            Scene.None
        );

    private async Task RunAsync(string sql)
    {
        using var lease = await fixture.Database.WriteAsync(Scene.None);
        await lease.Connection.ExecuteAsync(sql);
    }
}

public sealed class UnreachableTests
{
    [Fact]
    public async Task A_data_folder_that_cannot_be_made_is_one_plain_line()
    {
        var file = Path.GetTempFileName();
        try
        {
            var error = await Assert.ThrowsAsync<DatabaseUnavailableException>(() =>
                HubDatabase.OpenAsync(new StorageOptions { Data = Path.Combine(file, "below") })
            );
            Assert.DoesNotContain('\n', error.Message);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public async Task A_file_that_is_no_database_is_one_plain_line()
    {
        var folder = Directory.CreateTempSubdirectory("hub-bad-").FullName;
        try
        {
            await File.WriteAllTextAsync(Path.Combine(folder, "hub.db"), new string('x', 8192));
            var error = await Assert.ThrowsAsync<DatabaseUnavailableException>(() =>
                HubDatabase.OpenAsync(new StorageOptions { Data = folder })
            );
            Assert.DoesNotContain('\n', error.Message);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
