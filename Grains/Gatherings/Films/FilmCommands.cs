namespace Grains.Gatherings;

/// <summary>The renditions of a film, the largest first. The names are stored and sent in camelCase; never rename one.</summary>
public enum FilmQuality
{
    Full,
    Small,

    /// <summary>A video's sound alone.</summary>
    Sound,
}

/// <summary>The video or music that is playing for everybody in a gathering. Times are in milliseconds.</summary>
/// <param name="Position">Where it was at the moment <paramref name="At"/>, which is Unix time by the hub's clock.</param>
/// <param name="By">Who put it there.</param>
[GenerateSerializer, Immutable, Alias("stage-film")]
public sealed record StageFilm(
    [property: Id(0)] string Id,
    [property: Id(1)] string Name,
    [property: Id(2)] bool Video,
    [property: Id(3)] long Length,
    [property: Id(4)] long Position,
    [property: Id(5)] long At,
    [property: Id(6)] bool Playing,
    [property: Id(7)] string By
)
{
    /// <summary>True if the sound of this video can be had without its pictures.</summary>
    [Id(8)]
    public bool? SoundAlone { get; init; }

    /// <summary>True if it has a small rendition.</summary>
    [Id(9)]
    public bool? HasSmall { get; init; }

    /// <summary>The best rendition that the room's traffic allows its viewers; absent for the full one.</summary>
    [Id(10)]
    public FilmQuality? Quality { get; init; }

    /// <summary>The same for the hall's screen.</summary>
    [Id(11)]
    public FilmQuality? HallQuality { get; init; }

    public long PositionAt(long moment) => Math.Min(Length, Position + (Playing ? Math.Max(0, moment - At) : 0));
}

/// <summary>
/// The command to play, pause or seek a film, or with null to take it off the stage. The caller has already loaded the
/// film's details.
/// </summary>
/// <param name="Position">Null: from where it is.</param>
[GenerateSerializer, Immutable, Alias("cue-film")]
public sealed record CueFilm(Actor Actor, [property: Id(0)] StageFilm? Film, [property: Id(1)] long? Position = null)
    : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.FilmShow.DecideCue(this, work);
}
