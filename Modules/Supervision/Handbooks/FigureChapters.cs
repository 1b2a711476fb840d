using System.Globalization;
using Modules.Elections;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>The last chapters of a handbook. People stand in the order of the roster, never of a figure.</summary>
internal sealed class FigureChapters(WordWriter word, Handbook book)
{
    public void Write()
    {
        word.Chapter("出勤情况", onNewPage: true);
        Attendance();
        if (book.Hours is { } years)
        {
            word.Chapter("学习时数", onNewPage: false);
            StudyHours(years);
            if (book.SeenFrom is not null && years.Length > 0)
            {
                word.Text(WordStyle.Note, "启用系统前的学时只含已补录的部分，其他学习未记录。");
            }
        }

        word.Chapter("发展党员", onNewPage: false);
        Development();
        if (book.Evaluations is { } evaluations)
        {
            word.Chapter("民主评议", onNewPage: false);
            Evaluations(evaluations);
        }

        if (book.HasDues)
        {
            word.Chapter("党费收缴", onNewPage: false);
            Dues();
            PaidUntil();
        }

        word.Chapter("任务完成情况", onNewPage: false);
        Duties();
        word.Text(WordStyle.Note, "“书记述职”指在会上述职，以会议记录为准；“党费收缴”只统计在系统中逐月登记的月份。");
    }

    // The branch's page names the hours only of those who are below their target.
    private static string Get(YearHours year, bool isUnseen) =>
        year.Target is not { } target ? "不设目标"
        : year.Hours >= target ? "已达到"
        : isUnseen && year.Hours == 0 ? "未记录"
        : year.Hours.ToString("0.#", CultureInfo.InvariantCulture);

    private string NameOf(string member, string name) => PeopleChapters.NameOf(book, member, name);

    private void Attendance()
    {
        string[][] rows =
        [
            .. book
                .Everybody.Where(it => book.Attendance.ContainsKey(it.Member))
                .Select(it => (Name: NameOf(it.Member, it.Name), Marks: book.Attendance[it.Member]))
                .Select(
                    static (it, at) =>
                        new[]
                        {
                            $"{at + 1}",
                            it.Name + (it.Marks.Disputed > 0 ? "（有异议）" : ""),
                            $"{it.Marks.Expected}",
                            $"{it.Marks.Present}",
                            $"{it.Marks.Excused}",
                            $"{it.Marks.Absent}",
                            $"{it.Marks.CaughtUp}",
                        }
                ),
        ];
        word.TableOr(
            "这段时间没有出勤记录。",
            [
                new("序号", 8),
                new("姓名", 30),
                new("应到", 11),
                new("实到", 11),
                new("请假", 11),
                new("缺席", 11),
                new("其中补学", 18),
            ],
            rows
        );
        if (book.Meetings.Count(static it => it.Record?.CountsOnly == true) is > 0 and var counted)
        {
            word.Text(WordStyle.Note, $"另有{counted}次会议只记了人数，未记录到的人不计入。");
        }
    }

    private void StudyHours((int Year, Dictionary<string, YearHours> People)[] years)
    {
        string[][] rows =
        [
            .. years.SelectMany(year =>
                book.Roster.Where(it => year.People.ContainsKey(it.Member))
                    .Select(it =>
                        new[]
                        {
                            $"{year.Year}",
                            NameOf(it.Member, it.Name),
                            $"{year.People[it.Member].Target}",
                            Get(year.People[it.Member], book.SeenFrom?.Year >= year.Year),
                        }
                    )
            ),
        ];
        word.TableOr(
            "各人的学时由本支部掌握，只列入本支部委员下载的手册。",
            [new("年度", 15), new("姓名", 35), new("全年目标", 25), new("全年学时", 25)],
            rows
        );
    }

    private void Development() =>
        word.TableOr(
            book.Changes.Any(static it => it.What == "入党")
                ? "这段时间入党的同志见“党员变动”，其发展过程未记录。"
                : "这段时间没有发展党员的记录。",
            [new("日期", 20), new("姓名", 25), new("环节", 55, IsText: true)],
            [
                .. book
                    .Ledgers.SelectMany(static it => it.Development)
                    .Select(it => new[] { it.Day.InFigures(), NameOf(it.Member, it.Name), LedgerWords.Get(it.Step) }),
            ]
        );

