using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Splits a gathering (the hall) into breakout groups, assigns and moves people, and calls them back. Each group then
/// runs in a grain of its own. Everybody keeps their seat in the hall while they are in a group, so their attendance is
/// not interrupted. A SqlWrite.Must fails the commit if it changes no row; a SqlWrite.May does not.
/// </summary>
public sealed class Splitting(Room room)
{
    /// <summary>Null unless the gathering is split now.</summary>
    public GroupsState? Groups { get; set; }

    public LateSummaries LateSummaries { get; } = new(room);

    public Refusal? ValidateSplit(Actor actor, SplitRequest request) =>
        !room.IsOpen ? GatheringRefusals.NotOpen
        : room.Chairing.AuthorizeChair(actor) is { } refusal ? refusal
        : request.By is not { } how || !Enum.IsDefined(how) ? CommonRefusals.Invalid
        : how == SplitBy.Random && request.Size is not (>= 2 and <= BreakoutLimits.MaxPeople) ? GroupRefusals.Size
        : null;

    /// <summary>
    /// Proposes the groups. Somebody on site without a phone is left out, and gets a group when they open the
    /// gathering's page.
    /// </summary>
    public (Refusal? Refusal, PlannedGroup[] Groups) Plan(
        Actor actor,
        SplitRequest request,
        IReadOnlyDictionary<string, SplitUnit> units
    )
    {
        GroupSeat[] people =
        [
            .. room.Attendance.People.Where(who => HasDevice(who) && GoesToAGroup(who, actor.Member)).Select(SeatOf),
        ];
        if (people.Length < 2)
        {
            return (GroupRefusals.TooFew, []);
        }

        var groups =
            request.By == SplitBy.Random
                ? GroupPlanner.AtRandom(people, request.Size!.Value, Random.Shared)
                : GroupPlanner.ByUnit(people, units);
        return groups.Length > BreakoutLimits.MaxGroups ? (GroupRefusals.TooMany, []) : (null, groups);
    }

    public Refusal? Split(Actor actor, SplitRequest request, PlannedGroup[] groups, UnitOfWork work)
    {
        var question = Texts.Required(() => request.Question);
        if (room.Proceedings.Split is { } running)
        {
            // The same request again is a retry after a lost answer.
            return (running.Leader, running.Question, running.By) == (actor.Member, question, request.By)
                ? null
                : GroupRefusals.Out;
        }

        var endsAt = WallTime(work) + ((request.Minutes ?? 0) * 60_000L);
        var refusal =
            question is null ? GroupRefusals.Question
            : room.Votes.Open is not null ? VoteRefusals.Running
            : ValidateGroupsEnd(endsAt, work);
        if (refusal is not null)
        {
            return refusal;
        }

        // A split is identified by the log's next sequence number, called its round.
        var round = work.NextSeq;
        Groups = new GroupsState();
        foreach (var (nth, group) in groups.Index())
        {
            var id = RoomId.OfGroup(room.Id, round, nth + 1);
            Groups.Add(id, group);
            work.Add(
                SqlWrite.Must(
                    $"""
                    insert into breakout (id, gathering, round, number, question, name, unit, seats, ended, summary,
                        handed_in, head, fence, alive_at)
                    values ({id}, {room.Id}, {round}, {nth + 1}, {question}, {group.Name}, {group.Unit},
                        {GroupSeat.Write(group.Seats)}, 0, '', 0, 0, 0, {work.At})
                    """
                )
            );
        }

        room.Stage.Microphones.State.CloseAll();
        room.Feeds.EndAll(work);
        room.FilmShow.Pause(work);
        room.SetProceedings(
            work,
            room.Proceedings with
            {
                Split = new GroupSplit(round, question!, request.By!.Value, endsAt, actor.Member),
            }
        );
        work.Audit(actor.Member, GroupActions.Split, room.Id, $"{groups.Length}");
        return null;
    }

    public RoomAnswer DecideFindGroup(FindGroup find, UnitOfWork work)
    {
        if (room.Attendance.Find(find.Actor.Member) is not { } who)
        {
            return Refuse(CommonRefusals.NotFound);
        }

        if (Groups is null || !GoesToAGroup(who, room.Proceedings.Split!.Leader))
        {
            return Done with { Group = who.Inside ? Groups?.GroupOf(who.Member) : null };
        }

        if (Groups.GroupOf(who.Member) is not { } group)
        {
            group = Groups.GroupForLatecomer(who.Member);
            Seat(group, SeatOf(who), work);
        }

        return Done with
        {
            Group = group,
        };
    }

