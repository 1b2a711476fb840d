using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>An account that an officer has reset, in a branch that has no other officer.</summary>
[Trait("Database", "Both")]
public sealed class ResetAccountTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private const string Password = "窗外有三棵银杏树 2027";

    private Person _secretary = null!;
    private Person _owner = null!;
    private Person _peer = null!;

    public async Task InitializeAsync()
    {
        _secretary = await hub.AddSecretaryAsync();
        (_owner, _peer) = (await hub.AddMemberAsync(_secretary.Node), await hub.AddMemberAsync(_secretary.Node));
        (await hub.CallAsync(_peer)).Dispose();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task It_neither_enters_nor_reads_a_life_meeting_until_another_member_confirms_its_owner()
    {
        var id = await OpenAsync("organisationalLife");
        await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(_owner), "d-1"));
        using var holder = await ResetAsync(_owner);

        Assert.Equal(RightRefusals.ResetAccount, await TryAsync(id, _owner, static actor => new Enter(actor, "d-2")));
        Assert.Equal(
            RightRefusals.ResetAccount,
            await TryAsync(id, _owner, static actor => new Post(actor, "c-1", "我说两句", null, null))
        );
        (await holder.GetAsync($"/api/gatherings/{id}/log")).Expect(HttpStatusCode.Forbidden);
        Assert.True((await holder.GetAsync("/api/me")).Json.GetProperty("awaitsConfirmation").GetBoolean());
        Assert.Empty(await ChecksAsync(_peer));

        var check = await AskAsync(holder, _peer);
        await ConfirmAsync(_secretary, check, refused: "account.other-witness");
        await ConfirmAsync(_peer, check);

        Assert.Null(await TryAsync(id, _owner, static actor => new Enter(actor, "d-2")));
        (await holder.GetAsync($"/api/gatherings/{id}/log")).Expect(HttpStatusCode.OK);
        Assert.Contains((_peer.Id, "account.confirm-owner"), await Audit.OfAsync(hub, _owner.Id));
        // Dues and private texts still wait for an officer.
        Assert.True((await holder.GetAsync("/api/me/confirmation")).Json.GetProperty("isUnconfirmed").GetBoolean());

        await ConfirmAsync(_peer, check, confirmed: false);

        Assert.Equal(
            RightRefusals.ResetAccount,
            await TryAsync(id, _owner, static actor => new Post(actor, "c-2", "我说两句", null, null))
        );
    }

    [Fact]
    public async Task It_attends_a_members_meeting_but_casts_no_ballot_and_confirms_no_count()
    {
        using var holder = await ResetAsync(_owner);
        var (id, chair) = (await OpenAsync("branchMeeting"), await hub.ActorAsync(_secretary));
        var room = hub.GrainFactory.GetGrain<IGatheringGrain>(id);
        foreach (var person in new[] { _secretary, _owner, _peer })
        {
            await hub.SubmitAsync(
                id,
                new Enter(await hub.ActorAsync(person), "d-1"),
                new MarkOnSite(chair, person.Id, true)
            );
        }

        await ConductAsync(_secretary, new OpenVote(new("v-open", Motions.Resolution, VoteMethod.Open, Title: "预算")));
        Assert.Equal(RightRefusals.ResetAccount, await TryAsync(id, _owner, Ballot));
        var check = await AskAsync(holder, _peer);
        await ConfirmAsync(_peer, check);
        Assert.Null(await TryAsync(id, _owner, Ballot));
        await ConductAsync(_secretary, new CloseVote("v-open"));
        await ConfirmAsync(_peer, check, confirmed: false);

        await ConductAsync(
            _secretary,
            new OpenVote(
                new("v-paper", Motions.Resolution, VoteMethod.Paper, Title: "计划", Scrutineers: [_owner.Id, _peer.Id])
            )
        );
        await ConductAsync(_secretary, new EnterCount("v-paper", new(new(3, 3, 3, 0), [new(3, 0, 0)], [])));
        var confirm = new ConfirmCount("v-paper", (await room.GetVotes(await hub.ActorAsync(_peer)))!.Entered!.Version);
        await ConductAsync(_owner, confirm, RightRefusals.ResetAccount);
        await ConfirmAsync(_peer, check);
        await ConductAsync(_owner, confirm);

        static RoomCommand Ballot(Actor actor) => new CastBallot(actor, "v-open", Moves.Request(), [Choice.Aye], []);

        async Task ConductAsync(Person by, VoteStep order, Refusal? refused = null) =>
            Assert.Equal(refused, (await room.RunVoteStep(await hub.ActorAsync(by), order)).Refusal);
    }

    [Fact]
    public async Task A_chair_who_did_not_issue_the_code_sees_it_unasked_and_confirms_it_for_everything()
    {
        using var holder = await ResetAsync(_owner, Tenant.OfficerAbove);

        await ConfirmAsync(_secretary, Assert.Single(await ChecksAsync(_secretary)).Text("id"));

        Assert.False((await hub.ActorAsync(_owner)).AwaitsConfirmation);
        Assert.False((await holder.GetAsync("/api/me/confirmation")).Json.GetProperty("isUnconfirmed").GetBoolean());
    }

    [Fact]
    public async Task Its_issuer_cannot_confirm_it_from_another_account_that_they_have_reset_or_opened()
    {
        var newcomer = await hub.AddMemberAsync(_secretary.Node, mustChange: true);
        var other = await hub.AddMemberAsync(_secretary.Node);
        using var holder = await ResetAsync(_owner);
        using var second = await ResetAsync(other);
        using var opened = await RedeemAsync(newcomer, await IssueAsync(newcomer, _secretary));
        var check = await AskAsync(holder, _peer);

        foreach (var caller in new[] { second, opened })
        {
            (
                await caller.SendAsync(
                    $"/api/owner-checks/{check}",
                    new { requestId = Moves.Request(), confirmed = true }
                )
            ).Expect(HttpStatusCode.Forbidden, "account.other-witness");
        }

        await ConfirmAsync(Tenant.OffRoster, check, refused: CommonRefusals.NotFound.Rule);
        Assert.True((await hub.ActorAsync(_owner)).AwaitsConfirmation);
    }

    [Fact]
    public async Task A_confirmation_can_be_taken_back_for_a_day()
    {
        using var holder = await ResetAsync(_owner);
        var check = await AskAsync(holder, _peer);
        await ConfirmAsync(_peer, check);
        Assert.Single(await ChecksAsync(_peer));

        hub.Clock.Advance(TimeSpan.FromDays(1));

        Assert.Empty(await ChecksAsync(_peer));
        await ConfirmAsync(_peer, check, confirmed: false, refused: CommonRefusals.NotFound.Rule);
    }

    [Fact]
    public async Task A_reset_secretary_sees_a_hidden_name_again_once_a_member_has_confirmed_her()
    {
        await hub.DoAsync(
            _owner,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        using var holder = await ResetAsync(_secretary, Tenant.OfficerAbove);
        var roster = $"/api/nodes/{_secretary.Node}/members";
        Assert.DoesNotContain(
            _owner.Name,
            (await holder.GetAsync(roster)).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );

        await ConfirmAsync(_peer, await AskAsync(holder, _peer));

        Assert.Contains(_owner.Name, (await holder.GetAsync(roster)).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_first_code_is_no_reset_so_a_new_branch_holds_its_first_meeting()
    {
        var newcomer = await hub.AddMemberAsync(_secretary.Node, mustChange: true);
        using var holder = await RedeemAsync(newcomer, await IssueAsync(newcomer, _secretary));

        Assert.Null(
            await TryAsync(await OpenAsync("organisationalLife"), newcomer, static actor => new Enter(actor, "d-1"))
        );
    }

    [Fact]
    public async Task A_code_ends_when_its_issuer_is_replaced()
    {
        var code = await IssueAsync(_owner, _secretary);

        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"/api/nodes/{_secretary.Node}/offices",
            new
            {
                requestId = Moves.Request(),
                member = _peer.Id,
                role = "secretary",
                years = 3,
                reason = "工作调动",
                replaces = _secretary.Id,
            }
        );

        using var holder = hub.Anonymous();
        Assert.Equal(
            "sign-in.code-expired",
            (await holder.SendAsync("/api/sign-in", new { number = _owner.Number, password = code })).Rule
        );
    }

    private async Task<string> OpenAsync(string type)
    {
        var id = TestGatherings.NewId();
        await hub.DoAsync(
            _secretary,
            "/api/gatherings",
            new
            {
                id,
                node = _secretary.Node,
                type,
                topic = "年度总结",
            }
        );
        return id;
    }

    private async Task<Refusal?> TryAsync(string meeting, Person by, Func<Actor, RoomCommand> command) =>
        (await hub.GrainFactory.GetGrain<IGatheringGrain>(meeting).Submit("test", [command(await hub.ActorAsync(by))]))[
            0
        ].Refusal;

    private async Task<HubCaller> ResetAsync(Person member, Person? officer = null)
    {
        (await hub.SignInAsync(member)).Dispose();
        return await RedeemAsync(member, await IssueAsync(member, officer ?? _secretary));
    }

    private async Task<string> IssueAsync(Person member, Person officer)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        using var issuer = await hub.SignInAsync(officer);
        return (await issuer.PostAsync($"/api/members/{member.Id}/code")).Expect(HttpStatusCode.OK).Json.Text("code");
    }

    private async Task<HubCaller> RedeemAsync(Person member, string code)
    {
        var holder = hub.Anonymous();
        await holder.SignInAsync(member.Number, code);
        (await holder.SendAsync("/api/password", new { current = code, next = Password })).Expect(
            HttpStatusCode.NoContent
        );
        return holder;
    }

    /// <summary>The holder asks to be confirmed. Answers the id of the check that the reader is then shown.</summary>
    private async Task<string> AskAsync(HubCaller holder, Person reader)
    {
        (await holder.SendAsync("/api/me/confirmation", new { requestId = Moves.Request() })).Expect(
            HttpStatusCode.NoContent
        );
        return Assert.Single(await ChecksAsync(reader)).Text("id");
    }

    private async Task<JsonElement[]> ChecksAsync(Person reader) =>
        [.. (await hub.ReadAsync(reader, "/api/owner-checks")).EnumerateArray()];

    private Task<Reply> ConfirmAsync(Person by, string check, bool confirmed = true, string? refused = null) =>
        hub.DoAsync(by, $"/api/owner-checks/{check}", new { requestId = Moves.Request(), confirmed }, refused);
}
