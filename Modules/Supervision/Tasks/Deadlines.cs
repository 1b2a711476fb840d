using System.Text.RegularExpressions;

namespace Modules.Supervision;

/// <summary>The last day of what a list of tasks writes where it has no date: 6月底, 3月-6月, 全年.</summary>
internal static class Deadlines
{
    /// <summary>Null where the cell says no such thing, or neither it nor a title names a year.</summary>
    public static DateOnly? LastDay(string cell, IEnumerable<string> titles)
    {
        var text = TableText.Squeeze(cell);
        if (
            titles
                .Take(2)
                .Prepend(text)
                .Select(static it => Year.Match(it))
                .FirstOrDefault(static it => it.Success)
                ?.Value
            is not { } year
        )
        {
            return null;
        }

        var end = Range
            .Split(text)[^1]
            .Replace("上旬", "10日", StringComparison.Ordinal)
            .Replace("中旬", "20日", StringComparison.Ordinal)
            .Replace("下旬", "", StringComparison.Ordinal)
            .Replace("完成", "", StringComparison.Ordinal);
        return TableDate
            .Read(
                AllYear.IsMatch(end) ? year
                : Year.IsMatch(end) ? end
                : $"{year}年{end}"
            )
            ?.Last;
    }

    private static Regex Year => field ??= Regexes.Compile("20[0-9]{2}");

    private static Regex Range => field ??= Regexes.Compile("[至到~]|[-–—]+(?=20[0-9]{2}[-./年]|[0-9]{1,2}月)");

    private static Regex AllYear =>
        field ??= Regexes.Compile(
            "^(20[0-9]{2}年)?(全年|年[底内末]前?|(长期|常年|持续|常态化?)(坚持|推进|开展)?|每(季度|月|周|半年))$"
        );
}
