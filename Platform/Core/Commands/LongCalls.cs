namespace Platform.Core;

/// <summary>
/// The timeout for grain calls that may legitimately be slow. The default is a few seconds, so that a call to a dead
/// silo fails soon. Slow calls carry <c>[ResponseTimeout(LongCalls.MaxDuration)]</c> instead, and all of them are safe to
/// retry.
/// </summary>
/// <remarks>
/// Opening a gathering is slow because it stores the roster, and waits behind all others that open in the same minute.
/// The first read of the membership counts is slow because it waits until everybody is counted. A recount needs no long
/// timeout: it returns at once, and the caller polls its progress.
/// </remarks>
public static class LongCalls
{
    /// <summary>The longest that any caller waits, in the format of <see cref="TimeSpan.Parse(string)"/>.</summary>
    public const string MaxDuration = "00:01:00";
}
