namespace Platform.Organisation;

/// <summary>Reads people and nodes for decisions. Throws where the database is away.</summary>
public interface IOrganisationStore
{
    /// <summary>The member with category, relation, node and running offices; null where there is none.</summary>
    Task<Actor?> Actor(string member, CancellationToken cancellation);

    /// <summary>The same of several members in one read, by id; who is not there is left out.</summary>
    Task<IReadOnlyDictionary<string, Actor>> Actors(
        IReadOnlyCollection<string> members,
        CancellationToken cancellation
    );

    /// <summary>The standing to decide a change on; null where there is no such member.</summary>
    Task<Standing?> Standing(string member, CancellationToken cancellation);

    /// <summary>The node; null where there is none or it is dissolved.</summary>
    Task<NodeRow?> Node(string node, CancellationToken cancellation);
}

/// <summary>
/// A node of the tree. <paramref name="Path"/> runs from the root: <c>/b-1/b-7/</c>; a node's subtree is a prefix.
/// </summary>
public sealed record NodeRow(string Id, string? Parent, NodeKind Kind, string Name, string Path)
{
    /// <summary>When it was merged or dissolved. Only <see cref="NodeArchive"/> gives out such a node.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The node itself, or the branch of a 党小组.</summary>
    public HomeBranch Branch() => HomeBranch.From(Id, Path, Kind == NodeKind.Group);
}

/// <summary>
/// People and nodes for decisions. Throws <see cref="System.Data.Common.DbException"/> while the database is away.
/// </summary>
public sealed class OrganisationStore(HubDatabase database, TimeProvider time) : IOrganisationStore, IFeature
{
    public async Task<Actor?> Actor(string member, CancellationToken cancellation) =>
        (await Actors([member], cancellation)).GetValueOrDefault(member);

    public async Task<IReadOnlyDictionary<string, Actor>> Actors(
        IReadOnlyCollection<string> members,
        CancellationToken cancellation
    )
    {
        var (ids, now) = (members.ToArray(), time.GetUtcNow());
        // Nearly every request comes through here, and most members have neither an office nor a second membership.
        var rows = await database.Query<ActorRow>(
            $"""
            select m.id, m.name, m.category, m.relation, m.node, n.path, n.kind,
                case when exists (select 1 from office o where o.member = m.id) then 1 else 0 end as has_offices,
                case when exists (select 1 from membership s where s.member = m.id and s.kind <> 'Home'
                    and s.until is null) then 1 else 0 end as has_memberships,
                case when {IdentityLock.AwaitsConfirmation($"m.id")} then 1 else 0 end as awaits_confirmation
            from member m join node n on n.id = m.node where m.id in {ids}
            """,
            cancellation
        );
        string[] officers = [.. rows.Where(static row => row.HasOffices).Select(static row => row.Id)];
        string[] guests = [.. rows.Where(static row => row.HasMemberships).Select(static row => row.Id)];
        var offices = (
            officers is []
                ? []
                : await database.Query<OfficeRow>(
                    $"""
                    select o.member, o.role, o.node, n.path, o.until,
                        case when o.named_by = s.member or (o.role = 'Deputy' and s.member is null) then 1
                            else 0 end as stands_in, g.path as centre_of,
                        case when {LeaverRows.IsPaused($"o.member")} then 1 else 0 end as is_paused
                    from office o join node n on n.id = o.node
                    left join office s on s.node = o.node and s.role = 'Secretary' and s.ended_at is null
                        and (s.until is null or s.until > {now})
                    left join grid_centre c on c.unit = o.node and o.role = 'Secretary'
                    left join node g on g.id = c.grid and (g.id = n.sector_parent
                        or g.path = substr(n.path, 1, length(g.path)))
                    where o.member in {officers} and o.since <= {now} and (o.until is null or o.until > {now})
                        and n.dissolved_at is null
                    order by n.path, o.role
                    """,
                    cancellation
                )
        ).ToLookup(static o => o.Member, StringComparer.Ordinal);
        var memberships = (
            guests is []
                ? []
                : await database.Query<MembershipRow>(
                    $"""
                    select s.member, s.kind, s.node, n.path,
                        case when v.state = 'Active' and v.member_summons = 1 then 1 else 0 end as may_summon,
                        case when v.state = 'Suspended' then 1 else 0 end as suspended,
                        case when s.kind = 'Virtual' and exists (
                            select 1 from signed_text t
                            where t.effective_at <= {now}
                                and not exists (select 1 from signed_text x where x.document = t.document
                                    and x.version > t.version and x.effective_at <= {now})
                                and (t.document = 'virtual-rules' or exists (
                                    select 1 from office o
                                    where o.node = s.node and o.member = s.member and o.role = 'Secretary'
                                        and (o.until is null or o.until > {now})))
                                and not exists (
                                    select 1 from signature g where g.member = s.member and g.document = t.document
                                        and g.version = t.version))
                            then 1 else 0 end as must_sign
                    from membership s join node n on n.id = s.node left join virtual_branch v on v.node = s.node
                    where s.member in {guests} and s.kind <> 'Home' and s.until is null and n.dissolved_at is null
                    order by n.path
                    """,
                    cancellation
                )
        ).ToLookup(static m => m.Member, StringComparer.Ordinal);
        var actors = rows.ToDictionary(
            static row => row.Id,
            row => new Actor(
                row.Id,
                row.Name,
                row.Category,
                row.Relation,
                row.Node,
                row.Path,
                [.. offices[row.Id].Select(static o => o.Office)]
            )
            {
                Memberships = [.. memberships[row.Id].Select(static m => m.Membership)],
                AwaitsConfirmation = row.AwaitsConfirmation,
                IsInGroup = row.Kind == NodeKind.Group,
                IsPaused = offices[row.Id].Any(static o => o.IsPaused && !OutsideTree.IsOutside(o.Path)),
            },
            StringComparer.Ordinal
        );
        foreach (var id in officers.Where(it => Rights.KeepsRoot(actors[it])))
        {
            actors[id] = actors[id] with { Colleagues = await Colleagues(actors[id], now, cancellation) };
        }

        return actors;
    }

