using System.Globalization;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>How long a period is. The values are months; the names are stored and go over the wire.</summary>
public enum Cycle
{
    Month = 1,
    Quarter = 3,
    HalfYear = 6,
    Year = 12,
}

/// <summary>A month, quarter, half-year or year of the hub's calendar.</summary>
public readonly partial record struct Period
{
    private Period(Cycle cycle, DateOnly first) => (Cycle, First) = (cycle, first);

    public Cycle Cycle { get; }

    public DateOnly First { get; }

    public DateOnly Last => Next.First.AddDays(-1);

    public Period Next => new(Cycle, First.AddMonths((int)Cycle));

    public Period Previous => new(Cycle, First.AddMonths(-(int)Cycle));

    /// <summary>As it is stored and sent: 2026-11, 2026-Q4, 2026-H2 or 2026.</summary>
    public string Id =>
        Cycle switch
        {
            Cycle.Month => string.Create(CultureInfo.InvariantCulture, $"{First:yyyy-MM}"),
            Cycle.Quarter => $"{First.Year}-Q{(First.Month + 2) / 3}",
            Cycle.HalfYear => $"{First.Year}-H{(First.Month + 5) / 6}",
            _ => $"{First.Year}",
        };

    public static Period From(Cycle cycle, DateOnly day) =>
        new(cycle, new DateOnly(day.Year, day.Month - ((day.Month - 1) % (int)cycle), 1));

    /// <summary>Null where the text is no <see cref="Id"/>.</summary>
    public static Period? Parse(string? id)
    {
        if (Form().Match(id ?? "") is not { Success: true } match)
        {
            return null;
        }

        var cycle =
            match.Groups["month"].Success ? Cycle.Month
            : match.Groups["quarter"].Success ? Cycle.Quarter
            : match.Groups["half"].Success ? Cycle.HalfYear
            : Cycle.Year;
        var number = cycle == Cycle.Year ? 1 : int.Parse(id.AsSpan(5).TrimStart("QH"), CultureInfo.InvariantCulture);
        return new Period(
            cycle,
            new DateOnly(int.Parse(id.AsSpan(0, 4), CultureInfo.InvariantCulture), ((number - 1) * (int)cycle) + 1, 1)
        );
    }

    public bool Holds(DateOnly day) => day >= First && day <= Last;

    /// <summary>The period that followed this one is over too.</summary>
    public bool IsLongPast(DateOnly today) => Next.Last < today;

    /// <summary>This period and the ones before it, the latest first and without an end.</summary>
    public IEnumerable<Period> AndBefore() => Enumerable.InfiniteSequence(0, -(int)Cycle).Select(Shifted);

    /// <summary>The periods of a cycle that end within this one.</summary>
    public IEnumerable<Period> Parts(Cycle cycle)
    {
        for (var part = From(cycle, First); part.Last <= Last; part = part.Next)
        {
            yield return part;
        }
    }

    public DateTimeOffset Begins(HubCalendar calendar) => calendar.At(First, TimeOnly.MinValue);

    /// <summary>24:00 of the last day, which already belongs to the next period.</summary>
    public DateTimeOffset Ends(HubCalendar calendar) => Next.Begins(calendar);

    public override string ToString() => Id;

    private Period Shifted(int months) => new(Cycle, First.AddMonths(months));

    [GeneratedRegex(@"^2[0-9]{3}(-((?<month>0[1-9]|1[0-2])|Q(?<quarter>[1-4])|H(?<half>[12])))?\z")]
    private static partial Regex Form();
}
