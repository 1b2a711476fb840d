namespace Modules.Study;

/// <summary>The member's 学时, year by year.</summary>
internal sealed class HoursData(Hours hours) : IFeature, IComputedData
{
    public string Key => "hours";

    public string Title => "学时";

    public bool IsOpenToUnconfirmed => true;

    public async Task<object?[][]> Rows(string member, CancellationToken cancellation) =>
        [
            ["year", "kind", "title", "at", "hours"],
            .. (await hours.History(member).ToListAsync(cancellation)).SelectMany(static year => Rows(year.Year, year)),
        ];

    private static object?[][] Rows(long number, YearHours year) =>
        [
            .. year
                .Figures.SelectMany(static it => it.Events)
                .OrderBy(static it => it.At)
                .Select(it => new object?[] { number, it.Kind, it.Title, it.At.ToUnixTimeMilliseconds(), it.Hours }),
            .. year
                .Figures.Where(static it => it.Adjustment != 0)
                .Select(it => new object?[] { number, it.Kind, "更正", null, it.Adjustment }),
            [number, "Total", "全年合计", null, year.Hours],
        ];
}
