namespace Modules.Supervision;

/// <summary>Full-time workers, and the instructors and committee members who look after enterprises.</summary>
[Tags("Instructors")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class InstructorRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/instructors", Figures);
        api.MapLazyGet(
                "/instructors/people",
                (
                    Acting acting,
                    CoverageAccess access,
                    TieQueries ties,
                    string? node,
                    bool? missing,
                    string? after,
                    CancellationToken cancellation
                ) =>
                    access.List(
                        acting,
                        node,
                        async top =>
                        {
                            var lines = await ties.Holders(
                                top.Path,
                                missing == true,
                                ListMark.Parse(after),
                                cancellation
                            );
                            return new TieHoldersView(
                                lines,
                                ListMark.Next(lines, static it => new ListMark(it.Path, $"{it.Member}{it.Kind}"))
                            );
                        },
                        cancellation
                    )
            )
            .Shows(Shown.Office, InstructorActions.Look);
        api.MapLazyGet(
                "/instructors/workers",
                (
                    Acting acting,
                    CoverageAccess access,
                    Staffing staffing,
                    string? node,
                    string? after,
                    CancellationToken cancellation
                ) =>
                    access.List(
                        acting,
                        node,
                        async top =>
                        {
                            var lines = await staffing.Workers(top.Path, ListMark.Parse(after), cancellation);
                            return new PartyWorkersView(
                                lines,
                                ListMark.Next(lines, static it => new ListMark(it.Path, it.Member))
                            );
                        },
                        cancellation
                    )
            )
            .Shows(Shown.Office, InstructorActions.Look);
        api.MapLazyGet(
                "/instructors/handovers",
                (Acting acting, CoverageAccess access, TieQueries ties, string? node, CancellationToken cancellation) =>
                    access.List(acting, node, top => ties.Handovers(top.Path, cancellation), cancellation)
            )
            .Shows(Shown.Office, InstructorActions.Look);
        api.MapLazyGet(
                "/instructors/ties",
                (
                    Acting acting,
                    CoverageAccess access,
                    TieQueries ties,
                    string? node,
                    string? member,
                    CancellationToken cancellation
                ) =>
                    access.List(
                        acting,
                        node,
                        async _ =>
                            Array.FindAll(await ties.OfMember(member ?? "", cancellation), it =>
                                Rights.AuthorizePersonnel(acting, it.Path) is null
                                || Rights.AuthorizePersonnel(acting, it.EnterprisePath) is null
                            ),
                        cancellation
                    )
            )
            .Shows(Shown.Office, InstructorActions.Look);
        api.MapLazyPost("/nodes/{id}/workers", async (string id, SetWorker request, Acting acting, Staffing staffing) =>
            Answers.Done(await staffing.Set(acting, id, request))
        );
        api.MapLazyGet("/me/enterprises", Own).Shows(Shown.Office);
        api.MapLazyGet("/enterprises/{id}/holders", Near).Shows(Shown.Office, InstructorActions.Look);
        api.MapLazyPost("/enterprises/{id}/ties", Tie);
        api.MapLazyPost(
            "/enterprises/{id}/visits",
            async (string id, RecordVisit request, Acting acting, TieService ties) =>
                Answers.Done(await ties.Visit(acting, id, request))
        );
        api.MapLazyPost("/ties/{id}/end", async (string id, EndTie request, Acting acting, TieService ties) =>
            Answers.Done(await ties.End(acting, id, request))
        );
    }

    private static async Task<Answer<StaffingView>> Figures(
        Acting acting,
        CoverageAccess access,
        Staffing staffing,
        TieQueries ties,
        TimeProvider clock,
        string? node,
        CancellationToken cancellation
    )
    {
        var (top, refusal) = await access.Figures(acting, node, cancellation);
        if (top is null)
        {
            return refusal!;
        }

        var (places, round, tied) = (
            await staffing.Places(top.Path, clock.Now(), cancellation),
            await ties.Round(top.Path, cancellation),
            await ties.Counts(top.Path, cancellation)
        );
        return new StaffingView(
            top.Id,
            top.Name,
            tied.AsOf,
            Rights.AuthorizePersonnel(acting, top.Path) is null,
            round.Id,
            places,
            places.Sum(static it => it.Shortfall),
            new Ratio(
                CoverageFigures.Workers,
                places.Sum(static it => it.Needed - it.Shortfall),
                places.Sum(static it => it.Needed)
            ),
            new Ratio(
                CoverageFigures.Visited,
                tied.Counts.Sum(static it => it.Visited),
                tied.Counts.Sum(static it => it.Assigned)
            ),
            TieTally.Counts(tied.Counts)
        );
    }

    private static async Task<Answer<OwnEnterprisesView>> Own(
        Acting acting,
        TieQueries ties,
        HubCalendar calendar,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var round = await ties.Round(acting.Actor.Path, cancellation);
        return new OwnEnterprisesView(
            calendar.DateOf(clock.Now()),
            round.First,
            round.Last,
            await ties.OfMember(acting.Actor.Member, cancellation),
            await ties.OfferedTo(acting, cancellation)
        );
    }

    private static async Task<Answer<TieHolder[]>> Near(
        string id,
        Acting acting,
        EnterpriseRegistry enterprises,
        TieQueries ties,
        Showing showing,
        CancellationToken cancellation
    ) =>
        await enterprises.One(id, cancellation) is not { } enterprise
        || Rights.AuthorizePersonnel(acting, enterprise.NodePath) is not null
            ? CommonRefusals.NotFound
            : showing.WithAccessLog(
                Array.FindAll(await ties.Near(enterprise.NodePath, cancellation), it =>
                    Rights.AuthorizePersonnel(acting, it.Path) is null
                ),
                enterprise.Node
            );

    private static async Task<Answer<TiedView>> Tie(string id, TieEnterprise request, Acting acting, TieService ties)
    {
        var (refusal, result) = await ties.Tie(acting, id, request);
        return refusal is not null ? refusal : new TiedView(result == TieService.Overloaded);
    }
}

/// <summary>A node's workers and visits, without names. <c>mayName</c>: the reader may open the lists behind them.</summary>
/// <param name="Period">In which each enterprise is to be visited, such as <c>2026-Q4</c>.</param>
internal sealed record StaffingView(
    string Node,
    string NodeName,
    DateTimeOffset At,
    bool MayName,
    string Period,
    WorkPlace[] Places,
    int Shortfall,
    Ratio Workers,
    Ratio Visited,
    IReadOnlyList<TieCount> Ties
);

internal sealed record TieHoldersView(TieHolder[] Items, string? Next);

internal sealed record PartyWorkersView(IReadOnlyList<PartyWorker> Items, string? Next);

/// <summary>The caller's enterprises, the one longest without a visit first, and the days in which each is to be visited.</summary>
internal sealed record OwnEnterprisesView(DateOnly Today, DateOnly First, DateOnly Last, Tie[] Ties, Handover[] Offers);

/// <param name="Overloaded">The person now has more enterprises than the policy wants.</param>
internal sealed record TiedView(bool Overloaded);
