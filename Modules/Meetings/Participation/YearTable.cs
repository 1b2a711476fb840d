namespace Modules.Meetings;

/// <summary>The year's attendance as the cells of a workbook.</summary>
internal static class YearTable
{
    public static object[] Header(AttendanceSheet sheet, HubCalendar calendar) =>
        [
            "姓名",
            "应到",
            "实到",
            "请假",
            .. sheet.Meetings.Select(it =>
                $"{calendar.DateOf(it.At):yyyy-MM-dd} {it.Topic}{Marked(it.Backfill, calendar)}"
            ),
        ];

    public static object[] Cells(AttendanceSheet sheet, AttendanceRow row) =>
        [
            row.Name.Length > 0 ? NamesakeHint.Name(row.Name, row.Namesake) : RollTable.Withheld,
            Marks(sheet, row).Count(),
            Marks(sheet, row).Count(static it => it == YearMark.Present),
            Marks(sheet, row).Count(static it => it == YearMark.Excused),
            .. sheet.Meetings.Select(it =>
                row.Marks.TryGetValue(it.Id, out var mark)
                    ? NameOf(mark) + (row.Disputed.Contains(it.Id) ? "（有异议）" : "")
                : row.Unrecorded?.Contains(it.Id) == true ? "未记录"
                : ""
            ),
        ];

    private static IEnumerable<YearMark> Marks(AttendanceSheet sheet, AttendanceRow row) =>
        sheet.Meetings.Where(it => row.Marks.ContainsKey(it.Id)).Select(it => row.Marks[it.Id]);

    private static string Marked(BackfillNote? note, HubCalendar calendar) =>
        note is null ? "" : $"（{note.By} {calendar.DateOf(note.At):yyyy-MM-dd} 补录）";

    private static string NameOf(YearMark mark) =>
        mark switch
        {
            YearMark.Present => "实到",
            YearMark.Excused => "请假",
            YearMark.CaughtUp => "已补学",
            YearMark.NotJoined => "缺席（未激活）",
            _ => "缺席",
        };
}
