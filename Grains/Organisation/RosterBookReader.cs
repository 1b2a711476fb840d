using System.Data.Common;
using Dapper;
using Grains.Enterprises;
using Grains.Rules;
using Storage;

namespace Grains.Organisation;

/// <summary>Reads what a roster can collide with. Throws <see cref="System.Data.Common.DbException"/> while the database is away.</summary>
public sealed class RosterBookReader(HubDatabase database, TimeProvider time) : IFeature
{
    /// <summary>The whole book at one moment: some 100 bytes a member, so 260,000 members are a few tens of megabytes for a moment.</summary>
    public Task<RosterBook> ReadAsync(CancellationToken cancellation = default) => ReadAsync([], cancellation);

    /// <summary>The same, with what checking this file needs besides.</summary>
    public async Task<RosterBook> ReadAsync(IReadOnlyList<RosterTable> file, CancellationToken cancellation)
    {
        using var lease = await database.ReadAsync(cancellation);
        await using var snapshot = await database.SnapshotAsync(lease.Connection, cancellation);
        var head = (await snapshot.Query<long>($"select version from organisation_tree where id = 1"))[0];
        // What members founded themselves, and who has left, stands outside the tree that a roster describes.
        var nodes = await snapshot.Query<NodeRow>($"""
            select id, parent, kind, name, path from node
            where dissolved_at is null and kind not in ('Virtual', 'LifeGroup') and id <> 'x-outside' order by path
            """);
        var secretaries = await snapshot.Query<string>($"select distinct node from office where role = 'Secretary' and ended_at is null");
        var granting = await snapshot.Query<string>($"""
            select node from vote_policy p
            where allowed = 1 and until > {time.GetUtcNow()} and version = (select max(l.version) from vote_policy l where l.node = p.node)
            """);
        var lines = await snapshot.Query<LineRow>($"""
            select id, region, sector_parent as sector from node where (region is not null or sector_parent is not null) and dissolved_at is null
            """);
        var declared = (await snapshot.Query<DeclaredRow>($"""
            select d.enterprise, d.name, d.category from enterprise_member d join enterprise e on e.id = d.enterprise
            where d.ended_at is null and e.state = 'Active'
            """)).ToLookup(static row => row.Enterprise, static row => new RosterDeclared(row.Name, row.Category));
        var enterprises = await snapshot.Query<EnterpriseRow>(
            $"select id, name, region, industry, staff, node, cover, kind, large from enterprise where state = 'Active' order by id");

        var present = RosterCheck.HasStaffNumbers(file) ? await PresentAsync(snapshot) : [];
        var (numbers, people) = (new HashSet<string>(), new HashSet<string>());
        // Row by row: a list of all members would be held beside the sets.
        await using var reader = await lease.Connection.ExecuteReaderAsync(new CommandDefinition(
            "select number, name, phone, node, joined_on from member", transaction: snapshot, cancellationToken: cancellation));
        while (await reader.ReadAsync(cancellation))
        {
            numbers.Add(reader.GetString(0));
            people.Add(!await reader.IsDBNullAsync(2, cancellation)
                ? RosterBook.PersonKey(reader.GetString(1), reader.GetString(2))
                : RosterBook.PersonKey(
                    reader.GetString(1), reader.GetString(3), await reader.IsDBNullAsync(4, cancellation) ? null : reader.GetString(4)));
        }

        return new RosterBook(nodes, numbers, people, secretaries.ToHashSet())
        {
            Tree = head,
            Present = present,
            Granting = granting.ToHashSet(StringComparer.Ordinal),
            Enterprises = [.. enterprises.Select(e => new RosterEnterprise(e.Id, e.Name, e.Region, e.Industry, e.Staff, e.Node, e.Cover, [.. declared[e.Id]], e.Kind, e.Large))],
            Lines = lines.ToDictionary(static line => line.Id, static line => (line.Region, line.Sector)),
        };
    }

    private static async Task<Dictionary<string, RosterPerson?>> PresentAsync(DbTransaction snapshot)
    {
        var offices = (await snapshot.Query<(string Member, Role Role, string Node, string Path)>(
            $"select o.member, o.role, o.node, n.path from office o join node n on n.id = o.node where o.ended_at is null"))
            .ToLookup(static it => it.Member, static it => new Office(it.Role, it.Node, it.Path));
        var paths = (await snapshot.Query<(string Id, string Path)>($"select id, path from node")).ToDictionary();
        var present = new Dictionary<string, RosterPerson?>(StringComparer.Ordinal);
        foreach (var it in await snapshot.Query<PersonRow>($"select id, number, name, category, relation, phone, node, joined_on, staff_number from member"))
        {
            var person = new RosterPerson(new Actor(it.Id, it.Name, it.Category, it.Relation, it.Node, paths[it.Node], [.. offices[it.Id]]), it.StaffNumber);
            var key = it.Phone is null ? RosterBook.PersonKey(it.Name, it.Node, it.JoinedOn) : RosterBook.PersonKey(it.Name, it.Phone);
            (present[it.Number], present[key]) = (person, present.ContainsKey(key) ? null : person);
        }

        return present;
    }

    [method: ExplicitConstructor]
    private sealed record PersonRow(
        string Id, string Number, string Name, Category Category, Relation Relation, string? Phone, string Node, string? JoinedOn, string? StaffNumber);

    [method: ExplicitConstructor]
    private sealed record LineRow(string Id, string? Region, string? Sector);

    [method: ExplicitConstructor]
    private sealed record DeclaredRow(string Enterprise, string Name, Category Category);

    [method: ExplicitConstructor]
    private sealed record EnterpriseRow(string Id, string Name, string Region, string Industry, int Staff, string Node, UnitCover Cover, UnitKind Kind, bool Large);
}
