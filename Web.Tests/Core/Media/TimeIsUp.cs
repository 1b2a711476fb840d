namespace Web.Tests.Core;

/// <summary>A clock on which every timer fires as soon as it is set.</summary>
internal sealed class TimeIsUp : TimeProvider
{
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        callback(state);
        return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
    }
}
