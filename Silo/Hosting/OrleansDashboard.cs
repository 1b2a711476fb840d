using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Orleans.Dashboard;
using Platform.Core;
using Platform.Http;
using Platform.Organisation;

namespace Silo.Hosting;

/// <summary>
/// Orleans's own page of activations and call times, for operators alone. What a grain holds and what is logged is not
/// shown there: members' drafts are nobody else's. It starts with its first visitor: packing its files and binding its
/// routes would take a fifth of the hub's start, and its meters would run for nobody.
/// </summary>
internal static class OrleansDashboard
{
    public const string Path = "/orleans";
    private static readonly string[] Hidden = [$"{Path}/GrainState", $"{Path}/Trace"];

    /// <summary>Milliseconds between two samples, which are taken also while nobody looks.</summary>
    private const int Sample = 10_000;

    /// <summary>
    /// Adds the dashboard to a silo. Alone, its own service waits for the first visitor; in a cluster each silo
    /// collects for whichever node is asked.
    /// </summary>
    public static void Add(ISiloBuilder silo, bool alone)
    {
        var before = silo.Services.Count;
        silo.AddDashboard(static options => options.CounterUpdateIntervalMs = Sample);
        if (!alone)
        {
            return;
        }

        var added = silo.Services.Skip(before).ToList();
        var service = added.First(static s => s.ImplementationType?.IsAssignableTo(typeof(IHostedService)) == true);
        silo.Services.Remove(added.First(static s => s.ServiceType == typeof(IHostedService)));
        silo.Services.Remove(added.First(static s => s.ServiceType == typeof(ILifecycleParticipant<ISiloLifecycle>)));
        silo.Services.AddKeyedSingleton(Path, (services, _) =>
            (IHostedService)services.GetRequiredService(service.ServiceType)
        );
    }

    public static void Map(WebApplication app)
    {
        var pages = new Lazy<Task<RequestDelegate>>(() => OpenAsync(app));
        app.MapGet(Path + "/{**page}", async context =>
            {
                var refusal = await context
                    .RequestServices.GetRequiredService<OperatorAccess>()
                    .AuthorizeAsync(context, context.RequestAborted)
                    ?? (
                        Hidden.Any(hidden => context.Request.Path.StartsWithSegments(hidden))
                            ? CommonRefusals.NotFound
                            : null
                    );
                if (refusal is not null)
                {
                    await Answers.Refused(refusal).ExecuteAsync(context);
                    return;
                }

                context.SetEndpoint(null);
                await (await pages.Value)(context);
            })
            .AllowAnonymous()
            .ExcludeFromDescription();
    }

    private static async Task<RequestDelegate> OpenAsync(WebApplication app)
    {
        if (app.Services.GetKeyedService<IHostedService>(Path) is { } dashboard)
        {
            var life = ActivatorUtilities.CreateInstance<SiloLifecycleSubject>(app.Services);
            ((ILifecycleParticipant<ISiloLifecycle>)dashboard).Participate(life);
            await life.OnStart(default);
            await dashboard.StartAsync(default);
        }

        var pages = new ApplicationBuilder(app.Services);
        pages.UseRouting();
        pages.UseEndpoints(static endpoints => endpoints.MapOrleansDashboard(Path));
        return pages.Build();
    }
}
