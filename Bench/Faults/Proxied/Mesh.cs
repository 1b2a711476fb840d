using System.Diagnostics;

namespace Bench.Faults.Proxied;

/// <summary>
/// A network namespace for each node, with a wire to each other node and one to this process. Nothing in it can be
/// reached from another machine. It needs root.
/// </summary>
internal sealed class Mesh(int nodes) : IAsyncDisposable
{
    /// <summary>The address from which this process and its nginx reach the nodes.</summary>
    public const string Outside = "10.213.78.100";

    private IEnumerable<int> All => Enumerable.Range(0, nodes);

    public static string Space(int node) => $"hub-mesh-{node}";

    public static string Address(int node) => $"10.213.78.{node + 1}";

    public async Task BuildAsync()
    {
        await DisposeAsync();
        foreach (var node in All)
        {
            await IpAsync($"netns add {Space(node)}");
            await IpAsync($"-n {Space(node)} link set lo up");
            await IpAsync($"link add hubm{node} type veth peer name outside netns {Space(node)}");
            await PlugAsync("", $"hubm{node}", Outside, Address(node));
            await PlugAsync($"-n {Space(node)}", "outside", Address(node), Outside);
            for (var other = 0; other < node; other++)
            {
                await IpAsync($"-n {Space(node)} link add to{other} type veth peer name to{node} netns {Space(other)}");
                await PlugAsync($"-n {Space(node)}", $"to{other}", Address(node), Address(other));
                await PlugAsync($"-n {Space(other)}", $"to{node}", Address(other), Address(node));
            }
        }
    }

    /// <summary>What it and the other nodes send each other vanishes, because it goes to a card that does not exist.</summary>
    public Task CutAsync(int node) => NeighboursAsync(node, "replace", "lladdr 02:00:00:00:00:01 nud permanent");

    public Task MendAsync(int node) => NeighboursAsync(node, "del", "");

    public async ValueTask DisposeAsync()
    {
        foreach (var node in All.Where(static node => File.Exists($"/run/netns/{Space(node)}")))
        {
            await IpAsync($"link del hubm{node}");
            await IpAsync($"netns del {Space(node)}");
        }
    }

    private static async Task PlugAsync(string space, string wire, string own, string other)
    {
        await IpAsync($"{space} addr add {own} peer {other} dev {wire}");
        await IpAsync($"{space} link set {wire} up");
    }

    private static async Task IpAsync(string arguments)
    {
        using var ip = Process.Start(Tools.Require("ip"), arguments);
        await ip.WaitForExitAsync();
        if (ip.ExitCode != 0)
        {
            throw new InvalidOperationException($"ip {arguments} failed. Network namespaces need root.");
        }
    }

    private async Task NeighboursAsync(int node, string verb, string rest)
    {
        foreach (var other in All.Where(other => other != node))
        {
            await IpAsync($"-n {Space(node)} neigh {verb} {Address(other)} dev to{other} {rest}");
            await IpAsync($"-n {Space(other)} neigh {verb} {Address(node)} dev to{node} {rest}");
        }
    }
}
