using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

/// <summary>What an officer may bring in by a file is what the officer may do otherwise.</summary>
public sealed class RosterRightsTests
{
    private static readonly NodeRow[] Tree =
    [
        new("b-r", null, NodeKind.Committee, "集团党委", "/b-r/"),
        new("b-1", "b-r", NodeKind.Branch, "研发党支部", "/b-r/b-1/"),
        new("b-g", "b-1", NodeKind.Group, "第一党小组", "/b-r/b-1/b-g/"),
    ];

    [Fact]
    public void A_post_comes_in_by_a_file_exactly_where_the_officer_may_appoint_to_it()
    {
        var officers = new[]
        {
            Officer(Tree[0]),
            Officer(Tree[1]),
            Officer(Tree[0], Role.Deputy),
            Officer(Tree[1], Role.Deputy),
        };
        foreach (
            var (officer, node, role) in from officer in officers
            from node in Tree
            from role in Enum.GetValues<Role>()
            where role != Role.Instructor && (role == Role.GroupLeader) == (node.Kind == NodeKind.Group)
            select (officer, node, role)
        )
        {
            var problems = Check(officer, node, "在册", RosterPost.Word(role));
            Assert.Equal(
                (
                    officer.Offices[0],
                    role,
                    node.Id,
                    Rights.AuthorizeAppoint(officer, role, node.Kind, node.Path) is null
                ),
                (
                    officer.Offices[0],
                    role,
                    node.Id,
                    !problems.Contains("post-right") && !problems.Contains("path-scope")
                )
            );
        }
    }

    [Theory]
    [InlineData("b-1")]
    [InlineData("b-g")]
    public void Nobody_brings_a_vote_into_the_own_branch_nor_into_a_group_of_it(string id)
    {
        var node = Tree.Single(one => one.Id == id);
        Assert.Equal(["member-above"], Check(Officer(Tree[1], Role.Deputy), node, "在册"));
        Assert.Empty(Check(Officer(Tree[1], Role.Deputy), node, "非在册"));
        Assert.Empty(Check(Officer(Tree[0]), node, "在册"));
        // Where the committee lets people vote whose relation is elsewhere, they bring a vote as well.
        Assert.Equal(["member-above"], Check(Officer(Tree[1]), node, "非在册", granting: id));
    }

    [Fact]
    public void The_roots_own_officers_and_the_operator_have_nobody_above()
    {
        Assert.Empty(Check(Officer(Tree[0]), Tree[0], "在册", "纪检委员"));
        Assert.Empty(Check(null, Tree[1], "在册", "书记"));
        Assert.Equal(["path-scope"], Check(Officer(Tree[1]), Tree[0], "非在册"));
    }

    private static List<string> Check(
        Actor? actor,
        NodeRow node,
        string relation,
        string post = "",
        string granting = ""
    )
    {
        var path = string.Join(
            '/',
            Tree.Where(one => node.Path.StartsWith(one.Path, StringComparison.Ordinal)).Select(static one => one.Name)
        );
        var stored = StoredRoster.Empty with
        {
            Nodes = Tree,
            Granting = new HashSet<string> { granting },
        };
        var options = new RosterOptions(110_108, new DateOnly(2026, 7, 1), static () => "b-new", static () => "m-new")
        {
            Actor = actor,
        };
        return
        [
            .. RosterCheck
                .Run(
                    $"组织路径,姓名,类别,入党日期,组织关系,职务\n{path},王芳,正式党员,2016-07-01,{relation},{post}\n",
                    stored,
                    options
                )
                .Problems.Select(static problem => problem.Kind)
                .Distinct(),
        ];
    }

    private static Actor Officer(NodeRow node, Role role = Role.Secretary) =>
        new(
            "m-officer",
            "甲",
            Category.Full,
            Relation.Registered,
            node.Id,
            node.Path,
            [new Office(role, node.Id, node.Path)]
        );
}
