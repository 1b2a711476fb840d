using System.Buffers;
using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>Tells by their line who no longer belongs to the organisation whose roster still lists them.</summary>
internal static class FormerMembers
{
    private const int MaxCell = 60;

    private const string Leaving = "转出|调出|迁出|去世|死亡|病故|逝世|离世|已故|出党|退党|脱党|除名|开除党籍|停止党籍";

    /// <summary>Words in the name of a sheet or section of such people. 历史 alone may be a faculty's branch.</summary>
    public static readonly string[] Captions =
    [
        .. Leaving.Split('|'),
        "减少",
        "已离开",
        "历史党员",
        "历史人员",
        "历史名",
        "历史数据",
        "历史记录",
        "历史库",
    ];

    private static readonly SearchValues<string> Words = SearchValues.Create(
        [.. Leaving.Split('|'), "历史党员"],
        StringComparison.Ordinal
    );

    /// <summary>The words of the line that say so; null where none do, or the person has come back since.</summary>
    public static string? Why(TableRecord row, SideColumns side, DateOnly today)
    {
        foreach (var (column, heading) in side.All)
        {
            if (row.Plain(column) is { Length: > 0 } cell && Says(heading, cell) && !IsHere(row, side, today))
            {
                return $"{heading} {row.Text(column)}".Trim();
            }
        }

        return Array.Find([row.Plain(RosterColumn.Relation), row.Plain(RosterColumn.Category)], IsState);
    }

    /// <summary>Words of the line that may mean it, such as 拟转出 or a 转出单位; null where there are none.</summary>
    public static string? Hint(TableRecord row, SideColumns side) =>
        Array.Find(row.Row.Cells, Mentions)
        ?? side.All.Where(it =>
                row.Plain(it.Column) is { Length: > 0 } cell && !TableText.IsNo(cell) && Mentions(it.Heading)
            )
            .Select(it => $"{it.Heading} {row.Text(it.Column)}")
            .FirstOrDefault();

    /// <summary>When and why the person last left, by a column of such days or a remark like 2026年6月转出.</summary>
    public static (TableDate Day, EndReason Why)? Departure(TableRecord row, SideColumns side)
    {
        var columns = side
            .All.Where(it => row.Plain(it.Column).Length > 0 && LeavingHeading.IsMatch(it.Heading))
            .ToList();
        string[] remarks =
        [
            .. side
                .All.Select(it => row.Plain(it.Column))
                .Append(row.Plain(RosterColumn.Relation))
                .Append(row.Plain(RosterColumn.Category))
                .Where(static it => it.Length <= Table.MaxCell && Mentions(it)),
        ];
        var last = columns
            .Select(it => row.Plain(it.Column))
            .Concat(
                remarks.SelectMany(static it => LeavingRemark.Matches(it)).Select(static it => it.Groups["day"].Value)
            )
            .Select(TableDate.Read)
            .Where(static it => it?.IsInOneMonth == true)
            .MaxBy(static it => it!.Value.First);
        if (last is not { } day)
        {
            return null;
        }

        var words = string.Join(
            ' ',
            [.. remarks, .. columns.Select(it => row.Plain(it.Column)), .. columns.Select(static it => it.Heading)]
        );
        return (day, ReasonIn(words));
    }

    /// <summary>The cells that say when the person came: a column of such days, or a remark like 2026年7月转入.</summary>
    public static IEnumerable<string> Arrivals(TableRecord row, SideColumns side) =>
        row
            .Sheet.ColumnsOf(RosterColumn.Arrived)
            .Select(row.Plain)
            .Concat(
                side.Remarks.SelectMany(it => ArrivalRemark.Matches(row.Plain(it)))
                    .Select(static it => it.Groups["day"].Value)
            );

