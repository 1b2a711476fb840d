using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Silo.Commands;

namespace Web.Tests.Support;

/// <summary>The built executable as a process of its own. Ends with the test, whatever happens.</summary>
internal sealed partial class HubProcess : IAsyncDisposable
{
    /// <summary>A start on a machine that is busy with other things.</summary>
    private static readonly TimeSpan MaxStart = Timing.Hang;
    public const int Interrupt = 2;
    public const int Terminate = 15;

    /// <summary>
    /// Whoever runs the tests in the background has a shell that ignores Ctrl-C, and with it all that they start.
    /// </summary>
    private static readonly string[] Interruptible = OperatingSystem.IsLinux() ? ["env", "--default-signal=INT"] : [];

    private readonly Process _process;
    private readonly Task<string> _errors;

    private HubProcess(Process process)
    {
        _process = process;
        _errors = process.StandardError.ReadToEndAsync();
    }

    // Every hub that a test starts inherits this (milliseconds, hexadecimal). It lives for seconds, so optimising its code would not pay off.
    [ModuleInitializer]
    internal static void SkipOptimising() =>
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", "600000");

    public int Id => _process.Id;

    public static HubProcess Start(params string[] arguments) => Start(new Dictionary<string, string>(), arguments);

    /// <summary>With settings, named as in the environment.</summary>
    public static HubProcess Start(IReadOnlyDictionary<string, string> settings, params string[] arguments) =>
        Start([.. Interruptible, "dotnet", typeof(CommandException).Assembly.Location], settings, arguments);

    /// <summary>By a command of one's own, such as one that runs it as another user.</summary>
    public static HubProcess Start(string[] program, IReadOnlyDictionary<string, string> settings, string[] arguments)
    {
        var start = new ProcessStartInfo(program[0], [.. program[1..], .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        };
        start.Environment.Remove("HUB__Database");
        TestDate.PassOn(start);
        foreach (var (name, value) in settings)
        {
            start.Environment[name] = value;
        }

        return new HubProcess(Process.Start(start)!);
    }

    /// <summary>Runs to its end; answers exit code and the lines of stderr.</summary>
    public static async Task<(int Code, string[] Errors)> RunAsync(params string[] arguments)
    {
        await using var hub = Start(arguments);
        return await hub.EndAsync();
    }

    /// <summary>Waits for its end; answers exit code and the lines of stderr.</summary>
    public async Task<(int Code, string[] Errors)> EndAsync()
    {
        await _process.WaitForExitAsync().WaitAsync(MaxStart);
        return (_process.ExitCode, (await _errors).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>All that it says until its end.</summary>
    public Task<string> ReadAllAsync() => _process.StandardOutput.ReadToEndAsync().WaitAsync(MaxStart);

    public async Task<string?> ReadLineAsync() => await _process.StandardOutput.ReadLineAsync().WaitAsync(MaxStart);

    /// <summary>Sends a signal and answers the exit code and how long the end took.</summary>
    public async Task<(int Code, TimeSpan Took)> SignalAsync(int signal)
    {
        Tools.RequireUnix();
        var clock = Stopwatch.StartNew();
        Assert.Equal(0, Kill(_process.Id, signal));
        await _process.WaitForExitAsync().WaitAsync(MaxStart);
        return (_process.ExitCode, clock.Elapsed);
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }
        await _process.WaitForExitAsync();
        await _errors;
        _process.Dispose();
    }

    [DllImport("libc", EntryPoint = "kill"), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Kill(int process, int signal);
}
