using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Core.HandwrittenTables;

namespace Grains.Tests.Core;

/// <summary>No default of a roster wins where the file contradicts it.</summary>
public sealed class RosterDefaultTests
{
    [Theory]
    [InlineData("姓名,当前发展阶段\n甲一,入党申请人\n乙二,入党积极分子\n丙三,发展对象", "Applicant Activist Candidate")]
    [InlineData("姓名,人员类别,组织身份\n甲一,在职,积极分子\n乙二,退休,正式党员", "Activist Full")]
    [InlineData("姓名,政治面貌,进度\n甲一,群众,发展对象\n乙二,共青团员,\n丙三,中共党员,", "Candidate Guest Full")]
    [InlineData("姓名,情况\n甲一,优秀\n乙二,良好\n丙三,积极分子", "Full Full Activist")]
    [InlineData("姓名,岗位,用工形式,入党前面貌,配偶面貌\n甲一,指导员,正式,共青团员,群众", "Full")]
    [InlineData(
        "姓名,递交申请书时间,确定积极分子时间,确定发展对象时间\n甲一,2026-03-01,,\n乙二,2025.03,2025.10,2027.05\n丙三,2024.03,2024.10,2026.01",
        "Applicant Activist Candidate"
    )]
    [InlineData(
        "姓名,列为积极分子,接收为预备党员时间,转正时间\n甲一,√,,\n乙二,√,2026-06-01,\n丙三,√,2024-06-01,2025-06-01",
        "Activist Probationary Full"
    )]
    [InlineData("姓名,入党时间,是否转正\n甲一,1998.07,是\n乙二,2025.06,否", "Full Probationary")]
    [InlineData(
        "姓名,积极分子,,预备党员\n,确定时间,培养联系人,接收时间\n甲一,2025.10,张三,\n乙二,2024.10,张三,2026.06",
        "Activist Probationary"
    )]
    [InlineData("姓名,积极分子,预备党员\n甲一,2025.10,\n乙二,2024.10,2026.06", "Activist Probationary")]
    [InlineData("姓名,党员状态,是否为正式党员\n甲一,正常,是\n乙二,正常,否", "Full Probationary")]
    [InlineData("姓名,是否正式党员\n甲一,是\n乙二,否", "Full Probationary")]
    [InlineData("姓名,是否党员,是否积极分子\n甲一,否,是\n乙二,否,否\n丙三,是,否", "Activist Guest Full")]
    [InlineData("姓名,入党时间\n甲一,2026-06-28\n乙二,2025-06-28", "Probationary Full")]
    [InlineData("名册（党员、预备党员均须登记）\n姓名,入党时间\n甲一,1998.07", "Full")]
    [InlineData("正式及预备党员名册\n姓名\n甲一", "Full")]
    [InlineData("党员名册（预备党员请注明）\n姓名\n甲一", "Full")]
    [InlineData("附件2\n入党积极分子名册\n姓名,申请入党时间\n甲一,2025.03", "Activist")]
    public void The_cells_decide_the_category_whatever_their_heading(string text, string categories) =>
        Assert.Equal(categories, string.Join(' ', Check(text).Good().Members.Select(static it => it.Category)));

    [Theory]
    [InlineData("发展党员工作台账\n姓名,手机\n甲一,13900010001")]
    [InlineData("积极分子、发展对象名单\n姓名\n甲一")]
    [InlineData("姓名,确定积极分子时间\n甲一,")]
    [InlineData("姓名,入党申请时间\n甲一,2025.03")]
    [InlineData("姓名,进展\n甲一,已递交入党申请书待谈话")]
    [InlineData("姓名,类别\n乙二,发展对象\n甲一,")]
    public void Where_the_file_speaks_against_a_full_member_and_says_no_more_the_hub_asks(string text)
    {
        Assert.Equal("category-unclear", Assert.Single(Check(text).Problems).Kind);

        var answered = Check(text, Branch with { Category = Category.Applicant }).Good();
        Assert.Equal(("甲一", Category.Applicant), (answered.Members[^1].Name, answered.Members[^1].Category));
    }

    [Fact]
    public void An_old_ledger_takes_no_membership_from_somebody_on_the_roster()
    {
        var member = new Actor("m-1", "甲一", Category.Full, Relation.Registered, "b-q", "/b-r/b-h/b-q/", []);
        var stored = Book with { People = [new RosterPerson(member, "1") { EnteredOn = Today }] };

        var plan = Check("姓名,确定积极分子时间\n甲一,2020.03", stored: stored).Good();

        Assert.Equal((0, 0), (plan.Members.Count, plan.Updates.Count));
    }

    [Theory]
    [InlineData(false, "13900010002")]
    [InlineData(true, "13900010001")]
    public void An_officers_import_changes_no_phone_of_an_account_in_use(bool isInUse, string phone)
    {
        var member = new Actor("m-a", "甲一", Category.Full, Relation.Registered, "b-q", "/b-r/b-h/b-q/", []);
        var officer = member with { Member = "m-b", Offices = [new Office(Role.Secretary, "b-h", "/b-r/b-h/")] };
        var person = new RosterPerson(member, "1", "13900010001") { StaffNumber = "A1", IsInUse = isInUse };

        var plan = Check(
                "姓名,工号,手机,部门\n甲一,A1,13900010002,财务",
                stored: Book with
                {
                    People = [person],
                },
                actor: officer
            )
            .Good();

        var now = Assert.Single(plan.Updates).Now;
        Assert.Equal((phone, "财务"), (now.Phone, now.Department));
    }

