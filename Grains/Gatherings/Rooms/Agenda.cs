using Dapper;
using Storage;
using Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Replaces the agenda. Once the meeting is open items can only be added, because votes and gists refer to them by
/// number.
/// </summary>
[GenerateSerializer, Immutable, Alias("set-agenda")]
public sealed record SetAgenda(Actor By, [property: Id(0)] AgendaItem[] Items) : RoomCommand(By), IOrder
{
    internal override Phase During => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideAgenda(this, draft);
}

/// <summary>下一项. It names the item, so that a retry or a second officer's click doesn't skip one.</summary>
[GenerateSerializer, Immutable, Alias("go-to-item")]
public sealed record GoToItem(Actor By, [property: Id(0)] int Item) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideItem(this, draft);
}

/// <summary>The 记录人 or an officer writes the gist of an item, until the minutes are signed.</summary>
[GenerateSerializer, Immutable, Alias("write-gist")]
public sealed record WriteGist(Actor By, [property: Id(0)] int Item, [property: Id(1)] string Text) : RoomCommand(By)
{
    internal override Phase During => Phase.Open | Phase.Over;

    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideGist(this, draft);
}

[method: ExplicitConstructor]
public sealed record ItemGist(int Item, string Text) : IRoomFact
{
    RowWrite IRoomFact.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into agenda_gist (gathering, item, text) values ({gathering}, {Item}, {Text})
            on conflict (gathering, item) do update set text = excluded.text
            """
        );
}

/// <summary>The study item that the room shows on top.</summary>
internal sealed record StudyMaterial(string Item) : IRoomFact
{
    RowWrite IRoomFact.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into study_gathering (gathering, item) values ({gathering}, {Item})
                on conflict (gathering) do update set item = excluded.item
            """
        );
}

/// <summary>The agenda: the roll call, then item by item.</summary>
internal sealed partial class Room
{
    public Proceedings Proceedings => Terms.Proceedings;

    internal RoomAnswer DecideAgenda(SetAgenda set, Draft draft)
    {
        if (AgendaItem.Checked(set.Items) is not { } items)
        {
            return Refuse(AgendaRefusals.Agenda);
        }

        if (IsOpen && !items.Take(Proceedings.Agenda.Length).SequenceEqual(Proceedings.Agenda))
        {
            return Refuse(AgendaRefusals.Fixed);
        }

        if (!items.SequenceEqual(Proceedings.Agenda))
        {
            Proceed(draft, Proceedings with { Agenda = items });
            draft.Audit(set.By.Member, RoomActions.Agenda, Id);
        }

        return Done with
        {
            At = draft.At,
        };
    }

    internal RoomAnswer DecideItem(GoToItem go, Draft draft)
    {
        if ((AskChair(go.By) ?? AskItem(go.Item)) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (go.Item != Proceedings.Current)
        {
            Proceed(draft, Proceedings with { Current = go.Item });
        }

        return Done with
        {
            At = draft.At,
        };
    }

    internal RoomAnswer DecideGist(WriteGist write, Draft draft)
    {
        if (!RosterScope.Records(Charter, Proceedings, write.By))
        {
            return Refuse(Knows(write.By) ? AgendaRefusals.RecorderOnly : Rulebook.NotFound);
        }

        var text = PlainText.Clean(write.Text, lines: true);
        var refusal =
            Terms.State is not (GatheringState.Open or GatheringState.Closed) ? AgendaRefusals.GistSigned
            : PlainText.CodePoints(text) > AgendaItem.GistCodePoints ? AgendaRefusals.GistTooLong
            : AskItem(write.Item);
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        draft.Add(new ItemGist(write.Item, text));
        return Done with { At = draft.At };
    }

    /// <summary>
    /// Until enough people are there, a 民主生活会 is only a roll call. People who leave after its first item stop nothing.
    /// </summary>
    private bool WaitsForPeople(RoomCommand command) =>
        Charter.Type == GatheringType.DemocraticLife
        && IsOpen
        && Proceedings.Current == 0
        && command is GoToItem or WriteGist or Post or AskQuestion or GiveFloor or OpenPoll or Gatherings.Decide
        && Attendance.People.Count(static who => who is { Expected: true, Inside: true })
            < Charter.Type.NeededToBegin(Counts.Expected);

    private Refusal? AskItem(int item) => item >= 1 && item <= Proceedings.Agenda.Length ? null : AgendaRefusals.Item;

    private void Proceed(Draft draft, Proceedings next)
    {
        Change(draft, Terms with { Proceedings = next });
        if (IsOpen)
        {
            Write(draft, new Entry(draft.NextSeq, EntryKind.Proceedings, draft.At) { Proceedings = next });
            ShowMaterial(draft);
        }
        else
        {
            _fold.Proceedings = next;
        }
    }

    // The material of the latest item that has any. Before the first such item it is that item's.
    private void ShowMaterial(Draft draft)
    {
        var material = Proceedings.Agenda.Select(static item => item.Study).ToArray();
        if (
            (
                material.Take(Proceedings.Current).OfType<string>().LastOrDefault()
                ?? material.OfType<string>().FirstOrDefault()
            ) is
            { } study
        )
        {
            draft.Add(new StudyMaterial(study));
        }
    }
}
