using System.Net;
using System.Net.Sockets;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>Converters on a kernel without Landlock. Where bubblewrap is forbidden too, the hub has to know that.</summary>
[Trait("Category", "Slow")]
public sealed class BubblewrapTests : IDisposable
{
    /// <summary>Runs a command in TMPDIR, under a seccomp filter that answers landlock_create_ruleset with ENOSYS.</summary>
    private const string OldKernel = """
        import ctypes, os, struct, sys
        steps = [(0x20, 0, 0, 0), (0x15, 0, 1, 444), (6, 0, 0, 0x50026), (6, 0, 0, 0x7FFF0000)]
        code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
        libc = ctypes.CDLL(None)
        assert libc.prctl(38, 1, 0, 0, 0) == 0
        assert libc.prctl(22, 2, struct.pack("HP", len(steps), ctypes.addressof(code)), 0, 0) == 0
        os.chdir(os.environ["TMPDIR"])
        os.execv(sys.argv[1], sys.argv[1:])
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, string> _variables = new() { ["DOTNET_EnableDiagnostics"] = "0" };

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_tool_works_in_its_folder_and_reaches_nothing_else()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        await File.WriteAllTextAsync(_folder["secret"], "secret");
        string[] commands =
        [
            "touch out",
            "cat ../secret",
            "touch ../new",
            "ln -s ../secret link",
            "mkfifo pipe",
            $"ls /proc/{Environment.ProcessId}",
            $"echo a > /dev/tcp/127.0.0.1/{((IPEndPoint)server.LocalEndpoint).Port}",
        ];
        var script = string.Join('\n', commands.Select(static it => $"({it}) > /dev/null && echo '{it}'"));

        var succeeded = await RunAsync(ToolLauncher.Argument, $"{Confined.Both}", Tools.Require("bash"), "-c", script);

        var isAllowed = await IsAllowedAsync();
        Assert.Equal(isAllowed ? "touch out\n" : "", succeeded);
        Assert.Equal(isAllowed, File.Exists(_folder["work/out"]));
    }

    [Fact]
    public async Task Every_converter_works_inside_it_also_where_a_link_leads_to_the_data()
    {
        Tools.RequireLinux();
        Tools.Require("soffice", "libreoffice");
        Tools.Require("heif-dec", "heif-convert");
        Tools.Require("ffmpeg");
        Directory.CreateSymbolicLink(_folder["data"], Directory.CreateDirectory(_folder["党建 数据"]).FullName);

        var lines = await RunAsync("check", "--port", "0", "--data", _folder["data"]);

        Assert.Matches(await IsAllowedAsync() ? "ok +converters +confined" : "warn +converters +not confined", lines);
        Assert.Matches("through LibreOffice\n.*libheif converted a sample\n.*ffmpeg converted a sample", lines);
    }

    [Fact]
    public async Task A_bubblewrap_that_fails_the_trial_is_not_used()
    {
        Tools.RequireLinux();
        File.CreateSymbolicLink(_folder["bwrap"], Tools.Require("true"));
        _variables["PATH"] = $"{_folder.Path}:{Environment.GetEnvironmentVariable("PATH")}";
        _variables["HUB__Uploads__LibreOffice"] = "off";

        var lines = await RunAsync("check", "--port", "0", "--data", _folder["data"]);

        Assert.Matches(
            "warn +converters +not confined: they can read the hub's files,.*\n.*bubblewrap.*\nok +slides",
            lines
        );
    }

    internal static async Task<bool> IsAllowedAsync()
    {
        await using var bwrap = HubProcess.Start(
            [Tools.Require("bwrap")],
            new Dictionary<string, string>(),
            ["--unshare-pid", "--unshare-ipc", "--ro-bind", "/", "/", "--proc", "/proc", "true"]
        );
        return (await bwrap.EndAsync()).Code == 0;
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        Tools.RequireLinux();
        _variables["TMPDIR"] = Directory.CreateDirectory(_folder["work"]).FullName;
        await using var hub = HubProcess.Start(
            [
                Tools.Require("python3"),
                "-c",
                OldKernel,
                OwnProgram.Path,
                Path.Combine(AppContext.BaseDirectory, "Silo.dll"),
            ],
            _variables,
            arguments
        );
        return await hub.ReadAllAsync();
    }
}
