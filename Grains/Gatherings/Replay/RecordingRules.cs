using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Decides when a gathering's sound and shared screen are recorded. Only the chair starts a recording, and nothing is
/// recorded while the meeting deals with a person.
/// </summary>
public sealed class RecordingRules(Room room)
{
    /// <summary>
    /// The branch is evaluating its members. <see cref="SoundRecorder"/> reads this from the database.
    /// </summary>
    public bool IsEvaluating { get; set; }

    public bool CannotStoreSound { get; set; }

    /// <summary>
    /// Nothing is recorded during breakout groups (<c>Split</c>), although the state stays <c>On</c>.
    /// </summary>
    public bool IsRecording => room.Proceedings is { Recording: RecordingState.On, Split: null };

    /// <summary>Every vote but a resolution is about people: it fills posts, admits a member or elects.</summary>
    private bool IsAboutPeople =>
        IsEvaluating
        || room.Overtime.RunningElection is not null
        || room.Proceedings.IsAtItemAboutPerson()
        || (
            room.TakesVotes
            && room.Votes.Open is { Vote: var vote }
            && (vote.Rule != VoteRule.Resolution || VoteTopics.IsPersonal(vote.Topic))
        );

    public RoomAnswer DecideRecording(SetRecording set, UnitOfWork work)
    {
        if (room.Chairing.AuthorizeChair(set.Actor) is { } notChair)
        {
            return Refuse(notChair);
        }

        var isAlreadyAsRequested =
            set.On == (room.Proceedings.Recording == RecordingState.On) && room.Proceedings.RecordingPaused is null;
        if (isAlreadyAsRequested)
        {
            return Done with { At = work.At };
        }

        if (set.On && ValidateRecording() is { } refusal)
        {
            return Refuse(refusal);
        }

        if (set.On)
        {
            // A speaker must be warned of the recording first. The warning is shown when a microphone opens, so all are
            // closed.
            room.Stage.Microphones.State.CloseAll();
        }

        // A presenter is looking at what they share, and would not notice that it is now recorded.
        if (set.On && room.Proceedings.Screen?.By != set.Actor.Member)
        {
            room.Feeds.EndScreen(work);
        }

        room.SetProceedings(
            work,
            room.Proceedings with
            {
                Recording = set.On ? RecordingState.On : RecordingState.Off,
                RecordingPaused = null,
            }
        );
        work.Audit(set.Actor.Member, set.On ? RecordingActions.Start : RecordingActions.Stop, room.Id);
        return Done with { At = work.At };
    }

    /// <summary>
    /// The room's state after moving to another agenda item. A title does not show what people will say, so except in a
    /// Party lesson the recording pauses until the chair resumes it.
    /// </summary>
    public Proceedings AtItem(int item)
    {
        var next = room.Proceedings with { Current = item };
        var wasNeverStartedOrHasEnded =
            next is { Recording: not (RecordingState.On or RecordingState.Barred), RecordingPaused: null };
        if (wasNeverStartedOrHasEnded)
        {
            return next;
        }

        // Barred means stopped for privacy. At the next harmless item it becomes paused, which is Off with a flag.
        return next.IsAtItemAboutPerson() ? next with { Recording = RecordingState.Barred, RecordingPaused = null }
            : next.Recording == RecordingState.On && room.Info.Type == GatheringType.Lesson ? next
            : next with { Recording = RecordingState.Off, RecordingPaused = true };
    }

    /// <summary>Ends a recording that may not or cannot go on. Only the chair begins it again.</summary>
    public void CheckRecording(UnitOfWork work)
    {
        if (room.Proceedings.Recording == RecordingState.On && (IsAboutPeople || CannotStoreSound))
        {
            StopRecording(work, IsAboutPeople ? RecordingState.Barred : RecordingState.Failed);
        }
    }

    private Refusal? ValidateRecording() =>
        room.Info.Type.IsLifeMeeting() ? RecordingRefusals.LifeMeeting
        : IsAboutPeople ? RecordingRefusals.Personal
        : room.Proceedings.Split is not null ? GroupRefusals.Out
        : room.Proceedings.Voice is null ? RecordingRefusals.NoVoice
        : CannotStoreSound ? RecordingRefusals.Disk
        : null;

    public void StopRecording(UnitOfWork work, RecordingState why)
    {
        if (room.Proceedings is { Recording: RecordingState.On } or { RecordingPaused: true })
        {
            room.SetProceedings(work, room.Proceedings with { Recording = why, RecordingPaused = null });
        }
    }
}
