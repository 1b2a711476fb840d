using System.Reflection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Modules;
using Platform.Storage;

namespace Testing;

/// <summary>
/// The hub's services over a database, without a hub that runs: to fill it before, and to read it after.
/// </summary>
public static class HubServices
{
    public static ServiceProvider Over(
        HubDatabase database,
        TimeProvider? clock = null,
        Action<IServiceCollection>? adjust = null
    )
    {
        var services = new ServiceCollection()
            .AddSingleton(clock ?? TestDate.Clock)
            .AddSingleton(DispatchProxy.Create<IGrainFactory, NoGrains>())
            .AddSingleton<IConfiguration>(new ConfigurationBuilder().Build())
            .AddLogging()
            .AddHubStorage(database)
            .AddHubGrains();
        adjust?.Invoke(services);
        return services.BuildServiceProvider();
    }

    /// <summary>Lets services be made that could call grains; a call fails.</summary>
    public class NoGrains : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) =>
            throw new InvalidOperationException("No silo runs here.");
    }
}
