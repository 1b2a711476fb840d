using Platform.Storage;

namespace Testing;

/// <summary>
/// Empty databases with the current schema. Copying is much faster than migrating, so each process migrates once.
/// </summary>
public static class Migrated
{
    private const string FileName = Platform.Storage.Sqlite.SqliteDatabase.FileName;

    private static readonly Lazy<Task<string>> Template = new(static async () =>
    {
        var server = await PostgresServer.SharedAsync();
        var template = await server.CreateDatabaseAsync();
        await (await HubDatabase.OpenAsync(new StorageOptions { Postgres = template })).DisposeAsync();
        AppDomain.CurrentDomain.ProcessExit += (_, _) => server.DropDatabaseAsync(template).Wait();
        return template;
    });

    private static readonly Lazy<Task<byte[]>> Image = new(static async () =>
    {
        var folder = Directory.CreateTempSubdirectory("hub-schema-").FullName;
        await (await HubDatabase.OpenAsync(new StorageOptions { Data = folder })).DisposeAsync();
        var image = await File.ReadAllBytesAsync(Path.Combine(folder, FileName));
        Directory.Delete(folder, recursive: true);
        return image;
    });

    /// <summary>Creates a database on the shared server and returns its connection string.</summary>
    public static async Task<string> PostgresAsync() =>
        await (await PostgresServer.SharedAsync()).CreateDatabaseAsync(await Template.Value);

    /// <summary>Creates a database in <paramref name="folder"/> and returns the folder.</summary>
    public static async Task<string> SqliteAsync(string folder)
    {
        await using var file = new FileStream(
            Path.Combine(PrivateFiles.CreateData(folder), FileName),
            PrivateFiles.New()
        );
        await file.WriteAsync(await Image.Value);
        return folder;
    }
}
