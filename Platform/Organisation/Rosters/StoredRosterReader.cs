using System.Data.Common;

namespace Platform.Organisation;

/// <summary>
/// Reads what a roster can collide with. Throws <see cref="System.Data.Common.DbException"/> while the database is
/// away.
/// </summary>
public sealed class StoredRosterReader(HubDatabase database, TimeProvider time) : IFeature
{
    /// <summary>
    /// The whole book at one moment: some 500 bytes a member, so 260,000 members take 130 MB while a file is checked.
    /// </summary>
    public async Task<StoredRoster> ReadAsync(CancellationToken cancellation = default)
    {
        using var lease = await database.ReadAsync(cancellation);
        await using var snapshot = await database.SnapshotAsync(lease.Connection, cancellation);
        var head = (await snapshot.Query<long>($"select version from organisation_tree where id = 1"))[0];
        // What members founded themselves, and who has left, stands outside the tree that a roster describes.
        var nodes = await snapshot.Query<NodeRow>(
            $"""
            select id, parent, kind, name, path from node
            where dissolved_at is null and kind not in ('Virtual', 'LifeGroup') and id <> 'x-outside' order by path
            """
        );
        var secretaries = await snapshot.Query<string>(
            $"select distinct node from office where role = 'Secretary' and ended_at is null"
        );
        var granting = await snapshot.Query<string>(
            $"""
            select node from vote_policy p
            where allowed = 1 and until > {time.GetUtcNow()} and version = (select max(l.version) from vote_policy l
                where l.node = p.node)
            """
        );
        var lines = await snapshot.Query<LineRow>(
            $"""
            select id, region, sector_parent as sector from node where (region is not null or sector_parent is not null)
                and dissolved_at is null
            """
        );
        var declared = (
            await snapshot.Query<DeclaredRow>(
                $"""
                select d.enterprise, d.name, d.category from enterprise_member d
                    join enterprise e on e.id = d.enterprise
                where d.ended_at is null and e.state = 'Active'
                """
            )
        ).ToLookup(static row => row.Enterprise, static row => new RosterDeclared(row.Name, row.Category));
        var enterprises = await snapshot.Query<EnterpriseRow>(
            $"select id, name, region, industry, staff, node, cover, kind, large from enterprise where state = 'Active' order by id"
        );

        var people = await PeopleAsync(snapshot);
        return new StoredRoster(
            nodes,
            people.Select(static it => it.Number).ToHashSet(),
            people,
            secretaries.ToHashSet()
        )
        {
            Tree = head,
            EarlierHomes = await snapshot.Query<EarlierHome>(EarlierHomes),
            Merged = await snapshot.Query<MergedNode>(Merged),
            PastPosts = await PostsAsync(snapshot, $"past_post"),
            UndatedPosts = await PostsAsync(
                snapshot,
                $"office where ended_at is null and until is null and began_on is null and election is null"
            ),
            Granting = granting.ToHashSet(StringComparer.Ordinal),
            Enterprises =
            [
                .. enterprises.Select(e => new RosterEnterprise(
                    e.Id,
                    e.Name,
                    e.Region,
                    e.Industry,
                    e.Staff,
                    e.Node,
                    e.Cover,
                    [.. declared[e.Id]],
                    e.Kind,
                    e.Large
                )),
            ],
            Lines = lines.ToDictionary(static line => line.Id, static line => (line.Region, line.Sector)),
        };
    }

    // A record that was removed as a mistake may be entered again. The files of a leaver follow their branch into a merge.
    private static Sql EarlierHomes =>
        $"""
            with gone as (
                select member, node, decided_at, case when kind = 'End' then wanted else kind end as why
                from roster_change where kind in ('End', 'Merge', 'Remove') and state = 'Done')
            select gone.member, n.path, gone.decided_at as until, gone.why from gone join node n on n.id = gone.node
            where gone.why <> 'Remove'
            union all
            select s.member, n.path, s.until, gone.why from membership s join node n on n.id = s.node
            left join gone on gone.member = s.member
            where s.kind = 'Home' and s.until is not null and coalesce(gone.why, '') <> 'Remove'
            union all
            select s.member, n.path, s.until, {EarlierHome.BeforeHub} from past_stay s join node n on n.id = s.node
                where {RosterAsItWas.IsReal($"s.member")}
            """;

    private static Sql Merged =>
        $"""
            select n.parent, n.name, n.path, heir.name as successor_name
            from node n join organisation_change c on c.subject = n.id join node heir on heir.id = c.source
            where n.dissolved_at is not null and n.kind <> 'Group' and {NodeArchive.HandsOver}
            union
            select h.parent, h.name, n.path, n.name from node_history h join node n on n.id = h.node
            where n.dissolved_at is null and n.kind <> 'Group' and h.parent is not null and h.name <> n.name
            """;

    private static async Task<HashSet<RosterOffice>> PostsAsync(DbTransaction snapshot, Sql rows) =>
        [
            .. (
                await snapshot.Query<(string Member, Role Role, string Node)>($"select member, role, node from {rows}")
            ).Select(static it => new RosterOffice(it.Member, it.Role, it.Node)),
        ];

    private static async Task<List<RosterPerson>> PeopleAsync(DbTransaction snapshot)
    {
        var offices = (
            await snapshot.Query<(string Member, Role Role, string Node, string Path)>(
                $"select o.member, o.role, o.node, n.path from office o join node n on n.id = o.node where o.ended_at is null"
            )
        ).ToLookup(static it => it.Member, static it => new Office(it.Role, it.Node, it.Path));
        var paths = (await snapshot.Query<(string Id, string Path)>($"select id, path from node")).ToDictionary();
        var kept = await KeptRows.ReadAsync(snapshot);
        var inUse = (
            await snapshot.Query<string>($"select m.id from member m where {SignedIn.Ever($"m.id")}")
        ).ToHashSet();
        var calendar = new HubCalendar();
        var people = await snapshot.Query<PersonRow>(
            $"select id, number, name, category, relation, phone, node, joined_on, staff_number, department, arrived_on, confirmed_on, version, created_at from member"
        );
        return
        [
            .. people.Select(it => new RosterPerson(
                new Actor(it.Id, it.Name, it.Category, it.Relation, it.Node, paths[it.Node], [.. offices[it.Id]]),
                it.Number,
                it.Phone,
                it.JoinedOn
            )
            {
                StaffNumber = it.StaffNumber,
                Department = it.Department,
                Arrived = it.ArrivedOn,
                Confirmed = it.ConfirmedOn,
                Kept = kept.GetValueOrDefault(it.Id, []),
                Version = it.Version,
                IsInUse = inUse.Contains(it.Id),
                EnteredOn = calendar.DateOf(it.CreatedAt),
            }),
        ];
    }

    [method: ExplicitConstructor]
    private sealed record PersonRow(
        string Id,
        string Number,
        string Name,
        Category Category,
        Relation Relation,
        string? Phone,
        string Node,
        DateOnly? JoinedOn,
        string? StaffNumber,
        string? Department,
        DateOnly? ArrivedOn,
        DateOnly? ConfirmedOn,
        long Version,
        DateTimeOffset CreatedAt
    );

    [method: ExplicitConstructor]
    private sealed record LineRow(string Id, string? Region, string? Sector);

    [method: ExplicitConstructor]
    private sealed record DeclaredRow(string Enterprise, string Name, Category Category);

    [method: ExplicitConstructor]
    private sealed record EnterpriseRow(
        string Id,
        string Name,
        string Region,
        string Industry,
        int Staff,
        string Node,
        UnitCover Cover,
        UnitKind Kind,
        bool Large
    );
}
