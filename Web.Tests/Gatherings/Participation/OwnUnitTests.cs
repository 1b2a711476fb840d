using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using Web.Tests.Live;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>In a session of a level above, each organisation's officers look after their own people.</summary>
[Trait("Database", "Both")]
public sealed class OwnUnitTests : IClassFixture<HubServer>
{
    private readonly HubServer _hub;
    private readonly CommitteeSession _session;
    private readonly string _general,
        _branch,
        _group,
        _other;
    private readonly Person _between,
        _secretary,
        _deputy,
        _leader,
        _inGroup,
        _member,
        _stranger;

    public OwnUnitTests(HubServer hub)
    {
        (_hub, _session) = (hub, new CommitteeSession(hub));
        _general = _session.AddUnit("物流党总支", kind: NodeKind.GeneralBranch);
        _branch = _session.AddUnit("第10党支部", _general);
        _group = _session.AddUnit("第一党小组", _branch, NodeKind.Group);
        _other = _session.AddUnit("财务党支部");
        _session.AddPerson(_session.AddUnit("第2党支部", _general));
        _between = _session.AddPerson(_general, Role.Secretary);
        (_secretary, _deputy) = (_session.AddPerson(_branch, Role.Secretary), _session.AddPerson(_branch, Role.Deputy));
        (_leader, _inGroup) = (_session.AddPerson(_group, Role.GroupLeader), _session.AddPerson(_group));
        (_member, _stranger) = (_session.AddPerson(_branch), _session.AddPerson(_other));
    }

    private string Id => _session.Id;
    private IGatheringGrain Grain => _hub.GrainFactory.GetGrain<IGatheringGrain>(Id);
    private HubDatabase Database => _hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task Officers_see_only_their_own_people_and_each_look_is_on_record()
    {
        await _session.OpenAsync();

        Assert.Equal(Ids(_leader, _inGroup), await MembersAsync(_leader, _group));
        Assert.Equal(Ids(_secretary, _deputy, _leader, _inGroup, _member), await MembersAsync(_secretary, _branch));
        Assert.Equal(7, (await MembersAsync(_between, _general)).Length);
        Assert.Equal(Ids(_between), Ids(await _session.PeopleAsync(_session.Chair, _general, withBelow: false)));
        foreach (
            var (reader, node) in new[]
            {
                (_leader, _branch),
                (_secretary, _other),
                (_secretary, _general),
                (_secretary, _session.Committee),
                (_between, _other),
                (_member, _branch),
            }
        )
        {
            await AssertNoNamesAsync(reader, node);
        }

        Assert.Equal(
            [_branch],
            await Database.Query<string>(
                $"select detail from audit where actor = {_secretary.Id} and action = {RosterActions.Look} and subject = {Id}"
            )
        );
    }

    [Fact]
    public async Task Officers_remind_excuse_and_mark_their_own_people_and_nobody_else()
    {
        await _session.OpenAsync();
        await DoAsync(_session.Chair, actor => new ExcuseMember(actor, _stranger.Id, "住院"));
        using var secretary = await _hub.CallAsync(_secretary);

        foreach (var (officer, member) in new[] { (_secretary, _stranger), (_leader, _member), (_between, _stranger) })
        {
            var actor = await _hub.ActorAsync(officer);
            RoomCommand[] commands =
            [
                new Remind(actor, member.Id),
                new RemindUnit(actor, member.Node),
                new ExcuseMember(actor, member.Id, "出差"),
                new WithdrawExcuse(actor, member.Id),
                new MarkOnSite(actor, member.Id, On: true),
                new SummonAgain(actor),
            ];
            Assert.All(await Grain.Submit("test", commands), static it =>
                Assert.Equal(RightRefusals.OfficerOnly, it.Refusal)
            );
        }

        (await secretary.PostAsync($"/api/gatherings/{Id}/excuse/withdraw", Withdrawal(_stranger))).Expect(
            HttpStatusCode.Forbidden
        );
        Assert.Null(await DoAsync(_secretary, actor => new ExcuseMember(actor, _member.Id, "出差")));
        Assert.Null(await DoAsync(_leader, actor => new MarkOnSite(actor, _inGroup.Id, On: true)));
        Assert.Equal(new Counts(9, 1, 2, 1, 9, 1), (await Grain.GetRoster(0, 1, null)).Counts);

        (await secretary.PostAsync($"/api/gatherings/{Id}/excuse/withdraw", Withdrawal(_member))).Expect(
            HttpStatusCode.NoContent
        );
        Assert.Null(
            await DoAsync(_leader, actor => new MarkOnSite(actor, _inGroup.Id, On: false) { WasMistaken = true })
        );
        Assert.All(await _session.PeopleAsync(_secretary, _branch), static it =>
            Assert.Equal("absent", it.Text("presence"))
        );

        static string Withdrawal(Person of) =>
            $$"""{"requestId":"{{Moves.Request()}}","member":"{{of.Id}}","reason":"点错了"}""";
    }

