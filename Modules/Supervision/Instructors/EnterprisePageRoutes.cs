using Microsoft.Extensions.Options;

namespace Modules.Supervision;

/// <summary>An enterprise's page, for its officers and instructors.</summary>
[Tags("Enterprises")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class EnterprisePageRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet("/enterprises/{id}", Read).Shows(Shown.Roster | Shown.Office, EnterpriseActions.Look);

    private static async Task<Answer<EnterprisePageView>> Read(
        string id,
        Acting acting,
        EnterpriseRegistry enterprises,
        TieQueries ties,
        MassOrganisations masses,
        Showing showing,
        IOptions<UnitPolicy> policy,
        CancellationToken cancellation
    )
    {
        var tied = await ties.OfEnterprises([id], cancellation);
        if (
            await enterprises.One(id, cancellation) is not { } enterprise
            || !(
                Rights.IsOfficerOf(acting, enterprise.NodePath)
                || tied.Any(it => it.Held && it.Member == acting.Actor.Member)
            )
        )
        {
            return CommonRefusals.NotFound;
        }

        showing.ReadAs(new ListReader(acting, enterprise.NodePath));
        // Instructors see their enterprises, not the members.
        var named = Rights.IsOfficerOf(
            acting.Actor with
            {
                Offices = Array.FindAll(acting.Actor.Offices, static it => it.Role != Role.Instructor),
            },
            enterprise.NodePath
        );
        return new EnterprisePageView(
            enterprise,
            named ? await enterprises.Declared(id, cancellation) : [],
            UnitSuggestion.For(await enterprises.Facts(enterprise, cancellation), policy.Value),
            await enterprises.Changes(id, cancellation),
            enterprise.State == EnterpriseState.Active && TreeRules.AuthorizeBelow(acting, enterprise.NodePath) is null,
            named,
            tied,
            await ties.Visits(id, cancellation),
            await masses.GetAll(id, cancellation)
        )
        {
            MayReopen =
                enterprise.State != EnterpriseState.Active
                && TreeRules.AuthorizeBelow(acting, enterprise.NodePath) is null,
            MayOwnItsBranch =
                enterprise is { Cover: UnitCover.Regional, NodeKind: NodeKind.Branch }
                && await enterprises.Units(enterprise.Node) == 1,
        };
    }
}

/// <summary>An enterprise with its declared people, what the rules suggest, and what happened to it.</summary>
internal sealed record EnterprisePageView(
    Enterprise Enterprise,
    IReadOnlyList<DeclaredMember> Declared,
    UnitSuggestion Suggestion,
    IReadOnlyList<EnterpriseChange> Changes,
    bool MayChange,
    bool MayName,
    IReadOnlyList<Tie> Ties,
    IReadOnlyList<EnterpriseVisit> Visits,
    IReadOnlyList<MassOrganisation> MassOrganisations
)
{
    /// <summary>It was closed or merged, and the reader may take that back.</summary>
    public bool MayReopen { get; init; }

    /// <summary>It counts as 区域兜底 under a branch that covers no other, so that branch may really be its own.</summary>
    public bool MayOwnItsBranch { get; init; }
}