    private void Evaluations(EvaluationView[] evaluations)
    {
        if (evaluations.Length == 0)
        {
            word.Text(
                WordStyle.Note,
                book.LacksGrades ? "已评议。下载人无权查看，未收入。" : "这段时间没有民主评议的记录。"
            );
        }

        foreach (var it in evaluations)
        {
            if (it.Evaluation.Stage < EvaluationStage.Review)
            {
                word.Text(WordStyle.Note, $"{it.Evaluation.Year}年度民主评议正在进行。");
                continue;
            }

            EvaluationSummary.Write(word, it);
        }
    }

    private void Duties() =>
        word.TableOr(
            "这段时间没有到期的任务。",
            [new("任务", 22), new("已完成", 11), new("应完成", 11), new("其余各期", 56, IsText: true)],
            [
                .. book
                    .Ledgers.SelectMany(static it => it.Duties)
                    .GroupBy(static it => it.Zh)
                    .Select(duty =>
                        new[]
                        {
                            duty.Key,
                            $"{duty.Count(static it => it.State == DutyState.Done)}",
                            duty.Count(static it => it.State != DutyState.Unmeasured) is > 0 and var owed
                                ? $"{owed}"
                                : "—",
                            NotDone(duty),
                        }
                    ),
            ]
        );

    private string PeriodOf(LedgerDuty duty)
    {
        var period = Period.Parse(duty.Period)!.Value;
        var year = book.Ledgers.Length > 1 ? $"{period.First.Year}年" : "";
        var name = period.Cycle switch
        {
            Cycle.Month => $"{year}{period.First.Month}月",
            Cycle.Quarter => $"{year}第{period.Last.Month / 3}季度",
            Cycle.HalfYear => year + (period.First.Month == 1 ? "上半年" : "下半年"),
            _ => period.Id,
        };
        return duty.Have > 0 ? $"{name}（已有{duty.Have}/{duty.Needs}）" : name;
    }

    private string NotDone(IEnumerable<LedgerDuty> periods) =>
        string.Join(
            '；',
            periods
                .Where(static it => it.State != DutyState.Done)
                .GroupBy(static it => LedgerWords.Get(it), PeriodOf)
                .Select(static alike => $"{alike.Key}：{string.Join('、', alike)}")
        );

    private void Dues()
    {
        var isKnown = book.PaidUntil is { Count: > 0 } || book.Years.Any(static it => it.PaidUp > 0);
        if (isKnown && book.Ledgers.All(static it => it.Dues is []))
        {
            word.Text(WordStyle.Note, "这段时间的党费未在系统中逐月登记，财务只登记了各人已交至的月份。");
            return;
        }

        MonthlyDues();
        word.Text(
            WordStyle.Note,
            "逾期人数只计已过交纳期限的。为了不泄露个人交纳数，“约”表示金额分批计入并取整，“—”表示没有可列出的金额；准确数额见财务的党费收缴登记表。"
        );
    }

    private void MonthlyDues() =>
        word.TableOr(
            "系统里没有这段时间的党费记录。",
            [new("月份", 20), new("应交人数", 18), new("已交人数", 18), new("逾期人数", 18), new("金额（元）", 26)],
            [
                .. book
                    .Ledgers.SelectMany(static it => it.Dues)
                    .Select(static it =>
                        new[]
                        {
                            it.Month,
                            $"{it.Members}",
                            $"{it.Paid}",
                            $"{it.Members - it.Settled}",
                            it.Fen is { } fen
                                ? (it.Rounded ? "约" : "") + (fen / 100m).ToString("F2", CultureInfo.InvariantCulture)
                                : "—",
                        }
                    ),
            ]
        );

    private void PaidUntil()
    {
        var payers = book.PaidUntil is { Count: > 0 }
            ? book
                .Roster.Where(static it =>
                    Rights.IsPartyMember(it.Category) && it.Relation is Relation.Registered or Relation.ActivityCard
                )
                .ToList()
            : [];
        word.TableOr(
            book.PaidUntil is null ? "各人的党费交至月份，下载人无权查看，未收入。" : "各人的党费交至月份未记录。",
            [new("序号", 10), new("姓名", 45), new("已交至", 45)],
            [
                .. payers.Select(
                    (it, at) =>
                        new[]
                        {
                            $"{at + 1}",
                            NameOf(it.Member, it.Name),
                            book.PaidUntil!.GetValueOrDefault(it.Member) is { } paid
                                ? $"{paid.Month.Year}年{paid.Month.Month}月" + (paid.IsOwnEntry ? "（本人登记）" : "")
                                : "未记录",
                        }
                ),
            ]
        );
        if (payers.Count > 0)
        {
            word.Text(
                WordStyle.Note,
                "“已交至”是连续结清到的月份，含财务登记的启用系统前已交的月份；只计到手册期末，不含下载当月。"
            );
        }
    }
}
