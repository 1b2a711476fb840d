using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The screen, the cameras and the film of a room, without anybody's id: for the hall's screen and for guests.</summary>
internal sealed record HallShow(HallScreenShare? Screen, HallFilm? Film, bool? Cameras)
{
    /// <param name="reader">The id of a guest.</param>
    public static HallShow? From(Proceedings proceedings, string? reader) =>
        proceedings is { Screen: null, Film: null, Cameras: null }
            ? null
            : new HallShow(
                proceedings.Screen is { } screen ? new HallScreenShare(screen.Feed, screen.Name) : null,
                proceedings.Film is { } film
                    ? new HallFilm(
                        film.Id,
                        film.Name,
                        film.Video,
                        film.Length,
                        film.Position,
                        film.At,
                        film.Playing,
                        film.SoundAlone
                    )
                    {
                        Own = reader == film.By ? true : null,
                        HasSmall = film.HasSmall,
                        Quality = film.Quality,
                        HallQuality = film.HallQuality,
                    }
                    : null,
                proceedings.Cameras
            );
}

internal sealed record HallScreenShare(int Feed, string Name);

/// <summary>As <see cref="StageFilm"/>.</summary>
internal sealed record HallFilm(
    string Id,
    string Name,
    bool Video,
    long Length,
    long Position,
    long At,
    bool Playing,
    bool? SoundAlone
)
{
    /// <summary>True if the reader put it on stage.</summary>
    public bool? Own { get; init; }

    public bool? HasSmall { get; init; }

    public FilmQuality? Quality { get; init; }

    public FilmQuality? HallQuality { get; init; }
}
