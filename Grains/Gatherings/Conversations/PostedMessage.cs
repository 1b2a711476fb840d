namespace Grains.Gatherings;

/// <summary>What a room remembers of a message or question.</summary>
/// <param name="Excerpts">What a reply may have quoted: one for each version, the latest last.</param>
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
