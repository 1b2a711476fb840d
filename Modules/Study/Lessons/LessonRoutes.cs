using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>Lessons that members record. The recording arrives first, through <see cref="UploadRoutes"/>.</summary>
[Tags("Lessons")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class LessonRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/lessons",
                async (string? after, Acting acting, LessonQueries lessons, CancellationToken cancellation) =>
                    Answers.Ok(await lessons.ForMember(acting, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/me/lessons",
                async (string? after, Acting acting, LessonQueries lessons, CancellationToken cancellation) =>
                    Answers.Ok(await lessons.Own(acting.Actor.Member, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/lessons/desk",
                async (
                    bool? waiting,
                    string? after,
                    Acting acting,
                    LessonQueries lessons,
                    CancellationToken cancellation
                ) => Answers.Ok(await lessons.ForOfficer(acting, waiting ?? false, after, cancellation))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/lessons/overview",
                async (
                    Acting acting,
                    LessonQueries lessons,
                    LessonCalls calls,
                    LessonScripts scripts,
                    CancellationToken cancellation
                ) =>
                    Answers.Ok(
                        new LessonOverview(
                            await calls.ForMember(acting, cancellation),
                            await lessons.Best(acting, cancellation),
                            await scripts.ForMember(acting, cancellation)
                        )
                    )
            )
            .Shows(Shown.Published);
        api.MapLazyPost("/lessons", Send);

        api.MapLazyGet("/lessons/{id}", Read).Shows(Shown.Published);
        api.MapLazyGet("/lessons/{id}/pages/{page}", ReadSlide);
        api.MapLazyGet("/lessons/{id}/recording", Play).Produces<Stream>(contentType: "application/octet-stream");
        api.MapLazyPost(
            "/lessons/{id}/share",
            async (string id, ShareLesson request, Acting acting, LessonShares shares) =>
                Answers.Done(await shares.Share(acting, id, request))
        );
        api.MapLazyPost(
            "/lessons/{id}/review",
            async (string id, ReviewLesson request, Acting acting, LessonService lessons) =>
                Answers.Done(await lessons.Review(acting, id, request))
        );
        api.MapLazyPost(
            "/lessons/{id}/withdraw",
            async (string id, WithdrawLesson request, Acting acting, LessonService lessons) =>
                Answers.Done(await lessons.Withdraw(acting, id, request))
        );
        api.MapLazyGet(
                "/chats/{id}/lessons",
                async Task<Answer<SharedLesson[]>> (
                    string id,
                    Acting acting,
                    LessonQueries lessons,
                    CancellationToken cancellation
                ) => await lessons.SharedIn(acting, id, cancellation) is { } shared ? shared : CommonRefusals.NotFound
            )
            .Shows(Shown.Speech);

        api.MapLazyGet("/lesson-calls", async (Acting acting, LessonCalls calls, CancellationToken cancellation) =>
            Answers.Ok(await calls.ForOfficer(acting, cancellation))
        );
        api.MapLazyPost("/lesson-calls", async (CallForLessons request, Acting acting, LessonCalls calls) =>
            Answers.Done(await calls.Open(acting, request))
        );
        api.MapLazyDelete("/lesson-calls/{id}", async (string id, Acting acting, LessonCalls calls) =>
            Answers.Done(await calls.Cancel(acting, id))
        );

        api.MapLazyGet(
                "/study/items/{id}/script",
                async Task<Answer<LessonScript>> (
                    string id,
                    Acting acting,
                    LessonScripts scripts,
                    CancellationToken cancellation
                ) => await scripts.Find(acting, id, cancellation) is { } script ? script : CommonRefusals.NotFound
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/study/items/{id}/script",
            async (string id, MarkScript request, Acting acting, LessonScripts scripts) =>
                Answers.Done(await scripts.Mark(acting, id, request))
        );
    }

    private static async Task<Answer> Send(
        SendLesson request,
        Acting acting,
        LessonService lessons,
        UploadAllowance allowance,
        Spool spool,
        MediaConverter converter,
        CancellationToken cancellation
    )
    {
        // Putting the parts together takes disk space, so it needs a turn like an upload.
        using var turn = await allowance.ReserveAsync(acting.Actor.Member, 0, ownLimit: true, cancellation);
        await using var scratch = spool.Create();
        return Answers.Done(turn.Refusal ?? await lessons.Send(acting, request, scratch, Convert));

        // It goes on where a proxy stops waiting: the phone asks again and finds the lesson sent.
        Task<Refusal?> Convert(Stream file) =>
            converter.HevcToH264Async(file, acting.Actor.Member, MediaRefusals.LessonSize, CancellationToken.None);
    }

    private static async Task<Answer<LessonPage>> Read(
        string id,
        Acting acting,
        LessonQueries lessons,
        LessonSlides slides,
        CancellationToken cancellation
    ) =>
        await lessons.Page(acting, id, cancellation) is { } page
            ? page with
            {
                Slides = page.Lesson.WithdrawnAt is null ? await slides.Cues(id) : null,
            }
            : CommonRefusals.NotFound;

    private static async Task<Answer<SlideView>> ReadSlide(
        string id,
        int page,
        Acting acting,
        LessonQueries lessons,
        LessonSlides slides,
        SlideCache cache,
        bool large = false
    ) =>
        await lessons.Find(acting, id) is { WithdrawnAt: null } && await slides.Page(id, page) is { } slide
            ? await cache.ViewOf(slide.Name, new Slide(page, slide.Text, slide.Small, slide.Large), large)
            : CommonRefusals.NotFound;

    private static async Task<IResult> Play(
        string id,
        Acting acting,
        HttpContext context,
        LessonQueries lessons,
        MediaStore media,
        CancellationToken cancellation
    ) =>
        await lessons.Find(acting, id, cancellation) is { WithdrawnAt: null } lesson
        && await media.FindAsync(lesson.Media, cancellation) is { } file
            ? await MediaRoutes.Serve(file, context, media, cancellation)
            : Answers.Refused(CommonRefusals.NotFound);
}

/// <summary>Open calls for lessons, the best lessons of past months, and texts to voice.</summary>
internal sealed record LessonOverview(
    IReadOnlyList<LessonCall> Calls,
    IReadOnlyList<BestLesson> Best,
    LessonScript[] Scripts
);
