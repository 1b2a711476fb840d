using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Silo.Commands;
using Silo.Hosting;

namespace Web.Tests.Hosting;

/// <summary>What a hub that ends by itself tells whoever watches over it.</summary>
public sealed class BrokenServiceTests
{
    [Theory]
    [InlineData(true, ExitCode.Fault)]
    [InlineData(false, ExitCode.Done)]
    public async Task A_hub_that_a_broken_service_ended_says_so_by_its_exit_code(bool breaks, int code)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddHostedService(services => new Service(
            services.GetRequiredService<IHostApplicationLifetime>(),
            breaks
        ));
        using var host = builder.Build();
        await host.StartAsync();
        await host.WaitForShutdownAsync();

        Assert.Equal(code, HubHost.CodeOf(host.Services));
    }

    private sealed class Service(IHostApplicationLifetime lifetime, bool breaks) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Yield();
            if (breaks)
            {
                throw new InvalidOperationException("Nobody foresaw this.");
            }

            lifetime.StopApplication();
        }
    }
}
