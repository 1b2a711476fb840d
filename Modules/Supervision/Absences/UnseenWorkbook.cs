namespace Modules.Supervision;

/// <summary>The lists of the page 久未参加, one sheet each.</summary>
internal static class UnseenWorkbook
{
    public static byte[] Write(UnseenView view, HubCalendar calendar)
    {
        using var file = new MemoryStream();
        using (var book = new WorkbookWriter(file, "久未参加"))
        {
            book.Row(["姓名", "组织", "上次到会", "何时以来未参加", "无故缺席次数", "需研究"]);
            foreach (var it in view.Lines)
            {
                book.Row([
                    NameOf(it.Name),
                    it.NodeName,
                    DayOf(it.LastPresent),
                    DayOf(it.Since),
                    it.Missed,
                    it.IsCase ? "是" : "",
                ]);
            }

            book.Sheet("上次无故缺席");
            book.Row(["姓名", "会议日期"]);
            Array.ForEach(view.Absent, it => book.Row([NameOf(it.Name), DayOf(it.At)]));

            book.Sheet("请假中");
            book.Row(["姓名", "请假至"]);
            foreach (var it in view.Leaves)
            {
                book.Row([NameOf(it.Name), DayOf(it.Until)]);
            }
        }

        return file.ToArray();

        string DayOf(DateTimeOffset? at) => at is { } known ? $"{calendar.DateOf(known):yyyy-MM-dd}" : "";
    }

    private static string NameOf(string name) => name.Length > 0 ? name : RollTable.Withheld;
}
