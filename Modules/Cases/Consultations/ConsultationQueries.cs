using Microsoft.Extensions.Options;

namespace Modules.Cases;

/// <summary>Somebody who may answer at a desk. <see cref="Online"/>: known to officers only.</summary>
[method: ExplicitConstructor]
public sealed record DeskOfficer(string Member, string Name, Role Role)
{
    public bool? Online { get; init; }
}

/// <summary>The people of one consultation. Neither list has the member who asked.</summary>
/// <param name="Newcomers">Officers of the desk who read it only if the member agrees.</param>
public sealed record ConsultationParties(bool MemberReads, DeskOfficer[] Officers, DeskOfficer[] Newcomers)
{
    /// <summary>The officer who has it in hand is paused, so any other may take it.</summary>
    public bool IsReleased { get; init; }
}

/// <summary>The node that answers.</summary>
[method: ExplicitConstructor]
public sealed record Desk(string Node, string NodeName);

/// <summary>How long the members of a desk wait for a first reply: numbers only, times in seconds.</summary>
/// <param name="Asked">Consultations opened in the last <paramref name="Days"/>.</param>
/// <param name="Replied">Those of them that have a first reply.</param>
/// <param name="InTime">Those of them whose first reply came within the limit.</param>
/// <param name="MedianSeconds">Of the replied; null where there is none. Nearest rank, as is <paramref name="P90Seconds"/>.</param>
/// <param name="Waiting">Waiting for an answer now, whenever opened.</param>
/// <param name="Overdue">Those of the waiting that wait longer than the limit.</param>
public sealed record ConsultationFigures(
    int Days,
    long LimitSeconds,
    int Asked,
    int Replied,
    int InTime,
    long? MedianSeconds,
    long? P90Seconds,
    int Waiting,
    int Overdue
);

