using Dapper;
using Microsoft.Data.Sqlite;
using Platform.Storage;
using SQLitePCL;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// Puts back a database that is too large for a <see cref="Snapshot"/>. Triggers note the statement that undoes each change.
/// </summary>
internal static class UndoLog
{
    /// <summary>Answers what undoes all changes from now on, as often as it is called.</summary>
    public static async Task<Func<Task>> StartAsync(HubDatabase database)
    {
        var triggers = (await Snapshot.TablesAsync(database)).Select(static it =>
            Triggers(it.Key, [.. it.Select(static column => $"\"{column.Name}\"")])
        );
        var counter = TestDatabase.OnPostgres ? "bigserial" : "integer";
        using var lease = await database.WriteAsync(default);
        await lease.Connection.ExecuteAsync(
            $"begin; create table undo_log (seq {counter} primary key, statement text); {string.Concat(triggers)} commit"
        );
        return () => UndoAsync(database);
    }

    private static string Triggers(string table, string[] columns)
    {
        var (quote, keepIds) = TestDatabase.OnPostgres ? ("quote_nullable", "overriding system value") : ("quote", "");
        var values = string.Join(" || ', ' || ", columns.Select(it => $"{quote}(old.{it})"));
        var equal = string.Join(
            " || ' and ' || ",
            columns.Select(it => $"'{it}' || coalesce(' = ' || nullif({quote}(new.{it}), 'NULL'), ' is null')")
        );
        var insert = Note(
            $"'insert into \"{table}\" ({string.Join(", ", columns)}) {keepIds} values (' || {values} || ') on conflict do nothing'"
        );
        var delete = Note($"'delete from \"{table}\" where ' || {equal}");
        return TestDatabase.OnPostgres
            ? $"""
                create function undo_{table}() returns trigger language plpgsql as $$ begin
                    if tg_op <> 'INSERT' then {insert} end if;
                    if tg_op <> 'DELETE' then {delete} end if;
                    return null;
                end $$;
                create trigger a_undo after insert or update or delete on "{table}" for each row execute function undo_{table}();
                """
            : $"""
                create trigger undo_insert_{table} after insert on "{table}" begin {delete} end;
                create trigger undo_update_{table} after update on "{table}" begin {insert} {delete} end;
                create trigger undo_delete_{table} after delete on "{table}" begin {insert} end;
                """;

        static string Note(string statement) => $"insert into undo_log (statement) values ({statement});";
    }

    /// <summary>No trigger fires meanwhile, and no foreign key is checked.</summary>
    private static async Task UndoAsync(HubDatabase database)
    {
        using var lease = await database.WriteAsync(default);
        await GuardAsync(false);
        await using (var transaction = await lease.Connection.BeginTransactionAsync())
        {
            var changes = await lease.Connection.QueryAsync<(long Seq, string Statement)>(
                "delete from undo_log returning seq, statement",
                transaction: transaction
            );
            foreach (var (_, statement) in changes.OrderByDescending(static it => it.Seq))
            {
                await lease.Connection.ExecuteAsync(statement, transaction: transaction);
            }

            await lease.Connection.ExecuteAsync(Snapshot.NewTree, transaction: transaction);
            await transaction.CommitAsync();
        }

        await GuardAsync(true);

        async Task GuardAsync(bool isOn)
        {
            if (lease.Connection is SqliteConnection sqlite)
            {
                raw.sqlite3_db_config(sqlite.Handle, raw.SQLITE_DBCONFIG_ENABLE_TRIGGER, isOn ? 1 : 0, out _);
                await sqlite.ExecuteAsync($"pragma foreign_keys = {isOn}");
            }
            else
            {
                await lease.Connection.ExecuteAsync($"set session_replication_role = {(isOn ? "origin" : "replica")}");
            }
        }
    }
}
