namespace Modules.Cases;

/// <summary>A post that is held now.</summary>
[method: ExplicitConstructor]
public sealed record CaseOfficer(
    string Member,
    string Name,
    string Node,
    Role Role,
    DateTimeOffset Since,
    bool IsPaused
);

/// <summary>The nodes that some cases lie at, all above them, and who holds a post there now.</summary>
internal sealed class CaseLines(
    Dictionary<string, (string Id, string Name, string Path)> nodes,
    ILookup<string, CaseOfficer> officers,
    ILookup<string, Role> everHeld,
    ThreadAccess access
)
{
    private readonly Dictionary<string, string[]> _called = [];

    /// <summary>Of those officers and the caller.</summary>
    public ThreadAccess Access => access;

    public static async Task<CaseLines> Read(
        HubDatabase database,
        CaseCaller caller,
        CaseRow[] cases,
        IEnumerable<string> desks,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var paths = await database.Query<string>(
            $"select path from node where id in {desks.Distinct().ToArray()}",
            cancellation
        );
        string[] ids = [.. paths.SelectMany(NodePaths.Upwards).Distinct()];
        var nodes = await database.Query<(string Id, string Name, string Path)>(
            $"select id, name, path from node where id in {ids}",
            cancellation
        );
        var officers = await database.Query<CaseOfficer>(
            $"""
            select o.member, m.name, o.node, o.role, o.since,
                case when {LeaverRows.IsPaused($"o.member")} then 1 else 0 end as is_paused
            from office o join member m on m.id = o.member
            where o.node in {ids} and o.ended_at is null and (o.until is null or o.until > {now})
                order by o.since, o.member
            """,
            cancellation
        );
        var everHeld = await database.Query<(string Member, Role Role)>(
            $"select distinct member, role from office where member in {officers.Select(static it => it.Member).Distinct().ToArray()}",
            cancellation
        );
        var people = officers
            .Select(static it => it.Member)
            .Concat(cases.Select(static it => it.Filer))
            .Append(caller.Actor?.Member ?? "");
        return new CaseLines(
            nodes.ToDictionary(static it => it.Id),
            officers.OrderBy(static it => it.Role).ToLookup(static it => it.Node),
            everHeld.ToLookup(static it => it.Member, static it => it.Role),
            await ThreadAccess.Read(database, Array.ConvertAll(cases, static it => it.Id), people, cancellation)
        );
    }

    /// <summary>
    /// What a text may call the officer. Posts that have ended count, or giving one up would open the case to its
    /// holder.
    /// </summary>
    public string[] Called(CaseOfficer officer) =>
        _called.TryGetValue(officer.Member, out var known)
            ? known
            : _called[officer.Member] = Appellation.Fitting(officer.Name, everHeld[officer.Member]);

    /// <summary>The folded names of those at and above the node whose post was typed instead of a name.</summary>
    public IEnumerable<string> NamedByPost(string typed, string node) =>
        From(node)
            .SelectMany(At)
            .Where(it =>
                Appellation
                    .Apart(typed)
                    .Any(part => Appellation.IsPost(part, it.Role, NameOf(it.Node), it.Node == node))
            )
            .Select(static it => Folded.Get(it.Name));

    /// <summary>The node and those above it, up to the root.</summary>
    public string[] From(string node) => nodes.TryGetValue(node, out var found) ? NodePaths.Upwards(found.Path) : [];

    public string NameOf(string node) => nodes.GetValueOrDefault(node).Name ?? "";

    public IEnumerable<CaseOfficer> At(string node) => officers[node];
}
