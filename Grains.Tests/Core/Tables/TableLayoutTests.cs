using System.Text;
using Modules.Supervision;
using Platform.Core;

namespace Grains.Tests.Core;

/// <summary>Headings, lines and forms of files, for every import; a roster stands for them.</summary>
public sealed class TableLayoutTests
{
    private static readonly string[] Two = ["林望舒 13900010001 1998-07-01", "沈砚 13900010003 2016-03-01"];

    [Theory]
    [InlineData("党员姓名,移动电话,参加党组织时间")]
    [InlineData("*姓名,本人联系电话（必填）,入党年月日")]
    [InlineData("姓　名：,电话号码,加入中国共产党日期")]
    [InlineData("人员姓名,常用手机号码,批准为预备党员时间")]
    [InlineData("1.姓名,2.联系方式,3.入党时间(年月)")]
    [InlineData("Name,Mobile,Joined")]
    public void Headings_are_known_by_how_offices_build_them(string headings) =>
        Assert.Equal(
            Two,
            HandwrittenTables.Check($"{headings}\n林望舒,13900010001,1998.7.1\n沈砚,13900010003,20160301\n").People()
        );

    [Theory]
    [InlineData(
        "姓名,办公电话,联系方式(固话),联系方式(手机),申请入党时间,入党时间\n林望舒,1,2,13900010001,1990.3,1998.7\n沈砚,,,13900010003,,2016.3"
    )]
    [InlineData(
        "姓名,紧急联系人,,本人,\n,姓名,手机,手机,入党时间\n林望舒,甲乙,13700000000,13900010001,1998.7\n沈砚,,,13900010003,2016.3"
    )]
    [InlineData(
        "附件1\n\n名册\n单位\n日期\n密级\n编号\n第1页\n姓名,手机,入党时间\n林望舒,13900010001,1998.7\n姓名,手机,入党时间\n沈砚,13900010003,2016.3"
    )]
    [InlineData(
        "序号,姓名,手机,入党时间\n1,林望舒,13900010001,1998.7\n小计,1,,\n2,沈砚,13900010003,2016.3\n3,—,/,\n,合 计：2人\n填表说明：\n1.按入党时间排序\n2026年12月1日"
    )]
    [InlineData(
        "姓名,手机,入党时间\n林望舒,13900010001,1998.7\n沈砚,13900010003,2016.3\n共2人\n本表一式两份，报上级一份。\n制表：甲,,审核：乙"
    )]
    [InlineData(
        "姓名,联系电话,,入党时间,\n,办公,个人,申请,批准\n林望舒,010-55550001,13900010001,1990.3,1998.7\n沈砚,,13900010003,,2016.3"
    )]
    [InlineData("姓名,手机,入党时间,\n,,转正,预备\n林望舒,13900010001,1999.7,1998.7\n沈砚,13900010003,2017.3,2016.3")]
    [InlineData(
        "姓名,手机,批准入党时间\n林望舒,13900010001,1998.7\n沈砚,13900010003,2016.3\n男党员,1\n平均年龄,45.5\n其中女党员1人\n党委组织部\n经办人 王芳"
    )]
    [InlineData(
        "序号,姓名,手机,入党时间\n示例,张三,13800000000,2000.5\n,李四（样例）,,\n1,林望舒,13900010001,1998.7\n2,沈砚,13900010003,2016.3"
    )]
    [InlineData(
        "部门,姓名,手机,入党时间\n统计,林望舒,13900010001,1998.7\n项目负责人,沈砚,13900010003,2016.3\n填表人：,乔木"
    )]
    [InlineData(
        "姓名,手机,入党时间\n林望舒,13900010001,98.07\n沈砚,13900010003,2016.3.1.\n以下人员已转出\n乔木,13900010004,2019.6\n党支部书记"
    )]
    [InlineData(
        "序号,姓名,手机,入党时间\n1,林望舒,13900010001,1998.7\n2,沈砚,13900010003,2016.3\n已故党员\n3,乔木\n,2026年12月1日"
    )]
    [InlineData(
        "sep=;\n姓名;手机;入党时间\n林望舒; \"13900010001\";Jul-98\n沈砚;'13900010003;二〇一六年三月一日\u001A"
    )]
    [InlineData("姓名，手机，入党时间\r林望舒，手机：139-0001-0001，1998年7月\r沈砚，010-55550001 13900010003，42430")]
    [InlineData("1\t林望舒\t男\t13900010001\n2\t沈砚\t女\t13900010003", false)]
    public void An_untidy_layout_gives_the_same_people(string text, bool hasDays = true) =>
        Assert.Equal(Two.Select(it => hasDays ? it : it[..^11]), HandwrittenTables.Check(text).People());

