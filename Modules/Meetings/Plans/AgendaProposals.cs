using System.Text.Json.Serialization;
using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>A member proposes an agenda item.</summary>
internal sealed record ProposeItem(string? RequestId, [Text(RoomLimits.TopicCodePoints)] string? Title);

/// <summary>Accepts a proposal, or says in <paramref name="Answer"/> why not.</summary>
internal sealed record DecideProposal(
    string? RequestId,
    [property: JsonRequired] bool Accept,
    [Optional, Text(200)] string? Answer
);

/// <summary>A proposed agenda item. Only its author and the people who decide see it.</summary>
[method: ExplicitConstructor]
internal sealed record AgendaProposal(
    string Id,
    string Gathering,
    [property: JsonIgnore] string Member,
    [property: NameOf("Member")] string Name,
    string Title,
    DateTimeOffset At,
    ProposalState State,
    string Answer,
    DateTimeOffset? DecidedAt
);

/// <summary>Members propose agenda items, and each proposal gets an answer.</summary>
internal sealed class AgendaProposals(
    CommandRunner commands,
    HubDatabase database,
    GatheringQueries gatherings,
    PlanQueries plans,
    PlanService service,
    IGrainFactory grains
) : IFeature, IWorklistSource
{
    public Task<Refusal?> Propose(Actor actor, GatheringSummary meeting, ProposeItem request) =>
        commands.Run(actor.Member, request.RequestId, $"propose {meeting.Info.Id}", async now =>
        {
            var id = meeting.Info.Id;
            if (!meeting.Info.IsAhead(meeting.Terms, now))
            {
                return PlanRefusals.Over;
            }

            if (Texts.Required(() => request.Title) is not { } title)
            {
                return PlanRefusals.ProposalTitle;
            }

            Sql waiting =
                $"select count(*) from agenda_proposal where gathering = {id} and member = {actor.Member} and state = 'Open'";
            if (await database.First<int>(waiting) >= PlanRules.MaxOpenProposals)
            {
                return PlanRefusals.ProposalTooMany;
            }

            var changes = new Changes().Must(
                $"""
                insert into agenda_proposal (id, gathering, member, title, at, state, answer)
                select {Ids.New("a-")}, {id}, {actor.Member}, {title}, {now}, 'Open', ''
                where ({waiting}) < {PlanRules.MaxOpenProposals}
                """
            );
            return (await plans.Organisers(meeting.Info)).Aggregate(changes, (all, officer) =>
                all.Push(officer, PlanRules.Changed, id)
            );
        });

    public async Task<Refusal?> Decide(Actor actor, GatheringInfo info, string id, DecideProposal request)
    {
        if (!PlanRules.MayArrange(info, actor))
        {
            return RightRefusals.OfficerOnly;
        }

        if (await Read($"p.gathering = {info.Id} and p.id = {id}") is not [var proposal])
        {
            return CommonRefusals.NotFound;
        }

        if (proposal.State != ProposalState.Open)
        {
            return request.Accept == (proposal.State == ProposalState.Accepted)
                ? await commands.NoteRetry(actor.Member, request.RequestId)
                : PlanRefusals.ProposalDecided;
        }

        var refusal = await (
            request.Accept
                ? commands.RunRepeatable(actor.Member, request.RequestId, $"accept {id}", () =>
                    service.Submit(info.Id, new AcceptProposal(actor, id, proposal.Title))
                )
                : Decline(actor, proposal, request)
        );
        if (refusal is null)
        {
            grains.Notify(proposal.Member, new Notice(PlanRules.Changed, info.Id));
        }

        return refusal;
    }

    public Task<IReadOnlyList<AgendaProposal>> GetAll(GatheringInfo info, Actor reader) =>
        Read($"p.gathering = {info.Id} and (p.member = {reader.Member} or {PlanRules.MayArrange(info, reader)} = 1)");

    public Task<IReadOnlyList<AgendaProposal>> Answered(string member, DateTimeOffset since) =>
        Read($"p.member = {member} and p.decided_at > {since}");

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] paths = [.. officer.Offices.Select(static office => office.Path)];
        Sql own = $"select id from gathering where node_path in {paths} and state <> 'Cancelled'";
        var open = await Read($"p.state = 'Open' and p.gathering in ({own})");
        var items = new List<WorkItem>();
        foreach (var proposal in open.DistinctBy(static it => it.Gathering))
        {
            if (
                await gatherings.Find(proposal.Gathering, cancellation) is { Info: var info }
                && PlanRules.MayArrange(info, officer)
            )
            {
                items.Add(
                    new WorkItem(WorkItemKind.Proposal, info.Id, info.Topic, proposal.At, info.OpensAt)
                    {
                        Name = new WorkItemName(proposal.Name, proposal.Member, proposal.Title),
                    }
                );
            }
        }

        return items;
    }

    private Task<Refusal?> Decline(Actor actor, AgendaProposal proposal, DecideProposal request) =>
        commands.Run(actor.Member, request.RequestId, $"decline {proposal.Id}", now =>
            Task.FromResult(
                Texts.Required(() => request.Answer) is { } answer
                    ? new Changes()
                        .Must(ProposalRows.Close(proposal.Id, ProposalState.Declined, answer, now))
                        .Audit(PlanActions.DecideProposal, proposal.Gathering)
                    : PlanRefusals.Reason
            )
        );

    private Task<IReadOnlyList<AgendaProposal>> Read(Sql which) =>
        database.Query<AgendaProposal>(
            $"""
            select p.id, p.gathering, p.member, m.name, p.title, p.at, p.state, p.answer, p.decided_at
            from agenda_proposal p join member m on m.id = p.member
            where {which} order by p.state <> 'Open', p.at, p.id limit {Paging.Max}
            """
        );
}
