namespace Modules.Services;

/// <summary>Stints, their certificates, and the yearly quota.</summary>
[Tags("Volunteering")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
internal sealed class VolunteeringRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/volunteering", async (int? year, Acting acting, StintQueries stints) =>
            Answers.Found(await stints.Find(acting, year))
        );

        var all = api.MapGroup("/volunteering");
        all.MapLazyPost("/stints", async (ReportStint request, Acting acting, Stints stints) =>
            Answers.Done(await stints.Report(acting, request))
        );
        all.MapLazyPost("/confirmations", async (EnterStints request, Acting acting, Stints stints) =>
            Answers.Done(await stints.Enter(acting, request))
        );
        all.MapLazyGet("/stints/{id}", async (string id, Acting acting, StintQueries stints) =>
                Answers.Found(await stints.Certificate(acting, id))
            )
            .Shows(Shown.SignUp);
        all.MapLazyPost("/stints/{id}/decide", async (string id, DecideStint request, Acting acting, Stints stints) =>
            Answers.Done(await stints.Decide(acting, id, request))
        );
        all.MapLazyPost(
            "/stints/{id}/withdraw",
            async (string id, ActivityRequest request, Acting acting, Stints stints) =>
                Answers.Done(await stints.Withdraw(acting, id, request))
        );
        all.MapLazyGet("/hosted", async (Acting acting, StintQueries stints, Showing showing) =>
            {
                var hosted = await stints.Hosted(acting);
                showing.LogAccessTo(hosted.Hosts);
                return Answers.Ok(hosted);
            })
            .Shows(Shown.SignUp, VolunteeringActions.HostLook);
        all.MapLazyGet("/short", async (Acting acting, StintQueries stints, Showing showing) =>
            {
                var branches = await stints.Short(acting);
                showing.LogAccessTo(branches.Where(static it => it.People?.Length > 0).Select(static it => it.Node));
                return Answers.Ok(new ShortfallView(branches));
            })
            .Shows(Shown.Attendance, VolunteeringActions.ShortLook);
        all.MapLazyGet("/quotas", async (string? q, Acting acting, Quotas quotas) =>
            Answers.Ok(await quotas.View(acting, q))
        );
        all.MapLazyPost("/quotas", async (SetQuota request, Acting acting, Quotas quotas) =>
            Answers.Done(await quotas.Set(acting, request))
        );
        all.MapLazyPost("/policy", async (SetStintPolicy request, Acting acting, Quotas quotas) =>
            Answers.Done(await quotas.Set(acting, request))
        );
    }
}

internal sealed record ShortfallView(ShortBranch[] Branches);
