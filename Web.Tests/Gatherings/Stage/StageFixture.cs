using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using SkiaSharp;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>
/// For the matrix: a hall with the secretary's page on stage and "member" in a group, and a closed gathering in which the
/// secretary was recorded.
/// </summary>
public sealed record StageFixture(
    string Hall = "g-none",
    string Deck = "k-none",
    string Group = "grp-none",
    string Recorded = "g-none"
)
{
    private const string Question = "先补哪一条？";
    private static readonly string[] OfHall = ["{id}/stage", "/decks", "/conference", "/breakouts"];

    /// <param name="open">Opens a gathering of the branch with the secretary and one more member inside.</param>
    public static async Task<StageFixture> SetAsync(HubServer hub, Func<string, bool> speaks, Func<Task<string>> open)
    {
        var scene = OfHall.Any(speaks) ? await SplitAsync(hub, await open()) : new StageFixture();
        return speaks("/replay") ? scene with { Recorded = await RecordAsync(hub, await open()) } : scene;
    }

    public static string NewDeckId() => $"k-{Guid.NewGuid().ToString("N")[..22]}";

    public static byte[] Pdf(int pages)
    {
        using var file = new MemoryStream();
        using var pdf = SKDocument.CreatePdf(file);
        for (var page = 0; page < pages; page++)
        {
            pdf.BeginPage(960, 540).DrawColor(page % 2 == 0 ? SKColors.Teal : SKColors.Navy, SKBlendMode.SrcOver);
            pdf.EndPage();
        }

        pdf.Close();
        return file.ToArray();
    }

    /// <summary>A 长图 of 1,080 × 12,000 with a frame, and lines of marks in place of text.</summary>
    public static byte[] LongPicture()
    {
        using var picture = new SKBitmap(1_080, 12_000);
        using var canvas = new SKCanvas(picture);
        using var ink = new SKPaint();
        canvas.Clear(SKColors.White);
        canvas.DrawRect(10, 0, 8, picture.Height, ink);
        for (var line = 0; line < 123; line++)
        {
            for (var mark = 0; mark < 4 + (line % 8); mark++)
            {
                canvas.DrawRect(80 + (mark * 84), 30 + (line * 97), 64, 70, ink);
            }
        }

        using var png = picture.Encode(SKEncodedImageFormat.Png, 100);
        return png.ToArray();
    }

    /// <summary>The secretary puts a deck of one page on stage.</summary>
    public static async Task<string> ShowAsync(HubServer hub, string gathering, string owner)
    {
        var (decks, deck) = (hub.Services.GetRequiredService<Decks>(), NewDeckId());
        Assert.Null(await decks.Begin(deck, gathering, owner, "交接班"));
        Assert.True(await decks.Add(deck, new Slide(1, "上一班留下了什么", null, null), pages: 1));
        await hub.SubmitAsync(
            gathering,
            new ShowPage(await hub.ActorAsync(Tenant.Officer), new StagePage(deck, 1, 1, 0, owner))
        );
        return deck;
    }

    public string? Target(string path)
    {
        var id = path.Split('/') switch
        {
            [_, _, "breakouts", ..] => Group,
            [_, _, "gatherings" or "guest", _, "replay" or "replay.opus", ..] => Recorded,
            [_, _, "gatherings" or "guest", _, "stage" or "decks" or "conference" or "breakouts", ..]
            or [_, _, "hall", "decks", ..] => Hall,
            _ => null,
        };
        return id is null
            ? null
            : path.Replace("{id}", id, StringComparison.Ordinal)
                .Replace("{group}", Group, StringComparison.Ordinal)
                .Replace("{number}", "1", StringComparison.Ordinal)
                .Replace("{deck}", Deck, StringComparison.Ordinal)
                .Replace("{page}", "1", StringComparison.Ordinal);
    }

    public string? Body(string row) =>
        row switch
        {
            "POST /api/gatherings/{id}/stage" => $$"""{"deck":"{{Deck}}","page":1}""",
            "POST /api/gatherings/{id}/decks/from" => $$"""{"id":"{{NewDeckId()}}","group":"{{Group}}"}""",
            "POST /api/gatherings/{id}/breakouts" or "POST /api/gatherings/{id}/breakouts/preview" =>
                $$"""{"by":"branch","question":"{{Question}}","minutes":10}""",
            "POST /api/gatherings/{id}/recording" => """{"on":false}""",
            "POST /api/gatherings/{id}/breakouts/move" => $$"""{"member":"{{Tenant.Member.Id}}","group":"{{Group}}"}""",
            "POST /api/breakouts/{id}/call" => """{"on":false}""",
            "POST /api/breakouts/{id}/summary" => """{"step":"pause"}""",
            _ => null,
        };

    private static async Task<StageFixture> SplitAsync(HubServer hub, string hall)
    {
        var (officer, member) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.Member));
        await hub.SubmitAsync(hall, new Enter(member, "d-member"));
        var request = new SplitRequest(SplitBy.Branch, null, Question, 10);
        Assert.Null(
            (
                await hub.GrainFactory.GetGrain<IGatheringGrain>(hall).SplitIntoGroups(officer, request, preview: false)
            ).Refusal
        );
        var group = (await hub.SubmitAsync(hall, new FindGroup(member)))[0].Group!;
        Assert.Null(
            (await hub.GrainFactory.GetGrain<IBreakoutGrain>(group).Submit("test", [new Enter(member, "d-member")]))[
                0
            ].Refusal
        );
        return new StageFixture(hall, await ShowAsync(hub, hall, officer.Member), group);
    }

    private static async Task<string> RecordAsync(HubServer hub, string gathering)
    {
        byte[] silence = [0, 1, 0, 0, 3, 0xF8, 0xFF, 0xFE];
        await hub.Services.GetRequiredService<Recordings>().Save(gathering, new Take(Tenant.Officer.Id, 1, 1, silence));
        await hub.SubmitAsync(gathering, new Close(await hub.ActorAsync(Tenant.Officer)));
        return gathering;
    }
}
