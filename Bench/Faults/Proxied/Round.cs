using System.Diagnostics;
using Bench.Faults.Cluster;

namespace Bench.Faults.Proxied;

/// <summary>The faults of the real set-up. Each leaves it as it was before.</summary>
/// <param name="host">The silo in which the meeting lives.</param>
/// <param name="begin">From then on the members' waits count.</param>
internal sealed class Round(
    ProxiedStage stage,
    ClusterNode host,
    FaultPlan plan,
    Action begin,
    CancellationToken cancellation
)
{
    /// <summary>Long enough for every statement that was under way to run into its timeout.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(24);

    /// <summary>What a failover manager takes to decide. The standby answers meanwhile, but cannot be written.</summary>
    private static readonly TimeSpan Deciding = TimeSpan.FromSeconds(3);

    /// <summary>The web node with the most sockets. Members stay where the last fault has driven them.</summary>
    private ClusterNode Web =>
        stage
            .Nodes.Where(static node => node.IsWeb)
            .MaxBy(static node =>
            {
                using var process = Process.GetProcessById(node.Process.Id);
                return process.HandleCount;
            })!;

    public async Task KillPrimaryAsync()
    {
        begin();
        await stage.Primary.StopImmediatelyAsync();
        await Task.Delay(Deciding, cancellation);
        await stage.PromoteAsync();
        await Task.Delay(Aftermath / 3, cancellation);
        await stage.RenewStandbyAsync();
    }

    public async Task FreezePrimaryAsync()
    {
        var old = stage.Primary;
        begin();
        await old.FreezeAsync();
        await stage.PromoteAsync();
        await Task.Delay(Aftermath, cancellation);
        // For a while there are two servers that take writes.
        await old.ThawAsync();
        await Task.Delay(Deciding, cancellation);
        await stage.RenewStandbyAsync();
    }

    public async Task KillAllAsync()
    {
        await Task.WhenAll(stage.Nodes.Select(static node => node.KillAsync()));
        stage.Nodes.ForEach(static node => node.MoveClusterPorts());
        begin();
        var clock = Stopwatch.StartNew();
        await stage.StartAsync();
        await Console.Error.WriteLineAsync($"all nodes listen after {clock.Elapsed.TotalSeconds:F1} s");
    }

    public Task FreezeHostAsync() => FreezeAsync(host);

    public Task FreezeWebAsync() => FreezeAsync(Web);

    public Task SilenceHostsLinkAsync() => SilenceLinkAsync(host);

    public Task SilenceWebsLinkAsync() => SilenceLinkAsync(Web);

    /// <summary>Members wait for the start of the only node that has the database.</summary>
    public async Task RestartBesideSilentLinkAsync()
    {
        var other = stage.Nodes.First(node => node != host);
        stage.SetLink(host, Wire.HalfOpen);
        await Task.Delay(Aftermath / 3, cancellation);
        await other.StopAsync();
        begin();
        await other.StartAsync();
        await Task.Delay(Aftermath, cancellation);
        stage.SetLink(host, Wire.Clean);
        await host.EndsAsync(cancellation);
        await host.StartAsync();
    }

    public async Task PartitionAsync()
    {
        var (mesh, nth) = (stage.Mesh!, stage.Nodes.IndexOf(host));
        begin();
        await mesh.CutAsync(nth);
        await host.EndsAsync(cancellation);
        await Task.Delay(Aftermath / 3, cancellation);
        await mesh.MendAsync(nth);
        await host.StartAsync();
    }

    /// <summary>Ten threads spin for each core, so a node gets a core for a tenth of the time.</summary>
    public async Task StarveAllAsync()
    {
        begin();
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(
            Enumerable
                .Range(0, 10 * Environment.ProcessorCount)
                .Select(_ =>
                    Task.Factory.StartNew(Spin, cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                )
        );
        // By then an evicted node has exited, so connecting to it fails.
        await Task.Delay(Deciding, cancellation);
        await Task.WhenAll(stage.Nodes.Select(node => node.OpensAsync(cancellation)));

        void Spin()
        {
            while (clock.Elapsed < Aftermath)
            {
                Thread.SpinWait(1_000);
            }
        }
    }

    private async Task FreezeAsync(ClusterNode node)
    {
        begin();
        await node.FreezeAsync();
        await Task.Delay(TimeSpan.FromSeconds(plan.AwaySeconds), cancellation);
        if (!node.IsSilo)
        {
            await node.Process.ThawAsync();
            return;
        }

        await node.ThawAsync(cancellation);
        await node.StartAsync();
    }

    private async Task SilenceLinkAsync(ClusterNode node)
    {
        begin();
        stage.SetLink(node, Wire.HalfOpen);
        await Task.Delay(Aftermath, cancellation);
        stage.SetLink(node, Wire.Clean);
        await node.OpensAsync(cancellation);
    }
}
