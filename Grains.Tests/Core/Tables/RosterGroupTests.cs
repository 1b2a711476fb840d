using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Core.HandwrittenTables;

namespace Grains.Tests.Core;

/// <summary>The 党小组 of a roster, and their leaders.</summary>
public sealed class RosterGroupTests
{
    private const string BranchPath = "/b-r/b-h/b-q/";
    private static readonly RosterPerson Secretary = Person(
        "林望舒",
        "b-q",
        new Office(Role.Secretary, "b-q", BranchPath)
    );

    private static readonly StoredRoster Settled = Book with
    {
        Nodes = [.. Book.Nodes, new("b-g", "b-q", NodeKind.Group, "第一党小组", $"{BranchPath}b-g/")],
        People =
        [
            Secretary,
            Person("沈砚", "b-g"),
            Person("乔木", "b-g", new Office(Role.GroupLeader, "b-g", $"{BranchPath}b-g/")),
        ],
        Secretaries = new HashSet<string> { "b-q" },
    };

    [Theory]
    [InlineData("姓名,党小组,党内职务\n甲一,第一党小组,党小组长\n乙二,1,\n丙三,二组,")]
    [InlineData("姓名,所在小组,是否组长\n甲一,一,是\n乙二,第1小组,否\n丙三,二,")]
    [InlineData("姓名,编组,党小组长\n甲一,第一党小组,甲一\n乙二,第一党小组,甲一\n丙三,第二党小组,")]
    [InlineData("姓名,党小组\n甲一,第一党小组（组长）\n乙二,青禾党支部第一党小组\n丙三,第二党小组")]
    [InlineData("姓名,党小组,小组职务,职务\n甲一,第一组,组长,\n乙二,第一组,组员,销售组长\n丙三,第二组,,第一党小组组长")]
    [InlineData("序号,姓名,职务\n第一党小组（2人）\n1,甲一,组长\n2,乙二,\n第二党小组\n3,丙三,")]
    public void Groups_and_their_leaders_are_read_as_offices_write_them(string text)
    {
        var verdict = Check(text);

        Assert.Equal(
            ["第一党小组", "第一党小组", "第二党小组"],
            verdict.Places().Select(static it => it.Split("青禾党支部/")[1])
        );
        var (leader, office) = (verdict.Plan!.Members[0], Assert.Single(verdict.Plan.Offices));
        Assert.Equal(new RosterOffice(leader.Id, Role.GroupLeader, leader.Node), office);
    }

    [Fact]
    public void The_posts_of_somebody_in_a_group_are_the_branchs() =>
        Assert.Equal(
            [(Role.Secretary, "b-q"), (Role.Deputy, "b-q")],
            Check("姓名,党小组,党内职务\n甲一,一组,书记\n乙二,一组,副书记")
                .Good()
                .Offices.Select(static it => (it.Role, it.Node))
        );

    [Fact]
    public void A_post_beside_the_path_of_a_group_stays_the_groups()
    {
        var plan = Check("组织,姓名,党内职务\n青禾党支部/第一党小组,甲一,书记").Good();

        var holder = Assert.Single(plan.Members);
        Assert.NotEqual("b-q", holder.Node);
        Assert.Equal([new RosterOffice(holder.Id, Role.Secretary, holder.Node)], plan.Offices);
    }

    [Fact]
    public void A_branchs_own_officer_regroups_its_people_and_names_leaders_at_any_time()
    {
        var plan = Check(
                "姓名,党小组,党内职务\n林望舒,1,书记\n沈砚,2,党小组长",
                TableChoices.None,
                Settled,
                Secretary.Actor
            )
            .Good();

        var second = Assert.Single(plan.Nodes);
        Assert.Equal(("第2党小组", "b-q"), (second.Name, second.Parent));
        Assert.Empty(plan.Members);
        Assert.Equal(
            [("m-林望舒", "b-g"), ("m-沈砚", second.Id)],
            plan.Updates.Select(static it => (it.Now.Actor.Member, it.Now.Actor.Node))
        );
        Assert.Equal([new RosterOffice("m-沈砚", Role.GroupLeader, second.Id)], plan.Offices);
    }

    [Fact]
    public void An_empty_cell_leaves_somebody_in_their_group_and_so_does_leading_it()
    {
        var verdict = Check("姓名,党小组,党内职务\n沈砚,,\n乔木,2,组长", TableChoices.None, Settled, Secretary.Actor);

        Assert.Equal((0, 0), (verdict.Good().Updates.Count, verdict.Plan!.Offices.Count));
        Assert.Equal(["乔木"], verdict.Preview.Note("kept-group").Items);
    }

    private static RosterPerson Person(string name, string node, params Office[] offices) =>
        new(
            new Actor(
                $"m-{name}",
                name,
                Category.Full,
                Relation.Registered,
                node,
                node == "b-q" ? BranchPath : $"{BranchPath}{node}/",
                offices
            ),
            name
        )
        {
            EnteredOn = Today.AddYears(-1),
            Version = 3,
        };
}
