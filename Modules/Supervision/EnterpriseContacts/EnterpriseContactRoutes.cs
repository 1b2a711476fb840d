namespace Modules.Supervision;

/// <summary>An enterprise's contact: officers give and revoke the link, and its holder reads one page by it.</summary>
[Tags("EnterpriseContacts")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class EnterpriseContactRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/enterprises/{id}/contact", Read).Shows(Shown.Office, ContactActions.Look);
        api.MapLazyPost(
            "/enterprises/{id}/contact",
            async (string id, GiveContactLink request, Acting acting, ContactService contacts) =>
                Answers.Done(await contacts.Give(acting, id, request))
        );
        api.MapLazyPost(
            "/enterprises/{id}/contact/revoke",
            async (string id, RevokeContactLink request, Acting acting, ContactService contacts) =>
                Answers.Done(await contacts.Revoke(acting, id, request))
        );
        api.MapLazyPost("/enterprise-contact", Page).AllowAnonymous();
        api.MapLazyGet(
            "/enterprise-contact/policy",
            async (Acting acting, ContactPolicies policies, TimeProvider clock) =>
                Answers.Ok(
                    new ContactPolicyView(
                        await policies.At(clock.Now()),
                        await policies.Versions(),
                        Rights.AuthorizePolicy(acting) is null
                    )
                )
        );
        api.MapLazyPost(
            "/enterprise-contact/policy",
            async (SetContactPolicy request, Acting acting, ContactPolicies policies) =>
                Answers.Done(await policies.Set(acting, request))
        );
    }

    private static async Task<Answer<EnterpriseContactView>> Read(
        string id,
        Acting acting,
        ContactService contacts,
        EnterpriseRegistry registry,
        AttestationQueries attestations,
        Parties parties,
        Showing showing,
        TimeProvider clock
    )
    {
        if (await contacts.GetAll(acting, id) is not { } links || await registry.One(id) is not { } enterprise)
        {
            return CommonRefusals.NotFound;
        }

        var isRunning = enterprise.State == EnterpriseState.Active;
        var attests =
            isRunning && (await parties.Secretaries(enterprise.NodePath, clock.Now())).Contains(acting.Actor.Member);
        showing.LogAccessTo(links.Count > 0 ? [id] : []);
        return new EnterpriseContactView(
            links,
            isRunning,
            isRunning && SelectionService.HasOrganisation(enterprise) && Parties.IsAbove(acting, enterprise.NodePath),
            attests ? await attestations.Facts(id) : null
        );
    }

    private static async Task<Answer<ContactPage>> Page(
        ByLink request,
        ContactService contacts,
        ContractService contracts,
        SelectionQueries selections,
        AttestationQueries attestations,
        CancellationToken cancellation
    ) =>
        await contacts.Holder(request.Link, cancellation) is not { } it
            ? ContactRefusals.LinkInvalid
            : new ContactPage(
                it.Name,
                it.EnterpriseName,
                it.NodeName,
                it.Until,
                await contracts.GetAll(it, cancellation),
                await selections.GetAll(it),
                await attestations.GetAll(it)
            );
}

/// <summary>The links that an enterprise was given, the latest first.</summary>
/// <param name="Facts">What an attestation would say, where the reader may ask for one.</param>
internal sealed record EnterpriseContactView(
    IReadOnlyList<GivenLink> Links,
    bool MayGive,
    bool MaySelect,
    AttestedFacts? Facts
);

/// <summary>All that a contact reads. An open page asks twice a second, because it has no session for the live hub.</summary>
internal sealed record ContactPage(
    string Name,
    string Enterprise,
    string Organisation,
    DateTimeOffset Until,
    ContractFiling[] Filings,
    Shortlisted[] Candidates,
    AttestationLine[] Attestations
);

/// <param name="Versions">The latest first.</param>
internal sealed record ContactPolicyView(ContactPolicy Current, ContactPolicy[] Versions, bool CanChange);
