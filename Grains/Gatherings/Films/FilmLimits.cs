namespace Grains.Gatherings;

/// <summary>
/// The limits of the video and sound files (both called films) that are uploaded to be played in a gathering.
/// </summary>
public static class FilmLimits
{
    public const long MaxFileBytes = 200L * 1024 * 1024;

    /// <summary>The most films that one gathering can have.</summary>
    public const int MaxFilms = 20;

    public static readonly TimeSpan MaxLength = TimeSpan.FromHours(2);

    /// <summary>
    /// A conversion that has reported no progress for this long is taken to have died with its web node.
    /// </summary>
    public static readonly TimeSpan Abandoned = TimeSpan.FromMinutes(2);
}
