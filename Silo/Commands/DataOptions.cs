using System.CommandLine;
using Platform.Storage;

namespace Silo.Commands;

/// <summary>Where the data stands: the options that every command with a database shares.</summary>
internal static class DataOptions
{
    private const string LockName = "hub.lock";

    public static Option<string> Data() =>
        new("--data")
        {
            Description = "folder of the SQLite database, pictures and files of the hub's own",
            DefaultValueFactory = static _ => "data",
            HelpName = "DIR",
        };

    public static Option<string?> Database() =>
        new("--database")
        {
            Description =
                "PostgreSQL connection string; without it SQLite in --data. As HUB__Database its password stays out of the process list",
            HelpName = "CONN",
        };

    /// <summary>
    /// Makes the folder where it is missing, and finds out whether it can be written before anything depends on it.
    /// </summary>
    /// <exception cref="CommandException">It cannot be.</exception>
    public static string Writable(string folder)
    {
        try
        {
            var full = PrivateFiles.CreateData(folder);
            var probe = Path.Combine(full, $".probe-{Guid.NewGuid():N}");
            File.WriteAllBytes(probe, []);
            File.Delete(probe);
            return full;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandException(
                ExitCode.DataFolder,
                $"the data folder {folder} cannot be written by the user {Environment.UserName}; see that it and all in it belong to the hub's user",
                fault
            );
        }
    }

    /// <summary>Keeps the folder for this process; the system lets go of it however the process ends.</summary>
    /// <exception cref="CommandException">Another hub runs on it.</exception>
    public static FileStream Hold(string folder)
    {
        try
        {
            return new FileStream(
                Path.Combine(folder, LockName),
                FileMode.OpenOrCreate,
                FileAccess.ReadWrite,
                FileShare.None
            );
        }
        catch (IOException fault)
        {
            throw new CommandException(ExitCode.DataInUse, $"another hub runs on the data folder {folder}", fault);
        }
    }

    /// <summary>For commands that only make sense where there is a database: they make none.</summary>
    /// <exception cref="CommandException">There is none.</exception>
    public static StorageOptions Existing(string folder, string? database)
    {
        var storage = Storage(folder, database);
        return HubDatabase.MayExist(storage)
            ? storage
            : throw new CommandException(ExitCode.DatabaseAway, $"there is no database in the folder {folder}");
    }

    public static StorageOptions Storage(string folder, string? database) =>
        new() { Data = folder, Postgres = string.IsNullOrWhiteSpace(database) ? null : database };
}
