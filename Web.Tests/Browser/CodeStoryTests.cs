using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// A member who has forgotten the password, and the deputy on the phone, at 360 px and at 1440 px, in both languages.
/// </summary>
[Trait("Category", "Browser")]
public sealed class CodeStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Theory]
    [InlineData(true, "zh-CN")]
    [InlineData(false, "en-GB")]
    public async Task A_forgotten_password_is_helped_by_an_officer_with_a_code_that_is_read_out(
        bool phone,
        string locale
    )
    {
        var (number, _) = hub.SignIns[phone ? 1 : 4];
        await using var officer = await hub.VisitAsync($"code-officer-{(phone ? 360 : 1440)}", phone, locale);
        await using var member = await hub.VisitAsync($"code-member-{(phone ? 360 : 1440)}", phone, locale);
        await member.Page.GotoAsync("/sign-in");
        await member.At("sign-in-forgot").ClickAsync();
        await Expect(member.Page.Locator("main")).ToContainTextAsync(member.Says("新的登录码", "new sign-in code"));
        await member.Page.GoBackAsync();

        // The member's deputy; for the branch's secretary, somebody above.
        await officer.ReturnAsync(hub.SignIns[phone ? 5 : 6]);
        await officer.GoAsync("/org");
        await officer.OpenPlaceAsync("members");
        var name = await NameOfAsync(hub.SignIns[phone ? 1 : 4]);
        await officer.At("file-words").FillAsync(name);
        await officer.At("file-line").Filter(new() { HasText = name }).First.ClickAsync();
        await officer.At("code-ask").WaitForAsync();
        await officer.ShootAsync("file");
        await officer.CheckAccessAsync("file");
        await officer.At("code-ask").ClickAsync();
        await officer.ShootAsync("code-ask");
        await officer.At("code-confirm").ClickAsync();
        await officer.At("code").WaitForAsync();
        var code = string.Join(' ', await officer.At("code").Locator("span").AllInnerTextsAsync());
        await officer.ShootAsync("code");
        await officer.CheckAccessAsync("code");

        await member.At("sign-in-number").FillAsync(number);
        await member.At("sign-in-password").FillAsync(code);
        await member.At("sign-in-submit").ClickAsync();
        await member.At("password-current").FillAsync(code);
        await SetAsync("woaini1314520");
        await Expect(member.At("refusal")).ToContainTextAsync(member.Says("不相关的词", "unrelated words"));
        await member.ShootAsync("password-weak");
        await member.CheckAccessAsync("password-weak");
        await SetAsync("hongcha-xueshan-luotuo");
        await member.At("nav-now").WaitForAsync();
        await member.At("notice-code").WaitForAsync();
        await member.ShootAsync("code-notice");
        await member.CheckAccessAsync("code-notice");

        async Task SetAsync(string password)
        {
            await member.At("password-next").FillAsync(password);
            await member.At("password-again").FillAsync(password);
            await member.At("password-submit").ClickAsync();
        }
    }

    [Fact]
    public async Task A_passkey_is_the_second_step_until_the_hub_gets_another_address_and_then_a_recovery_code_is()
    {
        // Browsers make no passkeys for an IP address.
        await using var member = await DemoHub.VisitAsync(
            hub.Origin.Replace("127.0.0.1", "localhost", StringComparison.Ordinal),
            "passkey",
            phone: true,
            english: false
        );
        var chromium = await member.Context.NewCDPSessionAsync(member.Page);
        await chromium.SendAsync("WebAuthn.enable");
        await chromium.SendAsync(
            "WebAuthn.addVirtualAuthenticator",
            new()
            {
                ["options"] = new
                {
                    protocol = "ctap2",
                    transport = "internal",
                    hasResidentKey = true,
                    hasUserVerification = true,
                    isUserVerified = true,
                },
            }
        );
        await member.ReturnAsync(hub.SignIns[2]);
        await member.GoAsync("/me/account");
        await member.At("add-passkey").ClickAsync();
        await Expect(member.At("recovery-codes").Locator("li")).ToHaveCountAsync(10);
        var recovery = await member.At("recovery-codes").Locator("li").First.InnerTextAsync();
        await member.ShootAsync("recovery-codes");

        await FirstStepAsync("/me/account");
        await member.At("second-passkey").ClickAsync();
        await member.At("factor-passkey").WaitForAsync();
        await member.CheckAccessAsync("account");

        await FirstStepAsync($"{hub.Origin}/me/account");
        await member.At("second-code").FillAsync(recovery);
        await Expect(member.At("second-passkey")).ToHaveCountAsync(0);
        await member.CheckAccessAsync("second-step");
        await member.At("second-submit").ClickAsync();
        await Expect(member.At("factor-passkey")).ToContainTextAsync("已失效");

        async Task FirstStepAsync(string page)
        {
            await member.Context.ClearCookiesAsync();
            await member.Page.GotoAsync(page);
            await member.At("sign-in-number").FillAsync(hub.SignIns[2].Number);
            await member.At("sign-in-password").FillAsync(hub.SignIns[2].Password);
            await member.At("sign-in-submit").ClickAsync();
        }
    }

    private async Task<string> NameOfAsync((string Number, string Password) person)
    {
        await using var visitor = await hub.VisitAsync("code-name", phone: true);
        await visitor.ReturnAsync(person);
        return visitor.Name;
    }
}
