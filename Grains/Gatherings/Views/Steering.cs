using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>What <see cref="Steering"/> asks of its meeting.</summary>
public interface ISteeredRoom
{
    string Id { get; }
    Proceedings Proceedings { get; }

    bool IsOfficer(Actor actor);

    /// <summary>The chair or the lecturer.</summary>
    bool Leads(string member);

    bool HasFloor(string member);

    void Proceed(Draft draft, Proceedings next);
}

/// <summary>How the chair steers the talk: pins, and a pause.</summary>
public sealed class Steering(ISteeredRoom room, PostingState posting)
{
    public const int MaxPins = 3;

    private long[] Pins => room.Proceedings.Pins ?? [];

    public Refusal? AuthorizeWrite(Actor author) =>
        room.Proceedings.Paused == true
        && !room.IsOfficer(author)
        && !room.Leads(author.Member)
        && !room.HasFloor(author.Member)
            ? SteeringRefusals.Paused
            : null;

    public RoomAnswer DecidePin(PinMessage pin, Draft draft)
    {
        if (Pins.Contains(pin.Seq) == pin.On)
        {
            return Done with { At = draft.At };
        }

        if (pin.On && posting.Find(pin.Seq) is not { Hidden: false, Question: false })
        {
            return Refuse(SteeringRefusals.PinTarget);
        }

        if (pin.On && Pins.Length >= MaxPins)
        {
            return Refuse(SteeringRefusals.TooManyPins);
        }

        SetPins(draft, pin.On ? [.. Pins, pin.Seq] : Without(pin.Seq));
        draft.Audit(pin.Actor.Member, pin.On ? SteeringActions.Pin : SteeringActions.Unpin, room.Id, $"{pin.Seq}");
        return Done with { At = draft.At };
    }

    public RoomAnswer DecidePause(PauseWriting pause, Draft draft)
    {
        if ((room.Proceedings.Paused ?? false) != pause.On)
        {
            room.Proceed(draft, room.Proceedings with { Paused = pause.On ? true : null });
            draft.Audit(pause.Actor.Member, pause.On ? SteeringActions.Pause : SteeringActions.Resume, room.Id);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    /// <summary>A pin goes when its message is hidden, or is edited into words that the chair has not chosen.</summary>
    public void Follow(Draft draft, Entry entry)
    {
        if (
            entry is { Kind: EntryKind.Hidden or EntryKind.Edited, Target: { } target }
            && Pins.Contains(target)
            && (entry.Kind == EntryKind.Hidden || !room.Leads(entry.Author!))
        )
        {
            SetPins(draft, Without(target));
        }
    }

    private long[] Without(long seq) => Array.FindAll(Pins, it => it != seq);

    private void SetPins(Draft draft, long[] pins) =>
        room.Proceed(draft, room.Proceedings with { Pins = pins.Length > 0 ? pins : null });
}
