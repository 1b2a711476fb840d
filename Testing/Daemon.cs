using System.Diagnostics;
using System.Text;

namespace Testing;

/// <summary>A server program of the machine, run for one test with its files in a folder of its own.</summary>
public sealed class Daemon : IAsyncDisposable
{
    private Process? _process;

    public string Folder { get; } = Directory.CreateTempSubdirectory("hub-daemon-").FullName;

    /// <summary>Returns once the program has logged <paramref name="ready"/>. As root it runs as PostgreSQL's user.</summary>
    public async Task StartAsync(string ready, params string[] command)
    {
        _process = await BeginAsync(command);
        var log = new StringBuilder();
        while (await _process.StandardError.ReadLineAsync() is { } line)
        {
            if (line.Contains(ready, StringComparison.Ordinal))
            {
                _ = _process.StandardError.BaseStream.CopyToAsync(Stream.Null);
                return;
            }

            log.AppendLine(line);
        }

        throw new InvalidOperationException($"{command[0]} did not start:\n{log}");
    }

    /// <summary>Runs one of the program's tools to its end.</summary>
    public async Task RunAsync(params string[] command)
    {
        using var tool = await BeginAsync(command);
        var log = await tool.StandardError.ReadToEndAsync();
        await tool.WaitForExitAsync();
        if (tool.ExitCode != 0)
        {
            throw new InvalidOperationException($"{command[0]} ended with {tool.ExitCode}:\n{log}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
            _process.Dispose();
        }

        Directory.Delete(Folder, recursive: true);
    }

    private async Task<Process> BeginAsync(string[] command)
    {
        Tools.RequireLinux();
        command = [Tools.Require(command[0]), .. command[1..]];
        if (Environment.IsPrivilegedProcess)
        {
            // Its package makes the user.
            Tools.RequirePostgres();
            using var chown = Process.Start("chown", ["-R", "postgres", Folder]);
            await chown.WaitForExitAsync();
            command = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", .. command];
        }

        var start = new ProcessStartInfo("env", command) { RedirectStandardError = true, WorkingDirectory = Folder };
        return Process.Start(start)!;
    }
}
