using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a meeting's room that decides the commands for editing the agenda and moving to an item. Items are
/// numbered from 1; item 0 is the roll call. An item can be marked as being about a person, which keeps it from being
/// recorded. Changes go into the unit of work, which the grain commits.
/// </summary>
public sealed class Agenda(Room room)
{
    public RoomAnswer DecideAgenda(SetAgenda set, UnitOfWork work)
    {
        if (AgendaItem.CleanOrNull(set.Items) is not { } requested)
        {
            return Refuse(AgendaRefusals.Agenda);
        }

        var before = room.Proceedings.Agenda;
        if (Edits.Merge(set.Was, new { Items = requested }, new { Items = before }, out var edit) is { } clash)
        {
            return Refuse(clash);
        }

        AgendaItem[] items = [.. edit.Items.Select(KeepMark)];
        if (room.IsOpen && !items.Take(before.Length).Select(Unmarked).SequenceEqual(before.Select(Unmarked)))
        {
            return Refuse(AgendaRefusals.Fixed);
        }

        if (!items.SequenceEqual(before))
        {
            room.SetProceedings(work, room.Proceedings with { Agenda = items });
            work.Audit(set.Actor.Member, RoomActions.Agenda, room.Id);
        }

        return Done with
        {
            At = work.At,
        };
    }

    public RoomAnswer DecideItem(GoToItem go, UnitOfWork work)
    {
        if ((room.Chairing.AuthorizeChair(go.Actor) ?? ValidateItem(go.Item)) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (go.Item != room.Proceedings.Current)
        {
            room.SetProceedings(work, room.Recording.AtItem(go.Item));
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>
    /// Whether the command must wait because a democratic life meeting (民主生活会) has too few people to get past the
    /// roll call. Once the first item has begun, people leaving block nothing.
    /// </summary>
    public bool WaitsForPeople(RoomCommand command) =>
        room.Info.Type == GatheringType.DemocraticLife
        && room.IsOpen
        && room.Proceedings.Current == 0
        && command is GoToItem or Post or AskQuestion or GiveFloor or OpenPoll or Gatherings.Decide
        && room.Attendance.People.Count(static who => who is { Expected: true, Inside: true })
            < room.Info.Type.NeededToBegin(room.Counts.Expected);

    private static AgendaItem Unmarked(AgendaItem item) => item with { AboutPerson = null };

    /// <summary>
    /// Keeps an item's "about a person" mark unless the request says false, so that a client unaware of marks cannot
    /// erase one.
    /// </summary>
    private AgendaItem KeepMark(AgendaItem item, int index)
    {
        var agenda = room.Proceedings.Agenda;
        var known =
            agenda.ElementAtOrDefault(index) is var atSamePlace && (room.IsOpen || atSamePlace?.Title == item.Title)
                ? atSamePlace
                : Array.Find(agenda, other => other.Title == item.Title);
        return item with { AboutPerson = (item.AboutPerson ?? known?.AboutPerson) == true ? true : null };
    }

    private Refusal? ValidateItem(int item) =>
        item >= 1 && item <= room.Proceedings.Agenda.Length ? null : AgendaRefusals.Item;

    // Shows the study material of the latest item reached that has any, or else of the first item that has any.
    public void ShowMaterial(UnitOfWork work)
    {
        var material = room.Proceedings.Agenda.Select(static item => item.Study).ToArray();
        if (
            (
                material.Take(room.Proceedings.Current).OfType<string>().LastOrDefault()
                ?? material.OfType<string>().FirstOrDefault()
            ) is
            { } study
        )
        {
            work.Add(new StudyMaterial(study));
        }
    }
}