    [Theory]
    [InlineData("姓名,支部书记,组织委员\n甲一,是,\n乙二,否,√", "Secretary Organisation")]
    [InlineData("姓名,是否支委,是否工会委员,学术委员\n甲一,是,是,是", "CommitteeMember")]
    [InlineData("姓名,党内职务,\n,书记,宣传委员\n甲一,√,\n乙二,,√", "Secretary Publicity")]
    [InlineData(
        "姓名,党内职务\n甲一,劳动委员\n乙二,青禾党支部乡村振兴委员\n丙三,体育委员",
        "CommitteeMember CommitteeMember CommitteeMember"
    )]
    [InlineData("姓名,职务\n甲一,总部机关党委财务\n乙二,财务\n丙三,车间财务", "Finance")]
    public void Ticks_portfolios_and_named_organisations_give_posts(string text, string roles) =>
        Assert.Equal(roles, string.Join(' ', Check(text).Good().Offices.Select(static it => it.Role)));

    [Fact]
    public void A_column_that_is_left_out_decides_nothing()
    {
        const string text = "姓名,支部书记,是否转正,转出时间\n甲一,是,否,2024.05";
        var choices = Branch with { Columns = [new("支部书记"), new("是否转正"), new(Sheet: "", Column: 3)] };

        Assert.Empty(Check(text).Preview.Sheets[0].Unread());
        var plan = Check(text, choices).Good();
        Assert.Equal((Category.Full, 0), (Assert.Single(plan.Members).Category, plan.Offices.Count));
    }

    [Fact]
    public void Somebody_whose_relation_is_elsewhere_is_not_registered_by_default() =>
        Assert.Equal(
            [Relation.Registered, Relation.Unknown],
            Check("姓名,是否在册\n甲一,是\n乙二,否").Good().Members.Select(static it => it.Relation)
        );

    [Theory]
    [InlineData("转出时间", "2024-05-01", true)]
    [InlineData("转出日期", "2024年春", true)]
    [InlineData("是否去世", "是", true)]
    [InlineData("减少原因", "工作调动", true)]
    [InlineData("党籍状态", "2025年已转出", true)]
    [InlineData("备注", "已转出至东厂", true)]
    [InlineData("组织关系", "已转出", true)]
    [InlineData("转出时间", "2027-05-01", false)]
    [InlineData("转出时间,转入时间", "2020-05-01,2023-01-01", false)]
    [InlineData("是否转出", "否", false)]
    [InlineData("转出单位", "东厂党委", false)]
    [InlineData("备注", "配偶去世", false)]
    public void Somebody_whose_line_says_that_they_have_left_is_left_out(string heading, string cell, bool hasLeft) =>
        Assert.Equal(hasLeft ? ["甲一"] : ["甲一", "乙二"], Check($"姓名,{heading}\n甲一\n乙二,{cell}").People());

    [Fact]
    public void The_check_names_who_has_left_and_why_and_takes_them_on_request()
    {
        var file = Workbook(
            ("名册", "序号,姓名,转出时间\n1,甲一,\n2,乙二,2024-05-01\n已故党员\n3,丙三,"),
            ("历史党员", "姓名\n丁四"),
            ("样表", "姓名\n张三")
        );

        var verdict = Check(file, Branch);

        Assert.Equal(["甲一"], verdict.People());
        Assert.Equal(
            ["丁四：工作表“历史党员”", "乙二：转出时间 2024-05-01", "丙三：已故党员"],
            verdict.Preview.Note("former").Items
        );
        Assert.Equal(["甲一", "乙二", "丙三", "丁四"], Check(file, Branch with { WithFormer = true }).People());
    }

    [Theory]
    [InlineData("姓名,支部,手机\n甲一,青禾党支部,13900010001")]
    [InlineData("姓名,手机,入党时间\n甲一,13900010001,1998.07")]
    public void Lines_on_two_sheets_with_one_name_and_branch_are_one_person(string second)
    {
        var verdict = Check(
            Workbook(("通讯录", second), ("基本情况", "姓名,支部,入党时间\n甲一,青禾党支部,1998-07-15"))
        );

        Assert.Equal(["甲一 13900010001 1998-07-15"], verdict.People());
        Assert.Equal(["甲一"], verdict.Preview.Note("twins").Items);
        Assert.Empty(verdict.Plan!.Nodes);
    }

    [Fact]
    public void Namesakes_on_two_sheets_whose_values_contradict_are_two_people_and_are_named()
    {
        var verdict = Check(
            Workbook(("在职", "姓名,手机\n甲一,13900010001"), ("退休", "姓名,手机\n甲一,13900010002")),
            Branch
        );

        Assert.Equal(["甲一 13900010001", "甲一 13900010002"], verdict.People());
        Assert.StartsWith(
            "甲一：手机号",
            Assert.Single(verdict.Preview.Note("twins-apart").Items),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_line_that_fits_two_people_of_another_sheet_is_a_problem() =>
        Assert.Equal(
            "twin-unclear",
            Assert
                .Single(
                    Check(
                        Workbook(
                            ("名册", "姓名,入党时间\n甲一,1998.07\n甲一,2016.03"),
                            ("通讯录", "姓名,手机\n甲一,13900010001")
                        ),
                        Branch
                    ).Problems
                )
                .Kind
        );

    [Fact]
    public void A_filled_template_loses_its_hints_and_may_have_two_remarks()
    {
        var verdict = Check(
            "序号,姓名,手机号,转为预备党员日期,备注,备注\n必填,必填，与身份证一致,11位数字,格式：2020-01-01\n1,甲一,13900010001,1998-07-01,,预备党员"
        );

        Assert.Equal(["甲一 13900010001 1998-07-01"], verdict.People());
        Assert.Equal(Category.Probationary, verdict.Plan!.Members[0].Category);
        Assert.Equal(LineKind.Note, Assert.Single(verdict.Preview.Sheets[0].Passed).Kind);
    }
}
