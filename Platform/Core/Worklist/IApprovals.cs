namespace Platform.Core;

/// <summary>A request that waits, and how 待办 shows it. Of several with the same id, the first is shown.</summary>
public sealed record OpenRequest(Approval Approval, WorkItem Line);

/// <summary>A feature whose requests wait for a second person. Their <see cref="Approval"/> says who gets the line in 待办.</summary>
public interface IApprovals : IWorklistSource
{
    /// <summary>All open requests in the officer's organisations, including those that the officer cannot confirm.</summary>
    Task<IEnumerable<OpenRequest>> Requests(Actor officer, DateTimeOffset now, CancellationToken cancellation);

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await Requests(officer, now, cancellation))
            .Where(it => it.Approval.Admits(officer))
            .Select(static it => it.Line)
            .DistinctBy(static it => (it.Kind, it.Id));
}
