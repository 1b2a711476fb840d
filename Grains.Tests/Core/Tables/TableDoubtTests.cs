using Modules.Admin;
using Modules.Study;
using Platform.Core;
using static Grains.Tests.Core.HandwrittenBases;
using static Grains.Tests.Core.HandwrittenTables;

namespace Grains.Tests.Core;

/// <summary>A default never wins against the file.</summary>
public sealed class TableDoubtTests
{
    [Fact]
    public void A_doubtful_line_is_named_and_left_out_until_it_is_ticked_or_its_column_is_explained()
    {
        const string Text = "姓名,是否有效\n林望舒,是\n沈砚,否";
        var requested = Check(Text);
        Assert.Equal(["林望舒"], requested.People());
        Assert.True(requested.Preview.Doubts is [{ Line: 3, Column: 1, Taken: false }]);
        Assert.Contains(
            "line 3: the column 是否有效 says “否”; left out, unless --take names it",
            new PreviewText(requested.Preview, chinese: false).Reading()
        );
        Assert.Equal(["林望舒", "沈砚"], Check(Text, Branch with { Taken = [new("", 3)] }).People());
        Assert.Equal(["林望舒", "沈砚"], Check(Text, Branch with { Columns = [new("是否有效")] }).People());
        Assert.Equal("all-doubtful", Assert.Single(Check("党员名册（已作废）\n姓名,性别\n沈砚,男").Problems).Kind);
    }

    [Theory]
    [InlineData("门禁卡", "停用", false)]
    [InlineData("门禁卡状态", "已注销", false)]
    [InlineData("门禁卡备注", "停用", false)]
    [InlineData("党员门禁卡", "作废", false)]
    [InlineData("饭卡是否有效", "否", false)]
    [InlineData("体检", "未通过", false)]
    [InlineData("是否缴纳党费", "否", false)]
    [InlineData("工会职务", "委员", false)]
    [InlineData("", "作废", true)]
    [InlineData("备注", "停用", true)]
    [InlineData("其他需要说明的情况", "已调离", true)]
    [InlineData("组织关系转接情况", "已转走", true)]
    [InlineData("截至12月状态（必填）", "停用", true)]
    [InlineData("劳动合同状态", "离职", true)]
    [InlineData("数据状态", "停用", true)]
    [InlineData("是否作废", "是", true)]
    [InlineData("是否离职", "是", true)]
    [InlineData("审核结果", "不通过", true)]
    [InlineData("人员变动（2026）", "已调离", true)]
    public void Only_a_column_about_membership_holds_a_member_back(string heading, string cell, bool isHeld)
    {
        var verdict = Check($"姓名,{heading},性别\n林望舒,,女\n沈砚,{cell},男");

        Assert.Equal(isHeld ? ["林望舒"] : ["林望舒", "沈砚"], verdict.People());
    }

    [Fact]
    public void A_void_line_is_held_back_although_its_column_also_says_who_has_left()
    {
        var verdict = Check("姓名,状态\n林望舒,正常\n沈砚,作废\n岑溪,已转出");

        Assert.Equal(["林望舒"], verdict.People());
        Assert.True(verdict.Preview.Doubts is [{ Line: 3, Column: 1 }]);
    }

    [Theory]
    [InlineData("合计,8000,", null)]
    [InlineData("合计,9000,", "total")]
    [InlineData("共2人,,", null)]
    [InlineData("共3人,,", "count")]
    public void A_tables_own_totals_are_held_against_its_lines(string last, string? doubt)
    {
        Assert.Equal(
            2,
            Bases(
                TableFile.From($"姓名,基数,起始月份\n祁望川,5000,2026-09\n岑溪,3000,2026-09\n{last}"),
                out var reading
            ).Length
        );
        Assert.Equal(doubt, reading.Preview().Doubts?.Single().Kind);
    }

