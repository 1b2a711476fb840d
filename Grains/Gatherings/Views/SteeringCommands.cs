namespace Grains.Gatherings;

/// <summary>
/// An officer's command that pins or unpins a message for everybody in a meeting. <paramref name="Seq"/> is the
/// message's log sequence number.
/// </summary>
[GenerateSerializer, Immutable, Alias("pin-message")]
public sealed record PinMessage(Actor Actor, [property: Id(0)] long Seq, [property: Id(1)] bool On)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Steering.DecidePin(this, work);
}

/// <summary>Pauses or resumes writing. In a pause only officers, the lecturer and the speaker can write.</summary>
[GenerateSerializer, Immutable, Alias("pause-writing")]
public sealed record PauseWriting(Actor Actor, [property: Id(0)] bool On) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Steering.DecidePause(this, work);
}

/// <summary>The errors about pins and paused writing.</summary>
public static class SteeringRefusals
{
    public static readonly Refusal PinTarget = new(
        "pin.target",
        "这条消息不存在，或者已被隐藏、撤回，不能置顶。",
        "This message does not exist, or was hidden or recalled, so it cannot be pinned.",
        400
    );

    public static readonly Refusal TooManyPins = new(
        "pin.too-many",
        "最多置顶 3 条，请先取消一条。",
        "At most 3 messages can be pinned. Please unpin one first."
    );

    public static readonly Refusal Paused = new(
        "post.paused",
        "主持人暂停了发言，请等恢复后再发。",
        "The chair has paused writing. Please send it once writing resumes."
    );
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
public static class SteeringActions
{
    public const string Pin = "message.pin";
    public const string Unpin = "message.unpin";
    public const string Pause = "room.pause-writing";
    public const string Resume = "room.resume-writing";
}
