using System.Data.Common;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Platform.Storage;

public abstract partial class HubDatabase
{
    private readonly FaultRepeats _fullDisk = new(TimeProvider.System);

    /// <summary>Where a full disk is reported. The process's journal sets it.</summary>
    internal ILogger Log { private get; set; } = NullLogger.Instance;

    /// <summary>Whose disk holds the database, for the log.</summary>
    private protected abstract string Place { get; }

    /// <summary>For what a read notes on the side, such as when a token was used. On a full disk it is left out.</summary>
    public async Task ExecuteUnlessFull(Sql sql, CancellationToken cancellation = default)
    {
        try
        {
            await Execute(sql, cancellation);
        }
        catch (DiskFullException)
        {
            // It is in the log, and the read goes on.
        }
    }

    /// <summary>Whether the database has failed for lack of space. If so, the log says it, once a minute.</summary>
    internal bool NoteIfFull(Exception fault)
    {
        var isFull = fault is DbException && IsFull(fault);
        if (isFull && _fullDisk.ShouldLog(Place, out _))
        {
            DiskIsFull(Log, Place);
        }

        return isFull;
    }

    private protected virtual bool IsFull(Exception fault) => DiskSpace.IsExhausted(fault);

    private async Task<T> NamingFullDisk<T>(Task<T> work)
    {
        try
        {
            return await work;
        }
        catch (DbException fault) when (fault is not DiskFullException && NoteIfFull(fault))
        {
            throw new DiskFullException(fault);
        }
    }

    [LoggerMessage(104, LogLevel.Error, "The disk of {Place} is full: nothing is saved until it has space again")]
    private static partial void DiskIsFull(ILogger log, string place);
}
