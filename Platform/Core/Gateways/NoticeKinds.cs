namespace Platform.Core;

/// <summary>Kinds of <see cref="Notice"/> about people's rights and files: words of the protocol.</summary>
public static class NoticeKinds
{
    /// <summary>
    /// The member's own standing, offices or settings: what the hub believed of them is read anew at once. Id: the
    /// member.
    /// </summary>
    public const string Me = "me";

    /// <summary>Who holds which post. Id: the node.</summary>
    public const string Offices = "offices";

    /// <summary>Somebody's development. Id: the node.</summary>
    public const string Development = "development";

    /// <summary>A message of the member's own was hidden, or an appeal for it decided. Id: the gathering.</summary>
    public const string Moderation = "moderation";

    /// <summary>The member was marked 现场 or 离场, or moved to another group: ask again. Id: the gathering.</summary>
    public const string Seat = "seat";

    /// <summary>The gist of an agenda item was changed. Id: the gathering.</summary>
    public const string Gist = "gist";

    /// <summary>Somebody has answered the member or mentioned them. Id: the chat, gathering or study item.</summary>
    public const string Answered = "answered";

    /// <summary>The member does not belong to a chat any more that a device had open. Id: the chat.</summary>
    public const string Chat = "chat";

    /// <summary>One of the member's devices has shown a chat up to an entry. Id: <c>chat/seq</c>.</summary>
    public const string ChatRead = "chat-read";

    /// <summary>People who declared themselves. Id: the node at which they wait.</summary>
    public const string Declarations = "declarations";

    /// <summary>The member has read what the inbox says of a place. Id: the place.</summary>
    public const string Inbox = "inbox";

    /// <summary>Messages about a summons have gone out. Id: the gathering.</summary>
    public const string Reached = "reached";

    /// <summary>What the member's devices share. Id: <c>drafts</c>, <c>muted</c> or <c>seen</c>.</summary>
    public const string Own = "own";

    /// <summary>The member's own record of organisational life. Id: the member.</summary>
    public const string Life = "life";

    /// <summary>A request was answered, or has reached the member. Id: the member.</summary>
    public const string Flow = "flow";

    /// <summary>An officer's worklist has changed.</summary>
    public const string Desk = "desk";
}
