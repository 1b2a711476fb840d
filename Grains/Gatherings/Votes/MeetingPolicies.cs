using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// The hub-wide rules for meetings and votes, which the secretary of the top organisation may change.
/// </summary>
public sealed record MeetingPolicy
{
    /// <summary>If true, exactly half of the voters are a quorum for a resolution. Otherwise it takes more.</summary>
    public bool HalfIsEnough { get; init; } = true;

    /// <summary>
    /// A candidate needs over half of the voters present (实到), not of all who are entitled to vote (应到).
    /// </summary>
    public bool ElectByPresent { get; init; }

    /// <summary>
    /// Years of Party membership (党龄) count from the meeting that voted for full membership, not from the end of the
    /// probation.
    /// </summary>
    public bool AgeFromMeeting { get; init; }

    /// <summary>Staff may stand for the posts of operations officer (运营官) and publicity officer (宣传官).</summary>
    public bool StaffMayStand { get; init; }

    /// <summary>The winner of such a post needs over half the votes, not just the most.</summary>
    public bool PostsNeedMajority { get; init; }

    /// <summary>How long a meeting's log is kept.</summary>
    public int LogYears { get; init; } = 3;

    /// <summary>The Party committees (党委) that may not approve admissions. Their cases go to the next one up.</summary>
    public string[] NotApproving { get; init; } = [];

    /// <summary>
    /// How long a member whose device has dropped stays present, from 1 to 5 minutes; 3 if never set. A change that
    /// leaves it out keeps it.
    /// </summary>
    public int? GraceMinutes { get; init; }

    internal TimeSpan Grace => GraceMinutes is { } minutes ? TimeSpan.FromMinutes(minutes) : RoomLimits.Grace;
}

/// <summary>One version of the policy.</summary>
public sealed record MeetingPolicyVersion(
    long Version,
    MeetingPolicy Policy,
    string Reason,
    string Source,
    DateOnly Since
);

/// <summary>Changes the policy for meetings held from a given day on.</summary>
/// <param name="Version">The last version the officer has seen; 0 for the defaults.</param>
/// <param name="Source">The document or authority on which the change is based.</param>
public sealed record SetMeetingPolicy(
    string? RequestId,
    long Version,
    MeetingPolicy Policy,
    [Text(200)] string? Reason,
    [Text(200)] string? Source,
    DateOnly Since
);

/// <summary>A Party committee below the top organisation.</summary>
[method: ExplicitConstructor]
public sealed record CommitteeName(string Id, string Name);

/// <summary>Keeps every version of the meeting policy.</summary>
public sealed class MeetingPolicies(CommandRunner commands, HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int MaxLogYears = 30;

    public Task<MeetingPolicy> On(DateOnly day) => On(database, day);

    public static async Task<MeetingPolicy> On(HubDatabase database, DateOnly day) =>
        await database.First<string>(
            $"select body from meeting_policy where since <= {day} order by version desc limit 1"
        )
            is { } body
            ? VoteJson.Read<MeetingPolicy>(body)
            : new MeetingPolicy();

    /// <summary>Newest first. The newest may not apply yet.</summary>
    public async Task<MeetingPolicyVersion[]> Versions() =>
        [
            .. (
                await database.Query<Row>(
                    $"select version, body, reason, source, since from meeting_policy order by version desc"
                )
            ).Select(static row => new MeetingPolicyVersion(
                row.Version,
                VoteJson.Read<MeetingPolicy>(row.Body),
                row.Reason,
                row.Source,
                row.Since
            )),
        ];

    /// <summary>The root is left out: it always approves, because nobody is above it.</summary>
    public Task<IReadOnlyList<CommitteeName>> Committees() =>
        database.Query<CommitteeName>(
            $"select id, name from node where kind = {NodeKind.Committee} and parent is not null and dissolved_at is null order by path"
        );

    public Task<Refusal?> Set(Actor actor, SetMeetingPolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"meeting-policy {request.Version}", async now =>
        {
            if (Rights.AuthorizePolicy(actor) is { } refusal)
            {
                return refusal;
            }

            if (
                Texts.Required(() => request.Reason) is not { } reason
                || Texts.Required(() => request.Source) is not { } source
            )
            {
                return CommonRefusals.PolicyReason;
            }

            if (
                request.Policy is not { LogYears: >= 1 and <= MaxLogYears, NotApproving: not null }
                || request.Since < calendar.DateOf(now)
            )
            {
                return VoteRefusals.MeetingPolicy;
            }

            // Leaving within OnTimeWithin (5 minutes) of the end is not early. With a longer grace, somebody who still
            // had a seat at the close would be marked as having left early.
            if (request.Policy.GraceMinutes < 1 || request.Policy.GraceMinutes > RoomLimits.OnTimeWithin.TotalMinutes)
            {
                return VoteRefusals.Grace;
            }

            var versions = await Versions();
            var policy = request.Policy with
            {
                GraceMinutes = request.Policy.GraceMinutes ?? versions.FirstOrDefault()?.Policy.GraceMinutes,
                NotApproving =
                [
                    .. (await Committees()).Select(static c => c.Id).Intersect(request.Policy.NotApproving),
                ],
            };
            return request.Version != versions.Length
                ? OfficeRefusals.VotePolicyVersion
                : new Changes()
                    .Must(
                        $"""
                        insert into meeting_policy (version, body, reason, source, since)
                        values ({request.Version + 1}, {VoteJson.Write(policy)}, {reason}, {source}, {request.Since})
                        """
                    )
                    .Audit(VoteActions.Policy, "meeting-policy", $"version {request.Version + 1}");
        });

    [method: ExplicitConstructor]
    private sealed record Row(long Version, string Body, string Reason, string Source, DateOnly Since);
}
