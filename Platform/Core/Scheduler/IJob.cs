namespace Platform.Core;

/// <summary>
/// A background job. Process due items through <see cref="JobTurn"/>. Do not start untracked tasks or swallow
/// exceptions, or <see cref="JobRunner"/> cannot report the failure.
/// </summary>
public interface IJob
{
    JobInfo Info { get; }

    /// <summary>Returns false while the settings leave the job nothing to do.</summary>
    ValueTask<bool> IsEnabled() => ValueTask.FromResult(true);

    /// <summary>Does the work that is due. It is not called again until the returned task has completed.</summary>
    Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation);

    /// <summary>Called before the first run, because holidays may have been entered since Hub last ran.</summary>
    Task RecountDeadlines() => Task.CompletedTask;
}