    [Fact]
    public async Task A_branchs_own_meeting_gives_its_group_leaders_no_tile()
    {
        await _session.OpenAsync(_secretary);

        await AssertNoNamesAsync(_leader, _group);
        Assert.Equal(
            RightRefusals.OfficerOnly,
            await DoAsync(_leader, actor => new MarkOnSite(actor, _inGroup.Id, true))
        );
    }

    [Fact]
    public async Task A_hidden_name_and_a_reason_stay_within_the_branch_and_from_a_reset_account()
    {
        await _session.OpenAsync();
        using var hiding = await _hub.CallAsync(_inGroup);
        await hiding.PostAsync(
            "/api/me/privacy",
            $$"""{"requestId":"{{Moves.Request()}}","audience":"nobody","conflicts":[]}"""
        );
        await DoAsync(_member, actor => new ExcuseMember(actor, _member.Id, "in-hospital"));
        await Database.Execute(
            $"""
            insert into dues_request (id, member, kind, state, desk, since, quarters, note, answer, at, is_reset)
            values ({Moves.Request()}, {_deputy.Id}, 'Identity', 'Pending', {_branch}, {new DateOnly(
                2026,
                1,
                1
            )}, 0, '', '', {_hub.Clock.Now()}, 1)
            """
        );
        await Database.Execute($"update member set staff_at = created_at + 1 where id = {_deputy.Id}");

        Assert.Equal((true, true, 5), await SeenAsync(_secretary, _branch));
        Assert.Equal((true, false, 2), await SeenAsync(_leader, _group));
        Assert.Equal((false, false, 5), await SeenAsync(_between, _branch));
        Assert.Equal((false, false, 5), await SeenAsync(_deputy, _branch));
        // Whoever keeps a meeting's attendance sees everybody.
        Assert.Equal((true, true, 5), await SeenAsync(_session.Chair, _branch));

        async Task<(bool Name, bool Reason, int Lines)> SeenAsync(Person reader, string node)
        {
            var people = await _session.PeopleAsync(reader, node);
            var text = string.Concat(people.Select(static it => it.GetRawText()));
            return (
                text.Contains(_inGroup.Key, StringComparison.Ordinal),
                text.Contains("in-hospital", StringComparison.Ordinal),
                people.Length
            );
        }
    }

    [Fact]
    public async Task One_person_is_not_rung_twice_by_two_officers_even_across_a_reload()
    {
        await _session.OpenAsync();
        Assert.Null(await DoAsync(_secretary, actor => new Remind(actor, _member.Id)));
        var first = (await LineAsync(_deputy, _member)).GetProperty("remindedAt").GetInt64();
        Assert.Equal(GatheringRefusals.AgainTooSoon, await DoAsync(_deputy, actor => new Remind(actor, _member.Id)));

        _hub.Clock.Elapse(TimeSpan.FromMinutes(2));
        Assert.Null(await DoAsync(_deputy, actor => new RemindUnit(actor, _branch)));
        await Grain.Moved("/reloads/");
        _hub.Clock.Elapse(TimeSpan.FromMinutes(2));
        Assert.Equal(
            GatheringRefusals.RemindedByColleague,
            await DoAsync(_session.Chair, actor => new RemindUnit(actor, _branch))
        );
        Assert.Null(await DoAsync(_session.Chair, static actor => new SummonAgain(actor)));
        await Grain.Moved("/reloads/");
        _hub.Clock.Elapse(TimeSpan.FromMinutes(2));
        Assert.Equal(
            GatheringRefusals.RemindedByColleague,
            await DoAsync(_between, actor => new Remind(actor, _between.Id))
        );

        // Everybody got the summons and one reminder.
        foreach (var person in new[] { _member, _inGroup, _stranger, _between })
        {
            Assert.Equal(
                2,
                await Database.First<int>($"select count(*) from inbox where member = {person.Id} and place = {Id}")
            );
        }

        Assert.Equal(first, (await LineAsync(_deputy, _member)).GetProperty("remindedAt").GetInt64());
        _hub.Clock.Elapse(RoomLimits.RemindAfterColleague);
        Assert.Null(await DoAsync(_deputy, actor => new Remind(actor, _member.Id)));
    }

