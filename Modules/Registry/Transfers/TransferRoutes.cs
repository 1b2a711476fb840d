namespace Modules.Registry;

/// <summary>Transfers of relations, of one member or of a whole unit.</summary>
[Tags("Transfers")]
[OpenToUnconfirmed]
internal sealed class TransferRoutes : IRoutes
{
    private const int MaxTargets = 20;
    private const int MaxSearch = 40;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/transfers", async (Acting acting, OwnTransfers own, CancellationToken cancellation) =>
                Answers.Ok(await own.Read(acting, cancellation))
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
                "/transfers",
                async (
                    BeginTransfer request,
                    Acting acting,
                    TransferService transfers,
                    TransferQueries queries,
                    CancellationToken cancellation
                ) => await transfers.Begin(acting, request) ?? await Opened(request.Id!, acting, queries, cancellation)
            )
            .Shows(Shown.Request)
            .Creates();
        api.MapLazyPost(
            "/members/{id}/transfer",
            async (string id, BeginTransfer request, Acting acting, TransferService transfers) =>
                Answers.Done(await transfers.BeginFor(acting, id, request))
        );
        api.MapLazyGet("/transfers/targets", Targets);
        api.MapLazyGet("/transfers/desk", Desk).Shows(Shown.Request);
        api.MapLazyGet("/transfers/units", Unit);
        api.MapLazyPost(
                "/transfers/units",
                async (
                    BeginUnit request,
                    Acting acting,
                    TransferService transfers,
                    TransferQueries queries,
                    CancellationToken cancellation
                ) =>
                    await transfers.BeginUnit(acting, request)
                    ?? await Opened(request.Id!, acting, queries, cancellation)
            )
            .Shows(Shown.Request)
            .Creates();
        api.MapLazyGet("/transfers/{id}", Page).Shows(Shown.Request);
        api.MapLazyGet("/transfers/{id}/members", Members).Shows(Shown.Request, TransferActions.MembersLook);
        api.MapLazyPost("/transfers/{id}/papers", Paper).Shows(Shown.Request);
        api.MapLazyPost("/transfers/{id}/submit", ([AsParameters] CaseCall on, SendTransfer request) => on.Do(request))
            .Shows(Shown.Request);
        api.MapLazyPost("/transfers/{id}/advance", ([AsParameters] CaseCall on, AdvanceTransfer request) =>
                on.Do(request)
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/transfers/{id}/return", ([AsParameters] CaseCall on, ReturnTransfer request) =>
                on.Do(request)
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/transfers/{id}/withdraw", ([AsParameters] CaseCall on, WithdrawTransfer request) =>
                on.Do(request)
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/transfers/{id}/undo",
            async (string id, UndoAcceptance request, Acting acting, AcceptanceUndo acceptance) =>
                Answers.Done(await acceptance.Undo(acting, id, request))
        );
        api.MapLazyPost("/transfers/{id}/papers/check", ([AsParameters] CaseCall on, CheckPaper request) =>
                on.Do(request)
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/transfers/{id}/outreach", ([AsParameters] CaseCall on, ReachOut request) => on.Do(request))
            .Shows(Shown.Request);
    }

    private static async Task<Answer<Transfer>> Opened(
        string id,
        Actor actor,
        TransferQueries transfers,
        CancellationToken cancellation
    ) => await transfers.Open(actor, id, cancellation) is { } it ? Answers.Created(it) : CommonRefusals.NotFound;

    /// <summary>Branches by name; without a text those beside the member's own.</summary>
    private static async Task<Answer<IReadOnlyList<TransferTarget>>> Targets(
        Acting acting,
        TransferQueries transfers,
        string? q,
        CancellationToken cancellation
    )
    {
        var text = (q ?? "").Trim();
        return text.Length > MaxSearch
            ? CommonRefusals.Invalid
            : Answers.Ok(
                text.Length == 0
                    ? await transfers.Near(acting.Actor.Branch.Id, MaxTargets, cancellation)
                    : await transfers.Targets(text, MaxTargets, cancellation)
            );
    }

    /// <summary>What the officer has to decide, or all cases of the officer's nodes.</summary>
    private static async Task<Answer<DeskTransfersView>> Desk(
        Acting acting,
        TransferQueries transfers,
        bool all = false,
        CancellationToken cancellation = default
    ) =>
        TransferRights.NodesOf(acting) is { Length: > 0 } nodes
            ? new DeskTransfersView(
                all
                    ? await transfers.Involved(acting, nodes, cancellation)
                    : await transfers.Waiting(acting, nodes, cancellation)
            )
            : RightRefusals.OfficerOnly;

    private static async Task<Answer<UnitPreviewView>> Unit(
        Acting acting,
        TransferQueries transfers,
        IOrganisationStore organisation,
        string? source,
        string? target,
        CancellationToken cancellation
    )
    {
        if (TransferRights.NodesOf(acting).Length == 0)
        {
            return RightRefusals.OfficerOnly;
        }

        if (
            await organisation.Node(source ?? "", cancellation) is not { } from
            || !TransferRights.Covers(acting, from.Path)
            || await organisation.Node(target ?? "", cancellation) is not { } to
        )
        {
            return CommonRefusals.NotFound;
        }

        var roster = await transfers.Roster(from.Id, cancellation);
        var held = await transfers.Held(from.Id, cancellation);
        return new UnitPreviewView(
            from.Id,
            from.Name,
            to.Id,
            to.Name,
            roster.Count,
            roster.Count(static s => s.Relation == Relation.Registered),
            held,
            held == 0 && roster.Count is > 0 and <= TransferLimits.MaxUnit && from.Id != to.Id
        );
    }

    private static async Task<Answer<TransferPageView>> Page(
        string id,
        Acting acting,
        TransferQueries transfers,
        CancellationToken cancellation
    ) =>
        await transfers.Open(acting, id, cancellation) is { } it
            ? await TransferPageView.From(it, transfers, cancellation)
            : CommonRefusals.NotFound;

    /// <summary>Whom a unit's case moves: a named list for its organisers, each look on record.</summary>
    private static async Task<Answer<MovedView>> Members(
        string id,
        Acting acting,
        TransferQueries transfers,
        CancellationToken cancellation
    ) =>
        await transfers.Open(acting, id, cancellation) is not { } it ? CommonRefusals.NotFound
        : it.As is TransferSide.Member or TransferSide.Above ? RightRefusals.OfficerOnly
        : new MovedView(await transfers.Names(id, cancellation));

    private static async Task<Answer<TransferPageView>> Paper(
        [AsParameters] CaseCall on,
        PutPaper request,
        TransferMedia pictures
    ) =>
        request.Slot is null || !Shape.Id(request.Media) ? CommonRefusals.Invalid
        : await pictures.PaperAsync(on.Id, on.By.Actor.Member, request.Media, on.Cancellation) is { } picture
            ? await on.Do(request with { Sha256 = picture.Sha256 })
        : await on.Transfers.Open(on.By, on.Id, on.Cancellation) is null ? CommonRefusals.NotFound
        : TransferRefusals.Paper;
}

