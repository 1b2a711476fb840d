using Grains.Gatherings;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Services;

public abstract partial class ActivitySuite
{
    [Fact]
    public async Task Who_has_signed_up_learns_that_a_dissolved_unit_takes_its_activity_with_it_or_hosts_it_no_more()
    {
        var unit = await _scene.NodeAsync(_committee, "临时支部");
        await _scene.WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new RosterOffice(_a.Member, Role.Secretary, unit.Id)],
            }
        );
        var host = (await Get<IOrganisationStore>().Actor(_a.Member, default))!;
        var (own, hosted) = (
            (await Get<ActivityService>().Propose(host, new ProposeActivity(NewId, unit.Id, Plan()))).Result,
            await SeekAsync(HostingMode.Claim)
        );
        Assert.Null(
            await Get<HostSearch>().Seek(host, own, new SeekHost(NewId, HostingMode.Own))
                ?? await Get<HostSearch>().Accept(host, hosted, new UnitRequest(NewId, unit.Id))
        );
        Assert.Null(await JoinAsync(_organiser, own) ?? await JoinAsync(_member, hosted));

        Assert.Null((await Get<TreeService>().Dissolve(_organiser, unit.Id, new(NewId, null))).Refusal);
        Assert.Contains(await NoticesAsync(_organiser), it => (it.News, it.Subject) == (ActivityNews.Dissolved, own));
        Assert.Contains(await NoticesAsync(_member), it =>
            (it.News, it.Subject) == (ActivityNews.HostDissolved, hosted)
        );
    }

    [Fact]
    public async Task Of_50_who_sign_up_at_once_one_gets_the_place_and_the_waiting_list_moves_up_by_itself()
    {
        var (id, people) = (
            await SeekAsync(HostingMode.Own, Plan(Option(places: 1))),
            await PeopleAsync(Enumerable.Repeat(_a.Node, 50))
        );
        Assert.All(await AtOnceAsync(people.Concat(people.Take(5)), it => JoinAsync(it, id)), Assert.Null);
        Assert.True((await ViewAsync(id)).Options is [{ Taken: 1, Waiting: 49 }]);

        Actor[] line =
        [
            .. (await Get<ActivityPlaces>().Roster(_organiser, id))!.People.Select(it =>
                people.Single(one => one.Member == it.Member)
            ),
        ];
        Assert.Null(await Get<ActivityPlaces>().Leave(line[0], id, Request));
        Assert.Equal(
            (0, 1),
            ((await ViewAsync(id, line[1])).Own!.Position, (await ViewAsync(id, line[2])).Own!.Position)
        );
        Assert.Equal(ActivityNews.Placed, Assert.Single(await NoticesAsync(line[1])).News);
        Assert.Empty(await NoticesAsync(line[2]));

        Assert.Null(
            await Get<ActivityService>().Change(_organiser, id, new ChangeActivity(NewId, 0, Plan(Option(places: 3))))
        );
        Assert.True((await ViewAsync(id)).Options is [{ Taken: 3, Waiting: 46 }]);
        Assert.Equal(
            ActivityRefusals.Changed,
            await Get<ActivityService>().Change(_organiser, id, new ChangeActivity(NewId, 0, Plan()))
        );
        Assert.Equal(
            ActivityRefusals.Taken,
            await Get<ActivityService>().Change(_organiser, id, new ChangeActivity(NewId, 1, Plan(Option(places: 2))))
        );
    }

    [Fact]
    public async Task An_activity_has_up_to_3_tasks_or_times_and_a_person_has_one_of_them()
    {
        var four = Plan(Option(), Option(), Option(), Option());
        Assert.Equal(
            ActivityRefusals.Options,
            (await Get<ActivityService>().Propose(_member, new ProposeActivity(NewId, _committee.Id, four))).Refusal
        );
        var id = await SeekAsync(HostingMode.Own, Plan(Option(places: 1), Option(), Option()));
        Assert.Null(await JoinAsync(_member, id) ?? await JoinAsync(_b, id) ?? await JoinAsync(_member, id, option: 2));
        Assert.Equal([1, 0, 1], (await ViewAsync(id)).Options.Select(static it => it.Taken));
        Assert.Equal(ActivityRefusals.Options, await JoinAsync(_c, id, option: 3));

        Assert.Null(await Get<ActivityService>().Cancel(_organiser, id, new ReasonedRequest(NewId, "台风")));
        Assert.True(await NoticesAsync(_member) is [{ News: ActivityNews.Cancelled, Why: "台风" }]);
    }

    [Fact]
    public async Task A_member_proposes_and_only_those_whom_it_is_for_find_it()
    {
        var activist = (await PeopleAsync([_a.Node], category: Category.Activist))[0];
        var stranger = (await PeopleAsync([(await _scene.NodeAsync()).Id]))[0];
        var id = await ProposeAsync(Plan() with { MembersOnly = true }, _member);
        Assert.Equal(["seek"], await WaitingAsync<ActivityQueries>(_organiser));
        Assert.Null(await ViewAsync(id, _b));
        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<HostSearch>().Seek(_member, id, new SeekHost(NewId, HostingMode.Own))
        );

        Assert.Null(await Get<HostSearch>().Seek(_organiser, id, new SeekHost(NewId, HostingMode.Own)));
        Assert.Equal(ActivityNews.Hosted, Assert.Single(await NoticesAsync(_member)).News);
        Assert.Single((await Get<ActivityQueries>().List(_b)).Coming);
        Assert.Equal(
            (CommonRefusals.NotFound, CommonRefusals.NotFound),
            (await JoinAsync(activist, id), await JoinAsync(stranger, id))
        );
        Assert.Null(await JoinAsync(activist, await SeekAsync(HostingMode.Own)));

        var aid = Plan() with { Kind = ActivityKind.Aid, About = "看望 3 单元 502 的老人" };
        Assert.Equal(
            ActivityRefusals.Household,
            (await Get<ActivityService>().Propose(_member, new ProposeActivity(NewId, _a.Node, aid))).Refusal
        );
    }

    [Fact]
    public async Task A_new_enterprise_is_offered_the_next_sharing_session_and_the_next_visit()
    {
        Assert.Null(
            await Get<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"""
                        insert into enterprise (id, name, region, industry, staff, state, node, cover, holder, registered_at)
                        values ({NewId}, '新创科技', '110108', '软件', 9, 'Active', {_a.Node}, 'Regional', {_member.Member}, {Now})
                        """
                    )
                )
        );
        await SeekAsync(HostingMode.Own, Plan(Option(inDays: 20)));
        string[] next =
        [
            await SeekAsync(HostingMode.Own, Plan(Option(inDays: 5))),
            await SeekAsync(HostingMode.Own, Plan() with { Kind = ActivityKind.Visit }),
        ];
        Assert.Equal(next, (await Get<ActivityQueries>().Offers(_member)).Select(static it => it.Activity));
        Assert.Empty(await Get<ActivityQueries>().Offers(_b));

        GoTo(Today.AddDays(6));
        Assert.Equal(next[1], Assert.Single(await Get<ActivityQueries>().Offers(_member)).Activity);
    }

    [Fact]
    public async Task Joint_hosts_are_shown_once_all_have_agreed_and_share_one_roster_and_one_gathering()
    {
        Assert.Equal(
            ActivityRefusals.Joint,
            await Get<HostSearch>()
                .Seek(_organiser, await ProposeAsync(), new SeekHost(NewId, HostingMode.Joint, [_a.Node, _a.Node]))
        );
        var id = await SeekAsync(HostingMode.Joint, Plan(Option(places: 3, inDays: 1)), _a, _b);
        Assert.Null(await HostAsync(_a, id));
        Assert.Null(await ViewAsync(id, _member));
        Assert.Null(await HostAsync(_b, id));
        Assert.Equal(["A", "B"], (await ViewAsync(id, _member)).Brief.Hosts);

        Assert.Null(await JoinAsync(_member, id) ?? await JoinAsync(_a, id));
        Assert.Equal(
            (await Get<ActivityPlaces>().Roster(_a, id))!.People,
            (await Get<ActivityPlaces>().Roster(_b, id))!.People
        );
        Assert.Null(await Get<ActivityPlaces>().Roster(_organiser, id));
        Assert.Equal(ActivityRefusals.Room, (await Get<ActivityRooms>().Open(_b, id)).Refusal);

        GoTo(Today.AddDays(1));
        var opened = await Task.WhenAll(Get<ActivityRooms>().Open(_b, id), Get<ActivityRooms>().Open(_a, id));
        var room = Assert.Single(opened.Distinct()).Result;
        Assert.Equal(
            new[] { _a.Member, _b.Member, _member.Member }.Order(StringComparer.Ordinal),
            await Get<HubDatabase>()
                .Query<string>($"select member from roster_line where gathering = {room} order by member")
        );
        Assert.Equal((room, null), ((await ViewAsync(id, _member)).Room, (await ViewAsync(id, _c)).Room));

        // Somebody who gets a place later comes in too.
        Assert.Empty(await Get<GatheringQueries>().ListForMember(_c.Member, GatheringScope.Live));
        Assert.Null(await JoinAsync(_c, id));
        Assert.Single(await Get<GatheringQueries>().ListForMember(_c.Member, GatheringScope.Live));
        Assert.Null(
            (await hub.Grains.GetGrain<IGatheringGrain>(room).Submit("node", [new Enter(_c, "phone")]))[0].Refusal
        );
    }
}
