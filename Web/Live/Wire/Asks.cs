namespace Web.Live;

/// <summary>What Hello is told.</summary>
public sealed record HelloRequest(long? PointsSeq);

/// <summary>What Arrive is told: the arguments of Hello and the form of Listen. What is left out is not done.</summary>
public sealed record ArriveRequest(HelloRequest? Hello, string? Listen);

/// <summary>
/// What Post is told: text, a picture, a recording or a file. What follows <paramref name="Clip"/> is for chats alone.
/// </summary>
/// <param name="Until">Unix milliseconds until which it stays on top.</param>
/// <param name="Good">It tells of a good deed.</param>
/// <param name="Meant">In any room: which of several namesakes the text mentions.</param>
public sealed record PostRequest(
    string? ClientId,
    string? Text,
    long? ReplyTo,
    PictureRequest? Picture,
    ClipRequest? Clip = null,
    string? File = null,
    long? Until = null,
    bool Good = false,
    string?[]? Meant = null
);

/// <summary>A picture that was uploaded before.</summary>
public sealed record PictureRequest(string? Media, int Width, int Height);

/// <summary>A recording that was uploaded before; <paramref name="Kind"/> is <c>voice</c> or <c>video</c>.</summary>
public sealed record ClipRequest(string? Media, string? Kind, int Seconds, long Bytes);

/// <summary>What PreparePoll is told; the same shape in which a poll is shown.</summary>
public sealed record PollRequest(
    string? Id,
    string? Title,
    string?[]? Options,
    int Most,
    bool Anonymous,
    string? Electorate
);
