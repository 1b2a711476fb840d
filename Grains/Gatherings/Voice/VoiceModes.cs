namespace Grains.Gatherings;

/// <summary>Who can be heard in a gathering. The names are stored and sent in camelCase; never rename one.</summary>
public enum VoiceMode
{
    /// <summary>仅文字</summary>
    Text,

    /// <summary>按顺序发言: the chair, the lecturer and whoever has the floor.</summary>
    Turns,

    /// <summary>自由发言: anybody inside, while there are at most <see cref="VoiceLimits.MaxFreeRoom"/>.</summary>
    Free,
}

[GenerateSerializer, Immutable, Alias("set-voice")]
public sealed record SetVoice(Actor Actor, [property: Id(0)] VoiceMode Mode) : RoomCommand(Actor), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Stage.DecideVoice(this, draft);
}

/// <summary>Names the 主讲人, who needs no post; without <paramref name="Member"/> there is none.</summary>
/// <param name="Name">Given if the person is invited. A room knows its people only once it is open.</param>
[GenerateSerializer, Immutable, Alias("name-lecturer")]
public sealed record NameLecturer(Actor Actor, [property: Id(0)] string? Member, [property: Id(1)] string? Name)
    : RoomCommand(Actor),
        IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Stage.DecideLecturer(this, draft);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class VoiceActions
{
    public const string Mode = "room.voice";
    public const string Lecturer = "room.lecturer";
}
