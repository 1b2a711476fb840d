namespace Modules.Services;

/// <summary>
/// Reads the directory. What a committee lists serves everybody who is attached to it, on either line.
/// </summary>
internal sealed class AgencyDirectory(HubDatabase database, Pools pools) : IFeature
{
    /// <summary>The nodes of the tree on whose committee the person sits.</summary>
    public static string[] KeptBy(Actor officer) =>
        [
            .. officer
                .TrustedOffices.Where(static it => Rights.CommitteeRoles.Contains(it.Role) && IsInTree(it.Path))
                .Select(static it => it.Node)
                .Distinct(),
        ];

    public async Task<AgenciesView> For(Actor actor, CancellationToken cancellation = default)
    {
        var keeps = await database.Query<AgencyUnit>(
            $"select id, name from node where id in {KeptBy(actor)} order by path",
            cancellation
        );
        var attached = new List<(string To, AgencyUnit Unit)>();
        foreach (var unit in keeps)
        {
            attached.AddRange(
                (await database.Query<string>(NodeLines.Get([unit.Id]), cancellation))
                    .Where(it => it != unit.Id)
                    .Select(it => (it, unit))
            );
        }

        // Whoever belongs nowhere in the tree is served by its root.
        var agencies = await Read(
            $"(a.node in ({NodeLines.Get(actor)}) or ({IsInTree(actor.Path)} = 0 and n.parent is null))",
            KeptBy(actor),
            cancellation
        );
        return new AgenciesView(
            [
                .. agencies
                    .Select(it =>
                        it.Kind == AgencyKind.Unit
                            ? it with
                            {
                                Units = [.. attached.Where(one => one.To == it.Node).Select(static one => one.Unit)],
                            }
                            : it
                    )
                    .Where(static it => it.Kind != AgencyKind.Unit || it.MayKeep || it.Units.Length > 0),
            ],
            [.. keeps]
        );
    }

    /// <summary>Those that can be given a part of a request that was filed at the node.</summary>
    public Task<AgencyView[]> Serving(string node, CancellationToken cancellation = default) =>
        Read($"a.node in ({NodeLines.Get([node])}) and a.kind <> {AgencyKind.Unit}", [], cancellation);

    internal static string[] Lines(string stored) => stored.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static bool IsInTree(string path) => path.StartsWith("/b-", StringComparison.Ordinal);

    private async Task<AgencyView[]> Read(Sql which, string[] kept, CancellationToken cancellation)
    {
        var agencies = await database.Query<AgencyRow>(
            $"""
            select a.id, a.node, n.name as node_name, a.kind, a.name from agency a join node n on n.id = a.node
            where a.removed_at is null and {which} order by length(n.path) desc, a.node, a.position, a.id
            """,
            cancellation
        );
        string[] ids = [.. agencies.Select(static it => it.Id)];
        var services = (
            await database.Query<ServiceRow>(
                $"""
                select s.id, s.agency, s.name, s.papers, s.usual_days, s.partners, {pools.People($"0")} as people
                from agency_service s
                where s.agency in {ids} and s.removed_at is null order by s.created_at, s.id
                """,
                cancellation
            )
        ).ToLookup(static it => it.Agency);
        var contacts = (
            await database.Query<ContactRow>(
                $"""
                select id, agency, name, phone, linked_at, {AgencyLinks.Until} as link_until from agency_contact where agency in {ids}
                    order by created_at, id
                """,
                cancellation
            )
        ).ToLookup(static it => it.Agency);
        return
        [
            .. agencies.Select(agency => new AgencyView(
                agency.Id,
                agency.Node,
                agency.NodeName,
                agency.Kind,
                agency.Name,
                kept.Contains(agency.Node),
                [],
                [
                    .. services[agency.Id]
                        .Select(it => new OfferedService(
                            it.Id,
                            it.Name,
                            Lines(it.Papers),
                            it.UsualDays,
                            [.. Lines(it.Partners).Intersect(ids)],
                            it.People >= Pools.From && agency.Kind != AgencyKind.Unit ? it.People : null
                        )),
                ],
                [
                    .. contacts[agency.Id]
                        .Select(it => new AgencyContact(
                            it.Id,
                            it.Name,
                            it.Phone,
                            kept.Contains(agency.Node) ? it.LinkedAt : null
                        )
                        {
                            LinkUntil = kept.Contains(agency.Node) && it.LinkedAt is not null ? it.LinkUntil : null,
                        }),
                ]
            )),
        ];
    }

    [method: ExplicitConstructor]
    private sealed record AgencyRow(string Id, string Node, string NodeName, AgencyKind Kind, string Name);

    [method: ExplicitConstructor]
    private sealed record ServiceRow(
        string Id,
        string Agency,
        string Name,
        string Papers,
        int UsualDays,
        string Partners,
        int People
    );

    [method: ExplicitConstructor]
    private sealed record ContactRow(
        string Id,
        string Agency,
        string Name,
        string Phone,
        DateTimeOffset? LinkedAt,
        DateTimeOffset? LinkUntil
    );
}
