using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Dapper;
using Microsoft.Data.Sqlite;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

public sealed class RunTests : IDisposable
{
    private const string Ready = "listening on http://127.0.0.1:";
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(HubProcess.Interrupt)]
    [InlineData(HubProcess.Terminate)]
    [Trait("Category", "Timed")]
    public async Task The_first_line_tells_the_address_and_a_signal_stops_it_in_order(int signal)
    {
        await using var hub = HubProcess.Start("run", "--port", "0", "--data", _folder.Path);
        var line = await hub.ReadLineAsync();
        Assert.StartsWith(Ready, line, StringComparison.Ordinal);
        using var client = new HttpClient { BaseAddress = new Uri(line!["listening on ".Length..]) };
        using var ready = JsonDocument.Parse(await client.GetStringAsync("/health/ready"));
        Assert.Equal("ready", ready.RootElement.GetProperty("status").GetString());
        Assert.Equal("sqlite", ready.RootElement.GetProperty("database").GetString());
        var (code, took) = await hub.SignalAsync(signal);
        Assert.Equal(ExitCode.Done, code);
        Timing.Aim(took, seconds: 10);
    }

    [Fact]
    public async Task It_needs_no_inotify_instance()
    {
        Tools.RequireLinux();
        await using var hub = HubProcess.Start("run", "--port", "0", "--data", _folder.Path);
        Assert.StartsWith(Ready, await hub.ReadLineAsync(), StringComparison.Ordinal);

        var open = new DirectoryInfo($"/proc/{hub.Id}/fd")
            .GetFileSystemInfos()
            .Select(static it => it.LinkTarget)
            .ToList();

        Assert.Contains("anon_inode:[eventpoll]", open);
        Assert.DoesNotContain("anon_inode:inotify", open);
    }

    [Theory]
    [Trait("Category", "Slow")]
    [InlineData(ExitCode.BadOption, "run", "--prot", "5080")]
    [InlineData(ExitCode.BadOption, "run", "--Room:MemberRat=2")]
    [InlineData(ExitCode.BadOption, "run", "--port", "70000")]
    [InlineData(ExitCode.BadOption, "run", "--listen", "nowhere")]
    [InlineData(ExitCode.BadOption, "run", "--roles", "none")]
    [InlineData(ExitCode.BadOption, "run", "--url", "hub.example.cn")]
    [InlineData(ExitCode.BadOption, "run", "--url", "https://hub.example.cn/hub")]
    [InlineData(ExitCode.BadOption, "run", "--proxies", "10.0.0.1,proxy")]
    [InlineData(ExitCode.FileFault, "run", "--tls-certificate", "/nowhere/hub.pem")]
    [InlineData(ExitCode.BadOption)]
    [InlineData(ExitCode.DataFolder, "run", "--data", "/proc/hub")]
    [InlineData(ExitCode.DatabaseAway, "run", "--database", "Host=127.0.0.1;Port=1;Username=x;Database=x")]
    [InlineData(ExitCode.DatabaseAway, "run", "--database", "no connection string")]
    [InlineData(ExitCode.FileFault, "import", "/nowhere/roster.csv")]
    [InlineData(ExitCode.BadOption, "import", "roster.csv", "--region", "12")]
    public async Task A_fault_is_one_line_and_an_exit_code(int code, params string[] arguments)
    {
        Tools.RequireUnix();
        string[] all =
            arguments.Length == 0 || arguments.Contains("--data") ? arguments : [.. arguments, "--data", _folder.Path];
        var (ended, errors) = await HubProcess.RunAsync(all);
        Assert.StartsWith("hub: ", Assert.Single(errors), StringComparison.Ordinal);
        Assert.Equal(code, ended);
    }

    [Fact]
    public async Task An_address_with_a_path_is_refused_with_the_reason()
    {
        var (_, errors) = await HubProcess.RunAsync(
            "run",
            "--url",
            "https://example.cn/dangjian/",
            "--data",
            _folder.Path
        );

        Assert.Contains("a host name or port of its own", Assert.Single(errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run", "--help")]
    [InlineData("import", "--help")]
    [InlineData("audit", "verify", "--help")]
    public async Task Help_does_not_show_the_databases_password(params string[] requested)
    {
        await using var hub = HubProcess.Start(
            new Dictionary<string, string> { ["HUB__Database"] = "Host=db;Password=secret" },
            requested
        );
        var help = await hub.ReadAllAsync();
        Assert.Contains("--database", help, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", help, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_hub_on_a_data_folder_is_refused_commands_are_not_and_a_killed_hub_leaves_no_lock()
    {
        string[] run = ["run", "--port", "0", "--data", _folder.Path];
        await using (var first = HubProcess.Start(run))
        {
            Assert.StartsWith(Ready, await first.ReadLineAsync(), StringComparison.Ordinal);
            var (code, errors) = await HubProcess.RunAsync(run);
            Assert.Equal([$"hub: another hub runs on the data folder {_folder.Path}"], errors);
            Assert.Equal(ExitCode.DataInUse, code);
            Assert.Equal(ExitCode.Done, (await HubProcess.RunAsync("audit", "verify", "--data", _folder.Path)).Code);
        }

        await using var next = HubProcess.Start(run);
        Assert.StartsWith(Ready, await next.ReadLineAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_the_command_line_does_not_say_is_taken_from_the_settings()
    {
        var settings = new Dictionary<string, string>
        {
            ["HUB__Data"] = _folder["data"],
            ["HUB__Port"] = "0",
            ["HUB__Listen"] = "nowhere",
        };
        await using var hub = HubProcess.Start(settings, "run", "--listen", "127.0.0.1");
        Assert.StartsWith(Ready, await hub.ReadLineAsync(), StringComparison.Ordinal);
        Assert.True(File.Exists(_folder["data/hub.db"]));

        await using var wrong = HubProcess.Start(settings, "run");
        var (code, errors) = await wrong.EndAsync();
        Assert.Equal(["hub: --listen takes an IP address"], errors);
        Assert.Equal(ExitCode.BadOption, code);
    }

    [Fact]
    public async Task A_taken_port_is_one_line_and_an_exit_code()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;
        var (code, errors) = await HubProcess.RunAsync("run", "--port", $"{port}", "--data", _folder.Path);
        Assert.Equal([$"hub: 127.0.0.1:{port} is taken or not this machine's"], errors);
        Assert.Equal(ExitCode.AddressTaken, code);
        Assert.False(File.Exists(_folder["hub.db"]), "The hub began to work before it checked its port.");
    }

    [Fact]
    public async Task A_newer_schema_is_left_alone()
    {
        await using (await HubDatabase.OpenAsync(new StorageOptions { Data = _folder.Path }))
        {
            await using var open = new SqliteConnection($"Data Source={_folder["hub.db"]};Pooling=false");
            await open.ExecuteAsync("insert into schema_version (version, name, applied_at) values (9999, 'later', 0)");
        }
        var (code, errors) = await HubProcess.RunAsync("run", "--port", "0", "--data", _folder.Path);
        Assert.Single(errors);
        Assert.Equal(ExitCode.NewerSchema, code);
    }
}
