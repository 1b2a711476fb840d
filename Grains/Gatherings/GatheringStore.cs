using Dapper;
using Grains.Points;
using Storage;

namespace Grains.Gatherings;

/// <summary>What a room starts from. Throws <see cref="System.Data.Common.DbException"/> while the database is away.</summary>
public sealed class GatheringStore(HubDatabase database) : IGatheringStore, IFeature
{
    /// <summary>Awards older than this are looked after by the clock; younger ones their gathering is paying now.</summary>
    private static readonly TimeSpan DueGrace = TimeSpan.FromSeconds(10);

    public async Task<bool> Create(GatheringCharter charter, GatheringTerms terms, string epoch, CancellationToken cancellation) =>
        await database.WriteAsync((_, transaction) => transaction.Execute($"""
            insert into gathering (
                id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name, opens_at, summoned_at,
                state, opened_at, closes_at, closed_at, slow_seconds, epoch, head, fence, alive_at, frozen, sms, emergency)
            values (
                {charter.Id}, {charter.Node}, {charter.NodePath}, {charter.NodeName}, {charter.Subtree}, {charter.Type}, {charter.Topic},
                {charter.Activists}, {charter.Summoner}, {charter.SummonerName}, {charter.OpensAt}, {charter.SummonedAt},
                {terms.State}, {terms.OpenedAt}, {terms.ClosesAt}, {terms.ClosedAt}, {terms.SlowSeconds}, {epoch}, 0, 0, {charter.SummonedAt}, 0,
                {charter.Sms}, {charter.Emergency?.ToString() ?? ""})
            on conflict do nothing
            """), cancellation) == 1;

    public Task<GatheringRow?> Take(string gathering, CancellationToken cancellation) => database.WriteAsync(
        async (_, transaction) =>
            await transaction.Query<GatheringData>($"update gathering set fence = fence + 1 where id = {gathering} returning *") is [var row]
                ? new GatheringRow(row.Charter, row.Terms, row.Epoch, row.Head, row.Fence, row.AliveAt)
                : null,
        cancellation);

    public async Task<IReadOnlyList<RosterLine>> Freeze(GatheringCharter charter, CancellationToken cancellation)
    {
        var (id, node, within) = (charter.Id, charter.Node, Within(charter));
        Sql attends = $"""
            m.category in ('Full', 'Probationary', 'Disciplined')
            or ({charter.Activists} = 1 and m.category in ('Activist', 'Applicant', 'Candidate'))
            """;
        await database.WriteAsync(
            async (_, transaction) =>
            {
                if (await transaction.Execute($"update gathering set frozen = 1 where id = {id} and frozen = 0") == 0)
                {
                    return false;
                }

                // Seat holders, guests and instructors have no place on a roster (rules §1); those under disciplinary probation attend.
                await transaction.Execute($"""
                    insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
                    select {id}, m.id, m.name, n.name, m.category, m.relation,
                        case when m.category in ('Full', 'Probationary', 'Disciplined') then 1 else 0 end,
                        case when m.category = 'Full' and m.relation = 'Registered' then 1 else 0 end
                    from member m
                    join node n on n.id = m.node
                    where {within} and ({attends})
                    """);

                // Who belongs beside a home roster: a card and a seat count for no vote here, a seat is not expected either.
                // Who is on the roster by home stays as that.
                await transaction.Execute($"""
                    insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
                    select {id}, m.id, m.name, h.name, m.category, case when s.kind = 'Card' then 'ActivityCard' else m.relation end,
                        case when s.kind <> 'Seat' and m.category in ('Full', 'Probationary', 'Disciplined') then 1 else 0 end, 0
                    from node n
                    join membership s on s.node = n.id and s.until is null and s.kind <> 'Home'
                    join member m on m.id = s.member
                    join node h on h.id = m.node
                    where {within} and (s.kind in ('Seat', 'Life') or {attends})
                    order by case when s.kind = 'Seat' then 1 else 0 end
                    on conflict do nothing
                    """);

                // A policy of the organisation above lets full members whose formal relation is elsewhere vote (S0-35): marked
                // on the line. Only those on the node's own roster: a guest votes at home.
                await transaction.Execute($"""
                    update roster_line set eligible = 1, granted = 1
                    where gathering = {id} and category = 'Full' and eligible = 0
                        and member in (select m.id from member m where m.node = {node})
                        and exists (
                            select 1 from vote_policy p
                            where p.node = {node} and p.allowed = 1 and p.since <= {charter.OpensAt} and p.until > {charter.OpensAt}
                                and p.version = (select max(l.version) from vote_policy l where l.node = p.node))
                    """);
                return true;
            },
            cancellation);
        return await database.Query<RosterLine>($"""
            select member, name, unit, category, relation, expected, eligible, granted from roster_line where gathering = {id} order by member
            """, cancellation);
    }

    /// <summary>Whom a planned gathering would expect if it opened now: the same people as <see cref="Freeze"/> then finds.</summary>
    internal static Sql Expected(GatheringCharter charter) => $"""
        select m.id as member from member m join node n on n.id = m.node
        where {Within(charter)} and m.category in ('Full', 'Probationary', 'Disciplined')
        union
        select m.id from node n join membership s on s.node = n.id and s.until is null and s.kind not in ('Home', 'Seat') join member m on m.id = s.member
        where {Within(charter)} and m.category in ('Full', 'Probationary', 'Disciplined')
        """;

