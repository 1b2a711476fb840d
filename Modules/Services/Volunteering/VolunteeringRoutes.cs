using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Services;

/// <summary>Stints, their certificates, and the yearly quota.</summary>
[Tags("Volunteering")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
public sealed class VolunteeringRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/volunteering", async (int? year, Acting by, StintQueries stints) =>
            Answers.Found(await stints.Of(by, year))
        );

        var all = api.MapGroup("/volunteering");
        all.MapLazyPost("/stints", async (ReportStint request, Acting by, Stints stints) =>
            Answers.Done(await stints.Report(by, request))
        );
        all.MapLazyPost("/confirmations", async (EnterStints request, Acting by, Stints stints) =>
            Answers.Done(await stints.Enter(by, request))
        );
        all.MapLazyGet("/stints/{id}", async (string id, Acting by, StintQueries stints) =>
                Answers.Found(await stints.Certificate(by, id))
            )
            .Shows(Shown.SignUp);
        all.MapLazyPost("/stints/{id}/decide", async (string id, DecideStint request, Acting by, Stints stints) =>
            Answers.Done(await stints.Decide(by, id, request))
        );
        all.MapLazyPost("/stints/{id}/withdraw", async (string id, ActivityRequest request, Acting by, Stints stints) =>
            Answers.Done(await stints.Withdraw(by, id, request))
        );
        all.MapLazyGet("/hosted", async (Acting by, StintQueries stints, Showing showing) =>
            {
                var hosted = await stints.Hosted(by);
                showing.LookAt(hosted.Hosts);
                return Answers.Ok(hosted);
            })
            .Shows(Shown.SignUp, VolunteeringActions.HostLook);
        all.MapLazyGet("/short", async (Acting by, StintQueries stints, Showing showing) =>
            {
                var branches = await stints.Short(by);
                showing.LookAt(branches.Where(static it => it.People?.Length > 0).Select(static it => it.Node));
                return Answers.Ok(new ShortfallView(branches));
            })
            .Shows(Shown.Attendance, VolunteeringActions.ShortLook);
        all.MapLazyGet("/quotas", async (string? q, Acting by, Quotas quotas) => Answers.Ok(await quotas.View(by, q)));
        all.MapLazyPost("/quotas", async (SetQuota request, Acting by, Quotas quotas) =>
            Answers.Done(await quotas.Set(by, request))
        );
        all.MapLazyPost("/policy", async (SetStintPolicy request, Acting by, Quotas quotas) =>
            Answers.Done(await quotas.Set(by, request))
        );
    }
}

public sealed record ShortfallView(ShortBranch[] Branches);
