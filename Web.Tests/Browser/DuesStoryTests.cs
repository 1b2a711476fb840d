using System.Globalization;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class DuesStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task Three_taps_pay_50_and_the_second_device_shows_it_also_with_callbacks_lost()
    {
        await using var phone = await hub.VisitAsync("dues-phone", phone: true);
        await using var other = await hub.VisitAsync("dues-other", phone: true);
        foreach (var device in new[] { other, phone })
        {
            await device.ReturnAsync(hub.SignIns[1]);
            await device.GoAsync("/");
            await Expect(device.At("dues-card")).ToContainTextAsync(device.Says("应缴 50.00 元", "¥50.00 due"));
        }

        await phone.At("dues-open").ClickAsync();
        await phone.At("dues-pay").ClickAsync();
        // On the hub's own address, because a real phone cannot reach the simulator's.
        await Expect(phone.At("provider-pay")).ToBeVisibleAsync();
        Assert.Equal(new Uri(other.Page.Url).Authority, new Uri(phone.Page.Url).Authority);
        await phone.At("provider-pay").ClickAsync();
        await Expect(phone.At("dues-receipt")).ToContainTextAsync("伍拾元整");
        await Expect(other.At("dues-card")).ToContainTextAsync(other.Says("已交纳", "Paid"));

        await phone.At("receipt-picture").ClickAsync();
        Assert.StartsWith(
            "data:image/png",
            await phone.At("receipt-save").GetAttributeAsync("href"),
            StringComparison.Ordinal
        );

        // The same two devices pay the next months, because signing others in would take longer than paying.
        Assert.True(
            (
                await phone.Context.APIRequest.PostAsync(
                    $"{hub.Phones}/faults",
                    new() { DataObject = new { payments = new List<string> { "callbackLost" }, orders = 1 } }
                )
            ).Ok
        );
        await phone.GoAsync("/me/dues");
        await phone.At("dues-ahead").ClickAsync();
        await phone.At("dues-pay").ClickAsync();
        await Expect(other.At("dues-card")).ToContainTextAsync(other.Says("正在确认", "Confirming"));
        await phone.At("provider-pay").ClickAsync();
        await Expect(phone.At("dues-receipt")).ToContainTextAsync("壹佰元整");
        await Expect(other.At("dues-card")).ToContainTextAsync(other.Says("已交纳", "Paid"));
        var order = await phone.Context.APIRequest.GetAsync(
            $"{hub.Phones}/pay/orders/{new Uri(phone.Page.Url).Segments[^1]}"
        );
        Assert.Equal("callbackLost", (await order.JsonAsync())!.Value.GetProperty("faults")[0].GetString());
    }

    [Fact]
    public async Task Opening_plus_income_less_use_is_the_closing_on_screen_and_in_print()
    {
        await using var phone = await hub.VisitAsync("dues-report", phone: true);
        await phone.ReturnAsync(hub.SignIns[1]);
        await phone.GoAsync("/branch/funds");
        var tables = phone.At("funds-report").Locator("table");
        await tables.First.WaitForAsync();
        foreach (var media in new[] { Microsoft.Playwright.Media.Screen, Microsoft.Playwright.Media.Print })
        {
            await phone.Page.EmulateMediaAsync(new PageEmulateMediaOptions { Media = media });
            foreach (var table in await tables.AllAsync())
            {
                var yuan = (await table.Locator("tbody tr:not(.part) td:visible").AllInnerTextsAsync())
                    .Select(static it => decimal.Parse(it, CultureInfo.InvariantCulture))
                    .ToArray();
                Assert.Equal(yuan[3], yuan[0] + yuan[1] - yuan[2]);
            }
        }
    }
}
