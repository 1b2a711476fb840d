using Platform.Http;

namespace Platform.Organisation;

/// <summary>The registry of enterprises, for officers of the nodes that cover them and above.</summary>
[Tags("Enterprises")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
public sealed class EnterpriseRoutes : IRoutes
{
    private const int Page = 50;
    private const int MaxSearch = 60;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/enterprises", List);
        api.MapLazyPost("/enterprises", (RegisterEnterprise request, Acting acting, EnterpriseService service) =>
            TreeRoutes.Done(service.Register(acting, request))
        );
        var enterprise = api.MapGroup("/enterprises/{id}");
        enterprise.MapLazyPost(
            "/amend",
            (string id, AmendEnterprise request, Acting acting, EnterpriseService service) =>
                TreeRoutes.Done(service.Amend(acting, id, request))
        );
        enterprise.MapLazyPost(
            "/cover",
            (string id, CoverEnterprise request, Acting acting, EnterpriseService service) =>
                TreeRoutes.Done(service.Cover(acting, id, request))
        );
        enterprise.MapLazyPost(
            "/declare",
            (string id, DeclareMember request, Acting acting, EnterpriseService service) =>
                TreeRoutes.Done(service.Declare(acting, id, request))
        );
        enterprise.MapLazyPost(
            "/withdraw",
            (string id, WithdrawMember request, Acting acting, EnterpriseService service) =>
                TreeRoutes.Done(service.Withdraw(acting, id, request))
        );
        enterprise.MapLazyPost("/seat", (string id, GrantSeat request, Acting acting, EnterpriseService service) =>
            TreeRoutes.Done(service.Seat(acting, id, request))
        );
        enterprise.MapLazyPost("/end-seat", (string id, EndSeat request, Acting acting, EnterpriseService service) =>
            TreeRoutes.Done(service.EndSeat(acting, id, request))
        );
        enterprise.MapLazyPost(
            "/mass",
            async (string id, SetMassOrganisation request, Acting acting, MassOrganisations masses) =>
                Answers.Done(await masses.Set(acting, id, request))
        );
        enterprise.MapLazyPost(
            "/reopen",
            (string id, ReopenEnterprise request, Acting acting, EnterpriseReopening reopening) =>
                TreeRoutes.Done(reopening.Reopen(acting, id, request))
        );
        enterprise.MapLazyPost("/end", (string id, EndEnterprise request, Acting acting, EnterpriseService service) =>
            TreeRoutes.Done(service.End(acting, id, request))
        );
    }

    private static async Task<Answer<EnterprisesView>> List(
        Acting acting,
        TreeQueries tree,
        EnterpriseRegistry enterprises,
        string? node,
        string? state,
        string? cover,
        bool? seated,
        string? q,
        string? name,
        string? after,
        CancellationToken cancellation
    )
    {
        if (
            q is { Length: > MaxSearch }
            || !Choice<EnterpriseState>(state, out var wanted)
            || !Choice<UnitCover>(cover, out var covered)
        )
        {
            return CommonRefusals.Invalid;
        }

        var top = string.IsNullOrEmpty(node)
            ? acting.Actor.Offices.Where(static o => Rights.IsOfficer(o.Role)).MinBy(static o => o.Path.Length)?.Node
            : node;
        if (top is null)
        {
            return RightRefusals.OfficerOnly;
        }

        if (await tree.One(top, cancellation) is not { Path: var path } || !Rights.IsOfficerOf(acting, path))
        {
            return CommonRefusals.NotFound;
        }

        var filter = new EnterpriseFilter(wanted, covered, seated == true, (q ?? "").Trim(), Page);
        var found = await enterprises.Page(path, filter, name, after, cancellation);
        return new EnterprisesView(
            found,
            found.Count == Page ? new PageMark(found[^1].Name, found[^1].Id) : null,
            await enterprises.Coverage(path, cancellation)
        );
    }

    public static bool Choice<T>(string? word, out T? choice)
        where T : struct, Enum
    {
        choice =
            Enum.TryParse<T>(word, ignoreCase: true, out var parsed)
            && !char.IsAsciiDigit(word[0])
            && Enum.IsDefined(parsed)
                ? parsed
                : null;
        return choice is not null || string.IsNullOrEmpty(word);
    }
}

/// <param name="Coverage">Running enterprises of the subtree by how they are covered.</param>
public sealed record EnterprisesView(
    IReadOnlyList<Enterprise> Enterprises,
    PageMark? Next,
    IReadOnlyList<CoverCount> Coverage
);
