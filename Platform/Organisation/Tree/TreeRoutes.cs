using System.Globalization;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// The tree for officers: children page by page, search, both lines, history, rosters of past days, and its changes.
/// </summary>
[Tags("Organisation")]
[OpenToUnconfirmed]
public sealed class TreeRoutes : IRoutes
{
    private const int Page = 50;
    private const int MaxSearch = 60;
    private const int MaxName = 200;
    private const int FirstYear = 1921;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/org/tree", Tree);
        api.MapLazyGet("/org/ended", Ended);
        api.MapLazyGet("/org/nodes/{id}", Place);
        api.MapLazyGet("/org/nodes/{id}/reach", Reach).Shows(Shown.Office);
        api.MapLazyGet("/org/nodes/{id}/history", History).Shows(Shown.Office);
        api.MapLazyGet("/org/nodes/{id}/roster", Roster).Shows(Shown.Roster, NodeActions.PastRoster);
        api.MapLazyGet("/org/members/{id}/place", PlaceOf).Shows(Shown.Roster, MemberActions.PastPlace);
        api.MapLazyPost(
            "/org/nodes",
            (FoundNode request, Acting acting, TreeService tree, EnterpriseService enterprises) =>
                Done(
                    string.IsNullOrEmpty(request.Enterprise)
                        ? tree.Found(acting, request)
                        : enterprises.Found(acting, request)
                )
        );
        api.MapLazyPost("/org/nodes/{id}/rename", (string id, RenameNode request, Acting acting, TreeService tree) =>
            Done(tree.Rename(acting, id, request))
        );
        api.MapLazyPost("/org/nodes/{id}/move", (string id, MoveNode request, Acting acting, TreeService tree) =>
            Done(tree.Move(acting, id, request))
        );
        api.MapLazyPost("/org/nodes/{id}/merge", (string id, MergeNode request, Acting acting, TreeService tree) =>
            Done(tree.Merge(acting, id, request))
        );
        api.MapLazyPost(
            "/org/nodes/{id}/dissolve",
            (string id, DissolveNode request, Acting acting, TreeService tree) =>
                Done(tree.Dissolve(acting, id, request))
        );
        api.MapLazyPost(
            "/org/nodes/{id}/restore",
            (string id, RestoreNode request, Acting acting, NodeRestoring restoring) =>
                Done(restoring.Restore(acting, id, request))
        );
        api.MapLazyPost("/org/nodes/{id}/kind", (string id, CorrectNodeKind request, Acting acting, NodeKinds kinds) =>
            Done(kinds.Correct(acting, id, request))
        );
        api.MapLazyPost(
            "/org/nodes/{id}/paper",
            async (string id, CorrectNodePaper request, Acting acting, NodePapers papers) =>
                Answers.Done(await papers.Correct(acting, id, request))
        );
        api.MapLazyPost("/org/nodes/{id}/sector", (string id, SetSector request, Acting acting, TreeService tree) =>
            Done(tree.Sector(acting, id, request))
        );
    }

    internal static async Task<Answer<OrganisationAnswer>> Done(Task<OrganisationAnswer> change)
    {
        var answer = await change;
        return answer.Refusal is { } refusal ? refusal : answer;
    }

    // Without a parent: the nodes of the caller's own offices, from which the tree opens.
    private static async Task<Answer<TreePageView>> Tree(
        Acting acting,
        TreeQueries tree,
        string? parent,
        string? line,
        string? q,
        string? name,
        string? after,
        CancellationToken cancellation
    )
    {
        if (
            line is not (null or "" or "territory" or "sector")
            || q is { Length: > MaxSearch }
            || name is { Length: > MaxName }
        )
        {
            return CommonRefusals.Invalid;
        }

        if (string.IsNullOrEmpty(parent))
        {
            return acting.Actor.Offices.Any(ReadsTree)
                ? new TreePageView(await Own(acting, tree, cancellation), null)
                : RightRefusals.OfficerOnly;
        }

        if (await tree.Seen(acting, parent, cancellation) is not { } node)
        {
            return CommonRefusals.NotFound;
        }

        var found = string.IsNullOrWhiteSpace(q)
            ? await tree.Children(parent, line == "sector", name, after, Page, cancellation)
            : await tree.Search(node.Path, q.Trim(), name, after, Page, cancellation);
        return new TreePageView(found, found.Count == Page ? new PageMark(found[^1].Name, found[^1].Id) : null);
    }

    // A 党务干事 chooses from it where an import goes.
    private static bool ReadsTree(Office office) => Rights.IsOfficer(office.Role) || office.Role == Role.Clerk;

    private static async Task<TreeNode[]> Own(Actor actor, TreeQueries tree, CancellationToken cancellation)
    {
        var nodes = new List<TreeNode>();
        // An office below another of the same person's is reached from that one.
        var offices = Array.FindAll(actor.Offices, ReadsTree);
        var tops = offices
            .Where(o => o.Path.StartsWith("/b-", StringComparison.Ordinal))
            .Where(o =>
                !offices.Any(other => other.Path != o.Path && o.Path.StartsWith(other.Path, StringComparison.Ordinal))
            )
            .OrderBy(static o => o.Path, StringComparer.Ordinal)
            .Select(static o => o.Node)
            .Distinct();
        foreach (var node in tops)
        {
            if (await tree.One(node, cancellation) is { } item)
            {
                nodes.Add(item);
            }
        }

        return [.. nodes];
    }

    private static async Task<Answer<EndedNodesView>> Ended(
        Acting acting,
        NodeArchive archive,
        CancellationToken cancellation
    ) =>
        OfficerScope.PathsOf(acting, DataRights.AuthorizeRolls) is { Length: > 0 } paths
            ? new EndedNodesView(await archive.EndedIn(paths, cancellation))
            : RightRefusals.DataRolls;

    private static async Task<Answer<TreePlaceView>> Place(
        string id,
        Acting acting,
        TreeQueries tree,
        NodeArchive archive,
        bool? orEnded,
        CancellationToken cancellation
    )
    {
        if (await tree.Seen(acting, id, cancellation) is { } node)
        {
            return new TreePlaceView(
                node,
                await tree.Line(node.Path, cancellation),
                await tree.SectorLine(id, cancellation),
                TreeRules.AuthorizeBelow(acting, node.Path) is null,
                TreeRules.AuthorizeNode(acting, node.Path) is null
            );
        }

        // Programs know from the 404 that a node has ended.
        if (
            orEnded != true
            || await ForOfficer(acting, id, archive, cancellation) is not { Node: { EndedAt: not null } ended }
        )
        {
            return CommonRefusals.NotFound;
        }

        var line = await tree.Line(ended.Path, cancellation);
        return new TreePlaceView(
            new TreeNode(id, ended.Parent, line[^2].Name, null, ended.Kind, ended.Name, ended.Path, null, 0, false),
            line,
            line,
            MayFound: false,
            MayChange: TreeRules.AuthorizeNode(acting, ended.Path) is null
        )
        {
            Ended = await archive.EndOf(id, cancellation),
        };
    }

    private static async Task<NodeOnRecord?> ForOfficer(
        Actor actor,
        string id,
        NodeArchive archive,
        CancellationToken cancellation
    ) =>
        await archive.Open(actor, id, cancellation) is { } found
        && !OutsideTree.IsOutside(found.Node.Path)
        && Rights.IsOfficerOf(found.Reader, found.Node.Path)
            ? found
            : null;

    private static async Task<Answer<TreeReach>> Reach(
        string id,
        Acting acting,
        TreeQueries tree,
        TreeService changes,
        NodeQueries nodes,
        TimeProvider clock,
        CancellationToken cancellation
    ) =>
        await tree.Seen(acting, id, cancellation) is { } node
            ? await changes.Reach(node, cancellation) with
            {
                Posts = await nodes.Officers(id, clock.Now(), cancellation),
            }
            : CommonRefusals.NotFound;

    private static async Task<Answer<NodeChangesView>> History(
        string id,
        Acting acting,
        TreeQueries tree,
        TreePast past,
        NodeArchive archive,
        long? before,
        CancellationToken cancellation
    )
    {
        if (
            await tree.Seen(acting, id, cancellation) is null
            && await ForOfficer(acting, id, archive, cancellation) is null
        )
        {
            return CommonRefusals.NotFound;
        }

        var changes = await past.Changes(id, before, Page, cancellation);
        return new NodeChangesView(changes, changes.Count == Page ? changes[^1].Seq : null);
    }

    private static async Task<Answer<PastRosterView>> Roster(
        string id,
        Acting acting,
        NodeArchive archive,
        TreePast past,
        Showing showing,
        HubCalendar calendar,
        TimeProvider clock,
        string? day,
        string? after,
        CancellationToken cancellation
    )
    {
        if (At(day, calendar, clock) is not { } at)
        {
            return CommonRefusals.Invalid;
        }

        // Names follow the territorial line alone: a sector's officer sees nodes there, not people.
        if (
            await ForOfficer(acting, id, archive, cancellation) is not var (node, reader)
            || Rights.AuthorizeOfficer(reader, node.Path) is not null
        )
        {
            return CommonRefusals.NotFound;
        }

        // The last day of an ended node stands for its last moment.
        if (node.EndedAt is { } end && calendar.DateOf(end) == calendar.DateOf(at))
        {
            at = end.AddMilliseconds(-1);
        }

        showing.LogAccessTo([id], day);

        var members = await past.MembersOn(id, at, after, Page, cancellation);
        return new PastRosterView(day!, [.. members], members.Count == Page ? members[^1].Member : null);
    }

    private static async Task<Answer<PastPlaceView>> PlaceOf(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        TreePast past,
        NameRule names,
        Showing showing,
        HubCalendar calendar,
        TimeProvider clock,
        string? day,
        CancellationToken cancellation
    )
    {
        if (At(day, calendar, clock) is not { } at)
        {
            return CommonRefusals.Invalid;
        }

        if (
            await organisation.Actor(id, cancellation) is not { } member
            || Rights.AuthorizeOfficer(acting, member.Path) is not null
            || !await names.Shows(acting, id)
        )
        {
            return CommonRefusals.NotFound;
        }

        return showing.WithAccessLog(new PastPlaceView(day!, await past.PlaceOf(id, at, cancellation)), id, day);
    }

    // A day stands for its last moment, today for now; a day to come is refused.
    private static DateTimeOffset? At(string? day, HubCalendar calendar, TimeProvider clock)
    {
        if (
            !DateOnly.TryParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            || date > calendar.DateOf(clock.Now())
            || date.Year < FirstYear
        )
        {
            return null;
        }

        var end = new DateTimeOffset(date.AddDays(1).ToDateTime(TimeOnly.MinValue), calendar.Offset).AddMilliseconds(
            -1
        );
        return end < clock.Now() ? end : clock.Now();
    }
}

