using Modules.Dues;
using Platform.Core;
using static Grains.Tests.Core.HandwrittenBases;

namespace Grains.Tests.Core;

/// <summary>Each file of <see cref="OfficeFiles"/> gives its right result, without an option.</summary>
public sealed class OfficeFileTests
{
    private static readonly string[] Three =
    [
        "林望舒 13900010001 1998-07-01",
        "欧阳知秋 13900010002 2005-10-01",
        "沈砚 13900010003 2016-03-01",
    ];

    public static TheoryData<string> Rosters =>
        ["01", "02", "03", "04", "05", "06", "07", "10", "13", "14", "15", "30", "31"];

    [Theory]
    [MemberData(nameof(Rosters))]
    public void An_ordinary_roster_gives_the_same_people_as_a_clean_one(string file)
    {
        var verdict = HandwrittenTables.Check(OfficeFiles.Open(file));
        Assert.Equal(Three, verdict.People());
        Assert.All(verdict.Plan!.Members, static it => Assert.Equal(("b-q", Category.Full), (it.Node, it.Category)));
        Assert.Empty(verdict.Plan.Nodes);
    }

    [Fact]
    public void A_month_is_read_as_its_cell_shows_it() =>
        Assert.Equal(
            ["林望舒 13900010001 1998-10-01", Three[1], Three[2]],
            HandwrittenTables.Check(OfficeFiles.Open("08")).People()
        );

    [Theory]
    [InlineData("08")]
    [InlineData("30")]
    public void A_staff_number_keeps_the_zeros_that_its_format_shows(string file) =>
        Assert.Equal(
            ["000123", "000124", "000125"],
            HandwrittenTables.Check(OfficeFiles.Open(file)).Good().Members.Select(static it => it.StaffNumber)
        );

    [Fact]
    public void Dates_and_typed_cells_are_read_in_the_forms_that_people_use()
    {
        Assert.Equal(
            [.. Three, "乔木 13900010004 2019-06-28"],
            HandwrittenTables.Check(OfficeFiles.Open("09")).People()
        );
        var typed = HandwrittenTables.Check(OfficeFiles.Open("11"));
        Assert.Equal(
            ["林望舒  1998-07-01", Three[1], "艾力·吐尔逊 13900010003 2016-03-01", "乔木 13900010004"],
            typed.People()
        );
        Assert.Equal(Category.Activist, typed.Plan!.Members[3].Category);
    }

    [Theory]
    [InlineData("05", "林望舒：青禾党支部书记|欧阳知秋：青禾党支部组织委员")]
    [InlineData(
        "12",
        "林望舒：青禾党支部书记|林望舒：青禾党支部纪检委员|欧阳知秋：青禾党支部组织委员|欧阳知秋：青禾党支部宣传委员|沈砚：青禾党支部委员"
    )]
    public void The_preview_lists_who_gets_which_post(string file, string posts)
    {
        var verdict = HandwrittenTables.Check(OfficeFiles.Open(file));
        Assert.Equal(posts.Split('|'), verdict.Preview.Note("posts").Items);
        Assert.Equal(posts.Split('|').Length, verdict.Good().Offices.Count);
    }

    [Fact]
    public void A_job_title_gives_no_post_and_the_preview_says_so()
    {
        var verdict = HandwrittenTables.Check(OfficeFiles.Open("13"));
        Assert.Empty(verdict.Good().Offices);
        Assert.Equal(["林望舒：财务", "欧阳知秋：工会委员"], verdict.Preview.Note("no-post").Items);
    }

    [Fact]
    public void The_preview_names_every_sheet_column_and_line_that_is_not_read()
    {
        var sheet = Assert.Single(HandwrittenTables.Check(OfficeFiles.Open("02")).Preview.Sheets);
        Assert.Equal(["序号", "性别", "民族", "出生年月", "学历"], sheet.Unread());
        Assert.Equal(
            [(1, LineKind.Title), (2, LineKind.Title), (7, LineKind.Total), (8, LineKind.Signature)],
            sheet.Passed.Select(static it => (it.Line, it.Kind))
        );
        Assert.StartsWith(
            "3 人按正式党员导入",
            HandwrittenTables.Check(OfficeFiles.Open("02")).Preview.Note("category-told").Zh,
            StringComparison.Ordinal
        );
        Assert.Empty(HandwrittenTables.Check(OfficeFiles.Open("03")).Preview.Sheets[0].Passed);
        Assert.Equal(
            [null, SheetSkip.Hidden],
            HandwrittenTables.Check(OfficeFiles.Open("30")).Preview.Sheets.Select(static it => it.Skipped)
        );
    }

