using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>A handbook's cover, and its last page, which is for the inspector.</summary>
internal sealed class HandbookFrame(WordWriter word, Handbook book, HubCalendar calendar)
{
    private const int Inspections = 3;
    private const uint InspectionHeight = 2_200;

    public void Cover()
    {
        word.Text(WordStyle.CoverTitle, "党支部工作手册");
        word.Text(WordStyle.CoverText, book.Branch.Name);
        word.Text(
            WordStyle.CoverText,
            book.Span.IsYear ? book.Title : $"{WordText.Date(book.Span.From)}至{WordText.Date(book.Span.To)}"
        );
        word.Text(WordStyle.CoverText, $"书记　{book.Secretary ?? "未记录"}");
        var source = book is { InferredYears: [], Doubtful: 0 } ? "，由系统据实生成" : "，由系统按已登记的内容生成";
        word.Text(
            WordStyle.Caption,
            $"截至{WordText.Date(calendar.DateOf(book.AsOf))}{MeetingTime.Clock(book.AsOf, calendar)}{source}"
        );
        if (book.Years is [])
        {
            word.Text(WordStyle.Caption, "计划、谈心谈话、整改、总结和述职只收入按整年下载的手册。");
        }

        if (book.InferredYears.Length > 0)
        {
            word.Text(
                WordStyle.Caption,
                $"{string.Join('、', book.InferredYears)}年启用系统以前的人员变动尚未核对确认。"
            );
        }

        if (book.Doubtful > 0)
        {
            word.Text(WordStyle.Mark, $"{book.Doubtful}份已签署的会议记录与当天的名册或自身不符，有待更正。");
        }

        Omissions();
    }

    public void Inspection()
    {
        word.Chapter("上级党组织检查记录", onNewPage: true);
        var printed = Array.FindAll(book.Meetings, static it => it.Record is not null);
        word.Text(
            WordStyle.Note,
            $"本手册收入已签署的会议记录{printed.Length}份，其中会后录入的{printed.Count(static it => it.Line.EnteredLate)}份。“未记录”表示系统中没有这项记录，不表示没有开展；缺项见“任务完成情况”。"
        );
        Omissions();
        word.Table(
            [new("检查日期", 18), new("检查意见", 44, IsText: true), new("检查人签名", 19), new("党组织盖章", 19)],
            Enumerable.Repeat<string[]>(["", "", "", ""], Inspections),
            InspectionHeight
        );
    }

    private void Omissions()
    {
        var records = book.Meetings.Count(static it => it is { IsOwn: true, Line.Signed: true, Record: null });
        string?[] parts =
        [
            records > 0 ? $"{records}份会议记录" : null,
            book.Everybody.Any(static it => it.Name.Length == 0) ? "部分党员的姓名" : null,
            book.Years.Any(static it => it.Talks is null) ? "谈心谈话、对照检查材料登记、整改清单" : null,
            book.Hours is [] ? "各人的学时" : null,
            book.LacksGrades ? "各人的评议等次" : null,
            book is { HasDues: true, PaidUntil: null } ? "各人的党费交至月份" : null,
            book.Years.Any(static year => year.Writing.Debriefs.Any(static it => it.Parts is null))
                ? "书记的述职报告"
                : null,
        ];
        if (string.Join('、', parts.OfType<string>()) is { Length: > 0 } omitted)
        {
            word.Text(WordStyle.Mark, $"本手册不完整。以下内容下载人无权查看，未收入：{omitted}。");
            if (book.IsReaderUnconfirmed)
            {
                word.Text(WordStyle.Mark, "下载人的账号还没有经干部确认，看不到党费等不公开的内容。确认后请重新下载。");
            }
        }
    }
}
