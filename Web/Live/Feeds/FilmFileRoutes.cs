using Grains.Gatherings;
using Microsoft.Net.Http.Headers;
using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// The routes that download the file of a film played in a gathering, for members, guests and the screen in the meeting
/// hall.
/// </summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
public sealed class FilmFileRoutes : IRoutes
{
    private const string Binary = "application/octet-stream";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/films/{film}/file", ForCaller).Produces<Stream>(contentType: Binary);
        api.MapLazyGet("/guest/{id}/films/{film}/file", ForCaller)
            .Produces<Stream>(contentType: Binary)
            .AllowAnonymous();
        api.MapLazyGet("/hall/films/{film}/file", ForScreen).Produces<Stream>(contentType: Binary).AllowAnonymous();
    }

    // StageCaller binds the route's {id}, and is null unless the caller is a member or guest of that gathering. With
    // "hall", somebody who may chair gets the priority in traffic that the hall's screen has.
    private static async Task<IResult> ForCaller(
        string film,
        StageCaller? caller,
        HttpContext context,
        FilmAccess access,
        FilmFiles files,
        bool sound = false,
        bool small = false,
        bool hall = false
    ) =>
        await files.Serve(
            caller is null ? null : await access.Find(caller, film),
            QualityOf(sound, small),
            hall && caller is { MayChair: true },
            context
        );

    private static async Task<IResult> ForScreen(
        string film,
        HttpContext context,
        HallScreens screens,
        ILiveRooms rooms,
        Films films,
        FilmFiles files,
        bool sound = false,
        bool small = false
    ) =>
        context.Request.ReadCookie(HallRoutes.Cookie) is { } token
        && await screens.Find(token) is { Gathering: { } id }
        && (await rooms.Read(id))?.State.Proceedings.Film?.Id == film
            ? await files.Serve(await films.Find(id, film), QualityOf(sound, small), isHall: true, context)
            : Answers.Refused(CommonRefusals.NotFound);

    private static FilmQuality QualityOf(bool sound, bool small) =>
        sound ? FilmQuality.Sound
        : small ? FilmQuality.Small
        : FilmQuality.Full;
}

/// <summary>Sends films within the node's budget for traffic.</summary>
public sealed class FilmFiles(MediaStore media, TrafficBudget budget, TimeProvider time) : IWebFeature
{
    public async Task<IResult> Serve(Film? film, FilmQuality quality, bool isHall, HttpContext context)
    {
        if (
            film?.FileOf(quality) is not { } id
            || await media.FindAsync(id, context.RequestAborted) is not { } row
            || await media.OpenAsync(row, context.RequestAborted) is not { } file
        )
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        context.Response.Headers.ContentSecurityPolicy = SecurityHeaders.Sandbox;
        context.Response.Headers.CacheControl = "private, no-cache";
        var kind = film.Video && quality != FilmQuality.Sound ? Traffic.Stage : Traffic.Sound;
        return Results.Stream(
            new BudgetedStream(
                file,
                budget,
                film.Gathering,
                isHall ? Traffic.Hall : kind,
                film.RateOf(row.Bytes),
                time
            ),
            row.ContentType,
            entityTag: new EntityTagHeaderValue($"\"{row.Sha256}\""),
            enableRangeProcessing: true
        );
    }
}
