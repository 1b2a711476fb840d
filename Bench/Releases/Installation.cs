using System.Diagnostics;

namespace Bench.Releases;

/// <summary>Some release's program on a temporary data folder, used through its command line.</summary>
/// <param name="hub">Its Silo.dll.</param>
/// <param name="serve">Serves the data folder in place of <c>hub run</c>.</param>
internal sealed class Installation(string hub, string? postgres, Func<string, Task<RunningHub>>? serve = null)
    : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("hub-release-").FullName;

    public string Data => Path.Combine(_folder, "data");

    private string[] Place => postgres is null ? ["--data", Data] : ["--data", Data, "--database", postgres];

    /// <summary>Answers the exit code, and the lines of the file of first sign-in codes.</summary>
    public async Task<(int Exit, string[] Codes)> ImportAsync(IEnumerable<string> lines)
    {
        var (roster, codes) = (Path.Combine(_folder, "roster.csv"), Path.Combine(_folder, "codes.csv"));
        File.Delete(codes);
        await File.WriteAllLinesAsync(roster, lines);
        var exit = await RunAsync("import", roster, "--codes", codes);
        return (exit, File.Exists(codes) ? await File.ReadAllLinesAsync(codes) : []);
    }

    /// <summary>Answers the exit code.</summary>
    public async Task<int> RunAsync(params string[] command)
    {
        var start = new ProcessStartInfo("dotnet", [hub, .. command, .. Place]) { RedirectStandardOutput = true };
        TestDate.PassOn(start);
        using var process = Process.Start(start)!;
        await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode;
    }

    public Task<RunningHub> StartAsync() => serve?.Invoke(Data) ?? StartProcessAsync();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private async Task<RunningHub> StartProcessAsync()
    {
        var server = await ServerProcess.StartAsync(hub, ["run", "--port", "0", .. Place], anywhere: true);
        return new RunningHub(server.Url, async () =>
        {
            await using (server)
            {
                await server.StopAsync();
            }
        });
    }
}
