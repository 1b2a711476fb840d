namespace Modules.Supervision;

/// <summary>
/// Finds who holds posts now. Measures name posts and never people, so a handover needs no step of its own.
/// </summary>
internal sealed class PostHolders(HubDatabase database, Responsible responsible, TimeProvider clock) : IFeature
{
    internal async Task<Holders> Get(IEnumerable<string> paths)
    {
        var (now, distinct) = (clock.Now(), paths.Distinct().ToArray());
        var posts = await database.Query<(string Node, Role Role, string Member, string Name)>(
            $"""
            select o.node, o.role, o.member, m.name from office o join member m on m.id = o.member
            where o.node in {distinct.SelectMany(NodePaths.Upwards).Distinct().ToArray()} and o.ended_at is null
                and (o.until is null or o.until > {now}) order by o.since, o.member
            """
        );
        return new Holders(
            posts.ToLookup(static it => (it.Node, it.Role), static it => it.Member),
            await responsible.Along(distinct, now),
            posts.DistinctBy(static it => it.Member).ToDictionary(static it => it.Member, static it => it.Name)
        );
    }
}

/// <summary>The holders of the posts along some paths.</summary>
internal sealed class Holders(
    ILookup<(string Node, Role Role), string> posts,
    Leaders leaders,
    Dictionary<string, string> names
)
{
    /// <summary>While a post is vacant, whoever has to act for its organisation stands in.</summary>
    public string[] At(string path, Role role) =>
        posts[(NodePaths.Upwards(path)[0], role)].ToArray() is { Length: > 0 } held ? held : leaders.Acting(path);

    /// <summary>Nobody is above the root, so there its own secretary is the last to be told.</summary>
    public string[] Above(string path) => leaders.Above(path) is { Length: > 0 } above ? above : leaders.Acting(path);

    public bool IsVacant(string path, Role role) => !posts.Contains((NodePaths.Upwards(path)[0], role));

    public bool Holds(Actor actor, string path, Role role) => At(path, role).Contains(actor.Member);

    public string[] Names(string path, Role role) =>
        Array.ConvertAll(At(path, role), member => names.GetValueOrDefault(member, ""));
}
