namespace Modules.Supervision;

/// <summary>The officers on the other side of an enterprise's contact.</summary>
internal sealed class Parties(OfficeService offices, Responsible responsible) : IFeature
{
    /// <summary>The kind of notice after which pages read filings, selections and attestations again.</summary>
    public const string Notice = "contact";

    /// <summary>Whoever appoints the node's secretary: the level above, or the root's own officers.</summary>
    public static bool IsAbove(Actor actor, string path) =>
        (Rights.IsRoot(path) ? Rights.AuthorizePersonnel(actor, path) : Rights.AuthorizeSuperior(actor, path)) is null;

    /// <summary>For a node <c>n</c>: the officer keeps its files.</summary>
    internal static Sql Kept(Actor actor) =>
        OfficerScope
            .PathsOf(actor)
            .Aggregate((Sql)$"1 = 0", static (others, path) =>
                $"{others} or (n.path >= {path} and n.path < {Paths.End(path)})"
            );

    /// <summary>Tells a member's open pages, and writes a line into their inbox.</summary>
    internal static Changes Call(string member, string id, DateTimeOffset now) =>
        new Changes().Push(member, Notice, id).May(new Notification(member, Urgency.Soon, now).Line);

    /// <summary>Tells open pages and desks.</summary>
    internal static Changes Notify(IEnumerable<string?> members, string id) =>
        members
            .OfType<string>()
            .Distinct()
            .Aggregate(new Changes(), (changes, member) => changes.Push(member, Notice, id));

    /// <summary>Who acts as the node's secretary: the secretary, else the deputies, else the level above.</summary>
    public async Task<string[]> Secretaries(string path, DateTimeOffset now) =>
        (await responsible.Along([path], now)).Acting(path);

    /// <summary>The nearest level above at which somebody else than the person concerned keeps the files.</summary>
    internal async Task<string[]> Above(string path, string? concerned, DateTimeOffset now) =>
        [
            .. KeeperLine.Nearest(
                NodePaths.Upwards(path),
                above: true,
                await offices.Keepers(NodePaths.Upwards(path), now, default),
                concerned ?? ""
            ),
        ];

    /// <summary>Those of the matters for which the officer is the nearest level above, or has to record its decision.</summary>
    internal async Task<IEnumerable<T>> NearestFor<T>(
        Actor officer,
        IReadOnlyList<T> matters,
        Func<T, (string Path, string? Concerned)> of,
        DateTimeOffset now
    )
    {
        var keepers = await offices.Keepers(
            [.. matters.SelectMany(it => NodePaths.Upwards(of(it).Path)).Distinct()],
            now,
            default
        );
        return matters.Where(it =>
            KeeperLine.Nearest(NodePaths.Upwards(of(it).Path), above: true, keepers, of(it).Concerned ?? "").ToArray()
                is [_, ..] nearest
                ? nearest.Contains(officer.Member)
                : Rights.KeepsRoot(officer)
        );
    }
}
