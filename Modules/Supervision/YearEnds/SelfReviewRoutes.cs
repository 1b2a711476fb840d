using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Supervision;

public sealed record SelfReviewsView(string Node, string Name, int Year, SelfReviewLine[] Lines);

public sealed record SelfReviewReminders(int Count);

/// <summary>对照检查材料</summary>
[Tags("YearEnds")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
public sealed class SelfReviewRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/self-review", Own).Shows(Shown.SelfReview | Shown.Office).GuardsPrivateTexts();
        api.MapLazyPost("/me/self-review", async (SaveSelfReview request, Acting by, SelfReviewService service) =>
            Answers.Done(await service.Save(by, request))
        );
        api.MapLazyPost("/me/self-review/file", Upload).Takes<Stream>("application/octet-stream");
        api.MapLazyPost(
            "/me/self-review/withdraw",
            async (WithdrawSelfReview request, Acting by, SelfReviewService service) =>
                Answers.Done(await service.Withdraw(by, request))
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
        Acting by,
        YearEndDoor door,
        SelfReviewQueries reviews
    ) =>
        door.Years.Contains(year ?? door.Years[0])
            ? await reviews.Own(by, year ?? door.Years[0])
            : YearEndRefusals.Year;

    private static async Task<Answer> Upload(
        string? requestId,
        int? year,
        string? name,
        Acting by,
        HttpContext context,
        PaperReceiver receiver,
        SelfReviewService service
    )
    {
        PaperReceiver.AllowSize(context);
        return Answers.Done(
            await service.AuthorizeHandIn(by, year ?? 0)
                ?? await receiver.Receive(context, by, name, (title, file) =>
                    service.Attach(by, year!.Value, requestId, title, file)
                )
        );
    }

    private static async Task<IResult> File(
        string id,
        Acting by,
        HttpContext context,
        SelfReviewQueries reviews,
        MediaStore media,
        Showing showing
    ) =>
        await reviews.Open(by, id) is not { Media: not null } review ? Answers.Refused(Rulebook.NotFound)
        : (await showing.Of(review)).Media is not { } file ? Answers.Refused(AccountRefusals.Unconfirmed)
        : await media.FindAsync(file) is not { } row ? Answers.Refused(Rulebook.NotFound)
        : await MediaRoutes.Serve(
            showing.Look(row, review.Member == by.Actor.Member ? null : review.Member),
            context,
            media,
            context.RequestAborted
        );

    private static async Task<Answer<SelfReviewsView>> List(
        string id,
        int? year,
        Acting by,
        YearEndLooks door,
        SelfReviewQueries reviews
    )
    {
        var (refusal, open) = await door.Open(by, id, year);
        return refusal ?? Answers.Ok(new SelfReviewsView(id, open!.Node.Name, open.Year, await reviews.Lines(open)));
    }

    private static async Task<Answer<SelfReviewReminders>> Remind(
        string id,
        RemindOfSelfReviews request,
        Acting by,
        SelfReviewService service
    )
    {
        var outcome = await service.Remind(by, id, request);
        return outcome.Refusal
            ?? Answers.Ok(new SelfReviewReminders(int.Parse(outcome.Result, CultureInfo.InvariantCulture)));
    }
}
