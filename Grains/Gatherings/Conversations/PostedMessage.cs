namespace Grains.Gatherings;

/// <summary>
/// What a meeting or chat keeps in memory about a message or question, enough to decide replies, edits, recalls and
/// moderation without reading the database.
/// </summary>
/// <param name="Excerpts">The start of each version of the text, latest last, as a reply may have quoted it.</param>
/// <param name="Hidden">It is not shown now: an officer hid it, or its author removed it (IsTakenBack).</param>
/// <param name="Restored">It was shown again after an appeal. This stays true, and it cannot be hidden again.</param>
/// <param name="LastEditSeq">The sequence number of its latest edit, if any.</param>
/// <param name="ToAll">If it mentions @everyone: whether everybody was notified, or why not.</param>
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
    long? LastEditSeq = null,
    DateTimeOffset? HiddenAt = null,
    bool IsTakenBack = false,
    ToAll? ToAll = null
);
