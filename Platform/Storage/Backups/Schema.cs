using System.Data.Common;
using Dapper;

namespace Platform.Storage.Backups;

/// <param name="Type">As the product calls it.</param>
/// <param name="NotNull">It takes no null.</param>
/// <param name="Fills">It has a value where an insert names none.</param>
[method: ExplicitConstructor]
public sealed record Column(string Table, string Name, string Type, bool NotNull, bool Fills);

/// <summary>Asks the database itself what it holds, so that a new table needs no entry in any list.</summary>
public static class Schema
{
    private const string SqliteSql = """
        select t.name as "table", c.name, lower(c.type) as type, c."notnull" as not_null, c.dflt_value is not null as fills
        from pragma_table_list t, pragma_table_info(t.name) c
        where t.schema = 'main' and t.type = 'table' and substr(t.name, 1, 7) <> 'sqlite_' order by t.name, c.cid
        """;

    // Unlogged tables hold what must be in no copy.
    private const string PostgresSql = """
        select t.relname::text as "table", c.attname::text as name, coalesce(nullif(y.typbasetype, 0), y.oid)::regtype::text as type,
            c.attnotnull::int::bigint as not_null, (c.atthasdef or c.attidentity <> '')::int::bigint as fills
        from pg_class t join pg_attribute c on c.attrelid = t.oid join pg_type y on y.oid = c.atttypid
        where t.relnamespace = current_schema()::regnamespace and t.relkind = 'r' and t.relpersistence = 'p'
            and c.attnum > 0 and not c.attisdropped and c.attgenerated = ''
        order by t.relname, c.attnum
        """;

    /// <summary>The columns of every ordinary table, by table.</summary>
    public static async Task<ILookup<string, Column>> ReadAsync(HubDatabase database, DbTransaction transaction) =>
        (
            await transaction.Connection!.QueryAsync<Column>(
                database.Product == "sqlite" ? SqliteSql : PostgresSql,
                transaction: transaction
            )
        ).ToLookup(static column => column.Table);

    /// <summary>
    /// Runs a statement that may go through a whole table, and answers the number that it reads, if any.
    /// </summary>
    public static Task<long> Long(this DbTransaction transaction, Sql sql)
    {
        var (text, values) = sql.Read();
        return transaction.Connection!.ExecuteScalarAsync<long>(text, values, transaction, commandTimeout: 0);
    }

    public static async Task<long> RowsAsync(this DbTransaction transaction, string table)
    {
        Sql count = $"select count(*) from {Sql.Names(table)}";
        return await transaction.Long(count);
    }
}
