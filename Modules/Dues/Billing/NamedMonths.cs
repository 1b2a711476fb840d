using System.Globalization;
using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <summary>Months as a text names them: 9月, 7-9月, 2026年第三季度, 上半年.</summary>
/// <param name="Year">That of the first month; null where none stands right before it.</param>
/// <param name="IsEnd">交至12月 names only the last.</param>
internal readonly record struct NamedMonths(string Words, int? Year, int First, int Count, bool IsEnd)
{
    public const int YearMonths = 12;

    public static IEnumerable<NamedMonths> In(string text)
    {
        var plain = OneDay.Replace(Plain(text), "/");
        return from Match part in PartOfYear.Matches(plain)
            let months = MonthsOf(part)
            where months.First is >= 1 and <= YearMonths
            let before = YearBefore.Match(plain[..part.Index])
            select new NamedMonths(
                before.Groups["words"].Value + part.Value,
                Number(before, "y") ?? YearIn(part.Value),
                months.First,
                ((months.Last - months.First + YearMonths) % YearMonths) + 1,
                before.Groups["end"].Success
            );
    }

    public static int? YearIn(string text) => Number(AnyYear.Match(Plain(text)), "y");

    public static IEnumerable<int> YearsIn(string text) =>
        AnyYear.Matches(Plain(text)).Select(static it => Number(it, "y")!.Value);

    /// <param name="last">The last month of the same payment.</param>
    public bool Hold(DateOnly month, DateOnly last)
    {
        var requested = IsEnd ? last : month;
        var after = requested.Month - First;
        return Year is { } year
            ? after + ((requested.Year - year) * YearMonths) is >= 0 and var since && since < Count
            : (after + YearMonths) % YearMonths < Count;
    }

    private static string Plain(string text) => MadeOn.Replace(TableText.Digits(TableText.Squeeze(text)), "/");

    private static (int First, int Last) MonthsOf(Match part) =>
        Number(part, "q") is { } quarter ? ((quarter * 3) - 2, quarter * 3)
        : part.Groups["half"].Success ? (part.Groups["half"].Value == "上" ? (1, 6) : (7, YearMonths))
        : (Number(part, "m") ?? 0, Number(part, "to") ?? Number(part, "m") ?? 0);

    private static int? Number(Match match, string group) =>
        match.Groups[group].Success ? int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture) : null;

    /// <summary>When the table was made: after such a word, or a day that begins no period.</summary>
    private static Regex MadeOn =>
        field ??= Regexes.Compile(
            "(填报|填表|制表|打印|导出|统计|报送|上报|审核)(日期|时间):?[-0-9./年月日]*"
                + "|(?<![-至到~—])20[0-9]{2}[-./年][0-9]{1,2}[-./月][0-9]{1,2}(?![0-9]|日?[-至到~—起]|月)日?"
        );

    /// <summary>10月8日转账, but not 7月1日至9月30日 or 7月1日起.</summary>
    private static Regex OneDay =>
        field ??= Regexes.Compile("(?<![-至到~—年0-9])[0-9]{1,2}月[0-9]{1,2}[日号](?![-至到~—起])");

    private static Regex YearBefore =>
        field ??= Regexes.Compile("(?<end>[交缴]纳?[至到]|截[至止])?(?<words>(?<y>20[0-9]{2})年度?)?$");

    private static Regex AnyYear =>
        field ??= Regexes.Compile(
            "(?<![0-9〔(])(?<y>20[0-9]{2})(?=年|[-./][0-9]|(0[1-9]|1[0-2])?$|党费)|(?<y>20[0-9]{2})年"
        );

    private static Regex PartOfYear =>
        field ??= Regexes.Compile(
            """
            第?(?<![0-9])(?<q>[1-4])季度 | Q(?<q>[1-4]) | (?<half>[上下])半年
            | (?<![0-9])20[0-9]{2}[-./](?<m>[0-9]{1,2})(?![0-9])([-./][0-9]{1,2})?([-至到~—]+20[0-9]{2}[-./](?<to>[0-9]{1,2}))?
            | ^20[0-9]{2}(?<m>[01][0-9])$
            | (?<![0-9])(?<m>[0-9]{1,2})
              ( (月份?([0-9]{1,2}日)?)? ([-至到~—–、,]+(20[0-9]{2}年)?(?<to>[0-9]{1,2})月?)+ (?<=月) | 月 )
            """,
            RegexOptions.IgnorePatternWhitespace
        );
}
