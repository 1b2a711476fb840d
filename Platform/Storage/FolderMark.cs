using System.Security.Cryptography;
using System.Text;
using Npgsql;
using Platform.Storage.Sqlite;

namespace Platform.Storage;

/// <summary>
/// The file <c>hub.id</c>, which names the database that a data folder belongs to. With it, a database that is lost or swapped
/// is not taken for a new hub's.
/// </summary>
public static class FolderMark
{
    public const string FileName = "hub.id";

    private const string Sqlite = "sqlite",
        Postgres = "postgres";

    private const string WayBack =
        "Put the database back, or restore a backup into a new folder with hub restore. To begin an empty hub, choose another --data";

    /// <summary>Marks the folder for the hub that is about to serve it.</summary>
    /// <exception cref="DataFolderException">Its uploads belong to another hub's database.</exception>
    public static async Task PutAsync(StorageOptions options, string hub, CancellationToken cancellation)
    {
        var mark = options.Postgres is { Length: > 0 } server ? $"{Postgres} {NameOf(server)}" : $"{Sqlite} {hub}";
        var found = Read(options.Data);
        if (found == mark)
        {
            return;
        }

        var wasSqlite = found?.StartsWith(Sqlite, StringComparison.Ordinal) == true;
        if (wasSqlite && options.Postgres is not { Length: > 0 } && HasFiles(options.Data, "media"))
        {
            throw new DataFolderException(
                $"the {SqliteDatabase.FileName} in {options.Data} is another hub's than the one whose uploads lie there. Put the right one back. If you have moved it here with its media, delete {FileName}"
            );
        }

        using var text = new MemoryStream(Encoding.UTF8.GetBytes($"{mark}\n"));
        await PrivateFiles.ReplaceAsync(Path.Combine(options.Data, FileName), text, cancellation);
    }

    /// <summary>Called by a restore. The next start writes a new mark.</summary>
    public static void Remove(string folder)
    {
        if (Read(folder) is not null)
        {
            File.Delete(Path.Combine(folder, FileName));
        }
    }

    /// <summary>For a database that is missing or has no tables.</summary>
    /// <exception cref="DataFolderException">The folder shows that a hub has had data in it.</exception>
    public static void RefuseNewDatabase(StorageOptions options)
    {
        var (folder, found) = (options.Data, Read(options.Data));
        if (options.Postgres is { Length: > 0 } server)
        {
            if (found == $"{Postgres} {NameOf(server)}")
            {
                throw new DataFolderException(
                    $"the PostgreSQL database is empty, but a hub has run on it with the folder {folder}. Check that the server has its volume, or fill it with hub restore. To begin an empty hub, delete {FileName} in that folder"
                );
            }

            return;
        }

        if (found?.StartsWith(Postgres, StringComparison.Ordinal) == true)
        {
            throw new DataFolderException(
                $"the folder {folder} belongs to a hub on PostgreSQL. Give its --database or HUB__Database. To begin an empty hub on SQLite, choose another --data"
            );
        }

        var trace =
            HasFiles(folder, "media") ? "uploads"
            : HasFiles(folder, "daily-backups") ? "backups"
            : found is null ? null
            : FileName;
        if (trace is not null)
        {
            throw new DataFolderException(
                $"{SqliteDatabase.FileName} is missing or empty, but the folder {folder} has a hub's {trace}. Nothing was changed. {WayBack}"
            );
        }
    }

    private static string? Read(string folder) =>
        Path.Combine(folder, FileName) is var path && File.Exists(path) ? File.ReadAllText(path).Trim() : null;

    private static bool HasFiles(string folder, string name) =>
        Path.Combine(folder, name) is var path
        && Directory.Exists(path)
        && Directory.EnumerateFiles(path, "*", SearchOption.AllDirectories).Any();

    private static string NameOf(string connection)
    {
        var server = new NpgsqlConnectionStringBuilder(connection);
        var name = $"{server.Host}:{server.Port}/{server.Database}/{server.SearchPath}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)))[..16];
    }
}
