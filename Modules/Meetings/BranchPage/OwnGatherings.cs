using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>What runs and what is planned for the member, with the own branch.</summary>
public record CurrentView(BriefView[] Live, BriefView[] Planned, NodeView Branch)
{
    /// <summary>The gatherings that take the member's opinion or questions now. Absent if there are none.</summary>
    public OpenInvitation[]? Asks { get; init; }
}

/// <summary>What runs, what is planned and what ended lately for the member, with the own branch.</summary>
public sealed record NowView(BriefView[] Live, BriefView[] Planned, BriefView[] Recent, NodeView Branch)
    : CurrentView(Live, Planned, Branch);

/// <summary>A member's gatherings, with the own branch.</summary>
public sealed class OwnGatherings(
    GatheringAccess gatherings,
    GatheringQueries queries,
    NodeAccess access,
    NodeReader nodes,
    OpenInvitations asks
) : IWebFeature
{
    private const int Recent = 10;

    public Task<NowView?> ReadWithRecent(Actor actor, CancellationToken cancellation) =>
        Reads.Together(async () =>
        {
            var reading = gatherings.OfActor(actor, GatheringScope.Recent, Recent, cancellation);
            var (current, recent) = (await Read(actor, cancellation), await reading);
            return current is null
                ? null
                : new NowView(current.Live, current.Planned, recent, current.Branch) { Asks = current.Asks };
        });

    /// <summary>Reads no past gathering, so its cost does not grow with the member's years.</summary>
    public Task<CurrentView?> Read(Actor actor, CancellationToken cancellation) =>
        Reads.Together(async () =>
        {
            var near = queries.GetPossibleScopes(actor, cancellation);
            var open = asks.GetOwn(actor, cancellation);
            var place = await access.OpenAsync(actor.Branch.Id, actor, cancellation);
            if (place is null && actor.Branch.Id != OutsideTree.NoBranch)
            {
                return null;
            }

            var scopes = await near;
            var (live, planned) = (Of(GatheringScope.Live), Of(GatheringScope.Planned));
            var node = place is null
                ? Task.FromResult(NodeView.NoBranch)
                : nodes.Read(place, OfNode(live), OfNode(planned), cancellation);
            return new CurrentView((await live).Own, (await planned).Own, await node)
            {
                Asks = await open is [_, ..] some ? some : null,
            };

            async Task<(BriefView[] Own, BriefView[] OfNode)> Of(GatheringScope scope) =>
                scopes.Contains(scope)
                    ? await gatherings.OfActorAndNode(actor, actor.Branch.Path, scope, cancellation)
                    : ([], []);

            static async Task<BriefView[]> OfNode(Task<(BriefView[] Own, BriefView[] OfNode)> both) =>
                (await both).OfNode;
        });
}
