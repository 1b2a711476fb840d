using Demo.Simulate;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>What messages cost at a messenger.</summary>
public sealed partial class PhoneTests
{
    [Fact]
    public async Task Operators_see_the_calls_that_DingTalk_counts_in_this_month()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Member);
        await Database.Execute($"delete from metered_calls");
        await Database.Execute($"insert into metered_calls (channel, month, calls) values ('DingTalk', '2026-10', 70)");
        var dingTalk = hub.Services.GetServices<IChannel>().Single(static it => it.Way == DeliveryChannel.DingTalk);
        var card = new MessageCard("a", "/", hub.Clock.Now()) { ForOperator = true };

        await dingTalk.Send(["a", "b"], card);
        _provider.Faults = new ProviderFaults(Spent: true);
        await dingTalk.Send(["c"], card);

        var figures = await hub.Services.GetRequiredService<ChannelHealth>().Read(default);
        Assert.Equal(2, figures.Single(static it => it.Channel == DeliveryChannel.DingTalk).CallsThisMonth);
        Assert.Null(figures.Single(static it => it.Channel == DeliveryChannel.WeCom).CallsThisMonth);
    }
}
