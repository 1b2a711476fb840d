namespace Platform.Http;

/// <summary>
/// The memory that all tools of a node share. A container that exceeds its limit is killed whole, with its meetings, so a
/// tool waits while there is no room, and the largest is ended when together they outgrow it.
/// </summary>
/// <param name="budget">Bytes that the tools may have now.</param>
internal sealed class ToolMemory(Func<long> budget)
{
    internal const long MaxPerTool = 1536L << 20;

    /// <summary>What a tool is expected to take. One tool may always have it.</summary>
    internal const long Expected = 384L << 20;

    private readonly Dictionary<object, long> _used = [];

    public static ToolMemory OfNode { get; } = new(Spare);

    /// <summary>False while the run has to wait for others.</summary>
    public bool TryAdmit(object run)
    {
        lock (_used)
        {
            var promised = _used.Values.Sum(static used => Math.Max(used, Expected));
            return (_used.Count == 0 || promised + Expected <= budget()) && _used.TryAdd(run, 0);
        }
    }

    /// <summary>Notes what the run uses now. False if it has to end.</summary>
    public bool Allows(object run, long bytes)
    {
        lock (_used)
        {
            _used[run] = bytes;
            return bytes <= MaxPerTool
                && (bytes < _used.Values.Max() || _used.Values.Sum() <= Math.Max(budget(), Expected));
        }
    }

    public void Release(object run)
    {
        lock (_used)
        {
            _used.Remove(run);
        }
    }

    // The runtime's threshold is 90 % of the cgroup's limit, or else of the machine's memory.
    private static long Spare() =>
        (GC.GetGCMemoryInfo().HighMemoryLoadThresholdBytes / 10 * 9) - Environment.WorkingSet;
}
