using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Storage.Backups;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>What operators and collectors are told about daily backups.</summary>
[Trait("Database", "Both")]
public sealed class BackupRouteTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task The_page_and_the_metrics_tell_of_a_failure_and_of_the_backup_after_it()
    {
        using var folder = new TemporaryFolder();
        var options = hub.Services.GetRequiredService<IOptions<BackupOptions>>().Value;
        var daily = hub.Services.GetRequiredService<DailyBackups>();
        (options.Folder, options.Secret, options.FreeMegabytes) = (folder.Path, BackupKey.New().Text(), int.MaxValue);
        Assert.Contains("\nhub_backup_failures_total 0\n", await hub.FiguresAsync(), StringComparison.Ordinal);
        hub.Clock.Advance(TimeSpan.FromDays(2));
        using var system = await hub.OperatorAsync();

        await daily.RunIfDue();

        var failed = (await system.GetAsync("/api/admin/backups")).Expect(HttpStatusCode.OK).Json.GetProperty("daily");
        Assert.Equal("on", failed.GetProperty("state").GetString());
        Assert.Contains(
            "空间不足",
            failed.GetProperty("failure").GetProperty("zh").GetString(),
            StringComparison.Ordinal
        );
        Assert.Contains("\nhub_backup_failures_total 1\n", await hub.FiguresAsync(), StringComparison.Ordinal);
        Assert.DoesNotContain("hub_backup_age_seconds", await hub.FiguresAsync(), StringComparison.Ordinal);

        options.FreeMegabytes = 0;
        hub.Clock.Advance(DailyBackups.Retry);
        using var still = hub.Clock.Hold();
        await daily.RunIfDue();
        hub.Clock.Advance(TimeSpan.FromSeconds(90));
        await hub.Services.GetServices<IHostedService>().OfType<BackupMeter>().Single().Refresh(default);

        Assert.Contains("\nhub_backup_age_seconds 90\n", await hub.FiguresAsync(), StringComparison.Ordinal);
        using var later = await hub.OperatorAsync();
        var page = (await later.GetAsync("/api/admin/backups")).Expect(HttpStatusCode.OK);
        Assert.False(page.Json.GetProperty("daily").TryGetProperty("failure", out _));
        Assert.Equal(folder.Path, page.Json.GetProperty("backups")[0].GetProperty("folder").GetString());
        Assert.DoesNotContain(options.Secret[..8], page.Text, StringComparison.Ordinal);
    }
}
