namespace Grains.Gatherings;

/// <summary>Who can be heard in a gathering. The names are stored and sent in camelCase; never rename one.</summary>
public enum VoiceMode
{
    /// <summary>Nobody: the gathering uses text only.</summary>
    Text,

    /// <summary>Speaking in turn: the chair, the lecturer and whoever has the floor.</summary>
    Turns,

    /// <summary>
    /// Free talk: anybody in the room, while there are at most <see cref="VoiceLimits.MaxFreeRoom"/> people.
    /// </summary>
    Free,
}

/// <summary>The chair's command to change who can be heard.</summary>
[GenerateSerializer, Immutable, Alias("set-voice")]
public sealed record SetVoice(Actor Actor, [property: Id(0)] VoiceMode Mode) : RoomCommand(Actor), IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Stage.DecideVoice(this, work);
}

/// <summary>
/// The chair's command to name the lecturer (主讲人), who needs no post. Without <paramref name="Member"/> there is
/// none.
/// </summary>
/// <param name="Name">
/// The name of an invited person. It is needed before the gathering opens, because the room knows its people only from
/// then on.
/// </param>
[GenerateSerializer, Immutable, Alias("name-lecturer")]
public sealed record NameLecturer(Actor Actor, [property: Id(0)] string? Member, [property: Id(1)] string? Name)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Stage.DecideLecturer(this, work);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class VoiceActions
{
    public const string Mode = "room.voice";
    public const string Lecturer = "room.lecturer";
}
