using System.Globalization;
using System.Text.RegularExpressions;

namespace Grains.Dues;

/// <summary>The months that a table of dues is about: 2026年9月, 2026年7-9月, 第三季度, 2026年度, or a sheet named 8月.</summary>
internal readonly record struct BasePeriod(DateOnly First, int Months)
{
    private const int YearMonths = 12;

    /// <summary>By any title line and the sheet's name; null where they name none.</summary>
    /// <param name="isOneOfMany">Sheets are copied with their title, so then the name counts first.</param>
    public static BasePeriod? Of(TableSheet sheet, bool isOneOfMany, DateOnly today)
    {
        var lines = Lines(sheet, isOneOfMany);
        var year = YearIn(lines);
        return lines
            .Select(it => Part(it, year, today))
            .Where(static it => it is not null)
            .MinBy(static it => it!.Value.Months)
            ?? (year is { } whole ? new BasePeriod(new DateOnly(whole, 1, 1), YearMonths) : null);
    }

    /// <summary>Of a cell that is no date but names months, such as 7-9月.</summary>
    public static BasePeriod? In(string cell, TableSheet sheet, DateOnly today) =>
        cell.AsSpan().ContainsAny('月', '季') && TableDate.Read(cell) is not { IsInOneMonth: true }
            ? Part(Plain(cell), YearIn(Lines(sheet, isOneOfMany: false)), today)
            : null;

    private static List<string> Lines(TableSheet sheet, bool isOneOfMany) =>
        [.. (isOneOfMany ? sheet.Titles.Prepend(sheet.Name) : sheet.Titles.Append(sheet.Name)).Select(Plain)];

    private static string Plain(string line) => MadeOn.Replace(TableText.Digits(TableText.Squeeze(line)), "/");

    private static int? YearIn(IEnumerable<string> lines) =>
        lines.Select(static it => Number(Year.Match(it), "y")).FirstOrDefault(static it => it is not null);

    private static BasePeriod? Part(string line, int? yearElsewhere, DateOnly today)
    {
        var part = PartOfYear.Match(line);
        var (first, last) =
            Number(part, "q") is { } quarter ? ((quarter * 3) - 2, quarter * 3)
            : part.Groups["half"].Success ? (part.Groups["half"].Value == "上" ? (1, 6) : (7, YearMonths))
            : (Number(part, "m") ?? 0, Number(part, "to") ?? Number(part, "m") ?? 0);
        if (first is < 1 or > YearMonths)
        {
            return null;
        }

        // Without a year it is the latest such month, up to the next one.
        var next = today.AddMonths(1);
        var year = YearIn([line]) ?? yearElsewhere ?? (first <= next.Month ? next.Year : next.Year - 1);
        return new BasePeriod(new DateOnly(year, first, 1), ((last - first + YearMonths) % YearMonths) + 1);
    }

    private static int? Number(Match match, string group) =>
        match.Groups[group].Success ? int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture) : null;

    /// <summary>When the table was made: after such a word, or a day that begins no period.</summary>
    private static Regex MadeOn =>
        field ??= Regexes.Compile(
            "(填报|填表|制表|打印|导出|统计|报送|上报|审核)(日期|时间):?[-0-9./年月日]*"
                + "|(?<![-至到~—])20[0-9]{2}[-./年][0-9]{1,2}[-./月][0-9]{1,2}(?![0-9]|日?[-至到~—起]|月)日?"
        );

    private static Regex Year =>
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
