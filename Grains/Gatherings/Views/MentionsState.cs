namespace Grains.Gatherings;

/// <summary>
/// For each member of a meeting or chat, the log sequence numbers of the messages that mention them or reply to them.
/// It is rebuilt from the log, and a member gets their list on entering.
/// </summary>
internal sealed class MentionsState(PostingState posting)
{
    /// <summary>A page shows a higher count as 99+.</summary>
    private const int MaxReturned = 100;

    private readonly Dictionary<string, List<long>> _mentions = [];

    public void Apply(Entry entry)
    {
        foreach (var member in entry.Called ?? [])
        {
            if (!_mentions.TryGetValue(member, out var mentions))
            {
                mentions = _mentions[member] = [];
            }

            mentions.Add(entry.Seq);
        }
    }

    /// <summary>The member's latest mentions that are not hidden, oldest first.</summary>
    public long[] GetAll(string member) =>
        _mentions.TryGetValue(member, out var mentions)
            ? [.. mentions.Where(seq => !posting.IsHidden(seq)).TakeLast(MaxReturned)]
            : [];
}
