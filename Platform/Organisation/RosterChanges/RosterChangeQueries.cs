using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>A change of the roster, for those who keep it and for the person whom it concerns.</summary>
/// <param name="Was">Empty for no value. Of a <c>place</c> it is the organisation's name, as is <paramref name="Wanted"/>.</param>
/// <param name="Wanted">Of a category, a relation or an ending, the stored name, such as <c>Deceased</c>.</param>
/// <param name="Into">The name on the record that a merge keeps.</param>
/// <param name="By">Empty for the command line.</param>
/// <param name="SettledBy">Who confirmed, declined, withdrew or undid it last.</param>
/// <param name="Confirmers">The names of those who can confirm it while it waits.</param>
public sealed record RosterChangeView(
    string Id,
    RosterChangeKind Kind,
    RosterChangeState State,
    string Member,
    [property: NameOf("Member", At = "Path", KeepsId = true)] string Name,
    string NodeName,
    [property: JsonIgnore] string Path,
    string Was,
    string Wanted,
    string Reason,
    DateOnly? Day,
    string? Into,
    bool IsImported,
    string By,
    DateTimeOffset At,
    string? SettledBy,
    DateTimeOffset ChangedAt,
    string? Answer,
    string[] Confirmers,
    bool MayDecide,
    bool MayUndo
)
{
    /// <summary>A <c>place</c> that corrects the branch.</summary>
    public bool? IsBranch { get; init; }

    /// <summary>While it waits: the other branch has somebody of the same name.</summary>
    public bool? HasNamesake { get; init; }

    /// <summary>Of one that was undone: who had confirmed it.</summary>
    public string? ConfirmedBy { get; init; }
}

/// <summary>Somebody whose membership here has ended.</summary>
/// <param name="Change">Absent where they left by a transfer.</param>
[method: ExplicitConstructor]
public sealed record FormerMember(
    string Member,
    [property: NameOf("Member", At = "Path", Also = ["Reason"], KeepsId = true)] string Name,
    string NodeName,
    [property: JsonIgnore] string Path,
    EndReason Why,
    DateOnly? Day,
    DateTimeOffset At,
    string? Reason,
    string? Change
)
{
    /// <summary>Only the level above can bring them back.</summary>
    public bool? IsForAbove { get; init; }

    [JsonIgnore]
    public NodeKind Kind { get; init; }

    /// <summary>Who ended the membership without anybody's confirmation.</summary>
    [JsonIgnore]
    public string? EndedAloneBy { get; init; }

    public bool NeedsAbove(Actor reader) =>
        EndedAloneBy != reader.Member && DataRights.AuthorizeStanding(reader, Kind, Path) is not null;
}

