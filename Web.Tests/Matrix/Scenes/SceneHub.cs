using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Starts the hub that a <see cref="Setting"/> expects.</summary>
internal static class SceneHub
{
    /// <summary>Scripts and hints name days around this one.</summary>
    private static readonly DateTimeOffset Start = new(2026, 7, 8, 9, 0, 0, TimeSpan.FromHours(8));

    /// <param name="empty">Without the tenant, waiting for its set-up.</param>
    public static async Task<HubServer> StartAsync(bool empty, Action<IServiceCollection>? adjust = null)
    {
        var hub = new HubServer { Restore = empty ? EmptyAsync : null, Adjust = adjust };
        hub.Clock.Advance(Start - hub.Clock.GetUtcNow());
        await hub.InitializeAsync();
        hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value.MemberRate = 0;
        await (empty ? Task.CompletedTask : Callers.AppointAsync(hub));
        return hub;
    }

    private static async Task<string?> EmptyAsync(string folder)
    {
        await (TestDatabase.OnPostgres ? Task.CompletedTask : Migrated.SqliteAsync(folder));
        return await TestDatabase.CreateAsync();
    }
}
