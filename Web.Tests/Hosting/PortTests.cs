using System.Globalization;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>Whoever reaches a port of the grains calls them as anybody: a hub of one process has none.</summary>
public sealed class PortTests : IDisposable
{
    private const string Listening = "0A";
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_hub_of_one_process_listens_at_its_web_port_alone()
    {
        Tools.RequireLinux();
        await using var hub = HubProcess.Start("run", "--port", "0", "--data", _folder.Path);
        var port = new Uri((await hub.ReadLineAsync())!["listening on ".Length..]).Port;
        Assert.Equal([port], PortsOf(hub.Id));
    }

    // The kernel lists sockets by inode, and a process's handles name theirs.
    private static IEnumerable<int> PortsOf(int process)
    {
        var held = new DirectoryInfo($"/proc/{process}/fd")
            .EnumerateFileSystemInfos()
            .Select(static handle => handle.LinkTarget)
            .ToHashSet();
        return new[] { "tcp", "tcp6" }
            .SelectMany(family => File.ReadLines($"/proc/{process}/net/{family}").Skip(1))
            .Select(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields[3] == Listening && held.Contains($"socket:[{fields[9]}]"))
            .Select(static fields =>
                int.Parse(fields[1].Split(':')[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture)
            );
    }
}
