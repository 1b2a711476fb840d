using Microsoft.Extensions.DependencyInjection;

namespace Web.Tests.Browser;

/// <summary>The demo as the README starts it, with its people meeting, on a clock that a test can move.</summary>
public sealed class MeetingDemoHub : DemoHub
{
    internal IServiceProvider Services { get; private set; } = null!;

    protected override bool IsQuiet => false;

    protected override void Adjust(IServiceCollection services)
    {
        base.Adjust(services);
        services.AddSingleton<TimeProvider>(built =>
        {
            Services = built;
            return Clock;
        });
    }
}
