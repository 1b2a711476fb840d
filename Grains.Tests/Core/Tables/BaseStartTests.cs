using Platform.Core;
using Testing;
using static Grains.Tests.Core.HandwrittenBases;

namespace Grains.Tests.Core;

/// <summary>With which month a base begins.</summary>
public sealed class BaseStartTests
{
    [Fact]
    public void The_year_of_a_line_counts_for_its_month()
    {
        using var file = OfficeFiles.Open("64");

        Assert.Equal(["闻人夏 Monthly 840000 2026-01", "岑溪 Monthly 430000 2026-02"], Bases(file, out var reading));
        Assert.Equal("闻人夏 · 月薪 8400.00 · 2026-01 起", reading.Preview().Sheets[0].Rows[0].Result?.Zh);
    }

    [Theory]
    [InlineData("姓名,年度,月份,党费基数\n岑溪,2025,2,4300", "2025-02")]
    [InlineData("姓名,年度,党费基数\n岑溪,2025年度,4300", "2025-01")]
    [InlineData("2026年党费基数\n姓名,月份,党费基数\n岑溪,3,4300", "2026-03")]
    [InlineData("2026年党费基数（按2025年工资核定）\n姓名,党费基数\n岑溪,4300", "2026-01")]
    [InlineData("2026年3月党费表\n姓名,核定金额,用户ID\n岑溪,4300,20417", "2026-03")]
    [InlineData("姓名,年度,起始月份,党费基数\n岑溪,2025,2026-02,4300", "since")]
    [InlineData("2026年党费基数\n姓名,党费基数,备注\n岑溪,4300,7月起调整", "since")]
    [InlineData("按2025年工资核定的2026年党费基数\n姓名,党费基数\n岑溪,4300", "column-missing")]
    [InlineData("按2026年1-6月工资核定\n2026年下半年党费基数\n姓名,党费基数\n岑溪,4300", "column-missing")]
    [InlineData("2026年3月党费表\n姓名,应发工资\n岑溪,4300", "column-missing")]
    public void A_year_or_month_on_the_line_or_in_a_title_is_used_or_asked_about(string table, string result)
    {
        var bases = Bases(TableFile.From(table), out var reading);

        Assert.Equal(
            result,
            bases
                .Select(static it => it[^7..])
                .Concat((reading.Preview().Doubts ?? []).Select(static it => it.Kind))
                .Concat(reading.Problems.Select(static it => it.Kind))
                .First()
        );
    }
}
