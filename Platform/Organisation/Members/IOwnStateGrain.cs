namespace Platform.Organisation;

/// <summary>
/// Synchronises personal state between one member's devices: unsent drafts, muted places and read positions. The last
/// write wins, except that a read position only moves forward. Its key is the member's id.
/// </summary>
[Alias("own-state")]
public interface IOwnStateGrain : IGrainWithStringKey
{
    [Alias("read")]
    Task<OwnState> Read();

    /// <summary>Saves the unsent text for a gathering or consultation. An empty text deletes it.</summary>
    [Alias("draft")]
    Task<Refusal?> SaveDraft(string place, string text);

    /// <summary>
    /// Mutes or unmutes a gathering, virtual branch, life group or chat. The member's formal branch cannot be muted.
    /// </summary>
    [Alias("mute")]
    Task<Refusal?> Mute(string place, bool muted);

    /// <summary>Marks a chat as read up to this log sequence number.</summary>
    [Alias("mark")]
    Task<Refusal?> MarkRead(string chat, long seq);

    /// <summary>
    /// Like <see cref="MarkRead"/>, for a chat that stays open. It writes nothing: the position is stored with the next
    /// change or on deactivation. After a crash those messages are unread again.
    /// </summary>
    [Alias("follow")]
    Task<Refusal?> MarkReadInMemory(string chat, long seq);

    /// <summary>Records how far the member has seen their points.</summary>
    [Alias("see")]
    Task<Refusal?> MarkPointsSeen(long points);
}
