namespace Grains.Gatherings;

/// <summary>Whether a gathering is recorded. The names are stored and sent in camelCase; never rename one.</summary>
public enum RecordingState
{
    On,
    Off,

    /// <summary>It ended because the sound could not be stored.</summary>
    Failed,

    /// <summary>
    /// It was stopped for privacy: at an agenda item about a person, or because an evaluation or a vote on a person
    /// began.
    /// </summary>
    Barred,
}

/// <summary>The chair's command to start or stop recording.</summary>
[GenerateSerializer, Immutable, Alias("set-recording")]
public sealed record SetRecording(Actor Actor, [property: Id(0)] bool On) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Recording.DecideRecording(this, work);
}

/// <summary>
/// Whether a branch is evaluating its members (民主评议), during which its meetings must not be recorded. A module
/// implements it.
/// </summary>
public interface IRunningEvaluations
{
    /// <param name="path">The path of the branch in the organisation tree, or of a Party group in it.</param>
    Task<bool> IsEvaluating(string path);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class RecordingActions
{
    public const string Start = "room.record";
    public const string Stop = "room.stop-recording";
    public const string Download = "room.download-recording";
    public const string Cut = "room.cut-recording";
    public const string Delete = "room.delete-recording";
    public const string Withdraw = "room.withdraw-recording";
}
