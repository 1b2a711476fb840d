using Demo.Simulate;
using Grains.Gatherings;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Modules.Dues;
using Modules.Study;
using Orleans.Core.Internal;
using Platform.Core;
using Platform.Http;
using Platform.Notifications;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>A hub that returns to its first state before each scene, so that a row may really dissolve the branch.</summary>
internal sealed class ScriptedHub(HubServer hub, Callers callers, Func<Task> restore, WebApplication providers)
    : IAsyncDisposable
{
    private Setting? _setting;

    public HubServer Server => hub;

    /// <param name="past">A hub's data, beside which the scenes are set.</param>
    public static async Task<ScriptedHub> StartAsync(bool empty, StorageOptions? past = null)
    {
        var hub = await SceneHub.StartAsync(empty, past: past);
        var callers = new Callers(hub);
        if (!empty)
        {
            await OrganisationFixture.SetAsync(hub);
            foreach (var column in Operation.Table.Columns.Append(Tenant.Spare.Key))
            {
                await callers.OfAsync(column);
            }
        }

        var database = hub.Services.GetRequiredService<HubDatabase>();
        var restore = past is null
            ? (await Snapshot.TakeAsync(database)).RestoreAsync
            : await UndoLog.StartAsync(database);
        return new ScriptedHub(hub, callers, restore, await SimulateProvidersAsync(hub));
    }

    /// <summary>A row's scene, and the caller of a column that gets through in it.</summary>
    public async Task<(Steps Scene, HubCaller Caller)> LetThroughAsync(Operation operation, string column)
    {
        var scene = await SetAsync(operation);
        if (Enum.TryParse<Role>(column, ignoreCase: true, out var post))
        {
            await Standings.GivePostAsync(hub, post);
            column = "member";
        }

        return (scene, await scene.CallerAsync(column));
    }

    /// <param name="lines">In place of the row's script.</param>
    public async Task<Steps> SetAsync(Operation operation, string[]? lines = null)
    {
        await ResetAsync();
        return await AddAsync(operation, lines);
    }

    /// <summary>A scene beside the earlier ones, for rows whose grains would remember what a reset takes away.</summary>
    public async Task<Steps> AddAsync(Operation operation, string[]? lines = null)
    {
        _setting?.Dispose();
        _setting = await Setting.MakeAsync(hub, operation);
        var steps = new Steps(_setting, callers);
        await steps.PlayAsync(lines ?? Script.LinesOf(operation.Row));
        return steps;
    }

    public async ValueTask DisposeAsync()
    {
        _setting?.Dispose();
        callers.Dispose();
        await hub.DisposeAsync();
        await providers.DisposeAsync();
    }

    private static async Task<WebApplication> SimulateProvidersAsync(HubServer hub)
    {
        var providers = await Simulator.StartAsync(new Simulator(hub.Clock), 0, default);
        var (url, sms) = (new Uri(providers.Urls.First()), Options<SmsOptions>());
        (sms.Gateway, sms.Secret) = (new Uri(url, SmsPlayed.Path), SmsPlayed.Secret);
        Options<PaymentOptions>().Simulator = url;
        Options<InboxOptions>().Url = new Uri(hub.Origin);
        Options<PlatformOptions>().Gateway = url;
        Options<OutsideOptions>().Trusted = url.Host;
        // Switches the directory on. Only scheduled work would read it.
        Options<DirectoryOptions>().File = Path.Combine(hub.Storage.Data, "staff.csv");
        return providers;

        T Options<T>()
            where T : class => hub.Services.GetRequiredService<IOptions<T>>().Value;
    }

    private async Task ResetAsync()
    {
        await restore();
        // The counts and the branch's chat follow logs that have just been wound back, so they have to start over.
        var grains = hub.Services.GetRequiredService<IGrainFactory>();
        IGrain[] stale =
        [
            grains.GetGrain<ICountsGrain>(ICountsGrain.Key),
            grains.GetGrain<IChatGrain>(RoomId.OfChat(Tenant.Branch)),
        ];
        foreach (var grain in stale)
        {
            await grain.AsReference<IGrainManagementExtension>().DeactivateOnIdle();
        }

        // However long the run takes, everybody has just signed in.
        var (database, now) = (hub.Services.GetRequiredService<HubDatabase>(), hub.Clock.Now());
        await database.Execute($"update session set opened_at = {now}, seen_at = {now}");
        await database.Execute($"update operator_session set opened_at = {now}, seen_at = {now}");
        hub.Services.GetRequiredService<SessionCache>().Forget(await database.Query<string>($"select id from session"));
        hub.Services.GetRequiredService<ActorReader>().ForgetAll();
        hub.Services.GetRequiredService<OwnHttps>().Served = null;
    }
}
