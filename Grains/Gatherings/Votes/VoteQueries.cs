namespace Grains.Gatherings;

/// <summary>
/// Reads meetings' votes from the database, without the gathering's grain. It returns results, never ballots. Callers
/// check who may read them. A vote's subject is the id of what it is about, such as a person or an election. A void
/// vote was abandoned without a result; an annulled one had a result that was overturned on appeal.
/// </summary>
public sealed class VoteQueries(HubDatabase database) : IFeature
{
    /// <summary>SQL condition: the vote <c>v</c> was not annulled on appeal.</summary>
    public static Sql Stands =>
        $"not exists (select 1 from annulled_vote a where a.subject = v.subject and a.gathering = v.gathering and a.vote = v.id)";

    /// <summary>The SQL with which a caller records that a vote was annulled.</summary>
    /// <param name="vote">The gathering and the vote's id, with a slash between.</param>
    public static Sql Annul(string subject, string vote) =>
        $"""
            insert into annulled_vote (subject, gathering, vote) select subject, gathering, id from vote
            where subject = {subject} and gathering || '/' || id = {vote}
            """;

    /// <summary>The votes of a meeting, oldest first, including void ones and the open one.</summary>
    public Task<VoteRecord[]> GetAll(string gathering, CancellationToken cancellation = default) =>
        Parse(
            database.Query<string>($"select body from vote where gathering = {gathering} order by seq", cancellation)
        );

    /// <summary>
    /// The votes on one subject in any meeting, oldest first, without those that were annulled on appeal.
    /// </summary>
    public Task<VoteRecord[]> About(string subject, CancellationToken cancellation = default) =>
        Parse(
            database.Query<string>(
                $"select body from vote v where subject = {subject} and {Stands} order by opened_at, seq",
                cancellation
            )
        );

    /// <summary>
    /// Whether a meeting that ended after this time, other than the one named, has voted on the subject.
    /// </summary>
    public async Task<bool> VotedSince(string subject, DateTimeOffset at, string except) =>
        await database.First<long>(
            $"""
            select count(*) from vote v join gathering g on g.id = v.gathering
            where v.subject = {subject} and v.state <> 'Void' and g.id <> {except}
                and coalesce(g.closed_at, g.closes_at) > {at}
            """
        ) > 0;

    /// <summary>Whether the meeting was held on paper and entered later (事后录入).</summary>
    public async Task<bool> IsLate(string gathering, CancellationToken cancellation = default) =>
        await database.First<long>($"select count(*) from late_entry where gathering = {gathering}", cancellation) > 0;

    /// <summary>Open votes of meetings entered later, for which the member is a scrutineer.</summary>
    public async Task<IEnumerable<(string Gathering, VoteRecord Vote, DateTimeOffset At)>> ToConfirm(
        string member,
        CancellationToken cancellation
    ) =>
        (
            await database.Query<(string Gathering, string Body, long OpenedAtMs)>(
                $"select v.gathering, v.body, v.opened_at from {OpenOnPaper(member)}",
                cancellation
            )
        )
            .Select(static row => (row.Gathering, Vote: VoteJson.Read<VoteRecord>(row.Body), row.OpenedAtMs.Moment()))
            .Where(row => row.Vote.Scrutineers.Any(one => one.Member == member));

    /// <summary>The tables and condition for the open votes <c>v</c> of meetings entered later that list the member.</summary>
    public static Sql OpenOnPaper(string member) =>
        $"""
            vote v cross join late_entry l cross join roster_line r
            where v.state = 'Open' and l.gathering = v.gathering and r.gathering = v.gathering and r.member = {member}
            """;

    private static async Task<VoteRecord[]> Parse(Task<IReadOnlyList<string>> bodies) =>
        [.. (await bodies).Select(VoteJson.Read<VoteRecord>)];
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
public static class VoteActions
{
    public const string Announce = "vote.announce";
    public const string AskExclusion = "vote.ask-exclusion";
    public const string Close = "vote.close";
    public const string Confirm = "vote.confirm";
    public const string Count = "vote.count";
    public const string DecideExclusion = "vote.decide-exclusion";
    public const string EnterLate = "vote.enter-late";
    public const string Hands = "vote.hands";
    public const string Open = "vote.open";
    public const string Phones = "vote.phones";
    public const string Policy = "vote.policy";
    public const string Void = "vote.void";
}
