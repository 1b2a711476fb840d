using Platform.Storage;
using Platform.Storage.Migrations;

namespace Testing;

/// <summary>Runs a migration that repairs data once more, on rows that a test has put into an earlier release's form.</summary>
public static class Repairs
{
    /// <param name="ending">Of the migration's name, without its number.</param>
    public static async Task RunAsync(HubDatabase database, string ending)
    {
        var text = Migration.All.Single(it => it.Name.EndsWith(ending, StringComparison.Ordinal)).Shared;
        var sql = new Sql(text.Length, 0);
        sql.AppendLiteral(text);
        await database.Execute(sql);
    }
}
