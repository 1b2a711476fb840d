using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>A reply to an invitation.</summary>
/// <param name="Reason">Of a 请假; absent for 参加.</param>
[method: ExplicitConstructor]
public sealed record MeetingReply(
    [property: NameOf("Member", Also = ["Reason"])] string Name,
    [property: PrivateText(OnlyAfterReset = true)] string? Reason,
    string Member
);

/// <summary>How many have answered. The people who have not are neither counted nor listed.</summary>
/// <param name="Names">The first 500, the excused first. Only the node's own officers get them.</param>
public sealed record MeetingReplies(int Coming, int Excused, IReadOnlyList<MeetingReply> Names);

/// <summary>One meeting of a series.</summary>
[method: ExplicitConstructor]
public sealed record SeriesMeeting(string Id, DateTimeOffset OpensAt, GatheringState State);

/// <summary>An invitation, or with a reason its cancellation.</summary>
[method: ExplicitConstructor]
public sealed record PlanNotice(
    string Id,
    string Series,
    string Topic,
    DateTimeOffset OpensAt,
    DateTimeOffset At,
    string? CancelReason
);

/// <summary>Reads what belongs to a meeting's plan.</summary>
public sealed class PlanQueries(HubDatabase database) : IFeature
{
    private const int MaxNames = 500;

    public Task<(int Revision, string? CancelReason)> Status(string id) =>
        database.First<(int, string?)>($"select revision, cancel_reason from gathering where id = {id}");

    public Task<IReadOnlyList<SeriesMeeting>> Series(string id) =>
        database.Query<SeriesMeeting>(
            $"select id, opens_at, state from gathering where series = (select series from gathering where id = {id}) order by opens_at, id"
        );

    public Task<MeetingReply?> ReplyOf(string id, string member) =>
        database.First<MeetingReply>($"select m.name, e.reason, m.id as member {Answered(id)} where m.id = {member}");

    public async Task<MeetingReplies> Replies(GatheringInfo info, Actor officer)
    {
        var (all, excused) = await database.First<(int, int)>($"select count(*), count(e.reason) {Answered(info.Id)}");
        return new MeetingReplies(
            all - excused,
            excused,
            RosterScope.ReadsReasons(info, officer)
                ? await database.Query<MeetingReply>(
                    $"select m.name, e.reason, m.id as member {Answered(info.Id)} order by e.reason is null, m.name, m.id limit {MaxNames}"
                )
                : []
        );
    }

    /// <summary>Invitations that the member has not answered, and cancellations. A series or a year's plan is announced once.</summary>
    public async Task<IEnumerable<PlanNotice>> Notices(
        string member,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (
            await database.Query<PlanNotice>(
                $"""
                select g.id,
                    case when g.in_year_plan = 1 and g.state = 'Planned' then g.summoner else coalesce(g.series, g.id) end as series,
                    g.topic, g.opens_at,
                    coalesce(g.closed_at, g.summoned_at) as at, g.cancel_reason
                from gathering g
                where g.state in ('Planned', 'Cancelled') and g.opens_at > {now.AddDays(-1)} and g.summoner <> {member}
                    and g.cancelled_quietly = 0
                    and (g.state = 'Cancelled' or (g.summoned_at > {now.AddDays(-7)} and g.id = coalesce(g.series, g.id)
                        and not exists (select 1 from inbox i where i.member = {member} and i.place = g.id)
                        and not exists (select 1 from meeting_reply r where r.gathering = g.id and r.member = {member})
                        and not exists (select 1 from excuse e where e.gathering = g.id and e.member = {member})))
                    and {GatheringQueries.Covers(member)}
                order by g.opens_at, g.id limit {Paging.Max}
                """,
                cancellation
            )
        ).DistinctBy(static it => (it.Series, it.CancelReason));

    /// <summary>The caller of the meeting and the officers of its node.</summary>
    internal async Task<IEnumerable<string>> Organisers(GatheringInfo info) =>
        (
            await database.Query<string>($"select member from office where node = {info.Node} and ended_at is null")
        ).Union([info.Summoner]);

    private static Sql Answered(string id) =>
        $"""
            from (select member from meeting_reply where gathering = {id} union select member from excuse
                where gathering = {id}) r
            join member m on m.id = r.member left join excuse e on e.gathering = {id} and e.member = r.member
            """;
}