    [Fact]
    public void The_rosters_and_bases_that_offices_have_ask_nothing()
    {
        Assert.All(Enumerable.Range(1, 15), static it =>
            Assert.Null(Check(OfficeFiles.Open($"{it:00}"), Branch).Preview.Doubts)
        );
        Assert.All("26 27 28 29 32 33 34".Split(' '), static it =>
            Assert.Null(Check(OfficeFiles.Open(it), Branch).Preview.Doubts)
        );
        foreach (var file in "16 17 35 36 37 38".Split(' '))
        {
            Bases(OfficeFiles.Open(file), out var reading);
            Assert.Null(reading.Preview().Doubts);
        }
    }

    [Fact]
    public void A_digit_after_a_name_marks_a_namesake()
    {
        Assert.Equal(["张伟1", "张伟2", "张伟3"], Check("姓名\n张伟1\n张伟（2）\n张伟③").People());
        Assert.Equal(
            ["岑溪 Monthly 300000 2026-09"],
            Bases(
                TableFile.From("姓名,工号,基数,起始月份\n岑溪1,001203,3000,2026-09\n祁望川2,,9000,2026-09"),
                out var reading
            )
        );
        Assert.True(reading.Preview().Doubts is [{ Kind: "namesake-digit", Line: 3 }]);
    }

    [Fact]
    public Task A_roster_uses_or_asks_about_every_deciding_column() =>
        DecidingColumns.Hold(
            "姓名,所在支部,类别,党内职务,状态\n林望舒,青禾党支部,正式党员,书记,\n沈砚,总部机关党委/第一党支部,入党积极分子,,\n乔木,青禾党支部,正式党员,,已转出",
            ["姓名", "所在支部", "类别", "党内职务", "状态"],
            ["已去世", "已调离", "作废"],
            static text =>
            {
                var verdict = Check(text);
                return Task.FromResult(
                    (
                        string.Concat(
                            verdict.Plan?.Members.Select(static it => $"{it.Name}{it.Category}{it.Node}") ?? []
                        ) + verdict.Plan?.Offices.Count,
                        verdict.Preview
                    )
                );
            }
        );

    [Fact]
    public Task Bases_use_or_ask_about_every_deciding_column() =>
        DecidingColumns.Hold(
            "姓名,类别,基数,币种,起始月份\n祁望川,月薪,5000,人民币,2026-09\n岑溪,退休,3200,人民币,2026-09",
            ["姓名", "类别", "基数", "起始月份"],
            ["6200.00", "免交", "已转出"],
            static text =>
                Task.FromResult((string.Concat(Bases(TableFile.From(text), out var reading)), reading.Preview()))
        );

    [Fact]
    public Task Questions_use_or_ask_about_every_deciding_column() =>
        DecidingColumns.Hold(
            "题型,题目,A,B,C,D,答案\n单选题,问,甲,乙,丙,丁,B\n多选题,再问,甲,乙,丙,丁,AC",
            ["题型", "A", "B", "D", "答案"],
            ["已停用", "C", "答案有误"],
            static text =>
            {
                var bank = QuestionBank.Read(TableFile.From(text));
                return Task.FromResult(
                    (
                        string.Concat(bank.Questions.Select(static it => string.Concat(it.Options) + it.Key)),
                        bank.Preview
                    )
                );
            }
        );

    [Fact]
    public async Task The_directory_uses_or_asks_about_every_deciding_column()
    {
        var path = Path.GetTempFileName();
        try
        {
            await DecidingColumns.Hold(
                "工号,姓名,状态\n001,林望舒,在职\n002,沈砚,离职\n003,乔木,正式",
                ["状态"],
                ["已离职", "停用"],
                async text =>
                {
                    await File.WriteAllTextAsync(path, text);
                    var gone = new List<bool>();
                    var preview = FileStaff.Read(path, "", Today, it => gone.Add(it.IsDisabled));
                    Assert.Equal(3, gone.Count);
                    return (string.Concat(gone), preview);
                }
            );
        }
        finally
        {
            File.Delete(path);
        }
    }
}