    private async Task<Actor[]> Colleagues(Actor officer, DateTimeOffset now, CancellationToken cancellation)
    {
        string[] nodes =
        [
            .. NodePaths.Upwards(officer.Path),
            .. officer.Offices.Where(static it => Rights.IsRoot(it.Path)).Select(static it => it.Node),
        ];
        var posts = await database.Query<(string Member, string Name, Role Role, string Node, string Path)>(
            $"""
            select o.member, m.name, o.role, o.node, n.path from office o join node n on n.id = o.node join member m on m.id = o.member
            where o.node in {nodes} and o.ended_at is null and (o.until is null or o.until > {now})
                and o.member <> {officer.Member} and not {LeaverRows.IsPaused($"o.member")}
            """,
            cancellation
        );
        return
        [
            .. from post in posts
            group new Office(post.Role, post.Node, post.Path) by (post.Member, post.Name) into held
            select new Actor(
                held.Key.Member,
                held.Key.Name,
                Category.Full,
                Relation.Registered,
                officer.Node,
                officer.Path,
                [.. held]
            ),
        ];
    }

    public Task<Standing?> Standing(string member, CancellationToken cancellation) =>
        database.First<Standing>(
            $"select id as member, version, node, category, relation from member where id = {member}",
            cancellation
        );

    public Task<NodeRow?> Node(string node, CancellationToken cancellation) =>
        database.First<NodeRow>(
            $"select id, parent, kind, name, path from node where id = {node} and dissolved_at is null",
            cancellation
        );

    [method: ExplicitConstructor]
    private sealed record ActorRow(
        string Id,
        string Name,
        Category Category,
        Relation Relation,
        string Node,
        string Path,
        NodeKind Kind,
        bool HasOffices,
        bool HasMemberships,
        bool AwaitsConfirmation
    );

    [method: ExplicitConstructor]
    private sealed record OfficeRow(
        string Member,
        Role Role,
        string Node,
        string Path,
        DateTimeOffset? Until,
        bool StandsIn,
        string? CentreOf,
        bool IsPaused
    )
    {
        public Office Office =>
            new(Role, Node, Path)
            {
                Until = Until,
                StandsIn = StandsIn,
                CentreOf = CentreOf,
            };
    }

    [method: ExplicitConstructor]
    private sealed record MembershipRow(
        string Member,
        MembershipKind Kind,
        string Node,
        string Path,
        bool MaySummon,
        bool Suspended,
        bool MustSign
    )
    {
        public Membership Membership =>
            new(Kind, Node, Path)
            {
                Terms =
                    (MaySummon ? MembershipTerms.MaySummon : 0)
                    | (Suspended ? MembershipTerms.Suspended : 0)
                    | (MustSign ? MembershipTerms.MustSign : 0),
            };
    }
}
