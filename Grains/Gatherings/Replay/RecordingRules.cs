namespace Grains.Gatherings;

/// <summary>Whether a gathering is recorded. The names are stored and sent in camelCase; never rename one.</summary>
public enum RecordingState
{
    On,
    Off,

    /// <summary>It ended because the sound could not be stored.</summary>
    Failed,

    /// <summary>It ended because an evaluation, an admission or an election began.</summary>
    Barred,
}

[GenerateSerializer, Immutable, Alias("set-recording")]
public sealed record SetRecording(Actor By, [property: Id(0)] bool On) : RoomCommand(By), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideRecording(this, draft);
}

/// <summary>Whether a branch is rating or grading its members (民主评议).</summary>
public interface IRunningEvaluations
{
    /// <param name="path">Of the branch, or of a 党小组 in it.</param>
    Task<bool> IsEvaluating(string path);
}

/// <summary>When sound is kept.</summary>
internal sealed partial class Room
{
    /// <summary>People are discussed before any vote on them opens, and only the agenda tells of that.</summary>
    private static readonly string[] PersonalWords =
    [
        "发展党员",
        "发展对象",
        "预备党员",
        "转正",
        "选举",
        "换届",
        "评议",
    ];

    /// <summary>What only the database knows: the branch that meets is evaluating its members.</summary>
    public bool IsEvaluating { get; set; }

    public bool CannotStoreSound { get; set; }

    /// <summary>It rests while the groups are out.</summary>
    public bool IsRecording => Proceedings is { Recording: RecordingState.On, Split: null };

    private string CurrentBusiness =>
        $"{Charter.Topic} {Proceedings.Agenda.ElementAtOrDefault(Proceedings.Current - 1)?.Title}";

    private bool IsAboutPeople =>
        IsEvaluating
        || RunningElection is not null
        || (TakesVotes && Array.Exists(PersonalWords, CurrentBusiness.Contains))
        || (
            TakesVotes
            && Votes.Open is { Vote: var vote }
            && (vote.Rule != VoteRule.Resolution || VoteTopics.IsPersonal(vote.Topic))
        );

    internal RoomAnswer DecideRecording(SetRecording set, Draft draft)
    {
        if (AskChair(set.By) is { } notChair)
        {
            return Refuse(notChair);
        }

        if (set.On == (Proceedings.Recording == RecordingState.On))
        {
            return Done with { At = draft.At };
        }

        if (set.On && AskRecording() is { } refusal)
        {
            return Refuse(refusal);
        }

        if (set.On)
        {
            // A speaker has to be told first, and that is done when a microphone opens.
            Microphones.CloseAll();
        }

        Proceed(draft, Proceedings with { Recording = set.On ? RecordingState.On : RecordingState.Off });
        draft.Audit(set.By.Member, set.On ? RecordingActions.Start : RecordingActions.Stop, Id);
        return Done with { At = draft.At };
    }

    /// <summary>Ends a recording that may not or cannot go on. Only the chair begins it again.</summary>
    public void CheckRecording(Draft draft)
    {
        if (Proceedings.Recording == RecordingState.On && (IsAboutPeople || CannotStoreSound))
        {
            StopRecording(draft, IsAboutPeople ? RecordingState.Barred : RecordingState.Failed);
        }
    }

    private Refusal? AskRecording() =>
        Charter.Type.IsLife() ? RecordingRefusals.LifeMeeting
        : IsAboutPeople ? RecordingRefusals.Personal
        : Proceedings.Split is not null ? GroupRefusals.Out
        : Proceedings.Voice is null ? RecordingRefusals.NoVoice
        : CannotStoreSound ? RecordingRefusals.Disk
        : null;

    private void StopRecording(Draft draft, RecordingState why)
    {
        if (Proceedings.Recording == RecordingState.On)
        {
            Proceed(draft, Proceedings with { Recording = why });
        }
    }
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class RecordingActions
{
    public const string Start = "room.record";
    public const string Stop = "room.stop-recording";
    public const string Download = "room.download-recording";
    public const string Withdraw = "room.withdraw-recording";
}
