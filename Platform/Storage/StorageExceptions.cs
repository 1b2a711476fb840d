namespace Platform.Storage;

/// <summary>
/// The database cannot be reached or opened. The message is one plain line without a password or an address.
/// </summary>
public class DatabaseUnavailableException : Exception
{
    public DatabaseUnavailableException()
        : this("The database cannot be reached.") { }

    public DatabaseUnavailableException(string message)
        : base(message) { }

    public DatabaseUnavailableException(string message, Exception inner)
        : base(message, inner) { }
}

/// <summary>A write failed because the database's disk has no space left. Reads go on.</summary>
public sealed class DiskFullException(Exception inner)
    : System.Data.Common.DbException("The database's disk is full.", inner)
{
    public override bool IsTransient => true;
}

/// <summary>The database was written by a newer hub than this one; this one must not touch it.</summary>
public sealed class NewerSchemaException : Exception
{
    public NewerSchemaException()
        : this("The database was written by a newer hub.") { }

    public NewerSchemaException(string message)
        : base(message) { }

    public NewerSchemaException(string message, Exception inner)
        : base(message, inner) { }
}

/// <summary>A step of the upgrade would destroy something that is still running. Nothing was changed.</summary>
public sealed class UpgradeBlockedException(IEnumerable<string> obstacles)
    : Exception(
        $"The upgrade would lose the ballots of running votes: {string.Join("; ", obstacles)}. "
            + "Nothing was changed. Run the earlier release until they are closed, then upgrade."
    );

/// <summary>The data folder and the database do not belong together. The message is one plain line that says what to do.</summary>
public sealed class DataFolderException(string line) : DatabaseUnavailableException(line);
