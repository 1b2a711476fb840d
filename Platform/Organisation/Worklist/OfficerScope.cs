namespace Platform.Organisation;

/// <summary>Where an officer may do something.</summary>
public static class OfficerScope
{
    /// <summary>Nodes whose files the actor keeps by an office of their own.</summary>
    public static string[] NodesOf(Actor actor) => NodesOf(actor, Rights.AuthorizePersonnel);

    /// <summary>Nodes of the offices for which there is no refusal.</summary>
    public static string[] NodesOf(Actor actor, Func<Actor, string, Refusal?> ask) =>
        [.. actor.Offices.Where(o => ask(actor, o.Path) is null).Select(static o => o.Node).Distinct()];

    /// <summary>
    /// Where something waits for an officer of these nodes: there, right below, and further below as long as nobody nearer
    /// keeps the files. A group counts to its branch.
    /// </summary>
    public static Sql Near(string[] nodes) =>
        $"""
            with recursive near (id, vacant) as (
                select id, 1 from node where id in {nodes}
                union
                select n.id, case when exists (
                    select 1 from office o where o.node = n.id and o.role in ('Secretary', 'Deputy', 'Organisation')
                        and o.ended_at is null
                        and not {LeaverRows.IsPaused($"o.member")}) then 0 else 1 end
                from near join node n on n.parent = near.id
                where n.dissolved_at is null and (near.vacant = 1 or n.kind = 'Group'))
            select id from near
            """;

    /// <summary>
    /// The nodes for which an officer of these answers: they themselves, their groups, and below them as far as there
    /// is neither a secretary nor a deputy.
    /// </summary>
    public static Sql Answered(string[] nodes) =>
        $"""
            with recursive answered (id) as (
                select id from node where id in {nodes}
                union
                select n.id from answered join node n on n.parent = answered.id
                where n.dissolved_at is null and not exists (select 1 from office o where o.node = n.id
                    and o.role in ('Secretary', 'Deputy') and o.ended_at is null
                        and not {LeaverRows.IsPaused($"o.member")}))
            select id from answered
            """;

    /// <summary>Paths of the nodes whose files the actor keeps, without those that lie below another.</summary>
    public static string[] PathsOf(Actor actor) => PathsOf(actor, Rights.AuthorizePersonnel);

    /// <summary>Paths of the offices for which there is no refusal, without those that lie below another.</summary>
    public static string[] PathsOf(Actor actor, Func<Actor, string, Refusal?> ask)
    {
        string[] paths =
        [
            .. actor.Offices.Select(static o => o.Path).Where(path => ask(actor, path) is null).Distinct(),
        ];
        return
        [
            .. paths.Where(path =>
                !paths.Any(other => other != path && path.StartsWith(other, StringComparison.Ordinal))
            ),
        ];
    }

    /// <summary>What is read of each of the subtrees.</summary>
    public static async Task<List<T>> Read<T>(string[] paths, Func<string, Task<IReadOnlyList<T>>> read)
    {
        var found = new List<T>();
        foreach (var path in paths)
        {
            found.AddRange(await read(path));
        }

        return found;
    }
}
