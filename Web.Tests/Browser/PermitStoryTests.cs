using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The renovation permit: three bodies, one form.</summary>
[Trait("Category", "Browser")]
public sealed class PermitStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    private const string Condition = "喷淋头不得遮挡";

    /// <summary>The page counts for itself, so that no tap can be left out.</summary>
    private const string Counter = "addEventListener('pointerdown', () => window.taps = (window.taps ?? 0) + 1, true)";

    [Fact]
    public async Task The_permit_takes_at_most_12_taps_on_the_phone_and_at_the_desk_together()
    {
        await using var phone = await hub.VisitAsync("permit-member", phone: true);
        await using var desk = await hub.VisitAsync("permit-desk", phone: false);
        await using var agency = await hub.VisitAsync("permit-agency", phone: true);
        await phone.ReturnAsync(hub.SignIns[2]);
        await desk.ReturnAsync(hub.SignIns[0]);
        await desk.GoAsync("/org/agencies");
        string[] links =
        [
            await LinkAsync(desk, "物业"),
            await LinkAsync(desk, "消防"),
            await LinkAsync(desk, "管理部门"),
        ];
        await desk.ShootAsync("agencies");
        await desk.GoAsync("/org/cases");
        await phone.GoAsync("/");
        await Task.WhenAll(phone.Page.EvaluateAsync(Counter), desk.Page.EvaluateAsync(Counter));

        await phone.At("nav-branch").ClickAsync();
        await phone.At("tab-services").ClickAsync();
        await phone.At("to-requests").ClickAsync();
        await Expect(phone.At("service").First).ToBeVisibleAsync();
        await phone.ShootAsync("directory");
        await phone.At("service").Filter(new() { HasText = "装修许可" }).ClickAsync();
        await Expect(phone.At("service-papers")).ToContainTextAsync("装修图纸");
        await phone.At("request-text").ClickAsync();
        await phone.Page.Keyboard.InsertTextAsync($"我是{phone.Name}，氪空间二层要装修。\n想下周一进场。");
        await Expect(phone.At("case-readers")).ToContainTextAsync(desk.Name);
        await phone.ShootAsync("request-form");
        await phone.At("request-send").ClickAsync();

        await desk
            .Page.Locator("[data-testid=case-row][data-state=filed]", new() { HasText = "装修许可" })
            .ClickAsync();
        await Expect(desk.At("parts-send")).ToContainTextAsync("3");
        await desk.ShootAsync("request-send");
        await desk.At("parts-send").ClickAsync();
        await Expect(phone.At("case-standing")).ToContainTextAsync(phone.Says("3 个部门在办", "3 agencies are on it"));
        await Expect(desk.At("agency-clocks")).ToContainTextAsync("物业");
        await phone.ShootAsync("request-running");
        await desk.ShootAsync("request-parts");

        foreach (var link in links)
        {
            await agency.Page.GotoAsync(link);
            var part = agency.At("agency-part").Filter(new() { HasText = "氪空间" });
            await Expect(part.GetByTestId("part-yes")).ToBeVisibleAsync();
            await Expect(part).Not.ToContainTextAsync(phone.Name);
            await part.GetByTestId(link == links[1] ? "part-yesIf" : "part-yes").ClickAsync();
            if (link == links[1])
            {
                await agency.At("part-text").FillAsync(Condition);
                await agency.At("part-send").ClickAsync();
            }

            await Expect(phone.Page.Locator("[data-testid=case-part][data-outcome]"))
                .ToHaveCountAsync(Array.IndexOf(links, link) + 1);
        }

        await agency.ShootAsync("agency-link");
        await Expect(desk.At("approval")).ToBeVisibleAsync();
        await desk.ShootAsync("request-approve");
        await desk.At("request-approve").ClickAsync();
        await Expect(phone.At("case-answer")).ToContainTextAsync($"消防：{Condition}");
        await phone.ShootAsync("request-answered");
        await phone.At("step-solved").ClickAsync();
        await Expect(desk.At("case")).ToHaveAttributeAsync("data-state", "solved");

        Assert.InRange(
            await phone.Page.EvaluateAsync<int>("taps") + await desk.Page.EvaluateAsync<int>("taps"),
            10,
            12
        );
    }

    private static async Task<string> LinkAsync(Visitor desk, string name)
    {
        var entry = desk.At("kept-agency")
            .Filter(new() { Has = desk.Page.Locator("summary", new PageLocatorOptions { HasText = name }) });
        await entry.Locator("summary").ClickAsync();
        await entry.GetByTestId("contact-link").ClickAsync();
        await desk.At("link-make").ClickAsync();
        var link = await desk.At("copy-field").InputValueAsync();
        await desk.At("link-close").ClickAsync();
        return link;
    }
}
