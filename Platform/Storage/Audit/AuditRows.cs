using System.Data.Common;
using System.Security.Cryptography;
using Dapper;
using Platform.Storage.Journal;

namespace Platform.Storage.Audit;

/// <summary>Appends to the audit in a transaction that is not the journal's, such as an import's.</summary>
public static class AuditRows
{
    /// <summary>
    /// For the journal. The database links the rows into the chain: SQLite by the view's trigger, PostgreSQL all at
    /// once.
    /// </summary>
    public static readonly RowStatement Append = new(
        "insert into audit_entry (at, actor, action, subject, detail) values ($1, $2, $3, $4, $5)",
        "select audit_link($1, $2, $3, $4, $5)"
    );

    private const string AppendNamedSql =
        "insert into audit_entry (at, actor, action, subject, detail) values (@At, @Actor, @Action, @Subject, @Detail)";

    private const int SaltBytes = 16;

    private const string HoldSql = "update audit_head set id = id returning id, hash";

    private const string MoveSql = "update audit_head set id = @Id, hash = @Hash";

    private static readonly BulkTable Table = new(
        "audit",
        "id, at, actor, action, subject, detail, place, salt, digest, hash"
    )
    {
        MayRebuildIndexes = true,
    };

    /// <summary>
    /// Appends tens of thousands, as an import does: linked here, as the trigger links one. The caller says at which node
    /// each stands.
    /// </summary>
    public static async Task AppendAsync(
        HubDatabase database,
        DbConnection connection,
        DbTransaction transaction,
        IEnumerable<(AuditWrite Fact, string Place)> writes,
        CancellationToken cancellation
    )
    {
        CommandDefinition Command(string sql, object? parameters = null) =>
            new(sql, parameters, transaction, cancellationToken: cancellation);

        await database.OrderAsync(connection, transaction, cancellation);
        var (id, hash) = await connection.QuerySingleAsync<(long, string)>(Command(HoldSql));
        await database.Bulk.WriteAsync(connection, transaction, Table, writes.Select(Link), cancellation);
        await connection.ExecuteAsync(Command(MoveSql, new { Id = id, Hash = hash }));

        object?[] Link((AuditWrite Fact, string Place) entry)
        {
            var ((at, actor, action, subject, detail), place) = entry;
            var salt = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(SaltBytes));
            var digest = AuditHash.Digest(salt, actor, subject, detail);
            hash = AuditHash.Link(hash, ++id, at.Ms(), action, place, digest);
            return [id, at.Ms(), actor, action, subject, detail, place, salt, digest, hash];
        }
    }

    /// <summary>
    /// Appends last in the transaction: the chain is held from here to the commit. Other processes that change
    /// relations or append wait meanwhile.
    /// </summary>
    public static async Task AppendAsync(
        HubDatabase database,
        DbConnection connection,
        DbTransaction transaction,
        IEnumerable<AuditWrite> writes,
        CancellationToken cancellation
    )
    {
        await database.OrderAsync(connection, transaction, cancellation);
        foreach (var write in writes)
        {
            await connection.ExecuteAsync(
                new CommandDefinition(
                    AppendNamedSql,
                    new
                    {
                        At = write.At.Ms(),
                        write.Actor,
                        write.Action,
                        write.Subject,
                        write.Detail,
                    },
                    transaction,
                    cancellationToken: cancellation
                )
            );
        }
    }

    /// <summary>For a restore, which loads the entries as they were.</summary>
    public static Sql MoveHead(long position, string hash) => $"update audit_head set id = {position}, hash = {hash}";
}
