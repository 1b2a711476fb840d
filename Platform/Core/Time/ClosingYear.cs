namespace Platform.Core;

/// <summary>A branch closes its year in the first quarter of the next one.</summary>
public static class ClosingYear
{
    /// <summary>The year to offer first: last year until the end of March, and then this one.</summary>
    public static int On(DateOnly day) => day <= LastDay(day.Year - 1) ? day.Year - 1 : day.Year;

    public static DateOnly LastDay(int year) => new(year + 1, 3, 31);
}
