using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Gatherings;

/// <summary>
/// An organisation and its current meeting, over a real database. The first voter is its secretary and chairs.
/// </summary>
internal sealed class VotingMeeting(GrainsOverStorage hub, RosterNode node, Actor[] voters)
{
    public RosterNode Node => node;
    public Actor[] Voters => voters;
    public Actor Chair => voters[0];
    public string Id { get; set; } = "";

    /// <summary>The id of the vote that was opened last.</summary>
    public string Vote { get; private set; } = "";
    public IGatheringGrain Grain => hub.Grains.GetGrain<IGatheringGrain>(Id);

    /// <summary>In anything but a branch, all the voters are on its committee.</summary>
    public static async Task<VotingMeeting> Found(
        GrainsOverStorage hub,
        int voters,
        VotingMeeting? above = null,
        NodeKind kind = NodeKind.Branch
    )
    {
        var scene = new Scene(hub.Database);
        var node = await scene.NodeAsync(above?.Node, kind: kind);
        RosterMember[] people = [.. Enumerable.Range(0, voters).Select(n => Scene.Person(node.Id, $"党员{n}"))];
        var posts = people
            .Take(kind == NodeKind.Branch ? 1 : voters)
            .Select((one, n) => new RosterOffice(one.Id, n == 0 ? Role.Secretary : Role.CommitteeMember, node.Id));
        await scene.WriteAsync(RosterPlan.Empty with { Members = people, Offices = [.. posts] });
        await scene.SignInAsync([.. people.Select(static it => it.Id)]);
        if (kind == NodeKind.Committee)
        {
            await hub.Database.Execute($"insert into admission_authority (node, approves) values ({node.Id}, 1)");
        }
        var actors = await hub
            .Services.GetRequiredService<IOrganisationStore>()
            .Actors([.. people.Select(static one => one.Id)], default);
        return new VotingMeeting(hub, node, [.. people.Select(one => actors[one.Id])]);
    }

    public async Task Summon(TimeSpan ahead = default)
    {
        var type = node.Kind switch
        {
            NodeKind.Branch => GatheringType.BranchMeeting,
            NodeKind.Committee => GatheringType.PartyCommittee,
            _ => GatheringType.BranchCommittee,
        };
        var info = Scene.BuildInfo(node, opens: hub.Clock.GetUtcNow() + ahead) with
        {
            Type = type,
            Summoner = Chair.Member,
        };
        Id = info.Id;
        Assert.Null((await Grain.Summon(Chair, info, TimeSpan.FromMinutes(30))).Refusal);
    }

    public Task Enter(Range who) => All(voters[who].Select(static one => new Enter(one, "phone")));

    public Task OnSite(Range who) => All(voters[who].Select(one => new MarkOnSite(Chair, one.Member, true)));

    public Task Cast(Range who, Choice choice) => All(voters[who].Select(one => Ballot(one, choice)));

    public CastBallot Ballot(Actor actor, Choice choice, string id = "first") => new(actor, Vote, id, [choice], []);

    public async Task<Refusal?> Do(RoomCommand command) => (await Grain.Submit("n-1", [command]))[0].Refusal;

    public async Task<Refusal?> Do(VoteStep order, Actor? actor = null) =>
        (await Grain.RunVoteStep(actor ?? Chair, order)).Refusal;

    public Task<Refusal?> Open(
        VoteMethod method = VoteMethod.Open,
        string topic = Motions.Resolution,
        string subject = ""
    ) =>
        Do(
            new OpenVote(
                new VoteRequest(
                    Vote = People.Request(),
                    topic,
                    method,
                    subject,
                    "年度计划",
                    [voters[1].Member, voters[2].Member],
                    "表现良好",
                    Months: 6
                )
            )
        );

    public async Task<VoteRecord> Close(Marks? hands = null)
    {
        Assert.Null(await Do(new CloseVote(Vote, hands)));
        return await Stored();
    }

    public Task<Refusal?> Count(int ayes, int noes) =>
        Do(
            new EnterCount(
                Vote,
                new PaperCount(new PaperSums(ayes + noes, ayes + noes, ayes + noes, 0), [new Marks(ayes, noes, 0)], [])
            )
        );

    public async Task<Refusal?> Confirm(int scrutineer) =>
        await Do(new ConfirmCount(Vote, (await SeenBy(scrutineer)).Entered?.Version ?? 0), voters[scrutineer]);

    /// <summary>A whole vote on paper.</summary>
    public async Task<VoteRecord> OnPaper(string topic, string subject, int ayes, int noes)
    {
        Assert.Null(
            await Open(VoteMethod.Paper, topic, subject)
                ?? await Count(ayes, noes)
                ?? await Confirm(1)
                ?? await Confirm(2)
        );
        return await Stored();
    }

    public async Task<MeetingVotes> SeenBy(int voter) => (await Grain.GetVotes(voters[voter]))!;

    public async Task<VoteRecord> Stored() => (await hub.Services.GetRequiredService<VoteQueries>().GetAll(Id))[^1];

    /// <summary>The room is loaded again from the database, after the given time.</summary>
    public async Task Restart(TimeSpan after = default)
    {
        // The clock moves while no room is running: a running one would take it for a clock that was set.
        await Grain.AsReference<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        hub.Clock.Advance(after);
        await Grain.Tick();
    }

    private async Task All(IEnumerable<RoomCommand> commands) =>
        Assert.All(await Grain.Submit("n-1", [.. commands]), static answer => Assert.Null(answer.Refusal));
}
