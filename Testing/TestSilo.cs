using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Configuration;
using Orleans.TestingHost;

namespace Testing;

/// <summary>
/// One silo in this process. Grains and their timers go by the clock that it is given; the silo's own maintenance by the
/// real one, so that a test which moves the time on does not wake it. Starting one costs a third of a second: share it.
/// </summary>
public sealed class TestSilo : IAsyncDisposable
{
    private readonly InProcessTestCluster _cluster;

    private TestSilo(InProcessTestCluster cluster) => _cluster = cluster;

    public IServiceProvider Services => _cluster.Silos[0].ServiceProvider;

    public IGrainFactory Grains => Services.GetRequiredService<IGrainFactory>();

    public static async Task<TestSilo> StartAsync(TimeProvider clock, Action<IServiceCollection> addServices)
    {
        var builder = new InProcessTestClusterBuilder(1);
        // Tests call as the hub's own parts do, from within the silo.
        (builder.Options.InitializeClientOnDeploy, builder.Options.ConfigureFileLogging) = (false, false);
        builder.ConfigureSilo(
            (_, silo) =>
            {
                // The silo connects in memory, so its ports are only names.
                silo.Configure<EndpointOptions>(static options =>
                    (options.SiloPort, options.GatewayPort) = (11_111, 30_000)
                );
                silo.AddMemoryGrainStorageAsDefault();
                // Orleans would reserve 9 MB for a million grains, which every later silo's start collects through.
                silo.Configure<GrainDirectoryOptions>(static options => options.CacheSize = 10_000);
                silo.Services.Replace(ServiceDescriptor.Singleton(clock));
                silo.Services.UseTimeProviderForBackgroundAreas(TimeProvider.System);
                silo.Services.AddUnmeasuredMachine();
                addServices(silo.Services);
            }
        );
        // The builder's Build would search the machine for free ports.
        var cluster = new InProcessTestCluster(builder.Options, builder.PortAllocator);
        await cluster.DeployAsync();
        return new TestSilo(cluster);
    }

    public async ValueTask DisposeAsync()
    {
        await _cluster.StopAllSilosAsync();
        await _cluster.DisposeAsync();
    }
}

/// <summary>
/// A silo holds its listeners weakly, and a test that only waits for one is itself held by nothing else: both could be
/// collected, and the test would wait forever. So a listener lives as long as the silo that it listens to.
/// </summary>
public static class Listeners
{
    private static readonly ConditionalWeakTable<IGrainFactory, List<IGrainObserver>> Held = [];

    public static T Listen<T>(this IGrainFactory grains, IGrainObserver listener)
        where T : IGrainObserver
    {
        var held = Held.GetOrCreateValue(grains);
        lock (held)
        {
            held.Add(listener);
        }

        return grains.CreateObjectReference<T>(listener);
    }
}
