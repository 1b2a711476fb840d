namespace Grains.Gatherings;

/// <summary>
/// What a meeting or chat keeps in memory in order to accept posts: the client ids already used (so that a retry gets
/// the same result), a summary of each message by seq (log sequence number), and rate limits for each member and the
/// room. It is rebuilt from the log, except that the rate limits reset with each activation.
/// </summary>
public sealed class PostingState(RoomOptions options)
{
    private readonly Dictionary<long, PostedMessage> _posts = [];
    private readonly Dictionary<string, RateBucket> _memberBuckets = [];
    private RateBucket _roomBucket = new(0, default, default);

    private readonly record struct RateBucket(double Spent, DateTimeOffset At, DateTimeOffset LastPost);

    public UsedClientIds UsedIds { get; } = new();

    public PostedMessage? Find(long seq) => _posts.GetValueOrDefault(seq);

    public string? AuthorOf(long seq) => _posts.TryGetValue(seq, out var post) ? post.Author : null;

    public bool IsHidden(long seq) => _posts.TryGetValue(seq, out var post) && post.Hidden;

    public string? HiddenBy(long seq) => _posts.TryGetValue(seq, out var post) ? post.HiddenBy : null;

    public DateTimeOffset? HiddenAt(long seq) => _posts.GetValueOrDefault(seq)?.HiddenAt;

    public bool IsRestored(long seq) => _posts.TryGetValue(seq, out var post) && post.Restored;

    /// <summary>The seq of the latest edit, or null if the message was never edited.</summary>
    public long? EditOf(long seq) => _posts.TryGetValue(seq, out var post) ? post.LastEditSeq : null;

    public void Apply(Entry entry)
    {
        if (entry is { Author: { } author, ClientId: { } clientId })
        {
            UsedIds.Add(author, clientId, entry.Seq, Utterance.From(entry));
        }

        if (entry.Kind == EntryKind.Question)
        {
            _posts[entry.Seq] = new PostedMessage(
                entry.Author!,
                entry.AuthorName ?? "",
                [Excerpt(entry.Text)],
                entry.At,
                Uploads: [],
                Question: true
            );
        }
        else if (entry.Kind == EntryKind.Message)
        {
            _posts[entry.Seq] = new PostedMessage(
                entry.Author!,
                entry.AuthorName ?? "",
                [Excerpt(entry.Text)],
                entry.At,
                UploadsOf(entry),
                IsTakenBack: entry.TakenBack is not null,
                ToAll: entry.ToAll
            );
        }
        else if (entry is { Kind: EntryKind.Hidden, Target: { } target } && _posts.TryGetValue(target, out var hidden))
        {
            _posts[target] = hidden with
            {
                Hidden = true,
                HiddenBy = entry.Author,
                HiddenAt = entry.At,
                IsTakenBack = entry.TakenBack is not null,
            };
        }
        else if (entry is { Kind: EntryKind.Restored, Target: { } back } && _posts.TryGetValue(back, out var restored))
        {
            _posts[back] = restored with { Hidden = false, Restored = true };
        }
        else if (
            entry is { Kind: EntryKind.Edited, Target: { } edited, Text: { } text }
            && _posts.TryGetValue(edited, out var old)
        )
        {
            _posts[edited] = old with { Excerpts = [.. old.Excerpts, Excerpt(text)], LastEditSeq = entry.Seq };
        }
    }

    /// <summary>Any message can be answered, also one that was hidden or recalled while the reply was being written.</summary>
    public Refusal? ValidateTarget(long? target) =>
        target is { } seq && Find(seq) is not { Question: false } ? PostRefusals.Target : null;

    /// <summary>The start of a message, to quote in a reply. Null if the message is hidden or missing.</summary>
    public Quote? QuoteOf(long? target) =>
        target is { } seq && Find(seq) is { Hidden: false } post ? new Quote(post.Name, post.Excerpts[^1]) : null;

    /// <summary>Returns null if the author may make this edit. A message without uploads must keep some text.</summary>
    public Refusal? ValidateEdit(long seq, string author, string text, DateTimeOffset now) =>
        Find(seq) switch
        {
            null or { Hidden: true } or { Question: true } => PostRefusals.Target,
            { } post when post.Author != author => PostRefusals.EditOther,
            { } post when now - post.At > RoomLimits.EditWithin => PostRefusals.EditLate,
            { Uploads.Length: 0 } when text.Length == 0 => PostRefusals.Empty,
            _ => null,
        };

    /// <summary>Counts a message against the author's and room's rate limits. A refusal counts nothing.</summary>
    public Refusal? SpendRateLimit(string author, int slowSeconds, bool officer, DateTimeOffset now)
    {
        var bucket = _memberBuckets.TryGetValue(author, out var known)
            ? known
            : new RateBucket(0, now, DateTimeOffset.MinValue);
        if (!officer && slowSeconds > 0 && now - bucket.LastPost < TimeSpan.FromSeconds(slowSeconds))
        {
            return PostRefusals.Slow;
        }

        var spentByAuthor = Drain(bucket, options.MemberRate, now);
        var room = Drain(_roomBucket, options.RoomRate, now);
        if (options.MemberRate > 0 && spentByAuthor + 1 > options.MemberBurst)
        {
            return PostRefusals.TooFast;
        }

        if (options.RoomRate > 0 && room + 1 > options.RoomRate)
        {
            return PostRefusals.RoomBusy;
        }

        _memberBuckets[author] = new RateBucket(spentByAuthor + 1, now, now);
        _roomBucket = new RateBucket(room + 1, now, now);
        return null;
    }

    private static string[] UploadsOf(Entry entry) =>
        [.. new[] { entry.Picture?.Media, entry.Clip?.Media, entry.File?.Media }.OfType<string>()];

    private static string Excerpt(string? text) =>
        text switch
        {
            null => "",
            { Length: <= RoomLimits.QuoteLength } => text,
            _ => text[
                ..(
                    char.IsHighSurrogate(text[RoomLimits.QuoteLength - 1])
                        ? RoomLimits.QuoteLength - 1
                        : RoomLimits.QuoteLength
                )
            ] + "…",
        };

    // Returns how many messages still count against a limit. It is a leaky bucket, which loses "rate" messages a second.
    private static double Drain(RateBucket bucket, double rate, DateTimeOffset now) =>
        Math.Max(0, bucket.Spent - ((now - bucket.At).TotalSeconds * rate));
}
