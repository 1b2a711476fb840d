using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>Units that host activities, projects and stints, and who acts for them.</summary>
internal sealed class Hosts(HubDatabase database) : IFeature
{
    internal const int Found = 20;
    private static readonly Role[] Roles =
    [
        Role.Secretary,
        Role.Deputy,
        Role.Organisation,
        Role.Publicity,
        Role.Operations,
    ];

    /// <summary>Somebody can act for the node <c>n</c>.</summary>
    private static Sql IsStaffed =>
        $"""
            n.dissolved_at is null and n.id like 'b-%' and exists (select 1 from office o where o.node = n.id
                and o.role in {ActivityRoster.HostRoles} and o.ended_at is null)
            """;

    /// <summary>Units by a part of their name. Without one, those that the person belongs to.</summary>
    public Task<IReadOnlyList<HostUnit>> Find(Actor actor, string? word) =>
        PlainText.Clean(word) is { Length: > 0 } typed
            ? database.Query<HostUnit>(
                $"select n.id, n.name from node n where lower(n.name) like {Like.Holding(typed)} escape '!' and {IsStaffed} order by n.name, n.id limit {Found}"
            )
            : Over(actor);

    /// <summary>The person's own unit and those above it on both lines, the nearest first.</summary>
    internal Task<IReadOnlyList<HostUnit>> Over(Actor actor) =>
        database.Query<HostUnit>(
            $"select n.id, n.name from node n where n.id in ({Lines(actor)}) and {IsStaffed} order by length(n.path) desc, n.id"
        );

    internal async Task<bool> Exist(params string[] units) =>
        units.All(RequestId.IsValid)
        && await database.First<int>($"select count(*) from node n where n.id in {units} and {IsStaffed}")
            == units.Length;

    /// <summary>The units that the person acts for and that are attached to the node on either line.</summary>
    internal async Task<HostUnit[]> Below(Actor actor, string node)
    {
        var found = new List<HostUnit>();
        foreach (var unit in UnitsOf(actor).Where(it => it != node))
        {
            found.AddRange(
                await database.Query<HostUnit>(
                    $"select id, name from node where id = {unit} and {node} in ({NodeLines.Get([unit])})"
                )
            );
        }

        return [.. found];
    }

    /// <summary>Those that take turns for the node, in the order of the directory.</summary>
    internal Task<IReadOnlyList<(string Id, string Name, DateTimeOffset Since)>> OnRota(string node, string path) =>
        database.Query<(string, string, DateTimeOffset)>(
            $"""
            select n.id, n.name, n.created_at from node n
            where n.id in ({Rosters.Units(node, path)}) and n.id <> {node}
                and n.kind in ('Committee', 'GeneralBranch', 'Branch', 'JointBranch') and {IsStaffed}
            order by n.name, n.id
            """
        );

    internal static string[] UnitsOf(Actor actor) => [.. Posts(actor).Select(static it => it.Node).Distinct()];

    internal static bool ActsFor(Actor actor, string? unit) => Posts(actor).Any(it => it.Node == unit);

    internal static bool Organises(Actor actor, string path) =>
        Posts(actor).Any(it => path.StartsWith(it.Path, StringComparison.Ordinal));

    /// <summary>The person acts for the node <c>n</c> or for one above it.</summary>
    internal static Sql Organised(Actor actor) =>
        $"exists (select 1 from node above where above.id in {UnitsOf(actor)} and substr(n.path, 1, length(above.path)) = above.path)";

    internal static Sql Officers(Sql units) =>
        $"select member from office where node in ({units}) and role in {ActivityRoster.HostRoles} and ended_at is null";

    /// <summary>The nodes where the person takes part or holds a post, and all above them.</summary>
    internal static Sql Lines(Actor actor) =>
        NodeLines.Get([
            actor.Node,
            .. actor
                .Memberships.Where(static it => it.Kind is MembershipKind.Card or MembershipKind.Seat)
                .Select(static it => it.Node),
            .. actor.Offices.Select(static it => it.Node),
        ]);

    private static IEnumerable<Office> Posts(Actor actor) =>
        actor.Offices.Where(static it => Roles.Contains(it.Role) && !OutsideTree.IsOutside(it.Path));
}
