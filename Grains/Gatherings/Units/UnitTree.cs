using Platform.Http;

namespace Grains.Gatherings;

/// <summary>The order of a gathering's organisations, and which of them an officer looks after.</summary>
public static class UnitTree
{
    /// <summary>Each organisation comes before those below it, and neighbours go by name. Turnout plays no part.</summary>
    public static RosterUnit[] InOrder(IEnumerable<RosterUnit> units)
    {
        var keys = new Dictionary<RosterUnit, string>();
        return [.. units.OrderBy(KeyOf, StringComparer.Ordinal)];

        string KeyOf(RosterUnit? unit) =>
            unit is null ? ""
            : keys.TryGetValue(unit, out var key) ? key
            : keys[unit] = $"{KeyOf(unit.Above)}{UnitOrder.KeyOf(unit.Name)}\t{unit.Id}\t";
    }

    /// <summary>
    /// The post by which the actor looks after this organisation's people in a gathering of a level above. The host's own
    /// 党小组 are left out, because a branch keeps the attendance of its meetings itself.
    /// </summary>
    public static Office? PostIn(Actor actor, string node, NodeKind kind, string? above, string host) =>
        node == host || (kind == NodeKind.Group && above == host)
            ? null
            : Array.Find(actor.Offices, it => it.Node == node && Rights.ModeratorRoles.Contains(it.Role));
}
