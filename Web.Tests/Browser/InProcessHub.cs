using System.IO.Pipelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Silo.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Browser;

/// <summary>
/// The hub's <c>run</c> in this process, with what it prints. A new process spends most of its short life compiling code
/// that this one has compiled already.
/// </summary>
internal sealed class InProcessHub : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly StreamReader _printed;
    private readonly Task _running;

    public InProcessHub(RunSettings settings)
    {
        var pipe = new Pipe();
        _printed = new StreamReader(pipe.Reader.AsStream());
        _running = Task.Run(async () =>
        {
            await using var output = new StreamWriter(pipe.Writer.AsStream());
            await HubHost.RunAsync(
                settings with
                {
                    Output = output,
                    Log = LogLevel.Error,
                    Adjust = Adjust,
                },
                _stop.Token
            );
        });

        void Adjust(IServiceCollection services)
        {
            services.HoldJobClock();
            services.AddOptions<HostOptions>().Configure<IServiceProvider>((_, all) => Services = all);
            settings.Adjust?.Invoke(services);
        }
    }

    /// <summary>There once the first line has been printed.</summary>
    public IServiceProvider Services { get; private set; } = null!;

    public Task<string?> ReadLineAsync() => _printed.ReadLineAsync().WaitAsync(Timing.Hang);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
        _printed.Dispose();
    }
}
