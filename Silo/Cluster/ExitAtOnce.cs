using Silo.Commands;

namespace Silo.Cluster;

/// <summary>
/// Ends a silo that the others have declared dead. Orleans' own handler waits two seconds, in which its members would
/// wait too, and leaves a core dump with whatever was in memory.
/// </summary>
internal sealed class ExitAtOnce : IFatalErrorHandler
{
    public bool IsUnexpected(Exception exception) => true;

    public void OnFatalException(object? sender = null, string? context = null, Exception? exception = null)
    {
        Console.Error.WriteLine(
            $"hub: this silo has left the cluster and has to be started again: {context} {exception?.GetType().Name}"
        );
        Environment.Exit(ExitCode.Cluster);
    }
}
