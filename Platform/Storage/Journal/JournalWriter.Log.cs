using Microsoft.Extensions.Logging;

namespace Platform.Storage.Journal;

internal static partial class JournalWriterLog
{
    [LoggerMessage(101, LogLevel.Error, "Database away (fault {FaultId}): facts are refused until it is back")]
    public static partial void DatabaseAway(this ILogger log, string faultId);

    [LoggerMessage(103, LogLevel.Information, "Database back: facts are taken again")]
    public static partial void DatabaseBack(this ILogger log);
}
