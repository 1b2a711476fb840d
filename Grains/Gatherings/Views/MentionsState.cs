namespace Grains.Gatherings;

/// <summary>
/// For each member of a meeting or chat, the log sequence numbers of the messages that mention them or reply to them.
/// It is rebuilt from the log, and a member gets their list on entering.
/// </summary>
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

    /// <summary>The member's latest mentions that are not hidden, oldest first.</summary>
    public long[] GetAll(string member) =>
        _calls.TryGetValue(member, out var calls)
            ? [.. calls.Where(seq => !posting.IsHidden(seq)).TakeLast(MaxTold)]
            : [];
}