    [Theory]
    [InlineData("2005.1", "date-unclear")]
    [InlineData("03/04/2005", "date-unclear")]
    [InlineData("2005", "date")]
    [InlineData("05.10", "date")]
    public void A_date_that_could_be_two_is_never_guessed(string cell, string kind) =>
        Assert.Equal(kind, Assert.Single(HandwrittenTables.Check($"姓名,入党时间\n沈砚,{cell}").Problems).Kind);

    [Theory]
    [InlineData("2027年12月", "2027-12-31")]
    [InlineData("2027年6月底前", "2027-06-30")]
    [InlineData("2027年第三季度", "2027-09-30")]
    [InlineData("2027年底", "2027-12-31")]
    [InlineData("2027-02-03T08:00:00", "2027-02-03")]
    [InlineData("28/6/2027", "2027-06-28")]
    public void A_period_ends_on_its_last_day(string cell, string last) =>
        Assert.Equal(last, $"{TableDate.Read(cell)!.Value.Last:O}");

    [Fact]
    public void A_second_table_with_other_columns_is_not_read_through_the_first_ones_headings() =>
        Assert.Equal(
            [(4, "second-table")],
            HandwrittenTables
                .Check(
                    "姓名,手机,入党时间\n林望舒,13900010001,1998.7\n退休党员\n姓名,入党时间,手机\n沈砚,2016.3,13900010003"
                )
                .Problems.Select(static it => (it.Line, it.Kind))
        );

    [Fact]
    public void Every_sheet_is_read_or_named_with_the_reason()
    {
        var file = HandwrittenTables.Workbook(
            ("在岗", "姓名\n林望舒"),
            ("Sheet2", ""),
            ("统计", "学历,人数\n大学,1"),
            ("已转出", "姓名\n乔木"),
            ("退休", "姓名,,部门\n沈砚,旧址,一车间")
        );
        var verdict = HandwrittenTables.Check(file, HandwrittenTables.Branch);
        Assert.Equal(["林望舒", "沈砚"], verdict.People());
        Assert.Equal(
            [null, SheetSkip.Empty, SheetSkip.Headings, SheetSkip.Named, null],
            verdict.Preview.Sheets.Select(static it => it.Skipped)
        );
        Assert.Equal([""], verdict.Preview.Sheets[4].Unread());
        Assert.Equal("一车间", verdict.Plan!.Members[1].Department);
        Assert.Contains(
            "sheet 统计: not read, because it lacks the headings that are needed",
            new PreviewText(verdict.Preview, chinese: false).Reading()
        );
        Assert.Equal(
            ["乔木", "沈砚"],
            HandwrittenTables
                .Check(
                    file,
                    HandwrittenTables.Branch with
                    {
                        Sheets = [new("在岗", Read: false), new("已转出", Read: true)],
                    }
                )
                .People()
        );
    }

