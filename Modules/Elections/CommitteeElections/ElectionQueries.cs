using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Elections;

[method: ExplicitConstructor]
internal sealed record ElectionLine(string Id, string Node, string NodeName, ElectionStage Stage, DateTimeOffset Since);

/// <summary>An organisation's elections, newest first. Its members also find those of the organisations above it.</summary>
/// <param name="MaxSeats">0 where the members elect their secretary directly.</param>
internal sealed record ElectionsView(string Node, bool MayCall, int MaxSeats, IReadOnlyList<ElectionLine> Elections);

/// <summary>A name and how many members suggested it. Who they were is shown to nobody.</summary>
[method: ExplicitConstructor]
internal sealed record SuggestedName(string Member, string Name, int Times);

/// <summary>A name in ballot order. The chair places one that is <paramref name="Unlisted"/> in the stroke table.</summary>
internal sealed record BallotName(string Name, int Given, bool Unlisted);

/// <summary>The next ballot.</summary>
/// <param name="Voters">The size of the new committee, if only it votes.</param>
internal sealed record NextBallot(Role Role, int Seats, Nominee[] Candidates, bool Runoff, bool MayReduce, int? Voters);

/// <summary>A post that confirmation ends, unless it is an appointment that is kept.</summary>
internal sealed record OutgoingPost(OfficeLine Post, bool MayStay);

/// <summary>An election as one person sees it.</summary>
/// <param name="Approves">The reader consents and confirms.</param>
/// <param name="IsRoot">Approvals come from outside the hub and are recorded with their reference.</param>
/// <param name="Selected">Names of those whom a 双荐双考双选 has made candidates for secretary.</param>
internal sealed record ElectionDeskView(
    Election Election,
    string NodeName,
    bool IsMember,
    bool Organises,
    bool Approves,
    bool MayCancel,
    bool IsRoot,
    bool PhonesAllowed,
    IReadOnlyList<SuggestedName> Own,
    IReadOnlyList<SuggestedName> Suggested,
    IReadOnlyList<string> Selected,
    NextBallot? Next,
    VoteRecord[] Votes,
    HeldPost[] Incoming,
    OutgoingPost[] Outgoing
);

