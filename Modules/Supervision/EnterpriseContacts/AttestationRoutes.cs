using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Modules.Supervision;

/// <summary>Attestations: for the secretary, for the contact, and for the bank that scans one.</summary>
[Tags("EnterpriseContacts")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
public sealed class AttestationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
                "/attestations/check",
                async Task<Answer<AttestationCheck>> (
                    ByLink asked,
                    HttpContext context,
                    AttestationThrottle throttle,
                    AttestationQueries attestations
                ) =>
                    throttle.Count(Throttle.AddressOf(context)) is { } wait
                        ? Answers.Refused(Rulebook.TooMany, wait)
                        : await attestations.Check(asked)
            )
            .AllowAnonymous();

        api.MapLazyGet(
            "/attestations",
            async Task<Answer<AttestationLine[]>> (
                string? enterprise,
                int? skip,
                Acting by,
                AttestationQueries attestations
            ) =>
                DeskScope.PathsOf(by).Length == 0
                    ? RightRefusals.PersonnelOnly
                    : await attestations.Of(by, enterprise, skip ?? 0)
        );
        api.MapLazyPost("/attestations", async (AskAttestation asked, Acting by, AttestationService attestations) =>
            Answers.Done(await attestations.Ask(by, asked))
        );
        api.MapLazyPost(
            "/attestations/{id}/consent",
            async (string id, AttestationStep asked, Acting by, AttestationService attestations) =>
                Answers.Done(await attestations.Consent(by, id, asked))
        );
        api.MapLazyPost(
            "/attestations/{id}/revoke",
            async (string id, AttestationStep asked, Acting by, AttestationService attestations) =>
                Answers.Done(await attestations.Revoke(by, id, asked))
        );

        var contact = api.MapGroup("/enterprise-contact/attestations").AllowAnonymous();
        contact.MapLazyPost(
            "/preview",
            async Task<Answer<AttestedFacts>> (
                ByLink asked,
                ContactService contacts,
                AttestationQueries attestations
            ) =>
                await contacts.Holder(asked.Link) is { } it
                    ? await attestations.Facts(it.Enterprise)
                    : ContactRefusals.LinkInvalid
        );
        contact.MapLazyPost("/ask", async (AskAttestation asked, AttestationService attestations) =>
            Answers.Done(await attestations.Ask(asked))
        );
        contact.MapLazyPost(
            "/{id}/consent",
            async (string id, AttestationStep asked, AttestationService attestations) =>
                Answers.Done(await attestations.Consent(null, id, asked))
        );
        contact.MapLazyPost("/{id}/revoke", async (string id, AttestationStep asked, AttestationService attestations) =>
            Answers.Done(await attestations.Revoke(null, id, asked))
        );
    }
}

/// <summary>An address may try 30 attestation links a minute, with or without a session.</summary>
public sealed class AttestationThrottle() : AddressThrottle(static () => 30), IWebFeature;
