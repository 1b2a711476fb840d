namespace Platform.Core;

/// <summary>
/// The one year for which a yearly meeting, an evaluation or a talk counts: that of its date, or the year before if it
/// names that one.
/// </summary>
public static class CountedYear
{
    /// <summary>The named year if it is the one before the day's; otherwise null.</summary>
    public static int? IfEarlier(int? forYear, DateOnly day) => forYear == day.Year - 1 ? forYear : null;

    /// <summary>The day that decides its period: its own, or the last day of the earlier year.</summary>
    public static DateOnly Day(int? forYear, DateOnly day) =>
        IfEarlier(forYear, day) is { } year ? new DateOnly(year, 12, 31) : day;

    public static Refusal? Check(int? forYear, DateOnly day) =>
        forYear is null || forYear == Day(forYear, day).Year
            ? null
            : CountedYearRefusals.Impossible.And(
                $"请选 {day.Year - 1} 或 {day.Year} 年度。",
                $"Choose {day.Year - 1} or {day.Year}."
            );

    /// <summary>A condition: what took place at this moment counts for the year.</summary>
    public static Sql Is(Period year, Sql at, Sql forYear, HubCalendar calendar) =>
        $"""
            ({at} >= {year.Begins(calendar)} and {at} < {year.Next.Ends(calendar)}
                and (({at} < {year.Ends(calendar)} and coalesce({forYear}, 0) <> {year.First.Year - 1})
                    or ({at} >= {year.Ends(calendar)} and {forYear} = {year.First.Year})))
            """;
}

public static class CountedYearRefusals
{
    public static readonly Refusal Impossible = new(
        "year.impossible",
        "所属年度只能是日期所在的那一年或上一年。",
        "It can only count for the year of its date or the year before.",
        400
    );

    public static readonly Refusal NotYearly = new(
        "year.not-yearly",
        "只有组织生活会、民主生活会，以及主题或议程里有述职、民主评议的大会可以计入上一年度。",
        "Only a life meeting, or a general meeting with 述职 or 民主评议 in its topic or agenda, can count for the year before.",
        400
    );
}
