namespace Grains.Core;

/// <summary>
/// A background job. It finds what is due and awaits the work, item by item through <see cref="JobTurn"/>. It starts no
/// task and swallows no exception: <see cref="JobRunner"/> has to see it fail.
/// </summary>
public interface IDueSource
{
    Job Job { get; }

    /// <summary>False while the settings leave it nothing to do.</summary>
    ValueTask<bool> IsEnabled() => ValueTask.FromResult(true);

    Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation);

    /// <summary>Runs before the first turn, because holidays may have been entered since the hub last ran.</summary>
    Task RecountDeadlines() => Task.CompletedTask;
}
