using System.Data.Common;
using Dapper;
using Platform.Storage.Migrations;

namespace Platform.Storage;

/// <summary>Something that the hub asks of its database, and what came of trying it.</summary>
/// <param name="Fault">In the database's own words; null: it works.</param>
/// <param name="Skipped">It could not be tried, which says nothing against it.</param>
public sealed record ProbedConstruct(string Zh, string Construct, string? Fault, bool Skipped = false);

/// <summary>What a database says about itself.</summary>
/// <param name="Schema">The last step of the schema that it has taken; 0: it is empty.</param>
/// <param name="Ahead">How far this machine's clock is ahead of the database's.</param>
/// <param name="LastEntry">When the audit's newest entry was made, unless the hub has not believed that time.</param>
public sealed record DatabaseInfo(string Version, long Schema, TimeSpan Ahead, DateTimeOffset? LastEntry)
{
    /// <summary>The last step that this program knows.</summary>
    public static int KnownSchema => Migration.All[^1].Version;
}

/// <summary>
/// Tries each construct that the hub uses, for databases that speak PostgreSQL's protocol without being it. Each has a
/// transaction that is rolled back, under names that the hub does not use, so a hub may be serving meanwhile.
/// </summary>
public static class DatabaseProbe
{
    private const string Table = """
        create table hub_trial (id bigint not null primary key, name text not null, size bigint);
        insert into hub_trial values (1, 'a', 10), (2, 'b', null);
        """;

    /// <summary>Each ends with a query that answers <c>ok</c>.</summary>
    private static readonly (string Zh, string Construct, string Sql)[] Shared =
    [
        ("空字符串不等于 null", "empty text is not null", "select case when '' is not null then 'ok' end"),
        ("中文文本", "text in Chinese", "select case when length('党员𠮷') = 3 then 'ok' end"),
        (
            "insert … on conflict 语句",
            "insert … on conflict",
            Table
                + "insert into hub_trial values (1, 'ok', 0) on conflict (id) do update set name = excluded.name; select name from hub_trial where id = 1"
        ),
        ("returning 子句", "returning", Table + "update hub_trial set name = 'ok' where id = 1 returning name"),
        (
            "部分索引",
            "partial indexes",
            Table
                + "create unique index hub_trial_name on hub_trial (name) where size is not null; insert into hub_trial values (3, 'a', null); select 'ok'"
        ),
        (
            "递归查询",
            "recursive queries",
            "with recursive n (i) as (select 1 union all select i + 1 from n where i < 3) select 'ok' from n where i = 3"
        ),
        ("物化查询", "materialized queries", "with n as materialized (select 'ok' as word) select word from n"),
        (
            "窗口函数",
            "window functions",
            Table
                + "select 'ok' from (select row_number() over (order by id desc) as nth, id from hub_trial) n where nth = 1 and id = 2"
        ),
    ];

    private static readonly (string Zh, string Construct, string Sql)[] Sqlite =
    [
        ("预写日志", "write-ahead log", "select 'ok' from pragma_journal_mode where journal_mode = 'wal'"),
        ("JSON 列表", "lists as JSON", "select value from json_each('[\"ok\"]')"),
        (
            "全文检索",
            "full-text search",
            """
            create virtual table hub_trial using fts5 (keys, content = '', contentless_delete = 1, detail = none, tokenize = 'ascii');
            insert into hub_trial (rowid, keys) values (1, 'a b'); select 'ok' from hub_trial where hub_trial match 'b'
            """
        ),
    ];

    private static readonly (string Zh, string Construct, string Sql)[] Postgres =
    [
        (
            "PostgreSQL 14 或更高版本",
            "PostgreSQL 14 or newer",
            "select case when current_setting('server_version_num')::integer >= 140000 then 'ok' else 'it is ' || current_setting('server_version') end"
        ),
        (
            "UTF8 编码",
            "encoding UTF8",
            "select case current_setting('server_encoding') when 'UTF8' then 'ok' else 'it is ' || current_setting('server_encoding') end"
        ),
        (
            "文本按字节排序",
            "text ordered by its bytes",
            "create domain hub_trial as text collate \"C\"; select 'ok' where 'Z'::hub_trial < 'a'::hub_trial"
        ),
        (
            "标识列",
            "identity columns",
            "create table hub_trial (id bigint generated always as identity, name text); insert into hub_trial (name) values ('ok') returning name"
        ),
        (
            "无日志表",
            "unlogged tables",
            "create unlogged table hub_trial (bytes bytea); alter table hub_trial alter column bytes set storage external; select 'ok'"
        ),
        (
            "数组",
            "arrays",
            "select word from unnest(array[1, 2], array['no', 'ok']) as given (id, word) where id = any(array[2])"
        ),
        (
            "GIN 索引",
            "GIN indexes",
            """
            create table hub_trial (keys integer[]); create index on hub_trial using gin (keys); insert into hub_trial values (array[1, 2]);
            select 'ok' from hub_trial where keys @> array[1] and keys && array[2, 3]
            """
        ),
        ("行锁", "row locks", Table + "select 'ok' from hub_trial where id = 1 for update"),
        ("咨询锁", "advisory locks", "select 'ok' from (select pg_advisory_xact_lock(1, 1)) taken"),
        (
            "SHA-256 和随机 ID",
            "SHA-256 and random ids",
            "select 'ok' where encode(sha256(convert_to('', 'UTF8')), 'hex') like 'e3b0c442%' and gen_random_uuid() is not null"
        ),
        (
            "标准 SQL 函数",
            "functions in standard SQL",
            "create function hub_trial(word text) returns text language sql immutable return word; select hub_trial('ok')"
        ),
        (
            "视图上的触发器",
            "triggers on views",
            Table
                + """
                create view hub_trial_view as select name from hub_trial;
                create function hub_trial_add() returns trigger language plpgsql as $$ begin insert into hub_trial values (3, new.name, 0); return new; end $$;
                create trigger hub_trial_add instead of insert on hub_trial_view for each row execute function hub_trial_add();
                insert into hub_trial_view values ('ok'); select name from hub_trial where id = 3
                """
        ),
    ];

