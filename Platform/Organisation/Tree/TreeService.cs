using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>What a change of the node carries with it.</summary>
/// <param name="Nodes">Running nodes of the subtree, the node included; <paramref name="Members"/>: members on their rosters.</param>
/// <param name="Own">Members on the node's own roster.</param>
/// <param name="Children">Running nodes directly below; <paramref name="SectorChildren"/>: those that hang on it by a sector's line.</param>
/// <param name="Deepest">Depth of the deepest running node of the subtree, counted from the root.</param>
[method: ExplicitConstructor]
public sealed record TreeReach(
    int Nodes,
    int Members,
    int Own,
    int Children,
    int SectorChildren,
    [property: JsonIgnore] int Deepest
)
{
    /// <summary>The posts that end if the node is merged or dissolved. A move ends none.</summary>
    public IReadOnlyList<PostHolder> Posts { get; init; } = [];
}

/// <summary>
/// Changes of the tree. Each raises the version of the whole tree, and is decided again where another change was
/// committed first. Statements are set-based: moving a large subtree takes as many as moving a leaf.
/// </summary>
public sealed class TreeService(
    CommandRunner commands,
    HubDatabase database,
    TreeQueries tree,
    NodePapers papers,
    IEnumerable<INodeEnds> features
) : IFeature
{
    internal const int MaxRegion = 30;

    /// <summary>Devices told at once of a change; a bigger one is seen at the next reading.</summary>
    private const int MaxTold = 200;

    /// <param name="then">What else is to happen to the new node in the same commit.</param>
    public Task<OrganisationAnswer> Found(
        Actor actor,
        FoundNode request,
        Func<string, TreeEvent, Task<Changes>>? then = null
    )
    {
        var (name, region) = (TreeRules.Name(request.Name), Texts.Optional(() => request.Region));
        var subject =
            $"found {request.Kind} {request.Parent} {request.SectorParent} {region} {request.Enterprise} {name}";
        return Run(actor, request.RequestId, TreeActions.Found, subject, async change =>
        {
            if (request.Kind is not { } kind)
            {
                return CommonRefusals.Invalid;
            }

            if (await tree.Seen(actor, request.Parent) is not { } parent)
            {
                return CommonRefusals.NotFound;
            }

            var (id, sector) = (Ids.New("b-"), request.SectorParent ?? "");
            var refusal = TreeRules.AuthorizeBelow(actor, parent.Path)
                ?? (
                    name.Length == 0 ? TreeRefusals.Name
                    : !TreeRules.InTree(kind) || region is null ? CommonRefusals.Invalid
                    : !RosterPath.MayStand(kind, parent.Kind) ? TreeRefusals.Kind
                    : TreeRules.Depth(parent.Path) + 1 > TreeRules.MaxDepth ? TreeRefusals.Depth
                    : sector.Length > 0 ? TreeRules.AuthorizeSector(actor, kind, await tree.One(sector))
                    : null
                )
                ?? (await IsNameTaken(parent.Id, name, "") ? TreeRefusals.NameTaken : null);
            if (refusal is not null)
            {
                return refusal;
            }

            var path = $"{parent.Path}{id}/";
            var founded = Touch(parent.Id)
                .Must(
                    $"""
                    insert into node (id, parent, sector_parent, kind, name, path, region, created_at)
                    values ({id}, {parent.Id}, nullif({sector}, ''), {kind}, {name}, {path}, nullif({region}, ''),
                        {change.At})
                    """
                )
                .Must(Note(change, "founded", request.Enterprise ?? "", parent.Id, $"id = {id}"))
                .Answer(OrganisationAnswer.Text(id, 1));
            return then is null ? founded : founded.Then(await then(id, change));
        });
    }

    public Task<OrganisationAnswer> Rename(Actor actor, string id, RenameNode request)
    {
        var name = TreeRules.Name(request.Name);
        return Run(actor, request.RequestId, TreeActions.Rename, $"rename {id} {name}", async change => await tree.Seen(
                actor,
                id
            )
                is not { } node
                ? CommonRefusals.NotFound
            : TreeRules.AuthorizeNode(actor, node.Path) is { } refusal ? refusal
            : name.Length == 0 ? TreeRefusals.Name
            : Edits.Merge(request, request with { Name = node.Name }, out var edit) is { } clash ? clash
            : name == node.Name || edit.Name == node.Name ? TreeRefusals.Same
            : node.Parent is not null && await IsNameTaken(node.Parent, name, id) ? TreeRefusals.NameTaken
            : Set(node, change, "renamed", "", $"name = {name}").Answer(OrganisationAnswer.Text(id)));
    }

    public Task<OrganisationAnswer> Move(Actor actor, string id, MoveNode request) =>
        RunWith(
            request.Paper,
            id,
            actor,
            request.RequestId,
            TreeActions.Move,
            $"move {id} {request.Parent}",
            async change =>
            {
                if (await tree.Seen(actor, id) is not { } node || await tree.One(request.Parent) is not { } parent)
                {
                    return CommonRefusals.NotFound;
                }

                var refusal = TreeRules.AuthorizeNode(actor, node.Path)
                    ?? TreeRules.AuthorizeBelow(actor, parent.Path)
                    ?? (
                        node.Parent is null ? TreeRefusals.Root
                        : node.Parent == parent.Id ? TreeRefusals.Same
                        : TreeRules.IsWithin(parent.Path, node.Path) ? TreeRefusals.Cycle
                        : !RosterPath.MayStand(node.Kind, parent.Kind) ? TreeRefusals.Kind
                        : null
                    );
                if (refusal is not null)
                {
                    return refusal;
                }

                var reach = await Reach(node);
                var path = $"{parent.Path}{id}/";
                return TreeRules.Depth(path) + reach.Deepest - TreeRules.Depth(node.Path) > TreeRules.MaxDepth
                        ? TreeRefusals.Depth
                    // Where the sector's line follows the parent, it must not lead back here either.
                    : node.SectorParent is null && await IsAboveBySector(id, parent.Id) ? TreeRefusals.Cycle
                    : await IsNameTaken(parent.Id, node.Name, id) ? TreeRefusals.NameTaken
                    : Follow(
                            Set(node, change, "moved", parent.Id, $"parent = {parent.Id}, path = {path}"),
                            node.Path,
                            path
                        )
                        .Then(Touch(parent.Id))
                        .Answer(OrganisationAnswer.Text(id, reach.Nodes, reach.Members));
            }
        );

    public Task<OrganisationAnswer> Merge(Actor actor, string id, MergeNode request) =>
        RunWith(request.Paper, id, actor, request.RequestId, TreeActions.Merge, $"merge {id} {request.Into}", change =>
            Fold(actor, id, request.Into, "merged", change)
        );

    public Task<OrganisationAnswer> Dissolve(Actor actor, string id, DissolveNode request) =>
        RunWith(
            request.Paper,
            id,
            actor,
            request.RequestId,
            TreeActions.Dissolve,
            $"dissolve {id} {request.To}",
            async change =>
                !string.IsNullOrEmpty(request.To) ? await Fold(actor, id, request.To, "dissolved", change)
                : await tree.Seen(actor, id) is not { } node ? CommonRefusals.NotFound
                : TreeRules.AuthorizeNode(actor, node.Path) is { } refusal ? refusal
                : node.Parent is null ? TreeRefusals.Root
                : await Reach(node) is not { Own: 0, Children: 0, SectorChildren: 0 } || await IsNeeded(id)
                    ? TreeRefusals.NotEmpty
                : await ValidateEnd(id) is { } obstacle ? obstacle
                : End(await NotifyOfEnd(Touch(id, node.Parent), id, change), id, "dissolved", "", change)
                    .Answer(OrganisationAnswer.Text(id, 1))
        );

    public Task<OrganisationAnswer> Sector(Actor actor, string id, SetSector request) =>
        Run(actor, request.RequestId, TreeActions.Sector, $"sector {id} {request.Sector}", async change =>
        {
            if (await tree.Seen(actor, id) is not { } node)
            {
                return CommonRefusals.NotFound;
            }

            var clash = Edits.Merge(request, request with { Sector = node.SectorParent }, out var edit);
            var sector = edit.Sector ?? "";
            return (TreeRules.AuthorizeNode(actor, node.Path) ?? clash) is { } refusal ? refusal
                : sector == (node.SectorParent ?? "") ? TreeRefusals.Same
                : sector.Length > 0 && TreeRules.AuthorizeSector(actor, node.Kind, await tree.One(sector)) is { } unfit
                    ? unfit
                : (sector.Length > 0 ? sector : node.Parent) is { } above && await IsAboveBySector(id, above)
                    ? TreeRefusals.Cycle
                : Set(node, change, "sector", sector, $"sector_parent = nullif({sector}, '')")
                    .Then(Touch(node.SectorParent, sector))
                    .Answer(OrganisationAnswer.Text(id));
        });

    public async Task<TreeReach> Reach(TreeNode node, CancellationToken cancellation = default) =>
        (
            await database.First<TreeReach>(
                $"""
                select count(*) as nodes,
                    (select count(*) from member m join node s on s.id = m.node where s.path >= {node.Path}
                    and s.path < {Paths.End(node.Path)}) as members,
                    (select count(*) from member m where m.node = {node.Id}) as own,
                    (select count(*) from node c where c.parent = {node.Id} and c.dissolved_at is null) as children,
                    (select count(*) from node c where c.sector_parent = {node.Id}
                        and c.dissolved_at is null) as sector_children,
                    coalesce(max(length(path) - length(replace(path, '/', ''))), 1) - 1 as deepest
                from node where path >= {node.Path} and path < {Paths.End(node.Path)} and dissolved_at is null
                """,
                cancellation
            )
        )!;

    /// <summary>
    /// Runs a change of the tree or of what hangs on it; the version of the whole tree is part of the commit.
    /// </summary>
    internal async Task<OrganisationAnswer> Run(
        Actor actor,
        string? request,
        string action,
        string subject,
        Func<TreeEvent, Task<Changes>> decide
    )
    {
        var (refusal, result) = await commands.RunFor(actor.Member, request, subject, async now =>
        {
            // Read before anything that is decided on: what changes after this reading shows in the version.
            var head = await database.First<long>($"select version from organisation_tree where id = 1");
            var decided = await decide(new TreeEvent(head + 1, actor.Member, now));
            return decided.Refusal is not null
                ? decided
                : new Changes()
                    .Must($"update organisation_tree set version = version + 1 where id = 1 and version = {head}")
                    .Then(decided)
                    .Audit(action, OrganisationAnswer.Parse(decided.Result).Id);
        });
        return refusal is null ? OrganisationAnswer.Parse(result) : new OrganisationAnswer(refusal, "", 0, 0, []);
    }

    /// <summary>Everybody and everything of one node goes to another, and the node ends.</summary>
    internal async Task<Changes> Fold(Actor actor, string id, string? to, string cause, TreeEvent change)
    {
        if (await tree.Seen(actor, id) is not { } node || await tree.One(to) is not { } into)
        {
            return CommonRefusals.NotFound;
        }

        var refusal = TreeRules.AuthorizeNode(actor, node.Path)
            ?? TreeRules.AuthorizeNode(actor, into.Path)
            ?? (
                id == into.Id ? TreeRefusals.Same
                : node.Parent is null ? TreeRefusals.Root
                : TreeRules.IsWithin(into.Path, node.Path) || await IsAboveBySector(id, into.Id) ? TreeRefusals.Cycle
                : null
            );
        if (refusal is not null)
        {
            return refusal;
        }

        var reach = await Reach(node);
        var kinds = await database.Query<string>(
            $"select distinct kind from node where parent = {id} and dissolved_at is null"
        );
        if (
            !TreeRules.Takes(into.Kind, node.Kind, reach)
            || kinds.Any(kind => !RosterPath.MayStand(Enum.Parse<NodeKind>(kind), into.Kind))
        )
        {
            return TreeRefusals.Target;
        }

        if (TreeRules.Depth(into.Path) + reach.Deepest - TreeRules.Depth(node.Path) > TreeRules.MaxDepth)
        {
            return TreeRefusals.Depth;
        }

        if (await SharesChildName(id, into.Id))
        {
            return TreeRefusals.NameTaken;
        }

        if (await ValidateEnd(id) is { } obstacle)
        {
            return obstacle;
        }

        var changes = Touch(id, node.Parent, into.Id)
            .May(Note(change, "moved", id, into.Id, $"parent = {id}"))
            .May(Note(change, "sector", id, into.Id, $"sector_parent = {id}"))
            .May(History(change, $"(parent = {id} or sector_parent = {id})"))
            .May(
                $"""
                update node
                set parent = case when parent = {id} then {into.Id} else parent end,
                    sector_parent = case when sector_parent = {id} then {into.Id} else sector_parent end,
                    changed_at = {Until(change)}
                where (parent = {id} or sector_parent = {id}) and dissolved_at is null
                """
            )
            // Guests with a card or a seat go along, unless they stand on the roster there.
            .May(
                $"""
                insert into membership (member, node, since, kind)
                select s.member, {into.Id}, {change.At}, s.kind from membership s join member m on m.id = s.member
                where s.node = {id} and s.kind in ('Card', 'Seat') and s.until is null
                    and m.node not in ({id}, {into.Id})
                    and not exists (select 1 from membership o where o.member = s.member and o.node = {into.Id}
                        and o.until is null)
                on conflict (member, node, since) do nothing
                """
            );
        Follow(changes, node.Path, into.Path);
        foreach (var feature in features)
        {
            feature.Merges(changes, id, into.Id, change);
        }

        changes.Write(new StandingSweep(id, into.Id, cause, id, change.Actor, change.At));
        return End(changes, id, cause, into.Id, change)
            .Answer(OrganisationAnswer.Text(into.Id, reach.Nodes - 1, reach.Own));
    }

    /// <summary>
    /// Begins a change: tells who has the page of one of these nodes open, and members whose standing changes.
    /// </summary>
    internal static Changes Touch(params IEnumerable<string?> ids)
    {
        var changes = new Changes();
        foreach (var id in ids.Where(static id => !string.IsNullOrEmpty(id)).Distinct().Take(MaxTold))
        {
            _ = id!.StartsWith("m-", StringComparison.Ordinal)
                ? changes.Push(id, "organisation", id)
                : changes.NotifyPage(id, "organisation", id).NotifyParticipation(id);
        }

        return changes;
    }

    /// <summary>As <see cref="Run"/>, for a change that a document approves.</summary>
    private Task<OrganisationAnswer> RunWith(
        NodePaper? paper,
        string id,
        Actor actor,
        string? request,
        string action,
        string subject,
        Func<TreeEvent, Task<Changes>> decide
    ) => Run(actor, request, action, subject, async change =>
        {
            var decided = await decide(change);
            return decided.Refusal is null ? decided.Then(papers.Note(id, paper, change)) : decided;
        });

    private async Task<Refusal?> ValidateEnd(string id) =>
        (await Task.WhenAll(features.Select(feature => feature.ValidateEnd(id)))).FirstOrDefault(static it =>
            it is not null
        );

    private async Task<Changes> NotifyOfEnd(Changes changes, string id, TreeEvent change) =>
        (await Task.WhenAll(features.Select(feature => feature.NotifyOfEnd(id, change)))).Aggregate(
            changes,
            static (all, own) => all.Then(own)
        );

    /// <summary>Ends a node on whose roster nobody stands any more, with what memberships are left.</summary>
    private Changes End(Changes changes, string id, string cause, string into, TreeEvent change)
    {
        changes
            .Must(Note(change, cause, into, "", $"id = {id}"))
            .May($"update membership set until = {change.At} where node = {id} and kind <> 'Home' and until is null");
        foreach (var feature in features)
        {
            feature.Ends(changes, id, change);
        }

        return changes.Must(
            $"""
            update node set dissolved_at = {change.At}
            where id = {id} and dissolved_at is null
                and not exists (select 1 from member m where m.node = {id})
                and not exists (select 1 from node c where (c.parent = {id} or c.sector_parent = {id})
                    and c.dissolved_at is null)
            """
        );
    }

    /// <summary>Changes a node, after noting the change and what the node was.</summary>
    internal static Changes Set(TreeNode node, TreeEvent change, string cause, string to, Sql set) =>
        Touch(node.Id, node.Parent)
            .Must(Note(change, cause, "", to, $"id = {node.Id}"))
            .Must(History(change, $"id = {node.Id}"))
            .Must($"update node set {set}, changed_at = {Until(change)} where id = {node.Id} and dissolved_at is null");

    /// <summary>The paths of everything below follow.</summary>
    internal Changes Follow(Changes changes, string from, string to)
    {
        changes.May(
            $"update node set path = {to} || substr(path, length({from}) + 1) where path > {from} and path < {Paths.End(from)}"
        );
        foreach (var feature in features)
        {
            feature.Moves(changes, from, to);
        }

        return changes;
    }

    /// <param name="source">What it came of: the other node of a merge, an enterprise.</param>
    internal static Sql Note(TreeEvent change, string cause, string source, string to, Sql which) =>
        $"""
            insert into organisation_change (at, kind, subject, version, cause, source, actor, from_node, to_node)
            select {change.At}, 'Node', id, {change.Version}, {cause}, {source}, {change.Actor},
                case {cause} when 'sector' then sector_parent when 'founded' then null else parent end, nullif({to}, '')
            from node where {which} and dissolved_at is null order by id
            """;

    private static Sql History(TreeEvent change, Sql which) =>
        $"""
            insert into node_history (node, since, until, parent, sector_parent, kind, name, version)
            select id, case when changed_at > created_at then changed_at else created_at end, {Until(change)},
                parent, sector_parent, kind, name, {change.Version}
            from node where {which} and dissolved_at is null
            """;

    // A clock that was set back makes an empty interval, never one that ends before it begins.
    private static Sql Until(TreeEvent change) =>
        $"""
            case when {change.At} >= changed_at and {change.At} >= created_at then {change.At} when changed_at > created_at then changed_at else created_at end
            """;

    internal async Task<bool> IsNeeded(string id)
    {
        foreach (var feature in features)
        {
            if (await feature.Needs(id))
            {
                return true;
            }
        }

        return false;
    }

    internal async Task<bool> IsNameTaken(string parent, string name, string except) =>
        await database.First<string>(
            $"select id from node where parent = {parent} and name = {name} and id <> {except} and dissolved_at is null limit 1"
        )
            is not null;

    private async Task<bool> SharesChildName(string node, string other) =>
        await database.First<string>(
            $"""
            select a.id from node a join node b on b.name = a.name
            where a.parent = {node} and b.parent = {other} and a.id <> {other} and b.id <> {node}
                and a.dissolved_at is null and b.dissolved_at is null limit 1
            """
        )
            is not null;

    /// <summary>
    /// Whether the sector's line upwards from the second node, itself included, leads over the first.
    /// </summary>
    private async Task<bool> IsAboveBySector(string id, string below) =>
        (await tree.SectorLine(below)).Any(step => step.Id == id);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class TreeActions
{
    public const string Dissolve = "tree.dissolve";
    public const string Export = "tree.export";
    public const string Found = "tree.found";
    public const string Kind = "tree.kind";
    public const string Merge = "tree.merge";
    public const string Move = "tree.move";
    public const string Paper = "tree.paper";
    public const string Rename = "tree.rename";
    public const string Restore = "tree.restore";
    public const string Sector = "tree.sector";
}
