using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Gatherings;

public sealed class SqliteKindTests(SqliteGrains hub) : KindSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresKindTests(PostgresGrains hub) : KindSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Who each kind of meeting is for, and who may call it.</summary>
public abstract class KindSuite(GrainsOverStorage hub)
{
    private readonly Scene _scene = new(hub.Database);

    private Summoning Summoning => hub.Services.GetRequiredService<Summoning>();

    private GatheringQueries Queries => hub.Services.GetRequiredService<GatheringQueries>();

    [Fact]
    public async Task A_committee_without_members_of_its_own_expects_the_holders_of_its_posts()
    {
        var committee = await _scene.NodeAsync(kind: NodeKind.Committee);
        var (branch, far) = (await _scene.NodeAsync(committee), await _scene.NodeAsync());
        var secretary = await Holder(branch, committee, Role.Secretary, Role.Publicity);
        var plain = await Holder(far, committee, Role.CommitteeMember);
        var suspended = await _scene.MemberAsync(branch, category: Category.Disciplined);
        await _scene.OfficeAsync(suspended, committee, Role.Discipline);
        var (operations, below) = (
            await Holder(branch, committee, Role.Operations),
            await Holder(branch, branch, Role.Secretary)
        );

        var planned = await Call(secretary, committee, PartyCommittee, planned: true);
        Assert.Equal((true, false), (await IsListed(planned, plain), await IsListed(planned, below)));
        var meeting = await Call(secretary, committee, PartyCommittee);

        var roster = await Roster(meeting);
        Assert.Equal(
            new[] { secretary.Member, plain.Member, suspended.Id }.Order(),
            roster.Lines.Select(static it => it.Line.Member).Order()
        );
        Assert.Equal((3, 2), (roster.Counts.Expected, roster.Counts.Eligible));
        Assert.Equal("request.not-found", await Do(meeting, new Enter(operations, "d")));
        Assert.Equal("request.not-found", await Do(meeting, new Enter(below, "d")));
    }

    [Fact]
    public async Task A_cluster_calls_19_secretaries_on_the_sector_line()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var cluster = await _scene.NodeAsync(root, kind: NodeKind.Cluster);
        var units = await Units(19, root, cluster);
        var other = (await Units(1, root))[0];
        var caller = await Holder(root, cluster, Role.Secretary);

        var planned = await Call(caller, cluster, GatheringType.Secretaries, planned: true);
        Assert.Equal(
            (true, false),
            (
                await IsListed(planned, await Actor(units[0].Secretary)),
                await IsListed(planned, await Actor(other.Secretary))
            )
        );

