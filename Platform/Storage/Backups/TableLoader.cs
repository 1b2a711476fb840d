using System.Data;
using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;
using NpgsqlTypes;

namespace Platform.Storage.Backups;

/// <summary>
/// Puts rows into tables exactly as they were. Triggers and foreign keys are set aside meanwhile, so the order of tables does not
/// matter and nothing happens a second time. It needs no more rights than migrations do.
/// </summary>
public abstract class TableLoader(DbTransaction transaction)
{
    private string[] _putBack = [];

    protected DbTransaction Transaction => transaction;

    /// <summary>Rows of two statements: one takes something away, the other puts it back.</summary>
    protected abstract string AsideSql { get; }

    public static async Task<TableLoader> BeginAsync(HubDatabase database, DbTransaction transaction)
    {
        TableLoader loader =
            database.Product == "sqlite" ? new SqliteLoader(transaction) : new PostgresLoader(transaction);
        var aside = (
            await transaction.Connection!.QueryAsync<(string Take, string PutBack)>(
                loader.AsideSql,
                transaction: transaction
            )
        ).AsList();
        await loader.RunAsync(aside.Select(static it => it.Take));
        loader._putBack = [.. aside.Select(static it => it.PutBack)];
        return loader;
    }

    public abstract Task LoadAsync(
        IReadOnlyList<Column> columns,
        IEnumerable<object?[]> rows,
        CancellationToken cancellation
    );

    /// <summary>Puts back what was set aside; throws if a row names one that is not there.</summary>
    public virtual Task EndAsync() => RunAsync(_putBack);

    protected async Task RunAsync(IEnumerable<string> statements)
    {
        foreach (var statement in statements)
        {
            await transaction.Connection!.ExecuteAsync(
                statement,
                transaction: transaction,
                commandTimeout: 0,
                commandType: CommandType.Text
            );
        }
    }

    protected static Sql Into(IReadOnlyList<Column> columns) =>
        $"{Sql.Names(columns[0].Table)} ({Sql.Names(columns.Select(static column => column.Name))})";

    /// <summary>
    /// Foreign keys are switched off by whoever opens the connection: within a transaction that has no effect.
    /// </summary>
    private sealed class SqliteLoader(DbTransaction transaction) : TableLoader(transaction)
    {
        protected override string AsideSql =>
            "select 'drop trigger ' || name, sql from sqlite_master where type = 'trigger' order by rowid";

        public override async Task LoadAsync(
            IReadOnlyList<Column> columns,
            IEnumerable<object?[]> rows,
            CancellationToken cancellation
        )
        {
            var marks = columns.Skip(1).Aggregate((Sql)$"{0}", static (before, _) => $"{before}, {0}");
            Sql insert = $"insert into {Into(columns)} values ({marks})";
            await using var command = new SqliteCommand(
                insert.Shape.Named,
                (SqliteConnection)Transaction.Connection!,
                (SqliteTransaction)Transaction
            );
            command.Parameters.AddRange(
                columns.Select(static (_, nth) => new SqliteParameter { ParameterName = $"@p{nth + 1}" })
            );
            foreach (var row in rows)
            {
                for (var i = 0; i < row.Length; i++)
                {
                    command.Parameters[i].Value = row[i] ?? DBNull.Value;
                }

                await command.ExecuteNonQueryAsync(cancellation);
            }
        }

        public override async Task EndAsync()
        {
            await base.EndAsync();
            if (await Transaction.RowsAsync("pragma_foreign_key_check") > 0)
            {
                throw new BackupException(
                    BackupFault.File,
                    "rows in the backup name others that are not in it; nothing was restored"
                );
            }
        }
    }

    private sealed class PostgresLoader(DbTransaction transaction) : TableLoader(transaction)
    {
        // Numbers that the server gives out go on behind those that were loaded.
        private const string SequencesSql = """
            select format('select setval(%L, max(%I)) from %I', pg_get_serial_sequence(quote_ident(table_name), column_name), column_name, table_name)
            from information_schema.columns where table_schema = current_schema() and is_identity = 'YES'
            """;

        protected override string AsideSql =>
            """
                select format('alter table %s drop constraint %I', conrelid::regclass, conname),
                    format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
                from pg_constraint where contype = 'f' and connamespace = current_schema()::regnamespace
                union all
                select format('alter table %I disable trigger user', relname), format('alter table %I enable trigger user', relname)
                from pg_class where relkind = 'r' and relhastriggers and relnamespace = current_schema()::regnamespace
                union all
                select format('alter table %I disable trigger %I', relname, tgname), format('alter table %I enable always trigger %I', relname, tgname)
                from pg_trigger join pg_class c on c.oid = tgrelid where tgenabled = 'A' and relnamespace = current_schema()::regnamespace
                """;

        public override async Task LoadAsync(
            IReadOnlyList<Column> columns,
            IEnumerable<object?[]> rows,
            CancellationToken cancellation
        )
        {
            Sql copy = $"copy {Into(columns)} from stdin (format binary)";
            await using var writer = await ((NpgsqlConnection)Transaction.Connection!).BeginBinaryImportAsync(
                copy.Shape.Named,
                cancellation
            );
            writer.Timeout = TimeSpan.FromHours(1);
            foreach (var row in rows)
            {
                await writer.StartRowAsync(cancellation);
                for (var i = 0; i < row.Length; i++)
                {
                    await (
                        row[i] switch
                        {
                            null => writer.WriteNullAsync(cancellation),
                            // SQLite takes a zero character, PostgreSQL does not.
                            string text => writer.WriteAsync(
                                text.Replace('\0', '\uFFFD'),
                                columns[i].Type,
                                cancellation
                            ),
                            long number when columns[i].Type == "boolean" => writer.WriteAsync(
                                number != 0,
                                NpgsqlDbType.Boolean,
                                cancellation
                            ),
                            var other => writer.WriteAsync(other, columns[i].Type, cancellation),
                        }
                    );
                }
            }

            await writer.CompleteAsync(cancellation);
        }

        public override async Task EndAsync()
        {
            await RunAsync([
                "analyze",
                .. await Transaction.Connection!.QueryAsync<string>(SequencesSql, transaction: Transaction),
            ]);
            await base.EndAsync();
        }
    }
}
