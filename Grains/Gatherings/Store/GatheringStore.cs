using System.Data.Common;
using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// The SQL implementation of <see cref="IGatheringStore"/>. It creates gatherings (meetings), freezes their rosters (participant lists), and reads
/// what a gathering's grain needs to load its in-memory state. The methods throw <see cref="DbException"/> while the database is
/// unavailable.
/// </summary>
public sealed class GatheringStore(HubDatabase database) : IGatheringStore, IFeature
{
    /// <summary>
    /// The background job picks up unpaid awards that are older than this. Newer ones are still being paid by their
    /// gathering.
    /// </summary>
    private static readonly TimeSpan DueGrace = TimeSpan.FromSeconds(10);

    public Task<bool> Create(GatheringInfo info, GatheringTerms terms, string epoch, CancellationToken cancellation)
    {
        // Records who sent the summons, like any other command.
        var commandRecord = CommandWrite.InsertCreation(info.Summoner, info.SummonedAt, info.Id);
        return database.WriteAsync(
            async (_, transaction) =>
            {
                var created = await transaction.Execute(Insert(info, terms, epoch)) == 1;
                if (created)
                {
                    await transaction.Execute(commandRecord);
                }

                if (created && info.WasPlanned())
                {
                    await StoreUnits(transaction, info);
                }

                // A meeting that counts for an earlier year queues a recount of the branch's duties.
                if (created && info.EarlierYear() is not null)
                {
                    await transaction.Execute(DutyTouch.Row(info.Id, null, DutyTouch.GatheringPriority));
                }

                return created;
            },
            cancellation
        );
    }

    /// <summary>Inserts the gathering with an empty log (head 0), whose random id is the epoch.</summary>
    public static Sql Insert(GatheringInfo info, GatheringTerms terms, string epoch) =>
        $"""
            insert into gathering (
                id, node, node_path, node_name, subtree, type, topic,
                activists, summoner, summoner_name, opens_at, summoned_at,
                state, opened_at, closes_at, closed_at, slow_seconds,
                epoch, head, fence, alive_at, frozen,
                sms, emergency, place, guests, proceedings,
                recorder, activity, trial, for_year, due_at, branches)
            values (
                {info.Id}, {info.Node}, {info.NodePath}, {info.NodeName}, {info.Subtree}, {info.Type}, {info.Topic},
                {info.Activists}, {info.Summoner}, {info.SummonerName}, {info.OpensAt}, {info.SummonedAt},
                {terms.State}, {terms.OpenedAt}, {terms.ClosesAt}, {terms.ClosedAt}, {terms.SlowSeconds},
                {epoch}, 0, 0, {info.SummonedAt}, 0,
                {info.Sms}, {info.Emergency?.ToString()
                ?? ""}, {info.Place}, {info.Guests}, {terms.Proceedings.ToJson()},
                {terms.Proceedings.Recorder?.Member}, {info.Activity}, {info.Trial}, {info.ForYear},
                {FirstDueAt(info, terms)}, {ChosenBranches.ToColumn(info.Branches)})
            on conflict do nothing
            """;

    private static DateTimeOffset? FirstDueAt(GatheringInfo info, GatheringTerms terms) =>
        terms.State == GatheringState.Planned ? RoundSchedule.AheadFrom(info, terms.Proceedings.Agenda) : null;

