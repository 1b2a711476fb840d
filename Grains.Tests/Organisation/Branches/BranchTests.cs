using System.Threading.Channels;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

public sealed class BranchTests(SqliteGrains hub) : IClassFixture<SqliteGrains>
{
    private static readonly TimeSpan Patience = Timing.Hang;

    [Fact]
    public async Task Who_comes_online_just_before_a_watch_is_renewed_is_told_all_the_same()
    {
        var page = new Page();
        var observer = hub.Grains.Listen<IBranchObserver>(page);
        var branch = hub.Grains.GetGrain<IBranchGrain>($"b-{Guid.NewGuid():N}");
        Assert.Equal(0, (await branch.Watch("n-1", observer)).Online);
        await branch.Report("n-1", ["m-1"]);
        Assert.Equal(1, (await branch.Watch("n-1", observer)).Online);

        using var patience = new CancellationTokenSource(Patience);
        Assert.Equal(1, (await page.Told.Reader.ReadAsync(patience.Token)).Online);
        GC.KeepAlive(page);
    }

    [Fact]
    public async Task A_report_is_amended_by_who_came_and_went_and_a_grain_that_has_lost_count_says_so()
    {
        var branch = hub.Grains.GetGrain<IBranchGrain>($"b-{Guid.NewGuid():N}");
        Assert.False(await branch.ReportChanges("n-1", [], [], total: 2));
        await branch.Report("n-1", ["m-1", "m-2"]);
        await branch.Report("n-2", ["m-2"]);
        Assert.True(await branch.ReportChanges("n-1", [], [], total: 2));
        Assert.Equal(2, await branch.GetOnlineCount());

        Assert.True(await branch.ReportChanges("n-1", ["m-3"], ["m-2"], total: 2));
        Assert.Equal(["m-1", "m-2", "m-3"], await branch.GetOnlineMembers());
        Assert.Equal(3, await branch.GetOnlineCount());
        await branch.Report("n-2", []);
        Assert.Equal(2, await branch.GetOnlineCount());
    }

    [Fact]
    public async Task The_members_of_a_web_node_that_stops_reporting_go_offline_although_nobody_watches()
    {
        var counted = hub.Grains.GetGrain<IBranchGrain>($"b-{Guid.NewGuid():N}");
        var listed = hub.Grains.GetGrain<IBranchGrain>($"b-{Guid.NewGuid():N}");
        await counted.Report("n-1", ["m-1"]);
        await listed.Report("n-1", ["m-1"]);
        Assert.Equal(1, await counted.GetOnlineCount());

        hub.Clock.Elapse(TimeSpan.FromSeconds(31));

        Assert.Equal(0, await counted.GetOnlineCount());
        Assert.Empty(await listed.GetOnlineMembers());
    }

    private sealed class Page : IBranchObserver
    {
        public Channel<BranchLive> Told { get; } = Channel.CreateUnbounded<BranchLive>();

        public Task Changed(BranchLive live)
        {
            Told.Writer.TryWrite(live);
            return Task.CompletedTask;
        }

        public Task Noticed(string branch, Notice[] notices) => Task.CompletedTask;
    }
}
