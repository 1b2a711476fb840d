namespace Platform.Storage.Postgres;

/// <summary>Holds back the queries that this thread starts until it is disposed of. Nothing may block on them meanwhile.</summary>
internal sealed class ReadRound(bool isFirst) : IDisposable
{
    private static readonly ThreadLocal<ReadRound?> Current = new();

    private readonly List<PendingRead> _reads = [];
    private PostgresReader? _reader;

    /// <summary>Null within another round, which then takes the queries.</summary>
    /// <param name="isFirst">False for the queries that follow from answers.</param>
    public static ReadRound? Open(bool isFirst) => Current.Value is null ? Current.Value = new(isFirst) : null;

    public static bool TryJoin(PostgresReader reader, PendingRead read)
    {
        if (Current.Value is not { } round || (round._reader ??= reader) != reader)
        {
            return false;
        }

        round._reads.Add(read);
        return true;
    }

    public void Dispose()
    {
        Current.Value = null;
        _ = _reader?.AnswerAsync(_reads, isFirst);
    }
}
