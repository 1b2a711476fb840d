namespace Platform.Core;

/// <summary>What a limit counts. The names are stored; never rename one.</summary>
public enum LimitUnit
{
    WorkingDays,
    CalendarDays,
    Months,
}

/// <summary>How long something may take. <see cref="WorkingDays.EndOf(DateTimeOffset, Limit)"/> says when that is over.</summary>
public sealed record Limit(int Count, LimitUnit Unit)
{
    public static Limit WorkingDays(int count) => new(count, LimitUnit.WorkingDays);

    public static Limit CalendarDays(int count) => new(count, LimitUnit.CalendarDays);

    public static Limit Months(int count) => new(count, LimitUnit.Months);
}