    [Fact]
    public async Task A_tile_is_pushed_to_its_own_officers_and_passes_to_a_successor()
    {
        await _session.OpenAsync();
        await using var chair = await EnterAsync(_session.Chair);
        await using var leaving = await EnterAsync(_deputy);
        await using var successor = await EnterAsync(_member);
        await chair.DoAsync("WatchUnits", Id, true);
        await leaving.DoAsync("WatchUnits", Id, true);
        await leaving.HearAsync($"\"own\":[\"{_branch}\"]");
        Assert.Equal("right.officer-only", await successor.AskAsync("WatchUnits", Id, true));

        await DoAsync(_stranger, static actor => new Enter(actor, "phone"));
        await DoAsync(_inGroup, static actor => new Enter(actor, "phone"));
        await leaving.HearAsync(Seats(present: 3));
        await leaving.AssertNotHeardAsync(_other);

        var rights = _hub.Services.GetRequiredService<RightsWatch>();
        await rights.Check();
        await Database.Execute($"update office set until = 1, ended_at = 1 where member = {_deputy.Id}");
        await Database.Execute(
            $"insert into office (member, node, role, since) values ({_member.Id}, {_branch}, {Role.Deputy}, 0)"
        );
        await rights.Check();

        await leaving.HearAsync("\"whole\":true,\"units\":[],\"own\":[]");
        await AssertNoNamesAsync(_deputy, _branch);
        Assert.Equal("right.officer-only", await leaving.AskAsync("Remind", Id, _leader.Id));
        await successor.DoAsync("WatchUnits", Id, true);
        await successor.DoAsync("Remind", Id, _leader.Id);
        await DoAsync(_leader, static actor => new Enter(actor, "phone"));
        await successor.HearAsync(Seats(present: 4));
        await chair.HearAsync(Seats(present: 4));
        await leaving.AssertNotHeardAsync(Seats(present: 4));

        static string Seats(int present) => $"\"expected\":5,\"present\":{present},";
    }

    [Fact]
    public async Task Tiles_go_by_the_tree_and_equal_a_recount_during_and_after_the_session()
    {
        await _session.OpenAsync();
        await DoAsync(_inGroup, static actor => new Enter(actor, "phone"));
        await DoAsync(_stranger, static actor => new Enter(actor, "phone"));
        await DoAsync(_stranger, static actor => new Exit(actor, "phone", Lost: false));
        await DoAsync(_member, static actor => new ExcuseMember(actor, actor.Member, "出差"));
        await DoAsync(_secretary, actor => new Remind(actor, _leader.Id));

        var live = (await Grain.WatchUnits())!.Units;
        var during = await RecountAsync(_session.Chair);
        await DoAsync(_session.Chair, static actor => new Close(actor));

        Assert.Equal(
            ["总部党委", "财务党支部", "物流党总支", "第2党支部", "第10党支部", "第一党小组"],
            live.Select(static it => it.Name)
        );
        Assert.Equal(
            ["总部党委", "财务党支部", "物流党总支", "第2党支部", "第10党支部"],
            during.Select(static it => it.Name)
        );
        Assert.All(live.Where(static it => it.Kind == NodeKind.Branch), it =>
            Assert.Contains((it.Name, it.Seats), during)
        );
        Assert.Equal(new SeatCounts(5, 1, 1, 1), during[^1].Seats);
        Assert.Equal(
            during.Select(static it => (it.Name, it.Seats with { Inside = 0 })),
            await RecountAsync(_session.Chair)
        );
    }

