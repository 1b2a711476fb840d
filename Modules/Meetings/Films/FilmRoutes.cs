using Grains.Gatherings;
using Microsoft.AspNetCore.Http.Features;

namespace Modules.Meetings;

/// <param name="Id">The caller's own: <c>f-</c> and 22 letters, digits, hyphens or underscores.</param>
/// <param name="Lesson">A 微党课 that the caller may play.</param>
internal sealed record FilmSource(string? Id, string? Lesson);

/// <param name="Film">If absent, the film is taken off the stage.</param>
/// <param name="Position">In milliseconds. If absent, it stays where it is.</param>
internal sealed record CueRequest(string? Film = null, bool Playing = false, long? Position = null);

/// <summary>Adding films and music, and playing them on stage.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class FilmRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/films", Read);
        api.MapLazyGet("/guest/{id}/films", Read).AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/films", Upload).Takes<Stream>("application/octet-stream");
        api.MapLazyPost("/guest/{id}/films", Upload).Takes<Stream>("application/octet-stream").AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/films/from", Copy);
        api.MapLazyDelete("/gatherings/{id}/films/{film}", Remove);
        api.MapLazyDelete("/guest/{id}/films/{film}", Remove).AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/stage/film", Cue);
        api.MapLazyPost("/guest/{id}/stage/film", Cue).AllowAnonymous();
    }

    private static async Task<Answer<FilmsView>> Read(StageCaller? caller, FilmAccess access) =>
        caller is null ? CommonRefusals.NotFound : await access.Read(caller);

    private static async Task<Answer<FilmView>> Upload(
        string? film,
        string? name,
        StageCaller? caller,
        HttpContext context,
        FilmMaker maker
    )
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            // More than the limit, so that the sender of a larger file can still read the refusal.
            size.MaxRequestBodySize = caller is null ? size.MaxRequestBodySize : 4 * FilmLimits.MaxFileBytes;
        }

        var title = Path.GetFileNameWithoutExtension(PlainText.Clean(name).Replace('\\', '/'));
        return caller is null ? CommonRefusals.NotFound
            : await maker.Validate(caller, film) is { } refusal ? refusal
            : context.Request.ContentLength > FilmLimits.MaxFileBytes ? FilmRefusals.Size
            : Answers.Either(await maker.Begin(caller, film!, title, context.Request.Body, context.RequestAborted));
    }

    private static async Task<Answer<FilmView>> Copy(
        FilmSource source,
        StageCaller? caller,
        FilmMaker maker,
        IPlayableLessons lessons,
        MediaStore media,
        CancellationToken cancellation
    )
    {
        var refusal = caller is null ? CommonRefusals.NotFound : await maker.Validate(caller, source.Id);
        if (refusal is not null || !Shape.Id(source.Lesson))
        {
            return refusal ?? CommonRefusals.Invalid;
        }

        if (
            await lessons.RecordingOf(caller!.Actor, source.Lesson!) is not var (title, recording)
            || await media.FindAsync(recording, cancellation) is not { } row
        )
        {
            return CommonRefusals.NotFound;
        }

        await using var file = await media.OpenAsync(row, cancellation);
        return Answers.Either(await maker.Begin(caller, source.Id!, title, file ?? Stream.Null, cancellation));
    }

    private static async Task<Answer> Remove(
        string film,
        StageCaller? caller,
        FilmAccess access,
        Films films,
        ILiveRooms rooms
    )
    {
        if (caller is null || await access.Find(caller, film) is not { } found)
        {
            return CommonRefusals.NotFound;
        }

        if (!FilmAccess.MayRemove(caller, found))
        {
            return StageRefusals.NotYours;
        }

        if (
            caller.Proceedings.Film?.Id == film
            && (await rooms.Submit(caller.Id, new CueFilm(caller.Actor, null))).Refusal is { } refusal
        )
        {
            return refusal;
        }

        await films.Remove(film);
        return Answers.Done(null);
    }

    private static async Task<Answer> Cue(
        CueRequest request,
        StageCaller? caller,
        FilmAccess access,
        TrafficPlanner planner,
        ILiveRooms rooms
    )
    {
        var film = caller is not null && Shape.Id(request.Film) ? await access.Find(caller, request.Film!) : null;
        if (caller is null || (film is null && request.Film is not null))
        {
            return CommonRefusals.NotFound;
        }

        if (film is not null && (film.Media is null || request.Position < 0 || request.Position > film.Length))
        {
            return film.Media is null ? FilmRefusals.NotReady : FilmRefusals.Position;
        }

        var plan = film is null ? null : await planner.Plan(caller, film);
        var cued = film is null
            ? null
            : new StageFilm(film.Id, film.Name, film.Video, film.Length, 0, 0, request.Playing, caller.Actor.Member)
            {
                SoundAlone = film.Sound is null ? null : true,
                HasSmall = film.Small is null ? null : true,
                Quality = plan!.Quality == FilmQuality.Full ? null : plan.Quality,
                HallQuality = plan.HallQuality == FilmQuality.Full ? null : plan.HallQuality,
            };
        return Answers.Done((await rooms.Submit(caller.Id, new CueFilm(caller.Actor, cued, request.Position))).Refusal);
    }
}
