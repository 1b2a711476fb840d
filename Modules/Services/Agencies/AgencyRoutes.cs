using Modules.Cases;

namespace Modules.Services;

/// <summary>The directory of the service desk: everybody reads it, and the committee keeps it.</summary>
[Tags("Agencies")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
internal sealed class AgencyRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/agencies", async (Acting acting, AgencyDirectory directory, CancellationToken cancellation) =>
            Answers.Ok(await directory.For(acting, cancellation))
        );
        api.MapLazyPost("/agencies", Add);
        api.MapLazyPost(
            "/agencies/{id}",
            async (string id, ChangeAgency request, Acting acting, AgencyService agencies) =>
                Answers.Done(await agencies.Change(acting, id, request))
        );
        api.MapLazyPost(
            "/agencies/{id}/services",
            async (string id, SetAgencyService request, Acting acting, AgencyService agencies) =>
                Answers.Done(await agencies.SetService(acting, id, request))
        );
        api.MapLazyPost(
            "/agencies/{id}/contacts",
            async (string id, SetAgencyContact request, Acting acting, AgencyService agencies) =>
                Answers.Done(await agencies.SetContact(acting, id, request))
        );
        api.MapLazyPost(
            "/agencies/{id}/links",
            async (string id, LinkContact request, Acting acting, AgencyService agencies) =>
                Answers.Done(
                    CaseCodes.SecretOf(request.Code) is var secret && secret is null && request.Code is not null
                        ? CommonRefusals.Invalid
                        : await agencies.Link(acting, id, request.RequestId, request.Contact, secret)
                )
        );
        api.MapLazyPost(
                "/agency-link/replace",
                (ReplaceCode request, HttpContext context, AgencyAccess access, AgencyLinks links) =>
                    access.Act(context, request.Code, async contact =>
                        CaseCodes.SecretOf(request.Next) is { } secret
                            ? await links.Replace(contact, request.RequestId, CaseCodes.SecretOf(request.Code)!, secret)
                            : CommonRefusals.Invalid
                    )
            )
            .AllowAnonymous();
    }

    private static async Task<Answer<AddedAgency>> Add(AddAgency request, Acting acting, AgencyService agencies)
    {
        var outcome = await agencies.Add(acting, request);
        return outcome.Refusal ?? Answers.Ok(new AddedAgency(outcome.Result));
    }
}

internal sealed record AddedAgency(string Id);

/// <param name="Code">Of the new link, made by the officer's device. Without it the link is revoked.</param>
internal sealed record LinkContact(string? RequestId, string? Contact, [Optional] string? Code);
