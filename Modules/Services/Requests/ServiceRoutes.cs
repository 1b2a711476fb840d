using Modules.Cases;

namespace Modules.Services;

/// <summary>
/// 办事: filing a request, brokering its parts, and an agency's answers. Its other steps are those of every case.
/// </summary>
[Tags("Services")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
internal sealed class ServiceRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
            "/service-requests",
            async (FileServiceRequest request, Acting acting, ServiceRequests requests) =>
                CaseRoutes.Filed(
                    await requests.File(
                        acting,
                        request with
                        {
                            Visitor = request.Visitor is { } visitor
                                ? visitor with
                                {
                                    Secret = CaseCodes.SecretOf(visitor.Code),
                                }
                                : null,
                        }
                    )
                )
        );
        api.MapLazyPost("/service-requests/preview", Preview);
        api.MapLazyGet(
            "/service-requests/{id}",
            async (string id, Acting acting, Brokering brokering, CancellationToken cancellation) =>
                Answers.Found(await brokering.Read(CaseCaller.From(acting), id, cancellation))
        );
        api.MapLazyPost(
            "/service-requests/{id}/parts",
            async (string id, SendParts request, Acting acting, Brokering brokering) =>
                Answers.Done(await brokering.Send(acting, id, request))
        );
        api.MapLazyPost(
            "/service-requests/{id}/calls",
            async (string id, EnterPartAnswer request, Acting acting, Brokering brokering) =>
                Answers.Done(await brokering.Enter(acting, id, request))
        );
        api.MapLazyPost(
            "/service-requests/{id}/drop",
            async (string id, DropPart request, Acting acting, Brokering brokering) =>
                Answers.Done(await brokering.Drop(acting, id, request))
        );
        api.MapLazyPost(
            "/service-requests/{id}/name",
            async (string id, NameFiler request, Acting acting, Brokering brokering) =>
                Answers.Done(await brokering.Name(CaseCaller.From(acting), id, request))
        );

        api.MapLazyPost(
                "/case-code/service",
                (CaseCode request, HttpContext context, CaseCodes codes, Brokering brokering) =>
                    codes.Read(context, request.Code, (id, caller) =>
                        brokering.Read(caller, id, context.RequestAborted)
                    )
            )
            .AllowAnonymous();
        api.MapLazyPost(
                "/case-code/service/name",
                (NameByCode request, HttpContext context, CaseCodes codes, Brokering brokering) =>
                    codes.Act(context, request.Code, (id, caller) =>
                        brokering.Name(caller, id, new NameFiler(request.RequestId, request.Named))
                    )
            )
            .AllowAnonymous();

        api.MapLazyPost(
                "/agency-link/parts",
                (CaseCode request, HttpContext context, AgencyAccess access, AgencyParts parts) =>
                    access.Read<AgencyPartsView>(context, request.Code, async contact =>
                        await parts.Get(contact, context.RequestAborted)
                    )
            )
            .Shows(Shown.Request)
            .AllowAnonymous();
        api.MapLazyPost(
                "/agency-link/answers",
                (AnswerByLink request, HttpContext context, AgencyAccess access, AgencyParts parts) =>
                    access.Act(context, request.Code, async contact =>
                        request.Part is null ? CommonRefusals.Invalid : await parts.Answer(contact, request.Part)
                    )
            )
            .AllowAnonymous();

        api.MapLazyGet("/service-pools", async (Acting acting, Pools pools, CancellationToken cancellation) =>
            Answers.Ok(new PoolsView(await pools.GetAll(acting, cancellation)))
        );
        api.MapLazyPost(
            "/service-pools/{id}/settle",
            async (string id, SettlePool request, Acting acting, Pools pools) =>
                Answers.Done(await pools.Settle(acting, id, request.RequestId))
        );
    }

    private static async Task<Answer<CaseReadership>> Preview(
        FileServiceRequest request,
        Acting acting,
        ServiceRequests requests,
        CancellationToken cancellation
    )
    {
        var (refusal, readership) = await requests.Preview(acting, request, cancellation);
        return refusal ?? Answers.Ok(readership!);
    }
}

internal sealed record NameByCode(string? Code, string? RequestId, bool Named);

internal sealed record AnswerByLink(string? Code, AnswerPart? Part);

internal sealed record PoolsView(IReadOnlyList<Pool> Items);

internal sealed record SettlePool(string? RequestId);
