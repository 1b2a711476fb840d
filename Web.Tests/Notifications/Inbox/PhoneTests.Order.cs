using Demo.Simulate;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>The order of channels: the first that works for somebody, and no second.</summary>
public sealed partial class PhoneTests
{
    [Fact]
    public async Task Whom_one_channel_refuses_the_next_reaches_at_once_and_nobody_gets_a_message_twice()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Spare, Tenant.Member);
        await AlsoOnAsync(DeliveryChannel.Feishu, Tenant.Spare, Tenant.Officer);
        _provider.Faults = new ProviderFaults(Gone: ["Spare"]);
        await hub.OpenAsync();

        await RoundAsync();

        // Gone from all three: somebody has to call.
        Assert.Equal(Everybody.Length - 1, _provider.Rung.Count);
        Assert.All(_provider.Rung, static it => Assert.Equal(DeliveryChannel.WeCom, it.Channel));
        Assert.Equal(
            ["WeCom", "DingTalk", "Feishu"],
            await Database.Query<string>(
                $"select channel from reach where member = {Tenant.Spare.Id} and outcome = 'Refused' order by length(channel) = 5 desc, channel"
            )
        );

        _provider.Faults = new ProviderFaults(Gone: ["Spare"], Only: DeliveryChannel.WeCom);
        hub.Clock.Advance(Escalation.Apart);
        await hub.OpenAsync();
        await RoundAsync();

        Assert.Equal(DeliveryChannel.DingTalk, Assert.Single(_provider.Rung, static it => it.User == "Spare").Channel);
    }

    [Fact]
    public async Task A_provider_that_hangs_delays_no_other_and_who_may_have_its_message_gets_it_nowhere_else()
    {
        await AlsoOnAsync(DeliveryChannel.Feishu, Tenant.Spare, Tenant.Member);
        await Database.Execute($"delete from contact where channel = 'WeCom' and member = {Tenant.Member.Id}");
        await hub.OpenAsync();
        await RoundAsync();
        var before = _provider.Rung.Count;
        _provider.Faults = new ProviderFaults(Hangs: true, Only: DeliveryChannel.WeCom);
        hub.Clock.Advance(Escalation.Apart);

        await hub.OpenAsync();
        var first = RoundAsync();
        Assert.Equal("Member", Assert.Single(await _provider.After(before, default)).User);
        // The next summons does not wait either.
        hub.Clock.Advance(Escalation.Apart);
        await hub.OpenAsync();
        var second = RoundAsync();
        Assert.Equal("Member", Assert.Single(await _provider.After(before + 1, default)).User);
        Assert.False(first.IsCompleted);

        _provider.Faults = new ProviderFaults();
        await first;
        await second;
        hub.Clock.Advance(TimeSpan.FromSeconds(10));
        await RoundAsync();
        Assert.All(_provider.Rung.Skip(before + 2), static it => Assert.Equal(DeliveryChannel.WeCom, it.Channel));
        Assert.Equal(
            Everybody.Length - 1,
            _provider.Rung.Skip(before + 2).Select(static it => it.User).Distinct().Count()
        );
    }

    [Fact]
    public async Task Where_a_provider_takes_no_messages_now_the_next_carries_them()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk, Tenant.Member);
        _provider.Faults = new ProviderFaults(Busy: true, Only: DeliveryChannel.WeCom);
        await hub.OpenAsync();

        Assert.Equal(DeliveryChannel.DingTalk, Assert.Single(await RoundAsync()).Channel);

        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await RoundAsync();
        Assert.Equal(
            Everybody,
            _provider.Rung.Select(static it => it.User.ToLowerInvariant()).Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData(DeliveryChannel.DingTalk)]
    [InlineData(DeliveryChannel.Feishu)]
    public async Task One_tap_leads_into_the_room_from_any_messenger_and_outsiders_stay_out(DeliveryChannel channel)
    {
        await AlsoOnAsync(channel, Tenant.Member);
        await Database.Execute($"delete from contact where channel = 'WeCom'");
        var gathering = await hub.OpenAsync();
        var card = Assert.Single(await RoundAsync());

        using var phone = new Phone(card.User, _app!.Urls.First());
        Assert.Equal($"{hub.Origin}/room/{gathering}", (await phone.TapAsync(card.Url)).AbsoluteUri);
        Assert.Equal(Tenant.Member.Id, await phone.WhoAsync(hub.Origin));

        _provider.Faults = new ProviderFaults(Gone: ["Member"]);
        using var outsider = new Phone(card.User, _app.Urls.First());
        await outsider.TapAsync(card.Url);
        Assert.Null(await outsider.WhoAsync(hub.Origin));
    }

    [Fact]
    public async Task Only_messages_of_one_gathering_are_limited_to_three_and_a_fifth_new_device_is_told_of_like_the_first()
    {
        for (var nth = 1; nth <= 5; nth++)
        {
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
            await Database.Execute(new Notification(Tenant.Member.Id, Urgency.Security, hub.Clock.Now()).Line);
            Assert.Equal(nth, (await RoundAsync()).Count);
        }
    }

    [Fact]
    public async Task Whose_phone_cannot_be_reached_stays_on_the_list_whether_they_have_read_the_summons_or_not()
    {
        await Database.Execute($"delete from contact where member = {Tenant.Member.Id}");
        var gathering = await hub.OpenAsync();
        await RoundAsync();
        var before = await ReachedAsync(gathering);
        Assert.Contains(Tenant.Member.Id, before, StringComparison.Ordinal);

        await hub.Services.GetRequiredService<InboxService>().Read(Tenant.Member.Id, gathering);

        Assert.Equal(before, await ReachedAsync(gathering));
    }

    [Fact]
    public async Task Whoever_reads_a_summons_on_an_open_page_stands_for_officers_where_all_others_do()
    {
        // One of them keeps the membership to themselves, and has nothing but the employer's messenger.
        await Database.Execute(
            $"insert into privacy (member, audience, changed_at) values ({Tenant.Spare.Id}, 'Nobody', 0) on conflict do nothing"
        );
        await hub
            .GrainFactory.GetGrain<IBranchGrain>(Tenant.Branch)
            .Report("w-test", [.. Branch.Select(static it => it.Id)]);
        var gathering = await hub.OpenAsync();
        await RoundAsync();
        Assert.Equal("""{"notified":0,"unreachable":0,"members":[]}""", await ReachedAsync(gathering));
        await ReadAsync(Tenant.Member, Tenant.Spare);
        Assert.Equal("""{"notified":0,"unreachable":0,"members":[]}""", await ReachedAsync(gathering));

        hub.Clock.Advance(Escalation.ShownWithin);
        Assert.Equal(Everybody.Length - 2, (await RoundAsync()).Count);

        const string Told = """{"notified":4,"unreachable":1,"members":["m-spare"]}""";
        Assert.Equal(Told, await ReachedAsync(gathering));
        await ReadAsync(Tenant.Officer, Tenant.NonRegistered);
        Assert.Equal(Told, await ReachedAsync(gathering));

        async Task ReadAsync(params Person[] people)
        {
            foreach (var person in people)
            {
                Assert.Null(await hub.Services.GetRequiredService<InboxService>().Read(person.Id, gathering));
            }
        }
    }

    private async Task AlsoOnAsync(DeliveryChannel channel, params Person[] people)
    {
        var url = new Uri(_app!.Urls.First());
        MessengerOptions settings = channel == DeliveryChannel.DingTalk ? Of<DingTalkOptions>() : Of<FeishuOptions>();
        (settings.Base, settings.Secret) = (url, "a-secret");
        Of<FeishuOptions>().Tenant = "demo";
        await Database.Execute(
            $"""
            insert into contact (channel, address, member) select {channel}, address, member from contact
            where channel = 'WeCom' and member in {people.Select(static it => it.Id).ToArray()}
            """
        );

        T Of<T>()
            where T : class => hub.Services.GetRequiredService<IOptions<T>>().Value;
    }
}
