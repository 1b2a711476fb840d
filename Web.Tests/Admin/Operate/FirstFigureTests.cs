using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>On a hub of its own, where nobody has posted yet.</summary>
public sealed class FirstFigureTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_figure_that_was_never_recorded_before_does_not_end_the_reports()
    {
        var options = new LiveOptions();
        var figures = ActivatorUtilities.CreateInstance<WebNodeFigures>(hub.Services, options);
        await figures.Report();
        hub.Services.GetRequiredService<LiveMeter>().Post(TimeSpan.FromMilliseconds(3));

        await figures.Report();

        var told = await hub.Services.GetRequiredService<ILiveGrains>().Operations.Read(DateTimeOffset.UnixEpoch);
        Assert.InRange(told.Samples.Last(sample => sample.Node == options.Node).AckMs, 3, 10);
    }
}
