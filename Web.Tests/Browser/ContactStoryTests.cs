using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// A secretary, an enterprise's contact, a bank and an applicant, of whom only the first has an account.
/// </summary>
[Trait("Category", "Browser")]
public sealed class ContactStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_contact_files_and_gets_an_attestation_which_the_secretary_revokes()
    {
        await using var secretary = await hub.VisitAsync("contact-secretary", phone: false);
        await using var contact = await hub.VisitAsync("contact", phone: true);
        await using var bank = await hub.VisitAsync("contact-bank", phone: true, "en-GB");
        await secretary.ReturnAsync(hub.SignIns[4]);
        await secretary.GoAsync("/org/enterprises/e-0000000000000000000009");
        await ActAsync(secretary, "link-revoke");
        await ActAsync(secretary, "link-give", ("contact-name", "周敏"));
        await contact.Page.GotoAsync(await secretary.At("copy-field").InputValueAsync());
        await secretary.ShootAsync("link");
        await secretary.At("link-close").ClickAsync();

        await secretary.GoAsync("/org/contracts");
        var (name, filings) = (
            (await (await secretary.Context.APIRequest.GetAsync("/api/me")).JsonAsync())!
                .Value.GetProperty("name")
                .GetString()!,
            secretary.At("filing")
        );
        await Expect(filings).ToHaveCountAsync(1);
        await contact.At("file").ClickAsync();
        await contact.Page.Locator("[type=date]").FillAsync($"{TestDate.Now.AddDays(-2):yyyy-MM-dd}");
        await SendAsync(contact, "file", ("whose", name), ("text", "工作地点改到滨江园区"));
        await Expect(filings.First).ToContainTextAsync("滨江园区");
        await Expect(contact.At("filed-late")).ToBeVisibleAsync();

        // The request of the contact before needs the new one's consent too.
        await secretary.TapAsync("place-back", "to-attestations");
        await ActAsync(contact, "consent");
        await ActAsync(secretary, "consent");
        await bank.Page.GotoAsync((await contact.At("attestation-open").GetAttributeAsync("href"))!);
        await Expect(bank.At("verdict")).ToHaveTextAsync("Valid");
        await Look.LookAsync(bank, "attestation");
        await Look.LookAsync(contact, "page");

        await ActAsync(secretary, "revoke");
        await Expect(contact.At("attestation")).ToHaveAttributeAsync("data-state", "revoked");
        await bank.Page.ReloadAsync();
        await Expect(bank.At("verdict")).ToHaveTextAsync("Not valid");

        await bank.Page.GotoAsync("/selections");
        await ActAsync(bank, "apply", ("name", "高远"), ("phone", "13800138000"), ("text", "做过五年党务"));
        await bank.At("link-close").ClickAsync();
        await Expect(bank.At("application")).ToHaveAttributeAsync("data-stage", "test");
        await Look.LookAsync(bank, "applicant", "h1");
    }

    private static async Task ActAsync(Visitor visitor, string button, params (string Field, string Text)[] typed)
    {
        await visitor.At(button).ClickAsync();
        await SendAsync(visitor, button, typed);
    }

    private static async Task SendAsync(Visitor visitor, string button, params (string Field, string Text)[] typed)
    {
        foreach (var (field, text) in typed)
        {
            await visitor.At(field).FillAsync(text);
        }

        await visitor.At($"{button}-send").ClickAsync();
        await Expect(visitor.At($"{button}-send")).ToHaveCountAsync(0);
    }
}
