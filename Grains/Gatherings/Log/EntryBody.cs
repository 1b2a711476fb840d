using System.Text.Json;

namespace Grains.Gatherings;

/// <summary>
/// The fields of a room's log <see cref="Entry"/> that have no database column of their own. They are stored as JSON in
/// <c>message.body</c>, so never rename a property. Each is documented on <see cref="Entry"/>. Meant has the ids that
/// the author chose among namesakes, and Called everybody whom the message mentions or replies to.
/// </summary>
public sealed record EntryBody(
    string? AuthorName,
    string? Subject,
    string? Text,
    PictureRef? Picture,
    long? Value,
    ReactionCount[]? Counters,
    PollForm? Poll = null,
    int[]? Tally = null,
    Quote? Quote = null,
    ClipRef? Clip = null,
    string? Why = null,
    FileRef? File = null,
    bool? GoodDeed = null,
    Proceedings? Proceedings = null,
    VoteRecord? Vote = null,
    TakenBack? TakenBack = null,
    ToAll? ToAll = null,
    string[]? Meant = null,
    Byline? Byline = null,
    string[]? Called = null
)
{
    public static string Write(Entry entry) =>
        JsonSerializer.Serialize(
            new EntryBody(
                entry.AuthorName,
                entry.Subject,
                entry.Text,
                entry.Picture,
                entry.Value,
                entry.Counters,
                entry.Poll,
                entry.Tally,
                entry.Quote,
                entry.Clip,
                entry.Why,
                entry.File,
                entry.GoodDeed ? true : null,
                entry.Proceedings,
                entry.Vote,
                entry.TakenBack,
                entry.ToAll,
                entry.Meant,
                entry.Byline,
                entry.Called
            ),
            StoredJson.Compact.EntryBody
        );

    /// <summary>
    /// Returns the JSON fragment that stores the quote in a reply's body, with a leading comma. SQL cuts it out of the
    /// replies when the quoted message is removed.
    /// </summary>
    public static string QuoteFragment(Quote quote) =>
        $",\"quote\":{JsonSerializer.Serialize(quote, StoredJson.Compact.Quote)}";

    public static EntryBody Read(string json) => JsonSerializer.Deserialize(json, StoredJson.Compact.EntryBody)!;
}
