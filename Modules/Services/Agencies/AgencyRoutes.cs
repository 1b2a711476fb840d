using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Cases;
using Platform.Http;

namespace Modules.Services;

/// <summary>The directory of the service desk: everybody reads it, and the committee keeps it.</summary>
[Tags("Agencies")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
public sealed class AgencyRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/agencies", async (Acting by, AgencyDirectory directory, CancellationToken cancellation) =>
            Answers.Ok(await directory.For(by, cancellation))
        );
        api.MapLazyPost("/agencies", Add);
        api.MapLazyPost("/agencies/{id}", async (string id, ChangeAgency asked, Acting by, AgencyService agencies) =>
            Answers.Done(await agencies.Change(by, id, asked))
        );
        api.MapLazyPost(
            "/agencies/{id}/services",
            async (string id, SetAgencyService asked, Acting by, AgencyService agencies) =>
                Answers.Done(await agencies.SetService(by, id, asked))
        );
        api.MapLazyPost(
            "/agencies/{id}/contacts",
            async (string id, SetAgencyContact asked, Acting by, AgencyService agencies) =>
                Answers.Done(await agencies.SetContact(by, id, asked))
        );
        api.MapLazyPost(
            "/agencies/{id}/links",
            async (string id, LinkContact asked, Acting by, AgencyService agencies) =>
                Answers.Done(
                    CaseCodes.SecretOf(asked.Code) is var secret && secret is null && asked.Code is not null
                        ? Rulebook.Invalid
                        : await agencies.Link(by, id, asked.RequestId, asked.Contact, secret)
                )
        );
        api.MapLazyPost(
                "/agency-link/replace",
                (ReplaceCode asked, HttpContext context, AgencyDoor door, AgencyLinks links) =>
                    door.Act(context, asked.Code, async contact =>
                        CaseCodes.SecretOf(asked.Next) is { } secret
                            ? await links.Replace(contact, asked.RequestId, CaseCodes.SecretOf(asked.Code)!, secret)
                            : Rulebook.Invalid
                    )
            )
            .AllowAnonymous();
    }

    private static async Task<Answer<AddedAgency>> Add(AddAgency asked, Acting by, AgencyService agencies)
    {
        var outcome = await agencies.Add(by, asked);
        return outcome.Refusal ?? Answers.Ok(new AddedAgency(outcome.Result));
    }
}

public sealed record AddedAgency(string Id);

/// <param name="Code">Of the new link, made by the officer's device. Without it the link is revoked.</param>
public sealed record LinkContact(string? RequestId, string? Contact, [Optional] string? Code);
