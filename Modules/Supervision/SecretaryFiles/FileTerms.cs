using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>A term as secretary or instructor.</summary>
/// <param name="Until">When it ended or will end; absent where nothing says.</param>
[method: ExplicitConstructor]
internal sealed record FileTerm(
    string Member,
    string Name,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] bool IsBranch,
    Role Role,
    DateTimeOffset Since,
    DateTimeOffset? Until
)
{
    /// <summary>The day of a handover belongs to the successor.</summary>
    public bool Holds(DateOnly day, HubCalendar calendar) =>
        calendar.DateOf(Since) <= day && (Until is not { } end || day < calendar.DateOf(end));

    /// <summary>
    /// An instructor of a committee or cluster answers to that organisation. Everybody else answers to one above their
    /// own.
    /// </summary>
    public bool IsUnder(Actor actor) =>
        actor.Member != Member
        && (
            Role == Role.Instructor && !IsBranch
                ? Rights.AuthorizePersonnel(actor, Path)
                : Rights.AuthorizeSuperior(actor, Path)
        )
            is null;
}

/// <summary>Decides who reads a file: the person, and the level above for the terms that were held under it.</summary>
internal sealed class FileTerms(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>None where the file is not there for the reader.</summary>
    public async Task<FileTerm[]> GetAll(Actor actor, string member) =>
        [
            .. (await database.Query<FileTerm>($"{Select} and o.member = {member} order by o.since, n.name")).Where(
                it => member == actor.Member || it.IsUnder(actor)
            ),
        ];

    /// <summary>
    /// The reader's own terms, and those of the last two years under them: right below, or anywhere below if a name is
    /// looked for.
    /// </summary>
    public async Task<FileTerm[]> List(Actor actor, string name, int from, CancellationToken cancellation)
    {
        var below = OfficerScope
            .PathsOf(actor)
            .Aggregate((Sql)$"1 = 0", static (any, path) =>
                $"{any} or (n.path >= {path} and n.path < {Paths.End(path)})"
            );
        Sql near = $"o.node in ({OfficerScope.Near(OfficerScope.NodesOf(actor))})";
        var since = clock.Now().AddYears(-2);
        return
        [
            .. (
                await database.Query<FileTerm>(
                    $"""
                    {Select} and coalesce(o.ended_at, {long.MaxValue}) > {since} and (m.name like {Like.Word(
                        name
                    )} escape '!' or n.name like {Like.Word(name)} escape '!')
                        and (o.member = {actor.Member} or ({(name.Length == 0 ? near : below)}))
                    order by case when o.member = {actor.Member} then 0 else 1 end, n.name, n.id, o.since desc, o.member
                    """,
                    cancellation
                )
            )
                .Where(it => it.Member == actor.Member || it.IsUnder(actor))
                .Skip(from)
                .Take(Paging.Default),
        ];
    }

    /// <summary>Whoever may read them: the caller decides that.</summary>
    internal Task<IReadOnlyList<FileTerm>> Where(Sql which, CancellationToken cancellation = default) =>
        database.Query<FileTerm>($"{Select} and {which}", cancellation);

    private static Sql Select =>
        $"""
            select o.member, m.name, o.node, n.name as node_name, n.path, case when n.kind in ('Branch', 'JointBranch')
                then 1 else 0 end as is_branch, o.role, o.since,
                coalesce(o.ended_at, o.until) as until
            from office o join node n on n.id = o.node join member m on m.id = o.member
            where o.role in ('Secretary', 'Instructor') and substr(n.path, 1, 3) = '/b-'
            """;
}
