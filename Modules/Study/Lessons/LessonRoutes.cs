using Grains.Gatherings;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Meetings;
using Platform.Http;
using Platform.Storage;

namespace Modules.Study;

/// <summary>Lessons that members record. The recording arrives first, through <see cref="UploadRoutes"/>.</summary>
[Tags("Lessons")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
public sealed class LessonRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/lessons",
                async (string? after, Acting by, LessonQueries lessons, CancellationToken cancellation) =>
                    Answers.Ok(await lessons.ForMember(by, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/me/lessons",
                async (string? after, Acting by, LessonQueries lessons, CancellationToken cancellation) =>
                    Answers.Ok(await lessons.Own(by.Actor.Member, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/lessons/desk",
                async (
                    bool? waiting,
                    string? after,
                    Acting by,
                    LessonQueries lessons,
                    CancellationToken cancellation
                ) => Answers.Ok(await lessons.ForOfficer(by, waiting ?? false, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/lessons/overview",
                async (
                    Acting by,
                    LessonQueries lessons,
                    LessonCalls calls,
                    LessonScripts scripts,
                    CancellationToken cancellation
                ) =>
                    Answers.Ok(
                        new LessonOverview(
                            await calls.ForMember(by, cancellation),
                            await lessons.Best(by, cancellation),
                            await scripts.ForMember(by, cancellation)
                        )
                    )
            )
            .Shows(Shown.Published);
        api.MapLazyPost("/lessons", Send);

        api.MapLazyGet("/lessons/{id}", Read).Shows(Shown.Published);
        api.MapLazyGet("/lessons/{id}/pages/{page}", ReadSlide);
        api.MapLazyGet("/lessons/{id}/recording", Play).Produces<Stream>(contentType: "application/octet-stream");
        api.MapLazyPost("/lessons/{id}/share", async (string id, ShareLesson request, Acting by, LessonShares shares) =>
            Answers.Done(await shares.Share(by, id, request))
        );
        api.MapLazyPost(
            "/lessons/{id}/review",
            async (string id, ReviewLesson request, Acting by, LessonService lessons) =>
                Answers.Done(await lessons.Review(by, id, request))
        );
        api.MapLazyPost(
            "/lessons/{id}/withdraw",
            async (string id, WithdrawLesson request, Acting by, LessonService lessons) =>
                Answers.Done(await lessons.Withdraw(by, id, request))
        );
        api.MapLazyGet(
                "/chats/{id}/lessons",
                async Task<Answer<SharedLesson[]>> (
                    string id,
                    Acting by,
                    LessonQueries lessons,
                    CancellationToken cancellation
                ) => await lessons.SharedIn(by, id, cancellation) is { } shared ? shared : Rulebook.NotFound
            )
            .Shows(Shown.Speech);

        api.MapLazyGet("/lesson-calls", async (Acting by, LessonCalls calls, CancellationToken cancellation) =>
            Answers.Ok(await calls.ForOfficer(by, cancellation))
        );
        api.MapLazyPost("/lesson-calls", async (CallForLessons request, Acting by, LessonCalls calls) =>
            Answers.Done(await calls.Open(by, request))
        );
        api.MapLazyDelete("/lesson-calls/{id}", async (string id, Acting by, LessonCalls calls) =>
            Answers.Done(await calls.Cancel(by, id))
        );

        api.MapLazyGet(
                "/study/items/{id}/script",
                async Task<Answer<LessonScript>> (
                    string id,
                    Acting by,
                    LessonScripts scripts,
                    CancellationToken cancellation
                ) => await scripts.Find(by, id, cancellation) is { } script ? script : Rulebook.NotFound
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/study/items/{id}/script",
            async (string id, MarkScript request, Acting by, LessonScripts scripts) =>
                Answers.Done(await scripts.Mark(by, id, request))
        );
    }

    private static async Task<Answer> Send(
        SendLesson request,
        Acting by,
        LessonService lessons,
        UploadAllowance allowance,
        Spool spool,
        MediaConverter converter,
        CancellationToken cancellation
    )
    {
        // Putting the parts together takes disk space, so it needs a turn like an upload.
        using var turn = await allowance.ReserveAsync(by.Actor.Member, 0, ownLimit: true, cancellation);
        await using var scratch = spool.Create();
        return Answers.Done(turn.Refusal ?? await lessons.Send(by, request, scratch, Convert));

        // It goes on where a proxy stops waiting: the phone asks again and finds the lesson sent.
        Task<Refusal?> Convert(Stream file) =>
            converter.HevcToH264Async(file, by.Actor.Member, MediaRefusals.LessonSize, CancellationToken.None);
    }

    private static async Task<Answer<LessonPage>> Read(
        string id,
        Acting by,
        LessonQueries lessons,
        LessonSlides slides,
        CancellationToken cancellation
    ) =>
        await lessons.Page(by, id, cancellation) is { } page
            ? page with
            {
                Slides = page.Lesson.WithdrawnAt is null ? await slides.Cues(id) : null,
            }
            : Rulebook.NotFound;

    private static async Task<Answer<SlideView>> ReadSlide(
        string id,
        int page,
        Acting by,
        LessonQueries lessons,
        LessonSlides slides,
        SlideShelf shelf,
        bool large = false
    ) =>
        await lessons.Find(by, id) is { WithdrawnAt: null } && await slides.Page(id, page) is { } slide
            ? await shelf.ViewOf(slide.Name, new Slide(page, slide.Text, slide.Small, slide.Large), large)
            : Rulebook.NotFound;

    private static async Task<IResult> Play(
        string id,
        Acting by,
        HttpContext context,
        LessonQueries lessons,
        MediaStore media,
        CancellationToken cancellation
    ) =>
        await lessons.Find(by, id, cancellation) is { WithdrawnAt: null } lesson
        && await media.FindAsync(lesson.Media, cancellation) is { } file
            ? await MediaRoutes.Serve(file, context, media, cancellation)
            : Answers.Refused(Rulebook.NotFound);
}

/// <summary>Open calls for lessons, the best lessons of past months, and texts to voice.</summary>
public sealed record LessonOverview(
    IReadOnlyList<LessonCall> Calls,
    IReadOnlyList<BestLesson> Best,
    LessonScript[] Scripts
);
