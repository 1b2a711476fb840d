namespace Platform.Core;

/// <summary>The kinds of places that have a log.</summary>
public enum RoomKind
{
    None,
    Meeting,

    /// <summary>The one chat of a branch, a 党小组, a virtual branch or a life group.</summary>
    Chat,

    /// <summary>A discussion group of a meeting.</summary>
    Group,
    Consultation,

    /// <summary>The thread below a study item.</summary>
    StudyItem,

    /// <summary>A topic of the forum.</summary>
    Topic,
}

/// <summary>Makes and parses the ids of rooms. The prefixes are stored and sent; never change one.</summary>
public static class RoomId
{
    private const string ChatPrefix = "chat-";
    private const int ChosenLength = 24;

    private static readonly (string Prefix, RoomKind Kind)[] Prefixes =
    [
        ("g-", RoomKind.Meeting),
        (ChatPrefix, RoomKind.Chat),
        ("grp-", RoomKind.Group),
        ("q-", RoomKind.Consultation),
        ("s-", RoomKind.StudyItem),
        ("tp-", RoomKind.Topic),
    ];

    public static RoomKind KindOf(string? id)
    {
        foreach (var (prefix, kind) in Prefixes)
        {
            if (id.AsSpan().StartsWith(prefix, StringComparison.Ordinal))
            {
                return kind;
            }
        }

        return RoomKind.None;
    }

    public static bool IsMeeting(string? id) => KindOf(id) == RoomKind.Meeting;

    public static bool IsChat(string? id) => KindOf(id) == RoomKind.Chat;

    public static bool IsGroup(string? id) => KindOf(id) == RoomKind.Group;

    public static bool IsConsultation(string? id) => KindOf(id) == RoomKind.Consultation;

    public static bool IsStudyItem(string? id) => KindOf(id) == RoomKind.StudyItem;

    public static bool IsTopic(string? id) => KindOf(id) == RoomKind.Topic;

    /// <summary>A thread needs no joining: every reader counts as present.</summary>
    public static bool IsThread(string? id) => KindOf(id) is RoomKind.StudyItem or RoomKind.Topic;

    /// <summary>Whether a client may give this id to a new room of that kind.</summary>
    public static bool IsWellFormed(string? id, RoomKind kind) =>
        id is { Length: ChosenLength } && KindOf(id) == kind && RequestId.IsValid(id);

    public static string New(RoomKind kind) => Ids.New(PrefixOf(kind));

    public static string OfChat(string node) => ChatPrefix + node;

    public static string OfGroup(string meeting, long round, int number) =>
        $"{PrefixOf(RoomKind.Group)}{meeting}-{round}-{number}";

    public static string NodeOfChat(string chat) => chat[ChatPrefix.Length..];

    public static string PrefixOf(RoomKind kind) => Prefixes.First(known => known.Kind == kind).Prefix;
}
