namespace Modules.Study;

/// <summary>
/// What officers write and release: a node's week, and one item from the first word to its withdrawal.
/// </summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class StudyDeskRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/study", Week);
        api.MapLazyPost(
            "/nodes/{id}/study/reviewers",
            async Task<Answer> (
                string id,
                SetReviewers request,
                Acting acting,
                StudyService study,
                IOrganisationStore organisation,
                CancellationToken cancellation
            ) =>
                await Seen(id, acting, organisation, cancellation) is { } node
                    ? Answers.Done(await study.Policy(acting, node, request))
                    : CommonRefusals.NotFound
        );
        api.MapLazyPost(
            "/nodes/{id}/study/studios",
            async Task<Answer> (
                string id,
                FoundStudio request,
                Acting acting,
                StudyService study,
                IOrganisationStore organisation,
                CancellationToken cancellation
            ) =>
                await Seen(id, acting, organisation, cancellation) is not null
                    ? Answers.Done(await study.Found(acting, id, request))
                    : CommonRefusals.NotFound
        );
        api.MapLazyPost(
            "/nodes/{id}/study/pick",
            async Task<Answer> (
                string id,
                PickItem request,
                Acting acting,
                StudyService study,
                Readership readers,
                IOrganisationStore organisation,
                CancellationToken cancellation
            ) =>
                await Seen(id, acting, organisation, cancellation) is not null
                && await readers.Item(acting, request.Item ?? "", cancellation) is not null
                    ? Answers.Done(await study.Pick(acting, id, request))
                    : CommonRefusals.NotFound
        );
        api.MapLazyPost(
            "/nodes/{id}/study/take",
            async Task<Answer> (
                string id,
                TakeItem request,
                Acting acting,
                StudyService study,
                Readership readers,
                IOrganisationStore organisation,
                CancellationToken cancellation
            ) =>
                await Seen(id, acting, organisation, cancellation) is not null
                && await readers.Item(acting, request.Item ?? "", cancellation) is not null
                    ? Answers.Done(await study.Take(acting, id, request))
                    : CommonRefusals.NotFound
        );

        const string Item = "/study/items/{id}";
        api.MapLazyGet(Item + "/work", Read).Shows(Shown.Published);
        api.MapLazyPost(Item + "/work", Save);
        api.MapLazyGet(
            Item + "/audience",
            async Task<Answer<AudienceView>> (
                string id,
                Acting acting,
                StudyService study,
                CancellationToken cancellation
            ) =>
                await study.Open(acting, id, cancellation) is { } item
                    ? new AudienceView(await study.Audience(item.Node, item.Path, cancellation))
                    : CommonRefusals.NotFound
        );
        api.MapLazyPost(Item + "/submit", async (string id, StepItem request, Acting acting, StudyService study) =>
            Answers.Done(await study.Submit(acting, id, request))
        );
        api.MapLazyPost(Item + "/release", async (string id, StepItem request, Acting acting, StudyService study) =>
            Answers.Done(await study.Release(acting, id, request))
        );
        api.MapLazyPost(Item + "/return", async (string id, StepWhy request, Acting acting, StudyService study) =>
            Answers.Done(await study.Return(acting, id, request))
        );
        api.MapLazyPost(Item + "/withdraw", async (string id, StepWhy request, Acting acting, StudyService study) =>
            Answers.Done(await study.Withdraw(acting, id, request))
        );
        api.MapLazyPost(Item + "/urgent", async (string id, StepWhy request, Acting acting, StudyService study) =>
            Answers.Done(await study.Urgent(acting, id, request))
        );
        api.MapLazyPost(Item + "/sign", async (string id, StepItem request, Acting acting, StudyService study) =>
            Answers.Done(await study.Sign(acting, id, request))
        );
        api.MapLazyPost(
            "/study/studios/{id}/correct",
            async (string id, CorrectStudio request, Acting acting, StudyAmendments amendments) =>
                Answers.Done(await amendments.Correct(acting, id, request))
        );
        api.MapLazyPost(
            "/study/studios/{id}/remove",
            async (string id, RemoveStudio request, Acting acting, StudyAmendments amendments) =>
                Answers.Done(await amendments.Remove(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/study/give-back",
            async Task<Answer> (
                string id,
                GiveBackItem request,
                Acting acting,
                StudyAmendments amendments,
                IOrganisationStore organisation,
                CancellationToken cancellation
            ) =>
                await Seen(id, acting, organisation, cancellation) is not null
                    ? Answers.Done(await amendments.GiveBack(acting, id, request))
                    : CommonRefusals.NotFound
        );
    }

    /// <summary>The node, for who publishes there or above; for all others it has no desk.</summary>
    private static async Task<NodeRow?> Seen(
        string id,
        Actor actor,
        IOrganisationStore organisation,
        CancellationToken cancellation
    ) =>
        await organisation.Node(id, cancellation) is { } node && StudyRules.AuthorizeOversee(actor, node.Path) is null
            ? node
            : null;

    private static async Task<Answer<StudyDeskView>> Week(
        string id,
        Acting acting,
        StudyService study,
        StudyFigures figures,
        Reflections reflections,
        IOrganisationStore organisation,
        HubCalendar calendar,
        TimeProvider clock,
        DateOnly? week,
        CancellationToken cancellation
    )
    {
        if (await Seen(id, acting, organisation, cancellation) is not { } node)
        {
            return CommonRefusals.NotFound;
        }

        if (StudyRules.ValidateWeek(week) is { } refusal)
        {
            return refusal;
        }

        var monday = StudyRules.MondayOf(week ?? calendar.DateOf(clock.GetUtcNow()));
        DeskItemView[] items =
        [
            .. (await study.Week(id, monday, cancellation)).Select(DeskItemView.Create),
            .. (await study.Taken(id, monday)).Select(DeskItemView.Create),
        ];
        string[] ids = [.. items.Select(static item => item.Id)];
        var opened = await figures.OfItems(ids, cancellation);
        var said = await reflections.Counts(ids, cancellation);
        return new StudyDeskView(
            monday,
            StudyRules.NumberOf(monday),
            StudyRules.AuthorizePublish(acting, id) is null,
            await study.Reviewers(id, node.Kind, cancellation),
            StudyRules.MayGoWithout(node.Kind),
            await study.Studios(id, cancellation),
            [
                .. items.Select(item =>
                    item.WithFigures(opened.GetValueOrDefault(item.Id), said.GetValueOrDefault(item.Id))
                ),
            ],
            node.Name,
            await figures.Below(id, ids, cancellation)
        );
    }

    private static async Task<Answer<SavedView>> Save(string id, SaveItem request, Acting acting, StudyService study)
    {
        var (refusal, revision) = await study.Save(acting, id, request);
        return refusal is null ? new SavedView(revision) : refusal;
    }

    private static async Task<Answer<WorkView>> Read(
        string id,
        Acting acting,
        StudyService study,
        CancellationToken cancellation
    ) =>
        await study.Open(acting, id, cancellation) is { } item
            ? new WorkView(
                item,
                StudyRules.AuthorizePublish(acting, item.Node) is null,
                await study.MayRelease(acting, item),
                await study.Reviewers(item.Node, item.Kind, cancellation),
                await study.Studios(item.Node, cancellation)
            )
            {
                OffersNoReview = await study.OffersNoReview(acting, item) ? true : null,
            }
            : CommonRefusals.NotFound;
}

