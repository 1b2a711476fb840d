using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Core;

/// <summary>A roster that lists people whom the hub has already.</summary>
public sealed class RosterAgainTests
{
    private const string Headings = "支部,姓名,手机,入党时间,类别,党内职务\n";
    private static readonly RosterPerson Lin = Person("林望舒", 1, Role.Secretary);
    private static readonly RosterPerson Shen = Person("沈砚", 3);

    [Theory]
    [InlineData("青禾党支部,沈砚,13900010003,2016.03", null)]
    [InlineData("青禾党支部,沈 砚,,", null)]
    [InlineData("青禾党支部,沈砚,13900019999,2016.03", "手机号 13900010003 → 13900019999")]
    [InlineData("青禾党支部,沈研,13900010003,2016.03", "姓名 沈砚 → 沈研")]
    [InlineData("青禾党支部,沈砚,13900010003,2015.04", "入党日期 2016-03-05 → 2015-04-01")]
    [InlineData("青禾党支部,沈砚,13900010003,,预备党员", "类别 正式党员 → 预备党员")]
    [InlineData("东厂党委/第一党支部,沈砚,13900010003", "所在组织 青禾党支部 → 第一党支部")]
    public void A_corrected_file_updates_the_same_person_and_shows_the_difference(string line, string? difference)
    {
        var verdict = Check(line);
        Assert.Empty(verdict.Good().Members);
        Assert.Equal(difference is null ? 0 : 1, verdict.Plan!.Updates.Count);
        Assert.Equal(
            difference is null ? [] : [$"沈砚：{difference}"],
            verdict.Preview.Note(difference is null ? "unchanged" : "updates").Items
        );
    }

    [Theory]
    [InlineData("青禾党支部,沈砚,13900019999,2016.03\n青禾党支部,沈砚,13900010003,2016.03")]
    [InlineData("青禾党支部,沈砚,13900019999,2020.05")]
    [InlineData("东厂党委/第一党支部,沈砚,13900019999")]
    [InlineData("青禾党支部,乔木,13900010003,2016.03")]
    public void A_namesake_and_somebody_who_shares_a_phone_are_other_people(string lines) =>
        Assert.Equal((1, 0), (Check(lines).Good().Members.Count, Check(lines).Good().Updates.Count));

    [Theory]
    [InlineData("姓名,手机,工号\n申燕,13900010003,C02")]
    [InlineData("姓名,入党时间,工号\n申燕,2016.03,C02")]
    [InlineData("姓名,手机\n沈砚·买买提,13900010003")]
    [InlineData("姓名,手机,登记号码\n申燕,13900010003,NUMBER")]
    public void A_whole_name_is_corrected_where_more_than_a_phone_agrees(string text)
    {
        var stored = HandwrittenTables.Book with { People = [Shen with { StaffNumber = "C02" }] };
        var plan = HandwrittenTables
            .Check(text.Replace("NUMBER", Shen.Number, StringComparison.Ordinal), stored: stored)
            .Good();
        Assert.Equal((0, 1), (plan.Members.Count, plan.Updates.Count));
    }

    [Theory]
    [InlineData("青禾党支部,乔木,13900010003", "shared", "乔木")]
    [InlineData("东厂党委/第一党支部,沈砚", "namesake", "沈砚")]
    public void A_new_person_who_may_be_on_the_roster_already_is_pointed_out(string line, string note, string name) =>
        Assert.Equal([name], Check(line).Preview.Note(note).Items);

    [Theory]
    [InlineData("2020-07-01", null, 1)]
    [InlineData("2016-03-20", null, 1)]
    [InlineData("2020-07-01", "m-林望舒", 1)]
    [InlineData("2020-07-01", "m-沈砚", 0)]
    public void A_namesake_with_another_day_of_joining_is_added_unless_somebody_says_it_is_the_same(
        string joined,
        string? same,
        int added
    )
    {
        var verdict = HandwrittenTables.Check(
            $"{Headings}青禾党支部,沈砚,,{joined}",
            new TableChoices { SamePeople = same is null ? [] : [new SamePersonChoice("", 2, same)] },
            HandwrittenTables.Book with
            {
                People = [Lin, Shen],
            }
        );

        Assert.Equal((added, 1 - added), (verdict.Good().Members.Count, verdict.Plan!.Updates.Count));
        var requested = Assert.Single(verdict.Namesakes);
        Assert.Equal((2, "沈砚", joined), (requested.Line, requested.Name, $"{requested.Joined:O}"));
        Assert.Equal([new RosterNamesake("m-沈砚", "青禾党支部", new DateOnly(2016, 3, 5))], requested.OnRoster);
    }

