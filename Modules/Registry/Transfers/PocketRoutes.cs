namespace Modules.Registry;

/// <summary>
/// Who has a letter in the pocket, a temporary one, or none that anybody knows of. Lists of names, so that each look is on
/// record; names by the one rule that says who sees whom, while the line stays, so that the sums can be checked (ADR 14).
/// </summary>
[Tags("Transfers")]
[OpenToUnconfirmed]
internal sealed class PocketRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/transfers/pocket", Read).Shows(Shown.Roster, TransferActions.PocketLook);
        api.MapLazyGet("/transfers/pocket/people", People).Shows(Shown.Roster, TransferActions.PocketLook);
        api.MapLazyPost(
            "/members/{id}/outreach",
            async (string id, ReachOut request, Acting acting, PocketService pockets) =>
                Answers.Done(await pockets.Seek(acting, id, request))
        );
    }

    private static async Task<Answer<PocketView>> Read(
        Acting acting,
        PocketAccess access,
        PocketService pockets,
        TimeProvider clock,
        string? node,
        CancellationToken cancellation
    )
    {
        var (top, refusal) = await access.Open(acting, node, "", cancellation);
        if (top is null)
        {
            return refusal!;
        }

        var now = clock.Now();
        var figures = await pockets.Figures(top.Path, cancellation);
        var people = await pockets.People(acting, top.Path, null, null, now, cancellation: cancellation);
        return new PocketView(
            top.Id,
            top.Name,
            figures.At,
            PocketService.LetterDays,
            figures.Counts,
            figures.Visits,
            figures.Returned,
            figures.NeverStarted,
            figures.LongAway,
            figures.Elsewhere.Values.Sum(),
            figures.Converted,
            [
                .. PocketService.Relations.Select(relation => new PocketRelationView(
                    relation,
                    figures.Elsewhere.GetValueOrDefault(relation)
                )),
            ],
            await pockets.Letters(acting, top.Path, now, cancellation),
            people.Lines,
            people.Next,
            figures.FoundAgain
        );
    }

    private static async Task<Answer<PocketPage>> People(
        Acting acting,
        PocketAccess access,
        PocketService pockets,
        TimeProvider clock,
        string? node,
        string? relation,
        string? after,
        CancellationToken cancellation
    )
    {
        Relation? wanted = string.IsNullOrEmpty(relation)
            ? null
            : PocketService.Relations.FirstOrDefault(one =>
                string.Equals(one.ToString(), relation, StringComparison.OrdinalIgnoreCase)
            );
        if (wanted == Relation.Registered || (!string.IsNullOrEmpty(after) && !Shape.Id(after)))
        {
            return CommonRefusals.Invalid;
        }

        var (top, refusal) = await access.Open(acting, node, $"{wanted}", cancellation);
        return top is null
            ? refusal!
            : await pockets.People(acting, top.Path, wanted, after, clock.Now(), cancellation: cancellation);
    }
}

/// <summary>Opens the lists of one's own nodes and those below, and puts each look on record.</summary>
internal sealed class PocketAccess(IOrganisationStore organisation, Showing showing) : IWebFeature
{
    /// <param name="node">Null: the highest on which the officer may act.</param>
    public async Task<(NodeRow? Top, Refusal? Refusal)> Open(
        Actor actor,
        string? node,
        string detail,
        CancellationToken cancellation
    )
    {
        if (actor.Offices.Where(TransferRights.Holds).MinBy(static office => office.Path.Length) is not { } highest)
        {
            return (null, RightRefusals.OfficerOnly);
        }

        return
            await organisation.Node(node ?? highest.Node, cancellation) is not { } top
            || !TransferRights.Covers(actor, top.Path)
            ? (null, CommonRefusals.NotFound)
            : (showing.WithAccessLog(top, top.Id, detail), null);
    }
}

internal sealed record PocketRelationView(Relation Relation, long People);

/// <summary>A subtree's members whose relation is not registered: its figures, the letters that the hub issued, and the first page of them.</summary>
internal sealed record PocketView(
    string Node,
    string NodeName,
    DateTimeOffset At,
    int[] Days,
    int[] Counts,
    long Visits,
    long Returned,
    long NeverStarted,
    long LongAway,
    long Elsewhere,
    long Converted,
    PocketRelationView[] Relations,
    PocketLetter[] Letters,
    PocketLine[] Lines,
    string? Next,
    Ratio FoundAgain
);
