using Npgsql;

namespace Bench.Faults;

/// <summary>R32: PostgreSQL dies for good during a gathering, and its synchronous standby is promoted.</summary>
internal static class DatabaseFailsOver
{
    private const int Burst = 60;
    private const double MaxBack = 10;

    /// <summary>What a failover manager takes to decide. The standby answers meanwhile, but cannot be written.</summary>
    private static readonly TimeSpan Deciding = TimeSpan.FromSeconds(3);

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var members = Math.Min(plan.Members, 500);
        await using var stage = await Stage.SetAsync(plan, members, postgres: true, cancellation);
        await stage.KillAsync();
        await using var standby = await stage.Postgres!.StartStandbyAsync();
        var both = new NpgsqlConnectionStringBuilder(stage.Storage.Postgres);
        both.Host += $",{new NpgsqlConnectionStringBuilder(standby.ConnectionString).Host}";
        stage.Storage = new() { Data = stage.Storage.Data, Postgres = $"{both}" };
        await stage.StartAsync();
        await using var crowd = await Crowd.EnterAsync(stage, members, plan.Rate, cancellation);
        await crowd.MoreAsync(Burst, cancellation);

        await stage.Postgres.StopImmediatelyAsync();
        await Task.Delay(Deciding, cancellation);
        await standby.PromoteAsync();
        var back = await crowd.MoreAsync(1, cancellation);
        say($"posting works {back:F1} s after the promotion");

        await crowd.MoreAsync(Burst, cancellation);
        return (await crowd.ReckonAsync(stage, cancellation)).Find(
            "R32",
            $"one failover under {members} clients, {plan.Rate} posts/s",
            back,
            $"{crowd.Acknowledged.Refused} posts were refused meanwhile",
            back <= MaxBack
        );
    }
}
