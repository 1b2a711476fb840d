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
public sealed record SetVoice(Actor By, [property: Id(0)] VoiceMode Mode) : RoomCommand(By), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideVoice(this, draft);
}

/// <summary>Names the 主讲人, who needs no post; without <paramref name="Member"/> there is none.</summary>
/// <param name="Name">Given if the person is invited. A room knows its people only once it is open.</param>
[GenerateSerializer, Immutable, Alias("name-lecturer")]
public sealed record NameLecturer(Actor By, [property: Id(0)] string? Member, [property: Id(1)] string? Name)
    : RoomCommand(By),
        IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideLecturer(this, draft);
}

/// <summary>What the chair settles about voice. It is part of the <see cref="Gatherings.Proceedings"/>.</summary>
internal sealed partial class Room
{
    // Visitors and latecomers must not silence a full group.
    private bool IsTooFullForFreeTalk =>
        Proceedings.Group is null && Attendance.Counts.Inside > VoiceLimits.MaxFreeRoom;

    internal RoomAnswer DecideVoice(SetVoice set, Draft draft)
    {
        if (AskChair(set.By) is { } refusal)
        {
            return Refuse(refusal);
        }

        var voice = Proceedings.Stored(set.Mode);
        if (voice == Proceedings.Voice)
        {
            return Done with { At = draft.At };
        }

        if (voice == VoiceMode.Free && IsTooFullForFreeTalk)
        {
            return Refuse(VoiceRefusals.TooFullForFreeTalk);
        }

        Proceed(draft, Proceedings with { Voice = voice });
        draft.Audit(set.By.Member, VoiceActions.Mode, Id, $"{set.Mode}");
        return Done with { At = draft.At };
    }

    internal RoomAnswer DecideLecturer(NameLecturer naming, Draft draft)
    {
        if (AskChair(naming.By) is { } refusal)
        {
            return Refuse(refusal);
        }

        NamedPerson? lecturer = null;
        if (naming.Member is { } member)
        {
            if ((IsOpen ? Attendance.Find(member)?.Name : naming.Name) is not { Length: > 0 } name)
            {
                return Refuse(VoiceRefusals.Lecturer);
            }

            lecturer = new NamedPerson(member, name);
        }

        if (lecturer != Proceedings.Lecturer)
        {
            Proceed(draft, Proceedings with { Lecturer = lecturer });
            draft.Audit(naming.By.Member, VoiceActions.Lecturer, Id, naming.Member ?? "");
        }

        return Done with
        {
            At = draft.At,
        };
    }
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class VoiceActions
{
    public const string Mode = "room.voice";
    public const string Lecturer = "room.lecturer";
}
