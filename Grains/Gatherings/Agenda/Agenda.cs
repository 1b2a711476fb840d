using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>The agenda: the roll call, then item by item.</summary>
public sealed class Agenda(Room room)
{
    public RoomAnswer DecideAgenda(SetAgenda set, Draft draft)
    {
        if (AgendaItem.Checked(set.Items) is not { } requested)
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
            room.Proceed(draft, room.Proceedings with { Agenda = items });
            draft.Audit(set.Actor.Member, RoomActions.Agenda, room.Id);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    public RoomAnswer DecideItem(GoToItem go, Draft draft)
    {
        if ((room.Chairing.AuthorizeChair(go.Actor) ?? ValidateItem(go.Item)) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (go.Item != room.Proceedings.Current)
        {
            room.Proceed(draft, room.Recording.AtItem(go.Item));
        }

        return Done with
        {
            At = draft.At,
        };
    }

    /// <summary>
    /// Until enough people are there, a 民主生活会 is only a roll call. People who leave after its first item stop nothing.
    /// </summary>
    public bool WaitsForPeople(RoomCommand command) =>
        room.Info.Type == GatheringType.DemocraticLife
        && room.IsOpen
        && room.Proceedings.Current == 0
        && command is GoToItem or Post or AskQuestion or GiveFloor or OpenPoll or Gatherings.Decide
        && room.Attendance.People.Count(static who => who is { Expected: true, Inside: true })
            < room.Info.Type.NeededToBegin(room.Counts.Expected);

    private static AgendaItem Unmarked(AgendaItem item) => item with { AboutPerson = null };

    /// <summary>Only an explicit false takes a mark away, so that a program which knows of no marks cannot lose one.</summary>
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

    // The material of the latest item that has any. Before the first such item it is that item's.
    public void ShowMaterial(Draft draft)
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
            draft.Add(new StudyMaterial(study));
        }
    }
}