    [Fact]
    public void Any_column_can_be_reassigned_any_cell_corrected_and_any_line_left_out()
    {
        const string text = "联系人,呼叫,单位\n林望舒,1390001000,甲\n某某,1,乙\n沈砚,13900010003,丙";
        Assert.Equal(["联系人", "呼叫", "单位"], HandwrittenTables.Check(text).Preview.Sheets[0].Unread());
        var choices = HandwrittenTables.Branch with
        {
            Columns = [new("联系人", Field: "name"), new(Sheet: "", Column: 1, Field: "phone")],
        };
        Assert.Equal(
            ["手机号少一位", "电话号码格式不对"],
            HandwrittenTables.Check(text, choices).Preview.Problems.Select(static it => it.Zh)
        );
        Assert.Equal(new ProblemPlace("", 2, 1), HandwrittenTables.Check(text, choices).Preview.Problems[0].Places[0]);
        var mended = HandwrittenTables.Check(
            text,
            choices with
            {
                Cells = [new("", 2, 1, "13900010001")],
                Lines = [new("", 3)],
            }
        );
        Assert.Equal(["林望舒 13900010001", "沈砚 13900010003"], mended.People());
        Assert.Equal(LineKind.Chosen, Assert.Single(mended.Preview.Sheets[0].Passed).Kind);
    }

    [Fact]
    public void Problems_of_one_kind_are_one_line_with_a_count()
    {
        var lines = Enumerable.Range(0, 300).Select(static nth => $"{(char)('一' + nth)}甲,139{nth:D7}");
        var preview = HandwrittenTables.Check($"姓名,手机\n{string.Join('\n', lines)}").Preview;
        Assert.StartsWith(
            "line 2: the mobile number lacks a digit (300 times; also line 3, ",
            Assert.Single(new PreviewText(preview, chinese: false).Problems()),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "utf-8",
        """
            <meta charset=x><style>td{}</style><h2>名册</h2><table><tr><th rowspan=2>支部<th rowspan=2>姓名<th colspan=2>情况<tr><th>手机<th>入党<br>时间</table>
            <table><tr><td rowspan=2>青禾党支部<td>林望舒&nbsp;<td><b>139</b>00010001<td>1998.07<tr><td>&#27784;砚<td>13900010003<td>2016.03</table>
            """
    )]
    [InlineData(
        "gbk",
        "<html><table><tr><td>姓名<td>手机<td>入党时间<tr><td>林望舒<td>13900010001<td>1998.07<tr><td>沈砚<td>13900010003<td>2016.03"
    )]
    [InlineData(
        "gbk",
        """
            <?xml version="1.0" encoding="GBK"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
            <Styles><Style ss:ID="f"><NumberFormat ss:Format="Fixed"/></Style></Styles><Worksheet ss:Name="名册"><Table>
            <Row><Cell><Data ss:Type="String">姓名</Data></Cell><Cell ss:Index="3"><Data ss:Type="String">手机</Data></Cell><Cell><Data ss:Type="String">入党时间</Data></Cell></Row>
            <Row><Cell ss:MergeAcross="1"><Data ss:Type="String"><![CDATA[林望舒]]></Data><Comment><Data>注</Data></Comment></Cell>
            <Cell><Data ss:Type="Number">13900010001</Data></Cell><Cell><Data ss:Type="DateTime">1998-07-01T00:00:00.000</Data></Cell></Row>
            <Row ss:Index="5"><Cell><Data ss:Type="String">沈砚</Data></Cell><Cell/><Cell><Data ss:Type="String">13900010003</Data></Cell>
            <Cell ss:StyleID="f"><Data ss:Type="Number">2016.03</Data></Cell></Row></Table></Worksheet></Workbook>
            """
    )]
    [InlineData(
        "utf-8",
        """
            MIME-Version: 1.0
            Content-Type: text/html; charset=utf-8
            Content-Transfer-Encoding: quoted-printable

            <table border=3D1><tr><td>=E5=A7=93=E5=90=8D<td>手机<td>入党时间<tr><td>林望舒<td>13900010001<td>1998.07<tr><td>沈砚<td>13900010003<td>2016.03
            """
    )]
    [InlineData("utf-16BE", "\uFEFF姓名\t手机\t入党时间\n林望舒\t13900010001\t1998.07\n沈砚\t13900010003\t2016.03")]
    public void A_file_is_known_by_its_content(string encoding, string text)
    {
        var bytes = (
            CodePagesEncodingProvider.Instance.GetEncoding(encoding) ?? Encoding.GetEncoding(encoding)
        ).GetBytes(text);
        Assert.Equal(
            Two,
            HandwrittenTables.Check(TableFile.Open(new MemoryStream(bytes)), HandwrittenTables.Branch).People()
        );
    }

