using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Admin;

/// <summary>后台任务.</summary>
[Tags("Jobs")]
public sealed class JobRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapAdmin(Duty.System)
            .MapGet("/jobs", static async (JobBoard board, CancellationToken cancellation) =>
                Answers.Ok(new JobsView(await board.Read(cancellation)))
            );
}

/// <summary>The background jobs, the worst first.</summary>
public sealed record JobsView(IReadOnlyList<JobLine> Jobs);
