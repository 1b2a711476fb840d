using System.Text.Json.Serialization;
using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// The recognised grounds for not counting a member among those entitled to vote (the base). The names are stored;
/// never rename one.
/// </summary>
public enum ExclusionGround
{
    Incapacitated,
    Abroad,
    Sentenced,
    Bedridden,

    /// <summary>Should have transferred their membership half a year ago, and has not.</summary>
    NotTransferred,

    /// <summary>Has retired, and lives in their home town.</summary>
    RetiredHome,
}

/// <summary>The names are stored; never rename one.</summary>
public enum ExclusionState
{
    Asked,
    Consented,
    Declined,
    Withdrawn,
    Voted,
}

/// <summary>A request to leave one member out of the base.</summary>
/// <param name="Reason">Why the level above declined.</param>
[method: ExplicitConstructor]
public sealed record Exclusion(
    string Id,
    string Node,
    string Member,
    [property: NameOf("Member", At = "Path")] string Name,
    [property: JsonIgnore] string Path,
    ExclusionGround Ground,
    ExclusionState State,
    [property: JsonIgnore] string AskedBy,
    DateTimeOffset AskedAt,
    string Reason
);

public sealed record RequestExclusion(
    string? RequestId,
    string? Member,
    [property: JsonRequired] ExclusionGround Ground
);

/// <summary>The level above consents or declines; the organisation that asked can withdraw.</summary>
public sealed record DecideExclusion(
    string? RequestId,
    [property: JsonRequired] ExclusionState State,
    [Text(200)] string? Reason = null
);

