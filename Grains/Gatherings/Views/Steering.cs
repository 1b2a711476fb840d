using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>What <see cref="Steering"/> needs from its meeting.</summary>
public interface ISteeredRoom
{
    string Id { get; }
    Proceedings Proceedings { get; }

    bool IsOfficer(Actor actor);

    /// <summary>Whether the member is the chair or the lecturer.</summary>
    bool Leads(string member);

    /// <summary>Whether the member is the one who has been given the right to speak.</summary>
    bool HasFloor(string member);

    void SetProceedings(UnitOfWork work, Proceedings next);
}

/// <summary>
/// The part of a meeting's room that decides two tools of the chair: pinning messages, and pausing everybody else's
/// writing. Both are kept in the meeting's <see cref="Proceedings"/>.
/// </summary>
public sealed class Steering(ISteeredRoom room, PostingState posting)
{
    public const int MaxPins = 3;

    private long[] Pins => room.Proceedings.Pins ?? [];

    /// <summary>Returns a refusal if writing is paused for this author, or else null.</summary>
    public Refusal? AuthorizeWrite(Actor author) =>
        room.Proceedings.Paused == true
        && !room.IsOfficer(author)
        && !room.Leads(author.Member)
        && !room.HasFloor(author.Member)
            ? SteeringRefusals.Paused
            : null;

    public RoomAnswer DecidePin(PinMessage pin, UnitOfWork work)
    {
        var isAlreadyAsRequested = Pins.Contains(pin.Seq) == pin.On;
        if (isAlreadyAsRequested)
        {
            return Done with { At = work.At };
        }

        if (pin.On && posting.Find(pin.Seq) is not { Hidden: false, Question: false })
        {
            return Refuse(SteeringRefusals.PinTarget);
        }

        if (pin.On && Pins.Length >= MaxPins)
        {
            return Refuse(SteeringRefusals.TooManyPins);
        }

        SetPins(work, pin.On ? [.. Pins, pin.Seq] : Without(pin.Seq));
        work.Audit(pin.Actor.Member, pin.On ? SteeringActions.Pin : SteeringActions.Unpin, room.Id, $"{pin.Seq}");
        return Done with { At = work.At };
    }

    public RoomAnswer DecidePause(PauseWriting pause, UnitOfWork work)
    {
        if ((room.Proceedings.Paused ?? false) != pause.On)
        {
            room.SetProceedings(work, room.Proceedings with { Paused = pause.On ? true : null });
            work.Audit(pause.Actor.Member, pause.On ? SteeringActions.Pause : SteeringActions.Resume, room.Id);
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>
    /// Unpins a message that is hidden, or is edited by anyone but the chair or the lecturer, who did not choose the
    /// new text.
    /// </summary>
    public void UnpinIfChanged(UnitOfWork work, Entry entry)
    {
        if (
            entry is { Kind: EntryKind.Hidden or EntryKind.Edited, Target: { } target }
            && Pins.Contains(target)
            && (entry.Kind == EntryKind.Hidden || !room.Leads(entry.Author!))
        )
        {
            SetPins(work, Without(target));
        }
    }

    private long[] Without(long seq) => Array.FindAll(Pins, it => it != seq);

    private void SetPins(UnitOfWork work, long[] pins) =>
        room.SetProceedings(work, room.Proceedings with { Pins = pins.Length > 0 ? pins : null });
}
