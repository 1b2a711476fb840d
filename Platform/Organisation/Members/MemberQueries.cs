using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>A member's own page.</summary>
/// <param name="Number">Shown to its owner only.</param>
[method: ExplicitConstructor]
public sealed record Profile(
    string Id,
    string Number,
    string Name,
    Category Category,
    Relation Relation,
    string? Phone,
    DateOnly? JoinedOn,
    string Locale,
    string Node,
    string Path,
    bool AwaitsConfirmation = false
)
{
    /// <summary>From the root to the member's node.</summary>
    public IReadOnlyList<TreeStep> Line { get; init; } = [];
}

/// <summary>A member on a list; what the person is to the Party only for who keeps the node's files.</summary>
[method: ExplicitConstructor]
public sealed record MemberLine(
    string Member,
    [property: NameOf("Member", At = "Path", Line = WithheldLine.IsDropped)] string Name,
    Category? Category,
    Relation? Relation,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path
)
{
    /// <summary>Where the node is a 党小组: the name of its branch.</summary>
    public string? BranchName { get; init; }

    /// <summary>For who keeps the files: the posts that the member holds in the tree.</summary>
    public Role[]? Roles { get; init; }

    /// <summary>For who keeps the files: has never signed in.</summary>
    public bool? NotJoined { get; init; }

    /// <summary>For who keeps the files, as is the department.</summary>
    public string? Phone { get; init; }

    public string? Department { get; init; }

    public NamesakeHint? Namesake { get; init; }
}

/// <summary>Reads members one by one and by name. Throws where the database is away.</summary>
public sealed class MemberQueries(HubDatabase database, TreeQueries tree) : IFeature
{
    /// <summary>Null where there is no such member.</summary>
    public Task<Profile?> Profile(string member, CancellationToken cancellation = default) =>
        Reads.Together(async () =>
        {
            var reading = database.First<Profile>(
                $"""
                select m.id, m.number, m.name, m.category, m.relation, m.phone, m.joined_on, m.locale, m.node, n.path,
                    case when {IdentityLock.AwaitsConfirmation($"m.id")} then 1 else 0 end as awaits_confirmation
                from member m join node n on n.id = m.node where m.id = {member}
                """,
                cancellation
            );
            var line = await tree.LineOfMember(member, cancellation);
            return await reading is { } profile ? profile with { Line = line } : null;
        });

    /// <summary>A page of the node's own roster by name, after a member of the page before.</summary>
    /// <param name="search">A part of the name; empty for everybody.</param>
    public Task<IReadOnlyList<MemberLine>> OfNode(
        string node,
        string search = "",
        string? after = null,
        int? count = null,
        CancellationToken cancellation = default
    ) => Page($"m.node = {node}", search, after, count, cancellation);

    /// <summary>The same with the people of its groups.</summary>
    public Task<IReadOnlyList<MemberLine>> OfBranch(
        string node,
        string search,
        string? after,
        CancellationToken cancellation
    ) => Page(OnOwnRoster(node), search, after, Paging.Default, cancellation);

    /// <summary>The same over the node at <paramref name="path"/> and everything below it.</summary>
    public Task<IReadOnlyList<MemberLine>> OfSubtree(
        string path,
        string search = "",
        string? after = null,
        int? count = null,
        CancellationToken cancellation = default
    ) => Page(Below(path), search, after, count, cancellation);

    /// <summary>
    /// Those of the subtree whose phone number somebody else has too, anywhere in the hub. It signs neither of them in.
    /// </summary>
    public Task<IReadOnlyList<MemberLine>> SharingPhones(
        string path,
        string search,
        string? after,
        int count,
        CancellationToken cancellation
    ) => Page($"{Below(path)} and {SharesPhone}", search, after, count, cancellation);

    /// <summary>Those of the subtree who have never signed in.</summary>
    public Task<IReadOnlyList<MemberLine>> NotJoined(
        string path,
        bool sharingPhones,
        string search,
        string? after,
        int count,
        CancellationToken cancellation
    ) =>
        Page(
            $"{Below(path)} and not {SignedIn.Ever($"m.id")} and ({sharingPhones} = 0 or {SharesPhone})",
            search,
            after,
            count,
            cancellation
        );

    /// <summary>A condition on the member <c>m</c>: on the roster of the node or of one of its groups.</summary>
    public static Sql OnOwnRoster(string node) =>
        $"m.node in (select id from node where id = {node} or (parent = {node} and kind = 'Group'))";

    /// <summary>Selects the node with its groups, or for a group its branch with all of them.</summary>
    public static Sql BranchPartsOf(string node)
    {
        Sql branch = $"(select case when kind = 'Group' then parent else id end from node where id = {node})";
        Sql parts = $"select id from node where id = {branch} or (parent = {branch} and kind = 'Group')";
        return parts;
    }

    /// <summary>The same lines with posts, and with whether the member has ever signed in.</summary>
    public async Task<MemberLine[]> WithStanding(
        IReadOnlyList<MemberLine> lines,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] ids = [.. lines.Select(static it => it.Member)];
        var roles = (
            await database.Query<(string Member, Role Role)>(
                $"""
                select distinct member, role from office where member in {ids} and substr(node, 1, 2) = 'b-'
                    and ended_at is null and since <= {now} and (until is null or until > {now})
                """,
                cancellation
            )
        ).ToLookup(static it => it.Member, static it => it.Role);
        var files = (
            await database.Query<(string Member, string? Phone, string? Department, bool HasJoined)>(
                $"""
                select m.id, m.phone, m.department, case when {SignedIn.Ever($"m.id")} then 1 else 0 end
                from member m where m.id in {ids}
                """,
                cancellation
            )
        ).ToDictionary(static it => it.Member);
        return
        [
            .. lines.Select(it =>
                it with
                {
                    Roles = [.. roles[it.Member].Order()],
                    NotJoined = !files[it.Member].HasJoined,
                    Phone = files[it.Member].Phone,
                    Department = files[it.Member].Department,
                }
            ),
        ];
    }

    private static Sql SharesPhone => $"exists (select 1 from member o where o.phone = m.phone and o.id <> m.id)";

    internal static Sql Below(string path) =>
        $"n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null";

    public Task<int> CountBelow(string path, CancellationToken cancellation) =>
        database.First<int>(
            $"select count(*) from member m join node n on n.id = m.node where {Below(path)}",
            cancellation
        );

    // By name and id: a page costs the same wherever it stands.
    public async Task<IReadOnlyList<MemberLine>> Page(
        Sql which,
        string search,
        string? after,
        int? count,
        CancellationToken cancellation
    )
    {
        var name = string.IsNullOrEmpty(after)
            ? ""
            : await database.First<string>($"select name from member where id = {after}", cancellation) ?? "";
        return await database.Query<MemberLine>(
            $"""
            select m.id as member, m.name, m.category, m.relation, m.node, n.name as node_name, n.path,
                case when n.kind = 'Group' then (select name from node where id = n.parent) end as branch_name
            from member m join node n on n.id = m.node
            where {which} and (m.name > {name} or (m.name = {name} and m.id > {after ?? ""}))
                and m.name like {Like.Word(search)} escape '!'
            order by m.name, m.id limit {Paging.Clamp(count)}
            """,
            cancellation
        );
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class MemberActions
{
    public const string Mute = "member.mute";
    public const string PastPlace = "member.past-place";
    public const string Phone = "member.phone";
    public const string Unmute = "member.unmute";
    public const string Look = "members.look";
}
