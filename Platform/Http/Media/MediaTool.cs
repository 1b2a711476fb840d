using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;

namespace Platform.Http;

/// <summary>
/// A program that the operator may have installed. It reads what members sent, so it is kept to its folder, off the network
/// and within <see cref="ToolMemory"/>.
/// </summary>
public sealed partial class MediaTool(string[] names, int atOnce, ILogger log) : IDisposable
{
    private static readonly TimeSpan Watch = TimeSpan.FromMilliseconds(200);

    /// <summary>The hub's other variables hold secrets.</summary>
    private static readonly string[] Inherited = ["PATH", "LD_LIBRARY_PATH", "SystemRoot"];

    /// <summary>The result of the trial, which holds for the life of the process.</summary>
    private static volatile StrongBox<Confined>? _tried;

    public SemaphoreSlim Turns { get; } = new(atOnce);

    /// <summary>Bytes that the files in its folder may have.</summary>
    public long MaxFolder { get; init; } = 2 * SpooledClip.MaxVideo;

    /// <summary>Lets a test run it as on a system that cannot confine.</summary>
    internal bool IsNeverConfined { get; set; }

    /// <summary>Null where it is not installed. Looked for each time, so that installing it needs no restart.</summary>
    public string? Program => Find(names);

    /// <summary>The first that is on the PATH or, failing that, is the full path of a file.</summary>
    public static string? Find(string[] names) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Where(static folder => Path.IsPathRooted(folder))
            .SelectMany(
                _ => names.Where(static name => !Path.IsPathRooted(name)),
                static (folder, name) => Path.Combine(folder, OperatingSystem.IsWindows() ? $"{name}.exe" : name)
            )
            .Concat(names.Where(Path.IsPathRooted))
            .FirstOrDefault(File.Exists);

    /// <summary>Whether it succeeded.</summary>
    public async Task<bool> RunAsync(DirectoryInfo folder, string arguments, CancellationToken cancellation) =>
        await ExitCodeAsync(folder, arguments, [], cancellation) == 0;

    /// <summary>Null if it took too much memory or disk. The process is gone when this ends, however it does.</summary>
    /// <param name="own">Variables that it needs.</param>
    public async Task<int?> ExitCodeAsync(
        DirectoryInfo folder,
        string arguments,
        IEnumerable<(string Name, string? Value)> own,
        CancellationToken cancellation
    )
    {
        var program = Program ?? names[0];
        var confined = await ConfinementAsync(folder, cancellation);
        var start = confined == Confined.None ? new(program, arguments) : Launching(confined, program, arguments);
        return await WatchAsync(start, folder, own, cancellation);
    }

    /// <summary>What a tool cannot reach on this machine, as a trial inside the folder shows.</summary>
    public async Task<Confined> ConfinementAsync(DirectoryInfo folder, CancellationToken cancellation)
    {
        if (IsNeverConfined)
        {
            return Confined.None;
        }

        if (_tried is { } tried)
        {
            return tried.Value;
        }

        var result = OperatingSystem.IsLinux() ? await TryConfinementAsync(folder, cancellation) : Confined.None;
        if (result != Confined.Both)
        {
            NotConfined(log, result ?? Confined.None);
        }

        // A trial that broke off is made again.
        _tried = result is null ? _tried : new(result.Value);
        return result ?? Confined.None;
    }

    public void Dispose() => Turns.Dispose();

    private static ProcessStartInfo Launching(Confined required, string program, string arguments) =>
        new(OwnProgram.Path, OwnProgram.Arguments($"{ToolLauncher.Argument} {required} \"{program}\" {arguments}"));

    private async Task<Confined?> TryConfinementAsync(DirectoryInfo folder, CancellationToken cancellation)
    {
        var result = await RunTrialAsync(Confined.None, folder, cancellation);
        if (result != Confined.Network || Bubblewrap.Program is null)
        {
            return result;
        }

        // Asked for both, the launcher turns to bubblewrap, which a container or a service may not be allowed to use.
        return await RunTrialAsync(Confined.Both, folder, cancellation) == Confined.Both ? Confined.Both : result;
    }

