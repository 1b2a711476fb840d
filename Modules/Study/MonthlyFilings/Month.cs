using System.Globalization;

namespace Modules.Study;

/// <summary>
/// What is counted of a Party member in a month, in the order in which it is shown. Never minutes, titles, quiz results or
/// points. What the hub has no facts of yet is not in here, and so in no filing. The names are stored; never rename one.
/// </summary>
internal enum MonthFigure
{
    /// <summary>Days with a visit.</summary>
    Days,

    /// <summary>Columns of the week that were opened, each of the seven once a day.</summary>
    Columns,

    /// <summary>Items that were open for at least 5 s, each once a day.</summary>
    Items,

    /// <summary>心得 that stand.</summary>
    Reflections,

    /// <summary>Own articles that were published.</summary>
    Articles,

    /// <summary>Lessons that the member recorded and that were not withdrawn.</summary>
    Lessons,
    Suggestions,

    /// <summary>Gatherings in which the member spoke.</summary>
    Spoke,

    /// <summary>Sessions at which the member was expected.</summary>
    Expected,

    /// <summary>Of those, the ones to which they came.</summary>
    Attended,
}

/// <summary>A tenant's policy on what is filed of a month.</summary>
[Section("Month", Applies.AtOnce)]
internal sealed class MonthOptions
{
    /// <summary>True: filings hold sums only. Default: a line for each person, as the source asks.</summary>
    public bool SumsOnly { get; set; }
}

/// <summary>A month of the hub's calendar. It is written yyyy-MM.</summary>
public readonly record struct Month(DateOnly First)
{
    /// <summary>
    /// Months back for which members see their figures and can dispute them. What they are counted from is kept longer.
    /// </summary>
    public const int Back = 6;
    private const string Format = "yyyy-MM";

    public DateOnly Last => First.AddMonths(1).AddDays(-1);

    public static Month From(DateOnly day) => new(new DateOnly(day.Year, day.Month, 1));

    public static Month? Parse(string? text) =>
        DateOnly.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var first)
            ? new Month(first)
            : null;

    public Month Add(int months) => new(First.AddMonths(months));

    /// <summary>00:00 on the 2nd of the month that follows: on the 1st everybody sees what will be filed.</summary>
    public DateTimeOffset FreezesAt(HubCalendar calendar) =>
        calendar.At(First.AddMonths(1).AddDays(1), TimeOnly.MinValue);

    /// <summary>As it is stored.</summary>
    public string Text => First.ToString(Format, CultureInfo.InvariantCulture);

    public override string ToString() => Text;
}

/// <summary>One of a member's figures. <paramref name="Count"/> is absent where it was filed as disputed.</summary>
internal sealed record MonthCount(MonthFigure Figure, long? Count);

/// <summary>From which day to which the member took part in an organisation.</summary>
internal sealed record MonthPeriod(DateOnly Since, DateOnly Until, string Node);

/// <summary>What a later filing adds to this month.</summary>
/// <param name="Month">Of that filing.</param>
internal sealed record MonthAddition(string Month, MonthCount[] Figures);

/// <summary>A member's line of a month: what was filed about them, or what will be as things stand.</summary>
/// <param name="FreezesAt">When it is filed.</param>
/// <param name="Filed">It is frozen.</param>
/// <param name="Figures">Empty: nothing is filed about this person. With everything that was added later.</param>
/// <param name="Periods">More than one where the member moved.</param>
internal sealed record MonthLine(
    string Month,
    DateTimeOffset FreezesAt,
    bool Filed,
    MonthCount[] Figures,
    MonthPeriod[] Periods,
    MonthAddition[] Later
);

/// <summary>One event behind a figure, for the member alone.</summary>
/// <param name="Title">Of the item or gathering; absent where the reader has cleared it, and for a visit.</param>
/// <param name="Item">The study item or lesson to open.</param>
/// <param name="Gathering">The gathering to open.</param>
[method: ExplicitConstructor]
internal sealed record MonthEvent(DateOnly Day, StudyColumn? Column, string? Title, string? Item, string? Gathering);
