using System.Globalization;
using Modules.Meetings;

namespace Modules.Supervision;

internal sealed record SelfReviewsView(string Node, string Name, int Year, SelfReviewLine[] Lines);

internal sealed record SelfReviewReminders(int Count);

/// <summary>对照检查材料</summary>
[Tags("YearEnds")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class SelfReviewRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/self-review", Own).Shows(Shown.SelfReview | Shown.Office).GuardsPrivateTexts();
        api.MapLazyPost("/me/self-review", async (SaveSelfReview request, Acting acting, SelfReviewService service) =>
            Answers.Done(await service.Save(acting, request))
        );
        api.MapLazyPost("/me/self-review/file", Upload).Takes<Stream>("application/octet-stream");
        api.MapLazyPost(
            "/me/self-review/withdraw",
            async (WithdrawSelfReview request, Acting acting, SelfReviewService service) =>
                Answers.Done(await service.Withdraw(acting, request))
        );
        api.MapLazyGet("/self-reviews/{id}/file", File)
            .Shows(Shown.SelfReview, YearEndActions.ReadReviews)
            .GuardsPrivateTexts()
            .Produces<Stream>(contentType: "application/octet-stream");
        api.MapLazyGet("/nodes/{id}/self-reviews", List)
            .Shows(Shown.YearEnd | Shown.SelfReview, YearEndActions.ReadReviews)
            .GuardsPrivateTexts();
        api.MapLazyPost("/nodes/{id}/self-reviews/remind", Remind);
    }

    private static async Task<Answer<OwnSelfReview>> Own(
        int? year,
        Acting acting,
        YearEndAccess access,
        SelfReviewQueries reviews
    ) =>
        access.Years.Contains(year ?? access.Years[0])
            ? await reviews.Own(acting, year ?? access.Years[0])
            : YearEndRefusals.Year;

    private static async Task<Answer> Upload(
        string? requestId,
        int? year,
        string? name,
        Acting acting,
        HttpContext context,
        PaperReceiver receiver,
        SelfReviewService service
    )
    {
        PaperReceiver.AllowSize(context);
        return Answers.Done(
            await service.AuthorizeHandIn(acting, year ?? 0)
                ?? await receiver.Receive(context, acting, name, (title, file) =>
                    service.Attach(acting, year!.Value, requestId, title, file)
                )
        );
    }

    private static async Task<IResult> File(
        string id,
        Acting acting,
        HttpContext context,
        SelfReviewQueries reviews,
        MediaStore media,
        Showing showing
    ) =>
        await reviews.Open(acting, id) is not { Media: not null } review ? Answers.Refused(CommonRefusals.NotFound)
        : (await showing.Get(review)).Media is not { } file ? Answers.Refused(AccountRefusals.Unconfirmed)
        : await media.FindAsync(file) is not { } row ? Answers.Refused(CommonRefusals.NotFound)
        : await MediaRoutes.Serve(
            showing.WithAccessLog(row, review.Member == acting.Actor.Member ? null : review.Member),
            context,
            media,
            context.RequestAborted
        );

    private static async Task<Answer<SelfReviewsView>> List(
        string id,
        int? year,
        Acting acting,
        YearEndAccessLog accessLog,
        SelfReviewQueries reviews
    )
    {
        var (refusal, open) = await accessLog.Open(acting, id, year);
        return refusal ?? Answers.Ok(new SelfReviewsView(id, open!.Node.Name, open.Year, await reviews.Lines(open)));
    }

    private static async Task<Answer<SelfReviewReminders>> Remind(
        string id,
        RemindOfSelfReviews request,
        Acting acting,
        SelfReviewService service
    )
    {
        var outcome = await service.Remind(acting, id, request);
        return outcome.Refusal
            ?? Answers.Ok(new SelfReviewReminders(int.Parse(outcome.Result, CultureInfo.InvariantCulture)));
    }
}