    [Fact]
    public void A_statement_of_dues_gives_its_bases_from_every_sheet()
    {
        Assert.Equal(
            ["祁望川 Monthly 1234550 2026-09", "岑溪 Retired 320000 2026-09", "古丽娜·艾山 Monthly 480000 2026-09"],
            Bases(OfficeFiles.Open("16"), out _)
        );
        Assert.Equal(
            ["祁望川 Monthly 1234550 2026-10", "岑溪 Retired 320000 2026-10", "闻人夏 Monthly 480000 2026-10"],
            Bases(OfficeFiles.Open("17"), out _)
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData("姓名,起始月份,基数,备注\n祁望川,2026-10,12,345.50\n")]
    [InlineData("姓名,起始月份,基数,,\n祁望川,2026-10,3,200,\n")]
    public void An_amount_that_its_comma_has_cut_in_two_is_never_stored(string? text)
    {
        Assert.Empty(Bases(text is null ? OfficeFiles.Open("18") : TableFile.From(text), out var reading));
        Assert.Equal([(2, "width")], reading.Problems.Select(static it => (it.Line, it.Kind)));
    }

    [Fact]
    public void The_title_and_the_sheet_say_what_no_column_of_a_statement_does()
    {
        var file = HandwrittenTables.Workbook(
            ("在职", "2026年11月党费收缴表\n姓名,月交党费,缴费基数（万元）\n祁望川,240,1.2\n"),
            (
                "离退休党员",
                "2026年11月党费收缴表\n支部,党员姓名,党员类别,交纳基数\n青禾支部,岑溪,正式党员,\"￥3,200.00\"\n青禾支部,闻人夏,,\n"
            )
        );
        Assert.Equal(["祁望川 Monthly 1200000 2026-11", "岑溪 Retired 320000 2026-11"], Bases(file, out var reading));
        Assert.Contains(reading.Preview().Sheets[1].Passed, static it => it is { Line: 4, Kind: LineKind.Unfilled });
        Assert.Equal(2, reading.Preview().Note("since").Count);

        Assert.Empty(Bases(TableFile.From("姓名,基数\n祁望川,5000\n"), out reading));
        Assert.Equal(("column-missing", "since"), (reading.Problems[0].Kind, reading.Problems[0].Field));
        var month = new TableChoices { Values = { ["since"] = "2026年12月" } };
        Assert.Equal(
            ["祁望川 Monthly 500000 2026-12"],
            Bases(TableFile.From("姓名,基数\n祁望川,5000 元\n"), out _, month)
        );
    }

    [Theory]
    [InlineData("单位：万元\n姓名,起始月份,基数\n祁望川,2026-10,1.25", "祁望川 Monthly 1250000 2026-10")]
    [InlineData("2026年第四季度党费\n姓名,基数\n岑溪（退休）,1.2万", "岑溪 Retired 1200000 2026-10")]
    [InlineData("姓名,起始月份,2026年基数,是否退休\n岑溪,2026-10,3200,是", "岑溪 Retired 320000 2026-10")]
    [InlineData("姓名,起始月份,基数\n退休者,2026-10,3200", "退休者 Retired 320000 2026-10")]
    public void The_unit_and_kind_of_a_base_are_those_that_the_table_or_the_last_base_says(string text, string read) =>
        Assert.Equal([read], Bases(TableFile.From(text), out _));

    [Theory]
    [InlineData("姓名,党费基数,,起始月份\n,调整前,调整后,\n祁望川,5000,5600,2026-10")]
    [InlineData("姓名,党费基数,,,起始月份\n,岗位工资,津贴,合计,\n祁望川,4000,1600,5600,2026-10")]
    public void Of_the_columns_below_one_heading_the_base_is_the_new_one_or_the_sum(string text) =>
        Assert.Equal(["祁望川 Monthly 560000 2026-10"], Bases(TableFile.From(text), out _));

    [Theory]
    [InlineData("姓名,2025年基数,2026年基数,起始月份\n祁望川,5000,5600,2026-10", "2026年基数")]
    [InlineData("姓名,党费基数,,起始月份\n,上半年,下半年,\n祁望川,5000,5600,2026-10", "下半年")]
    public void Between_two_columns_that_could_be_the_base_somebody_has_to_choose(string text, string heading)
    {
        Assert.Empty(Bases(TableFile.From(text), out var reading));
        Assert.Contains(heading, Assert.Single(reading.Problems).Zh, StringComparison.Ordinal);
        Assert.Equal(2, reading.Preview().Sheets[0].Unread().Length);

        var chosen = new TableChoices { Columns = [ColumnChoice.Parse($"{heading}=基数", BaseSheet.Kind)!] };
        Assert.Equal(["祁望川 Monthly 560000 2026-10"], Bases(TableFile.From(text), out _, chosen));
    }

    [Fact]
    public void A_yearly_or_foreign_amount_is_no_monthly_base_in_yuan()
    {
        Bases(TableFile.From("姓名,起始月份,党费基数（元/年）\n祁望川,2026-10,96000"), out var reading);
        Assert.Equal("yearly", Assert.Single(reading.Problems).Kind);
        Bases(TableFile.From("姓名,起始月份,基数（美元）\n祁望川,2026-10,2000"), out reading);
        Assert.Equal("Bases in USD: 1", reading.Preview().Note("currency").En);
    }
}
