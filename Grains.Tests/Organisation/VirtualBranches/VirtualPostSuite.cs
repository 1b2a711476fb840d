using Grains.Gatherings;
using Grains.Tests.Support;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;

namespace Grains.Tests.Organisation;

public sealed class SqliteVirtualPostTests(SqliteGrains hub) : VirtualPostSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresVirtualPostTests(PostgresGrains hub) : VirtualPostSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Who leads: handing over, silence, election; the texts to sign; who summons.</summary>
public abstract class VirtualPostSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly VirtualWorld _world = new(hub);

    public Task InitializeAsync() => _world.SetAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_post_passes_to_the_member_who_accepts_it_and_signs()
    {
        var (founder, heir) = (await _world.MemberAsync(), await _world.MemberAsync());
        var id = await WithMembersAsync(founder, heir);
        Assert.Equal(VirtualRefusals.Heir, (await OfferAsync(id, founder, await _world.MemberAsync())).Refusal);
        Assert.Equal(VirtualRefusals.Offer, (await AcceptAsync(id, heir)).Refusal);
        Assert.Equal("offered", (await OfferAsync(id, founder, heir)).Result);
        Assert.Equal(
            VirtualRefusals.Texts,
            (
                await _world.Grain(id).Submit(await _world.ActorAsync(heir), new AcceptPost(VirtualWorld.Request(), 0))
            ).Refusal
        );
        Assert.Equal("accepted", (await AcceptAsync(id, heir)).Result);
        Assert.Equal(heir, (await _world.RowAsync(id)).Secretary);
        Assert.Empty((await _world.ActorAsync(founder)).Offices);
        Assert.Single((await _world.ActorAsync(heir)).Offices);
    }

    [Fact]
    public async Task No_ballot_is_taken_after_the_closing_time_even_before_the_next_tick()
    {
        string[] people = [await _world.MemberAsync(), await _world.MemberAsync(), await _world.MemberAsync()];
        var (id, _) = await ElectingAsync(people);
        hub.Clock.Advance(TimeSpan.FromDays(7));
        Assert.Equal(VirtualRefusals.Election, (await VoteAsync(id, people[1], people[2])).Refusal);
    }

    [Fact]
    public async Task Activists_and_seat_holders_open_and_join_life_groups_without_votes_or_points()
    {
        var (head, activist, member) = (
            await _world.MemberAsync(Category.SeatHolder),
            await _world.MemberAsync(Category.Activist),
            await _world.MemberAsync()
        );
        var id = await _world.FoundAsync(head, open: true, prefix: "l-");
        Assert.Equal("joined", (await _world.JoinAsync(id, activist)).Result);
        await _world.JoinAsync(id, member);

        var info = Scene.BuildInfo(_world.Root, activists: false) with
        {
            Node = id,
            NodePath = (await _world.ActorAsync(head)).Memberships[0].Path,
        };
        Assert.True(await _world.Scene.Gatherings.Create(info, Scene.Terms(), "e-1", default));
        var room = new Room(
            new GatheringRow(info, Scene.Terms(), "e-1", 0, 0, hub.Clock.GetUtcNow()),
            new RoomOptions()
        );
        room.Attendance.Load(await _world.Scene.Gatherings.FreezeRoster(info, default));
        Assert.Equal(
            [false, false, true],
            new[] { head, activist, member }.Select(it => room.Attendance.Find(it)!.Earns)
        );

        hub.Clock.Advance(TimeSpan.FromDays(31));
        await _world.Grain(id).Tick();
        await StandAsync(id, member);
        Assert.Equal(RightRefusals.NotMember, (await VoteAsync(id, activist, member)).Refusal);
        await VoteAsync(id, member, member);
        Assert.Equal(member, (await _world.RowAsync(id)).Secretary);
    }

    [Fact]
    public async Task After_thirty_silent_days_the_members_elect_and_who_has_most_votes_leads()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => _world.MemberAsync()));
        var id = await WithMembersAsync(people);
        hub.Clock.Advance(TimeSpan.FromDays(29));
        await _world.Grain(id).Tick();
        Assert.Null((await _world.RowAsync(id)).Election);
        hub.Clock.Advance(TimeSpan.FromDays(1.1));
        Assert.Contains(id, await hub.Services.GetRequiredService<VirtualQueries>().Due(hub.Clock.GetUtcNow(), 1_000));
        await _world.Grain(id).Tick();
        Assert.Equal("silent", (await _world.RowAsync(id)).Election?.Cause);
        Assert.Equal(VirtualRefusals.Candidate, (await VoteAsync(id, people[0], people[1])).Refusal);
        Assert.Equal("stands", (await StandAsync(id, people[1])).Result);
        Assert.Equal("stands", (await StandAsync(id, people[2])).Result);
        Assert.Equal(VirtualRefusals.Electing, (await OfferAsync(id, people[0], people[3])).Refusal);
        Assert.Equal("voted", (await VoteAsync(id, people[1], people[1])).Result);
        Assert.Equal("voted", (await VoteAsync(id, people[2], people[2])).Result);
        Assert.Equal("voted", (await VoteAsync(id, people[3], people[2])).Result);
        Assert.Equal(VirtualRefusals.Voted, (await VoteAsync(id, people[3], people[1])).Refusal);
        Assert.Equal(VirtualRefusals.NotMember, (await VoteAsync(id, await _world.MemberAsync(), people[2])).Refusal);
        hub.Clock.Advance(TimeSpan.FromDays(7.1));
        await _world.Grain(id).Tick();
        var row = await _world.RowAsync(id);
        Assert.Equal(people[2], row.Secretary);
        Assert.Null(row.Election);
        Assert.Empty((await _world.ActorAsync(people[0])).Offices);
        Assert.Equal(
            people[2],
            await _world.Scene.ScalarAsync<string>(
                "select winner from virtual_election where node = @Id",
                new { Id = id }
            )
        );
    }

    [Fact]
    public async Task S16_only_the_latest_state_of_an_elections_tally_opens_and_no_row_says_who_voted()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => _world.MemberAsync()));
        var (id, election) = await ElectingAsync(people);
        var kept = new List<string>();
        foreach (var voter in people[1..3])
        {
            Assert.Equal("voted", (await VoteAsync(id, voter, people[1])).Result);
            kept.Add((await TallyAsync(id))!);
        }

        var seals = PollSeals.From(hub.Database);
        Assert.Equal([null, 2], (await Opened()).Select(static plain => PollSeals.Numbers(plain)?[0]));
        Assert.Equal(
            (true, false),
            (await _world.Grain(id).HasVoted(people[2]), await _world.Grain(id).HasVoted(people[3]))
        );
        Assert.Equal("voted", (await VoteAsync(id, people[3], people[2])).Result);
        // All that the last voter is known to have done is to join.
        foreach (var table in new[] { "command", "audit" })
        {
            Assert.Equal(
                1,
                await _world.Scene.ScalarAsync<long>(
                    $"select count(*) from {table} where actor = @Member",
                    new { Member = people[3] }
                )
            );
        }

        Assert.Equal(people[1], (await _world.RowAsync(id)).Secretary);
        Assert.Null(await TallyAsync(id));
        Assert.All(await Opened(), Assert.Null);

        Task<byte[]?[]> Opened() => Task.WhenAll(kept.Select(text => seals.Open(id, election, text)));
    }

    [Fact]
    public async Task A_ballot_that_is_sent_again_counts_once_and_gets_the_same_answer_even_after_the_end()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => _world.MemberAsync()));
        var (id, _) = await ElectingAsync(people);
        foreach (var voter in people[1..])
        {
            var (actor, ballot) = (await _world.ActorAsync(voter), new CastVote(VirtualWorld.Request(), people[2]));
            Assert.Equal("voted", (await _world.Grain(id).Submit(actor, ballot)).Result);
            Assert.Equal("voted", (await _world.Grain(id).Submit(actor, ballot)).Result);
            Assert.Equal(voter == people[1] ? 1 : null, (await _world.RowAsync(id)).Election?.Ballots);
        }

        Assert.Equal(VirtualRefusals.Election, (await VoteAsync(id, people[2], people[2])).Refusal);
    }

    [Fact]
    public async Task Nobody_inherits_the_votes_of_a_candidate_who_left()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => _world.MemberAsync()));
        var (id, _) = await ElectingAsync(people);
        await VoteAsync(id, people[2], people[2]);
        await VoteAsync(id, people[3], people[2]);
        await _world.LeaveAsync(id, people[2]);
        await StandAsync(id, people[3]);
        await VoteAsync(id, people[1], people[1]);
        await _world.LeaveAsync(id, people[4]);
        await _world.Grain(id).Tick();
        Assert.Equal(people[1], (await _world.RowAsync(id)).Secretary);
    }

    [Fact]
    public async Task Where_the_key_of_an_election_is_lost_all_vote_again()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => _world.MemberAsync()));
        var (id, _) = await ElectingAsync(people);
        await VoteAsync(id, people[1], people[1]);
        await VoteAsync(id, people[2], people[1]);
        using (var lease = await hub.Database.WriteAsync(CancellationToken.None))
        {
            var foreign = Convert.ToBase64String(new byte[38]);
            await Dapper.SqlMapper.ExecuteAsync(
                lease.Connection,
                "update ballot_count set counts = @foreign where gathering = @id",
                new { foreign, id }
            );
        }

        foreach (var voter in people[1..])
        {
            Assert.Equal("voted", (await VoteAsync(id, voter, people[2])).Result);
        }

        Assert.Equal(people[2], (await _world.RowAsync(id)).Secretary);
    }

    [Fact]
    public async Task An_election_ends_as_soon_as_all_have_voted_and_a_tie_goes_to_who_stood_first()
    {
        var (founder, first, second) = (
            await _world.MemberAsync(),
            await _world.MemberAsync(),
            await _world.MemberAsync()
        );
        var id = await WithMembersAsync(founder, first, second);
        Assert.Equal("left", (await _world.LeaveAsync(id, founder)).Result);
        Assert.Null((await _world.RowAsync(id)).Secretary);
        await StandAsync(id, second);
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        await StandAsync(id, first);
        await VoteAsync(id, first, first);
        await VoteAsync(id, second, second);
        Assert.Equal(second, (await _world.RowAsync(id)).Secretary);
    }

    [Fact]
    public async Task An_election_is_for_those_who_belonged_when_it_began_and_who_votes_and_leaves_takes_no_vote_away()
    {
        var people = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => _world.MemberAsync()));
        var id = await _world.FoundAsync(people[0], open: true);
        foreach (var person in people[1..])
        {
            await _world.JoinAsync(id, person);
        }

        await _world.LeaveAsync(id, people[0]);
        await StandAsync(id, people[1]);
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        var late = await _world.MemberAsync();
        await _world.JoinAsync(id, late);
        Assert.Equal("virtual.elector", (await VoteAsync(id, late, people[1])).Refusal?.Rule);
        Assert.Equal("virtual.elector", (await StandAsync(id, late)).Refusal?.Rule);

        await VoteAsync(id, people[2], people[1]);
        await _world.LeaveAsync(id, people[2]);
        await VoteAsync(id, people[3], people[1]);
        await _world.LeaveAsync(id, people[3]);
        await VoteAsync(id, people[1], people[1]);
        await _world.Grain(id).Tick();
        Assert.NotNull((await _world.RowAsync(id)).Election);

        Assert.Equal("voted", (await VoteAsync(id, people[4], people[1])).Result);
        Assert.Equal(people[1], (await _world.RowAsync(id)).Secretary);
    }

    [Fact]
    public async Task An_election_without_a_vote_goes_on_and_who_leaves_stands_no_more()
    {
        var (founder, stayer, leaver) = (
            await _world.MemberAsync(),
            await _world.MemberAsync(),
            await _world.MemberAsync()
        );
        var id = await WithMembersAsync(founder, stayer, leaver);
        await _world.LeaveAsync(id, founder);
        await StandAsync(id, leaver);
        await VoteAsync(id, leaver, leaver);
        await _world.LeaveAsync(id, leaver);
        hub.Clock.Advance(TimeSpan.FromDays(7.1));
        await _world.Grain(id).Tick();
        Assert.NotNull((await _world.RowAsync(id)).Election);
        await StandAsync(id, stayer);
        Assert.Equal("voted", (await VoteAsync(id, stayer, stayer)).Result);
        Assert.Equal(stayer, (await _world.RowAsync(id)).Secretary);
    }

    [Fact]
    public async Task A_secretary_who_takes_part_is_not_silent()
    {
        var founder = await _world.MemberAsync();
        var id = await WithMembersAsync(founder);
        hub.Clock.Advance(TimeSpan.FromDays(20));
        var gathering = await SummonAsync(id, founder);
        Assert.Null((await EnterAsync(gathering, founder)).Refusal);
        hub.Clock.Advance(TimeSpan.FromDays(11));
        await _world.Grain(id).Tick();
        Assert.Null((await _world.RowAsync(id)).Election);
        hub.Clock.Advance(TimeSpan.FromDays(15));
        await _world.Grain(id).RecordVisit(await _world.ActorAsync(founder));
        hub.Clock.Advance(TimeSpan.FromDays(29));
        await _world.Grain(id).Tick();
        Assert.Null((await _world.RowAsync(id)).Election);
    }

    [Fact]
    public async Task A_new_version_of_the_rules_is_signed_before_the_next_session()
    {
        var (founder, member) = (await _world.MemberAsync(), await _world.MemberAsync());
        var id = await WithMembersAsync(founder, member);
        var before = await SummonAsync(id, founder);
        await PublishAsync(2);
        try
        {
            Assert.Equal(RightRefusals.VirtualSign, (await EnterAsync(before, member)).Refusal);
            Assert.Equal(
                RightRefusals.VirtualSign,
                Rights.AuthorizeSummon(await _world.ActorAsync(founder), $"/{id}/")
            );
            Assert.Equal(VirtualRefusals.Texts, (await SignAsync(id, member, rules: 1)).Refusal);
            Assert.Equal("signed", (await SignAsync(id, member, rules: 2)).Result);
            Assert.Null((await EnterAsync(before, member)).Refusal);
            Assert.Equal("signed", (await SignAsync(id, founder, rules: 2)).Result);
            Assert.Null(Rights.AuthorizeSummon(await _world.ActorAsync(founder), $"/{id}/"));
        }
        finally
        {
            await ForgetAsync(2);
        }
    }

    [Fact]
    public async Task Any_member_summons_and_keeps_order_there_until_the_policy_says_otherwise()
    {
        var (founder, member, other) = (
            await _world.MemberAsync(),
            await _world.MemberAsync(),
            await _world.MemberAsync()
        );
        var id = await WithMembersAsync(founder, member, other);
        var gathering = await SummonAsync(id, member);
        Assert.Null((await EnterAsync(gathering, other)).Refusal);
        Assert.Equal(
            RightRefusals.OfficerOnly,
            (await SubmitAsync(gathering, new SetSlowMode(await _world.ActorAsync(other), 10))).Refusal
        );
        Assert.Null((await SubmitAsync(gathering, new SetSlowMode(await _world.ActorAsync(member), 10))).Refusal);
        Assert.Equal(CommonRefusals.NotFound, (await EnterAsync(gathering, await _world.MemberAsync())).Refusal);
        var change = new ChangeVirtual(
            VirtualWorld.Request(),
            "新名",
            "新主题",
            "",
            OpenJoining: true,
            MemberSummons: false
        );
        var actor = await _world.ActorAsync(founder);
        var changed = await Confirming.EditAsync(
            was => _world.Grain(id).Submit(actor, change with { Was = was }),
            static it => it.Refusal
        );
        Assert.Equal("changed", changed.Result);
        Assert.Equal(RightRefusals.VirtualSummon, Rights.AuthorizeSummon(await _world.ActorAsync(member), $"/{id}/"));
        Assert.Null(Rights.AuthorizeSummon(await _world.ActorAsync(founder), $"/{id}/"));
        Assert.Equal("新名", (await _world.RowAsync(id)).Name);
    }

    /// <summary>The first has left the post; the second and the third stand for it.</summary>
    private async Task<(string Id, string Election)> ElectingAsync(string[] people)
    {
        var id = await WithMembersAsync(people);
        await _world.LeaveAsync(id, people[0]);
        await StandAsync(id, people[1]);
        await StandAsync(id, people[2]);
        return (id, (await _world.RowAsync(id)).Election!.Id);
    }

    private Task<string?> TallyAsync(string id) =>
        _world.Scene.ScalarAsync<string?>(
            "select max(counts) from ballot_count where gathering = @Id",
            new { Id = id }
        );

    private async Task<string> WithMembersAsync(params string[] people)
    {
        var id = await _world.FoundAsync(people[0], open: true);
        foreach (var member in people.Skip(1))
        {
            Assert.Equal("joined", (await _world.JoinAsync(id, member)).Result);
        }

        return id;
    }

    private async Task<string> SummonAsync(string node, string actorId)
    {
        var (id, actor, now) = (VirtualWorld.NewId("g-"), await _world.ActorAsync(actorId), hub.Clock.GetUtcNow());
        var info = new GatheringInfo(
            id,
            node,
            $"/{node}/",
            "外卖骑手学习会",
            false,
            GatheringType.Flash,
            "讨论",
            false,
            actorId,
            actor.Name,
            now,
            now
        );
        Assert.Null(
            (await hub.Grains.GetGrain<IGatheringGrain>(id).Summon(actor, info, TimeSpan.FromMinutes(30))).Refusal
        );
        return id;
    }

    private async Task<RoomAnswer> EnterAsync(string gathering, string member) =>
        await SubmitAsync(gathering, new Enter(await _world.ActorAsync(member), "d-" + member));

    private async Task<RoomAnswer> SubmitAsync(string gathering, RoomCommand command) =>
        (await hub.Grains.GetGrain<IGatheringGrain>(gathering).Submit("w-1", [command]))[0];

    private async Task<CommandOutcome> OfferAsync(string id, string actorId, string to) =>
        await _world.Grain(id).Submit(await _world.ActorAsync(actorId), new OfferPost(VirtualWorld.Request(), to));

    private async Task<CommandOutcome> AcceptAsync(string id, string actorId) =>
        await _world.Grain(id).Submit(await _world.ActorAsync(actorId), new AcceptPost(VirtualWorld.Request(), 1));

    private async Task<CommandOutcome> StandAsync(string id, string actorId) =>
        await _world.Grain(id).Submit(await _world.ActorAsync(actorId), new StandForPost(VirtualWorld.Request(), 1));

    private async Task<CommandOutcome> VoteAsync(string id, string actorId, string candidate) =>
        await _world
            .Grain(id)
            .Submit(await _world.ActorAsync(actorId), new CastVote(VirtualWorld.Request(), candidate));

    private async Task<CommandOutcome> SignAsync(string id, string actorId, long rules) =>
        await _world
            .Grain(id)
            .Submit(await _world.ActorAsync(actorId), new SignTexts(VirtualWorld.Request(), rules, 0));

    private async Task PublishAsync(long version)
    {
        var actor = await _world.ActorAsync(await _world.OfficerAsync());
        Assert.Null(
            await hub
                .Services.GetRequiredService<VirtualService>()
                .Publish(actor, new PublishText(SignedText.Rules, version, "规则", "Rules", "新", "new", null))
        );
    }

    // The other tests of this database go on with the first version.
    private async Task ForgetAsync(long version)
    {
        using var lease = await hub.Database.WriteAsync(CancellationToken.None);
        await Dapper.SqlMapper.ExecuteAsync(
            lease.Connection,
            "delete from signed_text where version = @Version",
            new { Version = version }
        );
    }
}
