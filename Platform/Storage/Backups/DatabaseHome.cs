using System.Security.Cryptography;
using System.Text;
using Platform.Storage.Sqlite;

namespace Platform.Storage.Backups;

/// <summary>Where a database lies. A copy has another home, and one that was only renamed keeps its own.</summary>
/// <param name="Machine">Empty where the system has no id, and for a database server.</param>
/// <param name="Name">The path of SQLite's folder, or the name of PostgreSQL's database.</param>
/// <param name="Number">The file's inode, or the database's oid.</param>
public sealed record DatabaseHome(string Machine, string Name, string Number)
{
    private const string MachineId = "/etc/machine-id";

    public string Text => $"{Machine}\n{Name}\n{Number}";

    public static async Task<DatabaseHome> From(HubDatabase database)
    {
        if (database.Product != "sqlite")
        {
            var (name, oid) = await database.First<(string, string)>(
                $"select cast(datname as text), cast(oid as text) from pg_database where datname = current_database()"
            );
            return new("", name, oid);
        }

        // machine-id(5) asks that the id itself not be passed on, and this goes into backups.
        var machine = File.Exists(MachineId) ? (await File.ReadAllTextAsync(MachineId)).Trim() : "";
        return new(
            machine.Length == 0
                ? ""
                : Convert.ToHexStringLower(HMACSHA256.HashData("hub home"u8, Encoding.UTF8.GetBytes(machine))),
            database.Folder,
            $"{UnixFile.From(Path.Combine(database.Folder, SqliteDatabase.FileName))?.Inode}"
        );
    }

    /// <param name="text">An earlier <see cref="Text"/>.</param>
    public bool Is(string text) =>
        text.Split('\n') is [var machine, var name, var number]
        && machine == Machine
        && (name == Name || (number == Number && number.Length > 0));
}
