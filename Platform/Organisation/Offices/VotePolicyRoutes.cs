using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Votes for those whose formal relation is elsewhere (S0-35): off by default, shown to every member of the node where
/// it is on.
/// </summary>
[Tags("Offices")]
[OpenToUnconfirmed]
public sealed class VotePolicyRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/vote-policy", Read);
        api.MapLazyPost(
            "/nodes/{id}/vote-policy",
            async (string id, SetVotePolicy request, Acting acting, VotePolicyService policies) =>
                Answers.Done(await policies.Set(acting, id, request))
        );
    }

    private static async Task<Answer<VotePolicyView>> Read(
        string id,
        HttpContext context,
        NodeAccess access,
        VotePolicyService policies,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await access.OpenAsync(id, context.User.Member(), cancellation) is not { } place)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        var policy = await policies.Latest(id, cancellation);
        return Answers.Ok(
            new VotePolicyView(
                policy?.Version ?? 0,
                policy?.HoldsAt(clock.Now()) == true,
                policy is { Allowed: not 0 },
                policy?.Reason ?? "",
                policy?.Since.ToUnixTimeMilliseconds(),
                policy?.Until.ToUnixTimeMilliseconds(),
                DataRights.AuthorizeVotes(place.Actor, place.Node.Kind, place.Node.Path) is null
            )
        );
    }
}

/// <summary>The policy as it stands; <paramref name="Version"/> 0: there never was one. <paramref name="MaySet"/>: the caller decides about it.</summary>
public sealed record VotePolicyView(
    long Version,
    bool Holds,
    bool Allowed,
    string Reason,
    long? Since,
    long? Until,
    bool MaySet
);
