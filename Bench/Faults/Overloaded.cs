using System.Diagnostics;
using System.Net;
using System.Threading.Channels;

namespace Bench.Faults;

/// <summary>R31: for a minute, pages are asked for three times as fast as the node can serve them, over TLS and beside a gathering.</summary>
internal sealed class Overloaded(Stage stage, CancellationToken cancellation) : IDisposable
{
    private const int Inside = 500;
    private const int Seconds = 60;
    private const int JoinsPerSecond = 5;
    private const int Members = Inside + (JoinsPerSecond * Seconds);
    private const int LimitMs = 1_000;

    /// <summary>Enough to fill the node's queue.</summary>
    private const int Connections = 1_000;

    /// <summary>
    /// One connection each, used in turn so that the hub closes none as idle. Opening hundreds again at once would stall
    /// this process for seconds, and the joins with it.
    /// </summary>
    private readonly Channel<HttpClient> _idle = Channel.CreateUnbounded<HttpClient>();
    private readonly Latency _joins = new();
    private readonly Latency _posts = new();
    private readonly Latency _refusals = new();
    private int _asked;
    private int _served;
    private int _failed;

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var (certificate, key) = BenchTls.Files;
        var settings = new Dictionary<string, string>(Stage.Lifted)
        {
            ["HUB__Tls__Certificate"] = certificate,
            ["HUB__Tls__Key"] = key,
        };
        await using var stage = await Stage.SetAsync(
            plan,
            Members,
            postgres: false,
            cancellation,
            environment: settings
        );
        await using var apart = await Pinning.StepAsideAsync();
        using var scenario = new Overloaded(stage, cancellation);
        return await scenario.PlayAsync(say);
    }

    public void Dispose()
    {
        while (_idle.Reader.TryRead(out var http))
        {
            http.Dispose();
        }
    }

    private async Task<Finding> PlayAsync(Action<string> say)
    {
        for (var nth = 0; nth < Connections; nth++)
        {
            _idle.Writer.TryWrite(new HttpClient(LoopbackTls.Handler()));
        }

        await using var crowd = await Crowd.EnterAsync(stage, Inside, rate: 10, cancellation);
        // Until the JIT compiler is done, the node serves half as many.
        await CapacityAsync(seconds: 45);
        var capacity = await CapacityAsync(seconds: 5);
        say($"the node serves {capacity} pages a second");

        _served = 0;
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(RepeatAsync(3 * capacity, _ => PageAsync()), RepeatAsync(JoinsPerSecond, JoinAndPostAsync));
        var (back, served) = (clock.Elapsed.TotalSeconds - Seconds, (int)(_served / clock.Elapsed.TotalSeconds));
        var after = await CapacityAsync(seconds: 3);

        var (join, post) = (_joins.Percentile(0.95), _posts.Percentile(0.95));
        return (await crowd.ReckonAsync(stage, cancellation)).Find(
            "R31",
            $"{3 * capacity} pages/s for {Seconds} s",
            back,
            $"p95: joining {join} ms, posting {post} ms, busy {_refusals.Percentile(0.95)} ms; {served} pages/s served ({100 * served / capacity} % of its capacity), {after} afterwards; {_failed} failed",
            join < LimitMs && post < LimitMs && _failed == 0 && after > capacity / 2
        );
    }

    /// <summary>Pages a second, for a few callers who each wait for their answer.</summary>
    private async Task<int> CapacityAsync(int seconds)
    {
        var (before, clock) = (_served, Stopwatch.StartNew());
        await Task.WhenAll(
            Enumerable
                .Range(0, 16)
                .Select(async _ =>
                {
                    while (clock.Elapsed.TotalSeconds < seconds)
                    {
                        await PageAsync();
                    }
                })
        );
        return (_served - before) / seconds;
    }

    /// <summary>On time, however slow the answers are.</summary>
    private async Task RepeatAsync(int perSecond, Func<int, Task> act)
    {
        var (clock, begun) = (Stopwatch.StartNew(), new List<Task>());
        while (begun.Count < perSecond * Seconds)
        {
            await Task.Delay(5, cancellation);
            while (begun.Count < Math.Min(clock.Elapsed.TotalSeconds, Seconds) * perSecond)
            {
                begun.Add(act(begun.Count));
            }
        }

        await Task.WhenAll(begun).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Interlocked.Add(ref _failed, begun.Count(static it => !it.IsCompletedSuccessfully));
    }

    private async Task PageAsync()
    {
        var (token, clock) = (stage.Tokens[Interlocked.Increment(ref _asked) % Inside], Stopwatch.StartNew());
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{stage.Url}/api/today/cards")
        {
            Headers = { { "Cookie", $"hub-session={token}" } },
        };
        using var answer = await SendAsync(request);
        if (answer.StatusCode == HttpStatusCode.ServiceUnavailable)
        {
            _refusals.Add(clock.Elapsed);
            return;
        }

        answer.EnsureSuccessStatusCode();
        Interlocked.Increment(ref _served);
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request)
    {
        var http = await _idle.Reader.ReadAsync(cancellation);
        try
        {
            return await http.SendAsync(request, cancellation);
        }
        finally
        {
            _idle.Writer.TryWrite(http);
        }
    }

    private async Task JoinAndPostAsync(int nth)
    {
        using var member = new LeanClient(new Tally());
        var clock = Stopwatch.StartNew();
        await member.ConnectAsync(stage.Url, stage.Tokens[Inside + nth], cancellation);
        await member.JoinAsync(stage.Gathering);
        _joins.Add(clock.Elapsed);
        clock.Restart();
        Interlocked.Add(ref _failed, (await member.PostAsync(stage.Gathering, "c-1", "到")).Ok ? 0 : 1);
        _posts.Add(clock.Elapsed);
    }
}
