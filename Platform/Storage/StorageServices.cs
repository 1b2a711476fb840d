using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Storage;

/// <summary>Wires the database, the journal and the audit.</summary>
public static class StorageServices
{
    /// <summary>
    /// Registers them over an opened database as singletons. The container disposes of the journal
    /// (which commits what waits); the caller disposes of <paramref name="database"/> after the host.
    /// </summary>
    public static IServiceCollection AddHubStorage(this IServiceCollection services, HubDatabase database)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(database);
        services.TryAddSingleton(ProcessClock.Current);
        services.AddSingleton(database);
        services.AddSingleton(provider => new JournalWriter(
            database,
            provider.GetRequiredService<ILogger<JournalWriter>>(),
            provider.GetService<IJournalProbe>(),
            JournalLimits.Queued
        ));
        services.AddSingleton<IJournal>(provider => provider.GetRequiredService<JournalWriter>());
        services.AddSingleton(new Spool(database.Folder));
        services.AddSingleton<StoreCheck>();
        services.AddSingleton<AuditVerifier>();
        services.AddSingleton<AuditRetention>();
        return services;
    }
}
