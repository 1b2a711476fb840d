using Bench.Province;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>
/// The province in small: imported by the hub's own command, changed by its own routes, looked at from the root.
/// </summary>
[Trait("Category", "Slow")]
public sealed class ProvinceTests
{
    [Fact]
    [Trait("Category", "Timed")]
    public async Task The_root_of_a_small_province_follows_every_change_and_a_recount_agrees()
    {
        var figures = await ProvinceRun.RunAsync(
            new ProvinceAsked(Nodes: 200, Members: 1_200, Seconds: 2, Rate: 25, Virtual: 20, Database: null),
            Repository.Hub,
            CancellationToken.None
        );

        Assert.Equal((200, 1_200), (figures.Nodes, figures.Members));
        Assert.InRange(figures.Corrections, 20, 30);
        Assert.True(figures.Transfers > 0 && figures.NodeMoves > 0 && figures.JoinedAndLeft > 0, figures.ToString());
        Timing.Aim(TimeSpan.FromSeconds(figures.RootLagP99S), seconds: 5);
        Assert.Equal(0, figures.RecountDifferences);
    }
}

public sealed class ProvinceScriptTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task No_officer_is_picked_to_visit_the_virtual_branch_because_its_founder_would_close_it_by_leaving()
    {
        var script = new ProvinceScript(hub.Services.GetRequiredService<HubDatabase>(), static (_, _) =>
            throw new NotSupportedException()
        );

        var visitors = await script.LastAsync(int.MaxValue, CancellationToken.None);

        Assert.NotEmpty(visitors);
        Assert.DoesNotContain(Tenant.OfficerAbove.Id, visitors);
    }
}
