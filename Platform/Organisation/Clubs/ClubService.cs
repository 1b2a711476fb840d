namespace Platform.Organisation;

/// <summary>The branch takes a club on: what the club does counts as the branch's activity from now on. By officers of the branch or above.</summary>
public sealed record LinkClub(string? RequestId, string? Club);

/// <summary>By officers of the branch or above, or by the leader of the club: nobody is bound against their will.</summary>
public sealed record UnlinkClub(string? RequestId, string? Club);

/// <summary>A club that a branch has taken on. <paramref name="Held"/>: its gatherings that count for the branch; times are Unix milliseconds.</summary>
[method: ExplicitConstructor]
public sealed record LinkedClub(string Id, string Name, string Topic, long Since, long Held, long? LastAt);

/// <summary>A branch that has taken a club on.</summary>
[method: ExplicitConstructor]
public sealed record LinkedBranch(string Id, string Name, string Path, long Since);

/// <summary>Links between clubs (groups for organisational life, <c>l-…</c>) and branches of the tree.</summary>
public sealed class ClubService(CommandRunner commands, HubDatabase database, IOrganisationStore organisation)
    : IFeature,
        INodeEnds
{
    /// <summary>Branches that one club may count for.</summary>
    public const int MaxBranches = 10;
    public const int MaxLines = 200;

    public Task<Refusal?> Link(Actor actor, string branch, LinkClub request) =>
        commands.Run(actor.Member, request.RequestId, $"link {request.Club} {branch}", async now =>
        {
            var node = await organisation.Node(branch, default);
            var club = await Find(request.Club, node);
            return AuthorizeLink(actor, node, club) is { } refusal
                ? refusal
                : Change(ClubActions.Link, branch, club!.Id).Must(LinkSql(club.Id, branch, now, actor.Member));
        });

    public Task<Refusal?> Unlink(Actor actor, string branch, UnlinkClub request) =>
        commands.Run(actor.Member, request.RequestId, $"unlink {request.Club} {branch}", async now =>
        {
            var node = await organisation.Node(branch, default);
            var club = await Find(request.Club, node);
            return AuthorizeUnlink(actor, node, club) is { } refusal
                ? refusal
                : Change(ClubActions.Unlink, branch, club!.Id)
                    .Must(
                        $"""
                        update club_link set until = {now}, ended_by = {actor.Member} where club = {club.Id}
                            and branch = {branch} and until is null
                        """
                    );
        });

    /// <summary>Whether a running club of that id exists.</summary>
    public async Task<bool> IsClub(string id, CancellationToken cancellation) =>
        await database.First<string>(
            $"select id from node where id = {id} and kind = 'LifeGroup' and dissolved_at is null",
            cancellation
        )
            is not null;

    public Task<IReadOnlyList<LinkedBranch>> Branches(string club, CancellationToken cancellation = default) =>
        database.Query<LinkedBranch>(
            $"""
            select l.branch as id, n.name, n.path, l.since from club_link l join node n on n.id = l.branch
            where l.club = {club} and l.until is null and n.dissolved_at is null
            order by n.name, l.branch limit {MaxLines}
            """,
            cancellation
        );

    /// <summary>Whether the actor leads the club.</summary>
    public static bool Leads(Actor actor, string club) => actor.Offices.Any(o => o.Node == club);

    /// <summary>A link from the start, as a demo tenant has it.</summary>
    public static RelationWrite Linked(string club, string branch, DateTimeOffset at, string actorId) =>
        new StatementWrite(LinkSql(club, branch, at, actorId).Write(must: true));

    // A branch that is merged into another one takes its clubs along.
    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May(
            $"""
            insert into club_link (club, branch, since, linked_by)
            select l.club, {into}, {change.At}, l.linked_by from club_link l
            where l.branch = {node} and l.until is null
                and not exists (select 1 from club_link o where o.club = l.club and o.branch = {into}
                    and (o.until is null or o.since = {change.At}))
            """
        );

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"update club_link set until = {change.At}, ended_by = {change.Actor} where branch = {node} and until is null"
        );

    // Inserts nothing if the club or the branch has been dissolved, they are linked already, or the club has reached its limit.
    // The command is then decided again.
    private static Sql LinkSql(string club, string branch, DateTimeOffset at, string actorId) =>
        $"""
            insert into club_link (club, branch, since, linked_by)
            select c.id, b.id, {at}, {actorId} from node c join node b on b.id = {branch}
            where c.id = {club} and c.dissolved_at is null and b.dissolved_at is null
                and not exists (select 1 from club_link l where l.club = c.id and l.branch = b.id
                    and (l.until is null or l.since = {at}))
                and (select count(*) from club_link l where l.club = c.id and l.until is null) < {MaxBranches}
            """;

    private static Changes Change(string action, string branch, string club) =>
        new Changes()
            .Audit(action, branch)
            .NotifyPage(branch, "organisation", branch)
            .NotifyPage(club, "organisation", club);

    private async Task<ClubRow?> Find(string? club, NodeRow? branch) =>
        branch is null
            ? null
            : await database.First<ClubRow>(
                $"""
                select n.id, (select count(*) from club_link l where l.club = n.id and l.until is null) as branches,
                    (select count(*) from club_link l where l.club = n.id and l.branch = {branch.Id}
                        and l.until is null) as linked,
                    (select count(*) from membership s join member m on m.id = s.member join node h on h.id = m.node
                        where s.node = n.id and s.kind = 'Life' and s.until is null and h.path >= {branch.Path}
                        and h.path < {Paths.End(branch.Path)}) as own
                from node n where n.id = {club ?? ""} and n.kind = 'LifeGroup' and n.dissolved_at is null
                """
            );

    private static Refusal? AuthorizeLink(Actor actor, NodeRow? branch, ClubRow? club) =>
        AuthorizeSeen(actor, branch, club)
        ?? TreeRules.AuthorizeBelow(actor, branch!.Path)
        ?? (
            !Takes(branch.Kind) ? ClubRefusals.Branch
            : club!.Linked > 0 ? TreeRefusals.Same
            : club.Branches >= MaxBranches ? ClubRefusals.Max
            : club.Own == 0 ? ClubRefusals.Member
            : null
        );

    private static Refusal? AuthorizeUnlink(Actor actor, NodeRow? branch, ClubRow? club) =>
        AuthorizeSeen(actor, branch, club)
        ?? (
            !Leads(actor, club!.Id) && TreeRules.AuthorizeBelow(actor, branch!.Path) is not null ? ClubRefusals.Officer
            : club.Linked == 0 ? TreeRefusals.Same
            : null
        );

    // For who neither sees the branch nor leads the club there is no such link.
    private static Refusal? AuthorizeSeen(Actor actor, NodeRow? branch, ClubRow? club) =>
        branch is not null
        && club is not null
        && TreeRules.InTree(branch.Kind)
        && (Rights.Belongs(actor, branch.Path) || Rights.IsOfficerOf(actor, branch.Path) || Leads(actor, club.Id))
            ? null
            : CommonRefusals.NotFound;

    /// <summary>Kinds that have an activity of their own to count.</summary>
    private static bool Takes(NodeKind kind) =>
        kind is NodeKind.Branch or NodeKind.JointBranch or NodeKind.GeneralBranch or NodeKind.Committee;

    /// <param name="Branches">
    /// That have taken it on; <paramref name="Linked"/>: whether this one has; <paramref name="Own"/>: members of the
    /// club who are registered there.
    /// </param>
    [method: ExplicitConstructor]
    private sealed record ClubRow(string Id, long Branches, long Linked, long Own);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class ClubActions
{
    public const string Link = "club.link";
    public const string Unlink = "club.unlink";
}
