using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Organisation;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

public sealed class OnlineReportsTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_node_reports_only_who_came_and_went_and_everybody_again_once_the_grain_has_lost_count()
    {
        var (id, options) = ($"b-{Guid.NewGuid():N}", new LiveOptions());
        var (branch, reports) = (
            hub.GrainFactory.GetGrain<IBranchGrain>(id),
            new OnlineReports(
                options,
                hub.Services.GetRequiredService<ILiveGrains>(),
                NullLogger<OnlineReports>.Instance
            )
        );
        Move("m-1", online: true);
        Move("m-2", online: true);
        Assert.Equal(["m-1", "m-2"], await ReportAsync(all: false));

        // A mark in the place of m-1 stays, so m-1 was not sent again.
        await branch.Report(options.Node, ["m-2", "mark"]);
        Move("m-2", online: false);
        Move("m-3", online: true);
        Assert.Equal(["m-3", "mark"], await ReportAsync(all: true));

        await branch.Report(options.Node, []);
        Assert.Equal(["m-1", "m-3"], await ReportAsync(all: true));
        Move("m-1", online: false);
        Move("m-3", online: false);
        Assert.Empty(await ReportAsync(all: false));

        void Move(string member, bool online) =>
            reports.Changed(
                new LiveConnection(
                    new FakeOutlet(member),
                    "s-1",
                    Someone.Actor(member) with
                    {
                        Path = $"/{id}/",
                    },
                    TestDate.Clock
                ),
                online
            );

        async Task<string[]> ReportAsync(bool all)
        {
            await reports.Report(all);
            return await branch.GetOnlineMembers();
        }
    }
}
