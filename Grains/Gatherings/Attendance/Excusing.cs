using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a gathering's (meeting's) room that decides excuses (请假, leave of absence) and their withdrawal.
/// Members excuse themselves; the meeting's officers can excuse anyone, and a branch's their own people. The writes go
/// into the unit of work, which the grain commits.
/// </summary>
public sealed class Excusing(Room room)
{
    /// <summary>Records an excuse. It also works while the gathering is only planned.</summary>
    public RoomAnswer DecideExcuse(ExcuseMember excuse, UnitOfWork work)
    {
        var reason = PlainText.Clean(excuse.Reason);
        var isOfficer = room.IsOfficer(excuse.Actor) || room.Units.LooksAfter(excuse.Actor, excuse.Member);
        if (excuse.Member != excuse.Actor.Member && !isOfficer)
        {
            return room.RefuseNonOfficer(excuse.Actor);
        }

        var who = room.Attendance.Find(excuse.Member);
        // The reason of an existing excuse can be erased at any time, by sending the placeholder "—" (NoReason).
        var erasesReason = reason == Excuse.NoReason && who?.Excuse is not null;
        // Members must excuse themselves before a planned gathering opens. Nobody could reply in advance to one called
        // on the spot.
        if (room.Info.WasPlanned() && !room.Info.IsAhead(room.Terms, work.At) && !isOfficer && !erasesReason)
        {
            return Refuse(GatheringRefusals.ExcuseLate);
        }

        if (reason.Length == 0 || PlainText.CodePoints(reason) > RoomLimits.ReasonCodePoints)
        {
            return Refuse(GatheringRefusals.ExcuseReason);
        }

        if (room.IsOpen && who is not { Expected: true })
        {
            return Refuse(GatheringRefusals.ExcuseNotExpected);
        }

        if (who?.Presence == Presence.Present && !erasesReason)
        {
            return Refuse(GatheringRefusals.ExcusePresent);
        }

        if (who?.Excuse?.Reason != reason)
        {
            var write = new Excuse(excuse.Member, reason, excuse.Actor.Member, work.At);
            work.Add(write);
            work.Audit(excuse.Actor.Member, AttendanceActions.Excuse, room.Info.Id, excuse.Member);
            room.Attendance.Apply(write);
        }

        return Done with
        {
            At = work.At,
        };
    }

    /// <summary>Withdraws an excuse. Accepting the invitation does so too, and passes its own audit action.</summary>
    public RoomAnswer DecideWithdraw(
        WithdrawExcuse withdraw,
        UnitOfWork work,
        string action = AttendanceActions.WithdrawExcuse
    )
    {
        if (
            withdraw.Member != withdraw.Actor.Member
            && !room.IsOfficer(withdraw.Actor)
            && !room.Units.LooksAfter(withdraw.Actor, withdraw.Member)
        )
        {
            return room.RefuseNonOfficer(withdraw.Actor);
        }

        // Before the opening there is no roster to check, so the row is deleted whether or not it exists.
        if (!room.IsOpen || room.Attendance.Find(withdraw.Member) is { Presence: Presence.Excused })
        {
            // Writing an excuse with an empty reason deletes the row.
            var write = new Excuse(withdraw.Member, "", withdraw.Actor.Member, work.At);
            work.Add(write);
            work.Audit(withdraw.Actor.Member, action, room.Info.Id, withdraw.Member);
            room.Attendance.Apply(write);
        }

        return Done with
        {
            At = work.At,
        };
    }
}
