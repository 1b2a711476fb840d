using Bench.Peers;

namespace Bench.Fanout;

/// <summary>
/// One run: the hub and, where asked for, others, taking turns under the same load. Fails with exit code 1 where
/// anything acknowledged by the hub was not delivered to everyone once.
/// </summary>
internal static class FanoutRun
{
    private const string Hub = "hub";

    public static Task<int> RunAsync(FanoutPlan plan, CancellationToken cancellation) =>
        Pinning.RunAsync(stop => MeasureAsync(plan, stop), cancellation);

    private static async Task<int> MeasureAsync(FanoutPlan plan, CancellationToken cancellation)
    {
        var owned = new List<IAsyncDisposable>();
        List<(string Name, Func<Task<Contender>> Start)> servers =
        [
            (Hub, () =>
                plan.Url is null ? OwnHubAsync(plan, owned, cancellation) : ForeignHubAsync(plan, cancellation)
            ),
        ];
        if (plan.Before is not null)
        {
            servers.Add(("hub before", () => OwnHubAsync(plan with { Hub = plan.Before }, owned, cancellation)));
        }

        foreach (var peer in plan.Versus.Distinct().Select(Peer.Of))
        {
            servers.Add((peer.Name, () => PeerAsync(plan, peer, owned, cancellation)));
        }

        var started = new Dictionary<string, Contender>();
        try
        {
            for (var round = 0; round < plan.Rounds; round++)
            {
                for (var turn = 0; turn < servers.Count; turn++)
                {
                    var (name, start) = servers[(round + turn) % servers.Count];
                    if (round == 0)
                    {
                        started.Add(name, await start());
                    }

                    await started[name].TakeTurnAsync(name, cancellation);
                }
            }
        }
        finally
        {
            await Task.WhenAll(owned.Select(static it => it.DisposeAsync().AsTask()));
        }

        var hub = started[Hub].Rounds;
        var rounds = started.ToDictionary(
            static it => it.Key,
            it => it.Key == Hub ? new FanoutRounds(hub, null) : FanoutRounds.Beside(hub, it.Value.Rounds)
        );
        await ReportAsync(plan, rounds, cancellation);
        return hub.TrueForAll(static it =>
            it is { Gaps: 0, Duplicates: 0, OutOfOrder: 0 } && it.Acknowledged == it.Posts
        )
            ? 0
            : 1;
    }

    private static Task ReportAsync(
        FanoutPlan plan,
        Dictionary<string, FanoutRounds> servers,
        CancellationToken cancellation
    )
    {
        var report = new FanoutReport(
            plan.Members,
            plan.Rate,
            plan.Seconds,
            plan.Url is null ? BenchHub.Lifted : "",
            servers[Hub].Together(),
            servers
                .Where(static it => it.Key != Hub)
                .ToDictionary(static it => it.Key, static it => it.Value.Together()),
            plan.Rounds,
            servers
        );
        var columns = servers
            .Select(it => (Name: it.Key == Hub && plan.Polling ? "hub, long polling" : it.Key, it.Value))
            .ToList();
        Report.Show(
            $"{report.Members} members, {report.Rate} posts/s, {report.Seconds} s{(plan.Tls ? ", TLS" : "")}; lifted: {report.Lifted}",
            columns.ConvertAll(static it => (it.Name, it.Value.Together()))
        );
        if (plan.Rounds > 1 || servers.Count > 1)
        {
            Report.Show(
                $"rounds: {plan.Rounds}; counts above are their sums; below, the median and its range",
                columns,
                $"{nameof(FanoutRounds.HubCpuRatio)}: the hub's processor time per delivery over that server's, within each round"
            );
        }

        return Report.WriteAsync(report, plan.Json, cancellation);
    }

    private static async Task<Contender> OwnHubAsync(
        FanoutPlan plan,
        List<IAsyncDisposable> owned,
        CancellationToken cancellation
    )
    {
        var hub = await BenchHub.StartAsync(plan.Members, plan.Hub, plan.Tls ? BenchTls.Settings : []);
        owned.Add(hub);
        var gathering = await hub.OpenAsync(cancellation);
        return new Contender(plan, hub.Url, hub.Tokens, gathering, hub.Process, tally => new LeanClient(tally)
        {
            Polls = plan.Polling,
        });
    }

    private static async Task<Contender> ForeignHubAsync(FanoutPlan plan, CancellationToken cancellation)
    {
        var tokens = await File.ReadAllLinesAsync(
            plan.Cookies ?? throw new ArgumentException("--url needs --cookies"),
            cancellation
        );
        var gathering = plan.Gathering ?? throw new ArgumentException("--url needs --gathering");
        return new Contender(
            plan with
            {
                Members = Math.Min(plan.Members, tokens.Length),
            },
            plan.Url!,
            tokens,
            gathering,
            null,
            tally => new LeanClient(tally) { Polls = plan.Polling }
        );
    }

    private static async Task<Contender> PeerAsync(
        FanoutPlan plan,
        Peer peer,
        List<IAsyncDisposable> owned,
        CancellationToken cancellation
    )
    {
        var server = await peer.StartAsync(plan.Tls, cancellation);
        owned.Add(server);
        var warmed = plan with { Warmup = Math.Min(plan.Warmup, peer.MaxWarmup) };
        return new Contender(warmed, server.Url, [], "g-bench", server, tally => peer.Member(tally, server.Url));
    }
}
