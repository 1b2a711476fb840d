namespace Platform.Organisation;

/// <summary>What a member's devices share, and nobody else ever sees. Times are when it was last changed.</summary>
/// <param name="Drafts">Texts begun and not sent, the latest last.</param>
/// <param name="Muted">
/// Gatherings, virtual branches and life groups that open without a banner, and chats without a dot, the latest last.
/// </param>
/// <param name="Points">The last entry of the ledger that a device has shown.</param>
[GenerateSerializer, Immutable, Alias("own")]
public sealed record OwnState(
    [property: Id(0)] OwnDraft[] Drafts,
    [property: Id(1)] string[] Muted,
    [property: Id(2)] long Points
)
{
    public OwnState()
        : this([], [], 0) { }

    /// <summary>How far each chat was read, the latest last.</summary>
    [Id(3)]
    public OwnMark[] Read { get; init; } = [];
}

/// <summary>
/// A text begun and not sent. <paramref name="Place"/>: the gathering, chat, consultation or study item that it is for.
/// The discussion groups of a meeting share one.
/// </summary>
[GenerateSerializer, Immutable, Alias("own-draft")]
public sealed record OwnDraft(
    [property: Id(0)] string Place,
    [property: Id(1)] string Text,
    [property: Id(2)] DateTimeOffset At
);

/// <summary>The last message of a chat that a device has shown.</summary>
[GenerateSerializer, Immutable, Alias("own-mark")]
public sealed record OwnMark([property: Id(0)] string Place, [property: Id(1)] long Seq);

/// <summary>Limits of what the devices share. Of too many the oldest goes.</summary>
public static class OwnLimits
{
    public const int MaxDrafts = 50;
    public const int DraftCodePoints = PlainText.MaxMessage;
    public static readonly TimeSpan DraftAge = TimeSpan.FromDays(30);
    public const int MaxMuted = 200;
    public const int MaxMarks = 200;
    public const int IdLength = 64;
}
