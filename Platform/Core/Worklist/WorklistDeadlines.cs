namespace Platform.Core;

/// <summary>
/// Counts again the deadlines that only stand on desks. A clock that acts on a deadline recounts it itself.
/// </summary>
public sealed class WorklistDeadlines(IEnumerable<IWorklistDeadlines> features, WorkingDays days) : IFeature, IJob
{
    public JobInfo Info { get; } = new("desk-deadlines", "按节假日重算待办期限", "Adjust to-do deadlines for holidays");

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Task.CompletedTask;

    public async Task RecountDeadlines()
    {
        await JobTurn.Each(features, async feature => await feature.Recount(days));
    }
}

/// <summary>A feature that stores deadlines in working days, which a new holiday moves.</summary>
public interface IWorklistDeadlines
{
    Task Recount(WorkingDays calendar);
}
