using Modules.Dues;
using Platform.Core;
using static Grains.Tests.Core.HandwrittenBases;

namespace Grains.Tests.Core;

/// <summary>No default of a table of bases wins where the file contradicts it.</summary>
public sealed class BaseDefaultTests
{
    private const string September = "2026年9月党费表\n";

    [Theory]
    [InlineData("计税基数,税后工资,应交党费\n祁望川,4000,8810,132.15", "税后工资")]
    [InlineData("缴费基数,税后工资,月交党费\n祁望川,4000,8810,132", "税后工资")]
    [InlineData("养老保险缴费基数,税后工资\n祁望川,4000,8810", "养老保险缴费基数")]
    public void A_base_of_something_else_is_never_stored_without_a_question(string table, string named)
    {
        var file = TableFile.From($"{September}姓名,{table}");

        Assert.Empty(Bases(file, out var reading));
        Assert.Contains(named, Assert.Single(reading.Problems).Zh, StringComparison.Ordinal);
        Assert.DoesNotContain(reading.Preview().Sheets[0].Columns, static it => it.Field == "base");

        var chosen = new TableChoices { Columns = [ColumnChoice.Parse("税后工资=基数", BaseSheet.Kind)!] };
        Assert.Equal(["祁望川 Monthly 881000 2026-09"], Bases(file, out _, chosen));
    }

    [Theory]
    [InlineData(September, "132.15")]
    [InlineData("2026年第三季度党费表\n", "396.45")]
    public void The_check_names_everybody_for_whom_the_hub_computes_other_dues(string title, string right)
    {
        var bases = Bases(
            TableFile.From($"{title}姓名,党费基数,应交党费\n祁望川,8810,{right}\n闻人夏,5970,60"),
            out var reading
        );

        Assert.Equal(2, bases.Length);
        Assert.Equal(["闻人夏：60.00 → 89.55"], reading.Preview().Note("dues-differ").Items);
    }

    [Theory]
    [InlineData("离退休党支部2026年9月党费收缴表\n姓名,基数\n岑溪,4200", "Retired")]
    [InlineData(September + "姓名,基本养老金（基数）\n岑溪,4200", "Retired")]
    [InlineData(September + "姓名,基数,比例\n岑溪,4200,0.005", "Retired")]
    [InlineData(September + "姓名,基数,月交党费\n岑溪,4200,21", "Retired")]
    [InlineData(September + "姓名,基数,比例,月交党费\n岑溪,4200,1%,42", "Monthly")]
    [InlineData(September + "姓名,基数（工资或养老金）\n岑溪,4200", "Monthly")]
    [InlineData("2026年9月在职、退休党员党费表\n姓名,基数\n岑溪,4200", "Monthly")]
    [InlineData(September + "姓名,基数,人员类别\n岑溪,4200,事业编", "Monthly")]
    [InlineData("2026年9月退休党员党费表\n姓名,基数,人员类别\n岑溪,4200,干部", "Retired")]
    public void Title_heading_and_rates_tell_a_pension(string text, string kind) =>
        Assert.Equal([$"岑溪 {kind} 420000 2026-09"], Bases(TableFile.From(text), out _));

    [Theory]
    [InlineData("附件2\n2026年7-9月党费收缴明细表", "2026-07")]
    [InlineData("党费收缴表\n填报日期：2026年12月 所属期：2026年7月至9月", "2026-07")]
    [InlineData("党费收缴表（2026.07-2026.09）", "2026-07")]
    [InlineData("党费收缴表\n2026年7月1日至2026年9月30日", "2026-07")]
    [InlineData("二〇二六年七、八月党费", "2026-07")]
    [InlineData("2026年下半年党费", "2026-07")]
    [InlineData("2026年度党费收缴表\n2026年12月1日", "2026-01")]
    [InlineData("2026年第一党支部党费\n月份：11月", "2026-11")]
    [InlineData("党费收缴表\n制表时间：2026年12月1日", null)]
    public void A_period_counts_in_any_title_line_and_the_day_of_making_does_not(string titles, string? since) =>
        Assert.Equal(
            since is null ? [] : [$"岑溪 Monthly 420000 {since}"],
            Bases(TableFile.From($"{titles}\n姓名\t基数\n岑溪\t4200"), out _)
        );

    [Theory]
    [InlineData("2026年8-9月党费\n")]
    [InlineData("")]
    public void Sheets_named_after_months_give_a_base_for_each(string title) =>
        Assert.Equal(
            ["岑溪 Monthly 420000 2026-08", "岑溪 Monthly 430000 2026-09"],
            Bases(
                HandwrittenTables.Workbook(
                    ("8月", $"{title}姓名,基数\n岑溪,4200"),
                    ("9月", $"{title}姓名,基数\n岑溪,4300")
                ),
                out _
            )
        );

    [Fact]
    public void The_result_of_a_formula_is_rounded_to_the_fen_and_three_typed_decimals_are_not()
    {
        Assert.Equal(
            ["岑溪 Monthly 833333 2026-09"],
            Bases(TableFile.From($"{September}姓名,基数\n岑溪,8333.33333333333\n祁望川,8.333"), out var reading)
        );
        Assert.Equal([(4, "amount")], reading.Problems.Select(static it => (it.Line, it.Kind)));
    }

    [Theory]
    [InlineData("工号,基数\n001202,4800", "闻人夏")]
    [InlineData("工号,基数\n1202,4800", "闻人夏")]
    [InlineData("工号,姓名,基数\n001202,,4800", "闻人夏")]
    [InlineData("工号,姓名,基数\n7777,古丽娜·艾山,4800", "古丽娜·艾山")]
    public void A_staff_number_finds_people(string table, string name) =>
        Assert.Equal([$"{name} Monthly 480000 2026-09"], Bases(TableFile.From(September + table), out _));

    [Theory]
    [InlineData("007777,祁望川")]
    [InlineData("001202,祁望川")]
    [InlineData("001202,古丽娜·艾山")]
    public void A_name_with_another_staff_number_is_a_problem(string person)
    {
        Assert.Empty(Bases(TableFile.From($"{September}工号,姓名,基数\n{person},21000"), out var reading));
        Assert.Equal([(3, "staff-number")], reading.Problems.Select(static it => (it.Line, it.Kind)));
    }
}
