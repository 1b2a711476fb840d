namespace Grains.Gatherings;

/// <summary>For each member, the messages that answer or mention them. Rebuilt from the log.</summary>
internal sealed class MentionsState(PostingState posting)
{
    /// <summary>A page shows a higher count as 99+.</summary>
    private const int MaxTold = 100;

    private readonly Dictionary<string, List<long>> _calls = [];

    public void Apply(Entry entry)
    {
        foreach (var member in entry.Called ?? [])
        {
            if (!_calls.TryGetValue(member, out var calls))
            {
                calls = _calls[member] = [];
            }

            calls.Add(entry.Seq);
        }
    }

    /// <summary>The latest that are not hidden, oldest first.</summary>
    public long[] GetAll(string member) =>
        _calls.TryGetValue(member, out var calls)
            ? [.. calls.Where(seq => !posting.IsHidden(seq)).TakeLast(MaxTold)]
            : [];
}
