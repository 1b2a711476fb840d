namespace Platform.Organisation;

/// <summary>Takes back a merge or dissolution.</summary>
public sealed record RestoreNode(string? RequestId, [Text(200)] string? Reason);

/// <summary>
/// Brings back an organisation that was ended by mistake, with the people, nodes and posts that have not moved since. What
/// else its successor took over stays there.
/// </summary>
public sealed class NodeRestoring(
    HubDatabase database,
    TreeService tree,
    TreeQueries nodes,
    NodeArchive archive,
    ReturningPosts posts,
    IEnumerable<INodeEnds> features
) : IFeature
{
    private const string Cause = "restored";
    private const int MaxDays = 30;

    public Task<OrganisationAnswer> Restore(Actor actor, string id, RestoreNode request) =>
        tree.Run(actor, request.RequestId, TreeActions.Restore, $"restore {id}", async change =>
        {
            if (await archive.Open(actor, id) is not { Node: var node } || !Rights.IsOfficerOf(actor, node.Path))
            {
                return CommonRefusals.NotFound;
            }

            if (
                (TreeRules.AuthorizeNode(actor, node.Path) ?? (node.EndedAt is null ? TreeRefusals.Running : null)) is
                { } refusal
            )
            {
                return refusal;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            var end = await database.First<End>(
                $"""
                select seq, version, at, nullif(source, '') as successor from organisation_change
                where subject = {id} and kind = 'Node' and cause in ('merged', 'dissolved') order by seq desc limit 1
                """
            );
            return end is null || end.At.AddDays(MaxDays) < change.At ? TreeRefusals.RestoreLate
                : await Obstacle(actor, node, end) is { } obstacle ? obstacle
                : await BringBack(actor, node, end, reason, change);
        });

    /// <summary>The member has not moved since the node ended.</summary>
    private static Sql HasStayed(Sql member, End end) =>
        $"""
            not exists (select 1 from organisation_change later where later.subject = {member}
                and later.kind = 'Standing' and later.seq > {end.Seq}
                and (later.from_node <> later.to_node or later.to_node is null)
                and not exists (select 1 from roster_change c where c.id = later.source and c.state = 'Undone'))
            """;

    private async Task<Refusal?> Obstacle(Actor actor, NodeRow node, End end)
    {
        var (parent, successor) = (await nodes.One(node.Parent), await nodes.One(end.Successor));
        if (parent is null || (end.Successor is not null && successor is null))
        {
            return TreeRefusals.RestoreOrder;
        }

        return successor is not null && TreeRules.AuthorizeNode(actor, successor.Path) is { } refusal ? refusal
            : !RosterPath.MayStand(node.Kind, parent.Kind) ? TreeRefusals.Kind
            : TreeRules.Depth(node.Path) > TreeRules.MaxDepth ? TreeRefusals.Depth
            : await tree.IsNameTaken(parent.Id, node.Name, node.Id) ? TreeRefusals.NameTaken
            : null;
    }

    private async Task<Changes> BringBack(Actor actor, NodeRow node, End end, string reason, TreeEvent change)
    {
        var (people, children) = (await People(node.Id, end), await Children(node, end));
        var changes = TreeService
            .Touch(node.Id, node.Parent, end.Successor)
            .Must($"update node set dissolved_at = null where id = {node.Id} and dissolved_at is not null")
            .May(
                $"""
                update node set sector_parent = null where id = {node.Id}
                    and exists (select 1 from node sector where sector.id = node.sector_parent and sector.dissolved_at is not null)
                """
            )
            .Must(TreeService.Note(change, Cause, "", node.Parent!, $"id = {node.Id}"))
            .TouchDuties(node.Id)
            .Then(await MoveBack(node, children, change));
        foreach (var it in people)
        {
            changes
                .Write(
                    new StandingChange(
                        it.Member,
                        it.Version,
                        node.Id,
                        it.Category,
                        it.Relation,
                        change.At,
                        Cause,
                        node.Id,
                        change.Actor
                    ),
                    OfficeService.Leave(it.Member, it.Node, node.Id, change.At)
                )
                .May(StandingChange.Resume(it.Member, change.At));
        }

        foreach (var feature in features)
        {
            changes = changes.Then(await feature.Returns(node, end.Successor));
            if (changes.Refusal is not null)
            {
                return changes;
            }
        }

        Sql endedWithIt = $"""
            o.node = {node.Id} and o.ended_why = 'dissolved' and o.ended_at = {end.At} and {HasStayed($"o.member", end)}
                and not exists (select 1 from organisation_change later where later.subject = o.member
                    and later.kind = 'Standing' and later.seq > {end.Seq} and later.from_category <> later.to_category)
            """;
        return changes
            .Then(await posts.Resume(endedWithIt, change.At))
            .Then(
                new DecisionRecord(RemedyKind.Organisation, node.Id)
                {
                    Members = [.. people.Select(static it => it.Member)],
                }.Store(actor, reason, change.At)
            )
            .Answer(OrganisationAnswer.Text(node.Id, children.Count, people.Count));
    }

    private Task<IReadOnlyList<Standing>> People(string id, End end) =>
        database.Query<Standing>(
            $"""
            select m.id as member, m.version, m.node, m.category, m.relation from member m
            where m.node = {end.Successor ?? ""} and {HasStayed($"m.id", end)}
                and exists (select 1 from organisation_change c where c.subject = m.id and c.kind = 'Standing'
                    and c.from_node = {id} and c.source = {id} and c.at = {end.At})
            order by m.id
            """
        );

    /// <summary>Those that went to the successor with the merge, still stand there, and fit below the node.</summary>
    private async Task<List<TreeNode>> Children(NodeRow node, End end)
    {
        var ids = await database.Query<string>(
            $"""
            select n.id from node n where n.parent = {end.Successor ?? ""} and n.dissolved_at is null
                and {end.Version} = (select max(c.version) from organisation_change c
                    where c.subject = n.id and c.kind = 'Node' and c.cause = 'moved')
            order by n.id
            """
        );
        var children = new List<TreeNode>();
        foreach (var id in ids)
        {
            if (
                await nodes.One(id) is { } child
                && RosterPath.MayStand(child.Kind, node.Kind)
                && !TreeRules.IsWithin(node.Path, child.Path)
                && TreeRules.Depth(node.Path) + 1 + (await tree.Reach(child)).Deepest - TreeRules.Depth(child.Path)
                    <= TreeRules.MaxDepth
            )
            {
                children.Add(child);
            }
        }

        return children;
    }

    private async Task<Changes> MoveBack(NodeRow node, List<TreeNode> children, TreeEvent change)
    {
        var changes = new Changes();
        foreach (var child in children)
        {
            var path = $"{node.Path}{child.Id}/";
            changes.Then(TreeService.Set(child, change, "moved", node.Id, $"parent = {node.Id}, path = {path}"));
            tree.Follow(changes, child.Path, path);
        }

        // Those that had ended before kept their parent, but their paths went to the successor too.
        foreach (
            var (id, from) in await database.Query<(string, string)>(
                $"select id, path from node where parent = {node.Id} and path <> {node.Path} || id || '/'"
            )
        )
        {
            var path = $"{node.Path}{id}/";
            tree.Follow(changes.Must($"update node set path = {path} where id = {id}"), from, path);
        }

        return changes;
    }

    /// <summary>The change by which a node ended.</summary>
    [method: ExplicitConstructor]
    private sealed record End(long Seq, long Version, DateTimeOffset At, string? Successor);
}
