using Microsoft.Playwright;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A hub that was upgraded, has no operator, and has been off over a holiday.</summary>
[Trait("Category", "Browser")]
public sealed class SafekeepingStoryTests : IAsyncLifetime
{
    private StartedHub Hub { get; } = new();

    private HubDatabase Database => Hub.Get<HubDatabase>();

    public async Task InitializeAsync()
    {
        await Hub.StartAsync();
        await Hub.AddTenantAsync();
    }

    public async Task DisposeAsync() => await Hub.DisposeAsync();

    [Fact]
    public async Task From_her_to_do_list_the_top_secretary_saves_the_key_and_releases_the_deletions()
    {
        await Database.Execute($"update trusted_time set at = {TimeProvider.System.Now().AddDays(-9)}");
        await Database.Execute($"insert into deletion (kind, at, held) values ({DataKind.Backups}, 0, 6)");
        await using var secretary = await VisitAsync("safekeeping", Tenant.OfficerAbove);
        await secretary.Page.GotoAsync("/org");
        await secretary.At("matter-deletions").WaitForAsync();
        await secretary.ShootAsync("desk");
        await secretary.At("matter-backupKey").GetByRole(AriaRole.Link).First.ClickAsync();

        var download = await secretary.Page.RunAndWaitForDownloadAsync(() => secretary.TapAsync("key-download"));
        await download.SaveAsAsync(Hub.Folder["key.txt"]);
        await Expect(secretary.At("held-deletions")).ToContainTextAsync("每日备份");
        Assert.Empty(await Look.EverywhereAsync(secretary, "waiting"));
        await secretary.At("key-file").SetInputFilesAsync(Hub.Folder["key.txt"]);
        await secretary.At("key-saved").WaitForAsync();
        await secretary.TapAsync("clock-confirm", "ask-confirm");
        await Expect(secretary.At("clock-doubt")).ToHaveCountAsync(0);
        await secretary.TapAsync("held-release", "ask-confirm");

        await secretary.At("none-waits").WaitForAsync();
    }

    [Fact]
    public async Task A_member_whose_calendar_address_has_ended_is_led_to_a_new_one()
    {
        await Hub.Get<CalendarAddresses>().Set(Tenant.Member.Id, SessionToken.Create());
        await Database.Execute($"update calendar_address set at = {TimeProvider.System.Now().AddDays(-400)}");
        await using var member = await VisitAsync("calendar-ended", Tenant.Member);

        await member.At("notices").GetByText("日历订阅已到期").ClickAsync();
        await member.At("calendar-stop").WaitForAsync();
        Assert.Empty(await Look.EverywhereAsync(member, "ended"));
        await member.TapAsync("calendar-add");

        await Expect(member.Page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();
    }

    private async Task<Visitor> VisitAsync(string name, Person person)
    {
        var visitor = await DemoHub.VisitAsync(
            $"http://127.0.0.1:{Hub.Port}",
            name,
            phone: true,
            english: false,
            clock: TimeProvider.System
        );
        await visitor.SignInAsync((person.Number, Person.Password));
        return visitor;
    }
}
