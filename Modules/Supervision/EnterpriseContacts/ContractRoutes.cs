namespace Modules.Supervision;

/// <summary>Filings of changes to a secretary's contract.</summary>
[Tags("EnterpriseContacts")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class ContractRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/contract-filings", List).Shows(Shown.Office, ContractActions.Look);
        api.MapLazyPost(
            "/contract-filings",
            async (FileOwnContract request, Acting acting, ContractService contracts) =>
                Answers.Done(await contracts.File(acting, request))
        );
        api.MapLazyPost(
            "/contract-filings/{id}/answer",
            async (string id, AnswerContract request, Acting acting, ContractService contracts) =>
                Answers.Done(await contracts.Answer(acting, id, request))
        );
        api.MapLazyPost("/enterprise-contact/filings", async (FileContract request, ContractService contracts) =>
                Answers.Done(await contracts.File(request))
            )
            .AllowAnonymous();
        api.MapLazyPost(
            "/contract-filings/{id}/reopen",
            async (string id, TakeStepBack request, Acting acting, ContractService contracts) =>
                Answers.Done(await contracts.Reopen(acting, id, request))
        );
    }

    private static async Task<Answer<ContractsView>> List(
        int? skip,
        Acting acting,
        ContractService contracts,
        Showing showing,
        CancellationToken cancellation
    )
    {
        var lines = await contracts.GetAll(acting, skip ?? 0, cancellation);
        showing.LogAccessTo(lines.Where(static it => !it.IsOwn).Select(static it => it.Member ?? it.Filing.Id));
        return new ContractsView(lines, ContractService.OwnPost(acting) is not null);
    }
}

/// <summary>Up to 50 filings, those that wait first.</summary>
/// <param name="MayFile">The reader is a secretary.</param>
internal sealed record ContractsView(ContractLine[] Lines, bool MayFile);
