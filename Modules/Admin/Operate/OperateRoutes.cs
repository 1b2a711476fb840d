using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Queries;

namespace Modules.Admin;

/// <summary>系统运行, for the root's officers: what the nodes told of themselves and the gatherings that run.</summary>
[Tags("Operate")]
[OpenToUnconfirmed]
internal sealed class OperateRoutes : IRoutes
{
    /// <summary>Everything live, wherever it was summoned.</summary>
    private const string Everything = "/";

    /// <summary>Samples told at a first look: the page asks for what follows the last it holds.</summary>
    private static readonly TimeSpan Reach = TimeSpan.FromMinutes(3);

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/operate", Read);
        api.MapLazyGet("/operate/messages", Messages);
        api.MapLazyPost(
            "/operate/messages",
            static async (SetMessagePolicy request, Acting acting, MessagePolicies policies) =>
                Answers.Done(Rights.AuthorizeOperator(acting) ?? await policies.Set(acting, request))
        );
    }

    private static async Task<Answer<MessagesPolicyView>> Messages(
        Acting acting,
        MessagePolicies policies,
        Alarms alarms,
        CancellationToken cancellation
    ) =>
        Rights.AuthorizeOperator(acting)
        ?? Answers.Ok(
            new MessagesPolicyView(
                await policies.Now(cancellation),
                await policies.Latest(cancellation),
                Rights.AuthorizePolicy(acting) is null,
                [.. await alarms.Troubles(cancellation)]
            )
        );

    private static async Task<Answer<OperateView>> Read(
        long? after,
        Acting acting,
        IGrainFactory grains,
        GatheringQueries gatherings,
        FigureQueries figures,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (Rights.AuthorizeOperator(acting) is { } refusal)
        {
            return Answers.Refused(refusal);
        }

        var now = clock.Now();
        var earliest = (now - Reach).ToUnixTimeMilliseconds();
        var from = DateTimeOffset.FromUnixTimeMilliseconds(
            Math.Clamp(after ?? earliest, earliest, now.ToUnixTimeMilliseconds())
        );
        var told = await grains.GetGrain<IOperationsGrain>(IOperationsGrain.Key).Read(from);
        var live = await gatherings.ListInSubtree(
            Everything,
            GatheringScope.Live,
            count: Paging.Max,
            cancellation: cancellation
        );
        var heads = await figures.Get([.. live.Select(static it => it.Info.Id)], cancellation);
        var carried = told.Rooms.ToLookup(static room => room.Gathering, StringComparer.Ordinal);
        return Answers.Ok(
            new OperateView(
                now.ToUnixTimeMilliseconds(),
                [.. told.Samples.Select(NodeSampleView.From)],
                [
                    .. live.Select(summary =>
                            LiveRoomView.From(summary, heads[summary.Info.Id], [.. carried[summary.Info.Id]])
                        )
                        .OrderByDescending(static room => room.Connections),
                ]
            )
        );
    }
}
