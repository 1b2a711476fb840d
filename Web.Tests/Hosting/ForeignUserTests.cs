using System.Diagnostics;
using System.Runtime.Versioning;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>
/// The built program as a container runs it: by a user who has no home, owns nothing of the program, and may write to
/// the data folder alone. Without root the tests' own user stands in for that one.
/// </summary>
[UnsupportedOSPlatform("windows")]
public sealed class ForeignUserTests : IDisposable
{
    private const string Nobody = "nobody";
    private readonly TemporaryFolder _folder = new();
    private readonly string _program;

    public ForeignUserTests()
    {
        Tools.RequireLinux();
        // Where the checkout stands, another user may not even look.
        _program = Directory.CreateDirectory(_folder["program"]).FullName;
        Tell(
            "cp",
            [
                "-r",
                .. Directory
                    .GetFileSystemEntries(AppContext.BaseDirectory)
                    .Where(static it => Path.GetFileName(it) != ".playwright"),
                _program,
            ]
        );
        Tell("chmod", "-R", "a=rX", _program);
        Tell("chmod", "a+rx", _folder.Path);
        Directory.CreateDirectory(_folder["data"]);
        Own(_folder["data"]);
    }

    public void Dispose()
    {
        Tell("chmod", "-R", "u+w", _folder.Path);
        _folder.Dispose();
    }

    [Fact]
    public async Task It_serves_where_only_the_data_folder_can_be_written()
    {
        await using var hub = Start();
        var line = await hub.ReadLineAsync();
        Assert.StartsWith("listening on ", line, StringComparison.Ordinal);
        using var client = new HttpClient { BaseAddress = new Uri(line!["listening on ".Length..]) };
        using var ready = await client.GetAsync("/health/ready");
        Assert.True(ready.IsSuccessStatusCode);
        Assert.Equal(ExitCode.Done, (await hub.SignalAsync(HubProcess.Terminate)).Code);
        // Nothing is left to warn of: no key, no home, no trace of a file elsewhere.
        Assert.Empty((await hub.EndAsync()).Errors);
    }

    [Theory]
    [InlineData("data", ExitCode.DataFolder, "cannot be written")]
    [InlineData("data/hub.db", ExitCode.DatabaseAway, "can be read but not written")]
    public async Task A_start_where_nothing_can_be_stored_is_refused(string closed, int expected, string why)
    {
        await using (var hub = Start())
        {
            await hub.ReadLineAsync();
            await hub.SignalAsync(HubProcess.Terminate);
        }

        Tell("chmod", "a-w", _folder[closed]);
        await using var again = Start();
        var (code, errors) = await again.EndAsync();
        Assert.Contains(why, Assert.Single(errors), StringComparison.Ordinal);
        Assert.Equal(expected, code);
    }

    [Fact]
    public async Task Root_is_refused_in_another_users_folder_and_its_backup_leaves_nothing_that_the_hub_cannot_read()
    {
        var data = _folder["data"];
        await using (var hub = Start())
        {
            await hub.ReadLineAsync();
            await hub.SignalAsync(HubProcess.Terminate);
        }

        File.Delete(Path.Combine(data, "hub.key"));

        // Without root, the tests' user is the owner and may do both.
        var (code, errors) = await HubProcess.RunAsync("media", "repair", "--data", data);
        Assert.Equal(Environment.IsPrivilegedProcess ? ExitCode.DataFolder : ExitCode.Done, code);
        Assert.All(errors, static it => Assert.Matches("belongs to the user.*sudo -u", it));
        Assert.Equal(ExitCode.Done, (await HubProcess.RunAsync("backup", _folder["by-root.zip"], "--data", data)).Code);

        Assert.True(File.Exists(Path.Combine(data, "hub.key")));
        Assert.All(Directory.GetFileSystemEntries(data, "*", SearchOption.AllDirectories), it =>
            Assert.Equal(UnixFile.From(data)!.Owner, UnixFile.From(it)!.Owner)
        );
    }

    private HubProcess Start() =>
        HubProcess.Start(
            [
                .. Environment.IsPrivilegedProcess
                    ? new[] { "setpriv", "--reuid", Nobody, "--clear-groups", "--regid", "nogroup" }
                    : [],
                "dotnet",
                Path.Combine(_program, "Silo.dll"),
            ],
            new Dictionary<string, string>
            {
                ["HOME"] = "/nonexistent",
                ["DOTNET_STARTUP_HOOKS"] = Path.Combine(_program, "Testing.dll"),
            },
            ["run", "--port", "0", "--data", _folder["data"]]
        );

    private static void Own(string path)
    {
        if (Environment.IsPrivilegedProcess)
        {
            Tell("chown", Nobody, path);
        }
    }

    private static void Tell(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }
}
