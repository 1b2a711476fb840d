using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// The audio state of one live connection: the room that it listens to and the microphone that it speaks into, at most
/// one of each.
/// </summary>
public sealed class ConnectionVoice
{
    public RelaySeat? Listening { get; set; }

    /// <summary>The microphone that it opened last. Only the grain knows whether that is still open.</summary>
    public OwnMicrophone? Microphone { get; set; }
    public SoundAllowance Allowance { get; } = new();
}

/// <summary>A microphone that a connection has opened, with the grain of the room that receives its sound.</summary>
public sealed record OwnMicrophone(int Number, IRoomGrain Grain)
{
    // The interfaces share no method for it, because a method's wire name includes its interface.
    public Task Sound(string member, byte[] packets) =>
        Grain switch
        {
            IGatheringGrain hall => hall.PlaySound(member, packets),
            IBreakoutGrain group => group.PlaySound(member, packets),
            _ => Task.CompletedTask,
        };
}
