namespace Bench.Fanout;

/// <summary>
/// A server that takes turns with others on one core. It is started and warmed once. Between its turns it has no
/// connections and stands still, so neither its timers nor its readers take time from another.
/// </summary>
/// <param name="process">Null where the server is not this run's own.</param>
internal sealed class Contender(
    FanoutPlan plan,
    string url,
    string[] tokens,
    string gathering,
    ServerProcess? process,
    Func<Tally, IRoomMember> member
)
{
    /// <summary>Seconds in which the new connections of a later turn settle.</summary>
    private const int WarmupAgain = 3;
    private const int MaxGlances = 20;
    private const double IdleShare = 0.05;
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(250);

    public List<FanoutFigures> Rounds { get; } = [];

    public async Task TakeTurnAsync(string name, CancellationToken cancellation)
    {
        if (Rounds.Count > 0 && process is not null)
        {
            await process.ThawAsync();
            await SettleAsync(process, cancellation);
        }

        PlainMember.Restart();
        var turn = Rounds.Count == 0 ? plan : plan with { Warmup = Math.Min(plan.Warmup, WarmupAgain) };
        var load = new Load(turn, url, tokens, gathering, process, member) { Round = Rounds.Count };
        var figures = await load.RunAsync(plan.Rounds > 1 ? $"{name}, round {Rounds.Count + 1}" : name, cancellation);
        // Later connections use the memory that the first ones left.
        Rounds.Add(Rounds.Count == 0 ? figures : figures with { KbPerConnection = null });
        if (process is not null)
        {
            await (Rounds.Count < plan.Rounds ? SettleAsync(process, cancellation) : Task.CompletedTask);
            await process.FreezeAsync();
        }
    }

    /// <summary>Closing connections and catching up on timers belong to no turn.</summary>
    private static async Task SettleAsync(ServerProcess server, CancellationToken cancellation)
    {
        for (var glance = 0; glance < MaxGlances; glance++)
        {
            var before = server.Cpu();
            await Task.Delay(Glance, cancellation);
            if (server.Cpu() - before < IdleShare * Glance.TotalSeconds)
            {
                return;
            }
        }
    }
}
