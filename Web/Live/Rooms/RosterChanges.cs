using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// Keeps the latest change of each member's line in a room's roster (attendance list), in order of version. An
/// officer's connection remembers the last version that it was sent and gets everything newer, however long it was
/// busy. Not thread-safe: the lock of its <see cref="RelayRoom"/> guards it.
/// </summary>
public sealed class RosterChanges
{
    /// <summary>The most lines in one event.</summary>
    public const int MaxLines = 200;

    private readonly Dictionary<string, LinkedListNode<(long Version, RosterStatus Line)>> _byMember = new(
        StringComparer.Ordinal
    );
    private readonly LinkedList<(long Version, RosterStatus Line)> _ordered = new();

    public long Version { get; private set; }

    public void Add(RosterStatus line)
    {
        if (_byMember.Remove(line.Line.Member, out var old))
        {
            _ordered.Remove(old);
        }

        _byMember[line.Line.Member] = _ordered.AddLast((++Version, line));
    }

    /// <summary>What changed after <paramref name="version"/>, oldest first, and the version reached with it.</summary>
    public (RosterStatus[] Lines, long Version) After(long version)
    {
        var from = _ordered.Last;
        while (from?.Previous is { } previous && previous.Value.Version > version)
        {
            from = previous;
        }

        if (from is null || from.Value.Version <= version)
        {
            return ([], Version);
        }

        var lines = new List<RosterStatus>();
        var reached = version;
        for (var node = from; node is not null && lines.Count < MaxLines; node = node.Next)
        {
            lines.Add(node.Value.Line);
            reached = node.Value.Version;
        }

        return ([.. lines], reached);
    }

    /// <summary>Forgets the lines when nobody watches. The version keeps counting.</summary>
    public void Clear()
    {
        _byMember.Clear();
        _ordered.Clear();
    }
}
