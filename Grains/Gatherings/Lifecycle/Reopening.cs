namespace Grains.Gatherings;

/// <summary>
/// The part of a <see cref="Room"/> that reopens a meeting which ended too soon. The meeting continues in the same log
/// and with the same roster. <see cref="ReopenRules"/> decides who may do that.
/// </summary>
public sealed class Reopening(Room room)
{
    /// <summary>The least time left after a reopening, so that the meeting does not close again at once.</summary>
    private static readonly TimeSpan MinRemainingTime = TimeSpan.FromMinutes(15);

    private DateTimeOffset? _closedAt;

    /// <summary>The total time for which the meeting was closed before it was reopened.</summary>
    public TimeSpan Breaks { get; private set; }

    /// <summary>
    /// Whether the entry records a reopening. That uses the kind Opened, which every reader of a log knows, but unlike
    /// the first opening it has an author.
    /// </summary>
    public static bool IsReopening(Entry entry) => entry is { Kind: EntryKind.Opened, Author: not null };

    /// <summary>
    /// Opens the meeting again, resumes the stays of those on site, and announces it to everybody invited. Points
    /// awarded at the first close are kept, because people may have left when it closed.
    /// </summary>
    public void Reopen(Actor actor, UnitOfWork work)
    {
        var closesAt =
            room.Terms.ClosesAt > work.At + MinRemainingTime ? room.Terms.ClosesAt : work.At + MinRemainingTime;
        // The room's clock restarts at the system time, so its offset (ClockSet) is zero. Chaired keeps the meeting
        // from ending as "not held" for lack of a chair.
        room.SetTerms(
            work,
            room.Terms with
            {
                State = GatheringState.Open,
                ClosedAt = null,
                ClockSet = TimeSpan.Zero,
                Chaired = true,
            }
        );
        room.Log.Write(work, new Entry(work.NextSeq, EntryKind.Opened, work.At, actor.Member, actor.Name));
        room.Log.Write(work, new Entry(work.NextSeq, EntryKind.Extended, work.At, Value: closesAt.Ms()));
        foreach (var who in room.Attendance.People.Where(static who => who.OnSite).ToList())
        {
            // The attendance may have been corrected since the close to say that this person was never there. The close
            // ended every stay, so begin a new one, or else clear the roster's on-site flag (OnSiteMark).
            var wasThere = who.Presence == Presence.Present;
            if (room.Attendance.SetOnSite(who, wasThere, work.At) is { } mark)
            {
                work.Add(mark);
            }

            if (!wasThere)
            {
                work.Add(new OnSiteMark(who.Member, On: false));
            }
        }

        // The next close writes the draft minutes and these roster flags (never signed in, lost their place) again.
        room.Lifecycle.Minutes = null;
        work.Add(SqlWrite.May($"delete from minutes where gathering = {room.Id} and signed_at is null"));
        work.Add(SqlWrite.May($"update roster_line set not_joined = 0, lapsed = 0 where gathering = {room.Id}"));
        // Have the branch's meeting duties recounted.
        work.Add(new GatheringTouched());
        work.Audit(actor.Member, RoomActions.Reopen, room.Id);
        work.News.Add(("opened", null));
    }

    public void Apply(Entry entry)
    {
        if (entry.Kind == EntryKind.Closed)
        {
            _closedAt = entry.At;
        }
        else if (IsReopening(entry) && entry.At > _closedAt)
        {
            Breaks += entry.At - _closedAt.Value;
        }
    }
}