/// <summary>A member's transfers and activity cards.</summary>
public sealed class OwnTransfers(
    TransferQueries transfers,
    CardService cards,
    Invitations invitations,
    IOrganisationStore organisation,
    TimeProvider clock
) : IWebFeature
{
    /// <summary>A stay that ends within so many days is long enough to propose a transfer.</summary>
    private const int ProposeDays = 14;

    public async Task<OwnTransfersView> Read(Actor actor, CancellationToken cancellation)
    {
        var now = clock.Now();
        var (moves, stays) = (transfers.OfMember(actor, cancellation), cards.OfMember(actor.Member, cancellation));
        var home = organisation.Node(actor.Branch.Id, cancellation);
        var invitation = PocketService.Relations.Contains(actor.Relation)
            ? invitations.Open(actor.Member, now, cancellation)
            : null;
        var (own, held) = (await moves, await stays);
        var stay = own.All(static it => TransferPath.IsClosed(it.State))
            ? held.LastOrDefault(c =>
                c.Since is not null
                && c.Host != actor.Branch.Id
                && (c.EndedAt ?? now) > now.AddMonths(-1)
                && CardService.Latest(held, c.Host, now) <= now.AddDays(ProposeDays)
            )
            : null;
        return new OwnTransfersView(
            actor.Branch.Id,
            (await home)?.Name ?? "",
            actor.Relation == Relation.Registered,
            own,
            [.. held.Reverse()],
            stay is null ? null : new TransferTarget(stay.Host, stay.HostName, NodeKind.Branch, null),
            invitation is null ? null : await invitation
        );
    }
}

/// <summary>What every command on a case comes with.</summary>
internal sealed record CaseCall(
    string Id,
    Acting By,
    TransferService Service,
    TransferQueries Transfers,
    CancellationToken Cancellation
)
{
    /// <summary>
    /// Answers the case's page. A command may take the step from the reader's desk: the page is still for the side they
    /// were on.
    /// </summary>
    public async Task<Answer<TransferPageView>> Do(TransferCommand request) =>
        await Transfers.Open(By, Id, Cancellation) is not { } before
            ? CommonRefusals.NotFound
            : await Service.Do(By, Id, request)
                ?? Answers.Ok(
                    await TransferPageView.From(
                        (await Transfers.Open(By, Id, Cancellation, before.As))!,
                        Transfers,
                        Cancellation
                    )
                );
}

/// <summary>One transfer. Only its two sides see papers and contact details; offices above them do not.</summary>
internal sealed record TransferPageView(
    Transfer Transfer,
    TransferStep[] Steps,
    IReadOnlyList<TransferPaper> Papers,
    IReadOnlyList<SentFiling> Filings,
    IReadOnlyList<OutreachLine> Outreach,
    IReadOnlyList<ContactLine> Contact
)
{
    internal static async Task<TransferPageView> From(
        Transfer it,
        TransferQueries transfers,
        CancellationToken cancellation
    )
    {
        var own = it.As == TransferSide.Member;
        return new TransferPageView(
            it,
            [.. (await transfers.Steps(it.Id, cancellation)).Where(step => !own || step.Action != "sought")],
            it.IsParty ? await transfers.Papers(it.Id, cancellation) : [],
            await transfers.Sent(it.Id, cancellation),
            own ? [] : await transfers.Outreach(it.Id, cancellation),
            it.IsParty ? await transfers.Contact(it.Id, cancellation) : []
        );
    }
}

/// <summary>A member's own cases, latest first, and where the relation is now. <paramref name="Propose"/>: a host where the stay has become a long one.</summary>
public sealed record OwnTransfersView(
    string Node,
    string NodeName,
    bool Registered,
    Transfer[] Transfers,
    Card[] Cards,
    TransferTarget? Propose,
    Invitation? Invitation
);

internal sealed record DeskTransfersView(Transfer[] Transfers);

/// <summary>What a whole unit's transfer would do. <paramref name="Held"/>: members whom a case of their own holds, which stops it.</summary>
internal sealed record UnitPreviewView(
    string Source,
    string SourceName,
    string Target,
    string TargetName,
    int Members,
    int Registered,
    int Held,
    bool Possible
);

internal sealed record MovedView(IReadOnlyList<string> Names);