    private static Sql InsertRoster(GatheringInfo info) =>
        $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible, granted)
            select {info.Id}, l.* from ({Rosters.Lines(info)}) l
            """;

    private static Sql Columns(string gathering) =>
        $"*, (select count(*) from late_entry l where l.gathering = {gathering}) as is_entered_late";

    /// <summary>Raises the fencing token, so that activations which loaded earlier can no longer commit.</summary>
    private static Sql RaiseFence(string gathering) =>
        $"update gathering set fence = fence + 1 where id = {gathering} returning {Columns(gathering)}";

    public async Task<GatheringRow?> TakeFence(string gathering, CancellationToken cancellation) =>
        ToRow(await database.Returning<GatheringData>(RaiseFence(gathering), cancellation));

    public async Task<GatheringRow?> Read(string gathering, CancellationToken cancellation) =>
        ToRow(
            await database.Query<GatheringData>(
                $"select {Columns(gathering)} from gathering where id = {gathering}",
                cancellation
            )
        );

    private static GatheringRow? ToRow(IReadOnlyList<GatheringData> found) =>
        found is [var row]
            ? new GatheringRow(row.Info, row.Terms, row.Epoch, row.Head, row.Fence, row.AliveAt, row.IsEnteredLate)
            : null;

    public async Task<IReadOnlyList<RosterLine>> FreezeRoster(GatheringInfo info, CancellationToken cancellation)
    {
        await database.WriteAsync(
            async (_, transaction) =>
            {
                var updated = await transaction.Execute(
                    $"update gathering set frozen = 1 where id = {info.Id} and frozen = 0"
                );
                var wasAlreadyFrozen = updated == 0;
                if (wasAlreadyFrozen)
                {
                    return false;
                }

                await StoreUnits(transaction, info);
                await transaction.Execute(InsertRoster(info));
                return true;
            },
            cancellation
        );
        return await database.Query<RosterLine>(
            $"""
            select member, name, unit, category, relation, expected, eligible, granted, on_site, conference_at, invited
            from roster_line
                where gathering = {info.Id} order by member
            """,
            cancellation
        );
    }

    public Task<RosterPlacement?> GetPlacement(
        GatheringInfo info,
        DateTimeOffset openedAt,
        CancellationToken cancellation
    ) => new RosterUnits(database).Read(info.Id, info.Node, info.Type, openedAt, cancellation);

    /// <summary>Builds lines for the invited among these members. Invitation reads the aliases g and m.</summary>
    public Task<IReadOnlyList<RosterLine>> Newcomers(
        string gathering,
        string[] members,
        CancellationToken cancellation
    ) =>
        database.Query<RosterLine>(
            $"""
            select m.id as member, m.name, {BranchOfGroup.PlaceName($"h")} as unit,
                m.category, m.relation, 0 as expected, 0 as eligible
            from gathering g join member m on m.id in {members} join node h on h.id = m.node
            where g.id = {gathering} and {Rosters.Invitation} is not null
            """,
            cancellation
        );

    /// <summary>Stores which units the gathering spans now. A gap is one without a secretary or deputy.</summary>
    private static async Task StoreUnits(DbTransaction transaction, GatheringInfo info)
    {
        if (info.Type.SpansUnits())
        {
            await transaction.Execute($"delete from gathering_unit where gathering = {info.Id}");
            await transaction.Execute(
                $"""
                insert into gathering_unit (gathering, node, gap)
                select {info.Id}, n.id, case when {Rosters.IsGap(info)} then 1 else 0 end from node n
                where n.id in ({Rosters.Units(info)})
                """
            );
        }
    }

    public Task<IReadOnlyList<AttendanceMark>> Marks(string gathering, CancellationToken cancellation) =>
        database.Query<AttendanceMark>(
            $"select member, inside, at from attendance_mark where gathering = {gathering} order by id",
            cancellation
        );

    public Task<IReadOnlyList<Excuse>> Excuses(string gathering, CancellationToken cancellation) =>
        database.Query<Excuse>(
            $"""select member, reason, excused_by as "by", at from excuse where gathering = {gathering} order by member""",
            cancellation
        );

    public Task<IReadOnlyList<EarlyQuestion>> EarlyQuestions(string gathering) =>
        EarlyQuestion.ReadAll(database, gathering);

    public Task<IReadOnlyList<Reminder>> Reminders(string gathering, CancellationToken cancellation) =>
        database.Query<Reminder>(
            $"select member, reminded_at as at from roster_line where gathering = {gathering} and reminded_at is not null",
            cancellation
        );

    public Task<IReadOnlyList<ReactionWrite>> Reactions(string gathering, CancellationToken cancellation) =>
        database.Query<ReactionWrite>(
            $"""select seq, member, emoji, 1 as "on", at from reaction where gathering = {gathering} order by seq, member, emoji""",
            cancellation
        );

    public async Task<PollRows> Polls(string gathering, CancellationToken cancellation)
    {
        var prepared = await database.Query<string>(
            $"select form from prepared_poll where gathering = {gathering} order by poll",
            cancellation
        );
        var ballots = await database.Query<BallotRow>(
            $"select poll, member, id, choices from ballot where gathering = {gathering} order by poll, member",
            cancellation
        );
        var counts = await PollSeals.From(database).Read(gathering, cancellation);
        return new PollRows(
            [.. prepared.Select(PollJson.Form)],
            [
                .. ballots.Select(static row => new Ballot(
                    row.Poll,
                    row.Member,
                    row.Id,
                    row.Choices is null ? null : PollJson.Numbers(row.Choices)
                )),
            ],
            [.. counts.Select(static seal => new BallotCount(seal.Key, PollSeals.Numbers(seal.Value)))]
        );
    }

    public async Task<RulesRows> PostingRules(GatheringInfo info, CancellationToken cancellation)
    {
        var nodes = info.NodePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var rules = await database.Query<PostingRules>(
            $"select node, version, text from posting_rules where node in {nodes} order by version desc",
            cancellation
        );
        var consents =
            rules.Count == 0
                ? []
                : await database.Query<ConsentWrite>(
                    $"select node, version, member, at from posting_consent where node in {nodes}",
                    cancellation
                );
        var nearest = nodes
            .Reverse()
            .Select(node => rules.FirstOrDefault(row => row.Node == node))
            .FirstOrDefault(static row => row is not null);
        var latestOwnVersion = rules.FirstOrDefault(row => row.Node == info.Node)?.Version ?? 0;
        return new RulesRows(nearest, latestOwnVersion, consents);
    }

    public async Task<FlagRows> Flags(string gathering, CancellationToken cancellation) =>
        new(
            await database.Query<(long, string, bool)>(
                $"""
                select seq, member, case when settled is null then 0 else 1 end as settled from flag
                    where gathering = {gathering} order by seq, member
                """,
                cancellation
            ),
            await database.Query<AppealWrite>(
                $"""
                select seq, member, text, at, restored, decided_by, decided_at, escalated from appeal
                    where gathering = {gathering} order by seq
                """,
                cancellation
            )
        );

    // The points that a message earned are either in its author's ledger or still in award_due.
    public Task<IReadOnlyList<long>> GetRewardedSeqs(string gathering, CancellationToken cancellation) =>
        database.Query<long>(
            $"""
            select m.seq from message m
            where m.gathering = {gathering} and m.kind = 'Message' and (
                exists (
                    select 1 from ledger l
                    where l.member = m.author and l.rule = 'spoke' and l.source = m.gathering || '/' || m.seq
                        and l.reversal = 0 and l.points > 0)
                or exists (
                    select 1 from award_due d
                    where d.member = m.author and d.rule = 'spoke' and d.source = m.gathering || '/' || m.seq
                        and d.reverses = 0))
            order by m.seq
            """,
            cancellation
        );

    public async Task<MinutesVersion?> LatestMinutes(string gathering, CancellationToken cancellation) =>
        (
            await database.First<MinutesRow>(
                $"{MinutesRow.Select} where gathering = {gathering} order by version desc limit 1",
                cancellation
            )
        )?.Minutes;

    public async Task<IReadOnlyList<Entry>> Entries(
        string gathering,
        long after,
        int count,
        CancellationToken cancellation
    ) =>
        [
            .. (
                await database.Query<EntryRow>(
                    $"{EntryRow.Select} where gathering = {gathering} and seq > {after} order by seq limit {count}",
                    cancellation
                )
            ).Select(static row => row.Entry),
        ];

    public Task<IReadOnlyList<Award>> GetDueAwards(string gathering, int count, CancellationToken cancellation) =>
        database.Query<Award>(
            $"""
            select member, rule, source, at, reverses
            from award_due where gathering = {gathering} order by at, member, rule, source, reverses limit {count}
            """,
            cancellation
        );

    // These gatherings need a tick. The range from "g-" to "g." selects the ids that begin with "g-", which are those
    // of gatherings. For a plain union, SQLite would read all gatherings in the order of their ids.
    public Task<IReadOnlyList<string>> Pending(DateTimeOffset now, CancellationToken cancellation) =>
        database.Query<string>(
            $"""
            select distinct id from (
                select id from gathering where state = 'Open' or (state = 'Planned' and opens_at <= {now})
                union all
                select id from gathering where due_at <= {now}
                union all
                select gathering from award_due
                where at < {now - DueGrace} and gathering >= {"g-"} and gathering < {"g."}) due
            order by id
            """,
            cancellation
        );

    [method: ExplicitConstructor]
    private sealed record BallotRow(string Poll, string Member, string Id, string? Choices);
}
