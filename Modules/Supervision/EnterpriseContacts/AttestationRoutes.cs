namespace Modules.Supervision;

/// <summary>Attestations: for the secretary, for the contact, and for the bank that scans one.</summary>
[Tags("EnterpriseContacts")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class AttestationRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
                "/attestations/check",
                async Task<Answer<AttestationCheck>> (
                    ByLink request,
                    HttpContext context,
                    AttestationThrottle throttle,
                    AttestationQueries attestations
                ) =>
                    throttle.Count(Throttle.AddressOf(context)) is { } wait
                        ? Answers.Refused(CommonRefusals.TooMany, wait)
                        : await attestations.Check(request)
            )
            .AllowAnonymous();

        api.MapLazyGet(
            "/attestations",
            async Task<Answer<AttestationLine[]>> (
                string? enterprise,
                int? skip,
                Acting acting,
                AttestationQueries attestations
            ) =>
                OfficerScope.PathsOf(acting).Length == 0
                    ? RightRefusals.PersonnelOnly
                    : await attestations.GetAll(acting, enterprise, skip ?? 0)
        );
        api.MapLazyPost(
            "/attestations",
            async (RequestAttestation request, Acting acting, AttestationService attestations) =>
                Answers.Done(await attestations.Request(acting, request))
        );
        api.MapLazyPost(
            "/attestations/{id}/consent",
            async (string id, AttestationStep request, Acting acting, AttestationService attestations) =>
                Answers.Done(await attestations.Consent(acting, id, request))
        );
        api.MapLazyPost(
            "/attestations/{id}/revoke",
            async (string id, AttestationStep request, Acting acting, AttestationService attestations) =>
                Answers.Done(await attestations.Revoke(acting, id, request))
        );

        var contact = api.MapGroup("/enterprise-contact/attestations").AllowAnonymous();
        contact.MapLazyPost(
            "/preview",
            async Task<Answer<AttestedFacts>> (
                ByLink request,
                ContactService contacts,
                AttestationQueries attestations
            ) =>
                await contacts.Holder(request.Link) is { } it
                    ? await attestations.Facts(it.Enterprise)
                    : ContactRefusals.LinkInvalid
        );
        contact.MapLazyPost("/ask", async (RequestAttestation request, AttestationService attestations) =>
            Answers.Done(await attestations.Request(request))
        );
        contact.MapLazyPost(
            "/{id}/consent",
            async (string id, AttestationStep request, AttestationService attestations) =>
                Answers.Done(await attestations.Consent(null, id, request))
        );
        contact.MapLazyPost(
            "/{id}/revoke",
            async (string id, AttestationStep request, AttestationService attestations) =>
                Answers.Done(await attestations.Revoke(null, id, request))
        );
    }
}

/// <summary>An address may try 30 attestation links a minute, with or without a session.</summary>
internal sealed class AttestationThrottle() : AddressThrottle(static () => 30), IWebFeature;
