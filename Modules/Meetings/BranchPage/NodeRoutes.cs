using System.Text.Json.Serialization;
using Grains.Gatherings;
using Grains.VirtualBranches;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>
/// Pages of nodes, the first page with the own branch, and the nodes for which the member may summon.
/// </summary>
[Tags("Organisation")]
[OpenToUnconfirmed]
internal sealed class NodeRoutes : IRoutes
{
    /// <summary>Names of those online that one look shows.</summary>
    private const int MaxOnline = 200;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/now", async (Acting acting, OwnGatherings own, CancellationToken cancellation) =>
                Answers.Found(await own.ReadWithRecent(acting, cancellation))
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/nodes", Summonable);
        api.MapLazyGet("/nodes/{id}", Read).Shows(Shown.Office);
        api.MapLazyGet("/nodes/{id}/online", Online).Shows(Shown.Roster, OnlineActions.Look);
    }

    private static async Task<Answer<NodeView>> Read(
        string id,
        HttpContext context,
        NodeAccess access,
        NodeReader nodes,
        CancellationToken cancellation
    ) =>
        await access.OpenAsync(id, context.User.Member(), cancellation) is { } place
            ? await nodes.Read(place, cancellation)
            : CommonRefusals.NotFound;

    private static async Task<Answer<OnlineView>> Online(
        string id,
        HttpContext context,
        NodeAccess access,
        NodeQueries nodes,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (await access.OpenAsync(id, context.User.Member(), cancellation) is not { } place)
        {
            return CommonRefusals.NotFound;
        }

        if (!place.Officer)
        {
            return RightRefusals.OfficerOnly;
        }

        var online = await grains.GetGrain<IBranchGrain>(id).GetOnlineMembers();
        var known = await nodes.Present(id, [.. online.Take(MaxOnline)], cancellation);
        // Who chose not to be named is counted all the same.
        return new OnlineView(
            online.Length,
            [.. known.Select(static it => new OnlineMemberView(it.Id, it.Name, it.Path))]
        );
    }

    /// <summary>
    /// The nodes for which the member convenes and those directly below (deeper ones are reached from page to page),
    /// and the virtual branches and life groups in which the member may summon.
    /// </summary>
    private static async Task<Answer<SummonNodeView[]>> Summonable(
        HttpContext context,
        IOrganisationStore organisation,
        NodeQueries nodes,
        VirtualQueries virtuals,
        Summoning summoning,
        CancellationToken cancellation
    )
    {
        if (await organisation.Actor(context.User.Member(), cancellation) is not { } actor)
        {
            return CommonRefusals.NotFound;
        }

        var ids = actor
            .Offices.Where(o => !OutsideTree.IsOutside(o.Path) && Rights.Convenes(actor, o.Path))
            .Select(static o => o.Node)
            .Distinct()
            .ToArray();
        var delegated = await summoning.GetDelegatedNodes(actor);
        var summonable = (await nodes.WithBelow(ids, cancellation))
            .Concat((await nodes.WithBelow(delegated, cancellation)).Where(n => delegated.Contains(n.Id)))
            .Select(static n => new SummonNodeView(n.Id, n.Name, n.Kind, n.Members, n.Subtree))
            .ToList();
        foreach (
            var membership in actor.Memberships.Where(m =>
                OutsideTree.IsOutside(m.Path) && Rights.AuthorizeSummon(actor, m.Path) is null
            )
        )
        {
            if (await virtuals.Find(membership.Node, cancellation) is { } found)
            {
                summonable.Add(new SummonNodeView(found.Id, found.Name, found.Kind, found.Members, found.Members));
            }
        }

        return summonable.ToArray();
    }
}

/// <summary>
/// Puts a node's page together. Party members are counted; activists and others stand apart in the categories.
/// </summary>
public sealed class NodeReader(
    NodeQueries nodes,
    NodeCountCache counts,
    GatheringAccess gatherings,
    IGrainFactory grains,
    TimeProvider clock
) : IWebFeature
{
    public Task<NodeView> Read(NodePlace place, CancellationToken cancellation) =>
        Reads.Together(() =>
            Read(
                place,
                gatherings.OfNode(place.Actor, place.Node.Path, GatheringScope.Live, cancellation),
                gatherings.OfNode(place.Actor, place.Node.Path, GatheringScope.Planned, cancellation),
                cancellation
            )
        );

    internal async Task<NodeView> Read(
        NodePlace place,
        Task<BriefView[]> live,
        Task<BriefView[]> planned,
        CancellationToken cancellation
    )
    {
        var node = place.Node;
        var parent = node.Parent is null ? null : nodes.Name(node.Parent, cancellation);
        var online = grains.GetCachedGrain<IBranchGrain>(node.Id).GetOnlineCount();
        var officers = nodes.Officers(node.Id, clock.Now(), cancellation);
        var (heads, below) = await counts.OfAsync(node);
        var party = heads.Where(static h => Rights.IsPartyMember(h.Category)).ToList();
        var all = party.Sum(static h => h.Subtree);
        var registered = party.Where(static h => h.Relation == Relation.Registered).Sum(static h => h.Subtree);
        return new NodeView(
            node.Id,
            node.Name,
            node.Kind,
            node.Parent,
            parent is null ? null : await parent,
            party.Sum(static h => h.Own),
            all,
            await online,
            registered,
            all - registered,
            [.. heads.Select(static h => new CategoryCountView(h.Category, h.Relation, h.Subtree))],
            await live,
            await planned,
            await officers,
            [.. below.Select(static c => new ChildView(c.Id, c.Name, c.Kind, c.Subtree))],
            place.Officer,
            Rights.AuthorizeSummon(place.Actor, node.Path) is null
        );
    }
}

/// <summary>A node with its live page: of the tree, a virtual branch or a life group.</summary>
/// <param name="Officer">Whether who reads moderates here; <paramref name="MaySummon"/>: may summon.</param>
public sealed record NodeView(
    string Id,
    string Name,
    NodeKind Kind,
    string? Parent,
    string? ParentName,
    int Members,
    int SubtreeMembers,
    int Online,
    int Registered,
    int Unregistered,
    CategoryCountView[] ByCategory,
    BriefView[] Live,
    BriefView[] Planned,
    IReadOnlyList<PostHolder> Officers,
    ChildView[] Children,
    bool Officer,
    bool MaySummon
)
{
    /// <summary>For somebody who has left: it tells nothing of the others who have.</summary>
    internal static NodeView NoBranch { get; } =
        new(
            OutsideTree.NoBranch,
            "系统外",
            NodeKind.Branch,
            null,
            null,
            0,
            0,
            0,
            0,
            0,
            [],
            [],
            [],
            [],
            [],
            false,
            false
        );
}

/// <summary>Who is online, for officers: the first of them by id.</summary>
internal sealed record OnlineView(int Online, OnlineMemberView[] Members);

internal sealed record OnlineMemberView(
    string Member,
    [property: NameOf("Member", At = "Path", Line = WithheldLine.IsDropped)] string Name,
    [property: JsonIgnore] string Path
);

/// <summary>Members of one category and relation.</summary>
public sealed record CategoryCountView(Category Category, Relation Relation, int Members);

/// <summary>A node directly below, with the members of its whole subtree.</summary>
public sealed record ChildView(string Id, string Name, NodeKind Kind, int Members);

/// <summary>A node the member may summon for.</summary>
internal sealed record SummonNodeView(string Id, string Name, NodeKind Kind, int Members, int SubtreeMembers);
