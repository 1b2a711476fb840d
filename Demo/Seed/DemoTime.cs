using Grains.Core;

namespace Demo.Seed;

/// <summary>A clock that is some days behind: what the demo does by it has been done then.</summary>
internal sealed class DemoTime : TimeProvider
{
    private readonly TimeSpan _behind;

    private DemoTime(TimeSpan behind) => _behind = behind;

    public static DemoTime Ago(double days) => new(TimeSpan.FromDays(days));

    /// <summary>A service whose commands happen so many days ago.</summary>
    public static T Service<T>(IServiceProvider services, double days) =>
        ActivatorUtilities.CreateInstance<T>(
            services,
            ActivatorUtilities.CreateInstance<CommandRunner>(services, Ago(days))
        );

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UtcNow - _behind;
}
