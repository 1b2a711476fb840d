using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace Platform.Storage.Journal;

/// <summary>
/// Meter <c>hub.storage</c>: what the journal does, for operators. Activities of the same name are its transactions.
/// </summary>
public static class JournalMetrics
{
    public const string Name = "hub.storage";
    public const string DurationName = "hub.journal.duration";
    public const string QueueName = "hub.journal.queue";

    public static readonly ActivitySource Source = new(Name);
    private static readonly Meter Meter = new(Name);

    private static readonly Counter<long> Entries = Meter.CreateCounter<long>(
        "hub.journal.entries",
        description: "Entries written: of gatherings, consultations and ledgers"
    );
    private static readonly Histogram<int> Batches = Meter.CreateHistogram<int>(
        "hub.journal.group",
        "{batch}",
        "Batches in one transaction"
    );
    private static readonly Histogram<double> Duration = Meter.CreateHistogram<double>(
        DurationName,
        "ms",
        "One transaction, commit included"
    );
    private static readonly Histogram<double> Waited = Meter.CreateHistogram<double>(
        "hub.journal.wait",
        "ms",
        "How long the oldest batch of a transaction waited for it"
    );
    private static readonly Counter<long> Refusals = Meter.CreateCounter<long>(
        "hub.journal.refused",
        "{batch}",
        "Batches refused because the queue is full or the database away"
    );
    private static readonly UpDownCounter<long> Queue = Meter.CreateUpDownCounter<long>(
        QueueName,
        "{batch}",
        "Batches that wait now"
    );

    /// <summary>A transaction belongs to the trace of its first batch; those of the others are linked.</summary>
    internal static Activity? Commit(List<Pending> group) =>
        !Source.HasListeners()
            ? null
            : Source.StartActivity(
                "commit",
                ActivityKind.Internal,
                group[0].Trace ?? default,
                [new("batches", group.Count)],
                group
                    .Skip(1)
                    .Where(static p => p.Trace is not null)
                    .Select(static p => new ActivityLink(p.Trace!.Value))
            );

    internal static void Refused(int batches) => Refusals.Add(batches);

    internal static void Queued(int change) => Queue.Add(change);

    internal static void Record(ReadOnlySpan<WriteBatch> batches, TimeSpan waited, TimeSpan duration)
    {
        Batches.Record(batches.Length);
        Waited.Record(waited.TotalMilliseconds);
        Duration.Record(duration.TotalMilliseconds);
        var entries = 0;
        foreach (var batch in batches)
        {
            entries += batch.Growth;
        }

        Entries.Add(entries);
    }
}
