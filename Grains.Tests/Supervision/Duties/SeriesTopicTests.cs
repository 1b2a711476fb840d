using Modules.Meetings;

namespace Grains.Tests.Supervision;

public sealed class SeriesTopicTests
{
    [Theory]
    [InlineData("2026年10月主题党日", "2027年1月主题党日")]
    [InlineData("十月份支委会", "一月份支委会")]
    [InlineData("纪念十月革命", "纪念十月革命")]
    [InlineData("学习10月8日讲话", "学习10月8日讲话")]
    [InlineData("回顾9月工作", "回顾9月工作")]
    [InlineData("10月至12月工作部署", "10月至12月工作部署")]
    [InlineData("9月工作回顾", "9月工作回顾")]
    [InlineData("十月革命纪念会", "十月革命纪念会")]
    [InlineData("10月8日讲话学习会", "10月8日讲话学习会")]
    [InlineData("学习10月全会精神", "学习10月全会精神")]
    [InlineData("学习2026年10月全会精神", "学习2026年10月全会精神")]
    [InlineData("10月主题党日：学习10月全会精神", "1月主题党日：学习10月全会精神")]
    public void Only_the_first_meetings_own_month_at_the_beginning_moves_on(string first, string later) =>
        Assert.Equal(later, SeriesDates.TopicOn(new DateOnly(2027, 1, 8), first, new DateOnly(2026, 10, 9)));
}
