namespace Grains.Gatherings;

/// <summary>
/// What the room remembers of posting: ids already taken (so that a retry answers the same seq), who wrote what,
/// and the pace. Rebuilt from the log; the pace starts afresh with an activation.
/// </summary>
public sealed class PostingState(RoomOptions options)
{
    private readonly Dictionary<long, PostedMessage> _posts = [];
    private readonly Dictionary<string, Pace> _paces = [];
    private Pace _room = new(0, default, default);

    private readonly record struct Pace(double Spent, DateTimeOffset At, DateTimeOffset LastPost);

    public TakenIds Taken { get; } = new();

    public PostedMessage? Find(long seq) => _posts.GetValueOrDefault(seq);

    public string? AuthorOf(long seq) => _posts.TryGetValue(seq, out var post) ? post.Author : null;

    public bool IsHidden(long seq) => _posts.TryGetValue(seq, out var post) && post.Hidden;

    /// <summary>Who hid it.</summary>
    public string? HiddenBy(long seq) => _posts.TryGetValue(seq, out var post) ? post.HiddenBy : null;

    public DateTimeOffset? HiddenAt(long seq) => _posts.GetValueOrDefault(seq)?.HiddenAt;

    public bool IsRestored(long seq) => _posts.TryGetValue(seq, out var post) && post.Restored;

    /// <summary>Seq of the latest edit; null where the message stands as it was posted.</summary>
    public long? EditOf(long seq) => _posts.TryGetValue(seq, out var post) ? post.Edit : null;

    public void Apply(Entry entry)
    {
        if (entry is { Author: { } author, ClientId: { } clientId })
        {
            Taken.Add(author, clientId, entry.Seq, Utterance.From(entry));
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
            _posts[edited] = old with { Excerpts = [.. old.Excerpts, Excerpt(text)], Edit = entry.Seq };
        }
    }

    /// <summary>Any message can be answered, also one that was hidden or recalled while the reply was being written.</summary>
    public Refusal? ValidateTarget(long? target) =>
        target is { } seq && Find(seq) is not { Question: false } ? PostRefusals.Target : null;

    /// <summary>The beginning of a message, for a reply to it; null where it is hidden or not there.</summary>
    public Quote? QuoteOf(long? target) =>
        target is { } seq && Find(seq) is { Hidden: false } post ? new Quote(post.Name, post.Excerpts[^1]) : null;

    /// <summary>
    /// Null: the author may give the message this text. A message that shows nothing else keeps a text.
    /// </summary>
    public Refusal? ValidateEdit(long seq, string author, string text, DateTimeOffset now) =>
        !_posts.TryGetValue(seq, out var post) || post.Hidden || post.Question ? PostRefusals.Target
        : post.Author != author ? PostRefusals.EditOther
        : now - post.At > RoomLimits.EditWithin ? PostRefusals.EditLate
        : text.Length == 0 && post.Uploads.Length == 0 ? PostRefusals.Empty
        : null;

    /// <summary>Spends one message of the author's and the room's pace, or refuses and spends nothing.</summary>
    public Refusal? Spend(string author, int slowSeconds, bool officer, DateTimeOffset now)
    {
        var pace = _paces.TryGetValue(author, out var known) ? known : new Pace(0, now, DateTimeOffset.MinValue);
        if (!officer && slowSeconds > 0 && now - pace.LastPost < TimeSpan.FromSeconds(slowSeconds))
        {
            return PostRefusals.Slow;
        }

        var mine = Drain(pace, options.MemberRate, now);
        var room = Drain(_room, options.RoomRate, now);
        if (options.MemberRate > 0 && mine + 1 > options.MemberBurst)
        {
            return PostRefusals.TooFast;
        }

        if (options.RoomRate > 0 && room + 1 > options.RoomRate)
        {
            return PostRefusals.RoomBusy;
        }

        _paces[author] = new Pace(mine + 1, now, now);
        _room = new Pace(room + 1, now, now);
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

    // A leaky bucket: what was spent leaks away at the rate.
    private static double Drain(Pace pace, double rate, DateTimeOffset now) =>
        Math.Max(0, pace.Spent - ((now - pace.At).TotalSeconds * rate));
}
