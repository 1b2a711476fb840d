using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>For the matrix: a room with "member" inside, in which the secretary shares a screen and plays music.</summary>
public sealed record ShowFixture(string Room = "g-none", long Feed = 0, string Film = "f-none")
{
    private static readonly string[] Paths = ["{id}/feeds", "{id}/pictures", "/hall/pictures", "/film"];

    /// <param name="open">Opens a gathering of the branch with the secretary inside.</param>
    public static async Task<ShowFixture> SetAsync(HubServer hub, Func<string, bool> speaks, Func<Task<string>> open)
    {
        if (!Paths.Any(speaks))
        {
            return new ShowFixture();
        }

        var room = await open();
        var film = await PlayAsync(hub, room, Tenant.Officer.Id);
        var answers = await hub.SubmitAsync(
            room,
            new Enter(await hub.ActorAsync(Tenant.Member), "d-member"),
            new OpenFeed(await hub.ActorAsync(Tenant.Officer), FeedKind.Screen, "t-1")
        );
        return new ShowFixture(room, answers[1].Seq, film);
    }

    public static string NewFilmId() => $"f-{Guid.NewGuid().ToString("N")[..22]}";

    /// <summary>The secretary plays two seconds of music.</summary>
    public static async Task<string> PlayAsync(HubServer hub, string gathering, string owner)
    {
        var (films, id) = (hub.Services.GetRequiredService<Films>(), NewFilmId());
        var file = await hub
            .Services.GetRequiredService<MediaStore>()
            .SaveAsync(
                new NewMedia(owner, gathering, MediaPurpose.Film, null, "audio/mpeg", 0, 0),
                new MemoryStream(SampleRecordings.Read("sound.mp3"))
            );
        Assert.Null(await films.Begin(id, gathering, owner, "国际歌"));
        await films.Finish(id, file.Id, null, new Recording("audio/mpeg", 2));
        var music = new StageFilm(id, "国际歌", Video: false, 2_000, 0, 0, Playing: true, owner);
        await hub.SubmitAsync(gathering, new CueFilm(await hub.ActorAsync(Tenant.Officer), music));
        return id;
    }

    public string? Target(string path) =>
        path.Split('/')
            is [_, _, "gatherings" or "guest", _, "feeds" or "films" or "pictures", ..]
                or [_, _, "gatherings" or "guest", _, "stage" or "hall", "film" or "pictures"]
                or [_, _, "hall", "films", ..]
            ? path.Replace("{id}", Room, StringComparison.Ordinal)
                .Replace("{feed}", $"{Feed}", StringComparison.Ordinal)
                .Replace("{film}", Film, StringComparison.Ordinal)
            : null;

    public string? Body(string row) =>
        row switch
        {
            "POST /api/gatherings/{id}/feeds" => """{"kind":"screen","clientId":"t-2"}""",
            "POST /api/gatherings/{id}/films/from" => $$"""{"id":"{{NewFilmId()}}"}""",
            "POST /api/gatherings/{id}/stage/film" => $$"""{"film":"{{Film}}","playing":false}""",
            _ => null,
        };
}
