using System.Threading.Channels;
using Grains.Branches;
using Grains.Gateways;
using Grains.Tests.Relations;

namespace Grains.Tests.Branches;

public sealed class BranchTests(SqliteGrains hub) : IClassFixture<SqliteGrains>
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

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
