namespace Modules.Registry;

/// <summary>The development of members: a board for who keeps the files, one's own way for the member.</summary>
[Tags("Development")]
[OpenToUnconfirmed]
internal sealed class DevelopmentRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/development", Board).Shows(Shown.Development, DevelopmentActions.Look, "board");
        api.MapLazyGet("/nodes/{id}/admissions", async (string id, Acting acting, AwaitedPeople people) =>
                Answers.Found(await people.Below(acting, id))
            )
            .Shows(Shown.Admission, DevelopmentActions.Look, "awaited");
        api.MapLazyGet(
            "/nodes/{id}/admission-authority",
            async (string id, Acting acting, OutsideApprovals approvals) =>
                Answers.Found(await approvals.Authority(acting, id))
        );
        api.MapLazyPost(
            "/nodes/{id}/admission-authority",
            async (string id, StateAuthority request, Acting acting, OutsideApprovals approvals) =>
                Answers.Done(await approvals.State(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/approval",
            async (string id, RecordApproval request, Acting acting, OutsideApprovals approvals) =>
                Answers.Done(await approvals.Record(acting, id, request))
        );
        api.MapLazyGet("/members/{id}/development", File).Shows(Shown.Development, DevelopmentActions.Look, "file");
        api.MapLazyPost(
            "/members/{id}/development",
            async (string id, TakeStep request, Acting acting, DevelopmentService development) =>
                Answers.Done(await development.Take(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/introducers",
            async (string id, NameIntroducers request, Acting acting, AdmissionReviews reviews) =>
                Answers.Done(await reviews.Introduce(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/review",
            async (string id, RecordReview request, Acting acting, AdmissionReviews reviews) =>
                Answers.Done(await reviews.Record(acting, id, request))
        );
        api.MapLazyGet(
                "/me/development",
                async (Acting acting, DevelopmentFiles files, CancellationToken cancellation) =>
                    Answers.Ok(await files.Read(acting, acting, cancellation))
            )
            .Shows(Shown.Office);
    }

    private static async Task<Answer<DevelopmentBoardView>> Board(
        string id,
        HttpContext context,
        NodeAccess access,
        DevelopmentService development,
        Admissions admissions,
        HubCalendar calendar,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await access.OpenAsync(id, context.User.Member(), cancellation) is not { } place)
        {
            return CommonRefusals.NotFound;
        }

        if (Rights.AuthorizePersonnel(place.Actor, place.Node.Path) is { } refusal)
        {
            return refusal;
        }

        var today = calendar.DateOf(clock.Now());
        var waiting = (await admissions.Waiting(place.Node.Path, today)).ToDictionary(static one => one.Member);
        var lines = (await development.Board(place.Node.Path, cancellation))
            .Select(line => line with { ApproveBy = waiting.GetValueOrDefault(line.Member)?.Due })
            .ToList();
        return new DevelopmentBoardView(today, place.Node.Name, [.. lines], lines.Count == DevelopmentService.MaxBoard);
    }

    private static async Task<Answer<DevelopmentFileView>> File(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        DevelopmentFiles files,
        NameRule names,
        AwaitedPeople awaited,
        CancellationToken cancellation
    )
    {
        if (
            await organisation.Actor(id, cancellation) is not { } person
            || Rights.AuthorizePersonnel(acting, person.Path) is not null
            || !(await names.Shows(acting, id) || await awaited.WaitsFor(acting, person))
        )
        {
            return CommonRefusals.NotFound;
        }

        return await files.Read(acting, person, cancellation);
    }
}

/// <summary>Puts a person's file together for one reader.</summary>
internal sealed class DevelopmentFiles(
    DevelopmentService development,
    Admissions admissions,
    AdmissionReviews reviews,
    IOrganisationStore organisation,
    HubCalendar calendar,
    TimeProvider clock
) : IWebFeature
{
    public async Task<DevelopmentFileView> Read(Actor reader, Actor person, CancellationToken cancellation)
    {
        var (today, node) = (calendar.DateOf(clock.Now()), (await organisation.Node(person.Node, cancellation))!);
        var file = await development.File(person.Member, person.Category, cancellation);
        var dates = await development.Dates(person.Member);
        var above =
            reader.Member != person.Member && DataRights.AuthorizeStanding(reader, node.Kind, node.Path) is null;
        return new DevelopmentFileView(
            person.Member,
            person.Name,
            node.Kind == NodeKind.Group ? node.Parent! : node.Id,
            file.Stage,
            file.Since,
            file.Due,
            file.Extended,
            file.FullSince,
            above,
            above && await admissions.SpeaksForApprover(reader, person.Path, today),
            await development.Steps(person.Member, cancellation),
            file.Stage == Category.Candidate ? await reviews.Get(person.Member) : null,
            await admissions.GetAll(person.Member, today)
        )
        {
            JoinedOn = dates.Joined,
            ConfirmedOn = file.Stage == Category.Probationary ? null : dates.Confirmed,
            Committee = await admissions.Approver(person.Path, today),
        };
    }
}

/// <summary>People in development in a subtree, without id and name where these are withheld from the reader.</summary>
/// <param name="More">There are more than are shown.</param>
internal sealed record DevelopmentBoardView(DateOnly Today, string Name, DevelopmentLine[] Lines, bool More);

/// <summary>The way of one person.</summary>
/// <param name="Above">The reader is above the branch, and records the 预审.</param>
/// <param name="Approver">The reader belongs to the approving committee, and may enter history from paper.</param>
internal sealed record DevelopmentFileView(
    string Member,
    string Name,
    string Branch,
    Category Stage,
    DateOnly? Since,
    DateOnly? Due,
    bool Extended,
    DateOnly? FullSince,
    bool Above,
    bool Approver,
    IReadOnlyList<DevelopmentEntry> Steps,
    AdmissionReview? Review,
    IReadOnlyList<Admission> Resolutions
)
{
    public DateOnly? JoinedOn { get; init; }
    public DateOnly? ConfirmedOn { get; init; }

    /// <summary>Absent where it is outside Hub. The root's officers then record its decisions.</summary>
    public ApprovingCommittee? Committee { get; init; }
}
