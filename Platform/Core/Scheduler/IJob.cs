namespace Platform.Core;

/// <summary>
/// A background job. Process due items through <see cref="JobTurn"/>. Do not start untracked tasks or swallow
/// exceptions, or <see cref="JobRunner"/> cannot report the failure.
/// </summary>
public interface IJob
{
    JobInfo Info { get; }

    /// <summary>False while the settings leave it nothing to do.</summary>
    ValueTask<bool> IsEnabled() => ValueTask.FromResult(true);

    Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation);

    /// <summary>Runs before the first turn, because holidays may have been entered since the hub last ran.</summary>
    Task RecountDeadlines() => Task.CompletedTask;
}
