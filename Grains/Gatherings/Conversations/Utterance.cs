namespace Grains.Gatherings;

/// <summary>
/// What the sender chose of a log's entry. A log remembers its hash code for each client id and stores nothing more, so
/// erased words leave no fingerprint.
/// </summary>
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

    /// <summary>Null where the first words are gone.</summary>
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

/// <summary>The client ids that a log has taken, each with the entry that it made.</summary>
public sealed class TakenIds
{
    private readonly Dictionary<(string Author, string ClientId), (long Seq, int? Hash)> _taken = [];

    public void Add(string author, string clientId, long seq, Utterance? said) =>
        _taken[(author, clientId)] = (seq, said?.GetHashCode());

    public bool Contains(string author, string clientId) => _taken.ContainsKey((author, clientId));

    /// <summary>Null where the id is new.</summary>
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

    /// <summary>What a room answers to a command whose id it knows; null where the id is new.</summary>
    public RoomAnswer? Answer(Actor actor, string clientId, Utterance said, Draft draft) =>
        Find(actor.Member, clientId, said) is var (seq, repeat)
            ? new RoomAnswer(null, seq, draft.At, clientId) { Repeat = repeat }
            : null;
}
