using Platform.Core;

namespace Demo.Seed;

/// <summary>A clock that is some days behind: what the demo does by it has been done then.</summary>
internal sealed class DemoTime(TimeProvider clock, TimeSpan behind) : TimeProvider
{
    public static DemoTime Ago(TimeProvider clock, double days) => new(clock, TimeSpan.FromDays(days));

    public static DemoTime Ago(IServiceProvider services, double days) =>
        Ago(services.GetRequiredService<TimeProvider>(), days);

    public static DateOnly Today(IServiceProvider services) =>
        HubCalendar.Usual.DateOf(services.GetRequiredService<TimeProvider>().GetUtcNow());

    /// <summary>A service whose commands happen so many days ago.</summary>
    public static T Service<T>(IServiceProvider services, double days) =>
        ActivatorUtilities.CreateInstance<T>(
            services,
            ActivatorUtilities.CreateInstance<CommandRunner>(services, Ago(services, days))
        );

    public override DateTimeOffset GetUtcNow() => clock.GetUtcNow() - behind;
}
