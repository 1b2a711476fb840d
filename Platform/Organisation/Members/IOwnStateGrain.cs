namespace Platform.Organisation;

/// <summary>
/// What a member's devices share: drafts, what is muted, what was seen. Of two devices the last one's word holds; what was
/// seen only goes forward. Key: the member id.
/// </summary>
[Alias("own-state")]
public interface IOwnStateGrain : IGrainWithStringKey
{
    [Alias("read")]
    Task<OwnState> Read();

    /// <summary>Keeps what was begun to be written in a gathering or consultation; an empty text drops it.</summary>
    [Alias("draft")]
    Task<Refusal?> Draft(string place, string text);

    /// <summary>
    /// Mutes a gathering, a virtual branch, a life group or a chat, or ends it. The formal branch is always heard.
    /// </summary>
    [Alias("mute")]
    Task<Refusal?> Mute(string place, bool muted);

    /// <summary>A device has shown a chat up to here.</summary>
    [Alias("mark")]
    Task<Refusal?> Mark(string chat, long seq);

    /// <summary>
    /// Like <see cref="Mark"/>, while the chat stays open. It writes nothing: the mark is stored with the next change or
    /// when the grain goes to sleep. After a crash those messages are unread again.
    /// </summary>
    [Alias("follow")]
    Task<Refusal?> Follow(string chat, long seq);

    /// <summary>A device has shown the points up to here.</summary>
    [Alias("see")]
    Task<Refusal?> See(long points);
}