/// <summary>A node's week as its officers see it.</summary>
/// <param name="MayWrite">The caller writes and publishes here; else they review and withdraw.</param>
/// <param name="Reviewers">How many have to approve before something is shown.</param>
/// <param name="MayGoWithout">Whether that may be nobody.</param>
internal sealed record StudyDeskView(
    DateOnly Monday,
    int Number,
    bool MayWrite,
    int Reviewers,
    bool MayGoWithout,
    IReadOnlyList<StudioRow> Studios,
    DeskItemView[] Items,
    string NodeName,
    BranchFigures[] Below
);

/// <summary>An item in the grid of a week.</summary>
/// <param name="At">When readers see it, or are to see it; absent: no day is planned.</param>
/// <param name="Opened">How many have opened it; absent below 5, so that it says nothing of anybody.</param>
/// <param name="Read">How many have read it to the end; absent below 5.</param>
/// <param name="Reflections">How many stand below it; absent below 5 as well.</param>
/// <param name="Article">A member sent it in.</param>
/// <param name="From">The organisation it was taken over from; absent for the node's own items.</param>
internal sealed record DeskItemView(
    string Id,
    StudyColumn Column,
    StudyStage Stage,
    string Title,
    DateTimeOffset? At,
    long Version,
    bool Withdrawn,
    bool Urgent,
    bool Article,
    long? Opened = null,
    long? Read = null,
    long? Reflections = null,
    string? From = null
)
{
    internal static DeskItemView Create(WorkingItem item) =>
        new(
            item.Id,
            item.Column,
            item.Stage,
            item.Title.Length > 0 ? item.Title : Prose.Lead(item.Body),
            item.At ?? item.PlanAt,
            item.Version,
            item.WithdrawnAt is not null,
            item.UrgentAt is not null,
            item.MemberName is not null
        );

    internal static DeskItemView Create(Placed taken) =>
        new(
            taken.Id,
            taken.Column,
            StudyStage.Released,
            taken.Title.Length > 0 ? taken.Title : taken.Lead,
            taken.At,
            taken.Version,
            Withdrawn: false,
            Urgent: false,
            Article: false,
            From: taken.NodeName
        );

    internal DeskItemView WithFigures(ItemFigures? figures, long reflections) =>
        this with
        {
            Opened = StudyFigures.Shown(figures?.Opened),
            Read = StudyFigures.Shown(figures?.Read),
            Reflections = StudyFigures.Shown(reflections),
        };
}

/// <param name="MayWrite">The caller may change it.</param>
/// <param name="MayRelease">The caller may take the next step towards its readers.</param>
internal sealed record WorkView(
    WorkingItem Item,
    bool MayWrite,
    bool MayRelease,
    int Reviewers,
    IReadOnlyList<StudioRow> Studios
)
{
    /// <summary>The branch has neither published nor decided on reviews yet, and the caller may turn them off.</summary>
    public bool? OffersNoReview { get; init; }
}

/// <summary>What was typed is stored.</summary>
internal sealed record SavedView(long Revision);

/// <summary>How many an emergency would tell.</summary>
internal sealed record AudienceView(long Members);
