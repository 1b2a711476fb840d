using Grains.Gatherings;

namespace Web.Live;

/// <summary>What one connection listens to and speaks into: one room each, at most.</summary>
public sealed class ConnectionVoice
{
    public RelaySeat? Listening { get; set; }

    /// <summary>The microphone that it opened last. Only the grain knows whether that is still open.</summary>
    public OwnMicrophone? Microphone { get; set; }
    public SoundAllowance Allowance { get; } = new();
}

public sealed record OwnMicrophone(int Number, IGatheringGrain Grain);
