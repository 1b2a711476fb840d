using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class SqliteEnterpriseTests(SqliteGrains hub) : EnterpriseSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresEnterpriseTests(PostgresGrains hub) : EnterpriseSuite(hub), IClassFixture<PostgresGrains>;

public abstract class EnterpriseSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static int _serial;
    private readonly TreeFixture _tree = new(hub);
    private string _street = "";

    private EnterpriseRegistry Enterprises => hub.Services.GetRequiredService<EnterpriseRegistry>();

    public async Task InitializeAsync()
    {
        await _tree.SetAsync();
        _street = await _tree.FoundAsync(_tree.Root.Id, "街道党委", NodeKind.Committee);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task From_the_registration_to_the_branch_the_seat_turns_into_a_membership_in_one_step()
    {
        var id = await Register("星火科技");
        var people = new List<RosterMember>();
        for (var i = 0; i < 3; i++)
        {
            people.Add(await Person($"党员{i}", _street));
            await Do(new Asked(id, new DeclareMember(Request(), people[i].Name, Category.Full, people[i].Number)));
        }

        await Do(new Asked(id, new DeclareMember(Request(), "外来党员", Category.Full, "")));
        var elsewhere = await _tree.FoundAsync(_tree.Root.Id, "别处党支部");
        var head = await Person("企业负责人", elsewhere);
        await Do(new Asked(id, new GrantSeat(Request(), head.Name, head.Number)));
        var seated = (await _tree.Store.Actor(head.Id, default))!;
        Assert.Equal((MembershipKind.Seat, _street), (seated.Memberships[0].Kind, seated.Memberships[0].Node));
        var facts = await Enterprises.Facts((await Enterprises.One(id))!);
        Assert.Equal(UnitAdvice.OwnBranch, UnitSuggestion.For(facts, new UnitPolicy()).Advice);

        var command = new Asked("", new FoundNode(Request(), NodeKind.Branch, "星火科技党支部", _street, "", "", id));
        hub.Commits.BreakAfter();
        Assert.Equal(CommonRefusals.Uncertain, (await _tree.SendAsync(command)).Refusal);
        var founded = await Do(command);

        Assert.Equal(4, founded.Members);
        Assert.Equal([TreeWarning.TransferNeeded], (await Found("第二家", full: 3, unlinked: true)).Warnings);
        foreach (var person in people.Append(head))
        {
            Assert.Equal(founded.Id, (await _tree.Store.Standing(person.Id, default))!.Node);
        }

        Assert.Empty((await _tree.Store.Actor(head.Id, default))!.Memberships);
        var summary = (await Enterprises.One(id))!;
        Assert.Equal((UnitCover.Own, founded.Id, (string?)null), (summary.Cover, summary.Node, summary.Holder));
    }

    [Fact]
    public async Task Churn_keeps_the_people_and_the_history()
    {
        var own = await Found("老字号", full: 3);
        var id = own.Enterprise;
        await Do(new Asked(id, new AmendEnterprise(Request(), "新字号", "浦东", "制造", 40)));
        var buyer = await Register("买方集团");
        var target = await _tree.FoundAsync(_street, "买方集团党支部");

        var answer = await Do(new Asked(id, new EndEnterprise(Request(), buyer, target)));

        Assert.Equal(3, answer.Members);
        Assert.All(own.Members, member => Assert.Equal(target, _tree.Store.Standing(member, default).Result!.Node));
        var ended = (await Enterprises.One(id))!;
        Assert.Equal((EnterpriseState.Merged, buyer, 0), (ended.State, ended.MergedInto, ended.Party));
        Assert.Equal(3, (await Enterprises.One(buyer))!.Party);
        Assert.Equal(
            ["merged", "amended", "covered", "registered"],
            (await Enterprises.Changes(id)).Select(static c => c.Cause)
        );
        Assert.Equal("老字号", (await Enterprises.Changes(id))[1].Name);
        await Refuse(EnterpriseRefusals.Ended, new Asked(id, new AmendEnterprise(Request(), "再改", "", "", 0)));
    }

    [Fact]
    public async Task A_closed_enterprise_leaves_its_members_where_they_are()
    {
        var own = await Found("歇业公司", full: 3);
        await Do(new Asked(own.Enterprise, new EndEnterprise(Request(), "", "")));
        Assert.All(own.Members, member => Assert.Equal(own.Node, _tree.Store.Standing(member, default).Result!.Node));
    }

    [Fact]
    public async Task A_joint_branch_of_more_than_five_units_is_warned_of_and_coverage_counts_seats_apart()
    {
        var joint = await _tree.FoundAsync(_street, "园区联合党支部", NodeKind.JointBranch);
        for (var unit = 1; unit <= 6; unit++)
        {
            var id = await Register($"小企业{unit}");
            var answer = await Do(new Asked(id, new CoverEnterprise(Request(), joint)));
            Assert.Equal(unit <= 5 ? [] : [TreeWarning.JointUnits], answer.Warnings);
            if (unit == 6)
            {
                var head = await Person("席位代表", _street, Category.SeatHolder);
                await Do(new Asked(id, new GrantSeat(Request(), head.Name, head.Number)));
                await Refuse(
                    EnterpriseRefusals.SeatTaken,
                    new Asked(id, new GrantSeat(Request(), head.Name, head.Number))
                );
                Assert.Equal(
                    new CoverCount(UnitCover.Joint, 6, 1),
                    Assert.Single(await Enterprises.Coverage(_tree.Root.Path))
                );
                await Do(new Asked(id, new EndSeat(Request())));
                await Refuse(EnterpriseRefusals.SeatNone, new Asked(id, new EndSeat(Request())));
                Assert.Empty((await _tree.Store.Actor(head.Id, default))!.Memberships);
            }
        }

        // Where the joint branch goes up in another node, its enterprises go along.
        var regional = await _tree.FoundAsync(_street, "兜底党支部");
        await Do(new Asked(joint, new MergeNode(Request(), regional)));
        Assert.Equal(
            new CoverCount(UnitCover.Regional, 6, 0),
            Assert.Single(await Enterprises.Coverage(_tree.Root.Path))
        );
    }

    [Fact]
    public async Task What_the_registry_does_not_take_is_refused_by_a_rule_of_its_own()
    {
        var id = await Register("规则企业");
        var person = await Person("张三", _street);
        var other = await _tree.MemberAsync(_street);
        await _tree.Scene.WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new RosterOffice(other, Role.Publicity, _street)],
            }
        );
        var stranger = (await _tree.Store.Actor(other, default))!;
        await Refuse(
            EnterpriseRefusals.Id,
            new Asked("", new RegisterEnterprise(Request(), "e-short", "甲", "", "", 0, _street))
        );
        await Refuse(
            CommonRefusals.Conflict,
            new Asked("", new RegisterEnterprise(Request(), id, "甲", "", "", 0, _street))
        );
        await Refuse(
            EnterpriseRefusals.Name,
            new Asked("", new RegisterEnterprise(Request(), NewId(), " ", "", "", 0, _street))
        );
        await Refuse(
            EnterpriseRefusals.Fields,
            new Asked("", new RegisterEnterprise(Request(), NewId(), "甲", "", "", -1, _street))
        );
        await Refuse(
            TreeRefusals.Officer,
            new Asked("", new RegisterEnterprise(Request(), NewId(), "甲", "", "", 0, _street), stranger)
        );
        await Refuse(
            TreeRefusals.Officer,
            new Asked(id, new DeclareMember(Request(), "张三", Category.Full, ""), stranger)
        );
        await Refuse(
            EnterpriseRefusals.Member,
            new Asked(id, new DeclareMember(Request(), "李四", Category.Full, person.Number))
        );
        await Refuse(
            RightRefusals.NumberCheck,
            new Asked(
                id,
                new DeclareMember(
                    Request(),
                    "张三",
                    Category.Full,
                    person.Number[..18] + ((person.Number[18] - '0' + 1) % 10)
                )
            )
        );
        await Do(new Asked(id, new DeclareMember(Request(), "张三", Category.Full, person.Number)));
        await Refuse(
            EnterpriseRefusals.Declared,
            new Asked(id, new DeclareMember(Request(), "张三", Category.Full, person.Number))
        );
        await Refuse(
            EnterpriseRefusals.Full,
            new Asked("", new FoundNode(Request(), NodeKind.Branch, "太小党支部", _street, "", "", id))
        );
        await Refuse(EnterpriseRefusals.SeatMember, new Asked(id, new GrantSeat(Request(), "张三", person.Number)));
        var alliance = await _tree.FoundAsync(_street, "联盟", NodeKind.Alliance);
        await Refuse(EnterpriseRefusals.Cover, new Asked(id, new CoverEnterprise(Request(), alliance)));
        await Refuse(TreeRefusals.NotEmpty, new Asked(_street, new DissolveNode(Request(), "")));
    }

    [Fact]
    public async Task A_joint_branch_is_founded_for_one_and_the_others_of_the_region_are_told_to_join_it()
    {
        var first = await Register("联合一", "临港");
        var second = await Register("联合二", "临港");
        await Do(new Asked(first, new DeclareMember(Request(), "甲", Category.Full, "")));
        await Do(new Asked(second, new DeclareMember(Request(), "乙", Category.Full, "")));
        Assert.Equal(UnitAdvice.FoundJoint, await Advice(first));
        var joint = await Do(
            new Asked("", new FoundNode(Request(), NodeKind.JointBranch, "临港联合党支部", _street, "", "临港", first))
        );
        Assert.Equal(UnitAdvice.Keep, await Advice(first));
        Assert.Equal(UnitAdvice.JoinJoint, await Advice(second));
        Assert.Equal(UnitCover.Joint, (await Enterprises.One(first))!.Cover);
        Assert.Equal(joint.Id, (await Enterprises.Facts((await Enterprises.One(second))!)).Joint!.Node);
    }

    [Fact]
    public async Task A_branch_that_is_older_than_Hub_is_an_enterprises_own_by_its_name_or_by_the_officers_word()
    {
        var (named, plain) = (
            await _tree.FoundAsync(_street, "星河软件党支部"),
            await _tree.FoundAsync(_street, "远山党支部")
        );
        var (first, second) = (await Register("星河软件有限公司"), await Register("远山物流"));

        await Do(new Asked(first, new CoverEnterprise(Request(), named)));
        await Do(new Asked(second, new CoverEnterprise(Request(), plain)));
        Assert.Equal((UnitCover.Own, UnitCover.Regional), (await CoverOf(first), await CoverOf(second)));

        await Do(new Asked(second, new CoverEnterprise(Request(), plain, UnitCover.Own)));
        Assert.Equal(new CoverCount(UnitCover.Own, 2, 0), Assert.Single(await Enterprises.Coverage(_tree.Root.Path)));
        await Refuse(TreeRefusals.Same, new Asked(second, new CoverEnterprise(Request(), plain)));
        await Refuse(
            EnterpriseRefusals.CoverTaken,
            new Asked(second, new CoverEnterprise(Request(), named, UnitCover.Own))
        );
        await Refuse(
            EnterpriseRefusals.CoverKind,
            new Asked(second, new CoverEnterprise(Request(), plain, UnitCover.Joint))
        );
    }

    [Fact]
    public async Task A_cover_is_as_it_was_after_a_change_and_after_a_merge_of_its_branch_are_taken_back()
    {
        var (id, own) = (await Register("往返制造"), await _tree.FoundAsync(_street, "第一党支部"));
        await Do(new Asked(id, new CoverEnterprise(Request(), own, UnitCover.Own)));

        await Do(new Asked(id, new CoverEnterprise(Request(), _street)));
        await Do(new Asked(id, new CoverEnterprise(Request(), own)));
        Assert.Equal(UnitCover.Own, await CoverOf(id));

        await Do(new Asked(own, new MergeNode(Request(), await _tree.FoundAsync(_street, "第二党支部"))));
        Assert.Equal(UnitCover.Regional, await CoverOf(id));
        Assert.Null(
            (
                await hub
                    .Services.GetRequiredService<NodeRestoring>()
                    .Restore(_tree.Officer, own, new(Request(), "并错了"))
            ).Refusal
        );
        Assert.Equal((own, UnitCover.Own), ((await Enterprises.One(id))!.Node, await CoverOf(id)));
    }

    [Fact]
    public async Task An_upgrade_repairs_the_covers_that_a_founding_or_a_name_proves()
    {
        var founded = await Found("旧版公司", full: 3);
        await Do(new Asked(founded.Node, new RenameNode(Request(), "第九党支部")));
        await Do(new Asked(founded.Enterprise, new CoverEnterprise(Request(), _street)));
        await Do(new Asked(founded.Enterprise, new CoverEnterprise(Request(), founded.Node)));
        string[] ids = [founded.Enterprise, await Register("青松药业有限公司"), await Register("园区物业")];
        await Do(new Asked(ids[1], new CoverEnterprise(Request(), await _tree.FoundAsync(_street, "青松药业党支部"))));
        await Do(new Asked(ids[2], new CoverEnterprise(Request(), await _tree.FoundAsync(_street, "园区党支部"))));
        await hub.Database.Execute($"update enterprise set cover = 'Regional' where id in {ids}");
        await hub.Database.Execute($"update enterprise_change set cover = null where enterprise in {ids}");

        await Repairs.RunAsync(hub.Database, "_repaired_covers");

        Assert.Equal([UnitCover.Own, UnitCover.Own, UnitCover.Regional], await Task.WhenAll(ids.Select(CoverOf)));
    }

    [Fact]
    public async Task A_name_is_registered_once_unless_regions_tell_two_enterprises_apart()
    {
        await Register("同名（中国）公司", "浦东");
        var other = await Register("同名（中国）公司", "临港");

        await Refuse(
            EnterpriseRefusals.Known,
            new Asked("", new RegisterEnterprise(Request(), NewId(), "同名(中国)公司", "", "", 0, _street))
        );
        await Refuse(
            EnterpriseRefusals.Known,
            new Asked(other, new AmendEnterprise(Request(), "同名（中国）公司", "浦东", "", 0))
        );
    }

    [Fact]
    public async Task A_merge_adds_the_staff_and_counts_each_member_once_and_reopening_takes_both_back()
    {
        var (sold, buyer) = (await Register("被并购方"), await Register("并购方"));
        foreach (var (id, name) in new[] { (sold, "两边都有"), (sold, "只在一边"), (buyer, "两边都有") })
        {
            await Do(new Asked(id, new DeclareMember(Request(), name, Category.Full, "")));
        }

        await Do(new Asked(sold, new EndEnterprise(Request(), buyer, "")));
        Assert.Equal((2, 60), await SizeOf(buyer));

        Assert.Null(
            (
                await hub.Services.GetRequiredService<EnterpriseReopening>().Reopen(_tree.Officer, sold, new(Request()))
            ).Refusal
        );
        Assert.Equal(((2, 30), (1, 30)), (await SizeOf(sold), await SizeOf(buyer)));

        async Task<(int, int)> SizeOf(string id) =>
            await Enterprises.One(id) is { } it ? (it.Party, it.Staff) : default;
    }

    private async Task<UnitCover> CoverOf(string id) => (await Enterprises.One(id))!.Cover;

    private async Task<UnitAdvice> Advice(string id) =>
        UnitSuggestion.For(await Enterprises.Facts((await Enterprises.One(id))!), new UnitPolicy()).Advice;

    private async Task<(string Enterprise, string Node, List<string> Members, string[] Warnings)> Found(
        string name,
        int full,
        bool unlinked = false
    )
    {
        var id = await Register(name);
        var members = new List<string>();
        for (var i = 0; i < full; i++)
        {
            var person = await Person($"{name}{i}", _street);
            members.Add(person.Id);
            await Do(new Asked(id, new DeclareMember(Request(), person.Name, Category.Full, person.Number)));
        }

        if (unlinked)
        {
            await Do(new Asked(id, new DeclareMember(Request(), "关系在外", Category.Full, "")));
        }

        var answer = await Do(
            new Asked("", new FoundNode(Request(), NodeKind.Branch, $"{name}党支部", _street, "", "", id))
        );
        return (id, answer.Id, members, answer.Warnings);
    }

    private async Task<string> Register(string name, string region = "")
    {
        var id = NewId();
        await Do(new Asked("", new RegisterEnterprise(Request(), id, name, region, "互联网", 30, _street)));
        return id;
    }

    private async Task<RosterMember> Person(string name, string node, Category category = Category.Full)
    {
        var person = Scene.Person(node, name, category);
        await _tree.Scene.WriteAsync(RosterPlan.Empty with { Members = [person] });
        return person;
    }

    private async Task<OrganisationAnswer> Do(Asked command)
    {
        var answer = await _tree.DoAsync(command);
        Assert.Null(answer.Refusal);
        return answer;
    }

    private Task Refuse(Refusal rule, Asked command) => _tree.RefuseAsync(rule, command);

    private static string Request() => TreeFixture.Request();

    private static string NewId() => $"e-{Interlocked.Increment(ref _serial):D22}";
}
