namespace Modules.Meetings;

/// <summary>Encodes a recorded screen again, so that it no longer depends on frames that are cut.</summary>
public interface IScreenEncoder
{
    /// <summary>The frames from <paramref name="first"/> on, beginning with a key frame. Null if they cannot be encoded.</summary>
    /// <param name="frames">A key frame and those that depend on it, with their headers.</param>
    Task<byte[][]?> EncodeFrom(byte[][] frames, int first);
}
