using Microsoft.Data.Sqlite;
using Npgsql;

namespace Platform.Storage;

/// <summary>Bytes on a folder's disk, as <c>df</c> counts them: what the system keeps for itself is neither used nor free.</summary>
public sealed record DiskSpace(long Used, long Free, long Total)
{
    /// <summary>Null where it is unknown: on Windows, .NET takes drive letters but no <c>\\server\share</c>.</summary>
    public static DiskSpace? From(string folder)
    {
        try
        {
            var disk = new DriveInfo(Path.GetFullPath(folder));
            return new(disk.TotalSize - disk.TotalFreeSpace, disk.AvailableFreeSpace, disk.TotalSize);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    /// <summary>ENOSPC, Windows' ERROR_DISK_FULL, SQLITE_FULL, SQLITE_IOERR_SHMSIZE as a database is opened, or PostgreSQL's 53100.</summary>
    public static bool IsExhausted(Exception fault) =>
        fault is DiskFullException
        || fault.GetBaseException()
            is IOException { HResult: 28 or unchecked((int)0x80070070) }
                or SqliteException { SqliteErrorCode: 13 }
                or SqliteException { SqliteExtendedErrorCode: 4874 }
                or PostgresException { SqlState: PostgresErrorCodes.DiskFull };
}