        var roster = await Roster(await Call(caller, cluster, GatheringType.Secretaries));
        Assert.Equal(19, roster.Counts.Expected);
        Assert.Equal(
            units.Select(static it => it.Secretary).Order(),
            roster.Lines.Select(static it => it.Line.Member).Order()
        );
    }

    [Fact]
    public async Task A_meeting_of_secretaries_that_is_entered_later_expects_the_secretaries_of_its_day()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var ((unit, former), now) = ((await Units(1, root))[0], hub.Clock.GetUtcNow());
        await hub.Database.Execute(
            $"update office set since = 0, until = {now.AddDays(-1)}, ended_at = {now.AddDays(-1)} where member = {former}"
        );
        var (successor, caller) = (await Holder(unit, unit, Role.Secretary), await Holder(root, root, Role.Secretary));
        await hub.Database.Execute($"update office set since = {now.AddDays(-1)} where member = {successor.Member}");

        Assert.Equal((VoteRefusals.LatePeople, null), (await EnterWith(successor.Member), await EnterWith(former)));

        async Task<Refusal?> EnterWith(string present) =>
            (
                await hub
                    .Services.GetRequiredService<LateEntries>()
                    .Enter(
                        caller,
                        root.Id,
                        new EnterLate(
                            People.Request(),
                            GatheringType.Secretaries,
                            "联席会",
                            now.AddDays(-2).ToUnixTimeMilliseconds(),
                            60,
                            [present]
                        )
                    )
            ).Refusal;
    }

    [Fact]
    public async Task Eight_branches_and_37_seats_make_45_invited_and_8_expected()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var grid = await _scene.NodeAsync(root, kind: NodeKind.Grid);
        await Units(8, grid, sector: grid);
        await _scene.WriteAsync(
            RosterPlan.Empty with
            {
                Members =
                [
                    .. Enumerable.Range(0, 37).Select(_ => Scene.Person(root.Id, category: Category.SeatHolder)),
                ],
            }
        );
        await hub.Database.Execute(
            $"insert into membership (member, node, since, kind) select id, {grid.Id}, 0, 'Seat' from member where node = {root.Id}"
        );

        var meeting = await Call(await Holder(root, grid, Role.Secretary), grid, GatheringType.Secretaries);

        var (preview, roster) = (await Summoning.Preview(meeting), await Roster(meeting));
        Assert.Equal((45, 8), (preview.Invited, preview.Expected));
        Assert.Equal((45, 8), (roster.Lines.Length, roster.Counts.Expected));
    }

    [Fact]
    public async Task A_deputy_stands_in_a_person_counts_once_and_a_unit_with_nobody_is_a_gap()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var (first, second, headless) = (
            await _scene.NodeAsync(root),
            await _scene.NodeAsync(root),
            await _scene.NodeAsync(root)
        );
        await _scene.NodeAsync(root, "空缺支部");
        await _scene.NodeAsync(first, kind: NodeKind.Group);
        var both = await _scene.MemberAsync(first);
        await _scene.OfficeAsync(both, first, Role.Secretary);
        await _scene.OfficeAsync(both, second, Role.Secretary);
        await Holder(first, first, Role.Deputy);
        var deputy = await Holder(headless, headless, Role.Deputy);

        var meeting = await Call(await Holder(root, root, Role.Secretary), root, GatheringType.Secretaries);

        Assert.Equal(
            new[] { both.Id, deputy.Member }.Order(),
            (await Roster(meeting)).Lines.Select(static it => it.Line.Member).Order()
        );
        Assert.Equal(["空缺支部"], (await Summoning.Gaps(meeting)).Names);
        Assert.Equal(1, (await Summoning.Preview(meeting)).Gaps.Count);
    }

    [Fact]
    public async Task A_centre_enterprise_calls_a_joint_activity_and_sees_only_secretaries_and_people_who_came()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var grid = await _scene.NodeAsync(root, kind: NodeKind.Grid);
        var units = await Units(2, root, grid);
        var above = await Holder(root, root, Role.Secretary);
        var (comes, stays, stranger) = (
            await Holder(units[1].Node, root),
            await Holder(units[1].Node, root),
            await Holder(root, root)
        );
        Assert.Null(await Summoning.Find(await Actor(units[0].Secretary), grid.Id));
        Assert.Equal(
            "grid.centre",
            (await Summoning.Appoint(above, grid.Id, new NameCentre(People.Request(), root.Id)))?.Rule
        );
        Assert.Null(await Summoning.Appoint(above, grid.Id, new NameCentre(People.Request(), units[0].Node.Id)));
        var centre = await Actor(units[0].Secretary);
        Assert.Equal(
            [GatheringType.Secretaries, JointActivity],
            (await Summoning.Offer(centre, Row(grid)))
                .Kinds.Where(static it => it.Refusal is null)
                .Select(static it => it.Type)
        );

        var activity = await Call(centre, grid, JointActivity);
        Assert.Null(await Do(activity, new Enter(comes, "d")));
        Assert.Equal("request.not-found", await Do(activity, new Enter(stranger, "d")));

        var roster = await Roster(activity);
        Assert.Equal((0, 4), (roster.Counts.Expected, (await Summoning.Preview(activity)).Invited));
        Assert.Equal(
            new[] { centre.Member, units[1].Secretary, comes.Member }.Order(),
            roster.Lines.Select(static it => it.Line.Member).Order()
        );
        Assert.Equal([stays.Member], (await Queries.Invited(activity.Id, [stays.Member, stranger.Member])).Keys);
        Assert.Null(await Do(activity, new Close(centre)));
    }

    [Fact]
    public async Task A_meeting_that_votes_is_called_by_the_secretary_or_by_somebody_they_name()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var branch = await _scene.NodeAsync(root);
        var (secretary, plain) = (
            await Holder(branch, branch, Role.Secretary, Role.Organisation),
            await Holder(branch, branch, Role.CommitteeMember)
        );
        var operations = await Holder(branch, branch, Role.Operations);
        Assert.Equal("kind.small-committee", await Ask(secretary, BranchCommittee));
        foreach (
            var other in new[]
            {
                plain,
                operations,
                await Holder(branch, branch, Role.Deputy),
                await Holder(root, root, Role.Secretary),
            }
        )
        {
            Assert.Equal("chair.named", await Ask(other, BranchMeeting));
        }

        Assert.Equal("chair.secretary-only", await Name(plain, plain, named: true));
        Assert.Equal("chair.post", await Name(secretary, operations, named: true));
        Assert.Null(await Name(secretary, plain, named: true));
        Assert.Null(await Ask(plain, BranchCommittee));
        Assert.Null(await Name(secretary, plain, named: false));
        Assert.Equal("chair.named", await Ask(plain, BranchCommittee));

        async Task<string?> Ask(Actor actor, GatheringType type) =>
            (await Summoning.Validate(await Actor(actor.Member), Row(branch), type))?.Rule;

        async Task<string?> Name(Actor actor, Actor whom, bool named) =>
            (await Summoning.Appoint(actor, branch.Id, new NameStandIn(People.Request(), whom.Member, named)))?.Rule;
    }

    [Theory]
    [InlineData(Role.Operations)]
    [InlineData(Role.Finance)]
    [InlineData(Role.Publicist)]
    public async Task A_post_of_work_gives_no_power_in_meetings_that_others_called(Role post)
    {
        var branch = await _scene.NodeAsync();
        var (secretary, holder, member) = (
            await Holder(branch, branch, Role.Secretary),
            await Holder(branch, branch, post),
            await Holder(branch, branch)
        );
        foreach (var type in new[] { BranchMeeting, Lesson, OrganisationalLife })
        {
            var meeting = await Call(secretary, branch, type);
            Assert.Null(await Do(meeting, new Enter(holder, "d")));
            RoomCommand[] orders =
            [
                new MarkOnSite(holder, member.Member, On: true),
                new ExcuseMember(holder, member.Member, "出差"),
                new Mute(holder, secretary.Member, "跑题"),
                new Close(holder),
            ];
            foreach (var order in orders)
            {
                Assert.Equal("right.officer-only", await Do(meeting, order));
            }

            // Reasons for 请假 are on the roster, for those who keep the attendance.
            Assert.Equal(
                (RightRefusals.OfficerOnly, false),
                (RosterScope.AuthorizeRoster(meeting, holder), RosterScope.KeepsAttendance(meeting, holder))
            );
            Assert.Null(await Do(meeting, new Close(secretary)));
            Assert.Equal(CommonRefusals.NotFound, await Sign(meeting, holder));
        }
    }

    [Theory]
    [InlineData(Role.Operations)]
    [InlineData(Role.Finance)]
    [InlineData(Role.Publicist)]
    public async Task A_post_of_work_calls_no_life_meeting_and_enters_no_meeting_later(Role post)
    {
        var branch = await _scene.NodeAsync();
        var (secretary, holder) = (await Holder(branch, branch, Role.Secretary), await Holder(branch, branch, post));
        foreach (var type in new[] { OrganisationalLife, DemocraticLife })
        {
            Assert.Equal(RightRefusals.OfficerOnly, await Summoning.Validate(holder, Row(branch), type));
            var info = Summoning.BuildInfo(holder, Row(branch), type) with { Id = Scene.Id("g-"), Topic = "例会" };
            Assert.Equal(
                RightRefusals.OfficerOnly,
                (
                    await hub.Grains.GetGrain<IGatheringGrain>(info.Id).Summon(holder, info, RoomLimits.DefaultLength)
                ).Refusal
            );
        }

        foreach (var type in new[] { Lesson, OrganisationalLife })
        {
            Assert.Equal(RightRefusals.OfficerOnly, await EnterLater(holder, type));
            Assert.Null(await EnterLater(secretary, type));
        }

        async Task<Refusal?> EnterLater(Actor actor, GatheringType type) =>
            (
                await hub
                    .Services.GetRequiredService<LateEntries>()
                    .Enter(
                        actor,
                        branch.Id,
                        new EnterLate(
                            People.Request(),
                            type,
                            "例会",
                            hub.Clock.GetUtcNow().AddDays(-1).ToUnixTimeMilliseconds(),
                            60,
                            [actor.Member]
                        )
                    )
            ).Refusal;
    }

    [Fact]
    public async Task The_operations_officer_runs_and_signs_a_lesson_that_they_called_but_reads_no_reason_for_an_absence()
    {
        var branch = await _scene.NodeAsync();
        var (operations, member) = (await Holder(branch, branch, Role.Operations), await Holder(branch, branch));
        var lesson = await Call(operations, branch, Lesson);

        Assert.Null(await Do(lesson, new MarkOnSite(operations, member.Member, On: true)));
        Assert.True(RosterScope.KeepsAttendance(lesson, operations));
        Assert.Equal(
            (false, true),
            (
                RosterScope.ReadsReasons(lesson, operations),
                RosterScope.ReadsReasons(lesson, await Holder(branch, branch, Role.Secretary))
            )
        );
        Assert.Equal("right.officer-only", await Do(lesson, new SetPostingRules(operations, "以后都照此办理")));
        Assert.Null(await Do(lesson, new Close(operations)));
        Assert.Null(await Sign(lesson, operations));
        Assert.False(RosterScope.IsOfficer(lesson with { Type = OrganisationalLife }, operations));
    }

    [Fact]
    public async Task A_members_meeting_of_13_includes_the_groups_needs_7_and_7_and_adds_nobody_later()
    {
        var branch = await _scene.NodeAsync();
        var group = await _scene.NodeAsync(branch, kind: NodeKind.Group);
        await _scene.WriteAsync(
            RosterPlan.Empty with
            {
                Members =
                [
                    .. Enumerable.Range(0, 12).Select(_ => Scene.Person(group.Id)),
                    Scene.Person(group.Id, category: Category.Probationary),
                ],
            }
        );

        var meeting = await Call(await Holder(branch, branch, Role.Secretary), branch, BranchMeeting);

        var preview = await Summoning.Preview(meeting);
        Assert.Equal((14, 14, new VoteNeeds(13, 7, 7)), (preview.Expected, preview.Names.Count, preview.Vote));
        Assert.Equal("gathering.joined-later", await Do(meeting, new Enter(await Holder(branch, branch), "d")));
    }

    [Fact]
    public async Task The_item_the_gist_the_marks_and_the_study_material_are_stored()
    {
        var branch = await _scene.NodeAsync();
        var (secretary, member) = (await Holder(branch, branch, Role.Secretary), await Holder(branch, branch));
        var meeting = await Call(secretary, branch, Flash);
        RoomCommand[] commands =
        [
            new SetAgenda(secretary, [new("学习", "s-1"), new("讨论")]),
            new NameRecorder(secretary, NamedPerson.From(member)),
            new GoToItem(secretary, 2),
            new MarkOnSite(secretary, member.Member, On: true),
        ];
        Assert.All(await hub.Grains.GetGrain<IGatheringGrain>(meeting.Id).Submit("n", commands), static answer =>
            Assert.Null(answer.Refusal)
        );

        var editing = hub.Services.GetRequiredService<RecordEditing>();
        Assert.Null((await editing.Edit(member, meeting.Id, new EditRecord("r-1", "text/2", "初稿", ""))).Refusal);
        Assert.Null(
            (await editing.Edit(member, meeting.Id, new EditRecord("r-2", "text/2", "周五前换灯", "初稿"))).Refusal
        );
        var (stored, proceedings) = (
            (await Queries.Find(meeting.Id))!,
            hub.Services.GetRequiredService<ProceedingsQueries>()
        );
        Assert.Equal(
            (2, member.Member, 1),
            (
                stored.Terms.Proceedings.Current,
                stored.Terms.Proceedings.Recorder?.Member,
                (await new FigureQueries(hub.Database).Get(meeting.Id)).Present
            )
        );
        Assert.Equal([new ItemGist(2, "周五前换灯")], await proceedings.Gists(meeting.Id));
        Assert.Equal(
            member.Member,
            Assert.Single(await _scene.Gatherings.FreezeRoster(meeting, default), static line => line.OnSite).Member
        );
        Assert.True(
            await hub.Services.GetRequiredService<DutyProofs>().Get(secretary, meeting)
                is { GroupStudy: true, EnoughPresent: true }
        );
    }

    private static NodeRow Row(RosterNode node) => new(node.Id, node.Parent, node.Kind, node.Name, node.Path);

    private async Task<Actor> Actor(string member) =>
        (await hub.Services.GetRequiredService<IOrganisationStore>().Actor(member, default))!;

    private async Task<Actor> Holder(RosterNode home, RosterNode of, params Role[] roles)
    {
        var person = Scene.Person(home.Id);
        await _scene.WriteAsync(
            new RosterPlan([], [person], [.. roles.Select(role => new RosterOffice(person.Id, role, of.Id))])
        );
        return await Actor(person.Id);
    }

    private async Task<(RosterNode Node, string Secretary)[]> Units(
        int count,
        RosterNode parent,
        RosterNode? sector = null
    )
    {
        var nodes = Enumerable
            .Range(0, count)
            .Select(static _ => Scene.Id("b-"))
            .Select(id => new RosterNode(id, parent.Id, NodeKind.Branch, id, $"{parent.Path}{id}/")
            {
                Sector = sector?.Id,
            })
            .ToArray();
        var people = Array.ConvertAll(nodes, static node => Scene.Person(node.Id));
        await _scene.WriteAsync(
            new RosterPlan(
                nodes,
                people,
                [.. people.Select(static it => new RosterOffice(it.Id, Role.Secretary, it.Node))]
            )
        );
        return [.. nodes.Zip(people.Select(static it => it.Id))];
    }

    private async Task<GatheringInfo> Call(Actor actor, RosterNode node, GatheringType type, bool planned = false)
    {
        Assert.Null(await Summoning.Validate(actor, Row(node), type));
        var blank = Summoning.BuildInfo(actor, Row(node), type);
        var info = blank with { Id = Scene.Id("g-"), Topic = "例会", OpensAt = blank.OpensAt.AddDays(planned ? 1 : 0) };
        var answer = await hub.Grains.GetGrain<IGatheringGrain>(info.Id).Summon(actor, info, RoomLimits.DefaultLength);
        Assert.Null(answer.Refusal);
        return answer.Gathering!.Info;
    }

    private async Task<bool> IsListed(GatheringInfo planned, Actor who) =>
        (await Queries.ListForMember(who.Member, GatheringScope.Planned)).Any(it => it.Info.Id == planned.Id);

    private Task<RosterPage> Roster(GatheringInfo meeting) =>
        hub.Grains.GetGrain<IGatheringGrain>(meeting.Id).GetRoster(0, RoomLimits.RosterPage, null);

    private async Task<Refusal?> Sign(GatheringInfo meeting, Actor actor) =>
        (await hub.Grains.GetGrain<IGatheringGrain>(meeting.Id).SignMinutes(actor, 1, "", null)).Refusal;

    private async Task<string?> Do(GatheringInfo meeting, RoomCommand command) =>
        (await hub.Grains.GetGrain<IGatheringGrain>(meeting.Id).Submit("n", [command]))[0].Refusal?.Rule;
}
