using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Grains.Gatherings;

namespace Bench.Discussion;

/// <param name="FoundSupport">The mean true support of the five that lead, in percent.</param>
/// <param name="BestSupport">That of the best five.</param>
/// <param name="Lost">Acknowledged opinions and judgments that the result lacks, and judgments that it has too many.</param>
internal sealed record RoundFigures(
    int Opinions,
    int Judgments,
    double FoundSupport,
    double BestSupport,
    int LeastJudged,
    int JudgeP95Ms,
    int Lost
);

/// <summary>
/// One round by the model: each opinion's support is drawn from Beta(3, 3), opinions come evenly while there is writing, and each
/// person judges ten in the time that is left to them.
/// </summary>
internal sealed class PlayedRound(Crowd crowd, int number, int opinions, int minutes, int seed)
{
    /// <summary>The paces at which a room's pages spread their reads.</summary>
    private const int ReadsPerSecond = 2_500,
        RequestsPerSecond = 500;

    private static readonly string[] Subjects = ["末班车", "食堂", "宿舍", "托管班", "停车位", "培训", "体检", "排班"];
    private static readonly string[] Wishes =
    [
        "再晚半小时",
        "多开一个",
        "请先修好",
        "改成按月登记",
        "应该公示",
        "想有人管",
    ];

    private readonly ConcurrentDictionary<string, double> _support = new();
    private readonly ConcurrentDictionary<string, (int Judged, int Agreed)> _acknowledged = new();
    private readonly ConcurrentDictionary<Participant, string> _authors = new();
    private readonly Latency _judging = new();
    private readonly Stopwatch _clock = new();

    /// <summary>The last seconds are left free, so that no judgment is in doubt at the close.</summary>
    private double LastSecond => (minutes * 60) - 10;
    private Participant Chair => crowd.People[0];

    public async Task PlayAsync(CancellationToken cancellation)
    {
        await Chair.MoveAsync("OpenRound", cancellation, $"bench-{number}", "今年最该先办的一件实事是什么？", minutes);
        _clock.Start();
        var seeds = new Random(seed);
        await Task.WhenAll(
            crowd
                .People.Select((person, n) => TakePartAsync(person, n, new Random(seeds.Next()), cancellation))
                .ToList()
        );
        await Chair.MoveAsync("CloseRound", cancellation, number);
    }

    /// <summary>Answers the milliseconds until the last phone has the result. Ends once the authors have their own opinions too.</summary>
    public async Task<int> PublishAsync(CancellationToken cancellation)
    {
        var (clock, random) = (Stopwatch.StartNew(), new Random(seed));
        var reading = Task.WhenAll([
            .. crowd.People.Select(it => it.ReadResultAsync(number, Spread(ReadsPerSecond), cancellation)),
        ]);
        await Chair.MoveAsync("PublishRound", cancellation, number);
        var finding = Task.WhenAll([
            .. _authors.Select(async it =>
            {
                await Task.Delay(Spread(RequestsPerSecond), cancellation);
                await it.Key.FindOwnAsync(it.Value);
            }),
        ]);
        await reading;
        var took = (int)clock.ElapsedMilliseconds;
        await finding;
        return took;

        TimeSpan Spread(int perSecond) => TimeSpan.FromSeconds(random.NextDouble() * crowd.People.Length / perSecond);
    }

    /// <summary>Compares what was acknowledged with what the chair is shown.</summary>
    public async Task<RoundFigures> ReckonAsync(string url, string chairsToken, CancellationToken cancellation)
    {
        using var http = new HttpClient(LoopbackTls.Handler())
        {
            DefaultRequestHeaders = { { "Cookie", $"hub-session={chairsToken}" } },
        };
        var stored = new List<(string Id, string Text, int Judged, int Agreed)>();
        for (int? after = 0; after is not null; )
        {
            var page = await http.GetFromJsonAsync<JsonElement>(
                $"{url}/api/gatherings/{crowd.Room}/rounds/{number}?after={after}",
                cancellation
            );
            stored.AddRange(
                page.GetProperty("opinions")
                    .EnumerateArray()
                    .Select(static it =>
                        (TextOf(it, "id"), TextOf(it, "text"), NumberOf(it, "judged") ?? 0, NumberOf(it, "agreed") ?? 0)
                    )
            );
            after = NumberOf(page, "next");
        }

        var wrong = stored.Sum(it =>
            _acknowledged.GetValueOrDefault(it.Id) is var (judged, agreed) && judged >= RoundLimits.MinAnonymousGroup
                ? Math.Max(Math.Abs(it.Judged - judged), Math.Abs(it.Agreed - agreed))
                : it.Judged
        );
        return new RoundFigures(
            stored.Count,
            stored.Sum(static it => it.Judged),
            Math.Round(100 * stored.Take(5).Average(it => _support[it.Text]), 1),
            Math.Round(100 * stored.Select(it => _support[it.Text]).OrderDescending().Take(5).Average(), 1),
            stored.Min(static it => it.Judged),
            _judging.Percentile(0.95),
            wrong + _acknowledged.Keys.Except(stored.Select(static it => it.Id)).Count()
        );
    }

