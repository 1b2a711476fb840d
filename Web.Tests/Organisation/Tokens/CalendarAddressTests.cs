using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;
using static System.Net.HttpStatusCode;

namespace Web.Tests.Organisation;

[Trait("Database", "Both")]
public sealed class CalendarAddressTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Place = "党支部党员活动室";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task The_place_goes_only_with_the_title()
    {
        var id = await hub.PlanAsync();
        await Database.Execute($"update gathering set place = {Place} where id = {id}");
        using var member = await hub.CallAsync(Tenant.Member);

        Assert.Null(await PlaceAsync(await RenewAsync(member)));
        Assert.Null(await PlaceAsync($"/api/gatherings/{id}/calendar.ics"));
        Assert.Equal(Place, await PlaceAsync($"/api/gatherings/{id}/calendar.ics?full=true"));

        async Task<string?> PlaceAsync(string address) =>
            Assert
                .Single(Ical.Net.Calendar.Load((await member.GetAsync(address)).Text)!.Events, it => it.Uid == id)
                .Location;
    }

    [Fact]
    public async Task An_address_ends_after_a_year_and_its_member_is_told_and_can_renew_it()
    {
        using var member = await hub.CallAsync(Tenant.OffRoster);
        using var app = hub.Anonymous();
        var address = await RenewAsync(member);

        await AgeAsync(334);
        Assert.Null(await NoticeAsync());
        await AgeAsync(336);
        Assert.Equal("ending", await NoticeAsync());
        Assert.Contains("订阅到期", (await app.GetAsync(address)).Expect(OK).Text, StringComparison.Ordinal);
        await AgeAsync(365);
        Assert.Equal("ended", await NoticeAsync());
        (await app.GetAsync(address)).Expect(NotFound);

        (await app.GetAsync(await RenewAsync(member))).Expect(OK);
        Assert.Null(await NoticeAsync());

        Task AgeAsync(int days) =>
            Database.Execute(
                $"update calendar_address set at = {hub.Clock.Now().AddDays(-days)} where member = {Tenant.OffRoster.Id}"
            );

        async Task<string?> NoticeAsync() =>
            (await member.GetAsync("/api/me/notices"))
                .Expect(OK)
                .Json.GetProperty("notices")
                .EnumerateArray()
                .Where(static it => it.GetProperty("kind").GetString() == "calendar")
                .Select(static it => it.GetProperty("variant").GetString())
                .SingleOrDefault();
    }

    private static async Task<string> RenewAsync(HubCaller caller) =>
        (await caller.PostAsync("/api/me/calendar")).Expect(OK).Json.GetProperty("secret").GetString()!;
}
