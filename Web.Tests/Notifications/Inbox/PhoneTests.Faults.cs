using Demo.Simulate;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Faults;

namespace Web.Tests.Notifications;

/// <summary>Whatever a provider does to a summons.</summary>
public sealed partial class PhoneTests
{
    private const int MaxRounds = 10;
    private static readonly DeliveryChannel[] FirstStep =
    [
        DeliveryChannel.WeCom,
        DeliveryChannel.DingTalk,
        DeliveryChannel.Feishu,
        DeliveryChannel.WebPush,
        DeliveryChannel.Mail,
    ];
    private static readonly ProviderFaults[] Faults =
    [
        new(Hangs: true),
        new(Busy: true),
        new(Swallows: true),
        new(Loses: true),
    ];

    [Fact]
    public async Task R26_whichever_provider_hangs_refuses_swallows_or_loses_its_answer_everyone_is_reached_once()
    {
        var random = new Random(Rounds.Seed);
        await EverywhereAsync();
        for (var round = 0; round < Math.Min(Rounds.Count(1), MaxRounds); round++)
        {
            foreach (var way in FirstStep)
            {
                foreach (var fault in Faults)
                {
                    await PlayAsync(way, fault with { Only = way }, random);
                }
            }
        }

        await Database.Execute($"delete from quiet_hours");
        await Database.Execute($"delete from push_browser");
        await Database.Execute($"update member set phone = null");
        SmsOn().Gateway = null;
    }

    /// <summary>One of them is called by another way; the provider that fails is the others' first.</summary>
    private async Task PlayAsync(DeliveryChannel way, ProviderFaults fault, Random random)
    {
        await Database.Execute($"delete from contact");
        foreach (var person in Branch)
        {
            var ways = FirstStep
                .Where(other =>
                    person == Branch[0] ? other < way : other == way || (other > way && random.Next(2) == 0)
                )
                .Select(static it => it.ToString());
            await Database.Execute(
                $"""
                insert into contact (channel, address, member)
                select channel, case channel when 'WebPush' then id when 'Mail' then phone || '@example.cn' else phone end, id
                from member, (select 'WeCom' as channel union select 'DingTalk' union select 'Feishu' union select 'WebPush' union select 'Mail') ways
                where id = {person.Id} and channel in {ways.ToArray()}
                """
            );
        }

        var before = _provider.Rung.Count;
        _provider.Faults = fault;
        var gathering = await SummonAsync();
        var first = RoundAsync();
        if (fault.Hangs)
        {
            await _provider.Stuck;
            _provider.Faults = new ProviderFaults();
        }

        await first;
        for (
            var waited = TimeSpan.Zero;
            waited <= Escalation.SmsAfter + TimeSpan.FromMinutes(1);
            waited += TimeSpan.FromMinutes(1)
        )
        {
            // Whose phone has rung comes; an SMS follows for the others.
            foreach (var rung in _provider.Rung.Skip(before))
            {
                await hub.Services.GetRequiredService<InboxService>().Read(Branch[rung.User[10] - '0'].Id, gathering);
            }

            hub.Clock.Advance(TimeSpan.FromMinutes(1));
            await RoundAsync();
        }

        Assert.True(
            Enumerable
                .Range(0, Branch.Length)
                .SequenceEqual(_provider.Rung.Skip(before).Select(static rung => rung.User[10] - '0').Order()),
            $"{way} {fault}: {string.Join(' ', _provider.Rung.Skip(before).Select(static rung => $"{rung.Channel} {rung.User}"))}"
        );
        _provider.Faults = new ProviderFaults();
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
    }

    /// <summary>
    /// Every channel is set up, everybody has a phone that is never silent, and is known by its number.
    /// </summary>
    private async Task EverywhereAsync()
    {
        await AlsoOnAsync(DeliveryChannel.DingTalk);
        await AlsoOnAsync(DeliveryChannel.Feishu);
        MailOn();
        SmsOn();
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
        await Database.Execute($"delete from push_browser");
        for (var nth = 0; nth < Branch.Length; nth++)
        {
            var (phone, id) = ($"1380013800{nth}", Branch[nth].Id);
            var browser = _provider.Push.Browser(_app!.Urls.First(), phone);
            await Database.Execute($"update member set phone = {phone} where id = {id}");
            await Database.Execute($"insert into quiet_hours (member, starts, ends) values ({id}, 0, 0)");
            await Database.Execute(
                $"""
                insert into push_browser (endpoint, member, p256dh, auth, at) values ({browser.Endpoint}, {id}, {browser.P256dh}, {browser.Auth}, 0)
                """
            );
        }
    }
}
