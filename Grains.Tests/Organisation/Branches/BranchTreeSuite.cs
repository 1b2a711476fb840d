using System.Threading.Channels;
using Grains.Gatherings;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

public sealed class SqliteBranchTreeTests(SqliteGrains hub) : BranchTreeSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresBranchTreeTests(PostgresGrains hub) : BranchTreeSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>What the branch grains pass up the tree: a root, a committee below it, and that committee's branches.</summary>
public abstract class BranchTreeSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly DuesFixture _tree = new(hub.Services, hub.Clock);

    public Task InitializeAsync() => _tree.SetAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_seat_climbs_to_the_root_and_leaves_with_the_meetings_end()
    {
        var (member, root) = (await _tree.MemberAsync(), await WatchAsync(_tree.Root.Id));
        var room = await OpenAsync(_tree.Branch, GatheringType.Flash);

        await room.Submit("test", [new Enter(member, "phone")]);

        var live = await root.UntilAsync(static it => it.Meetings is [{ Seats.Inside: 1 }]);
        Assert.Equal(new SeatCounts(2, 1, 0, 1), live.Meetings[0].Seats);
        Assert.Equal(("例会", "一支部"), (live.Meetings[0].Topic, live.Meetings[0].HostName));
        Assert.Equal([new LiveFigures(_tree.Committee.Id, 0, 1, 1, null)], live.Children);

        await room.Submit("test", [new Close(_tree.Branch.Secretary)]);

        Assert.Empty((await root.UntilAsync(static it => it.Own.Running == 0)).Children);
    }

    [Fact]
    public async Task In_a_session_from_above_each_branch_has_its_own_seats_and_the_session_counts_once()
    {
        var other = await _tree.UnitAsync(_tree.Committee, name: "二支部");
        var (came, excused) = (await _tree.MemberAsync(), await _tree.MemberAsync(at: other));
        var (committee, branch) = (await WatchAsync(_tree.Committee.Id), await WatchAsync(other.Id));
        var room = await OpenAsync(_tree.Committee, GatheringType.Lesson);

        await room.Submit("test", [new Enter(came, "phone"), new ExcuseMember(excused, excused.Member, "出差")]);

        var live = await committee.UntilAsync(static it =>
            it.Children.Sum(static child => child.Seats?.Present + child.Seats?.Excused) == 2
        );
        var seats = live.Children.ToDictionary(static it => it.Node, static it => it.Seats);
        Assert.Equal(
            (new SeatCounts(2, 1, 0, 1), new SeatCounts(2, 0, 1, 0)),
            (seats[_tree.Branch.Id], seats[other.Id])
        );
        Assert.Equal((2, 1), (live.Own.MeetingBranches, live.Own.Running));
        Assert.Equal(new SeatCounts(6, 1, 1, 1), Assert.Single(live.Meetings).Seats);
        var own = await branch.UntilAsync(static it => it.Own.Seats?.Excused == 1);
        Assert.Equal(seats[other.Id], Assert.Single(own.Meetings).Seats);
    }

    [Fact]
    public async Task The_level_above_sees_that_a_branch_meets_but_no_topic_of_a_life_meeting_and_no_question()
    {
        var (branch, committee) = (await WatchAsync(_tree.Branch.Id), await WatchAsync(_tree.Committee.Id));
        var chair = _tree.Branch.Secretary;
        await OpenAsync(_tree.Branch, GatheringType.OrganisationalLife);
        var room = await OpenAsync(_tree.Branch, GatheringType.Flash);

        var answers = await room.Submit(
            "test",
            [new Enter(chair, "phone"), new OpenRound(chair, NewId(), "先办哪件事？", 10)]
        );

        Assert.Null(answers[1].Refusal);
        var (own, above) = (await branch.UntilAsync(HasBoth), await committee.UntilAsync(HasBoth));
        Assert.Equal("先办哪件事？", own.Meetings.Single(static it => it.Round is not null).Round!.Question);
        Assert.Null(above.Meetings.Single(static it => it.Round is not null).Round!.Question);
        Assert.Null(above.Meetings.Single(static it => it.Type == GatheringType.OrganisationalLife).Topic);

        static bool HasBoth(ParticipationLive it) =>
            it.Meetings.Length == 2 && it.Meetings.Any(static one => one.Round is not null);
    }

    [Fact]
    public async Task A_virtual_branch_meets_below_its_supervisor_and_its_members_are_online_only_once()
    {
        var (founder, world) = (await _tree.MemberAsync(), new VirtualWorld(hub));
        var id = await world.FoundAsync(founder.Member);
        await hub.Database.Execute($"update virtual_branch set county = {_tree.Committee.Id} where node = {id}");
        var committee = await WatchAsync(_tree.Committee.Id);
        var node = new RosterNode(id, null, NodeKind.Virtual, "外卖骑手学习会", OutsideTree.PathOf(id));

        await OpenAsync(new DuesUnit(node, await world.ActorAsync(founder.Member), founder), GatheringType.Flash);
        await Branch(_tree.Branch.Id).Report("n-1", [founder.Member]);
        await Branch(id).Report("n-1", [founder.Member], areVisitors: true);

        var live = await committee.UntilAsync(static it =>
            it.Children.Count(static child => child.Online == 1) == 2 && it.Own.Running == 1
        );
        Assert.Equal((1, 1), (live.Own.Online, live.Own.MeetingBranches));
        Assert.Equal((id, null), (Assert.Single(live.Meetings).Host, live.Meetings[0].Topic));
        Assert.Equal([founder.Member], await Branch(_tree.Committee.Id).GetOnlineMembers());
    }

    [Fact]
    public async Task Grains_that_die_have_their_state_again_although_nothing_changes()
    {
        var member = await _tree.MemberAsync();
        var room = await OpenAsync(_tree.Branch, GatheringType.Flash);
        await room.Submit("test", [new Enter(member, "phone")]);
        await (await WatchAsync(_tree.Root.Id)).UntilAsync(static it => it.Meetings is [{ Seats.Present: 1 }]);

        foreach (var unit in new[] { _tree.Branch, _tree.Committee, _tree.Root })
        {
            await Branch(unit.Id).Cast<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        }

        var live = await (await WatchAsync(_tree.Root.Id)).UntilAsync(static it => it.Meetings.Length > 0);
        Assert.Equal((1, 1), (live.Own.MeetingBranches, live.Meetings[0].Seats.Present));
    }

    [Fact]
    public async Task A_branch_that_is_moved_reports_to_its_new_parent_and_no_longer_to_the_old_one()
    {
        var general = await _tree.UnitAsync(_tree.Committee, NodeKind.GeneralBranch, "物流党总支");
        var committee = await WatchAsync(_tree.Committee.Id);
        var room = await OpenAsync(_tree.Branch, GatheringType.Flash);
        await committee.UntilAsync(static it => it.Own.Running == 1);

        var moved = await _tree
            .Get<TreeService>()
            .Move(_tree.Committee.Secretary, _tree.Branch.Id, new(NewId(), general.Id));
        Assert.Null(moved.Refusal);
        await room.Moved($"{general.Node.Path}{_tree.Branch.Id}/");
        hub.Clock.Elapse(TimeSpan.FromSeconds(10));

        var live = await committee.UntilAsync(it => it.Children is [var only] && only.Node == general.Id);
        Assert.Equal(1, live.Own.Running);
    }

    [Fact]
    public async Task What_a_level_reports_stays_small_however_many_meet_below_it()
    {
        var root = await WatchAsync(_tree.Root.Id);
        foreach (var nth in Enumerable.Range(0, BranchSummary.MaxMeetings + 5))
        {
            await OpenAsync(await _tree.UnitAsync(_tree.Committee, name: $"第{nth}支部"), GatheringType.Flash);
        }

        var live = await root.UntilAsync(static it => it.Own.Running == BranchSummary.MaxMeetings + 5);

        Assert.Equal((1, BranchSummary.MaxMeetings), (live.Children.Length, live.Meetings.Length));
        Assert.Equal(live.Meetings.OrderBy(static it => it.OpenedAt), live.Meetings);
    }

    private IBranchGrain Branch(string node) => hub.Grains.GetGrain<IBranchGrain>(node);

    private async Task<IGatheringGrain> OpenAsync(DuesUnit host, GatheringType type)
    {
        var node = (await _tree.Get<IOrganisationStore>().Node(host.Id, default))!;
        var info = _tree.Get<Summoning>().BuildInfo(host.Secretary, node, type) with
        {
            Id = Scene.Id("g-"),
            Topic = "例会",
            Subtree = true,
        };
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(host.Secretary, info, RoomLimits.DefaultLength)).Refusal);
        return room;
    }

    private async Task<Page> WatchAsync(string node)
    {
        var page = new Page();
        var observer = hub.Grains.Listen<IParticipationObserver>(page);
        page.Renew = () => Branch(node).WatchParticipation("n-1", observer);
        await page.Renew();
        return page;
    }

    private sealed class Page : IParticipationObserver
    {
        private readonly Channel<ParticipationLive> _pushed = Channel.CreateUnbounded<ParticipationLive>();

        public Func<Task> Renew { get; set; } = null!;

        public Task Changed(ParticipationLive live) => _pushed.Writer.WriteAsync(live).AsTask();

        /// <summary>It renews its lease as a web node does, so a slow machine does not end the watch.</summary>
        public async Task<ParticipationLive> UntilAsync(Func<ParticipationLive, bool> isWanted)
        {
            using var patience = new CancellationTokenSource(Timing.Hang);
            while (true)
            {
                await Renew();
                if (await _pushed.Reader.ReadAsync(patience.Token) is var live && isWanted(live))
                {
                    return live;
                }
            }
        }
    }
}