    [Fact]
    public async Task Somebody_who_is_transferred_during_the_session_stays_with_the_branch_of_its_opening()
    {
        var (moving, id) = (await _hub.AddMemberAsync(), TestGatherings.NewId());
        using var above = await _hub.CallAsync(Tenant.OfficerAbove);
        var body = TestGatherings.Body(id, Tenant.Root).Replace("false", "true", StringComparison.Ordinal);
        (await above.PostAsync("/api/gatherings", body)).Expect(HttpStatusCode.Created);
        var before = (await above.GetAsync($"/api/gatherings/{id}/units")).Text;

        var transfer = await _hub.MoveAsync(moving);
        foreach (
            var (by, from) in new[]
            {
                (Tenant.Officer, "submitted"),
                (Tenant.OfficerAbove, "sourceBranchOk"),
                (Tenant.OfficerElsewhere, "targetCommitteeReceived"),
            }
        )
        {
            using var officer = await _hub.CallAsync(by);
            await officer.PostAsync(
                $"/api/transfers/{transfer}/advance",
                $$"""{"requestId":"{{Moves.Request()}}","from":"{{from}}"}"""
            );
        }

        var grain = _hub.GrainFactory.GetGrain<IGatheringGrain>(id);
        await grain.Moved("/reloads/");
        using var former = await _hub.CallAsync(Tenant.Officer);
        Assert.Equal(Tenant.Elsewhere, (await _hub.ActorAsync(moving)).Node);
        Assert.Contains(
            moving.Name,
            (await former.GetAsync($"/api/gatherings/{id}/units/people?node={Tenant.Branch}")).Json.Texts(
                "people",
                "name"
            )
        );
        Assert.False(await grain.LooksAfter(await _hub.ActorAsync(Tenant.OfficerElsewhere), moving.Id));
        await _hub.SubmitAsync(id, new Close(await _hub.ActorAsync(Tenant.OfficerAbove)));
        Assert.Equal(
            before,
            (await above.GetAsync($"/api/gatherings/{id}/discussion")).Json.GetProperty("units").GetRawText()
        );
    }

    private static string[] Ids(params Person[] people) => [.. people.Select(static it => it.Id).Order()];

    private static string[] Ids(JsonElement[] lines) => [.. lines.Select(static it => it.Text("member")).Order()];

    private async Task<string[]> MembersAsync(Person reader, string node) =>
        Ids(await _session.PeopleAsync(reader, node));

    private async Task<JsonElement> LineAsync(Person reader, Person of) =>
        (await _session.PeopleAsync(reader, of.Node)).Single(it => it.Text("member") == of.Id);

    private async Task AssertNoNamesAsync(Person reader, string node)
    {
        using var caller = await _hub.CallAsync(reader);
        (await caller.GetAsync($"/api/gatherings/{Id}/units/people?node={node}&withBelow=true")).Expect(
            HttpStatusCode.Forbidden
        );
    }

    private async Task<(string Name, SeatCounts Seats)[]> RecountAsync(Person reader)
    {
        using var caller = await _hub.CallAsync(reader);
        var units = (await caller.GetAsync($"/api/gatherings/{Id}/units")).Expect(HttpStatusCode.OK).Json;
        return
        [
            .. units
                .EnumerateArray()
                .Select(static it => (it.Text("name"), it.Deserialize<SeatCounts>(JsonSerializerOptions.Web)!)),
        ];
    }

    private async Task<Refusal?> DoAsync(Person person, Func<Actor, RoomCommand> command) =>
        (await Grain.Submit("test", [command(await _hub.ActorAsync(person))]))[0].Refusal;

    private async Task<Subscriber> EnterAsync(Person person)
    {
        var subscriber = await Subscriber.ConnectAsync(_hub, person, _hub.Origin);
        await subscriber.DoAsync("Join", Id, null, null);
        return subscriber;
    }
}
