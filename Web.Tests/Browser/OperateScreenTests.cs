using System.CommandLine;
using Microsoft.Playwright;
using Platform.Organisation;
using Silo.Commands;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The root's secretary and an operator see the hub at work; a member does not.</summary>
[Trait("Category", "Browser")]
public sealed class OperateScreenTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task The_roots_secretary_sees_the_hub_at_work_and_a_member_does_not()
    {
        hub.Services.StartJobClock();
        await using var desk = await hub.VisitAsync("operator", phone: false);
        await desk.SignInAsync(hub.SignIns[6]);
        await desk.OpenPlaceAsync("settings", "tab-operate");
        await Expect(desk.At("operate-rooms")).ToHaveTextAsync("0");
        await desk.ShootAsync("operate-quiet");

        await desk.GoAsync("/summon");
        await desk.At("summon-topic").FillAsync("系统运行演示");
        await desk.SummonAsync();
        await desk.GoAsync("/room/" + desk.Page.Url.Split('/')[^1]);
        await desk.SayAsync("第一条");
        await desk.SayAsync("第二条");
        await desk.SayAsync("第三条");
        await desk.At("room-message").First.WaitForAsync();
        await desk.GoAsync("/operate");
        await Expect(desk.At("operate-rooms")).ToHaveTextAsync("1");
        await Expect(desk.At("operate-ack")).ToContainTextAsync("ms");
        await Expect(desk.Page.Locator("canvas")).ToHaveCountAsync(4);
        await desk.ShootAsync("operate");
        await desk.CheckAccessAsync("operate");

        // The summons rings on the demo's page of phones, and a tap leads in, signed in.
        await using var phone = await hub.VisitAsync("summoned", phone: true);
        await phone.Page.GotoAsync(hub.Phones);
        await phone.Page.GotoAsync(
            hub.Phones + await phone.Page.Locator("section a[href*='room']").First.GetAttributeAsync("href")
        );
        await phone.MessageWith("第三条").WaitForAsync();

        await using var member = await hub.VisitAsync("not-operator", phone: true);
        await member.ReturnAsync(hub.SignIns[1]);
        await member.Page.GotoAsync("/operate");
        await Expect(member.At("operate-rooms")).ToHaveCountAsync(0);
        await Expect(member.At("nav-desk")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task An_operator_goes_from_the_first_code_through_every_page_of_the_administration()
    {
        await using var desk = await hub.VisitAsync("admin", phone: false);
        await using var phone = await hub.VisitAsync("admin-phone", phone: true, "en-GB");
        await SignInFirstAsync(desk, "wang.yunwei");

        await Expect(desk.At("recovery")).ToContainTextAsync("如果数据库所在的磁盘现在损坏");

        await desk.At("admin-nav-channels").ClickAsync();
        await desk.At("address-weCom").FillAsync("wang");
        await desk.At("try-weCom").ClickAsync();
        await Expect(desk.At("trial")).ToContainTextAsync("已发出");

        await desk.At("admin-nav-accounts").ClickAsync();
        await desk.At("account-number").FillAsync(hub.SignIns[3].Number);
        await desk.At("account-look").ClickAsync();
        await desk.At("account-lock").ClickAsync();
        await desk.AnswerAsync();
        await Expect(desk.At("account-state")).ToContainTextAsync("已锁定");

        await phone.Context.AddCookiesAsync([
            .. (await desk.Context.CookiesAsync()).Select(it => new Cookie
            {
                Name = it.Name,
                Value = it.Value,
                Url = hub.Origin,
            }),
        ]);
        await phone.Page.GotoAsync("/admin");
        foreach (var visitor in new[] { desk, phone })
        {
            await visitor.At("admin-name").WaitForAsync();
            foreach (var link in await visitor.Page.Locator("aside nav a").AllAsync())
            {
                await link.ClickAsync();
                await Expect(visitor.Page.Locator("h1")).ToHaveTextAsync((await link.InnerTextAsync()).Trim());
                await visitor.LoadedAsync();
                await Expect(visitor.Page.Locator(".page > [role=status], .page [role=alert]")).ToHaveCountAsync(0);
                var screen = (await link.GetAttributeAsync("data-testid"))!;
                await visitor.ShootAsync(screen);
                await visitor.CheckAccessAsync(screen);
            }
        }

        await desk.At("admin-sign-out").ClickAsync();
        await desk.At("admin-user").WaitForAsync();
        await phone.At("admin-nav-overview").ClickAsync();
        await phone.At("admin-user").WaitForAsync();
        await phone.ShootAsync("admin-sign-in");
    }

    [Fact]
    public async Task An_operators_form_outlasts_a_reload_an_expired_session_and_a_lost_answer()
    {
        await using var desk = await DemoHub.VisitAsync(hub.Origin, "operator-form", phone: false, english: false);
        var name = Operators.NewName();
        var key = await SignInFirstAsync(desk, name);
        await desk.TapAsync("admin-nav-retention");
        await desk.At("retention").Locator("button").First.ClickAsync();
        var (days, reason) = (desk.Page.Locator("dialog input").First, desk.Page.Locator("dialog input").Last);
        await days.FillAsync((await days.GetAttributeAsync("max"))!);
        await reason.FillAsync("审计要求");
        await desk.DeclineReloadAsync();

        await desk.Context.ClearCookiesAsync();
        await desk.TapAsync("retention-save");
        await desk.At("admin-user").FillAsync(name);
        await desk.At("admin-password").FillAsync(Operators.Password);
        // A code counts once.
        await desk.At("admin-code").FillAsync(Authenticator.Code(key, TestDate.Now.AddSeconds(30)));
        await desk.TapAsync("admin-submit");
        await Expect(reason).ToHaveValueAsync("审计要求");

        await desk.SendUnansweredAsync("retention-save");
        await desk.TapAsync("retention-save");
        await Expect(desk.Page.Locator("dialog")).ToHaveCountAsync(0);
        await desk.Page.ReloadAsync();
        await Expect(desk.At("retention")).ToContainTextAsync("审计要求");
    }

    [Fact]
    public async Task A_secretary_makes_a_bot_whose_message_stands_marked_in_the_chat_and_revokes_it()
    {
        await using var phone = await hub.VisitAsync("programs", phone: true);
        await phone.ReturnAsync(hub.SignIns[4]);
        await phone.GoAsync("/me/programs");
        await phone.At("bot-add").ClickAsync();
        await phone.At("token-name").FillAsync("值班表");
        await phone.ShootAsync("bot-form");
        await phone.At("token-make").ClickAsync();
        var secret = await phone.At("secret").InnerTextAsync();
        var route = new Uri(
            (await phone.Page.Locator("dialog code").Last.InnerTextAsync()).Split(' ')[^1]
        ).AbsolutePath;
        await phone.ShootAsync("bot-secret");
        await phone.CheckAccessAsync("bot-secret");
        await phone.At("secret-close").ClickAsync();
        Assert.Equal(200, await PostAsync());

        await phone.At("token-revoke").ClickAsync();
        await phone.AnswerAsync();
        Assert.Equal(401, await PostAsync());
        await phone.GoAsync($"/chat/{route.Split('/')[3]}");
        await Expect(phone.MessageWith("明天甲班")).ToContainTextAsync("值班表（机器人）");
        await phone.ShootAsync("bot-chat");

        async Task<int> PostAsync() =>
            (
                await phone.Context.APIRequest.PostAsync(
                    route,
                    new()
                    {
                        Headers = new Dictionary<string, string> { ["Authorization"] = $"Bearer {secret}" },
                        DataObject = new { clientId = "1", text = "明天甲班" },
                    }
                )
            ).Status;
    }

    /// <returns>The key of the second factor.</returns>
    private async Task<string> SignInFirstAsync(Visitor desk, string name)
    {
        await using var output = new StringWriter();
        Assert.Equal(
            0,
            await OperatorCommand
                .Create()
                .Parse(["add", name, "--data", hub.Data])
                .InvokeAsync(new InvocationConfiguration { Output = output })
        );
        await desk.GoAsync("/admin");
        await desk.At("admin-first").ClickAsync();
        await desk.At("admin-user").FillAsync(name);
        await desk.At("admin-password").FillAsync(output.ToString().Split('\n')[0].Split(": ")[1]);
        await desk.At("admin-submit").ClickAsync();
        var key = (await desk.At("admin-key").InnerTextAsync()).Replace(" ", "", StringComparison.Ordinal);
        await desk.ShootAsync("admin-key");
        await desk.CheckAccessAsync("admin-key");
        await desk.At("admin-next").FillAsync(Operators.Password);
        await desk.At("admin-code").FillAsync(Authenticator.Code(key, TestDate.Now));
        await desk.At("admin-submit").ClickAsync();
        await Expect(desk.At("admin-name")).ToHaveTextAsync(name);
        return key;
    }
}
