using Bench.Pictures;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class FirstDayTests
{
    /// <summary>The browsers go past the certificate's warning by themselves, where a person clicks twice.</summary>
    [Fact, Trait("Category", "Sound")]
    public async Task Two_people_who_reach_a_new_hub_by_its_name_hear_each_other_and_the_minutes_are_signed()
    {
        var link = ByName(await RunAsync());
        (_origin, _browser) = (ByName(_origin), await Chromium.SpeakingAsync(Visitor.Pictured));
        await using var secretary = await VisitAsync("named-secretary", phone: false);
        await using var member = await VisitAsync("named-member", phone: true);
        await Task.WhenAll(Ear.AttachAsync(secretary.Context), Ear.AttachAsync(member.Context));
        await NameAsync(secretary, link, "青禾党支部");
        await FoundBranchAsync(secretary);
        await secretary.TapAsync("slips-print");
        await member.Page.GotoAsync(
            (await secretary.At("slip").First.GetByTestId("qr").GetAttributeAsync("data-address"))!
        );
        await member.At("first-password").FillAsync(Password);
        await member.TapAsync("join-submit");
        await secretary.TapAsync("invite-finish", "nav-summon");
        await Expect(secretary.At("who-speaks")).ToContainTextAsync("HTTPS");
        await secretary.TapAsync("summon-quick");
        await member.TapAsync("now-live-enter");

        await secretary.TapAsync("microphone-open");
        await Ear.HearsSpeechAsync(member.Page);
        Assert.StartsWith("https://", member.Page.Url, StringComparison.Ordinal);
        await member.ShootAsync("listening");
        await secretary.TapAsync("microphone-close");
        await member.TapAsync("microphone-open");
        await Ear.HearsSpeechAsync(secretary.Page);

        await Expect(secretary.At("console-present")).ToContainTextAsync("2");
        await secretary.ShootAsync("listening");
        await secretary.TapAsync("console-close", "ask-confirm", "minutes-sign", "ask-confirm");
        await secretary.At("minutes-amend").WaitForAsync();
        await Expect(member.At("call")).ToHaveCountAsync(0);
        Assert.True(_faults.Count == 0, string.Join("\n", _faults));

        static string ByName(string address) =>
            address.Replace("http://127.0.0.1", $"https://{Chromium.PlainHost}", StringComparison.Ordinal);
    }
}
