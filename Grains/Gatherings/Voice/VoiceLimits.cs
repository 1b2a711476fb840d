namespace Grains.Gatherings;

/// <summary>The limits of live voice in a gathering.</summary>
public static class VoiceLimits
{
    /// <summary>Microphones that are open at once in one room.</summary>
    public const int MaxMicrophones = 4;

    /// <summary>
    /// Free talk, in which anybody may open a microphone, is allowed up to this many people in the room.
    /// </summary>
    public const int MaxFreeRoom = 50;

    /// <summary>A microphone that has sent nothing for this long is taken to have lost its page.</summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(5);

    /// <summary>A microphone that has made no sound for so long gives its place to somebody who wants to speak.</summary>
    public static readonly TimeSpan YieldsAfter = TimeSpan.FromSeconds(3);
}
