namespace Modules.Dues;

/// <summary>The months that a table of dues is about: 2026年9月, 2026年7-9月, 第三季度, 2026年度, or a sheet named 8月.</summary>
internal readonly record struct BasePeriod(DateOnly First, int Months)
{
    /// <summary>By any title line and the sheet's name; null where they name none.</summary>
    /// <param name="isOneOfMany">Sheets are copied with their title, so then the name counts first.</param>
    /// <param name="ownYear">That of one line, which counts before the titles'.</param>
    public static BasePeriod? From(TableSheet sheet, bool isOneOfMany, DateOnly today, int? ownYear = null)
    {
        var lines = Lines(sheet, isOneOfMany);
        var year = ownYear ?? YearIn(lines);
        return lines
            .Select(it => Parts(it, year, today).Cast<BasePeriod?>().FirstOrDefault())
            .Where(static it => it is not null)
            .MinBy(static it => it!.Value.Months)
            ?? (year is { } whole ? new BasePeriod(new DateOnly(whole, 1, 1), NamedMonths.YearMonths) : null);
    }

    /// <summary>Of a cell that is no date but names months, such as 7-9月.</summary>
    public static BasePeriod? In(string cell, TableSheet sheet, DateOnly today, int? ownYear = null) =>
        cell.AsSpan().ContainsAny('月', '季') && TableDate.Read(cell) is not { IsInOneMonth: true }
            ? Parts(cell, ownYear ?? YearIn(Lines(sheet, isOneOfMany: false)), today)
                .Cast<BasePeriod?>()
                .FirstOrDefault()
            : null;

    /// <summary>The words for a second period in the titles, with which the bases could begin just as well; null if there is none.</summary>
    public string? RivalIn(TableSheet sheet, DateOnly today)
    {
        var (first, last, year) = (First, First.AddMonths(Months - 1), YearIn(sheet.Titles));
        string[] titles = [.. sheet.Titles.Where(static it => !it.Contains('〔'))];
        var months =
            from title in titles
            from named in NamedMonths.In(title)
            let other = From(named, year, today)
            where !named.IsEnd && (first < other.First || first >= other.First.AddMonths(other.Months))
            select named.Words;
        // 2026年党费基数（按2025年工资核定） begins in the later year.
        var years = titles.SelectMany(NamedMonths.YearsIn).Where(it => it > last.Year);
        return months.Concat(years.Select(static it => $"{it}年")).FirstOrDefault();
    }

    private static List<string> Lines(TableSheet sheet, bool isOneOfMany) =>
        [.. isOneOfMany ? sheet.Titles.Prepend(sheet.Name) : sheet.Titles.Append(sheet.Name)];

    private static int? YearIn(IEnumerable<string> lines) =>
        lines.Select(NamedMonths.YearIn).FirstOrDefault(static it => it is not null);

    private static IEnumerable<BasePeriod> Parts(string line, int? yearElsewhere, DateOnly today) =>
        NamedMonths.In(line).Select(it => From(it, NamedMonths.YearIn(line) ?? yearElsewhere, today));

    // Without a year it is the latest such month, up to the next one.
    private static BasePeriod From(NamedMonths named, int? yearElsewhere, DateOnly today)
    {
        var next = today.AddMonths(1);
        var year = named.Year ?? yearElsewhere ?? (named.First <= next.Month ? next.Year : next.Year - 1);
        return new BasePeriod(new DateOnly(year, named.First, 1), named.Count);
    }
}
