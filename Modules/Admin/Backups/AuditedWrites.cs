using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <summary>For commands that run without a hub, and so without its journal.</summary>
internal static class AuditedWrites
{
    /// <summary>Runs the statements and adds the fact to the audit, in one transaction.</summary>
    public static Task WriteAudited(
        this HubDatabase database,
        AuditWrite write,
        Sql[] statements,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                foreach (var statement in statements)
                {
                    await transaction.Execute(statement);
                }

                await AuditRows.AppendAsync(database, connection, transaction, [write], cancellation);
                return true;
            },
            cancellation
        );
}
