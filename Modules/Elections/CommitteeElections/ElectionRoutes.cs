namespace Modules.Elections;

/// <summary>
/// Elections of committees and secretaries. Their ballots are votes of a meeting and have its routes.
/// </summary>
[Tags("Elections")]
[PartOf(OptionalPart.Elections)]
[OpenToUnconfirmed]
internal sealed class ElectionRoutes : IRoutes
{
    private static readonly WorkItemKind[] FromBelow =
    [
        WorkItemKind.Candidates,
        WorkItemKind.Elected,
        WorkItemKind.Admission,
        WorkItemKind.Exclusion,
    ];

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/elections", async (string id, Acting acting, ElectionQueries queries) =>
            Answers.Found(await queries.List(acting, id))
        );
        api.MapLazyPost(
                "/nodes/{id}/elections",
                async (string id, CallElection request, Acting acting, ElectionService elections) =>
                    StartedView.Get(await elections.Call(acting, id, request))
            )
            .Creates();
        api.MapLazyGet("/elections/{id}", async (string id, Acting acting, ElectionQueries queries) =>
                Answers.Found(await queries.Read(acting, id))
            )
            .Shows(Shown.Published);
        api.MapLazyGet(
                "/elections/{id}/people",
                async (string id, string? word, bool? anyMember, Acting acting, ElectionQueries queries) =>
                    Answers.Found(await queries.People(acting, id, word, anyMember ?? false))
            )
            .Shows(Shown.Roster);
        api.MapLazyPost(
            "/elections/{id}/suggest",
            async (string id, SuggestNames request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.Suggest(acting, id, request))
        );
        api.MapLazyPost(
            "/elections/{id}/candidates",
            async (string id, ProposeCandidates request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.Propose(acting, id, request))
        );
        api.MapLazyPost(
            "/elections/{id}/consent",
            async (string id, ConsentToCandidates request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.Consent(acting, id, request))
        );
        api.MapLazyPost(
            "/elections/{id}/method",
            async (string id, ProposeMethod request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.SetMethod(acting, id, request))
        );
        api.MapLazyPost(
            "/elections/{id}/portfolios",
            async (string id, SharePortfolios request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.Share(acting, id, request))
        );
        api.MapLazyPost(
            "/elections/{id}/confirm",
            async (string id, ConfirmElection request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.Confirm(acting, id, request))
        );
        api.MapLazyPost(
            "/elections/{id}/cancel",
            async (string id, GiveReason request, Acting acting, ElectionService elections) =>
                Answers.Done(await elections.Cancel(acting, id, request))
        );
        api.MapLazyPost("/stroke-order", Sort).AlwaysOn();
        api.MapLazyGet("/approvals", Waiting).AlwaysOn();
    }

    /// <summary>Shows the order in which these names would stand on a ballot.</summary>
    private static Answer<BallotName[]> Sort(SortNames request) =>
        request.Names is { Length: <= ElectionRules.MaxCandidates } names && names.All(static name => name is not null)
            ? StrokeOrder.Sort(
                [.. names.Select(static (name, place) => new BallotName(name, place, !StrokeOrder.Knows(name)))],
                static it => it.Name
            )
            : ElectionRefusals.Eligible;

    /// <summary>
    /// The consents, admissions and results that wait for the caller as the level above, oldest first.
    /// </summary>
    private static async Task<Answer<WorkItem[]>> Waiting(
        Acting acting,
        IEnumerable<IWorklistSource> desks,
        PartSwitches parts,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var waiting = await Task.WhenAll(
            desks
                .Where((await parts.Read(cancellation)).Runs)
                .Select(desk => desk.GetWorkItems(acting, clock.Now(), cancellation))
        );
        return waiting
            .SelectMany(static it => it)
            .Where(static it => FromBelow.Contains(it.Kind))
            .OrderBy(static it => it.Since)
            .ThenBy(static it => it.Kind)
            .ToArray();
    }
}

internal sealed record SortNames(string[]? Names);

/// <summary>The id of the election or evaluation that was started.</summary>
internal sealed record StartedView(string Id)
{
    internal static Answer<StartedView> Get(CommandOutcome outcome) =>
        outcome.Refusal ?? Answers.Created(new StartedView(outcome.Result));
}