    [Fact]
    public void Nobody_is_asked_about_a_namesake_whom_a_later_line_lists()
    {
        var verdict = Check("青禾党支部,沈砚,,2016-03-20\n青禾党支部,沈砚,,2016-03-05");

        Assert.Equal(["沈砚  2016-03-20"], verdict.People());
        Assert.Equal((0, 0), (verdict.Plan!.Updates.Count, verdict.Namesakes.Count));
    }

    [Theory]
    [InlineData("沈砚,2020-07-01,C02")]
    [InlineData("沈砚,2016-03-20,")]
    public void A_day_of_joining_is_corrected_where_the_staff_number_agrees_or_only_its_month_was_known(string line)
    {
        var shen = Shen with { StaffNumber = "C02", Joined = new DateOnly(2016, 3, 1) };

        var plan = HandwrittenTables
            .Check($"姓名,入党时间,工号\n{line}", stored: HandwrittenTables.Book with { People = [shen] })
            .Good();

        Assert.Equal((0, 1), (plan.Members.Count, plan.Updates.Count));
    }

    [Fact]
    public void An_import_adds_a_post_and_ends_none()
    {
        var verdict = Check("青禾党支部,林望舒,13900010001\n青禾党支部,沈砚,13900010003,,,组织委员");
        Assert.Equal(new RosterOffice("m-沈砚", Role.Organisation, "b-q"), Assert.Single(verdict.Good().Offices));
        Assert.Equal(["林望舒：书记"], verdict.Preview.Note("post-kept").Items);
        Assert.Empty(Check("青禾党支部,林望舒,13900010001,,,书记").Good().Offices);
    }

    [Fact]
    public void S18_an_update_gives_an_officer_no_right_that_they_lack_otherwise()
    {
        var deputy = Person("乔木", 4, Role.Deputy).Actor;
        Assert.Equal(["林望舒"], Kept("青禾党支部,林望舒,13900010004", "above", deputy));
        Assert.Equal(["沈砚"], Kept("青禾党支部,沈砚,13900010001", "phone-taken", deputy));
        Assert.Equal(["沈砚"], Kept("青禾党支部,沈砚,13900010003,,预备党员", "standing", deputy));
        Assert.Equal("post-right", Assert.Single(Check("青禾党支部,沈砚,13900010003,,,副书记", deputy).Problems).Kind);
        var elsewhere = deputy with { Offices = [new Office(Role.Secretary, "b-e", "/b-r/b-e/")] };
        Assert.Equal("person-known", Assert.Single(Check("第一党支部,沈砚,13900010003", elsewhere).Problems).Kind);
    }

    [Fact]
    public void After_a_month_a_file_replaces_neither_a_transfer_nor_a_vote()
    {
        var settled = Shen with
        {
            EnteredOn = HandwrittenTables.Today.AddDays(-31),
            Actor = Shen.Actor with { Category = Category.Probationary },
        };
        Assert.Equal(["沈砚"], Kept("东厂党委/第一党支部,沈砚,13900010003", "transfer", null, settled));
        Assert.Equal(["沈砚"], Kept("青禾党支部,沈砚,13900010003,,正式党员", "vote", null, settled));
    }

    private static string[] Kept(string line, string why, Actor? actor, RosterPerson? shen = null)
    {
        var verdict = Check(line, actor, shen);
        Assert.Equal((0, 0), (verdict.Good().Members.Count, verdict.Plan!.Updates.Count));
        return verdict.Preview.Note($"kept-{why}").Items;
    }

    private static RosterVerdict Check(string lines, Actor? actor = null, RosterPerson? shen = null) =>
        HandwrittenTables.Check(
            Headings + lines,
            TableChoices.None,
            HandwrittenTables.Book with
            {
                People = [Lin, shen ?? Shen],
                Secretaries = new HashSet<string> { "b-q" },
            },
            actor
        );

    private static RosterPerson Person(string name, int nth, params Role[] roles) =>
        new(
            new Actor(
                $"m-{name}",
                name,
                Category.Full,
                Relation.Registered,
                "b-q",
                "/b-r/b-h/b-q/",
                [.. roles.Select(static it => new Office(it, "b-q", "/b-r/b-h/b-q/"))]
            ),
            RegistrationNumber.Mint(110_108, 2016, 3, nth),
            $"1390001000{nth}",
            new DateOnly(2016, 3, 5)
        )
        {
            EnteredOn = HandwrittenTables.Today,
        };
}
