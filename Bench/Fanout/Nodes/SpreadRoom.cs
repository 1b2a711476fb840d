using System.Diagnostics;
using Bench.Faults.Cluster;
using Spectre.Console;

namespace Bench.Fanout.Nodes;

/// <summary>
/// Fills one room from several load processes, and measures every process in silence and under posts.
/// </summary>
/// <param name="parts">The members of each load process. Those of the first one post.</param>
internal sealed class SpreadRoom(ClusterStage stage, Ticket[][] parts) : IAsyncDisposable
{
    /// <summary>Seconds in which everything that a process does now and then comes round several times.</summary>
    private const int Silence = 30;

    /// <summary>The share of a core below which the silo is at rest, and the seconds that it gets for that.</summary>
    private const double Settled = 0.06,
        MaxSettling = 120;

    private readonly AudienceProcess[] _audiences = [.. parts.Select(static (_, nth) => new AudienceProcess(nth + 1))];

    private ServerProcess Silo => stage.Nodes[0].Process;

    public async Task<NodesFigures> MeasureAsync(string gathering, FanoutPlan plan, CancellationToken cancellation)
    {
        var (members, clock) = (parts.Sum(static it => it.Length), Stopwatch.StartNew());
        await Step(
            $"{members} members connect",
            Task.WhenAll(_audiences.Zip(parts, static (audience, tickets) => audience.ConnectAsync(tickets)))
        );
        await Step("the silo counts their visits", SettleAsync(cancellation));
        var entering = Task.WhenAll(_audiences.Select(it => it.JoinAsync(gathering)));
        await Step("they enter", entering);
        var (joined, refused) = (clock.Elapsed.TotalSeconds, (await entering).Sum());
        await Step("warming up", PostAsync(plan.Rate, plan.Warmup));

        var (quiet, pause) = (Cpu(), Math.Min(Silence, plan.Seconds));
        await Step("silence", Task.Delay(TimeSpan.FromSeconds(pause), cancellation));
        double[] silent = [.. Cpu().Zip(quiet, (now, then) => (now - then) / pause)];

        await Task.WhenAll(_audiences.Select(static it => it.BeginAsync()));
        var (before, began) = (Cpu(), clock.Elapsed);
        var posting = PostAsync(plan.Rate, plan.Seconds);
        await Step("measuring", posting);
        var (used, seconds, posts) = (
            Cpu().Zip(before, static (now, then) => now - then).ToArray(),
            (clock.Elapsed - began).TotalSeconds,
            plan.Rate * plan.Seconds
        );

        double[] caused = [.. used.Zip(silent, (all, share) => all - (share * seconds))];
        var (acknowledged, heard) = await posting;
        var (delivered, nodes) = (heard.Sum(static it => it.Delivered), stage.Nodes.Length - 1);
        return new NodesFigures(
            nodes,
            members,
            posts,
            acknowledged,
            delivered,
            Math.Abs(((long)posts * members) - delivered) + heard.Sum(static it => it.Gaps),
            heard.Sum(static it => it.Duplicates),
            heard.Sum(static it => it.Cut),
            heard.Max(static it => it.P50Ms),
            heard.Max(static it => it.P99Ms),
            Math.Round(heard.Sum(static it => it.Frames) / seconds / members, 2),
            Each(caused[1..^2].Sum(), delivered),
            Each(caused[0], posts),
            Math.Round(joined, 1),
            refused,
            [
                Figures("silo", 0, Silo),
                .. Enumerable.Range(1, nodes).Select(Web),
                Figures("PostgreSQL", ^2, null),
                Figures("load", ^1, null),
            ]
        );

        ProcessFigures Web(int nth)
        {
            var its = Array.FindAll(heard, it => it.Url == stage.Nodes[nth].Url);
            return Figures($"web {nth}", nth, stage.Nodes[nth].Process) with
            {
                Members = its.Sum(static it => it.Members),
                UsPerDelivery = Each(caused[nth], its.Sum(static it => it.Delivered)),
                UsPerFrame = Each(caused[nth], its.Sum(static it => it.Frames)),
            };
        }

        ProcessFigures Figures(string name, Index nth, ServerProcess? process) =>
            new(name, Math.Round(used[nth] / seconds, 3), Math.Round(silent[nth], 3), process?.Resident() / 1024);

        Task Step(string name, Task step)
        {
            AnsiConsole.WriteLine($"{clock.Elapsed.TotalSeconds, 4:F0} s  {name}");
            return step.WaitAsync(cancellation);
        }
    }

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_audiences.Select(static it => it.DisposeAsync().AsTask()));

    private static double Each(double seconds, long count) => Math.Round(seconds * 1_000_000 / Math.Max(1, count), 2);

    private double[] Cpu() =>
        [
            .. stage.Nodes.Select(static it => it.Process.Cpu()),
            stage.Postgres.Cpu(),
            _audiences.Sum(static it => it.Cpu()),
        ];

    // What arriving causes goes on for a while, and is no cost of a post.
    private async Task SettleAsync(CancellationToken cancellation)
    {
        for (var (second, used) = (0, 1.0); used > Settled && second < MaxSettling; second++)
        {
            var before = Silo.Cpu();
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
            used = Silo.Cpu() - before;
        }
    }

    private async Task<(int Acknowledged, Heard[] Heard)> PostAsync(int rate, int seconds)
    {
        var posted = await _audiences[0].PostAsync(rate, seconds);
        return (
            posted.Acknowledged,
            [.. (await Task.WhenAll(_audiences.Select(it => it.DrainAsync(posted.Last)))).SelectMany(static it => it)]
        );
    }
}
