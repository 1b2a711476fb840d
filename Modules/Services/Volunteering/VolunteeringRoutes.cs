using Grains.Services;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;
using Web.Organisation;

namespace Web.Services;

/// <summary>Stints, their certificates, and the yearly quota.</summary>
[Tags("Volunteering")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
public sealed class VolunteeringRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/volunteering", async (int? year, Acting by, StintQueries stints) =>
            Answers.Found(await stints.Of(by, year))
        );

        var all = api.MapGroup("/volunteering");
        all.MapPost("/stints", async (ReportStint asked, Acting by, Stints stints) =>
            Answers.Done(await stints.Report(by, asked))
        );
        all.MapPost("/confirmations", async (EnterStints asked, Acting by, Stints stints) =>
            Answers.Done(await stints.Enter(by, asked))
        );
        all.MapGet("/stints/{id}", async (string id, Acting by, StintQueries stints) =>
                Answers.Found(await stints.Certificate(by, id))
            )
            .Shows(Shown.SignUp);
        all.MapPost("/stints/{id}/decide", async (string id, DecideStint asked, Acting by, Stints stints) =>
            Answers.Done(await stints.Decide(by, id, asked))
        );
        all.MapPost("/stints/{id}/withdraw", async (string id, ActivityRequest asked, Acting by, Stints stints) =>
            Answers.Done(await stints.Withdraw(by, id, asked))
        );
        all.MapGet("/hosted", async (Acting by, StintQueries stints, Showing showing) =>
            {
                var hosted = await stints.Hosted(by);
                showing.LookAt(hosted.Hosts);
                return Answers.Ok(hosted);
            })
            .Shows(Shown.SignUp, VolunteeringActions.HostLook);
        all.MapGet("/short", async (Acting by, StintQueries stints, Showing showing) =>
            {
                var branches = await stints.Short(by);
                showing.LookAt(branches.Where(static it => it.People?.Length > 0).Select(static it => it.Node));
                return Answers.Ok(new ShortfallView(branches));
            })
            .Shows(Shown.Attendance, VolunteeringActions.ShortLook);
        all.MapGet("/quotas", async (string? q, Acting by, Quotas quotas) => Answers.Ok(await quotas.View(by, q)));
        all.MapPost("/quotas", async (SetQuota asked, Acting by, Quotas quotas) =>
            Answers.Done(await quotas.Set(by, asked))
        );
        all.MapPost("/policy", async (SetStintPolicy asked, Acting by, Quotas quotas) =>
            Answers.Done(await quotas.Set(by, asked))
        );
    }
}

public sealed record ShortfallView(ShortBranch[] Branches);
