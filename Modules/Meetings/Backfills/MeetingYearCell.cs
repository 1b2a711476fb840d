using System.Globalization;
using System.Text.RegularExpressions;

namespace Modules.Meetings;

/// <summary>Reads which year the meeting of one line is for. The preview lists every year that is not plain from the date.</summary>
internal sealed class MeetingYearCell(TableRecord line, TableReading reading, DateOnly day, string topic)
{
    public int? Read(bool isYearly)
    {
        var cell = line.Plain(MeetingColumns.ForYear);
        var (inColumn, inTopic) = (YearIn(cell), YearIn(topic));
        if (!isYearly)
        {
            if (inColumn is not null && inColumn != day.Year)
            {
                Note(
                    "year-ignored",
                    "{n} 次会议不是年度性的会议，不看“年度”一列，按日期计算",
                    "Meetings that are not yearly ones count by their date, whatever the column 年度 says: {n}"
                );
            }

            return null;
        }

        if (cell.Length > 0 && (inColumn is null || CountedYear.Check(inColumn, day) is not null))
        {
            var problem = new TableProblem(
                line.Line,
                "for-year",
                $"年度请写 {day.Year - 1} 或 {day.Year}",
                $"write {day.Year - 1} or {day.Year} as the year that it is for"
            );
            reading.Problems.Add(problem.In(MeetingColumns.ForYear));
            return null;
        }

        var proposed = CountedYear.IfEarlier(inTopic, day);
        var year = inColumn ?? proposed;
        var isEarly = ClosingYear.On(day) < day.Year;
        if (proposed is not null && year != proposed)
        {
            Doubt(
                $"主题写着 {proposed} 年度，“年度”一列却是 {year}；勾选后计入 {year} 年度",
                $"the topic says {proposed} but the column 年度 says {year}; if ticked, it counts for {year}"
            );
        }
        else if (isEarly && (inColumn ?? inTopic) == day.Year && MeetingTimes.LacksYear(line))
        {
            Doubt(
                $"日期没有写年份，{day.Year} 年度的这次会也可能是 {day.Year + 1} 年初开的；勾选后按 {day.Year} 年录入",
                $"the date has no year, and a meeting for {day.Year} may have been held early in {day.Year + 1}; if ticked, it is dated {day.Year}"
            );
        }
        else if (year < day.Year && inColumn is null)
        {
            Note(
                "year-proposed",
                $"{{n}} 次会议按主题计入 {year} 年度；如果不对，请加一列“年度”写明",
                $"Meetings that count for {year} because their topic says so (add a column 年度 to change that): {{n}}"
            );
        }
        else if (year < day.Year)
        {
            Note(
                "year-named",
                $"{{n}} 次会议按“年度”一列计入 {year} 年度",
                $"Meetings that count for {year}, as the column 年度 says: {{n}}"
            );
        }
        else if (year is null && isEarly)
        {
            Note(
                "year-of-date",
                $"{{n}} 次年初的会议按日期计入 {day.Year} 年度；如果是上一年度的，请加一列“年度”写明",
                $"Yearly meetings early in {day.Year} that count for {day.Year} (add a column 年度 if they are for the year before): {{n}}"
            );
        }

        return year;
    }

    private static int? YearIn(string text) =>
        Year.Match(TableText.Digits(TableText.Tidy(text))) is { Success: true } found
            ? int.Parse(found.Value, CultureInfo.InvariantCulture)
            : null;

    private void Note(string kind, string zh, string en) => reading.Note(kind, zh, en, $"{day:yyyy-MM-dd} {topic}");

    private void Doubt(string zh, string en) => reading.Doubt(line, new DoubtCause("for-year", zh, en));

    private static Regex Year => field ??= Regexes.Compile("(?<![0-9])20[0-9]{2}(?= ?年|$)");
}
