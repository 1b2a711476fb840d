namespace Grains.Gatherings;

/// <summary>
/// The command that posts a message in a meeting or chat: text, an upload or both. <paramref name="ReplyTo"/> is the
/// log sequence number of the message it answers, and <paramref name="ClientId"/> makes a retry harmless.
/// <paramref name="Until"/> and <paramref name="GoodDeed"/> are for chats only.
/// </summary>
/// <param name="Until">Makes the message a notice that stays pinned until then.</param>
[GenerateSerializer, Immutable, Alias("post")]
public sealed record Post(
    Actor Actor,
    [property: Id(0)] string ClientId,
    [property: Id(1)] string Text,
    [property: Id(2)] long? ReplyTo,
    [property: Id(3)] PictureRef? Picture,
    [property: Id(4)] ClipRef? Clip = null,
    [property: Id(5)] FileRef? File = null,
    [property: Id(6)] DateTimeOffset? Until = null,
    [property: Id(7)] bool GoodDeed = false
) : RoomCommand(Actor)
{
    /// <summary>If several people share a mentioned name, the ids of those whom the author chose.</summary>
    [Id(8)]
    public string[]? Meant { get; init; }

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conversation.Post(this, work);
}

/// <summary>
/// Changes the text of one's own message, within <see cref="RoomLimits.EditWithin"/>; everyone sees that it was
/// changed.
/// </summary>
[GenerateSerializer, Immutable, Alias("edit")]
public sealed record Edit(
    Actor Actor,
    [property: Id(0)] long Seq,
    [property: Id(1)] string ClientId,
    [property: Id(2)] string Text
) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conversation.Edit(this, work);
}

/// <summary>The author removes their message, or their reflection (心得) on a study item.</summary>
[GenerateSerializer, Immutable, Alias("take-back")]
public sealed record TakeBack(Actor Actor, [property: Id(0)] long Seq) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) =>
        room.Conversation.TakingBack.Decide(this, work);
}

[GenerateSerializer, Immutable, Alias("react")]
public sealed record React(
    Actor Actor,
    [property: Id(0)] long Seq,
    [property: Id(1)] string Emoji,
    [property: Id(2)] bool On
) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conversation.React(this, work);
}

/// <summary>An officer hides a message, with a reason.</summary>
[GenerateSerializer, Immutable, Alias("hide")]
public sealed record Hide(Actor Actor, [property: Id(0)] long Seq, [property: Id(1)] string Reason)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Conversation.Moderation.Hide(this, work);
}

/// <summary>Action names for the audit trail. They are stored: never rename one.</summary>
public static class MessageActions
{
    public const string UpholdFlags = "message.flags-upheld";
    public const string Appeal = "message.appeal";
    public const string DenyAppeal = "message.deny-appeal";
    public const string DismissFlags = "message.dismiss-flags";

    /// <summary>No longer written. Old audit lines record that a message was flagged, but not by whom.</summary>
    public const string Flag = "message.flag";
    public const string Escalate = "message.escalate";
    public const string Hide = "message.hide";
    public const string ReadFlags = "message.read-flags";
    public const string Restore = "message.restore";
}
