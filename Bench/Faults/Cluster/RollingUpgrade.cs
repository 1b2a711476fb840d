using Grains.Admin;
using Storage;

namespace Bench.Faults.Cluster;

/// <summary>
/// A cluster goes from an older build to this one, process by process, under load. Once the first has migrated, the older ones
/// are restarted as they are.
/// </summary>
internal static class RollingUpgrade
{
    private const int MembersMost = 1_000;
    private const int Burst = 40;
    private static readonly TimeSpan PauseMost = TimeSpan.FromSeconds(10);

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var older = plan.From ?? throw new ArgumentException("Name the older build with --from.");
        var members = Math.Min(plan.Members, MembersMost);
        await using var stage = await ClusterStage.SetAsync(
            plan,
            members,
            ["silo", "silo,web", "web"],
            cancellation,
            older
        );
        await using var database = await HubDatabase.OpenAsIsAsync(stage.Storage, cancellation);
        var upgrade = await UpgradePlan.MakeAsync(database, cancellation);
        await using var crowd = await Crowd.EnterAsync(stage, members, plan.Rate, cancellation);
        await crowd.MoreAsync(Burst, cancellation);
        foreach (var (nth, hub) in new[] { (0, plan.Hub), (1, older), (2, older), (1, plan.Hub), (2, plan.Hub) })
        {
            var node = stage.Nodes[nth];
            stage.Divert(node, crowd);
            await node.StopAsync();
            node.Hub = hub;
            await node.StartAsync();
            await crowd.AllInsideAsync(cancellation);
            await crowd.MoreAsync(Burst, cancellation);
            say(
                $"{node.Roles} runs the {(hub == older ? "older" : "new")} build; longest pause so far {crowd.Acknowledged.LongestPause.TotalSeconds:F1} s"
            );
        }

        var (pause, slowest) = (crowd.Acknowledged.LongestPause, crowd.Acknowledged.SlowestMs);
        return (await crowd.ReckonAsync(stage, cancellation)).Find(
            "UPGRADE",
            $"schema {upgrade.Schema} to {upgrade.Program}, three processes, {members} clients, {plan.Rate} posts/s",
            pause.TotalSeconds,
            $"longest pause {pause.TotalSeconds:F1} s; longest wait for an answer {slowest} ms; the older build restarted twice on the newer schema",
            upgrade.SideBySide && pause <= PauseMost
        );
    }
}
