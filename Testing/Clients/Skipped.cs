namespace Testing;

/// <summary>
/// The seqs that a client has passed over. They tell a message that comes late from one that comes twice.
/// </summary>
public sealed class Skipped
{
    private readonly List<(long First, long Last)> _runs = [];

    /// <summary>The lowest of them, or <see cref="long.MaxValue"/>. Other threads may read it.</summary>
    public long Lowest { get; private set; } = long.MaxValue;

    /// <summary>Notes a run above all earlier ones; an empty run changes nothing.</summary>
    public void Add(long first, long last)
    {
        if (first <= last)
        {
            _runs.Add((first, last));
            Lowest = _runs[0].First;
        }
    }

    /// <summary>These have come after all; false if they are not missing.</summary>
    public bool Remove(long first, long last)
    {
        for (var i = 0; i < _runs.Count; i++)
        {
            var run = _runs[i];
            if (run.First <= first && last <= run.Last)
            {
                _runs.RemoveAt(i);
                if (last < run.Last)
                {
                    _runs.Insert(i, (last + 1, run.Last));
                }

                if (run.First < first)
                {
                    _runs.Insert(i, (run.First, first - 1));
                }

                Lowest = _runs.Count > 0 ? _runs[0].First : long.MaxValue;
                return true;
            }
        }

        return false;
    }
}