/// <summary>
/// Leaves members who cannot attend, such as the bedridden, out of the number on which a meeting's quorum and majority
/// are based. The organisation requests it, the level above consents, and the meeting votes on it. One consent serves
/// one meeting.
/// </summary>
public sealed class Exclusions(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    IRunningElections elections
) : IFeature, IVoteTopic, IApprovals
{
    public const string Topic = "exclusion";
    private const int MaxListed = 500;

    private static Sql Select =>
        $"""
            select e.id, e.node, e.member, m.name, n.path, e.ground, e.state, e.asked_by, e.asked_at, e.reason
            from exclusion e join member m on m.id = e.member join node n on n.id = m.node
            """;

    public Task<IReadOnlyList<Exclusion>> GetAll(string node) =>
        database.Query<Exclusion>($"{Select} where e.node = {node} order by e.asked_at desc, e.id limit {MaxListed}");

    public Task<Refusal?> Request(Actor actor, string node, RequestExclusion request) =>
        commands.Run(actor.Member, request.RequestId, $"{node}/exclude/{request.Member}", async now =>
        {
            if (
                await organisation.Node(node, default) is not { } place
                || Rights.AuthorizePersonnel(actor, place.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            // The person must be a registered full member who belongs or holds a post here, and has no request pending.
            var person = await organisation.Actor(request.Member ?? "", default);
            if (
                person is not { Category: Category.Full, Relation: Relation.Registered }
                || !(
                    person.Path.StartsWith(place.Path, StringComparison.Ordinal)
                    || person.Offices.Any(office => office.Node == node)
                )
                || (await AskedOrConsented(node)).Any(one => one.Member == person.Member)
            )
            {
                return VoteRefusals.ExclusionMember;
            }

            var id = Ids.New("ex-");
            return Notify(place)
                .Audit(VoteActions.AskExclusion, node, id)
                .Must(
                    $"""
                    insert into exclusion (id, node, member, ground, state, asked_by, asked_at, reason)
                    values ({id}, {node}, {person.Member}, {request.Ground}, {ExclusionState.Asked}, {actor.Member}, {now},
                        '')
                    """
                );
        });

    public Task<Refusal?> Decide(Actor actor, string id, DecideExclusion request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/{request.State}", async now =>
        {
            if (
                await database.First<Exclusion>($"{Select} where e.id = {id}") is not { } found
                || await organisation.Node(found.Node, default) is not { } place
                || Rights.AuthorizePersonnel(actor, place.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            var outcome = request.State switch
            {
                ExclusionState.Consented => FlowEvent.Granted,
                ExclusionState.Declined => FlowEvent.Declined,
                _ => FlowEvent.Dropped,
            };
            var notice = new FlowNotice(Flow.Exclusion, outcome, place.Name, $"/org/voting?node={place.Id}");
            return ValidateDecision(actor, found, place, request) is { } refusal
                ? refusal
                : Notify(place)
                    .Then(notice.Send([found.AskedBy], actor.Member, now))
                    .Must(
                        $"update exclusion set state = {request.State}, decided_at = {now}, reason = {Texts.Required(() => request.Reason) ?? ""} where id = {id} and state = {found.State}"
                    )
                    .Audit(VoteActions.DecideExclusion, found.Node, $"{id} {request.State}");
        });

    public bool Handles(string topic) => topic == Topic;

    public async Task<Proposal> Propose(Meeting meeting, VoteRequest request)
    {
        if (await IsTooLate(meeting))
        {
            return VoteRefusals.ExclusionFirst;
        }

        var consented = await database.Query<string>($"select member from exclusion where {ConsentedFor(meeting)}");
        RosterLine[] people =
        [
            .. meeting.Roster.Where(static line => line.Eligible).IntersectBy(consented, static line => line.Member),
        ];
        // The grounds are private, and the minutes name nobody who was absent. Voters see the names while the vote is open.
        return people.Length == 0
            ? VoteRefusals.ExclusionConsent
            : new Motion($"经上级同意，{people.Length} 名党员不计入应到人数", VoteRule.Resolution)
            {
                Excludes = [.. people.Select(static line => line.Member)],
            };
    }

    /// <summary>Uses up the consents, whether or not the vote passed.</summary>
    public Task<Conclusion> Conclude(Meeting meeting, VoteRecord vote) =>
        Task.FromResult(
            new Conclusion(
                meeting.Excluding.Aggregate(new Changes(), (changes, member) =>
                    changes.May(
                        $"update exclusion set state = {ExclusionState.Voted} where {ConsentedFor(meeting)} and member = {member}"
                    )
                )
            )
        );

    public async Task<IEnumerable<VoteOffer>> Offers(Meeting meeting) =>
        (await Propose(meeting, new VoteRequest("", Topic, VoteMethod.Open))).Motion is { } motion
            ? [new VoteOffer(Topic, "", motion.Title, Secret: false)]
            : [];

    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var waiting = await database.Query<Exclusion>(
            $"""
            {Select} where e.state = 'Asked' and e.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))})
            order by e.asked_at limit {MaxListed}
            """,
            cancellation
        );
        string[] nodes = [.. waiting.Select(static it => it.Node).Distinct()];
        var places = nodes is []
            ? []
            : await database.Query<NodeRow>(
                $"select id, parent, kind, name, path from node where id in {nodes}",
                cancellation
            );
        return from it in waiting
            join place in places on it.Node equals place.Id
            select new OpenRequest(
                ApprovalOf(it, place),
                new WorkItem(WorkItemKind.Exclusion, place.Id, place.Name, it.AskedAt, null)
            );
    }

    // Exclusions must come before other votes. In an election they only have to precede the first ballot, because
    // earlier decisions, such as on the method, do not fix the election's base.
    private async Task<bool> IsTooLate(Meeting meeting)
    {
        if (meeting.Votes.Any(static vote => vote.Topic == VoteTopics.ElectionBallot))
        {
            return true;
        }

        return meeting.Votes.Any(static vote => vote.State == VoteState.Closed)
            && (meeting.Info.Type != GatheringType.BranchMeeting || !await elections.IsElecting(meeting.Info.Node));
    }

    private static Sql ConsentedFor(Meeting meeting) => $"node = {meeting.Info.Node} and state = 'Consented'";

    private Task<IReadOnlyList<Exclusion>> AskedOrConsented(string node) =>
        database.Query<Exclusion>($"{Select} where e.node = {node} and e.state in ('Asked', 'Consented')");

    private static Refusal? ValidateDecision(Actor actor, Exclusion found, NodeRow place, DecideExclusion request) =>
        request.State switch
        {
            ExclusionState.Withdrawn => found.State is ExclusionState.Asked or ExclusionState.Consented
                ? null
                : VoteRefusals.ExclusionDecided,
            not (ExclusionState.Consented or ExclusionState.Declined) => CommonRefusals.Invalid,
            _ when ApprovalOf(found, place).Check(actor) is { } refusal => refusal,
            ExclusionState.Declined when Texts.Required(() => request.Reason) is null => VoteRefusals.Reason,
            _ => null,
        };

    private static Approval ApprovalOf(Exclusion it, NodeRow place) =>
        new(Flow.Exclusion, VoteRefusals.ExclusionOwn)
        {
            Authors = [it.AskedBy],
            Concerned = [it.Member],
            // An officer of the level above decides, as for votes on phones. Settled is the refusal once it is decided.
            Officer = actor => PhonePermissions.AuthorizeAbove(actor, place),
            Settled = it.State == ExclusionState.Asked ? null : VoteRefusals.ExclusionDecided,
        };

    private static Changes Notify(NodeRow place) =>
        new Changes()
            .NotifyPage(place.Id, NoticeKinds.Offices, place.Id)
            .NotifyPage(place.Parent ?? place.Id, NoticeKinds.Offices, place.Id);
}
