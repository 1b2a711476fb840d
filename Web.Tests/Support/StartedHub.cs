using System.IO.Pipelines;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Platform.Organisation;
using Platform.Storage;
using Silo.Hosting;
using Web.Tests.Hosting;

namespace Web.Tests.Support;

/// <summary>A hub as <c>run</c> starts it, with its real port, in this process. People open it by a name.</summary>
internal sealed class StartedHub : IAsyncDisposable
{
    private CancellationTokenSource _stop = new();
    private Task _running = Task.CompletedTask;
    private string? _postgres;

    public TemporaryFolder Folder { get; } = new();

    public StorageOptions Storage => new() { Data = Folder["data"], Postgres = _postgres };

    public RunSettings Settings { get; private set; } = null!;

    public IServiceProvider Services { get; private set; } = null!;

    public int Port { get; private set; }

    public string Plain => $"http://{TestAuthority.Host}:{Port}";

    public string Secure => $"https://{TestAuthority.Host}:{Port}";

    public T Get<T>()
        where T : notnull => Services.GetRequiredService<T>();

    public Task AddTenantAsync() => Get<RosterWriter>().ImportAsync(Tenant.Plan());

    /// <summary>Makes its database, unless it has one.</summary>
    public async Task PrepareAsync()
    {
        _postgres ??= await TestDatabase.CreateAsync();
        if (!HubDatabase.MayExist(Storage))
        {
            await Migrated.SqliteAsync(Storage.Data);
        }
    }

    /// <summary>Starts it, or starts it again on the same data.</summary>
    public async Task StartAsync(Func<RunSettings, RunSettings>? change = null)
    {
        await StopAsync();
        await PrepareAsync();
        // TLS judges certificates by the machine's time, so the hub has to.
        var usual = CheckTests.Usual(Storage.Data) with
        {
            Database = _postgres,
            Log = LogLevel.Error,
            Clock = TimeProvider.System,
        };
        (Settings, _stop) = (change?.Invoke(usual) ?? usual, new());
        var pipe = new Pipe();
        _running = Task.Run(async () =>
        {
            await using var output = new StreamWriter(pipe.Writer.AsStream());
            await HubHost.RunAsync(Settings with { Output = output, Adjust = Adjust }, _stop.Token);
        });
        using var said = new StreamReader(pipe.Reader.AsStream(leaveOpen: true));
        var ready = await said.ReadLineAsync();
        await (ready is null ? _running : Task.CompletedTask);
        Port = new Uri(ready!["listening on ".Length..]).Port;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await TestDatabase.DropAsync(_postgres);
        Folder.Dispose();
    }

    private async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
    }

    private void Adjust(IServiceCollection services)
    {
        Settings.Adjust?.Invoke(services);
        services.HoldJobClock();
        services.Configure<PasswordHasherOptions>(QuickHash.Use);
        services
            .AddOptions<Microsoft.Extensions.Hosting.HostOptions>()
            .Configure<IServiceProvider>((_, all) => Services = all);
    }
}
