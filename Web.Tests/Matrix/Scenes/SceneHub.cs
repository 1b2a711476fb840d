using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Starts the hub that a <see cref="Setting"/> expects.</summary>
internal static class SceneHub
{
    /// <summary>Scripts and hints name days around this one.</summary>
    private static readonly DateTimeOffset Start = new(2026, 7, 8, 9, 0, 0, TimeSpan.FromHours(8));

    /// <param name="empty">Without the tenant, waiting for its set-up.</param>
    /// <param name="past">A hub's data, to which the tenant is added.</param>
    public static async Task<HubServer> StartAsync(
        bool empty,
        Action<IServiceCollection>? adjust = null,
        StorageOptions? past = null
    )
    {
        var hub = new HubServer
        {
            Restore =
                empty ? EmptyAsync
                : past is null ? null
                : folder => LinkAsync(folder, past),
            Adjust = adjust,
        };
        hub.Clock.Advance(Start - hub.Clock.GetUtcNow());
        await hub.InitializeAsync();
        hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value.MemberRate = 0;
        if (past is not null)
        {
            // The demo mints the same registration numbers as the tenant.
            await hub
                .Services.GetRequiredService<HubDatabase>()
                .Execute($"update member set number = '9' || substr(number, 2)");
            await hub.Services.GetRequiredService<RosterWriter>().ImportAsync(Tenant.Plan());
        }

        await (empty ? Task.CompletedTask : Callers.AppointAsync(hub));
        return hub;
    }

    private static Task<string?> LinkAsync(string folder, StorageOptions past)
    {
        Directory.CreateSymbolicLink(folder, past.Data);
        return Task.FromResult(past.Postgres);
    }

    private static async Task<string?> EmptyAsync(string folder)
    {
        await (TestDatabase.OnPostgres ? Task.CompletedTask : Migrated.SqliteAsync(folder));
        return await TestDatabase.CreateAsync();
    }
}