    [Fact]
    public void What_cannot_be_read_is_refused_with_its_cause()
    {
        var legacy = File.ReadAllBytes(OfficeFiles.PathOf("14"));
        Assert.Equal("broken", Fault(legacy[..1_000]).Kind);
        Assert.Equal("locked", Fault([.. legacy[..8], .. Encoding.Unicode.GetBytes("EncryptedPackage")]).Kind);
        Assert.Contains("PDF", Fault("%PDF-1.7"u8.ToArray()).En, StringComparison.Ordinal);

        static TableProblem Fault(byte[] bytes) =>
            Assert.Throws<TableException>(() => TableFile.Open(new MemoryStream(bytes))).Problem;
    }

    [Fact]
    public void A_file_past_a_limit_is_refused_with_the_limit_before_its_rows_are_read()
    {
        var rows = Enumerable
            .Range(1, 2_000_000)
            .Select(static line =>
                line < 100 ? new TableRow(line, [line == 1 ? "姓名" : "沈砚"]) : throw new InvalidOperationException()
            );
        var problem = Assert.Single(
            HandwrittenTables.Check(new TableFile("XLSX", [new Table("", 2_000_000, rows)])).Problems
        );
        Assert.Equal("the file has more than 1,000,000 lines; split it into several", problem.En);
        Assert.Equal(
            "the table has more than 256 columns",
            Assert.Single(HandwrittenTables.Check($"姓名{new string(',', 256)}末\n沈砚").Problems).En
        );
    }

    [Fact]
    public void Somebody_whose_line_hints_that_they_leave_is_pointed_out() =>
        Assert.Equal(
            ["沈砚：拟于年底转出"],
            HandwrittenTables.Check("姓名,党籍状态\n林望舒,正常\n沈砚,拟于年底转出").Preview.Note("maybe-gone").Items
        );

    [Fact]
    public void Two_names_in_one_cell_are_not_one_person_and_a_ditto_is_no_branch()
    {
        Assert.Equal(
            [2],
            HandwrittenTables.Check("姓名\n\"赵一明\n钱二亮\"\n欧阳 知秋").Problems.Select(static it => it.Line)
        );
        Assert.Equal(
            ["林望舒 总部机关党委/青禾党支部", "沈砚 总部机关党委/青禾党支部"],
            HandwrittenTables.Check("支部,姓名\n青禾党支部,林望舒\n同上,沈砚", TableChoices.None).Places()
        );
        Assert.Equal(
            ["林望舒"],
            HandwrittenTables
                .Check(
                    HandwrittenTables.Workbook(
                        ("Sheet1", "名册（不含转出）\n姓名\n林望舒"),
                        ("Sheet2", "已故党员名单\n姓名\n乔木")
                    ),
                    HandwrittenTables.Branch
                )
                .People()
        );
    }

    [Theory]
    [InlineData("6月底", "2027-06-30")]
    [InlineData("12月31日前", "2027-12-31")]
    [InlineData("长期坚持", "2027-12-31")]
    [InlineData("2028年6月上旬", "2028-06-10")]
    [InlineData("2027年3月-6月", "2027-06-30")]
    [InlineData("2027年1-12月", "2027-12-31")]
    [InlineData("2027.3.1-2027.6.15", "2027-06-15")]
    [InlineData("尽快", "")]
    public void A_deadline_without_a_date_ends_in_the_year_of_the_title(string cell, string last) =>
        Assert.Equal(last, $"{Deadlines.LastDay(cell, ["2027年党建任务清单"]):O}");

