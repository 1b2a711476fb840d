using Grains.Tests.Gatherings;
using Platform.Core;

namespace Grains.Tests.Core;

public sealed class MemberReachTests(HubFixture hub) : IClassFixture<HubFixture>
{
    [Fact]
    public async Task Every_web_node_that_is_up_hears_what_a_member_is_told_once_and_one_that_left_does_not()
    {
        var member = $"m-{Guid.NewGuid():N}";
        var (here, elsewhere, gone) = (await UpAsync(), await UpAsync(), await UpAsync());
        await gone.DownAsync();
        hub.Grains.Notify(member, new Notice("standing", "first"));
        hub.Grains.Notify(member, new Notice("standing", "second"));
        foreach (var node in new[] { here, elsewhere })
        {
            Assert.Equal("first", (await node.NextAsync()).Notice!.Id);
            Assert.Equal("second", (await node.NextAsync()).Notice!.Id);
        }

        await here.DownAsync();
        await gone.OnPush(member, new MemberPush(new Notice("standing", "end")));
        Assert.Equal("end", (await gone.NextAsync()).Notice!.Id);

        Task<Node> UpAsync() => Node.UpAsync(hub.Grains, member);
    }
}