/// <summary>
/// Loads and founds consultations, and reads them for their parties; everything else goes through the grain and the
/// journal.
/// </summary>
public sealed class ConsultationQueries(HubDatabase database, IOptions<ConsultationOptions> options)
    : IFeature,
        IWorklistSource
{
    /// <summary>Consultations of one list.</summary>
    private const int Max = 200;
    private static readonly string[] Roles = [.. Rights.DeskRoles.Select(static role => role.ToString())];

    /// <summary>
    /// Who answers a member: the nearest node on the way up from the member's branch whose committee has somebody other
    /// than the member. Null where there is none.
    /// </summary>
    public Task<Desk?> Desk(string member, DateTimeOffset now, CancellationToken cancellation = default) =>
        DeskFrom(HomeOf(member), member, now, cancellation);

    /// <summary>Whom the member can also ask where this one has had no reply in time.</summary>
    public Task<Desk?> DeskAbove(Consultation it, DateTimeOffset now, CancellationToken cancellation = default) =>
        DeskFrom(ParentOf(it.Node), it.Member, now, cancellation);

    /// <summary>Whether its author can pass it on without waiting: it went to a 党小组, or nobody reads it now.</summary>
    public async Task<bool> IsStranded(Consultation it, ConsultationParties parties) =>
        (parties.Officers is [] && parties.Newcomers is [])
        || await database.First<long>($"select count(*) from node where id = {it.Node} and kind = 'Group'") > 0;

    /// <summary>The question to the committee above that has come of this one.</summary>
    public Task<string?> AskedAbove(Consultation it) =>
        database.First<string>(
            $"select id from consultation where member = {it.Member} and below = {it.Id} and head > 0"
        );

    /// <summary>
    /// How many questions below the officer's desks have waited beyond the limit. The level above learns nothing else
    /// of them.
    /// </summary>
    public async Task<long> LateBelow(Actor officer, DateTimeOffset now, CancellationToken cancellation = default) =>
        (
            await OfficerScope.Read(
                OfficerScope.PathsOf(officer, static (actor, path) => Rights.AuthorizeDesk(actor, path.Split('/')[^2])),
                path =>
                    database.Query<long>(
                        $"""
                        select count(*) from consultation join node n on n.id = consultation.node
                        where waiting_since is not null and waiting_since <= {now - options.Value.FirstReplyLimit}
                            and n.path > {path} and n.path < {Paths.End(path)} and {IsUnderDesk()}
                        """,
                        cancellation
                    )
            )
        ).Sum();

    private static Sql HomeOf(string member) =>
        $"select {BranchOfGroup.IdOf($"m.node")} from member m where m.id = {member}";

    private static Sql ParentOf(string node) => $"select parent from node where id = {node}";

    private Task<Desk?> DeskFrom(Sql start, string member, DateTimeOffset now, CancellationToken cancellation) =>
        database.First<Desk>(
            $"""
            with recursive line (id, parent, name, path, dissolved_at) as (
                select id, parent, name, path, dissolved_at from node where id = ({start})
                union all
                select n.id, n.parent, n.name, n.path, n.dissolved_at from line join node n on n.id = line.parent)
            select d.id as node, d.name as node_name from line d
            where d.dissolved_at is null and (
                select 1 from office o
                where o.node = d.id and o.member <> {member} and o.role in {Roles} and o.since <= {now}
                    and (o.until is null or o.until > {now}) and not {LeaverRows.IsPaused($"o.member")} limit 1) = 1
            order by length(d.path) desc limit 1
            """,
            cancellation
        );

    /// <summary>The committee of a node, secretary first; a person once, with the first of several posts.</summary>
    public async Task<IReadOnlyList<DeskOfficer>> Officers(
        string node,
        DateTimeOffset now,
        CancellationToken cancellation = default
    ) => [.. (
                await database.Query<DeskOfficer>(
                    $"""
                    select o.member, m.name, o.role
                    from office o join member m on m.id = o.member
                    where o.node = {node} and o.role in {Roles} and o.since <= {now}
                        and (o.until is null or o.until > {now}) and not {LeaverRows.IsPaused($"o.member")}
                    """,
                    cancellation
                )
            ).OrderBy(static o => Array.IndexOf(Rights.DeskRoles, o.Role)).ThenBy(static o => o.Member, StringComparer.Ordinal).DistinctBy(static o => o.Member)];

    /// <summary>How many consultations of the member are not closed.</summary>
    public Task<long> OpenCount(string member) =>
        database.First<long>(
            $"select count(*) from consultation where member = {member} and state <> 'Closed' and head > 0"
        );

    /// <summary>
    /// Writes the row (head 0) of a consultation that is not yet there for anyone, and takes it; where the id exists,
    /// that one.
    /// </summary>
    public async Task<Consultation> Found(Consultation it)
    {
        Sql found = $"""
            insert into consultation (id, member, member_name, node, node_name, topic, subject, opened_at, below, state,
                head, fence)
            values ({it.Id}, {it.Member}, {it.MemberName}, {it.Node}, {it.NodeName}, {it.Topic}, {it.Subject},
                {it.OpenedAt}, {it.Below}, 'Waiting', 0, 1)
            on conflict (id) do update set fence = consultation.fence + 1
            returning {Columns()}
            """;
        return (await Write(found, CancellationToken.None))!;
    }

    /// <summary>
    /// Raises the fence by one and reads the row: from now on no older activation can write. Null where there is none.
    /// </summary>
    public Task<Consultation?> Take(string id, CancellationToken cancellation = default)
    {
        Sql take = $"update consultation set fence = fence + 1 where id = {id} returning {Columns()}";
        return Write(take, cancellation);
    }

    /// <summary>Entries after <paramref name="after"/>, in order, at most <paramref name="count"/>.</summary>
    public async Task<ConsultationEntry[]> Entries(
        string id,
        long after,
        int count,
        CancellationToken cancellation = default
    ) =>
        [
            .. (
                await database.Query<EntryRow>(
                    $"""
                    select seq, kind, at, author, client_id, body from consultation_entry where consultation = {id}
                        and seq > {after} order by seq limit {count}
                    """,
                    cancellation
                )
            ).Select(static row => row.Entry),
        ];

    public Task<IReadOnlyList<ReadMark>> Marks(string id, CancellationToken cancellation = default) =>
        database.Query<ReadMark>(
            $"select member, seq, at from consultation_mark where consultation = {id} order by member",
            cancellation
        );

    public async Task<Consultation?> Find(string id, CancellationToken cancellation = default) =>
        (await Read($"where id = {id} and head > 0", cancellation)) is [var it] ? it : null;

    /// <summary>
    /// The consultation as the member who asked and its readers at the desk see it. For everyone else, those above and
    /// those who run the hub among them, it does not exist.
    /// </summary>
    public async Task<Consultation?> Open(Actor reader, string id, CancellationToken cancellation) =>
        await Find(id, cancellation) is { } it
        && (it.Member == reader.Member || Rights.AuthorizeDesk(reader, it.Node) is null)
            ? (await ReadBy(reader.Member, [it], cancellation)).FirstOrDefault()
            : null;

    /// <summary>Who reads it at this moment, and who of its desk does not.</summary>
    public async Task<ConsultationParties> Parties(
        Consultation it,
        DateTimeOffset now,
        CancellationToken cancellation = default
    )
    {
        var readers = await ConsultationReaders.Read(database, [it], cancellation);
        var desk = (await Officers(it.Node, now, cancellation))
            .Where(officer => officer.Member != it.Member)
            .ToLookup(officer => readers.Reads(it, officer.Member));
        return new ConsultationParties(readers.Reads(it, it.Member), [.. desk[true]], [.. desk[false]])
        {
            IsReleased = readers.Released(it).Officer != it.Officer,
        };
    }

    /// <summary>The member's own, newest first.</summary>
    public async Task<Consultation[]> OfMember(string member, CancellationToken cancellation = default) =>
        await ReadBy(
            member,
            await Read($"where member = {member} and head > 0 order by opened_at desc, id limit {Max}", cancellation),
            cancellation
        );

    /// <summary>Whether earlier threads may be withheld. It does not tell whether there are any.</summary>
    public async Task<bool> IsLocked(string member, CancellationToken cancellation) =>
        await database.First<long>(
            $"""
            select count(*) from dues_request r join member m on m.id = r.member
                join credential c on c.member = r.member
            where r.member = {member} and {IdentityLock.Locks} and {IdentityLock.IsReset}
            """,
            cancellation
        ) > 0;

    /// <summary>
    /// What the desks of these nodes have in hand: who has waited longest first, then what is answered, the latest question
    /// first. Or what they have closed. The officer's own questions are left out.
    /// </summary>
    public async Task<Consultation[]> OfDesk(
        string[] nodes,
        string officer,
        bool closed,
        CancellationToken cancellation = default
    ) =>
        await ReadBy(
            officer,
            closed
                ? await Read(
                    $"""
                    where node in {nodes} and member <> {officer} and state = 'Closed' and head > 0
                        order by closed_at desc, id limit {Max}
                    """,
                    cancellation
                )
                : await Read(
                    $"""
                    where node in {nodes} and member <> {officer} and state <> 'Closed' and head > 0
                    order by case when waiting_since is null then 1 else 0 end, waiting_since, opened_at desc,
                        id limit {Max}
                    """,
                    cancellation
                ),
            cancellation
        );

    /// <summary>
    /// Those that wait since a moment between these two, the second included. Who has moved on waits no more.
    /// </summary>
    internal async Task<IEnumerable<Consultation>> Waiting(
        DateTimeOffset after,
        DateTimeOffset until,
        CancellationToken cancellation
    ) =>
        (
            await Read(
                $"where waiting_since > {after} and waiting_since <= {until} and state <> 'Closed' and head > 0",
                cancellation
            )
        ).Where(static it => !it.Moved);

    /// <summary>Nodes whose members' questions the officer answers.</summary>
    public static string[] DesksOf(Actor officer) =>
        [
            .. officer
                .Offices.Select(static o => o.Node)
                .Distinct()
                .Where(node => Rights.AuthorizeDesk(officer, node) is null),
        ];

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await OfDesk(DesksOf(officer), officer.Member, closed: false, cancellation))
            .Where(it =>
                it is { WaitingSince: not null, Moved: false } && (it.Officer ?? officer.Member) == officer.Member
            )
            .Select(it => new WorkItem(
                WorkItemKind.Consultation,
                it.Id,
                it.Subject,
                it.WaitingSince,
                it.WaitingSince + options.Value.FirstReplyLimit
            ));

    public async Task<ConsultationFigures> Figures(
        string node,
        int days,
        DateTimeOffset now,
        TimeSpan limit,
        CancellationToken cancellation = default
    )
    {
        var rows = await database.Query<ReplyRow>(
            $"select opened_at, first_reply_at from consultation where node = {node} and head > 0 and opened_at >= {now.AddDays(-days)}",
            cancellation
        );
        // Who has moved on waits no more.
        var waiting = await database.Query<long>(
            $"""
            select waiting_since from consultation where node = {node} and head > 0 and state <> 'Closed'
                and waiting_since is not null and {IsUnderDesk()}
            """,
            cancellation
        );
        var waits = rows.Where(static r => r.FirstReplyAt is not null)
            .Select(static r => r.FirstReplyAt!.Value - r.OpenedAt)
            .Order()
            .ToArray();
        return new ConsultationFigures(
            days,
            (long)limit.TotalSeconds,
            rows.Count,
            waits.Length,
            waits.Count(w => w <= limit),
            Rank(50),
            Rank(90),
            waiting.Count,
            waiting.Count(w => now - w.Moment() > limit)
        );

        long? Rank(int percent) =>
            waits.Length == 0 ? null : (long)waits[(((waits.Length * percent) + 99) / 100) - 1].TotalSeconds;
    }

    private async Task<Consultation[]> ReadBy(string reader, Consultation[] threads, CancellationToken cancellation)
    {
        if (threads is [])
        {
            return [];
        }

        var readers = await ConsultationReaders.Read(database, threads, cancellation);
        return [.. threads.Where(it => readers.Reads(it, reader)).Select(it => readers.Released(it).For(reader))];
    }

    private async Task<Consultation[]> Read(Sql which, CancellationToken cancellation)
    {
        var rows = await database.Query<Consultation>(
            $"select {Columns()}, not {IsUnderDesk()} as moved from consultation {which}",
            cancellation
        );
        if (rows.Count == 0)
        {
            return [];
        }

        var ids = rows.Select(static row => row.Id).ToArray();
        var marks = (
            await database.Query<MarkRow>(
                $"select consultation, member, seq, at from consultation_mark where consultation in {ids} order by consultation, member",
                cancellation
            )
        ).ToLookup(static mark => mark.Consultation, static mark => new ReadMark(mark.Member, mark.Seq, mark.At));
        return [.. rows.Select(row => row with { Marks = [.. marks[row.Id]] })];
    }

    private async Task<Consultation?> Write(Sql sql, CancellationToken cancellation) =>
        await database.Returning<Consultation>(sql, cancellation) is [var it] ? it : null;

    private static Sql Columns() =>
        $"""
            id, member, member_name, node, node_name, topic, subject, opened_at, state, officer, officer_name, waiting_since, first_reply_at, closed_at,
            helped, head, fence, taken_at, stage, wakes_at, above, below
            """;

    /// <summary>Whether the member's node still lies under the desk.</summary>
    private static Sql IsUnderDesk() =>
        $"""
            exists (select 1 from member asker join node own on own.id = asker.node
                join node d on d.id = consultation.node
                where asker.id = consultation.member and substr(own.path, 1, length(d.path)) = d.path)
            """;

    [method: ExplicitConstructor]
    private sealed record EntryRow(
        long Seq,
        ConsultationEntryKind Kind,
        DateTimeOffset At,
        string Author,
        string? ClientId,
        string Body
    )
    {
        public ConsultationEntry Entry
        {
            get
            {
                var body = ConsultationBody.Read(Body);
                return new ConsultationEntry(
                    Seq,
                    Kind,
                    At,
                    Author,
                    body.AuthorName,
                    ClientId,
                    body.Subject,
                    body.SubjectName,
                    body.Text,
                    body.Picture,
                    body.Value,
                    body.File
                );
            }
        }
    }

    [method: ExplicitConstructor]
    private sealed record MarkRow(string Consultation, string Member, long Seq, DateTimeOffset At);

    [method: ExplicitConstructor]
    private sealed record ReplyRow(DateTimeOffset OpenedAt, DateTimeOffset? FirstReplyAt);
}
