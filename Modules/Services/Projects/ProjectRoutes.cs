using Microsoft.AspNetCore.Http.Features;

namespace Modules.Services;

/// <summary>Projects that units claim, and their progress.</summary>
[Tags("Projects")]
[PartOf(OptionalPart.Activities)]
[OpenToUnconfirmed]
internal sealed class ProjectRoutes : IRoutes
{
    private const string Bytes = "application/octet-stream";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/projects", async (Acting acting, ProjectQueries projects) =>
            Answers.Ok(await projects.List(acting))
        );
        api.MapLazyPost("/projects", async (OfferProject request, Acting acting, ProjectService projects) =>
                ActivityRoutes.Made(await projects.Offer(acting, request))
            )
            .Creates();
        api.MapLazyGet("/projects/{id}", async (string id, Acting acting, ProjectQueries projects) =>
                Answers.Found(await projects.View(acting, id))
            )
            .Shows(Shown.SignUp);

        var one = api.MapGroup("/projects/{id}");
        one.MapLazyPost("/claim", async (string id, UnitRequest request, Acting acting, ProjectService projects) =>
            Answers.Done(await projects.Claim(acting, id, request))
        );
        one.MapLazyPost("/report", async (string id, ReportProgress request, Acting acting, ProjectService projects) =>
            Answers.Done(await projects.Report(acting, id, request))
        );
        one.MapLazyPost("/return", async (string id, ReasonedRequest request, Acting acting, ProjectService projects) =>
            Answers.Done(await projects.Return(acting, id, request))
        );
        one.MapLazyPost("/decide", async (string id, DecideProject request, Acting acting, ProjectService projects) =>
            Answers.Done(await projects.Decide(acting, id, request))
        );
        one.MapLazyPost(
            "/withdraw",
            async (string id, ReasonedRequest request, Acting acting, ProjectService projects) =>
                Answers.Done(await projects.Withdraw(acting, id, request))
        );
        one.MapLazyPost("/join", async (string id, JoinProject request, Acting acting, ProjectService projects) =>
            Answers.Done(await projects.Join(acting, id, request))
        );
        one.MapLazyGet("/roster", async (string id, Acting acting, ProjectQueries projects, Showing showing) =>
                ActivityRoutes.Looked(await projects.Roster(acting, id), id, showing)
            )
            .Shows(Shown.SignUp, ProjectActions.Look);
        one.MapLazyPost("/pictures", Upload).Takes<Stream>(Bytes).Creates();
        one.MapLazyGet("/pictures/{picture}", Download).Produces<Stream>(contentType: Bytes);
        api.MapLazyPost(
            "/projects/{id}/correct",
            async (string id, CorrectProject request, Acting acting, ProjectAmendments amendments) =>
                Answers.Done(await amendments.Correct(acting, id, request))
        );
        api.MapLazyPost(
            "/projects/{id}/reopen",
            async (string id, TakeStepBack request, Acting acting, ProjectAmendments amendments) =>
                Answers.Done(await amendments.Reopen(acting, id, request))
        );
    }

    private static async Task<IResult> Download(
        string id,
        string picture,
        Acting acting,
        ProjectQueries projects,
        MediaStore media,
        HttpContext context
    ) =>
        await projects.Shows(acting, id, picture) && await media.FindAsync(picture, context.RequestAborted) is { } row
            ? await MediaRoutes.Serve(row, context, media, context.RequestAborted)
            : Answers.Refused(CommonRefusals.NotFound);

    private static async Task<Answer<ActivityIdView>> Upload(
        string id,
        Acting acting,
        ProjectQueries projects,
        UploadAllowance allowance,
        Spool spool,
        MediaConverter converter,
        MediaStore media,
        HttpContext context
    )
    {
        if (!await projects.MayReport(acting, id))
        {
            return CommonRefusals.NotFound;
        }

        using var turn = await allowance.ReserveAsync(
            acting.Actor.Member,
            context.Request.ContentLength ?? MediaStore.MaxBytes,
            ownLimit: false,
            context.RequestAborted
        );
        if (turn.Refusal is not null)
        {
            return turn.Refusal;
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = PictureUpload.MaxBody;
        }

        var (taken, refusal) = await SpooledPicture.TakeAsync(
            spool,
            converter,
            context.Request.Body,
            MediaStore.MaxBytes,
            context.RequestAborted
        );
        await using var picture = taken;
        return picture is not { Facts: var facts }
            ? refusal!
            : Answers.Created(
                new ActivityIdView(
                    (
                        await media.SaveAsync(
                            new NewMedia(
                                acting.Actor.Member,
                                id,
                                MediaPurpose.Original,
                                null,
                                facts.ContentType,
                                facts.Width,
                                facts.Height
                            ),
                            picture.Open(),
                            context.RequestAborted
                        )
                    ).Id
                )
            );
    }
}
