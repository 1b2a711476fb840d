using Platform.Storage.Queries;

namespace Modules.Registry;

/// <summary>A branch that somebody may move to, with what stands above it.</summary>
[method: ExplicitConstructor]
public sealed record TransferTarget(string Id, string Name, NodeKind Kind, string? Above);

/// <summary>A filing as the case's page shows it. <paramref name="Addressee"/>: the name.</summary>
[method: ExplicitConstructor]
public sealed record SentFiling(FilingTo To, string Addressee, DateTimeOffset QueuedAt, DateTimeOffset? ReceiptAt);

/// <summary>Somebody was sought.</summary>
[method: ExplicitConstructor]
public sealed record OutreachLine(DateTimeOffset At, OutreachMethod Way, string Note, string Name);

/// <summary>What is read of transfers, for decisions, lists and pages.</summary>
public sealed class TransferQueries(HubDatabase database, IOrganisationStore organisation, TimeProvider clock)
    : IFeature,
        IWorklistSource
{
    public Task<Transfer?> Find(string id, CancellationToken cancellation = default) =>
        database.First<Transfer>(Select($"where t.id = {id}"), cancellation);

    /// <summary>
    /// The case as the member, the organisers of both sides, and those above may see it. For all others it does not
    /// exist.
    /// </summary>
    /// <param name="side">Which side the reader is on, where that is known.</param>
    public async Task<Transfer?> Open(
        Actor reader,
        string id,
        CancellationToken cancellation,
        TransferSide? side = null
    ) =>
        await Find(id, cancellation) is { } it && (side ?? await SideOf(it, reader, cancellation)) is { } known
            ? it.For(reader, known, clock.Now())
            : null;

    /// <summary>A member's own cases, latest first.</summary>
    public async Task<Transfer[]> OfMember(Actor member, CancellationToken cancellation) =>
        [
            .. (
                await database.Query<Transfer>(
                    Select($"where t.member = {member.Member} order by t.opened_at desc, t.id limit {Paging.Default}"),
                    cancellation
                )
            ).Select(it => it.For(member, TransferSide.Member, clock.Now())),
        ];

    /// <summary>What waits for the officer, the earliest deadline first.</summary>
    public async Task<Transfer[]> Waiting(Actor officer, string[] nodes, CancellationToken cancellation) =>
        AtDesk(
            officer,
            nodes,
            await database.Query<Transfer>(
                Select(
                    $"""
                    where (t.desk in {nodes} or t.above in {nodes})
                        and (t.member is null or t.member <> {Flow.Transfer.Barred(officer)})
                        order by t.deadline, t.id limit {Paging.Max}
                    """
                ),
                cancellation
            )
        );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await Waiting(officer, TransferRights.NodesOf(officer), cancellation)).Select(static it => new WorkItem(
            WorkItemKind.Transfer,
            it.Id,
            it.Member is null ? it.SourceName : it.MemberName,
            it.Since,
            it.Deadline
        ));

    /// <summary>
    /// Cases from, to or through the officer's nodes, and those of units below them that the officer opened; the latest
    /// change first.
    /// </summary>
    public async Task<Transfer[]> Involved(Actor officer, string[] nodes, CancellationToken cancellation)
    {
        Sql involved = $"""
            where t.submitted_at is not null and (t.source in {nodes} or t.target in {nodes}
                or t.source_office in {nodes} or t.target_office in {nodes}
                or t.id in (
                    select s.transfer from transfer_step s join transfer u on u.id = s.transfer
                        join node n on n.id = u.source
                    where s.seq = 1 and s.actor = {officer.Member} and u.member is null
                        and exists (select 1 from node o where o.id in {nodes}
                            and substr(n.path, 1, length(o.path)) = o.path)))
            order by t.since desc, t.id limit {Paging.Max}
            """;
        return AtDesk(officer, nodes, await database.Query<Transfer>(Select(involved), cancellation));
    }

    public Task<IReadOnlyList<TransferStep>> Steps(string id, CancellationToken cancellation) =>
        database.Query<TransferStep>(
            $"select seq, at, action, state, actor_name as name, place, note from transfer_step where transfer = {id} order by seq",
            cancellation
        );

    public Task<IReadOnlyList<TransferPaper>> Papers(string id, CancellationToken cancellation = default) =>
        database.Query<TransferPaper>(
            $"""
            select slot, media, sha256, at, put_by, accepted, checked_by, checked_name, checked_at, why
                from transfer_paper where transfer = {id} order by slot
            """,
            cancellation
        );

    public Task<IReadOnlyList<ContactLine>> Contact(string id, CancellationToken cancellation) =>
        database.Query<ContactLine>(
            $"select field, text from transfer_contact where transfer = {id} order by field",
            cancellation
        );

    public Task<IReadOnlyList<SentFiling>> Sent(string id, CancellationToken cancellation) =>
        database.Query<SentFiling>(
            $"""
            select f.sent_to as "to", coalesce(n.name, '') as addressee, f.queued_at, f.receipt_at
            from filing f left join node n on n.id = f.addressee and n.dissolved_at is null where f.matter = {id}
                order by f.sent_to
            """,
            cancellation
        );

    public Task<IReadOnlyList<OutreachLine>> Outreach(string id, CancellationToken cancellation) =>
        database.Query<OutreachLine>(
            $"select at, way, note, made_by_name as name from outreach where transfer = {id} order by at, id limit {Paging.Max}",
            cancellation
        );

    /// <summary>Names of those whom a case moves.</summary>
    public Task<IReadOnlyList<string>> Names(string id, CancellationToken cancellation) =>
        database.Query<string>(
            $"select m.name from transfer_member t join member m on m.id = t.member where t.transfer = {id} order by m.name, m.id",
            cancellation
        );

    /// <summary>Branches of the tree whose name, or the name of what stands above, holds the text.</summary>
    public Task<IReadOnlyList<TransferTarget>> Targets(string text, int count, CancellationToken cancellation)
    {
        var like = Like.Word(text);
        return database.Query<TransferTarget>(
            $"""
            select n.id, n.name, n.kind, p.name as above
            from node n left join node p on p.id = n.parent
            where n.dissolved_at is null and n.parent is not null and n.kind in ('Branch', 'JointBranch', 'Group')
                and (n.name like {like} escape '!' or p.name like {like} escape '!')
            order by case when n.name like {like} escape '!' then 0 else 1 end, length(n.name), n.name,
                n.id limit {count}
            """,
            cancellation
        );
    }

    /// <summary>Branches that stand beside a node.</summary>
    public Task<IReadOnlyList<TransferTarget>> Near(string node, int count, CancellationToken cancellation) =>
        database.Query<TransferTarget>(
            $"""
            select n.id, n.name, n.kind, p.name as above
            from node own join node p on p.id = own.parent join node n on n.parent = p.id
            where own.id = {node} and n.id <> own.id and n.dissolved_at is null and n.kind in ('Branch', 'JointBranch',
                'Group')
            order by n.name, n.id limit {count}
            """,
            cancellation
        );

    /// <summary>Whether anybody has invited or visited the member too recently for another to do so.</summary>
    internal async Task<bool> WasSoughtLately(string member, DateTimeOffset now) =>
        await database.First<long?>(PocketService.SoughtLately(member, now)) is not null;

    /// <summary>The running case that names the member; null where there is none.</summary>
    public Task<string?> RunningOf(string member) =>
        database.First<string>($"select transfer from transfer_member where member = {member} and running = 1");

    /// <summary>The node and those above it, from itself to the root; empty where it does not exist.</summary>
    public async Task<IReadOnlyList<NodeRow>> Line(string? node, CancellationToken cancellation = default)
    {
        if (
            node is null
            || await database.First<string>($"select path from node where id = {node}", cancellation) is not { } path
        )
        {
            return [];
        }

        var ids = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var rows = await database.Query<NodeRow>(
            $"select id, parent, kind, name, path from node where id in {ids} and dissolved_at is null",
            cancellation
        );
        return [.. rows.OrderByDescending(row => Array.IndexOf(ids, row.Id))];
    }

    /// <summary>Everyone on the node's own roster, at most one more than may move at once.</summary>
    public Task<IReadOnlyList<Standing>> Roster(string node, CancellationToken cancellation = default) =>
        database.Query<Standing>(
            $"select id as member, version, node, category, relation from member m where {MemberQueries.OnOwnRoster(node)} order by id limit {TransferLimits.MaxUnit + 1}",
            cancellation
        );

    /// <summary>How many of the node's own roster a running case holds.</summary>
    public async Task<int> Held(string node, CancellationToken cancellation = default) =>
        (int)
            await database.First<long>(
                $"select count(*) from transfer_member t join member m on m.id = t.member where {MemberQueries.OnOwnRoster(node)} and t.running = 1",
                cancellation
            );

    /// <summary>Those whom the case moves, as they are now, ordered by id.</summary>
    internal Task<IReadOnlyList<Standing>> Standings(string id) =>
        database.Query<Standing>(
            $"""
            select m.id as member, m.version, m.node, m.category, m.relation
            from transfer_member t join member m on m.id = t.member where t.transfer = {id} order by m.id
            """
        );

    /// <summary>Whether the case has a signed letter, which another installation may have taken.</summary>
    internal async Task<bool> HasLeft(string id) =>
        await database.First<string>($"select partner from signed_letter where transfer = {id} and theirs = ''")
            is not null;

    internal Task<IReadOnlyList<Filing>> Filings(string id) =>
        database.Query<Filing>(
            $"""select id, sent_to as "to", addressee, body, next_at, attempts, receipt from filing where matter = {id} order by id"""
        );

    /// <summary>Cases whose clock or filing is due.</summary>
    internal Task<IReadOnlyList<string>> Due(DateTimeOffset now, int count, CancellationToken cancellation = default) =>
        database.Query<string>(
            $"""
            select id from (
                select id, alarm_at as due from transfer where alarm_at <= {now}
                union all select id, expires_at from transfer where expires_at <= {now}
                union all select matter, next_at from filing where next_at <= {now}
                    and sent_to in ('Source', 'Target')) due
            group by id order by min(due) limit {count}
            """,
            cancellation
        );

    private static Sql Select(Sql which) =>
        $"""
            select t.id, t.kind, t.member, t.member_name, t.source, t.source_name, t.source_office, t.target,
                t.target_name, t.target_office, t.reason, t.note,
                t.opened_at, t.members as count, t.state, t.version, t.since, t.desk, t.desk_name, t.above,
                    t.above_name, t.reminded, t.deadline, t.alarm_at,
                t.expires_at, t.submitted_at, t.issued_at, t.received_at, t.accepted_at, t.closed_at, t.letter_number,
                    t.letter_until, t.dues_from, t.why,
                (select count(*) from transfer_step s where s.transfer = t.id) as steps,
                case when t.member is null then (select s.actor from transfer_step s where s.transfer = t.id
                    and s.seq = 1) end as opened_by
            from transfer t {which}
            """;

    private Transfer[] AtDesk(Actor officer, string[] nodes, IReadOnlyList<Transfer> cases) =>
        [
            .. cases.Select(it =>
                it.For(
                    officer,
                    nodes.Contains(it.Source) || nodes.Contains(it.SourceOffice) || it.OpenedBy == officer.Member
                        ? TransferSide.Source
                        : TransferSide.Target,
                    clock.Now()
                )
            ),
        ];

    private async Task<TransferSide?> SideOf(Transfer it, Actor reader, CancellationToken cancellation)
    {
        if (it.Member == reader.Member)
        {
            return TransferSide.Member;
        }

        // A draft is nobody's but the member's.
        if (!it.IsSent)
        {
            return null;
        }

        if (
            TransferRights.Holds(reader, it.Source)
            || TransferRights.Holds(reader, it.SourceOffice)
            || (it.OpenedBy == reader.Member && TransferRights.Opened(reader, it, await Line(it.Source, cancellation)))
        )
        {
            return TransferSide.Source;
        }

        if (TransferRights.Holds(reader, it.Target) || TransferRights.Holds(reader, it.TargetOffice))
        {
            return TransferSide.Target;
        }

        if (TransferRights.Holds(reader, it.Desk) || TransferRights.Holds(reader, it.Above))
        {
            return it.Turn is TransferTurn.SourceBranch or TransferTurn.SourceCommittee
                ? TransferSide.Source
                : TransferSide.Target;
        }

        foreach (var node in new[] { it.Source, it.Target }.OfType<string>())
        {
            if (await organisation.Node(node, cancellation) is { } row && TransferRights.Covers(reader, row.Path))
            {
                return TransferSide.Above;
            }
        }

        return null;
    }
}
