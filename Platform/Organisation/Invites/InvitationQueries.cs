using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>How many of an organisation's people have signed in, those below it included.</summary>
[method: ExplicitConstructor]
public sealed record Turnout(string Node, string Name, long People, long Joined);

/// <summary>Somebody who has never signed in.</summary>
/// <param name="SlipUntil">Until when the slip that they were given is valid; null where they have none.</param>
[method: ExplicitConstructor]
public sealed record Invitee(
    string Member,
    string Name,
    string Branch,
    bool HasPost,
    DateTimeOffset? SlipUntil,
    [property: JsonIgnore] string Path
);

/// <summary>What officers see of the first days.</summary>
public sealed class InvitationQueries(HubDatabase database, TimeProvider clock) : IFeature
{
    private const int MaxBelow = 500;

    public async Task<Turnout> Get(NodeRow node, CancellationToken cancellation) =>
        await Count($"t.id = {node.Id}", cancellation) is [var all] ? all : new Turnout(node.Id, node.Name, 0, 0);

    /// <summary>The organisations right below the node that have people. A group counts to its branch.</summary>
    public Task<IReadOnlyList<Turnout>> Below(NodeRow node, CancellationToken cancellation) =>
        Count($"t.parent = {node.Id} and t.kind <> 'Group'", cancellation);

    /// <summary>
    /// Those whom the node's officers invite: its own people, its groups', and everybody with a post further down, since a
    /// code never comes from beside. Who has no valid slip comes first.
    /// </summary>
    public Task<IReadOnlyList<Invitee>> Invitees(NodeRow node, int max, CancellationToken cancellation) =>
        database.Query<Invitee>(
            $"""
            select member, name, branch, has_post, slip_until, path from (
                select m.id as member, m.name, n.name as branch, n.path, s.until as slip_until,
                    case when exists (select 1 from office o where o.member = m.id and o.ended_at is null) then 1
                        else 0 end as has_post,
                    case when n.id = {node.Id} or (n.kind = 'Group' and n.parent = {node.Id}) then 1
                        else 0 end as is_own
                from member m join node n on n.id = m.node left join slip s on s.member = m.id
                    and s.until > {clock.Now()}
                where n.path >= {node.Path} and n.path < {Paths.End(node.Path)} and n.dissolved_at is null
                    and m.id in (select member from office where ended_at is null
                        union select own.id from node part join member own on own.node = part.id
                        where part.id = {node.Id} or (part.kind = 'Group' and part.parent = {node.Id}))
                    and not {SignedIn.Ever($"m.id")}) people
            order by case when slip_until is null then 0 else 1 end, is_own desc, branch, has_post desc, name,
                member limit {max}
            """,
            cancellation
        );

    /// <summary>Whether the member can sign in by phone number: the roster has one, and nobody shares it.</summary>
    public async Task<bool> HasOwnPhone(string member) =>
        await database.First<long>(
            $"select count(*) from member m join member o on o.phone = m.phone where m.id = {member}"
        ) == 1;

    private Task<IReadOnlyList<Turnout>> Count(Sql tops, CancellationToken cancellation) =>
        database.Query<Turnout>(
            $"""
            select t.id as node, t.name, count(*) as people,
                count(case when {SignedIn.Ever($"m.id")} then 1 end) as joined
            from node t join node n on n.path >= t.path and n.path < substr(t.path, 1, length(t.path) - 1) || '0'
                join member m on m.node = n.id
            where {tops} and t.dissolved_at is null and n.dissolved_at is null
            group by t.id, t.name order by t.name, t.id limit {MaxBelow}
            """,
            cancellation
        );
}
