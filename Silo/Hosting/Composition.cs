using Modules;
using Modules.Admin;
using Modules.Meetings;
using Platform.Core;
using Platform.Http;
using Platform.Storage;
using Silo.Cluster;
using Silo.Import;
using Silo.Settings;
using Web.Hosting;

namespace Silo.Hosting;

/// <summary>
/// Which services and routes each role brings. The order matters at the stop: the host stops the last first.
/// </summary>
internal static class Composition
{
    /// <summary>The first run of all scheduled work takes seconds to compile. After a crash, members come back first.</summary>
    private static readonly TimeSpan MembersFirst = TimeSpan.FromSeconds(15);

    public static async Task AddAsync(
        WebApplicationBuilder builder,
        RunSettings settings,
        HubDatabase database,
        CancellationToken cancellation
    )
    {
        builder.Services.AddSingleton(settings.Clock);
        builder.Services.AddSingleton(new NodeName($"{Environment.MachineName}:{settings.Port}"));
        await SettingLayers.AddConsoleAsync(builder, settings.Server, database, cancellation);
        builder.Services.AddHubStorage(database);
        builder.Services.AddHubGrains();
        builder.Services.Configure<InboxOptions>(inbox => inbox.Url = settings.Address);
        await OrleansHost.AddAsync(builder, settings, database, cancellation);
        builder.Services.AddHubWeb(
            new WebSettings
            {
                Url = settings.Url,
                Proxies = settings.Proxies,
                PlainHttp = settings.PlainHttp,
                MetricsToken = settings.MetricsToken,
                IsInCluster = settings.IsInCluster,
            }
        );
        OtlpExport.Add(builder);
        if (settings.IsInCluster)
        {
            builder.Services.AddSingleton<SpareKeys>();
            builder.Services.AddHostedService<CutOffWatch>();
        }

        if (settings.Roles.HasFlag(Roles.Silo))
        {
            builder.Services.AddHostedService(services => new ClockTimer(
                services.GetRequiredService<IGrainFactory>(),
                services.GetRequiredService<TimeProvider>(),
                services.GetRequiredService<ILogger<ClockTimer>>()
            )
            {
                Grace = settings.IsInCluster ? MembersFirst : TimeSpan.Zero,
            });
            NodeJob.Add(builder.Services, NodeJobs.Search, static (services, stopping) =>
                services.GetRequiredService<SearchIndex>().Follow(stopping)
            );
            NodeJob.Add(builder.Services, NodeJobs.Purge, static (services, stopping) =>
                services.GetRequiredService<ErasedData>().PurgeUnlessBusy(stopping)
            );
            builder.Services.AddHostedService<PurgeAtStop>();
        }

        NodeJob.Add(builder.Services, NodeJobs.CodeFiles, (_, stopping) =>
            ExpiredCodeFiles.DeleteAsync(database, settings.Clock, stopping)
        );
        if (settings.Url is null)
        {
            NodeJob.Add(builder.Services, NodeJobs.LinkAddress, static (services, stopping) =>
                services.GetRequiredService<LinkAddress>().Refresh(stopping)
            );
        }

        NodeJob.Add(builder.Services, NodeJobs.Metrics, static (services, stopping) =>
            services.GetRequiredService<JobMonitor>().Read(stopping)
        );
    }

    public static void Map(WebApplication app, RunSettings settings)
    {
        if (settings.Roles.HasFlag(Roles.Web))
        {
            app.UseHubWeb();
            app.MapHubWeb();
            OrleansDashboard.Map(app);
        }
        else
        {
            // A silo alone is asked for its health and its figures and for nothing else.
            app.MapHealth();
            app.MapOwnMetrics();
        }
    }
}