[PartOf(OptionalPart.Elections)]
internal sealed class ElectionQueries(
    HubDatabase database,
    ElectionStore store,
    Constituencies constituencies,
    IOrganisationStore organisation,
    OfficeService offices,
    NameRule names,
    NamesakeHints namesakes,
    VoteQueries votes,
    PhonePermissions phones,
    HubCalendar calendar,
    TimeProvider clock,
    ISelectedCandidates selected
) : IFeature, IWorklistSource
{
    private const int MaxNames = 100;

    public async Task<ElectionsView?> List(Actor actor, string node)
    {
        if (await constituencies.FindOnRecord(actor, node) is not { Sees: true } unit)
        {
            return null;
        }

        string[] nodes =
        [
            .. NodePaths.Upwards(unit.Node.Path).Where(id => unit.IsMember || (unit.Organises && id == unit.Node.Id)),
        ];
        var hasCommittee = unit.Organises && await FullMembers(unit.Node) >= ElectionRules.MembersForCommittee;
        return new ElectionsView(
            unit.Node.Id,
            unit is { Organises: true, HasEnded: false } && await store.Running(unit.Node.Id) is null,
            hasCommittee ? ElectionRules.MaxSeats(unit) : 0,
            await database.Query<ElectionLine>(
                $"""
                select e.id, e.node, n.name as node_name, e.stage, e.since from election e join node n on n.id = e.node
                where e.node in {nodes} order by e.since desc, e.id limit {Paging.Default}
                """
            )
        );
    }

    public async Task<ElectionDeskView?> Read(Actor actor, string id)
    {
        if (await store.Open(actor, id, onRecord: true) is not var (election, unit))
        {
            return null;
        }

        var approves = ElectionRules.ValidateAbove(unit, election) is null;
        var outgoing =
            approves && election.Stage == ElectionStage.Elected
                ? await offices.Committee(election.Node, clock.Now())
                : [];
        return new ElectionDeskView(
            unit.Organises ? election : ForMembers(election),
            unit.Node.Name,
            unit.IsMember,
            unit.Organises,
            approves,
            MayCancel: ElectionRules.ValidateCancel(unit, election) is null,
            IsRoot: unit.Node.Parent is null,
            PhonesAllowed: await phones.Allows(election.Node, calendar.DateOf(clock.Now())),
            Own: await Suggested($"s.election = {id} and s.member = {actor.Member}"),
            Suggested: unit.IsOnCommittee
                ? StrokeOrder.Sort(await Suggested($"s.election = {id}"), static it => it.Name)
                : [],
            Selected: unit.Organises || approves ? await selected.Standing(election.Node) : [],
            Next(election),
            await votes.About(id),
            Incoming: election.Stage == ElectionStage.Elected ? await Incoming(election, unit) : election.Posts(),
            Outgoing: [.. outgoing.Select(post => new OutgoingPost(post, ElectionRules.MayStay(election, post)))]
        );
    }

    /// <summary>People to choose from. It shows no name that the reader could not see in another list.</summary>
    /// <param name="anyMember">Includes Party members who can't stand, but can be scrutineers.</param>
    public async Task<Nominee[]?> People(Actor actor, string id, string? word, bool anyMember)
    {
        if (await store.Open(actor, id) is not ({ Stage: < ElectionStage.Elected }, var unit))
        {
            return null;
        }

        var scope = unit.Organises ? unit : await constituencies.Find(actor, actor.Branch.Id) ?? unit;
        var found = await database.Query<PersonRow>(
            $"""
            select m.id, m.name, n.path
            from {Constituencies.Roster(scope.Node)} and m.name like {Like.Word(word ?? "")} escape '!'
                and ((m.category = 'Full' and m.relation = 'Registered') or ({anyMember && unit.Organises} = 1
                and m.category in ('Full', 'Probationary')))
            order by m.name, m.id limit {MaxNames}
            """
        );
        var hidden = scope.IsBranch
            ? await constituencies.Hidden(scope, found.Select(static it => it.Id))
            : await names.Withheld(new ListReader(actor), found.Select(static it => it.Id));
        var shown = found.Where(it => !hidden.Contains(it.Id)).Select(static it => (it.Id, it.Name)).ToList();
        var hints = await namesakes.Among(new ListReader(actor, scope.Node.Path), shown.Select(static it => it.Id));
        return StrokeOrder.Sort(
            [.. shown.Select(it => new Nominee(it.Id, it.Name) { Namesake = hints.GetValueOrDefault(it.Id) })],
            static it => it.Name
        );
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var items = new List<WorkItem>();
        foreach (
            var election in await store.Where(
                $"stage in ('Proposed', 'Elected') and node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))}) order by since limit {Paging.Max}"
            )
        )
        {
            if (
                await constituencies.Find(officer, election.Node) is { } unit
                && ElectionRules.ValidateAbove(unit, election) is null
            )
            {
                var kind = election.Stage == ElectionStage.Proposed ? WorkItemKind.Candidates : WorkItemKind.Elected;
                items.Add(new WorkItem(kind, election.Id, unit.Node.Name, election.Since, null));
            }
        }

        return items;
    }

    internal Task<int> FullMembers(NodeRow node) =>
        database.First<int>(
            $"select count(*) from {Constituencies.Roster(node)} and m.category = 'Full' and m.relation = 'Registered'"
        );

    /// <summary>Leaves out anybody who has left or lost the right to stand since the vote.</summary>
    internal async Task<HeldPost[]> Incoming(Election election, Constituency unit)
    {
        var people = await organisation.Actors(
            [.. election.Posts().Select(static it => it.Member).Distinct()],
            default
        );
        return Array.FindAll(election.Posts(), post => ElectionRules.MayStand(unit, people[post.Member]));
    }

    /// <summary>
    /// Members learn the candidates once the level above has consented, and never its remarks on them.
    /// </summary>
    private static Election ForMembers(Election election) =>
        election with
        {
            Note = election.Stage >= ElectionStage.Confirmed ? election.Note : "",
            Races =
                election.Stage == ElectionStage.Voting
                || election is { Stage: > ElectionStage.Voting, Method: not null }
                    ? election.Races
                    : Array.ConvertAll(election.Races, static race => race with { Candidates = [] }),
        };

    private static NextBallot? Next(Election election) =>
        election is { Stage: ElectionStage.Voting, Current: { } race }
            ? new NextBallot(
                race.Role,
                race.Vacant,
                election.Standing(race),
                race.Tied.Length > 0,
                election.MayReduce(race),
                election.Voters(race)?.Length
            )
            : null;

    private Task<IReadOnlyList<SuggestedName>> Suggested(Sql condition) =>
        database.Query<SuggestedName>(
            $"""
            select m.id as member, m.name, count(*) as times from election_suggestion s
                join member m on m.id = s.nominee
            where {condition} group by m.id, m.name order by count(*) desc, m.name, m.id limit {MaxNames}
            """
        );

    [method: ExplicitConstructor]
    private sealed record PersonRow(string Id, string Name, string Path);
}
