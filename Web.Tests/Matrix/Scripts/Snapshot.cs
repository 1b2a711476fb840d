using System.Data.Common;
using System.Text.RegularExpressions;
using Dapper;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Puts a running hub's tables back as they were, which is far quicker than starting another hub.</summary>
internal sealed class Snapshot(HubDatabase database, string[] tables)
{
    /// <summary>Makes the hub read its organisations again.</summary>
    public const string NewTree = "update organisation_tree set version = version + 1";

    /// <summary>What only grows, and the counters by which the hub's caches notice a change.</summary>
    private const string LeftAlone =
        "^(audit|orleans|schema_|search_|setting_change|study_state|organisation_tree|rights_change|ended_session)";

    private readonly string _filledSql = string.Join(
        " union all ",
        tables.Select(static it => $"select '{it}' where exists (select 1 from \"{it}\")")
    );

    private IReadOnlyList<string> _copied = [];

    /// <summary>The columns of each table that is put back.</summary>
    public static async Task<IEnumerable<IGrouping<string, Platform.Storage.Backups.Column>>> TablesAsync(
        HubDatabase database
    ) =>
        (await database.WriteAsync((_, it) => Platform.Storage.Backups.Schema.ReadAsync(database, it), default)).Where(
            static it => !Regex.IsMatch(it.Key, LeftAlone)
        );

    public static async Task<Snapshot> TakeAsync(HubDatabase database)
    {
        var snapshot = new Snapshot(database, [.. (await TablesAsync(database)).Select(static it => it.Key)]);
        snapshot._copied = await snapshot.FilledAsync();
        await snapshot.RunAsync(
            string.Join(';', snapshot._copied.Select(static it => $"create table copy_{it} as select * from \"{it}\""))
        );
        return snapshot;
    }

    public async Task RestoreAsync()
    {
        try
        {
            await RewriteAsync();
        }
        catch (DbException)
        {
            // Work that outlives its request, such as packing a zip, has just written a row that refers to another.
            await RewriteAsync();
        }
    }

    private async Task RewriteAsync()
    {
        var deletes = (await FilledAsync()).Select(static it => $"delete from \"{it}\"");
        var keepIds = TestDatabase.OnPostgres ? "overriding system value" : "";
        var inserts = _copied.Select(it => $"insert into \"{it}\" {keepIds} select * from copy_{it}");
        await RunAsync($"{Together(deletes)}; {Together(inserts)}; {NewTree}");
    }

    /// <summary>Foreign keys are checked after the last of them, so their order does not matter.</summary>
    private static string Together(IEnumerable<string> statements) =>
        TestDatabase.OnPostgres
            ? $"with {string.Join(", ", statements.Select(static (it, nth) => $"s{nth} as ({it})"))} select 1"
            : $"pragma defer_foreign_keys = on; {string.Join(';', statements)}";

    private Task<IReadOnlyList<string>> FilledAsync() => database.Query<string>(Script.SqlOf(_filledSql));

    private Task<int> RunAsync(string sql) =>
        database.WriteAsync(
            (connection, transaction) => connection.ExecuteAsync(sql, transaction: transaction),
            default
        );
}
