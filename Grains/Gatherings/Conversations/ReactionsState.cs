namespace Grains.Gatherings;

/// <summary>
/// The in-memory emoji reactions of a meeting or chat. The database has one row for each message, member and emoji.
/// Clients get only totals, in at most one log entry a second, so a thousand likes cost one entry and a replay gives
/// the same counts. Reactions earn no points.
/// </summary>
public sealed class ReactionsState
{
    private const int MaxOwnReactions = 300;

    private static readonly string[] AllEmoji = [.. RoomLimits.Emoji, RoomLimits.Received];
    private readonly Dictionary<string, HashSet<(long Seq, string Emoji)>> _byMember = [];
    private readonly Dictionary<(long Seq, string Emoji), HashSet<string>> _reactors = [];
    private readonly Dictionary<(long Seq, string Emoji), int> _loggedCounts = [];
    private readonly HashSet<(long Seq, string Emoji)> _pending = [];

    /// <summary>Loads the stored reactions. A total that differs from the one in the log becomes pending.</summary>
    public void Load(IReadOnlyList<ReactionWrite> stored)
    {
        foreach (var write in stored)
        {
            Put(write.Seq, write.Emoji, write.Member);
        }

        foreach (var key in _reactors.Keys.Union(_loggedCounts.Keys))
        {
            if (Count(key) != _loggedCounts.GetValueOrDefault(key))
            {
                _pending.Add(key);
            }
        }
    }

    /// <summary>The sequence numbers of the messages whose totals are in the log.</summary>
    public IEnumerable<long> LoggedSeqs => _loggedCounts.Keys.Select(static key => key.Seq).Distinct();

    /// <summary>Loads reactions to messages older than the replayed log. Their totals are already logged.</summary>
    public void LoadOlder(IReadOnlyList<ReactionWrite> stored)
    {
        foreach (var write in stored)
        {
            Put(write.Seq, write.Emoji, write.Member);
            _loggedCounts[(write.Seq, write.Emoji)] = Count((write.Seq, write.Emoji));
        }
    }

    /// <summary>Applies a log entry of totals.</summary>
    public void Apply(Entry entry)
    {
        foreach (var counter in entry.Counters ?? [])
        {
            _loggedCounts[(counter.Seq, counter.Emoji)] = counter.Count;
        }
    }

    /// <summary>Adds or removes a reaction. Returns false if nothing changed, as on a retry.</summary>
    public bool Set(long seq, string emoji, string member, bool on)
    {
        var changed = on ? Put(seq, emoji, member) : Withdraw(seq, emoji, member);
        if (changed)
        {
            _pending.Add((seq, emoji));
        }

        return changed;
    }

    /// <summary>Returns the totals that changed since they were last logged, and clears the list.</summary>
    public ReactionCount[] TakePending()
    {
        var counters = _pending.OrderBy(k => k.Seq).Select(k => new ReactionCount(k.Seq, k.Emoji, Count(k))).ToArray();
        _pending.Clear();
        return counters;
    }

    public IReadOnlyCollection<string> MembersOf(long seq, string emoji) =>
        _reactors.TryGetValue((seq, emoji), out var members) ? [.. members] : [];

    /// <summary>The member's own reactions, limited to the latest messages.</summary>
    public Reacted[] GetOwnReactions(string member) =>
        _byMember.TryGetValue(member, out var own)
            ?
            [
                .. own.OrderBy(static it => (it.Seq, Array.IndexOf(AllEmoji, it.Emoji)))
                    .TakeLast(MaxOwnReactions)
                    .Select(static it => new Reacted(it.Seq, it.Emoji)),
            ]
            : [];

    private bool Put(long seq, string emoji, string member)
    {
        if (!_byMember.TryGetValue(member, out var own))
        {
            own = _byMember[member] = [];
        }

        own.Add((seq, emoji));
        return Members(seq, emoji).Add(member);
    }

    private bool Withdraw(long seq, string emoji, string member)
    {
        _byMember.GetValueOrDefault(member)?.Remove((seq, emoji));
        return Members(seq, emoji).Remove(member);
    }

    private int Count((long Seq, string Emoji) key) => _reactors.TryGetValue(key, out var members) ? members.Count : 0;

    private HashSet<string> Members(long seq, string emoji)
    {
        if (!_reactors.TryGetValue((seq, emoji), out var members))
        {
            members = _reactors[(seq, emoji)] = [];
        }

        return members;
    }
}