/// <summary>Nodes by name; <paramref name="Next"/> goes into the next request, absent at the end.</summary>
public sealed record TreePageView(IReadOnlyList<TreeNode> Nodes, PageMark? Next);

/// <summary>Where a page by name ends.</summary>
public sealed record PageMark(string Name, string Id);

/// <summary>A node with both its lines from the top down, itself last.</summary>
/// <param name="MayFound">The caller may found nodes below it; <paramref name="MayChange"/>: may change the node itself.</param>
public sealed record TreePlaceView(
    TreeNode Node,
    IReadOnlyList<TreeStep> Line,
    IReadOnlyList<TreeStep> SectorLine,
    bool MayFound,
    bool MayChange
)
{
    /// <summary>It was merged or dissolved. All that can still be changed is the document of that.</summary>
    public EndedNode? Ended { get; init; }
}

/// <summary>The latest first.</summary>
public sealed record EndedNodesView(IReadOnlyList<EndedNode> Nodes);

public sealed record NodeChangesView(IReadOnlyList<NodeChange> Changes, long? Next);

/// <summary>Who was on a node's roster or on one below it on a past day; without id and name where these are withheld from the reader.</summary>
public sealed record PastRosterView(string Day, PastMember[] Members, string? Next);

/// <summary>The way from the root to where a member belonged on a past day.</summary>
public sealed record PastPlaceView(string Day, IReadOnlyList<TreeStep> Line);
