using System.CommandLine;
using System.Diagnostics;
using SkiaSharp;

namespace Bench.Lecture;

/// <summary>Each time runs from the chair's request until the last member has it.</summary>
/// <param name="PageKilobytes">The largest answer, for a page that is all picture.</param>
/// <param name="TurnMs">To the next page, which phones have fetched ahead. The slowest of three.</param>
/// <param name="JumpMs">To a page that everybody has to fetch first.</param>
/// <param name="ShareOfCore">While one person speaks in every group.</param>
/// <param name="DeliveredShare">What the members got of their group's sound, of what the best served got.</param>
internal sealed record StageFigures(
    int Members,
    int PageKilobytes,
    int TurnMs,
    int JumpMs,
    int Groups,
    int IntoGroupsMs,
    int BackMs,
    double ShareOfCore,
    double DeliveredShare
);

/// <summary><c>stage</c>: a hall of protocol clients follows slides, and goes into groups and back.</summary>
internal static class StageCommand
{
    private const string Deck = "k-0000000000000000000001";
    private const int Pages = 6;
    private const int FetchAheadMs = 5_000;

    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "people in the hall");
        var groups = Shared.Number("--groups", 150, "at least so many groups");
        var (json, dll) = (Shared.Json(), Shared.Hub());
        var command = new Command("stage", "measure page turns and discussion groups") { members, groups, json, dll };
        command.SetAction(
            (parsed, stop) =>
                Pinning.RunAsync(
                    async cancellation =>
                    {
                        await using var hub = await BenchHub.StartAsync(
                            parsed.GetValue(members) + 1,
                            parsed.GetValue(dll)
                        );
                        var figures = await MeasureAsync(hub, parsed.GetValue(groups), cancellation);
                        Report.Show($"lifted: {BenchHub.Lifted}", [("hub", figures)]);
                        await Report.WriteAsync(figures, parsed.GetValue(json), cancellation);
                        return 0;
                    },
                    stop
                )
        );
        return command;
    }

    private static async Task<StageFigures> MeasureAsync(BenchHub hub, int groups, CancellationToken cancellation)
    {
        var everybody = await Participant.EnterAsync(hub, await hub.OpenAsync(cancellation), cancellation);
        var (chair, people) = (everybody[0], everybody[1..]);
        await hub.CalledAsync(cancellation);
        await chair.PostAsync("voice", new { mode = "turns" });
        var (bytes, turn, jump) = await TurnPagesAsync(chair, people, cancellation);

        var split = new
        {
            by = "random",
            size = people.Length / groups,
            question = "先补哪一条？",
            minutes = 10,
        };
        var into = await TimeAsync(
            () => chair.PostAsync("breakouts", split),
            people,
            static async person =>
            {
                await person.UntilAsync(static it => it["split"] is not null);
                await person.GoToGroupAsync();
            }
        );
        var speakers = people.DistinctBy(static it => it.Group).ToList();
        // The first time warms up.
        await Task.WhenAll(speakers.Select(it => it.SpeakAsync(it.Group!, cancellation)));
        var (cpu, clock) = (hub.Process.Cpu(), Stopwatch.StartNew());
        await Task.WhenAll(speakers.Select(it => it.SpeakAsync(it.Group!, cancellation)));
        var share = (hub.Process.Cpu() - cpu) / clock.Elapsed.TotalSeconds;
        var back = await TimeAsync(
            () => chair.PostAsync("breakouts/end", new { }),
            people,
            static async person =>
            {
                await person.UntilAsync(static it => it["split"] is null);
                await person.ComeBackAsync();
            }
        );
        var delivered = people.Average(static it => it.Live.SoundBytes) / people.Max(static it => it.Live.SoundBytes);
        Array.ForEach(everybody, static it => it.Dispose());
        return new StageFigures(
            people.Length,
            bytes / 1_000,
            turn,
            jump,
            speakers.Count,
            into,
            back,
            Math.Round(share, 2),
            Math.Round(delivered, 4)
        );
    }

    private static async Task<(int Bytes, int TurnMs, int JumpMs)> TurnPagesAsync(
        Participant chair,
        Participant[] people,
        CancellationToken cancellation
    )
    {
        await chair.PostAsync(
            $"decks?deck={Deck}&name=slides.pdf",
            new ByteArrayContent(Slides()) { Headers = { ContentType = new("application/octet-stream") } }
        );
        await TurnAsync(1, isFetched: false);
        var (bytes, slowest) = (0, 0);
        foreach (var page in Enumerable.Range(2, 3))
        {
            var sizes = await Task.WhenAll(
                people.Select(async person =>
                {
                    await Task.Delay(Random.Shared.Next(FetchAheadMs), cancellation);
                    return await person.FetchAsync($"decks/{Deck}/pages/{page}");
                })
            );
            (bytes, slowest) = (
                Math.Max(bytes, sizes.Max()),
                Math.Max(slowest, await TurnAsync(page, isFetched: true))
            );
        }

        return (bytes, slowest, await TurnAsync(Pages, isFetched: false));

        Task<int> TurnAsync(int page, bool isFetched) =>
            TimeAsync(
                () => chair.PostAsync("stage", new { deck = Deck, page }),
                people,
                async person =>
                {
                    await person.UntilAsync(it => (int?)it["stage"]?["page"] == page);
                    await (isFetched ? Task.CompletedTask : person.FetchAsync($"decks/{Deck}/pages/{page}"));
                }
            );
    }

    private static async Task<int> TimeAsync(Func<Task> order, Participant[] people, Func<Participant, Task> follow)
    {
        var following = Task.WhenAll(people.Select(follow));
        var clock = Stopwatch.StartNew();
        await order();
        await following;
        return (int)clock.ElapsedMilliseconds;
    }

    /// <summary>Pages of noise, which compress worse than photographs.</summary>
    private static byte[] Slides()
    {
        using var file = new MemoryStream();
        using var pdf = SKDocument.CreatePdf(file);
        for (var page = 0; page < Pages; page++)
        {
            using var noise = SKShader.CreatePerlinNoiseTurbulence(0.03f, 0.03f, 4, page);
            using var paint = new SKPaint { Shader = noise };
            pdf.BeginPage(960, 540).DrawPaint(paint);
            pdf.EndPage();
        }

        pdf.Close();
        return file.ToArray();
    }
}
