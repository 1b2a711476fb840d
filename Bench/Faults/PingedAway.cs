namespace Bench.Faults;

/// <summary>
/// R27: for a minute, idle sockets break in the moment in which the hub pings them. It goes on serving the others.
/// </summary>
internal static class PingedAway
{
    private const int Idle = 200;
    private const int Burst = 20;
    private static readonly TimeSpan Lasting = TimeSpan.FromMinutes(1);

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var members = Math.Min(plan.Members, 100);
        await using var stage = await Stage.SetAsync(plan, members + Idle, postgres: false, cancellation);
        await using var crowd = await Crowd.EnterAsync(stage, members, plan.Rate, cancellation);
        var (before, until, rounds) = (stage.Server.Sockets(), DateTime.UtcNow + Lasting, 0);
        for (; DateTime.UtcNow < until; rounds++)
        {
            var idle = Enumerable.Range(0, Idle).Select(static _ => new SilentClient()).ToArray();
            await Task.WhenAll(
                idle.Select((client, i) => client.OpenAsync(stage.Url, stage.Tokens[members + i], cancellation))
            );
            // The first ping tells that the others' are on their way.
            await Task.WhenAny(idle.Select(client => client.HearAsync(cancellation)));
            Array.ForEach(idle, static client => client.Reset());
            say($"round {rounds + 1}: {Idle} sockets reset when they were pinged");
            await crowd.MoreAsync(Burst, cancellation);
        }

        var left = stage.Server.Sockets() - before;
        var reckoning = await crowd.ReckonAsync(stage, cancellation);
        return reckoning.Find(
            "R27",
            $"{rounds} times {Idle} idle sockets reset when they were pinged, beside {members} clients",
            null,
            $"{left} sockets left behind; {reckoning.Snapshots} clients lost their place and loaded a snapshot",
            left <= 0 && reckoning.Snapshots == 0
        );
    }
}
