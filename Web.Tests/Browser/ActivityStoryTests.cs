using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class ActivityStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_member_proposes_an_activity_a_branch_hosts_it_and_both_meet_in_its_gathering()
    {
        await using var phone = await hub.VisitAsync("activity", phone: true);
        await using var secretary = await hub.VisitAsync("activity-host", phone: false);
        await Task.WhenAll(phone.ReturnAsync(hub.SignIns[1]), secretary.ReturnAsync(hub.SignIns[4]));
        await phone.GoAsync("/");
        await phone.At("nav-branch").ClickAsync();
        await phone.At("tab-all").ClickAsync();
        await phone.At("activity-propose").ClickAsync();
        await phone.At("plan-title").FillAsync("夜班安全分享会");
        await phone.At("plan-place").FillAsync("三号门");
        await phone.At("plan-from").FillAsync(In(minutes: 10));
        await phone.At("plan-to").FillAsync(In(minutes: 130));
        await phone.At("plan-save").ClickAsync();
        await Expect(phone.At("activity-state")).ToHaveTextAsync(phone.Says("待安排", "Proposed"));

        await secretary.GoAsync(new Uri(phone.Page.Url).AbsolutePath);
        await secretary.At("activity-seek").ClickAsync();
        await secretary.At("way-bid").CheckAsync();
        await secretary.ShootAsync("activity-seek");
        await secretary.At("way-own").CheckAsync();
        await secretary.At("seek-send").ClickAsync();
        await phone.At("activity-join").ClickAsync();
        await Expect(secretary.At("activity-places")).ToContainTextAsync(secretary.Says("1/30", "1 of 30"));
        await Expect(secretary.At("roster")).ToContainTextAsync(phone.Name);

        await secretary.At("activity-room").ClickAsync();
        await phone.At("activity-enter").ClickAsync();
        await secretary.SayAsync("欢迎大家");
        await Expect(phone.MessageWith("欢迎大家")).ToBeVisibleAsync();

        static string In(int minutes) =>
            TestDate
                .Now.UtcDateTime.AddHours(8)
                .AddMinutes(minutes)
                .ToString("yyyy-MM-ddTHH:mm", System.Globalization.CultureInfo.InvariantCulture);
    }
}