    /// <summary>The latest of <see cref="Arrivals"/>.</summary>
    public static TableDate? Arrival(TableRecord row, SideColumns side, TableReading reading)
    {
        var cells = Arrivals(row, side);
        TableDate? latest = null;
        foreach (var cell in cells.Where(static it => it.Length > 0))
        {
            if (TableDate.Read(cell) is { IsInOneMonth: true } date)
            {
                latest = latest?.First > date.First ? latest : date;
            }
            else
            {
                reading.Note(
                    "arrived-unclear",
                    "{n} 人的转入日期读不出来或没有月份，不导入这一项",
                    "People whose day of arrival cannot be read or names no month, and is left out: {n}",
                    TableText.Shorten($"{row.Text(RosterColumn.Name)}：{cell}", MaxCell)
                );
            }
        }

        return latest;
    }

    /// <summary>The cell says it in words, or fills in a heading that does.</summary>
    public static bool Says(string heading, string cell) =>
        IsState(cell)
        || (
            LeavingHeading.IsMatch(heading)
            && (
                TableText.IsYes(cell)
                || TableDate.Read(cell) is not null
                || (When.IsMatch(heading) && cell.Any(char.IsDigit))
                || (WhereOrWhy.IsMatch(heading) && !TableText.IsNo(cell) && !cell.StartsWith('未'))
            )
        );

    private static EndReason ReasonIn(string words) =>
        Reasons.Match(words).Value switch
        {
            "" => EndReason.Other,
            "转出" or "调出" or "迁出" or "转往" => EndReason.TransferredOut,
            "退党" => EndReason.Resigned,
            "出党" or "脱党" or "除名" => EndReason.StruckOff,
            "开除党籍" => EndReason.Expelled,
            "停止党籍" => EndReason.Suspended,
            _ => EndReason.Deceased,
        };

    private static bool Mentions(string text) => text.AsSpan().ContainsAny(Words);

    private static bool IsState(string cell) =>
        cell.Length <= MaxCell && Mentions(cell) && State.IsMatch(TableText.Squeeze(cell));

    // The day of leaving is still ahead, or they came after it.
    private static bool IsHere(TableRecord row, SideColumns side, DateOnly today)
    {
        var left = Latest(LeavingHeading);
        return left > today || Latest(ArrivalHeading) >= left;

        DateOnly? Latest(Regex heading) =>
            side.All.Where(it => heading.IsMatch(it.Heading)).Max(it => TableDate.Read(row.Plain(it.Column))?.First);
    }

    private static Regex LeavingHeading =>
        field ??= Regexes.Compile(
            $"^(?!原[^因]|.*(转入|拟|计划|申请|[父母]))(.*({Leaving}|转往|减少|离开(本?支部|党?组织|日期|时间)|党籍终止|终止党籍))"
        );

    private static Regex ArrivalRemark =>
        field ??= Regexes.Compile(
            "(^|[,;、。 ])[于又]*(?<day>[0-9]{4}[-0-9./年月日]+) ?([由从自][^,;。]{1,30})?[转调][入回]"
        );

    private static Regex LeavingRemark =>
        field ??= Regexes.Compile(
            $"(^|[,;、。 (])[已于]*(?<day>[0-9]{{4}}[-0-9./年月日]+) ?(组织关系|因病|已|被)*({Leaving})"
        );

    private static Regex Reasons => field ??= Regexes.Compile($"{Leaving}|转往");

    private static Regex When => field ??= Regexes.Compile("时间|日期|年月");

    private static Regex ArrivalHeading => field ??= Regexes.Compile("转入|调入|转回|调回|恢复|回到?本?党?支部");

    /// <summary>Not 转出单位, which on a list of arrivals is where somebody came from.</summary>
    private static Regex WhereOrWhy => field ??= Regexes.Compile("原因|去向|转往|转出[至到]");

    /// <summary>2025年已转出 and 转出至某支部, but neither 配偶去世 nor 转出后又转回.</summary>
    private static Regex State =>
        field ??= Regexes.Compile(
            $@"^(?!.*(转入|转回|恢复|办理中|未))(党员|组织关系|党籍|因病|[已于被经]|[-0-9./年月日,])*({Leaving}|历史党员)(党员|人员)?($|[至到往,(。0-9])"
        );
}