/// <summary>Reads the changes of the roster, and shows those that wait under 待办.</summary>
public sealed class RosterChangeQueries(HubDatabase database, RosterEntries entries, BranchCorrections branches)
    : IFeature,
        IApprovals
{
    /// <summary>A page of a subtree's changes, the latest first. What an import changed stands with the import.</summary>
    public Task<RosterChangeView[]> Below(Actor actor, string path, string? member, int offset) =>
        Read(
            actor,
            $"""
            (node in ({Subtree(path)}) or id in ({ArrivalsIn(path)}))
                and {(member is null ? (Sql)$"(parent is null or kind = 'Remove')" : Concerns(member))}
            order by changed_at desc, id limit {Paging.Default} offset {offset}
            """
        );

    public Task<RosterChangeView[]> Own(Actor actor) =>
        Read(actor, $"{Concerns(actor.Member)} order by changed_at desc, id limit {Paging.Max}");

    /// <summary>What waits for the officer's confirmation, the oldest first.</summary>
    public async Task<RosterChangeView[]> Waiting(Actor actor) =>
        [.. (await OpenAt(actor)).Select(static it => it.View).Where(static it => it.MayDecide)];

    /// <summary>A page of those who have left the subtree, also for another part of the hub, the latest first. Wrong records are not among them.</summary>
    public Task<IReadOnlyList<FormerMember>> Former(string path, int offset, CancellationToken cancellation) =>
        database.Query<FormerMember>(
            $"""
            select * from (
            select m.id as member, m.name, n.name as node_name, n.path,
                coalesce(c.wanted, {EndReason.TransferredOut}) as why, c.day, o.at, c.reason, c.id as change, n.kind,
                case when c.needs = 'Nobody' then c.made_by end as ended_alone_by
            from member m
                join organisation_change o on o.subject = m.id and o.kind = 'Standing' and o.version = m.version
                left join roster_change c on c.id = o.source
                join node n on n.id = coalesce(c.node, o.from_node)
            where m.node = {OutsideFounded.Node} and (c.id is null or c.kind = 'End')
                and n.path >= {path} and n.path < {Paths.End(path)}
            union all
            select m.id, m.name, n.name, n.path, {EndReason.TransferredOut}, null, c.at, null, null, n.kind, null
            from node n cross join membership s cross join organisation_change c join member m on m.id = c.subject
            where n.path >= {path} and n.path < {Paths.End(
                path
            )} and s.node = n.id and s.kind = 'Home' and s.until is not null
                and c.subject = s.member and c.from_node = s.node and c.at = s.until and {StandingChange.IsTransfer}
                and c.to_node <> {OutsideFounded.Node}
                and not exists (select 1 from membership later join node here on here.id = later.node
                    where later.member = s.member and later.kind = 'Home' and later.since >= s.until
                        and here.path >= {path} and here.path < {Paths.End(path)})) gone
            order by at desc, member limit {Paging.Default} offset {offset}
            """,
            cancellation
        );

    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await OpenAt(officer)).Select(static it => new OpenRequest(
            it.Approval,
            new WorkItem(WorkItemKind.Roster, it.View.Id, null, it.View.At, null)
            {
                Name = new WorkItemName(it.View.Name, it.View.Member),
            }
        ));

    internal static Sql Concerns(string member) => $"(member = {member} or other = {member})";

    private static Sql ArrivalsIn(string path) =>
        $"select id from roster_change where kind = 'Place' and reason <> '' and state = 'Done' and wanted in ({Subtree(path)})";

    /// <summary>The nearest level above two branches may be far above both.</summary>
    private static Sql MovesBelow(string[] nodes) =>
        $"""
            kind = 'Place' and exists (select 1 from node n join node above on above.id in {nodes}
                where n.id = roster_change.node and substr(n.path, 1, length(above.path)) = above.path)
            """;

    private static Sql Subtree(string path) => $"select id from node where path >= {path} and path < {Paths.End(path)}";

    /// <summary>An officer consents to a change of their own record on their own page, as any member does.</summary>
    private async Task<(RosterChangeView View, Approval Approval)[]> OpenAt(Actor actor)
    {
        string[] nodes =
        [
            .. actor.Offices.Where(static it => Rights.CommitteeRoles.Contains(it.Role)).Select(static it => it.Node),
        ];
        if (nodes is [])
        {
            return [];
        }

        Sql near = $"node in ({OfficerScope.Near(nodes)}) or ({MovesBelow(nodes)})";
        return await WithApprovals(
            actor,
            $"state = 'Waiting' and member <> {actor.Member} and ({near}) order by at, id limit {Paging.Max}"
        );
    }

    private async Task<RosterChangeView[]> Read(Actor actor, Sql which) =>
        Array.ConvertAll(await WithApprovals(actor, which), static it => it.View);

    private async Task<(RosterChangeView View, Approval Approval)[]> WithApprovals(Actor actor, Sql which)
    {
        var changes = await database.Query<RosterChange>($"select * from roster_change where {which}");
        if (changes.Count == 0)
        {
            return [];
        }

        var people = await entries.Get(
            changes
                .SelectMany(static it => new[] { it.Member, it.Other, it.MadeBy, it.DecidedBy, it.UndoneBy })
                .OfType<string>()
        );
        string[] places =
        [
            .. changes.Select(static it => it.Node),
            .. changes
                .Where(static it => it.Kind == RosterChangeKind.Place)
                .SelectMany(static it => new[] { it.Was, it.Wanted }),
            .. people.Values.Select(static it => it.Person.Node),
        ];
        var nodes = (
            await database.Query<NodeRow>(
                $"""
                select id, parent, kind, name, path from node
                where id in (select id from node where id in {places} union select parent from node where id in {places})
                """
            )
        ).ToDictionary(static it => it.Id);
        var officers = new Dictionary<string, Actor[]>();
        foreach (var path in changes.Where(IsWaiting).Select(it => people[it.Member].Path).Distinct())
        {
            officers[path] = await entries.OfficersOver(path);
        }

        var namesakes = new HashSet<string>();
        foreach (var change in changes.Where(static it => it.IsBranchCorrection && IsWaiting(it)))
        {
            if (await branches.ShowsNamesake(actor, people[change.Member], nodes[change.Wanted]))
            {
                namesakes.Add(change.Id);
            }
        }

        return [.. changes.Select(ViewOf)];

        string InFull(NodeRow place) =>
            place.Kind == NodeKind.Group ? BranchOfGroup.PlaceName(nodes[place.Parent!].Name, place.Name) : place.Name;

        string PlaceName(RosterChange change, NodeRow place) => change.IsBranchCorrection ? InFull(place) : place.Name;

        (RosterChangeView, Approval) ViewOf(RosterChange it)
        {
            var entry = people[it.Member];
            var home = nodes[entry.HasLeft ? it.Node : entry.Person.Node];
            var over = IsWaiting(it) ? officers[entry.Path] : [];
            var target = it.IsBranchCorrection ? nodes[it.Wanted] : null;
            var approval = RosterChangeRules.ApprovalOf(it, entry, over, target);
            var confirmers = it
                .People.Select(id => people[id])
                .Where(static person => person.IsInUse)
                .Select(static person => person.Person)
                .UnionBy(over, static person => person.Member)
                .Where(approval.Admits);
            var view = new RosterChangeView(
                it.Id,
                it.Kind,
                it.State,
                it.Member,
                entry.Person.Name,
                InFull(nodes[it.Node]),
                home.Path,
                it.Kind == RosterChangeKind.Place ? PlaceName(it, nodes[it.Was]) : it.Was,
                it.Kind == RosterChangeKind.Place ? PlaceName(it, nodes[it.Wanted]) : it.Wanted,
                it.Reason,
                it.Day,
                NameOf(it.Other),
                ImportRecord.IsImport(it.Parent),
                NameOf(it.MadeBy) ?? "",
                it.At,
                NameOf(it.UndoneBy ?? it.DecidedBy),
                it.ChangedAt,
                it.Answer,
                [.. confirmers.Select(static person => person.Name)],
                approval.Admits(actor),
                RosterDecisions.AuthorizeUndo(actor, it, entry, home) is null
            )
            {
                IsBranch = it.IsBranchCorrection ? true : null,
                HasNamesake = namesakes.Contains(it.Id) ? true : null,
                ConfirmedBy = it.UndoneBy is null ? null : NameOf(it.DecidedBy),
            };
            return (view, approval);
        }

        string? NameOf(string? member) => people.GetValueOrDefault(member ?? "")?.Person.Name;

        static bool IsWaiting(RosterChange it) => it.State == RosterChangeState.Waiting;
    }
}
