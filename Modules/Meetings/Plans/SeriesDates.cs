using System.Text.RegularExpressions;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A later meeting of a series.</summary>
/// <param name="MovedFrom">The day off on which it would have fallen.</param>
/// <param name="OnHoliday">It falls on a holiday all the same, or in the week of one whose days are not known.</param>
public sealed record SeriesDate(DateTimeOffset OpensAt, string Topic, DateOnly? MovedFrom, bool OnHoliday);

/// <param name="UnknownYears">The years among them whose holidays nobody has entered.</param>
public sealed record SeriesPreview(SeriesDate[] Meetings, int[] UnknownYears);

/// <summary>Works out the days and topics of the meetings that follow the first of a series.</summary>
public sealed class SeriesDates(WorkingDays days, HubCalendar calendar) : IFeature
{
    private const int HalfWeek = 3;

    private static readonly string[] Numerals =
    [
        "一",
        "二",
        "三",
        "四",
        "五",
        "六",
        "七",
        "八",
        "九",
        "十",
        "十一",
        "十二",
    ];

    public static Refusal? Check(RepeatMeeting request)
    {
        if (request.Times is < 2 or > PlanRules.MaxOccurrences || !Enum.IsDefined(request.Every))
        {
            return PlanRefusals.Times;
        }

        if (request.On is { } rule && (!rule.IsValid || request.Every != Recurrence.Monthly))
        {
            return PlanRefusals.Weekday;
        }

        return
            request.Topics is { Length: > 0 } topics
            && (
                topics.Length != request.Times - 1
                || topics.Any(static it => PlainText.Line(it, RoomLimits.TopicCodePoints) is null)
            )
            ? PlanRefusals.Topics
            : null;
    }

    public SeriesPreview After(GatheringInfo first, RepeatMeeting request)
    {
        SeriesDate[] meetings = [.. Enumerable.Range(1, request.Times - 1).Select(nth => Nth(first, request, nth))];
        return new SeriesPreview(
            meetings,
            [.. meetings.Select(it => calendar.DateOf(it.OpensAt).Year).Intersect(days.ProvisionalYears)]
        );
    }

    /// <summary>
    /// 1月主题党日 becomes 2月主题党日. A topic that doesn't begin with the first meeting's own month, such as 学习1月全会精神, stays.
    /// </summary>
    internal static string TopicOn(DateOnly day, string topic, DateOnly first)
    {
        var renamed = NamedMonth.Replace(topic, named =>
        {
            var (year, month) = (named.Groups["year"].Value, named.Groups["month"].Value.TrimStart('0'));
            var isNumeral = month == Numerals[first.Month - 1];
            if ((!isNumeral && month != $"{first.Month}") || (year.Length > 0 && year != $"{first.Year}"))
            {
                return named.Value;
            }

            return (year.Length > 0 ? $"{day.Year}年" : "")
                + (isNumeral ? $"{Numerals[day.Month - 1]}月" : $"{day.Month}月");
        });
        return PlainText.Line(renamed, RoomLimits.TopicCodePoints) ?? topic;
    }

    private SeriesDate Nth(GatheringInfo first, RepeatMeeting request, int nth)
    {
        var at = PlanRules.Occurrence(first.OpensAt, request.Every, nth, calendar);
        var month = Period.From(Cycle.Month, calendar.DateOf(at));
        var wanted = request.On?.In(month) ?? calendar.DateOf(at);
        var isWeekly = request.Every == Recurrence.Weekly;
        // A weekend that was chosen by its weekday is meant.
        var isOff = days.MayBeHoliday(wanted) || (!isWeekly && request.On is null && !days.IsWorking(wanted));
        var (from, to) = isWeekly ? (wanted.AddDays(-HalfWeek), wanted.AddDays(HalfWeek)) : (month.First, month.Last);
        var day = request.WorkingDays && isOff ? days.WorkingDayNear(wanted, from, to) ?? wanted : wanted;
        return new SeriesDate(
            at.AddDays(day.DayNumber - calendar.DateOf(at).DayNumber),
            request.Topics is { Length: > 0 } topics
                ? PlainText.Clean(topics[nth - 1])
                : TopicOn(day, first.Topic, calendar.DateOf(first.OpensAt)),
            day == wanted ? null : wanted,
            days.MayBeHoliday(day)
        );
    }

    /// <summary>Not the month of a date such as 7月1日, of a range such as 1月至3月, or of 十月革命.</summary>
    private static Regex NamedMonth =>
        field ??= Regexes.Compile(
            "^((?<year>[0-9]{4}) ?年 ?)?(?<month>[0-9]+|[一二三四五六七八九十]+) ?月(?! ?[0-9一二三四五六七八九十]+ ?[日号]|革命|一|份? ?[-—~～至到、和] ?[0-9一二三四五六七八九十]+ ?月)"
        );
}
