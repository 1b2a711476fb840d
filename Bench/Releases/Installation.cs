using System.Diagnostics;

namespace Bench.Releases;

/// <summary>The built program on a temporary data folder, used through its command line.</summary>
internal sealed class Installation(string? postgres) : IDisposable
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
        var start = new ProcessStartInfo("dotnet", [Repository.Hub, .. command, .. Place])
        {
            RedirectStandardOutput = true,
        };
        TestDate.PassOn(start);
        using var process = Process.Start(start)!;
        await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode;
    }

    public Task<ServerProcess> StartAsync() =>
        ServerProcess.StartAsync(Repository.Hub, ["run", "--port", "0", .. Place], anywhere: true);

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
