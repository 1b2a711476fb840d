using Grains.Organisation;
using Grains.Supervision;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Supervision;

/// <summary>Attestations: for the secretary, for the contact, and for the bank that scans one.</summary>
[Tags("EnterpriseContacts")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
public sealed class AttestationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapPost(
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

        api.MapGet(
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
        api.MapPost("/attestations", async (AskAttestation asked, Acting by, AttestationService attestations) =>
            Answers.Done(await attestations.Ask(by, asked))
        );
        api.MapPost(
            "/attestations/{id}/consent",
            async (string id, AttestationStep asked, Acting by, AttestationService attestations) =>
                Answers.Done(await attestations.Consent(by, id, asked))
        );
        api.MapPost(
            "/attestations/{id}/revoke",
            async (string id, AttestationStep asked, Acting by, AttestationService attestations) =>
                Answers.Done(await attestations.Revoke(by, id, asked))
        );

        var contact = api.MapGroup("/enterprise-contact/attestations").AllowAnonymous();
        contact.MapPost(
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
        contact.MapPost("/ask", async (AskAttestation asked, AttestationService attestations) =>
            Answers.Done(await attestations.Ask(asked))
        );
        contact.MapPost("/{id}/consent", async (string id, AttestationStep asked, AttestationService attestations) =>
            Answers.Done(await attestations.Consent(null, id, asked))
        );
        contact.MapPost("/{id}/revoke", async (string id, AttestationStep asked, AttestationService attestations) =>
            Answers.Done(await attestations.Revoke(null, id, asked))
        );
    }
}

/// <summary>An address may try 30 attestation links a minute, with or without a session.</summary>
public sealed class AttestationThrottle() : AddressThrottle(static () => 30), IWebFeature;
