using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// A meeting's stored votes. Each box has a vote and its lists of voters (rolls), but no ballots yet.
/// <paramref name="Late"/> says that the meeting was held on paper and entered afterwards.
/// </summary>
public sealed record VoteRows(BallotBox[] Boxes, VoteOffer[] Announced, bool Late);

/// <summary>What a gathering's grain reads from the database about its votes and voters.</summary>
internal interface IVoteStore
{
    Task<VoteRows> Load(string gathering);

    Task<MeetingPolicy> Policy(DateTimeOffset heldAt);

    /// <summary>A number that grows whenever any member's category or registration changes.</summary>
    Task<long> LastChange();

    /// <summary>
    /// The voters on the frozen roster who have since lost their vote by a transfer or a change of standing.
    /// </summary>
    Task<IReadOnlyList<string>> Lost(GatheringInfo info);

    /// <summary>Whether the election still has seats to fill.</summary>
    Task<bool> IsUnfinished(string election);
}

/// <summary>
/// Loads votes for a gathering's grain. As a background job it also deletes what secret votes leave behind: the marks
/// of who has voted, and written opinions that were never used.
/// </summary>
internal sealed class VoteStore(
    HubDatabase database,
    CommandRunner commands,
    VoteQueries votes,
    MeetingPolicies policies,
    HubCalendar calendar,
    IElectionProgress elections
) : IVoteStore, IJob, IFeature
{
    private const int SweptAtOnce = 20;

    public JobInfo Info { get; } = new("vote-cleanup", "清除无记名表决的投票痕迹", "Erase traces of secret votes");

    public async Task<VoteRows> Load(string gathering)
    {
        var boxes = await database.Query<(string Body, string Rolls)>(
            $"select body, rolls from vote where gathering = {gathering} order by seq"
        );
        var announced = await database.Query<(string Topic, string Subject, string Title)>(
            $"select topic, subject, title from announced_vote where gathering = {gathering} order by topic, subject"
        );
        return new VoteRows(
            [
                .. boxes.Select(static row => new BallotBox(
                    VoteJson.Read<VoteRecord>(row.Body),
                    VoteJson.Read<VoteRolls>(row.Rolls)
                )),
            ],
            [.. announced.Select(static row => new VoteOffer(row.Topic, row.Subject, row.Title, Secret: true))],
            await votes.IsLate(gathering)
        );
    }

    public Task<MeetingPolicy> Policy(DateTimeOffset heldAt) => policies.On(calendar.DateOf(heldAt));

    public Task<bool> IsUnfinished(string election) => elections.IsUnfinished(election);

    public Task<long> LastChange() => database.First<long>($"select coalesce(max(seq), 0) from organisation_change");

    public Task<IReadOnlyList<string>> Lost(GatheringInfo info)
    {
        Sql leftNode = $"n.path < {info.NodePath} or n.path >= {Paths.End(info.NodePath)}";
        // A committee member may belong to any branch, so a transfer matters only if it ended the post: they hold none
        // here, and a home membership of theirs has ended since the opening.
        Sql leftCommittee = $"""
            not exists (select 1 from office o where o.member = m.id and o.node = {info.Node} and o.ended_at is null)
            and exists (select 1 from membership s where s.member = m.id and s.kind = 'Home'
                and s.until >= {info.OpensAt})
            """;
        // A member does not lose their vote in a running meeting when an officer merely corrects the roster, which
        // gives the change RosterDraft.Cause. "since" is a table with its where clause.
        Sql since = $"organisation_change c where c.subject = m.id and c.kind = 'Standing' and c.at >= {info.OpensAt}";
        Sql corrected = $"""
            (exists (select 1 from {since} and c.cause = {RosterDraft.Cause})
                and not exists (select 1 from {since} and c.cause <> {RosterDraft.Cause}))
            """;
        // The vote is lost with full membership, with registration (unless a policy granted it), or by leaving.
        return database.Query<string>(
            $"""
            select r.member from roster_line r join member m on m.id = r.member join node n on n.id = m.node
            where r.gathering = {info.Id} and r.eligible = 1
                and (m.category <> 'Full' or (m.relation <> 'Registered' and r.granted = 0)
                or ({(info.Type.IsCommittee() ? leftCommittee : leftNode)}))
                and not {corrected}
            """
        );
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var expired = await database.Query<(string, string)>(
            $"select gathering, id from vote where forget_at <= {now} limit {SweptAtOnce}",
            cancellation
        );
        await JobTurn.Each(expired, async row =>
        {
            var (gathering, vote) = row;
            await commands.Run(
                new Changes()
                    .May($"delete from ballot where gathering = {gathering} and poll = {BallotBox.Prefix + vote}")
                    .May($"update vote set forget_at = null where gathering = {gathering} and id = {vote}")
            );
        });

        var unused = await database.Query<(string, string)>(
            $"""
            select c.gathering, c.poll from ballot_count c cross join gathering g
            where g.id = c.gathering and c.poll like {WrittenOpinions.Prefix + "%"}
                and g.state not in ('Planned', 'Open') limit {SweptAtOnce}
            """,
            cancellation
        );
        await JobTurn.Each(unused, async row =>
        {
            var (gathering, key) = row;
            await commands.Run(new Changes().Write(new UnusedOpinions(gathering, key)));
        });
    }

    /// <summary>Destroys written opinions on a vote never held. Null counts delete their encrypted row.</summary>
    private sealed record UnusedOpinions(string Gathering, string Key) : RelationWrite
    {
        public override IEnumerable<RowWrite> Rows() => [];

        public override void Write(RowWriter writer) =>
            PollSeals.From(writer.Database).Write(writer, Gathering, new BallotCount(Key, Counts: null));

        public override void Committed(HubDatabase database) =>
            PollSeals.From(database).Committed(Gathering, Key, ended: true);
    }
}
