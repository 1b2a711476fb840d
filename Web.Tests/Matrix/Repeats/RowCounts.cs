using System.Text.RegularExpressions;
using Platform.Storage;

namespace Web.Tests.Matrix;

/// <summary>How many rows each table has.</summary>
internal static class RowCounts
{
    /// <summary>The audit notes every attempt, and attendance every connection. The others are not written by the request.</summary>
    private const string LeftOut = "^(audit|attendance_mark|orleans|search_|copy_)";

    private static string[]? _tables;

    public static async Task<Dictionary<string, long>> ReadAsync(HubDatabase database)
    {
        _tables ??= await TablesAsync(database);
        var counts = string.Join(" union all ", _tables.Select(static it => $"select '{it}', count(*) from \"{it}\""));
        return (await database.Query<(string, long)>(Script.SqlOf(counts))).ToDictionary();
    }

    public static async Task<string[]> GrownSinceAsync(HubDatabase database, Dictionary<string, long> before) =>
        [.. (await ReadAsync(database)).Where(it => it.Value > before[it.Key]).Select(static it => it.Key)];

    private static async Task<string[]> TablesAsync(HubDatabase database)
    {
        var schema = await database.WriteAsync(
            (_, it) => Platform.Storage.Backups.Schema.ReadAsync(database, it),
            default
        );
        return [.. schema.Select(static it => it.Key).Where(static it => !Regex.IsMatch(it, LeftOut))];
    }
}
