namespace Grains.Gatherings;

/// <summary>Shorthands for the <see cref="RoomAnswer"/> that a room returns for a command.</summary>
internal static class RoomAnswers
{
    public static readonly RoomAnswer Done = new(Refusal: null);

    public static RoomAnswer Refuse(Refusal refusal) => new(refusal);

    /// <summary>The refusal of a post includes its client id, by which the sender finds the pending message.</summary>
    public static RoomAnswer Refuse(RoomCommand command, Refusal refusal) =>
        new(refusal, ClientId: (command as Post)?.ClientId);
}
