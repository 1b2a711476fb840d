using Dapper;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The command by which an officer replaces a meeting's agenda. Once the meeting is open, items can only be added or
/// marked, because votes and notes refer to them by number. <paramref name="Was"/> holds what the editor started from,
/// to detect a concurrent edit.
/// </summary>
[GenerateSerializer, Immutable, Alias("set-agenda")]
public sealed record SetAgenda(
    Actor Actor,
    [property: Id(0)] AgendaItem[] Items,
    [property: Id(1)] FieldValues? Was = null
) : RoomCommand(Actor), IOfficerCommand
{
    internal override Phase AllowedPhases => Phase.Planned | Phase.Open;

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Agenda.DecideAgenda(this, work);
}

/// <summary>
/// Moves the meeting to an agenda item. It names the item, so that a retry or a second officer's click doesn't skip
/// one.
/// </summary>
[GenerateSerializer, Immutable, Alias("go-to-item")]
public sealed record GoToItem(Actor Actor, [property: Id(0)] int Item) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Agenda.DecideItem(this, work);
}

/// <summary>The minute-taker's notes on one agenda item.</summary>
[method: ExplicitConstructor]
public sealed record ItemGist(int Item, string Text) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into agenda_gist (gathering, item, text) values ({gathering}, {Item}, {Text})
            on conflict (gathering, item) do update set text = excluded.text
            """
        );
}

/// <summary>The study item that the room shows on top.</summary>
internal sealed record StudyMaterial(string Item) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into study_gathering (gathering, item) values ({gathering}, {Item})
                on conflict (gathering) do update set item = excluded.item
            """
        );
}
