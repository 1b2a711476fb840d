using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The part of a meeting's room that manages its roles: the chair, the recorder (minute-taker) and the observers who
/// sit in. It decides handovers of the chair, and tracks whether a chair has turned up, since a planned meeting without
/// one is not held.
/// </summary>
public sealed class Chairing(Room room)
{
    public NamedPerson Chair => room.Proceedings.Chair ?? new NamedPerson(room.Info.Summoner, room.Info.SummonerName);

    /// <summary>
    /// The chair no longer holds a post that may chair. It is refreshed before each batch of commands that depends on
    /// it.
    /// </summary>
    public bool IsVacant { get; set; }

    /// <summary>Whether anybody who may chair has attended. It need not be <see cref="Chair"/>.</summary>
    public bool WasChaired => room.Terms.Chaired;

    public bool MayChair(Actor actor) => RosterScope.MayChair(room.Info, actor);

    /// <summary>A meeting that votes has one chair at a time. Any officer can lead the other kinds.</summary>
    public bool IsChair(Actor actor) =>
        MayChair(actor) && (!room.Info.Type.HoldsVotes() || actor.Member == Chair.Member);

    public Refusal? AuthorizeChair(Actor actor)
    {
        if (IsChair(actor))
        {
            return null;
        }

        return room.IsVisibleTo(actor) ? AgendaRefusals.ChairOnly : CommonRefusals.NotFound;
    }

    public RoomAnswer DecideChair(PassChair pass, UnitOfWork work)
    {
        if (!MayChair(pass.Actor) || !MayChair(pass.To))
        {
            // Both people need the right to chair this kind of meeting.
            return Refuse(AgendaRefusals.ChairNamed);
        }

        if (pass.To.Member == Chair.Member)
        {
            return Done with { At = work.At };
        }

        // Only the chair or the secretary can pass the role on, unless its holder has been away for some minutes.
        if (!IsChair(pass.Actor) && !Rights.IsSecretary(pass.Actor, room.Info.Node) && !ChairIsGone(work.At))
        {
            return Refuse(AgendaRefusals.ChairHere);
        }

        // An outgoing chair who never came is not listed as a former chair.
        var former = room.Attendance.Find(Chair.Member)?.FirstIn is null
            ? room.Proceedings.FormerChairs
            : room.Proceedings.FormerChairs.Append(Chair);
        IsVacant = false;
        room.SetProceedings(
            work,
            room.Proceedings with
            {
                Chair = NamedPerson.From(pass.To),
                FormerChairs = [.. former.Where(it => it.Member != pass.To.Member)],
            }
        );
        work.Audit(pass.Actor.Member, RoomActions.Chair, room.Id, pass.To.Member);
        return Done with { At = work.At };
    }

    public RoomAnswer DecideRecorder(NameRecorder appoint, UnitOfWork work)
    {
        if (AuthorizeChair(appoint.Actor) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (appoint.Recorder != room.Proceedings.Recorder)
        {
            room.SetProceedings(work, room.Proceedings with { Recorder = appoint.Recorder });
            work.Audit(appoint.Actor.Member, RoomActions.Recorder, room.Id, appoint.Recorder?.Member ?? "");
        }

        return Done with
        {
            At = work.At,
        };
    }

    // Only a connected device counts as being here. Being marked on site does not, because nobody can run a vote
    // without a device.
    public bool ChairIsGone(DateTimeOffset now)
    {
        var chair = room.Attendance.Find(Chair.Member);
        var away = now - (chair?.LastSeen ?? room.Terms.OpenedAt);
        return IsVacant || (room.IsOpen && chair is not { Connected: true } && away >= RoomLimits.ChairAway);
    }

    /// <summary>A chair who marks people as on site has attended, even without entering the room.</summary>
    public void MarkChairedByRollCall(Actor actor, UnitOfWork work)
    {
        if (room.IsOpen && !room.Terms.Chaired && MayChair(actor))
        {
            room.SetTerms(work, room.Terms with { Chaired = true });
        }
    }

    /// <summary>Records that the meeting has a chair, once somebody who may chair gives an officer's command or enters other than as an observer.</summary>
    public void NoteChaired(RoomCommand command, UnitOfWork work)
    {
        if (!room.IsOpen || room.Terms.Chaired)
        {
            return;
        }

        // A program that reads with its owner's API token does not attend.
        var entersToTakePart =
            command is Enter { IsProgram: false } && room.Attendance.Find(command.Actor.Member) is { SitsIn: false };
        if ((command is IOfficerCommand || entersToTakePart) && MayChair(command.Actor))
        {
            room.SetTerms(work, room.Terms with { Chaired = true });
        }
    }

    // Observers are listed even if they only watch from the console, so that nobody follows a meeting unseen.
    public void SitIn(Actor observer, UnitOfWork work)
    {
        if (!room.Proceedings.Observers.Any(it => it.Member == observer.Member))
        {
            room.Attendance.SitIn(NamedPerson.From(observer));
            room.SetProceedings(
                work,
                room.Proceedings with
                {
                    Observers = [.. room.Proceedings.Observers, NamedPerson.From(observer)],
                }
            );
        }
    }
}