    [Fact]
    public void Names_and_punctuation_are_stored_as_written()
    {
        var plan = HandwrittenTables
            .Check(
                "支部,姓名,部门\n研发（北京）党支部,王芳（大）,‘双创’办（一处）；二处\n研发(北京)党支部,\uF9E1\uE863,",
                TableChoices.None
            )
            .Good();
        Assert.Equal("研发（北京）党支部", Assert.Single(plan.Nodes).Name);
        Assert.Equal(
            [("王芳（大）", "‘双创’办（一处）；二处"), ("\uF9E1\uE863", null)],
            plan.Members.Select(static it => (it.Name, it.Department))
        );
    }

    [Theory]
    [InlineData("姓名,备注\n沈砚,", Category.Full)]
    [InlineData("姓名,备注\n沈砚,预备党员", Category.Probationary)]
    [InlineData("姓名,其他\n沈砚,2026年6月入党，预备期", Category.Probationary)]
    [InlineData("姓名,备注\n沈砚,预备役军官", Category.Full)]
    [InlineData("姓名,备注\n沈砚,入党积极分子", Category.Activist)]
    [InlineData("姓名\n沈砚（预备）", Category.Probationary)]
    [InlineData("姓名,入党时间,转正时间\n沈砚,2026.06,", Category.Probationary)]
    [InlineData("姓名,入党时间,转正时间\n沈砚,2006.06,", Category.Full)]
    [InlineData("姓名,转正时间\n沈砚,2027.06", Category.Probationary)]
    [InlineData("姓名,人员类别,政治面貌\n沈砚,在职,中共预备党员", Category.Probationary)]
    [InlineData("姓名,正式党员,预备党员\n沈砚,,√", Category.Probationary)]
    [InlineData("序号,姓名\n一、第一党支部\n预备党员\n二、第二党支部\n1,沈砚", Category.Full)]
    [InlineData("姓名,是否党员\n沈砚,否", Category.Guest)]
    [InlineData("姓名,转正情况\n沈砚,未转正", Category.Probationary)]
    [InlineData("姓名,类别,\n,正式,预备\n沈砚,,√", Category.Probationary)]
    [InlineData("姓名,类别\n沈砚,退休党员", Category.Full)]
    [InlineData("序号,姓名\n二、预备党员（1人）\n1,沈砚", Category.Probationary)]
    public void Without_a_category_people_are_full_members_unless_the_row_says_otherwise(
        string text,
        Category category
    ) =>
        Assert.Equal(
            [("沈砚", category)],
            HandwrittenTables.Check(text).Good().Members.Select(static it => (it.Name, it.Category))
        );

    [Theory]
    [InlineData("党内职务", "支部书记（兼） 纪检委员", "Secretary Discipline")]
    [InlineData("党内职务", "党支部 副书记", "Deputy")]
    [InlineData("党内职务", "书 记", "Secretary")]
    [InlineData("党内职务", "组织、宣传委员", "Organisation Publicity")]
    [InlineData("党内职务", "组织委员兼任青年委员", "Organisation CommitteeMember")]
    [InlineData("党内职务", "团支部书记、原支部书记、第一党小组组长", "")]
    [InlineData("党内职务", "普通党员", "")]
    [InlineData("职务", "车间主任、党支部书记", "Secretary")]
    [InlineData("职务", "工程师", "")]
    [InlineData("职务", "团委 副书记", "")]
    [InlineData("职务", "团支部书记、组织委员", "")]
    [InlineData("职务", "工会副主席、委员、支部宣传委员", "Publicity")]
    [InlineData("党内职务", "纪委副书记、委员", "")]
    [InlineData("职务", "运营/销售组长/团委书记/安全委员会委员/学术委员", "")]
    [InlineData("入党介绍人,\n,姓名,党内职务", "林望舒,书记", "")]
    [InlineData("职务,党内职务", "书记,宣传委员", "Publicity")]
    public void Only_a_Party_post_is_a_post(string heading, string cell, string roles) =>
        Assert.Equal(
            roles,
            string.Join(
                ' ',
                HandwrittenTables.Check($"姓名,{heading}\n沈砚,{cell}").Good().Offices.Select(static it => it.Role)
            )
        );