    /// <exception cref="DbException">The database does not answer.</exception>
    public static async Task<DatabaseInfo> FactsAsync(HubDatabase database, CancellationToken cancellation)
    {
        var schema = await database.HasTableAsync("schema_version", cancellation)
            ? await database.FirstAsync<long>(
                "select coalesce(max(version), 0) from schema_version",
                null,
                cancellation
            )
            : 0;
        var last =
            schema > 0
                ? await database.FirstAsync<long?>("select at from audit order by id desc limit 1", null, cancellation)
                : null;
        if (await database.HasTableAsync("trusted_time", cancellation))
        {
            var trusted = await database.FirstAsync<long?>("select at from trusted_time", null, cancellation);
            last = last > trusted ? trusted : last;
        }

        var version = await database.FirstAsync<string>(
            database.Product == "sqlite"
                ? "select 'SQLite ' || sqlite_version()"
                : "select split_part(version(), ' on ', 1)",
            null,
            cancellation
        );
        return new DatabaseInfo(
            version!,
            schema,
            (await DatabaseClock.CompareAsync(database, TimeProvider.System, cancellation)).Ahead,
            last is null ? null : DateTimeOffset.FromUnixTimeMilliseconds(last.Value)
        );
    }

    /// <param name="database">On SQLite an empty one.</param>
    /// <exception cref="DbException">The database does not answer.</exception>
    public static async Task<List<ProbedConstruct>> RunAsync(HubDatabase database, CancellationToken cancellation)
    {
        var onPostgres = database.Product != "sqlite";
        using var lease = await database.WriteAsync(cancellation);
        var trials = new List<ProbedConstruct>();
        foreach (var (zh, construct, sql) in (onPostgres ? Postgres : Sqlite).Concat(Shared))
        {
            trials.Add(new ProbedConstruct(zh, construct, await TryAsync(transaction => AskAsync(transaction, sql))));
        }

        trials.Add(
            new ProbedConstruct(
                "批量写入",
                "rows in bulk",
                await TryAsync(async transaction =>
                {
                    await AskAsync(transaction, Table);
                    await database.Bulk.WriteAsync(
                        lease.Connection,
                        transaction,
                        new BulkTable("hub_trial", "id, name, size"),
                        [
                            [3L, "ok", null],
                        ],
                        cancellation
                    );
                    return await AskAsync(transaction, "select name from hub_trial where id = 3");
                })
            )
        );

        const string WholeZh = "Hub 表结构的全部迁移",
            Whole = "every step of the hub's schema",
            Apart = "create schema hub_trial; set local search_path = hub_trial; select 'ok'";
        trials.Add(
            onPostgres && await TryAsync(transaction => AskAsync(transaction, Apart)) is { } refused
                ? new ProbedConstruct(WholeZh, Whole, refused, Skipped: true)
                : new ProbedConstruct(
                    WholeZh,
                    Whole,
                    await TryAsync(async transaction =>
                    {
                        string[] first = [onPostgres ? Apart : "select 1", Migrator.VersionTable, Migrator.FloorTable];
                        foreach (
                            var script in first.Concat(Migration.All.SelectMany(step => step.Scripts(database.Product)))
                        )
                        {
                            await lease.Connection.ExecuteAsync(
                                new CommandDefinition(
                                    script,
                                    new { UpgradeFrom = 0L },
                                    transaction,
                                    cancellationToken: cancellation
                                )
                            );
                        }

                        return "ok";
                    })
                )
        );
        return trials;

        Task<string?> AskAsync(DbTransaction transaction, string sql) =>
            lease.Connection.ExecuteScalarAsync<string?>(
                new CommandDefinition(sql, transaction: transaction, cancellationToken: cancellation)
            );

        async Task<string?> TryAsync(Func<DbTransaction, Task<string?>> attempt)
        {
            await using var transaction = await lease.Connection.BeginTransactionAsync(cancellation);
            try
            {
                return await attempt(transaction) is var answer && answer == "ok"
                    ? null
                    : answer ?? "the answer is wrong";
            }
            catch (DbException fault)
            {
                return fault.Message.Split('\n')[0];
            }
        }
    }
}
