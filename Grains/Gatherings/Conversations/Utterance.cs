namespace Grains.Gatherings;

/// <summary>
/// The content that a sender supplied for a log entry, used to tell an exact retry from a reused client id (idempotency
/// key). Only its hash code is kept, in memory, so erased text leaves no stored fingerprint.
/// </summary>
/// <param name="Target">The sequence number of the message that it replies to or edits.</param>
/// <param name="Until">For a pinned notice, its end in Unix milliseconds. An entry stores that as its Value.</param>
/// <param name="GoodDeed">The author labelled it as a good deed (好人好事).</param>
/// <param name="Meant">The ids that the author chose where several people share a mentioned name.</param>
public readonly record struct Utterance(
    EntryKind Kind,
    string Text,
    long? Target = null,
    string? Picture = null,
    string? Clip = null,
    string? File = null,
    long? Until = null,
    bool GoodDeed = false,
    string? Meant = null
)
{
    public static Utterance From(Post post, string text) =>
        new(
            EntryKind.Message,
            text,
            post.ReplyTo,
            post.Picture?.Media,
            post.Clip?.Media,
            post.File?.Media,
            post.Until?.ToUnixTimeMilliseconds(),
            post.GoodDeed,
            Joined(post.Meant)
        );

    /// <summary>Returns null if the original text has been edited or erased.</summary>
    public static Utterance? From(Entry entry) =>
        entry is { Text: { } text, EditedAt: null }
            ? new Utterance(
                entry.Kind,
                text,
                entry.Target,
                entry.Picture?.Media,
                entry.Clip?.Media,
                entry.File?.Media,
                entry.IsNotice ? entry.Value : null,
                entry.GoodDeed,
                Joined(entry.Meant)
            )
            : null;

    private static string? Joined(string[]? members) => members is null ? null : string.Join(' ', members);
}

/// <summary>The client ids used in a log, each with its entry, so that a retry creates no duplicate.</summary>
public sealed class UsedClientIds
{
    private readonly Dictionary<(string Author, string ClientId), (long Seq, int? Hash)> _taken = [];

    public void Add(string author, string clientId, long seq, Utterance? said) =>
        _taken[(author, clientId)] = (seq, said?.GetHashCode());

    public bool Contains(string author, string clientId) => _taken.ContainsKey((author, clientId));

    /// <summary>Returns the earlier entry and whether the content matches, or null if the id is new.</summary>
    public (long Seq, Repeat Repeat)? Find(string author, string clientId, Utterance said)
    {
        if (!_taken.TryGetValue((author, clientId), out var first))
        {
            return null;
        }

        return first.Hash is { } hash
            ? (first.Seq, hash == said.GetHashCode() ? Repeat.Same : Repeat.Changed)
            : (first.Seq, Repeat.Unknown);
    }

    /// <summary>Returns the answer to a repeated command, or null if the id is new.</summary>
    public RoomAnswer? AnswerIfRepeat(Actor actor, string clientId, Utterance said, UnitOfWork work) =>
        Find(actor.Member, clientId, said) is var (seq, repeat)
            ? new RoomAnswer(null, seq, work.At, clientId) { Repeat = repeat }
            : null;
}
