using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Statistics;

namespace Testing;

/// <summary>
/// Orleans measures the machine to choose among silos, and forces a garbage collection for that at each start. A test's
/// single silo has nothing to choose.
/// </summary>
public static class UnmeasuredMachine
{
    public static void AddUnmeasuredMachine(this IServiceCollection services) =>
        services.Replace(ServiceDescriptor.Singleton<IEnvironmentStatisticsProvider>(new NoStatistics()));

    private sealed class NoStatistics : IEnvironmentStatisticsProvider
    {
        public EnvironmentStatistics GetEnvironmentStatistics() => default;
    }
}
