namespace Modules.Admin;

/// <summary>后台任务.</summary>
[Tags("Jobs")]
internal sealed class JobRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        var system = api.MapAdmin(Duty.System);
        system.MapLazyGet(
            "/jobs",
            static async (JobMonitor monitor, ClockGuard guard, TimeProvider clock, CancellationToken cancellation) =>
                Answers.Ok(
                    new JobsView(await monitor.Read(cancellation), await guard.DescribeDoubt(clock.Now(), cancellation))
                )
        );
        system.MapLazyPost("/jobs/confirm-clock", static async (Operating caller, ClockGuard guard) =>
        {
            await guard.Confirm(caller.Operator.Id);
            return Answers.Done(null);
        });
    }
}

/// <summary>The background jobs, the worst first.</summary>
/// <param name="ClockDoubt">Present while deletions wait for somebody to confirm the clock.</param>
internal sealed record JobsView(IReadOnlyList<JobLine> Jobs, Bilingual? ClockDoubt);
