using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;

namespace Platform.Storage;

/// <summary>The only way an exception gets into the log.</summary>
public static partial class FaultLogging
{
    private static readonly ConditionalWeakTable<ILogger, FaultRepeats> Repeats = [];

    /// <summary>For all loggers together: every job and every route meets the same outage.</summary>
    private static readonly FaultRepeats Outages = new(TimeProvider.System);

    /// <summary>Logs a <see cref="FaultReport"/>, at most once a minute for the same fault.</summary>
    /// <param name="doing">What failed, such as "Closing a month". It must hold no personal data.</param>
    /// <param name="level">A warning suits work that is retried by itself.</param>
    /// <returns>The id that finds the entry. It may be shown to anybody.</returns>
    public static string Fault(this ILogger log, Exception exception, string doing, LogLevel level = LogLevel.Error)
    {
        var report = FaultReport.From(exception);
        var repeats = report.IsOutage
            ? Outages
            : Repeats.GetValue(log, static _ => new FaultRepeats(TimeProvider.System));
        if (log.IsEnabled(level) && repeats.ShouldLog(report.Id, out var count))
        {
            Write(log, level, doing, report.Id, count, report.Text);
        }

        return report.Id;
    }

    [LoggerMessage(EventId = 100, Message = "{Doing} failed (fault {FaultId}, occurrence {Count}): {Fault}")]
    private static partial void Write(
        ILogger log,
        LogLevel level,
        string doing,
        string faultId,
        long count,
        string fault
    );
}
