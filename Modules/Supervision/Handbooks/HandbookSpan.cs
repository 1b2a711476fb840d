namespace Modules.Supervision;

/// <summary>The days that a handbook covers, both included.</summary>
internal readonly record struct HandbookSpan(DateOnly From, DateOnly To)
{
    private const int FirstYear = 2000;
    private const int MaxYears = 5;

    public IEnumerable<Period> Years =>
        Enumerable
            .Range(From.Year, To.Year - From.Year + 1)
            .Select(static year => Period.From(Cycle.Year, new DateOnly(year, 1, 1)));

    public bool IsYear => From is { Month: 1, Day: 1 } && To == From.AddYears(1).AddDays(-1);

    /// <summary>A day that is left out is that of the other one's year, or of the running year. Null for an impossible span.</summary>
    public static HandbookSpan? Create(DateOnly? from, DateOnly? to, DateOnly today)
    {
        var first = from ?? new DateOnly((to ?? today).Year, 1, 1);
        if (first.Year < FirstYear || first > today)
        {
            return null;
        }

        var last = to ?? new DateOnly(first.Year, 12, 31);
        return last >= first && last < first.AddYears(MaxYears) ? new HandbookSpan(first, last) : null;
    }

    public bool Holds(DateOnly day) => day >= From && day <= To;

    /// <summary>What is done later for a year belongs to that year's last day.</summary>
    public bool Holds(DateOnly day, int? forYear) => Holds(CountedYear.Day(forYear, day));

    public bool Covers(int year) => Holds(new DateOnly(year, 1, 1)) && Holds(new DateOnly(year, 12, 31));

    public bool Touches(Period period) => period.Last >= From && period.First <= To;

    public DateTimeOffset Begins(HubCalendar calendar) => calendar.At(From, TimeOnly.MinValue);

    public DateTimeOffset Ends(HubCalendar calendar) => calendar.At(To.AddDays(1), TimeOnly.MinValue);
}