    /// <summary>Moves a member. The answer names the group that they left, so that the caller can refresh it.</summary>
    public RoomAnswer DecideMove(MoveToGroup move, UnitOfWork work)
    {
        if (room.Chairing.AuthorizeChair(move.Actor) is { } notChair)
        {
            return Refuse(notChair);
        }

        if (Groups is null)
        {
            return Refuse(GroupRefusals.NotOut);
        }

        var (who, from) = (room.Attendance.Find(move.Member), Groups.GroupOf(move.Member));
        if (from == move.Group)
        {
            return Done with { At = work.At };
        }

        var refusal =
            Groups.SizeOf(move.Group) is not { } size ? GroupRefusals.NoSuchGroup
            : who is null || (from is null && !GoesToAGroup(who, room.Proceedings.Split!.Leader))
                ? GroupRefusals.NotMovable
            : size >= BreakoutLimits.MaxPeople ? GroupRefusals.Full
            : null;
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        if (from is not null)
        {
            Store(from, Groups.Unseat(move.Member), work);
        }

        Seat(move.Group, SeatOf(who!), work);
        (work.MovedPeople ??= []).Add(move.Member);
        work.Audit(move.Actor.Member, GroupActions.Move, room.Id, move.Member);
        return Done with { At = work.At, Group = from };
    }

    /// <summary>Ends the groups now or, given a time, extends them until then. An earlier time is ignored.</summary>
    public RoomAnswer DecideEndGroups(EndGroups end, UnitOfWork work)
    {
        if (room.Chairing.AuthorizeChair(end.Actor) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (room.Proceedings.Split is not { } split)
        {
            return end.At is null ? Done : Refuse(GroupRefusals.NotOut);
        }

        if (end.At is not { } at)
        {
            CallGroupsBack(work);
            work.Audit(end.Actor.Member, GroupActions.End, room.Id);
        }
        else if (at > split.EndsAt)
        {
            if (ValidateGroupsEnd(at, work) is { } tooLong)
            {
                return Refuse(tooLong);
            }

            room.SetProceedings(work, room.Proceedings with { Split = split with { EndsAt = at } });
        }

        return Done with
        {
            At = work.At,
        };
    }

    public RoomAnswer DecideAnnouncement(AnnounceToGroups announcement, UnitOfWork work)
    {
        if (room.Proceedings.Split is not { } split)
        {
            return Refuse(GroupRefusals.NotOut);
        }

        var posted = room.Conversation.Post(
            new Post(announcement.Actor, announcement.ClientId, announcement.Text, null, null),
            work
        );
        // A retry returns its first sequence number, and must not replace a newer announcement.
        if (posted.Refusal is null && posted.Seq > (split.Notice ?? split.Round))
        {
            room.SetProceedings(work, room.Proceedings with { Split = split with { Notice = posted.Seq } });
        }

        return posted;
    }

    public void EndGroupsIfDue(UnitOfWork work)
    {
        if (WallTime(work) >= room.Proceedings.Split?.EndsAt)
        {
            CallGroupsBack(work);
        }
    }

    public void CallGroupsBack(UnitOfWork work)
    {
        if (Groups is not null)
        {
            work.Add(SqlWrite.May($"update breakout set ended = 1 where gathering = {room.Id} and ended = 0"));
            (work.ChangedGroups ??= []).UnionWith(Groups.Ids);
            Groups = null;
            room.SetProceedings(work, room.Proceedings with { Split = null, HadGroups = true });
        }
    }

    public void MuteInGroup(string member, bool on, UnitOfWork work)
    {
        if (Groups?.GroupOf(member) is { } group)
        {
            Seat(group, SeatOf(room.Attendance.Find(member)!) with { Muted = on }, work);
        }
    }

    /// <summary>
    /// Has the attendee's group reload their state. Somebody without a group may be visiting any, so then all groups
    /// reload.
    /// </summary>
    public void RefreshGroupOf(Attendee who, UnitOfWork work)
    {
        if (Groups is not null && (who.Connected || Guests.IsGuest(who.Member)))
        {
            (work.ChangedGroups ??= []).UnionWith(Groups.GroupOf(who.Member) is { } own ? [own] : Groups.Ids);
        }
    }

    private void Seat(string group, GroupSeat seat, UnitOfWork work) => Store(group, Groups!.Seat(group, seat), work);

    private static void Store(string group, GroupSeat[] seats, UnitOfWork work)
    {
        work.Add(SqlWrite.Must($"update breakout set seats = {GroupSeat.Write(seats)} where id = {group}"));
        (work.ChangedGroups ??= []).Add(group);
    }

    private Refusal? ValidateGroupsEnd(long endsAt, UnitOfWork work) =>
        endsAt - WallTime(work) is <= 0 or > BreakoutLimits.MaxMinutes * 60_000L ? GroupRefusals.Minutes
        : endsAt > room.Terms.ClosesAt.ToUnixTimeMilliseconds() ? GroupRefusals.PastTheEnd
        : null;

    // A guest's page holds no connection, and keeps its seat by polling.
    private static bool HasDevice(Attendee who) => who.Connected || who.IsInGrace || Guests.IsGuest(who.Member);

    // Everybody on the roster who is in the room goes, except the chair and whoever split the gathering.
    private bool GoesToAGroup(Attendee who, string leader) =>
        who is { Inside: true, Line: not null } && who.Member != leader && who.Member != room.Chairing.Chair.Member;

    private GroupSeat SeatOf(Attendee who) => new(who.Member, who.Name, room.Log.Projection.IsMuted(who.Member));

    /// <summary>The turn's time by the system clock, which is ClockSet ahead of the room's own clock.</summary>
    private long WallTime(UnitOfWork work) => (work.At + room.Terms.ClockSet).ToUnixTimeMilliseconds();
}
