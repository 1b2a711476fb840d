using Microsoft.Extensions.Logging;

namespace Modules.Meetings;

/// <summary>The hub's own program, started once more to work on a file that could crash it or fill its memory.</summary>
public sealed class ChildHub(int atOnce, ILogger log) : IDisposable
{
    private readonly MediaTool _program = new([OwnProgram.Path], atOnce, log);

    public SemaphoreSlim Turns => _program.Turns;

    /// <summary>Null if it took too much memory or disk.</summary>
    public Task<int?> ExitCodeAsync(DirectoryInfo folder, string argument, CancellationToken cancellation) =>
        _program.ExitCodeAsync(folder, OwnProgram.Arguments(argument), [], cancellation);

    public Task<Confined> ConfinementAsync(DirectoryInfo folder, CancellationToken cancellation) =>
        _program.ConfinementAsync(folder, cancellation);

    public void Dispose() => _program.Dispose();
}
