namespace Grains.Gatherings;

/// <summary>Whether a gathering is recorded. The names are stored and sent in camelCase; never rename one.</summary>
public enum RecordingState
{
    On,
    Off,

    /// <summary>It ended because the sound could not be stored.</summary>
    Failed,

    /// <summary>It ended at an item about a person, or because an evaluation or a vote on a person began.</summary>
    Barred,
}

[GenerateSerializer, Immutable, Alias("set-recording")]
public sealed record SetRecording(Actor Actor, [property: Id(0)] bool On) : RoomCommand(Actor), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Recording.DecideRecording(this, draft);
}

/// <summary>Whether a branch is rating or grading its members (民主评议).</summary>
public interface IRunningEvaluations
{
    /// <param name="path">Of the branch, or of a 党小组 in it.</param>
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