    private async Task<Confined?> RunTrialAsync(Confined required, DirectoryInfo folder, CancellationToken cancellation)
    {
        var trial = folder.CreateSubdirectory("trial");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(trial.FullName, ConfinementProbe.Outside), "", cancellation);
            var start = Launching(required, OwnProgram.Path, OwnProgram.Arguments(ConfinementProbe.Argument));
            return ConfinementProbe.ResultOf(
                await WatchAsync(start, trial.CreateSubdirectory("inside"), [], cancellation, isTrial: true)
            );
        }
        finally
        {
            trial.Delete(recursive: true);
        }
    }

    private async Task<int?> WatchAsync(
        ProcessStartInfo start,
        DirectoryInfo folder,
        IEnumerable<(string Name, string? Value)> own,
        CancellationToken cancellation,
        bool isTrial = false
    )
    {
        using var process = new Process();
        process.StartInfo = start;
        (start.WorkingDirectory, start.RedirectStandardOutput, start.RedirectStandardError) = (
            folder.FullName,
            true,
            true
        );
        SetVariables(start, own);
        while (!ToolMemory.OfNode.TryAdmit(process))
        {
            await Task.Delay(Watch, cancellation);
        }

        try
        {
            var (exitCode, complaint) = await RunToEndAsync(process, folder, cancellation);
            if (exitCode != 0 && !(isTrial && ConfinementProbe.ResultOf(exitCode) is not null))
            {
                Failed(log, names[0], complaint ?? $"exit code {process.ExitCode}");
            }

            return exitCode;
        }
        catch (Win32Exception error)
        {
            log.Fault(error, $"Running {names[0]}", LogLevel.Warning);
            return -1;
        }
        finally
        {
            ToolMemory.OfNode.Release(process);
        }
    }

    private static void SetVariables(ProcessStartInfo start, IEnumerable<(string Name, string? Value)> own)
    {
        var variables = start.Environment;
        foreach (var variable in variables.Keys.Except(Inherited, StringComparer.OrdinalIgnoreCase).ToList())
        {
            variables.Remove(variable);
        }

        // Without it, LibreOffice hangs in a folder whose path is not ASCII.
        variables["LC_ALL"] = "C.UTF-8";
        variables["HOME"] = variables["TMPDIR"] = variables["TMP"] = start.WorkingDirectory;
        foreach (var (name, value) in OwnProgram.Variables.Concat(own).Where(static it => it.Value is not null))
        {
            variables[name] = value;
        }
    }

    private async Task<(int? ExitCode, string? Complaint)> RunToEndAsync(
        Process process,
        DirectoryInfo folder,
        CancellationToken cancellation
    )
    {
        string? complaint = null;
        process.ErrorDataReceived += (_, line) => complaint ??= line.Data;
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        var exit = process.WaitForExitAsync(CancellationToken.None);
        try
        {
            // Meetings go first.
            process.PriorityClass = ProcessPriorityClass.BelowNormal;
        }
        catch (Exception error) when (error is Win32Exception or InvalidOperationException)
        {
            // It has ended already, or the hub itself runs at a lower priority.
        }

        var isTooLarge = false;
        try
        {
            while (!isTooLarge && await Task.WhenAny(exit, Task.Delay(Watch, cancellation)) != exit)
            {
                cancellation.ThrowIfCancellationRequested();
                isTooLarge = IsTooLarge(process, folder);
            }
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await exit;
        }

        return isTooLarge ? (null, "it took too much memory or disk") : (process.ExitCode, complaint);
    }

    private bool IsTooLarge(Process process, DirectoryInfo folder)
    {
        try
        {
            return !ToolMemory.OfNode.Allows(process, MemoryOf(process.Id))
                || folder.EnumerateFiles().Sum(static it => it.Length) > MaxFolder;
        }
        catch (Exception gone) when (gone is InvalidOperationException or ArgumentException or IOException)
        {
            // It has just ended, or a file has just gone.
            return false;
        }
    }

    /// <summary>On Linux with its children, because some programs are started by a script.</summary>
    private static long MemoryOf(int id)
    {
        using var process = Process.GetProcessById(id);
        var threads = $"/proc/{id}/task";
        var children = (Directory.Exists(threads) ? Directory.GetDirectories(threads) : [])
            .Select(static thread => Path.Combine(thread, "children"))
            .Where(File.Exists)
            .SelectMany(static file => File.ReadAllText(file).Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return process.WorkingSet64
            + children.Sum(static child => MemoryOf(int.Parse(child, CultureInfo.InvariantCulture)));
    }

    [LoggerMessage(
        EventId = 3090,
        Level = LogLevel.Warning,
        Message = "{Tool} could not convert an upload: {Complaint}"
    )]
    private static partial void Failed(ILogger logger, string tool, string complaint);

    [LoggerMessage(
        EventId = 3091,
        Level = LogLevel.Warning,
        Message = "Converters cannot be fully confined on this system (confined: {Confined}). See hub check."
    )]
    private static partial void NotConfined(ILogger logger, Confined confined);
}
