using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Cases;
using Platform.Http;

namespace Modules.Services;

/// <summary>
/// 办事: filing a request, brokering its parts, and an agency's answers. Its other steps are those of every case.
/// </summary>
[Tags("Services")]
[PartOf(OptionalPart.Services)]
[OpenToUnconfirmed]
public sealed class ServiceRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/service-requests", async (FileServiceRequest asked, Acting by, ServiceRequests requests) =>
            CaseRoutes.Filed(
                await requests.File(
                    by,
                    asked with
                    {
                        Visitor = asked.Visitor is { } visitor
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
            async (string id, Acting by, Brokering brokering, CancellationToken cancellation) =>
                Answers.Found(await brokering.Read(CaseCaller.Of(by), id, cancellation))
        );
        api.MapLazyPost(
            "/service-requests/{id}/parts",
            async (string id, SendParts asked, Acting by, Brokering brokering) =>
                Answers.Done(await brokering.Send(by, id, asked))
        );
        api.MapLazyPost(
            "/service-requests/{id}/calls",
            async (string id, EnterPartAnswer asked, Acting by, Brokering brokering) =>
                Answers.Done(await brokering.Enter(by, id, asked))
        );
        api.MapLazyPost(
            "/service-requests/{id}/drop",
            async (string id, DropPart asked, Acting by, Brokering brokering) =>
                Answers.Done(await brokering.Drop(by, id, asked))
        );
        api.MapLazyPost(
            "/service-requests/{id}/name",
            async (string id, NameFiler asked, Acting by, Brokering brokering) =>
                Answers.Done(await brokering.Name(CaseCaller.Of(by), id, asked))
        );

        api.MapLazyPost(
                "/case-code/service",
                (CaseCode asked, HttpContext context, CaseCodes codes, Brokering brokering) =>
                    codes.Read(context, asked.Code, (id, by) => brokering.Read(by, id, context.RequestAborted))
            )
            .AllowAnonymous();
        api.MapLazyPost(
                "/case-code/service/name",
                (NameByCode asked, HttpContext context, CaseCodes codes, Brokering brokering) =>
                    codes.Act(context, asked.Code, (id, by) =>
                        brokering.Name(by, id, new NameFiler(asked.RequestId, asked.Named))
                    )
            )
            .AllowAnonymous();

        api.MapLazyPost(
                "/agency-link/parts",
                (CaseCode asked, HttpContext context, AgencyDoor door, AgencyParts parts) =>
                    door.Read<AgencyPartsView>(context, asked.Code, async contact =>
                        await parts.Of(contact, context.RequestAborted)
                    )
            )
            .Shows(Shown.Request)
            .AllowAnonymous();
        api.MapLazyPost(
                "/agency-link/answers",
                (AnswerByLink asked, HttpContext context, AgencyDoor door, AgencyParts parts) =>
                    door.Act(context, asked.Code, async contact =>
                        asked.Part is null ? Rulebook.Invalid : await parts.Answer(contact, asked.Part)
                    )
            )
            .AllowAnonymous();

        api.MapLazyGet("/service-pools", async (Acting by, Pools pools, CancellationToken cancellation) =>
            Answers.Ok(new PoolsView(await pools.Of(by, cancellation)))
        );
        api.MapLazyPost("/service-pools/{id}/settle", async (string id, SettlePool asked, Acting by, Pools pools) =>
            Answers.Done(await pools.Settle(by, id, asked.RequestId))
        );
    }

    private static async Task<Answer<CaseReadership>> Preview(
        FileServiceRequest asked,
        Acting by,
        ServiceRequests requests,
        CancellationToken cancellation
    )
    {
        var (refusal, readership) = await requests.Preview(by, asked, cancellation);
        return refusal ?? Answers.Ok(readership!);
    }
}

public sealed record NameByCode(string? Code, string? RequestId, bool Named);

public sealed record AnswerByLink(string? Code, AnswerPart? Part);

public sealed record PoolsView(IReadOnlyList<Pool> Items);

public sealed record SettlePool(string? RequestId);
