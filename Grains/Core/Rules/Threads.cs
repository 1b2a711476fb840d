namespace Grains.Core;

/// <summary>The ids of places that have a thread of comments: study items and topics of the forum.</summary>
public static class Threads
{
    internal const string TopicPrefix = "tp-";

    public static bool IsStudyItem(string? id) => id?.StartsWith("s-", StringComparison.Ordinal) == true;

    public static bool IsTopic(string? id) => id?.StartsWith(TopicPrefix, StringComparison.Ordinal) == true;
}
