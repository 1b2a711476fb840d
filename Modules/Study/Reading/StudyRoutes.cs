namespace Modules.Study;

/// <summary>
/// What members read. Thousands open it in the same minutes, so their standing is believed for as long as on the live
/// connection.
/// </summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class StudyRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/study",
                async Task<Answer<StudyWeek>> (
                    HttpContext context,
                    IRecentActors actors,
                    Readership readers,
                    DateOnly? week,
                    CancellationToken cancellation
                ) =>
                    StudyRules.ValidateWeek(week) is { } refusal ? refusal
                    : await actors.Find(context.User.Member()) is { } actor
                        ? await readers.Week(actor, week, cancellation)
                    : CommonRefusals.NotFound
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/study/items/{id}",
                async Task<Answer<StudyPage>> (
                    string id,
                    HttpContext context,
                    IRecentActors actors,
                    Readership readers,
                    CancellationToken cancellation
                ) =>
                    await actors.Find(context.User.Member()) is { } actor
                    && await readers.Item(actor, id, cancellation) is { } page
                        ? page
                        : CommonRefusals.NotFound
            )
            .Shows(Shown.Published);
        api.MapLazyPost(
            "/study/items/{id}/read",
            async Task<Answer> (
                string id,
                ReadItem request,
                HttpContext context,
                IRecentActors actors,
                Readership readers
            ) =>
                await actors.Find(context.User.Member()) is { } actor
                    ? Answers.Done(await readers.Read(actor, id, request))
                    : CommonRefusals.NotFound
        );
        api.MapLazyGet(
            "/study/studios/{id}",
            async Task<Answer<StudioPage>> (
                string id,
                Acting acting,
                Readership readers,
                StudyService study,
                CancellationToken cancellation
            ) =>
                await readers.Studio(acting, await study.Studio(id, cancellation), cancellation) is { } page
                    ? page
                    : CommonRefusals.NotFound
        );
        api.MapLazyGet("/me/reading", async (HttpContext context, OwnReading reading, CancellationToken cancellation) =>
            Answers.Ok(await reading.Get(context.User.Member(), cancellation))
        );
        api.MapLazyPost("/me/reading/goal", async (SetGoal request, HttpContext context, OwnReading reading) =>
            Answers.Done(await reading.Aim(context.User.Member(), request))
        );
        api.MapLazyPost(
            "/me/reading/reminder",
            async (SetReminder request, HttpContext context, ReadingReminders reminders) =>
                Answers.Done(await reminders.Set(context.User.Member(), request))
        );
        api.MapLazyPost("/me/reading/clear", async (HttpContext context, IGrainFactory grains) =>
            Answers.Done(await grains.GetGrain<IReadingGrain>(context.User.Member()).Clear())
        );
        api.MapLazyGet("/study/choices", async (Acting acting, Readership readers, CancellationToken cancellation) =>
            Answers.Ok(await readers.Choices(acting, cancellation))
        );
        api.MapLazyPost("/study/choices", async (ChooseStudy request, Acting acting, Readership readers) =>
            Answers.Done(await readers.Choose(acting, request))
        );
        api.MapLazyGet(
            "/study/articles",
            async (HttpContext context, Readership readers, CancellationToken cancellation) =>
                Answers.Ok(await readers.Articles(context.User.Member(), cancellation))
        );
        api.MapLazyPost("/study/articles", async (SendArticle request, Acting acting, Readership readers) =>
            Answers.Done(await readers.Send(acting, request))
        );
    }
}
