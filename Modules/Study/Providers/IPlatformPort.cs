namespace Modules.Study;

/// <summary>Where an open item can also appear. The names are stored; never rename one.</summary>
internal enum ContentPlatform
{
    /// <summary>微信公众号</summary>
    WeChat,

    /// <summary>微博</summary>
    Weibo,

    /// <summary>视频号</summary>
    Video,
}

/// <summary>A released text as a platform gets it.</summary>
/// <param name="Node">The publishing organisation. The gateway picks the account by it.</param>
/// <param name="Correction">Why this version replaces the one before; empty for the first.</param>
/// <param name="Pictures">The JPEGs that the body names, by id.</param>
internal sealed record PlatformText(
    string Node,
    long Version,
    string Title,
    string Body,
    string Author,
    string Source,
    string Link,
    string Editor,
    string Correction,
    IReadOnlyDictionary<string, byte[]> Pictures
);

/// <summary>How a call to a platform ended.</summary>
internal enum PlatformOutcome
{
    Done,

    /// <summary>The platform does not accept this text, and nothing has changed there.</summary>
    Refused,

    /// <summary>The post is there, and can only be changed or removed by hand.</summary>
    Locked,

    /// <summary>A limit, a fault or no answer. The call may have taken effect.</summary>
    TryLater,
}

/// <param name="Note">The platform's reason.</param>
internal sealed record PlatformAnswer(
    PlatformOutcome Outcome,
    string? Url = null,
    string? Note = null,
    TimeSpan? RetryAfter = null
);

/// <summary>
/// The way to other platforms. Both calls are safe to repeat: one id is one post, and a removed id never comes back.
/// </summary>
internal interface IPlatformPort
{
    bool IsOn { get; }

    /// <summary>Creates the post, or updates it if it shows an older version.</summary>
    Task<PlatformAnswer> Publish(ContentPlatform platform, string id, PlatformText text);

    /// <summary>Also done if there is no such post.</summary>
    Task<PlatformAnswer> Remove(ContentPlatform platform, string id);
}
