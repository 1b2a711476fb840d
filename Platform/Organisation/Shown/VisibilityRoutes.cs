using System.Text.Json;
using Platform.Http;

namespace Platform.Organisation;

/// <param name="Shown">What about the member, such as <c>roster</c> or <c>selfReview</c>.</param>
/// <param name="Readers">Who sees it even of a member who hides their name.</param>
/// <param name="IsAudited">An officer's look at a list of it is on record.</param>
public sealed record VisibilityView(string Shown, DisplayPurpose Ground, SeenBy[] Readers, bool IsAudited);

public sealed record VisibilitiesView(VisibilityView[] Sights);

/// <param name="IsUnconfirmed">An officer has had the account in hand, so it opens nothing private.</param>
/// <param name="IsListed">Officers have the confirmation on their desks.</param>
public sealed record ConfirmationView(bool IsUnconfirmed, bool IsListed)
{
    /// <summary>Of a reset account that waits for its owner to be confirmed: how many people could do that.</summary>
    public int? Confirmers { get; init; }

    public bool? HasAsked { get; init; }

    /// <summary>No officer could confirm it.</summary>
    public bool? HasNobody { get; init; }
}

/// <summary>谁能看到我的什么, and whether the caller's own account is trusted with private texts.</summary>
[Tags("Members")]
[OpenToUnconfirmed]
public sealed class VisibilityRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/sights", Sights);
        api.MapLazyGet("/me/confirmation", Confirmation);
        api.MapLazyPost(
            "/me/confirmation",
            async (RequestConfirmation request, Acting acting, UnconfirmedAccounts accounts) =>
                Answers.Done(await accounts.Request(acting, request))
        );
    }

    private static async Task<Answer<VisibilitiesView>> Sights(EndpointDataSource routes, PartSwitches switches)
    {
        var parts = await switches.Recent(default);
        var declared = routes
            .Endpoints.Where(it =>
                it.Metadata.GetMetadata<PartOfAttribute>() is not { Parts.Count: > 0 } part || parts.Allows(part)
            )
            .Select(static it => it.Metadata.GetMetadata<ShowsPeople>())
            .OfType<ShowsPeople>()
            .SelectMany(static route => route.Visibilities, static (route, sight) => (Sight: sight, route.AuditAction))
            .ToLookup(static it => it.Sight, static it => it.AuditAction);
        return new VisibilitiesView([
            .. Visibility
                .All.Where(declared.Contains)
                .Select(it => new VisibilityView(
                    JsonNamingPolicy.CamelCase.ConvertName($"{it.Shown}"),
                    it.Purpose,
                    it.Readers,
                    IsAudited(it, declared[it])
                )),
        ]);
    }

    // What stands in the open is read without a trace, even if some route also shows it beside an audited list.
    private static bool IsAudited(Visibility sight, IEnumerable<string?> looks) =>
        sight
            is { Purpose: DisplayPurpose.Choice or DisplayPurpose.Consent or DisplayPurpose.Dues }
                or { Purpose: DisplayPurpose.Private, Readers: [SeenBy.BranchOfficers] }
        && looks.Any(static it => it is not null);

    private static async Task<Answer<ConfirmationView>> Confirmation(
        Acting acting,
        UnconfirmedAccounts accounts,
        OwnerChecks checks
    )
    {
        if (await accounts.Find(acting.Actor.Member) is not { } doubt)
        {
            return new ConfirmationView(false, false);
        }

        var hasNobody = (await accounts.WaitsFor(acting)).Posts is [];
        return new ConfirmationView(true, !hasNobody && (doubt.IsReset || doubt.HasAsked))
        {
            Confirmers = acting.Actor.AwaitsConfirmation ? (await checks.Confirmers(acting.Actor.Member)).Count : null,
            HasAsked = doubt.HasAsked,
            HasNobody = hasNobody ? true : null,
        };
    }
}
