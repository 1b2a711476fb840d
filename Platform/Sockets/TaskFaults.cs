namespace Platform.Sockets;

/// <summary>Helps with writes that are started and not awaited.</summary>
internal static class TaskFaults
{
    /// <summary>Keeps the failure of a task that nobody may await from being reported as an unobserved exception.</summary>
    public static void ObserveFault(this Task task) =>
        task.ContinueWith(
            static failed => failed.Exception,
            CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted | TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
}