    [Theory]
    [InlineData("所属支部,姓名\n中共青禾支部委员会,沈砚", null, "总部机关党委/青禾党支部")]
    [InlineData("所属支部,姓名\n中共远山集团青禾支部委员会,沈砚", null, "总部机关党委/青禾党支部")]
    [InlineData("所属支部,姓名\n远山集团东厂第一党支部,沈砚", null, "东厂党委/第一党支部")]
    [InlineData("所属支部,姓名\n远山集团第一党支部,沈砚", null, "远山集团第一党支部")]
    [InlineData("所属支部,姓名\n第1支部,沈砚", "b-e", "东厂党委/第一党支部")]
    [InlineData("所属党委,党支部,姓名\n东厂党委,第一党支部,沈砚", null, "东厂党委/第一党支部")]
    [InlineData("党组织,姓名\n东厂党委>第一支部,沈砚", null, "东厂党委/第一党支部")]
    [InlineData("支部名称,姓名\n热处理车间,沈砚", "b-e", "东厂党委/热处理车间")]
    [InlineData("2026年东厂党委第一党支部党员名册\n姓名\n沈砚", null, "东厂党委/第一党支部")]
    [InlineData("东厂党委党员名册\n序号,姓名\n（一）铸造党支部（1人）\n1,沈砚", "b-e", "东厂党委/铸造党支部")]
    [InlineData("填报单位：别的党支部\n姓名\n沈砚", "b-q", "总部机关党委/青禾党支部")]
    public void A_branch_is_found_by_its_name_and_a_new_one_goes_below_the_chosen_organisation(
        string text,
        string? under,
        string path
    ) => Assert.Equal([$"沈砚 {path}"], HandwrittenTables.Check(text, new TableChoices { Under = under }).Places());

    [Fact]
    public void A_name_that_two_organisations_have_is_refused_with_both_and_no_branch_is_guessed()
    {
        Assert.Contains(
            "远山集团党委/总部机关党委/第一党支部; 远山集团党委/东厂党委/第一党支部",
            Assert.Single(HandwrittenTables.Check("支部,姓名\n第一党支部,沈砚", TableChoices.None).Problems).En,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "place-unknown",
            Assert.Single(HandwrittenTables.Check("党员名册\n姓名\n沈砚\n乔木", TableChoices.None).Problems).Kind
        );
        Assert.Equal("path-other", Assert.Single(HandwrittenTables.Check("支部,姓名\n别的党支部,沈砚").Problems).Kind);
    }

    [Theory]
    [InlineData("序号,姓名\n1,林望舒\n,沈砚", "unnumbered")]
    [InlineData("姓名\n林望舒（书记）\n沈砚", "name-bracket")]
    public void A_doubtful_line_is_read_and_pointed_out(string text, string note) =>
        Assert.Equal(
            (2, 1),
            (HandwrittenTables.Check(text).Good().Members.Count, HandwrittenTables.Check(text).Preview.Note(note).Count)
        );

    [Fact]
    public void A_sheet_for_each_branch_founds_each_branch()
    {
        const string title = "填报单位：东厂党委\n姓名\n";
        var file = HandwrittenTables.Workbook(
            ("铸造支部", $"{title}林望舒"),
            ("二车间", $"{title}沈砚"),
            ("Sheet3", "装配党支部党员名册\n姓名\n乔木")
        );
        Assert.Equal(
            ["林望舒 东厂党委/铸造支部", "沈砚 东厂党委/二车间", "乔木 东厂党委/装配党支部"],
            HandwrittenTables.Check(file, new TableChoices { Under = "b-e" }).Places()
        );
    }

    [Fact]
    public void A_branch_whose_merged_cell_was_saved_as_text_holds_for_the_lines_below()
    {
        var verdict = HandwrittenTables.Check("支部,姓名\n青禾党支部,林望舒\n,沈砚", TableChoices.None);
        Assert.Equal(["林望舒 总部机关党委/青禾党支部", "沈砚 总部机关党委/青禾党支部"], verdict.Places());
        Assert.Equal(["沈砚"], verdict.Preview.Note("place-above").Items);
    }
}
