using System.CommandLine;
using Npgsql;

namespace Bench;

/// <summary>Options that several scenarios share.</summary>
internal static class Shared
{
    public static Option<string?> Json() =>
        Text("--json", "writes the figures to this file")
            .Requiring(IsWritable, "a file that you may write, in a folder that exists");

    public static Option<string?> Hub() => Build("--hub", "Silo.dll to start; default the one built beside this tool");

    public static Option<string?> Build(string name, string description) =>
        Text(name, description).Requiring(File.Exists, "a file that exists");

    public static Option<string?> Database(string description) =>
        Text("--database", description)
            .Requiring(
                static text => new NpgsqlConnectionStringBuilder(text).Host is not null,
                "a connection string such as Host=localhost;Database=bench;Username=hub"
            );

    public static Option<string?> Server() =>
        Database("connection string of a PostgreSQL user who may create databases; default SQLite");

    public static Option<int> Years() =>
        Number("--years", Past.PastHub.UsualYears, "the hub's age; the first run of a day makes such a hub");

    public static Option<int> Number(string name, int standard, string description) =>
        new(name) { Description = description, DefaultValueFactory = _ => standard };

    public static Option<string?> Text(string name, string description) => new(name) { Description = description };

    /// <summary>Leaves an existing file as it is, and no new one behind.</summary>
    private static bool IsWritable(string file)
    {
        try
        {
            var (mode, options) = File.Exists(file)
                ? (FileMode.Open, FileOptions.None)
                : (FileMode.CreateNew, FileOptions.DeleteOnClose);
            new FileStream(file, mode, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0, options).Dispose();
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Refuses a value before the run begins, which may take a quarter of an hour.</summary>
    private static Option<string?> Requiring(this Option<string?> option, Func<string, bool> isValid, string what)
    {
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: var value }] && !Holds(value))
            {
                result.AddError($"{option.Name} must be {what}.");
            }
        });
        return option;

        bool Holds(string value)
        {
            try
            {
                return isValid(value);
            }
            catch (ArgumentException)
            {
                return false;
            }
        }
    }
}