    private static string TextOf(JsonElement json, string field) => json.GetProperty(field).GetString()!;

    private static int? NumberOf(JsonElement json, string field) =>
        json.TryGetProperty(field, out var value) ? value.GetInt32() : null;

    private async Task TakePartAsync(Participant person, int n, Random random, CancellationToken cancellation)
    {
        var writingEnds = (minutes * 60 * RoundLimits.WritingShare) - 1;
        await person.MoveAsync("LookAtRound", cancellation, number, "");
        await UntilAsync(random.NextDouble() * (n < opinions ? writingEnds : writingEnds / 9), cancellation);
        if (n < opinions)
        {
            await WriteAsync(person, n, random, cancellation);
        }

        var hand = await person.MoveAsync("DealOpinion", cancellation, number, false);
        while (hand is { } held && NumberOf(held, "judged") is < RoundLimits.TargetJudgments and { } judged)
        {
            var now = _clock.Elapsed.TotalSeconds;
            var pause = Math.Max(0, LastSecond - now) / (RoundLimits.TargetJudgments - judged);
            await UntilAsync(now + (0.5 + (random.NextDouble() / 2)) * pause, cancellation);
            if (held.TryGetProperty("next", out var next))
            {
                hand = await JudgeAsync(person, next, random, cancellation);
            }
            else
            {
                hand = now < LastSecond ? await person.MoveAsync("DealOpinion", cancellation, number, false) : null;
            }
        }
    }

    private async Task WriteAsync(Participant person, int n, Random random, CancellationToken cancellation)
    {
        var text = $"{Subjects[random.Next(Subjects.Length)]}{Wishes[random.Next(Wishes.Length)]}，第{n}班组都这么说。";
        // The median of five uniform draws is Beta(3, 3).
        _support[text] = Enumerable.Range(0, 5).Select(_ => random.NextDouble()).Order().ElementAt(2);
        foreach (var typed in (int[])[4, 8, text.Length])
        {
            await person.MoveAsync("LookAtRound", cancellation, number, text[..typed]);
        }

        if (await person.MoveAsync("GiveOpinion", cancellation, number, $"{Guid.NewGuid():N}", text, false) is { } hand)
        {
            _acknowledged.TryAdd(_authors[person] = TextOf(hand.GetProperty("own"), "id"), default);
        }
    }

    private async Task<JsonElement?> JudgeAsync(
        Participant person,
        JsonElement opinion,
        Random random,
        CancellationToken cancellation
    )
    {
        var (id, agrees) = (TextOf(opinion, "id"), random.NextDouble() < _support[TextOf(opinion, "text")] ? 1 : 0);
        var sent = Stopwatch.GetTimestamp();
        var hand = await person.MoveAsync(
            "JudgeOpinion",
            cancellation,
            number,
            id,
            agrees == 1 ? "agree" : "disagree",
            false
        );
        if (hand is not null)
        {
            _judging.Add(Stopwatch.GetElapsedTime(sent));
            _acknowledged.AddOrUpdate(id, (1, agrees), (_, it) => (it.Judged + 1, it.Agreed + agrees));
        }

        return hand;
    }

    private Task UntilAsync(double second, CancellationToken cancellation) =>
        Task.Delay(TimeSpan.FromSeconds(Math.Max(0, second - _clock.Elapsed.TotalSeconds)), cancellation);
}
