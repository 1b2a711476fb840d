namespace Platform.Storage;

/// <summary>
/// A table whose rows must not tell in which order they came. A row's place in the file and, on PostgreSQL, its transaction
/// number both would. On SQLite, create such a table <c>without rowid</c>.
/// </summary>
/// <param name="Key">The columns of its primary key, whose values must not depend on that order either.</param>
public sealed record UnorderedTable(string Name, params string[] Key)
{
    public static readonly UnorderedTable Opinions = new("opinion", "gathering", "id");
    public static readonly UnorderedTable PostingConsents = new("posting_consent", "node", "version", "member");
    public static readonly UnorderedTable Reports = new("disclosure", "id");
    public static readonly UnorderedTable ReportKeys = new("disclosure_key", "disclosure", "member");
    public static readonly UnorderedTable ReportPictures = new("disclosure_picture", "id");

    /// <summary>
    /// Statements for one transaction that delete these rows and insert them again in the order of their key. All are deleted
    /// first, because a row that is replaced alone would get its old place back.
    /// </summary>
    public Sql[] Rewrite(HubDatabase database, Sql where)
    {
        var (table, key, copy) = (Sql.Names(Name), Sql.Names(Key), Sql.Names($"{Name}_copy"));
        if (database.Product != "sqlite")
        {
            Sql move = $"""
                with gone as (delete from {table} where {where} returning *)
                insert into {table} select * from gone order by {key}
                """;
            return [move];
        }

        Sql create = $"create temp table if not exists {copy} as select * from {table} where 0";
        Sql save = $"insert into {copy} select * from {table} where {where} order by {key}";
        Sql delete = $"delete from {table} where {where}";
        Sql insert = $"insert into {table} select * from {copy} order by {key}";
        Sql clear = $"delete from {copy}";
        return [create, save, delete, insert, clear];
    }
}
