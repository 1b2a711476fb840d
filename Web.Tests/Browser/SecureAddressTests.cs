using System.Text.Json;
using Bench.Pictures;
using Microsoft.Playwright;
using Platform.Organisation;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A hub without a certificate that allows plain HTTP, opened by a name that is no secure context.</summary>
[Trait("Category", "Browser")]
public sealed class SecureAddressTests : IAsyncLifetime
{
    private const string Recording = "/study/lessons/new";
    private static readonly (string, string) Member = (Tenant.Member.Number, Person.Password);

    private StartedHub Hub { get; } = new();

    public Task InitializeAsync() => Hub.StartAsync(static it => it with { PlainHttp = true });

    public async Task DisposeAsync() => await Hub.DisposeAsync();

    [Fact]
    public async Task One_button_leads_to_the_same_page_at_the_secure_address_signed_in()
    {
        await Hub.AddTenantAsync();
        await using var phone = await VisitAsync("secure-phone", Hub.Plain);
        await phone.SignInAsync(Member);
        await phone.GoAsync(Recording);
        await phone.TapAsync("speak-securely");
        await Expect(phone.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("继续前往");
        await phone.ShootAsync("sheet");

        await phone.TapAsync("speak-securely-go");

        await phone.At("record-voice").WaitForAsync();
        Assert.Equal(Hub.Secure + Recording, phone.Page.Url);
        await phone.Page.GotoAsync(Hub.Plain + Recording);
        await phone.At("speak-securely").WaitForAsync();
    }

    [Fact]
    public async Task From_a_messenger_the_phones_browser_arrives_signed_in()
    {
        await Hub.AddTenantAsync();
        await using var messenger = await VisitAsync("secure-messenger", Hub.Plain);
        await messenger.Context.AddInitScriptAsync(
            "Object.defineProperty(navigator, 'userAgent', { value: navigator.userAgent + ' MicroMessenger/8.0' })"
        );
        await messenger.SignInAsync(Member);
        await messenger.GoAsync(Recording);
        await messenger.TapAsync("speak-securely", "speak-securely-go");
        await messenger.At("secure-menu").WaitForAsync();
        await messenger.ShootAsync("menu");

        await using var browser = await VisitAsync("secure-browser", Hub.Plain);
        await browser.Page.GotoAsync(messenger.Page.Url, new() { WaitUntil = WaitUntilState.Commit });

        await browser.At("record-voice").WaitForAsync();
        Assert.Equal(Hub.Secure + Recording, browser.Page.Url);
    }

    [Fact]
    public async Task A_guest_arrives_in_the_room_in_another_browser()
    {
        await Hub.AddTenantAsync();
        var (chair, guest, id) = (new NamedCaller(Hub), new NamedCaller(Hub), TestGatherings.NewId());
        await chair.SignInAsync(Hub.Secure, Tenant.Officer);
        await chair.PostAsync(
            $"{Hub.Secure}/api/gatherings",
            new
            {
                id,
                node = Tenant.Branch,
                type = "flash",
                topic = "开放日",
                guests = true,
            }
        );
        var code = CodeOf(await chair.PostAsync($"{Hub.Secure}/api/gatherings/{id}/guest-link"));
        await guest.PostAsync($"{Hub.Plain}/api/guest/{id}/enter", new { name = "周经理", code });
        code = CodeOf(await guest.PostAsync($"{Hub.Plain}/api/guest/{id}/hand-over"));

        await using var browser = await VisitAsync("secure-guest", Hub.Plain);
        await browser.Page.GotoAsync(
            $"/secure#code={code}&guestOf={id}&to=/guest/{id}",
            new() { WaitUntil = WaitUntilState.Commit }
        );

        await browser.Page.GetByRole(AriaRole.Heading, new() { Name = "开放日" }).WaitForAsync();
        Assert.Equal($"{Hub.Secure}/guest/{id}", browser.Page.Url);

        static JsonElement CodeOf(Reply reply) => reply.Json.GetProperty("code");
    }

    [Fact]
    public async Task A_browser_with_a_secure_cookie_can_sign_in_over_http_and_the_summons_says_who_can_speak()
    {
        await Hub.AddTenantAsync();
        await using var desk = await VisitAsync("secure-summons", Hub.Plain, phone: false);
        await desk.Context.AddCookiesAsync([
            new()
            {
                Name = "hub-session",
                Value = SessionToken.Create(),
                Url = Hub.Secure,
            },
        ]);

        await desk.SignInAsync((Tenant.Officer.Number, Person.Password));

        await desk.Page.GotoAsync("/summon");
        await Expect(desk.At("who-speaks")).ToContainTextAsync("确认浏览器的警告");
        await desk.ShootAsync("form");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_set_up_takes_a_certificate_and_an_operator_withdraws_it(bool phone)
    {
        var (issuer, link) = (new TestAuthority(), $"/setup#{await Hub.Get<SetupLinks>().Issue(alone: true)}");
        await using var it = await VisitAsync($"secure-setup-{(phone ? "phone" : "desk")}", Hub.Plain, phone);
        await it.Page.GotoAsync(link);
        await Expect(it.At("who-speaks")).ToContainTextAsync("确认浏览器的警告");
        await it.ShootAsync("start");
        await it.TapAsync("certificate-upload");
        await it.At("certificate-files")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "hub.pfx",
                    MimeType = "application/x-pkcs12",
                    Buffer = issuer.Pfx(issuer.Issue(), "x1"),
                }
            );
        await it.TapAsync("certificate-check");
        await Expect(it.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("密码没有填或者不对");
        await it.ShootAsync("refused");
        await it.At("certificate-password").FillAsync("x1");
        await it.TapAsync("certificate-check");
        await it.At("certificate-details").WaitForAsync();
        await it.ShootAsync("checked");

        await it.TapAsync("certificate-install");

        await it.Page.WaitForURLAsync(Hub.Secure + link);
        await Expect(it.At("certificate-upload")).ToHaveTextAsync("更换证书");
        await it.Context.AddCookiesAsync([
            new()
            {
                Name = "hub-operator",
                Value = await Hub.Services.OperatorSessionAsync(),
                Url = Hub.Plain,
            },
        ]);
        await it.Page.GotoAsync("/admin/https");
        await Expect(it.At("certificate-details")).ToContainTextAsync("Test Issuer");
        await it.ShootAsync("console");
        await it.TapAsync("certificate-withdraw", "certificate-withdraw-send");
        await it.Page.WaitForURLAsync($"{Hub.Plain}/admin/https");
        await Expect(it.At("certificate-upload")).ToHaveTextAsync("上传证书");
    }

    private static async Task<Visitor> VisitAsync(string name, string origin, bool phone = true) =>
        await DemoHub.VisitAsync(
            origin,
            name,
            phone,
            english: false,
            browser: await Chromium.SpeakingAsync(Visitor.Pictured),
            clock: TimeProvider.System
        );
}
