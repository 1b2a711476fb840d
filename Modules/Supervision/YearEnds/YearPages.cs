namespace Modules.Supervision;

/// <summary>The year's papers and lists in Word, without their titles. What nobody has entered is 未记录.</summary>
internal sealed class YearPages(WordWriter word, Handbook book, YearChapters year, HubCalendar calendar)
{
    private const string Unrecorded = "未记录。";
    private const string Closed = "下载人无权查看，未收入。";

    public void Summary() => Report(year.Writing.Summary, book.Branch.Name);

    public void Debrief(YearDebrief debrief)
    {
        word.Text(WordStyle.Salutation, $"述职人：{NameOf(debrief.Member, debrief.Name)}");
        if (debrief.Parts is null)
        {
            word.Text(WordStyle.Note, Closed);
            return;
        }

        Report(debrief.Parts, "述职人（签字）＿＿＿＿＿＿");
    }

    public void Debriefs()
    {
        var written = Array.FindAll(year.Writing.Debriefs, static it =>
            it.Parts?.Any(static part => part.Text.Length > 0) != false
        );
        Array.ForEach(written, Debrief);
        if (written is [])
        {
            word.Text(WordStyle.Note, Unrecorded);
        }
    }

    public void Plan() => Plan(year.Year, year.Writing.Plan, year.Plan);

    public void NextPlan() => Plan(year.Year + 1, year.Writing.NextPlan, year.NextPlan);

    public void Talks()
    {
        word.TableOr(
            year.Talks is null ? Closed : Unrecorded,
            [new("序号", 10), new("日期", 24), new("谈话人", 33), new("谈话对象", 33)],
            [
                .. (year.Talks?.Talks ?? []).Select(
                    (it, at) =>
                        new[]
                        {
                            $"{at + 1}",
                            it.Day.InFigures(),
                            NameOf(it.Officer, it.OfficerName),
                            NameOf(it.Member, it.MemberName),
                        }
                ),
            ]
        );
        if (year.Talks is { Talks.Length: > 0, Lacking: var lacking })
        {
            var names =
                lacking.Length == 0
                    ? ""
                    : $"未记录谈话的党员：{string.Join('、', lacking.Select(it => NameOf(it.Member, it.Name)))}。";
            word.Text(WordStyle.Note, $"{names}谈话内容只有谈话双方可见，不收入手册。");
        }
    }

    public void Reviews()
    {
        var lines = Array.FindAll(year.Reviews ?? [], static it => it.At is not null);
        word.TableOr(
            year.Reviews is null ? Closed : Unrecorded,
            [new("序号", 10), new("姓名", 50), new("提交日期", 40)],
            [
                .. lines.Select(
                    (it, nth) =>
                        new[] { $"{nth + 1}", NameOf(it.Member, it.Name), calendar.DateOf(it.At!.Value).InFigures() }
                ),
            ]
        );
        if (lines.Length > 0)
        {
            word.Text(
                WordStyle.Note,
                "只登记在系统中提交的材料，不含纸质材料；日期为最后一次提交。材料由本支部书记、副书记和组织委员审阅，不收入手册。"
            );
        }
    }

    public void Rectifications() =>
        word.TableOr(
            year.Rectifications is null ? Closed : Unrecorded,
            [
                new("序号", 6),
                new("问题", 22, IsText: true),
                new("整改措施", 24, IsText: true),
                new("负责人", 11),
                new("期限", 17),
                new("整改情况", 20, IsText: true),
            ],
            [
                .. (year.Rectifications ?? []).Select(
                    (it, at) =>
                        new[]
                        {
                            $"{at + 1}",
                            it.Problem,
                            it.Measure,
                            NameOf(it.Member, it.Name)
                                + (it is { HasLeft: true, DoneOn: null } ? "（已不在本支部）" : ""),
                            it.Due.InFigures(),
                            it.DoneOn is { } day ? $"{day.InFigures()}完成：{it.Result}"
                            : it.Due < calendar.DateOf(book.AsOf) ? "已到期，结果未记录"
                            : "未到期",
                        }
                ),
            ]
        );

    private string NameOf(string member, string name) => PeopleChapters.NameOf(book, member, name);

    private void Plan(int of, string text, YearPlan plan)
    {
        // A meeting that was called in January to close the year was no part of its plan.
        var meetings = Array.FindAll(plan.Meetings, it => it.InYearPlan || calendar.DateOf(it.At).Year == of);
        if (text.Length > 0)
        {
            word.Text(WordStyle.BodyText, text);
        }

        if (text.Length == 0 || meetings.Length > 0)
        {
            word.TableOr(
                Unrecorded,
                [new("序号", 8), new("计划日期", 20), new("类型", 17), new("主题", 35, IsText: true), new("召集", 20)],
                [
                    .. meetings.Select(
                        (it, at) =>
                            new[]
                            {
                                $"{at + 1}",
                                calendar.DateOf(it.At).InFigures(),
                                it.Kind.Word(),
                                it.Topic,
                                it.Host == book.Branch.Name ? "支部" : it.Host,
                            }
                    ),
                ]
            );
        }

        if (!plan.HolidaysKnown && meetings.Any(it => it.At > book.AsOf))
        {
            word.Text(WordStyle.Note, $"系统中还没有{of}年的放假调休安排，日期可能需要调整。");
        }
    }

    private void Report(DebriefWords[] parts, string signer)
    {
        word.Text(WordStyle.Heading3, "（一）支部全年情况");
        Array.ForEach(year.Facts, it => word.Text(WordStyle.BodyText, it.Zh));
        word.Text(WordStyle.Note, $"以上数字取自系统中的记录，截至{WordText.Date(calendar.DateOf(book.AsOf))}。");
        foreach (var (part, text) in parts)
        {
            word.Text(WordStyle.Heading3, HeadingOf(part));
            word.Text(WordStyle.BodyText, text.Length > 0 ? text : Unrecorded);
        }

        if (parts.Any(static it => it.Text.Length > 0))
        {
            word.Text(WordStyle.Signature, $"\n{signer}\n　　年　　月　　日");
        }
    }

    private static string HeadingOf(DebriefPart part) =>
        part switch
        {
            DebriefPart.Work => "（二）主要做法",
            DebriefPart.Problems => "（三）存在的问题",
            _ => "（四）下一步打算",
        };
}
