using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>A meeting that ended too soon goes on in the same log, with the same roster.</summary>
public sealed class Reopening(Room room)
{
    /// <summary>What it has left at least, so that one which ran out of time does not close again at once.</summary>
    private static readonly TimeSpan ShortestRest = TimeSpan.FromMinutes(15);

    private DateTimeOffset? _closedAt;

    /// <summary>For how long it was closed in between.</summary>
    public TimeSpan Breaks { get; private set; }

    /// <summary>It is written as an opening, which every reader of a log knows. Only the first opening has no author.</summary>
    public static bool Marks(Entry entry) => entry is { Kind: EntryKind.Opened, Author: not null };

    /// <summary>Points that the first end gave stay: people may have left because of it.</summary>
    public void Reopen(Actor actor, Draft draft)
    {
        var closesAt = room.Terms.ClosesAt > draft.At + ShortestRest ? room.Terms.ClosesAt : draft.At + ShortestRest;
        room.Change(
            draft,
            room.Terms with
            {
                State = GatheringState.Open,
                ClosedAt = null,
                ClockSet = TimeSpan.Zero,
                Chaired = true,
            }
        );
        room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.Opened, draft.At, actor.Member, actor.Name));
        room.Log.Write(draft, new Entry(draft.NextSeq, EntryKind.Extended, draft.At, Value: closesAt.Ms()));
        foreach (var who in room.Attendance.People.Where(static who => who.OnSite).ToList())
        {
            // The record may have been corrected to say that they were never there.
            var wasThere = who.Presence == Presence.Present;
            if (room.Attendance.SetOnSite(who, wasThere, draft.At) is { } mark)
            {
                draft.Add(mark);
            }

            if (!wasThere)
            {
                draft.Add(new OnSiteMark(who.Member, On: false));
            }
        }

        // The next end writes these again.
        room.Lifecycle.Minutes = null;
        draft.Add(SqlWrite.May($"delete from minutes where gathering = {room.Id} and signed_at is null"));
        draft.Add(SqlWrite.May($"update roster_line set not_joined = 0, lapsed = 0 where gathering = {room.Id}"));
        draft.Add(new GatheringTouched());
        draft.Audit(actor.Member, RoomActions.Reopen, room.Id);
        draft.News.Add(("opened", null));
    }

    public void Apply(Entry entry)
    {
        if (entry.Kind == EntryKind.Closed)
        {
            _closedAt = entry.At;
        }
        else if (Marks(entry) && entry.At > _closedAt)
        {
            Breaks += entry.At - _closedAt.Value;
        }
    }
}
