namespace Grains.Gatherings;

/// <summary>
/// What a meeting or chat keeps in memory about a message or question, enough to decide replies, edits, recalls and
/// moderation without reading the database.
/// </summary>
/// <param name="Excerpts">The start of each version of the text, latest last, as a reply may have quoted it.</param>
public sealed record PostedMessage(
    string Author,
    string Name,
    string[] Excerpts,
    DateTimeOffset At,
    string[] Uploads,
    bool Hidden = false,
    bool Question = false,
    string? HiddenBy = null,
    bool Restored = false,
    long? Edit = null,
    DateTimeOffset? HiddenAt = null,
    bool IsTakenBack = false,
    ToAll? ToAll = null
);
