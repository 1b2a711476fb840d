using Dapper;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Organisation;

public sealed class SqliteTreeTests(SqliteGrains hub) : TreeSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresTreeTests(PostgresGrains hub) : TreeSuite(hub), IClassFixture<PostgresGrains>;

public abstract class TreeSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly TreeFixture _tree = new(hub);

    public Task InitializeAsync() => _tree.SetAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_moved_subtree_takes_its_nodes_members_and_gatherings_along()
    {
        var (left, right) = (await Found(_tree.Root.Id, "甲党委"), await Found(_tree.Root.Id, "乙党委"));
        var general = await _tree.FoundAsync(left, "研发党总支", NodeKind.GeneralBranch);
        var branch = await _tree.FoundAsync(general, "算法党支部");
        var member = await _tree.MemberAsync(branch);
        var node = (await _tree.Store.Node(branch, default))!;
        var gathering = await _tree.Scene.GatheringAsync(
            new RosterNode(node.Id, node.Parent, node.Kind, node.Name, node.Path)
        );

        var answer = await _tree.DoAsync(new Asked(general, new MoveNode(TreeFixture.Request(), right)));

        Assert.Equal((2, 1), (answer.Nodes, answer.Members));
        var path = $"/{_tree.Root.Id}/{right}/{general}/{branch}/";
        Assert.Equal(path, (await _tree.Store.Actor(member, default))!.Path);
        Assert.Equal(path, (await _tree.Scene.Gatherings.TakeFence(gathering.Info.Id, default))!.Info.NodePath);
        Assert.Equal(3, (await _tree.Tree.Line(path)).Count - 1);
        // Who ran the gathering until now is fenced out, so that it decides by the new path.
        Assert.Equal(
            Commit.Fenced,
            await hub.Services.GetRequiredService<IJournal>().AppendAsync(Scene.Facts(gathering, 0, Scene.Message(1)))
        );
    }

    [Fact]
    public async Task Merging_loses_nobody_and_takes_children_seats_and_planned_gatherings_along()
    {
        var (from, to) = (
            await Found(_tree.Root.Id, "一党总支", NodeKind.GeneralBranch),
            await Found(_tree.Root.Id, "二党总支", NodeKind.GeneralBranch)
        );
        var branch = await _tree.FoundAsync(from, "支部甲");
        var members = new List<string>();
        for (var i = 0; i < 20; i++)
        {
            members.Add(await _tree.MemberAsync(i < 10 ? from : branch));
        }

        var guest = await _tree.MemberAsync(_tree.Root.Id);
        using (var lease = await hub.Database.WriteAsync(default))
        {
            await lease.Connection.ExecuteAsync(
                "insert into membership (member, node, since, kind) values (@Guest, @From, 1, 'Seat')",
                new { Guest = guest, From = from }
            );
        }

        var row = (await _tree.Store.Node(from, default))!;
        var planned = Scene.BuildInfo(new RosterNode(row.Id, row.Parent, row.Kind, row.Name, row.Path));
        Assert.True(await _tree.Scene.Gatherings.Create(planned, Scene.Terms(), "e-1", default));

        var answer = await _tree.DoAsync(new Asked(from, new MergeNode(TreeFixture.Request(), to)));

        Assert.Equal((1, 10), (answer.Nodes, answer.Members));
        Assert.Null(await _tree.Store.Node(from, default));
        Assert.All(members, member =>
            Assert.Equal(members.IndexOf(member) < 10 ? to : branch, _tree.Store.Standing(member, default).Result!.Node)
        );
        Assert.Equal($"/{_tree.Root.Id}/{to}/{branch}/", (await _tree.Store.Node(branch, default))!.Path);
        Assert.Equal(to, (await _tree.Scene.Gatherings.TakeFence(planned.Id, default))!.Info.Node);
        Assert.Equal(
            10,
            await _tree.ScalarAsync<long>(
                "select count(*) from organisation_change where kind = 'Standing' and from_node = @From and to_node = @To",
                new { From = from, To = to }
            )
        );
        Assert.Equal(20, await Homes(members));
        Assert.Equal(
            (MembershipKind.Seat, to),
            (await _tree.Store.Actor(guest, default))!.Memberships.Select(static m => (m.Kind, m.Node)).Single()
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_merge_whose_commit_breaks_is_done_once_by_the_retry(bool before)
    {
        var (from, to) = (
            await Found(_tree.Root.Id, $"甲{before}", NodeKind.Branch),
            await Found(_tree.Root.Id, $"乙{before}", NodeKind.Branch)
        );
        var members = new List<string>
        {
            await _tree.MemberAsync(from),
            await _tree.MemberAsync(from),
            await _tree.MemberAsync(to),
        };
        var command = new Asked(from, new MergeNode(TreeFixture.Request(), to));
        Break(before);
        Assert.Equal(CommonRefusals.Uncertain, (await _tree.SendAsync(command)).Refusal);
        var answer = await _tree.DoAsync(command);
        Assert.Equal(2, answer.Members);
        Assert.Equivalent(answer, await _tree.DoAsync(command));
        Assert.Equal(3, await Homes(members));
        Assert.Equal(
            2,
            await _tree.ScalarAsync<long>(
                "select count(*) from organisation_change where kind = 'Standing' and from_node = @From",
                new { From = from }
            )
        );
    }

    [Fact]
    public async Task Who_is_moved_and_merged_at_once_ends_in_one_place_and_two_merges_are_one()
    {
        var nodes = new List<string>();
        for (var i = 0; i < 4; i++)
        {
            nodes.Add(await Found(_tree.Root.Id, $"并发{i}", NodeKind.Branch));
        }

        var members = new List<string>();
        for (var i = 0; i < 12; i++)
        {
            members.Add(await _tree.MemberAsync(nodes[i % 2]));
        }

        var journal = hub.Services.GetRequiredService<IJournal>();
        var merges = Enumerable
            .Range(0, 6)
            .Select(i => _tree.DoAsync(new Asked(nodes[i % 2], new MergeNode(TreeFixture.Request(), nodes[2]))));
        var changes = members.Select(member =>
            journal.AppendAsync(
                new RelationWrites
                {
                    Writes =
                    [
                        new StandingChange(
                            member,
                            0,
                            nodes[3],
                            Category.Full,
                            Relation.Registered,
                            hub.Clock.GetUtcNow(),
                            "test",
                            "",
                            "m-officer"
                        ),
                    ],
                }
            )
        );
        // A transfer that was decided on a node which is gone by now reaches nobody.
        var late = await Task.WhenAll(merges);
        await Task.WhenAll(changes);

        Assert.Equal(2, late.Count(static answer => answer.Refusal is null));
        Assert.Equal(12, await Homes(members));
        Assert.Equal(
            Commit.Fenced,
            await journal.AppendAsync(
                new RelationWrites
                {
                    Writes =
                    [
                        new StandingChange(
                            members[0],
                            (await _tree.Store.Standing(members[0], default))!.Version,
                            nodes[0],
                            Category.Full,
                            Relation.Registered,
                            hub.Clock.GetUtcNow(),
                            "test",
                            "",
                            "m-officer"
                        ),
                    ],
                }
            )
        );
    }

    [Fact]
    public async Task Sent_again_a_command_is_done_once_and_another_under_its_id_is_refused()
    {
        var request = TreeFixture.Request();
        var found = new FoundNode(request, NodeKind.Branch, "一次", _tree.Root.Id);
        var command = new Asked("", found);
        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => _tree.DoAsync(command)));
        Assert.Single(answers.Select(static a => a.Id).Distinct());
        await _tree.RefuseAsync(CommonRefusals.Conflict, command with { Command = found with { Name = "两次" } });
        await _tree.RefuseAsync(CommonRefusals.Invalid, command with { Command = found with { RequestId = "" } });
    }

    [Fact]
    public async Task Whatever_breaks_the_tree_is_refused_by_a_rule_of_its_own()
    {
        var committee = await Found(_tree.Root.Id, "规则党委");
        var branch = await _tree.FoundAsync(committee, "规则党支部");
        var other = await _tree.FoundAsync(committee, "另一党支部");
        var member = await _tree.MemberAsync(branch);
        await _tree.Scene.WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new RosterOffice(member, Role.Publicity, committee)],
            }
        );
        var actor = (await _tree.Store.Actor(member, default))!;
        static string Id() => TreeFixture.Request();
        await _tree.RefuseAsync(TreeRefusals.Officer, new Asked(branch, new RenameNode(Id(), "改"), actor));
        await _tree.RefuseAsync(CommonRefusals.NotFound, new Asked("b-none", new RenameNode(Id(), "改")));
        await _tree.RefuseAsync(TreeRefusals.Name, new Asked(branch, new RenameNode(Id(), "甲/乙")));
        await _tree.RefuseAsync(TreeRefusals.Same, new Asked(branch, new RenameNode(Id(), "规则党支部")));
        await _tree.RefuseAsync(TreeRefusals.NameTaken, new Asked(branch, new RenameNode(Id(), "另一党支部")));
        await _tree.RefuseAsync(
            TreeRefusals.Kind,
            new Asked("", new FoundNode(Id(), NodeKind.Committee, "不行", branch))
        );
        await _tree.RefuseAsync(TreeRefusals.Kind, new Asked(other, new MoveNode(Id(), branch)));
        await _tree.RefuseAsync(
            CommonRefusals.Invalid,
            new Asked("", new FoundNode(Id(), NodeKind.Virtual, "不行", committee))
        );
        await _tree.RefuseAsync(TreeRefusals.Root, new Asked(_tree.Root.Id, new MergeNode(Id(), committee)));
        await _tree.RefuseAsync(TreeRefusals.NotEmpty, new Asked(branch, new DissolveNode(Id(), "")));
        await _tree.RefuseAsync(TreeRefusals.NotEmpty, new Asked(committee, new DissolveNode(Id(), "")));
        await _tree.RefuseAsync(TreeRefusals.Sector, new Asked(branch, new SetSector(Id(), other)));

        var below = await Found(committee, "下级党委");
        await _tree.RefuseAsync(TreeRefusals.Cycle, new Asked(committee, new MoveNode(Id(), below)));
        await _tree.RefuseAsync(TreeRefusals.Cycle, new Asked(committee, new MergeNode(Id(), below)));
        await _tree.RefuseAsync(TreeRefusals.Cycle, new Asked(committee, new SetSector(Id(), below)));
        var alliance = await _tree.FoundAsync(committee, "联盟", NodeKind.Alliance);
        await _tree.RefuseAsync(TreeRefusals.Target, new Asked(branch, new MergeNode(Id(), alliance)));
        for (var depth = 4; depth <= TreeRules.MaxDepth; depth++)
        {
            below = await Found(below, $"第{depth}级党委");
        }

        await _tree.RefuseAsync(TreeRefusals.Depth, new Asked("", new FoundNode(Id(), NodeKind.Branch, "太深", below)));
    }

    [Fact]
    public async Task Organisations_are_listed_by_their_numbers_also_across_pages()
    {
        var area = await Found(_tree.Root.Id, "编号党委");
        string[] names = ["第1党支部", "第2党支部", "第三党支部", "第10党支部", "第十一党支部"];
        foreach (var name in Enumerable.Reverse(names))
        {
            await _tree.FoundAsync(area, name);
        }

        var first = await _tree.Tree.Children(area, false, null, null, 2);
        var rest = await _tree.Tree.Children(area, false, first[^1].Name, first[^1].Id, null);
        var nodes = new NodeQueries(hub.Database);

        Assert.Equal(names, first.Concat(rest).Select(static it => it.Name));
        Assert.Equal(names, (await nodes.Below(area)).Select(static it => it.Name));
        Assert.Equal(["编号党委", .. names], (await nodes.WithBelow([area])).Select(static it => it.Name));
    }

    [Fact]
    public async Task A_node_stands_on_two_lines_and_neither_runs_in_a_circle()
    {
        var (area, sector) = (await Found(_tree.Root.Id, "区党委"), await Found(_tree.Root.Id, "行业党委"));
        var branch = await _tree.FoundAsync(area, "两线党支部");
        Assert.Null((await _tree.DoAsync(new Asked(branch, new SetSector(TreeFixture.Request(), sector)))).Refusal);
        Assert.Equal(
            ["集团党委", "行业党委", "两线党支部"],
            (await _tree.Tree.SectorLine(branch)).Select(static s => s.Name)
        );
        Assert.Contains(await _tree.Tree.Children(sector, true, null, null, null), node => node.Id == branch);
        Assert.DoesNotContain(await _tree.Tree.Children(area, true, null, null, null), node => node.Id == branch);
        Assert.Contains(await _tree.Tree.Children(area, false, null, null, null), node => node.Id == branch);

        // The sector's line of the first leads to the second; the other way round would close it.
        Assert.Null((await _tree.DoAsync(new Asked(area, new SetSector(TreeFixture.Request(), sector)))).Refusal);
        await _tree.RefuseAsync(TreeRefusals.Cycle, new Asked(sector, new SetSector(TreeFixture.Request(), area)));
        await _tree.RefuseAsync(TreeRefusals.Cycle, new Asked(sector, new MoveNode(TreeFixture.Request(), area)));
        await _tree.RefuseAsync(TreeRefusals.Cycle, new Asked(sector, new MergeNode(TreeFixture.Request(), area)));
    }

    [Fact]
    public async Task Who_belonged_where_is_answered_for_every_day_that_was()
    {
        var (left, right) = (await Found(_tree.Root.Id, "东党委"), await Found(_tree.Root.Id, "西党委"));
        var branch = await _tree.FoundAsync(left, "老名字");
        hub.Clock.Advance(TimeSpan.FromDays(1));
        var member = await _tree.MemberAsync(branch);
        var days = new List<DateTimeOffset>();
        async Task Day(Asked command)
        {
            days.Add(hub.Clock.GetUtcNow());
            hub.Clock.Advance(TimeSpan.FromDays(1));
            Assert.Null((await _tree.DoAsync(command)).Refusal);
        }

        // The import wrote the real time of now; from here on the days go on from it.
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await Day(new Asked(branch, new RenameNode(TreeFixture.Request(), "新名字")));
        await Day(new Asked(branch, new MoveNode(TreeFixture.Request(), right)));
        await Day(new Asked(right, new RenameNode(TreeFixture.Request(), "西南党委")));
        var other = await _tree.FoundAsync(right, "别的");
        await Day(new Asked(branch, new MergeNode(TreeFixture.Request(), other)));
        days.Add(hub.Clock.GetUtcNow());

        Assert.Equal(
            [
                "集团党委/东党委/老名字",
                "集团党委/东党委/新名字",
                "集团党委/西党委/新名字",
                "集团党委/西南党委/新名字",
                "集团党委/西南党委/别的",
            ],
            await Task.WhenAll(days.Select(day => _tree.PlaceAsync(member, day)))
        );
        Assert.Equal("老名字", Assert.Single(await _tree.Past.MembersOn(left, days[0])).NodeName);
        Assert.Empty(await _tree.Past.MembersOn(left, days[2]));
        Assert.Equal("别的", Assert.Single(await _tree.Past.MembersOn(right, days[4])).NodeName);
        Assert.Equal(
            ["merged", "moved", "renamed", "founded"],
            (await _tree.Past.Changes(branch)).Select(static c => c.Cause)
        );
        Assert.Equal("merged", (await _tree.Past.Changes(other))[0].Cause);
    }

    private void Break(bool before)
    {
        if (before)
        {
            hub.Commits.BreakBefore();
        }
        else
        {
            hub.Commits.BreakAfter();
        }
    }

    private Task<string> Found(string parent, string name, NodeKind kind = NodeKind.Committee) =>
        _tree.FoundAsync(parent, name, kind);

    private async Task<long> Homes(IReadOnlyCollection<string> members) =>
        (
            await hub.Database.Query<string>(
                $"""
                select s.member from membership s join member m on m.id = s.member and m.node = s.node join node n on n.id = s.node
                where s.member in {members} and s.kind = 'Home' and s.until is null and n.dissolved_at is null
                """
            )
        ).Count;
}