    private static Sql Within(GatheringCharter charter) => $"""
        n.dissolved_at is null
        and (n.id = {charter.Node} or ({charter.Subtree} = 1 and n.path >= {charter.NodePath} and n.path < {Paths.End(charter.NodePath)}))
        """;

    public Task<IReadOnlyList<AttendanceMark>> Marks(string gathering, CancellationToken cancellation) =>
        database.Query<AttendanceMark>($"select member, inside, at from attendance_mark where gathering = {gathering} order by id", cancellation);

    public Task<IReadOnlyList<Excuse>> Excuses(string gathering, CancellationToken cancellation) => database.Query<Excuse>(
        $"""select member, reason, excused_by as "by", at from excuse where gathering = {gathering} order by member""", cancellation);

    public Task<IReadOnlyList<Reminder>> Reminders(string gathering, CancellationToken cancellation) => database.Query<Reminder>(
        $"select member, reminded_at as at from roster_line where gathering = {gathering} and reminded_at is not null", cancellation);

    public Task<IReadOnlyList<ReactionFact>> Reactions(string gathering, CancellationToken cancellation) => database.Query<ReactionFact>(
        $"""select seq, member, emoji, 1 as "on", at from reaction where gathering = {gathering} order by seq, member, emoji""", cancellation);

    public async Task<PollRows> Polls(string gathering, CancellationToken cancellation)
    {
        var seals = PollSeals.Of(database);
        await seals.Learn(gathering, cancellation);
        var prepared = await database.Query<string>($"select form from prepared_poll where gathering = {gathering} order by poll", cancellation);
        var ballots = await database.Query<BallotRow>(
            $"select poll, member, id, choices from ballot where gathering = {gathering} order by poll, member", cancellation);
        var counts = await database.Query<BallotCountRow>($"select poll, counts from ballot_count where gathering = {gathering} order by poll", cancellation);
        return new PollRows(
            [.. prepared.Select(PollJson.Form)],
            [.. ballots.Select(static row => new Ballot(row.Poll, row.Member, row.Id, row.Choices is null ? null : PollJson.Numbers(row.Choices)))],
            [.. counts.Select(row => new BallotCount(row.Poll, seals.Open(gathering, row.Poll, row.Counts)))]);
    }

    public async Task<RulesRows> PostingRules(GatheringCharter charter, CancellationToken cancellation)
    {
        var nodes = charter.NodePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var rules = await database.Query<PostingRules>(
            $"select node, version, text from posting_rules where node in {nodes} order by version desc", cancellation);
        var consents = rules.Count == 0 ? [] : await database.Query<ConsentFact>(
            $"select node, version, member, at from posting_consent where node in {nodes}", cancellation);
        var nearest = nodes.Reverse().Select(node => rules.FirstOrDefault(row => row.Node == node)).FirstOrDefault(static row => row is not null);
        return new RulesRows(nearest, rules.FirstOrDefault(row => row.Node == charter.Node)?.Version ?? 0, consents);
    }

    public async Task<FlagRows> Flags(string gathering, CancellationToken cancellation) => new(
        await database.Query<(long, string, bool)>($"""
            select seq, member, case when settled is null then 0 else 1 end as settled from flag where gathering = {gathering} order by seq, member
            """, cancellation),
        await database.Query<AppealFact>($"""
            select seq, member, text, at, restored, decided_by, decided_at from appeal where gathering = {gathering} order by seq
            """, cancellation));

    // What a message earned is in its author's ledger, or still due.
    public Task<IReadOnlyList<long>> Spoke(string gathering, CancellationToken cancellation) => database.Query<long>($"""
        select m.seq from message m
        where m.gathering = {gathering} and m.kind = 'Message' and (
            exists (
                select 1 from ledger l
                where l.member = m.author and l.rule = 'spoke' and l.source = m.gathering || '/' || m.seq and l.reversal = 0 and l.points > 0)
            or exists (
                select 1 from award_due d
                where d.member = m.author and d.rule = 'spoke' and d.source = m.gathering || '/' || m.seq and d.reverses = 0))
        order by m.seq
        """, cancellation);

    public async Task<MinutesVersion?> LatestMinutes(string gathering, CancellationToken cancellation) =>
        (await database.First<MinutesRow>($"{MinutesRow.Select} where gathering = {gathering} order by version desc limit 1", cancellation))?.Minutes;

    public async Task<IReadOnlyList<Entry>> Entries(string gathering, long after, int count, CancellationToken cancellation) =>
    [
        .. (await database.Query<EntryRow>(
            $"{EntryRow.Select} where gathering = {gathering} and seq > {after} order by seq limit {count}", cancellation)).Select(static row => row.Entry),
    ];

    public Task<IReadOnlyList<Award>> Due(string gathering, int count, CancellationToken cancellation) => database.Query<Award>($"""
        select member, rule, source, at, reverses
        from award_due where gathering = {gathering} order by at, member, rule, source, reverses limit {count}
        """, cancellation);

    public Task<IReadOnlyList<string>> Pending(DateTimeOffset now, CancellationToken cancellation) => database.Query<string>($"""
        select id from gathering where (state = 'Planned' and opens_at <= {now}) or state = 'Open'
        union
        select gathering from award_due where at < {now - DueGrace} and gathering >= {"g-"} and gathering < {"g."}
        """, cancellation);

    [method: ExplicitConstructor]
    private sealed record BallotRow(string Poll, string Member, string Id, string? Choices);

    [method: ExplicitConstructor]
    private sealed record BallotCountRow(string Poll, string Counts);
}
