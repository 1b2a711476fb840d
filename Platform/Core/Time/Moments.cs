namespace Platform.Core;

/// <summary>Moments as clients send them: Unix milliseconds.</summary>
public static class Moments
{
    /// <summary>From 1970 up to the year 9999, which is what a moment can hold.</summary>
    public static bool Is(long milliseconds) => milliseconds is >= 0 and < 253_402_300_800_000;

    public static DateOnly FirstOfMonth(this DateOnly day) => new(day.Year, day.Month, 1);
}
