using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>An organisation as it stood in the tree when a gathering opened.</summary>
public sealed class RosterUnit(string id, string name, NodeKind kind, RosterUnit? above)
{
    public string Id => id;
    public string Name => name;
    public NodeKind Kind => kind;
    public RosterUnit? Above => above;

    /// <summary>This organisation and all above it, from the bottom up.</summary>
    public RosterUnit[] Upwards => field ??= [this, .. above?.Upwards ?? []];

    /// <summary>The branch of a 党小组. Any other organisation is its own.</summary>
    public RosterUnit Branch => kind == NodeKind.Group && above is not null ? above : this;

    public bool IsWithin(string node) => id == node || above?.IsWithin(node) == true;
}

/// <summary>For which organisation each person on a gathering's roster counts.</summary>
/// <param name="Host">The organisation that holds the gathering. Every unit is this one or lies below it.</param>
/// <param name="ByMember">Each person's unit, and the organisation on whose roster they stood that day.</param>
public sealed record RosterPlacement(
    RosterUnit Host,
    IReadOnlyDictionary<string, (RosterUnit Unit, string Home)> ByMember
)
{
    public RosterUnit UnitOf(string member) => ByMember.TryGetValue(member, out var found) ? found.Unit : Host;
}

/// <summary>
/// The one rule for where people count in a gathering, which the live seats, the stored months and the duties share. A
/// person counts where they belonged at the opening: at their home, or else where a card made them a visitor. Anybody else
/// counts for the host. So does everybody in a committee's own meeting or in a virtual branch, because those keep their
/// attendance to themselves.
/// </summary>
public sealed class RosterUnits(HubDatabase database) : IFeature
{
    /// <summary>Null if the host does not exist.</summary>
    public async Task<RosterPlacement?> Read(
        string gathering,
        string host,
        GatheringType type,
        DateTimeOffset openedAt,
        CancellationToken cancellation = default
    )
    {
        var homes = await database.Query<(string Member, string Node)>(
            $"""
            select r.member, {RosterAsItWas.NodeOf($"who", $"{openedAt}")}
            from roster_line r join member who on who.id = r.member where r.gathering = {gathering}
            """,
            cancellation
        );
        var units = await ReadTree([host, .. homes.Select(static it => it.Node).Distinct()], openedAt, cancellation);
        if (!units.TryGetValue(host, out var hostUnit))
        {
            return null;
        }

        var isSplit = !type.IsCommittee() && !OutsideTree.IsId(host);
        var byMember = homes.ToDictionary(
            static it => it.Member,
            it => (Unit: isSplit && units[it.Node].IsWithin(host) ? units[it.Node] : hostUnit, Home: it.Node)
        );
        string[] fromOutside = [.. homes.Where(it => !units[it.Node].IsWithin(host)).Select(static it => it.Member)];
        if (isSplit && fromOutside.Length > 0)
        {
            var visits = await database.Query<(string Member, string Node)>(
                $"{RosterAsItWas.VisitsOf(fromOutside, openedAt)} order by visit.node",
                cancellation
            );
            await ReadTree([.. visits.Select(static it => it.Node)], openedAt, cancellation, units);
            foreach (var (member, node) in visits.Where(it => units[it.Node].IsWithin(host)))
            {
                byMember[member] = byMember[member] with { Unit = units[node] };
            }
        }

        return new RosterPlacement(hostUnit, byMember);
    }

    /// <summary>Reads these organisations and those that stood above them, and adds them to the ones already known.</summary>
    private async Task<Dictionary<string, RosterUnit>> ReadTree(
        string[] nodes,
        DateTimeOffset at,
        CancellationToken cancellation,
        Dictionary<string, RosterUnit>? known = null
    )
    {
        var units = known ?? [];
        var rows = (
            await database.Query<(string Id, string? Parent, NodeKind Kind, string Name)>(
                TreeAsItWas.WithAncestors(nodes, at),
                cancellation
            )
        ).ToDictionary(static row => row.Id);
        foreach (var id in rows.Keys.ToList())
        {
            Build(id);
        }

        return units;

        // A row is taken out before its parent is built, so even a circle in the history ends.
        RosterUnit? Build(string? id) =>
            id is null ? null
            : units.TryGetValue(id, out var unit) ? unit
            : rows.Remove(id, out var row) ? units[id] = new RosterUnit(id, row.Name, row.Kind, Build(row.Parent))
            : null;
    }
}
