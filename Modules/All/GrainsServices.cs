using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Modules.Registry;
using Modules.Study;

namespace Modules;

/// <summary>Wires every feature, and what they need beside storage: clock, calendar, settings.</summary>
public static class GrainsServices
{
    public static IServiceCollection AddHubGrains(this IServiceCollection services)
    {
        services.TryAddSingleton(ProcessClock.Current);
        services.AddFeatures(
            Features
                .Implementing<IFeature>(HubModules.Types)
                .Where(static it => !it.IsAssignableTo(typeof(IWebFeature)))
        );
        services.TryAddSingleton<HubCalendar>();
        services.TryAddSingleton(static provider =>
        {
            var days = provider.GetRequiredService<IOptions<CalendarOptions>>().Value;
            return OfficialCalendar.With(
                provider.GetRequiredService<HubCalendar>(),
                [.. days.Holidays],
                [.. days.WorkedWeekends]
            );
        });
        services.AddKeyedSingleton<Orleans.Storage.IGrainStorage, ReadingStorage>(ReadingStorage.Name);
        services.TryAddSingleton<IFilingPort, FilingInbox>();
        services.AddSections(HubModules.Types);
        services.TryAddSingleton<ServerSettings>();
        return services;
    }
}
