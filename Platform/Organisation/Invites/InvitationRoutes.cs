using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// For those who keep an organisation's files: who has joined, slips, the group's code, and the claims that wait.
/// </summary>
[Tags("Invites")]
[OpenToUnconfirmed]
public sealed class InvitationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/joining", Joining);
        api.MapLazyGet("/nodes/{id}/invitees", Invitees).Shows(Shown.Roster, MemberActions.Look, "names");
        api.MapLazyPost("/nodes/{id}/slips", Issue).Shows(Shown.Roster);
        api.MapLazyPost("/nodes/{id}/group-code", Code);
        api.MapLazyPost("/nodes/{id}/claims", Decide);
    }

    private static async Task<Answer<JoiningView>> Joining(
        string id,
        Acting acting,
        HttpRequest request,
        NodeAccess access,
        InvitationQueries queries,
        IGatheringHistory history,
        ClaimService claims,
        IPhoneReach reach,
        OwnAddress address,
        LinkAddress links,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var (refusal, node) = await OpenAsync(access, id, acting, cancellation);
        await links.Learn(acting, request, cancellation);
        return node is null
            ? refusal!
            : new JoiningView(
                await queries.Get(node, cancellation),
                await claims.Waiting(acting, node.Path, clock.Now()),
                await history.HasGathered(node, cancellation),
                reach.ReachesClosedPhones,
                address.For(request)
            );
    }

    private static async Task<Answer<InviteesView>> Invitees(
        string id,
        Acting acting,
        NodeAccess access,
        InvitationQueries queries,
        IOrganisationStore organisation,
        CancellationToken cancellation
    )
    {
        var (refusal, node) = await OpenAsync(access, id, acting, cancellation);
        if (refusal is not null)
        {
            return refusal;
        }

        var people = await queries.Invitees(node!, Slips.AtOnce + 1, cancellation);
        var officers = await organisation.Actors(
            [.. people.Where(static it => it.HasPost).Select(static it => it.Member)],
            cancellation
        );
        var own = people
            .Take(Slips.AtOnce)
            .ToLookup(it =>
                !officers.TryGetValue(it.Member, out var officer) || AccountRules.AuthorizeCode(acting, officer) is null
            );
        return new InviteesView(
            [.. own[true]],
            [.. own[false]],
            people.Count > Slips.AtOnce,
            await queries.Below(node!, cancellation)
        );
    }

    private static async Task<Answer<SlipsView>> Issue(
        string id,
        SlipsRequest request,
        Acting acting,
        NodeAccess access,
        Slips slips,
        CancellationToken cancellation
    )
    {
        var (refusal, node) = await OpenAsync(access, id, acting, cancellation);
        if (
            node is null
            || request.Members is not { Length: > 0 and <= Slips.AtOnce } members
            || members.Any(string.IsNullOrEmpty)
        )
        {
            return refusal ?? CommonRefusals.Invalid;
        }

        var codes = members.Distinct().ToDictionary(static it => it, static _ => InitialCode.Create());
        var (refused, until) = await slips.Issue(acting, node, codes);
        return refused is not null
            ? refused
            : new SlipsView([.. codes.Select(static it => new SlipView(it.Key, it.Value))], until);
    }

    private static async Task<Answer<GroupCode>> Code(
        string id,
        GroupCodeRequest request,
        Acting acting,
        NodeAccess access,
        GroupCodes codes,
        CancellationToken cancellation
    )
    {
        var (refusal, node) = await OpenAsync(access, id, acting, cancellation);
        return node is null ? refusal! : Answers.Either(await codes.Show(acting, node.Id, request.Renew));
    }

    private static async Task<Answer> Decide(
        string id,
        DecideClaims request,
        Acting acting,
        NodeAccess access,
        ClaimService claims,
        CancellationToken cancellation
    )
    {
        var (refusal, node) = await OpenAsync(access, id, acting, cancellation);
        return Answers.Done(node is null ? refusal : await claims.Decide(acting, node, request));
    }

    private static async Task<(Refusal? Refusal, NodeRow? Node)> OpenAsync(
        NodeAccess access,
        string id,
        Actor actor,
        CancellationToken cancellation
    ) =>
        await access.OpenAsync(id, actor, cancellation) is not { Node: var node } ? (CommonRefusals.NotFound, null)
        : Rights.AuthorizePersonnel(actor, node.Path) is { } refusal ? (refusal, null)
        : (null, node);
}
