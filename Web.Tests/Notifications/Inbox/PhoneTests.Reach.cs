using System.Net;
using System.Text.Json;
using Demo.Simulate;
using Grains.Gatherings;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Who counts as reminded, and why the others can't be reached.</summary>
public sealed partial class PhoneTests
{
    [Fact]
    public async Task Only_those_whom_a_message_reached_count_as_reminded_and_each_of_the_others_has_a_reason()
    {
        var (fresh, spare) = (Tenant.MustChange.Id, Tenant.Spare.Id);
        await Database.Execute($"delete from contact where member in {new[] { fresh, spare }}");
        await Database.Execute($"delete from session where member = {fresh}");
        await Database.Execute($"delete from participation where member = {fresh}");
        await Database.Execute($"update credential set must_change = 1 where member = {fresh}");
        await Database.Execute(
            $"update credential set must_change = 0 where member in {new[] { spare, Tenant.NonRegistered.Id, Tenant.Member.Id }}"
        );
        _provider.Faults = new ProviderFaults(Gone: ["Letter"]);
        var gathering = await hub.OpenAsync();
        var officer = await hub.ActorAsync(Tenant.Officer);
        await hub.SubmitAsync(gathering, new Enter(officer, "d-1"));
        await RoundAsync();
        hub.Clock.Advance(RoomLimits.SummonAgainEvery);

        await hub.SubmitAsync(gathering, new SummonAgain(officer));
        await RoundAsync();

        var absent = await AbsentAsync(gathering);
        Assert.Equal((1, 0), (absent.GetProperty("reminded").GetInt32(), absent.GetProperty("waiting").GetInt32()));
        Assert.Equal(
            [$"{fresh} notJoined", "m-letter notDelivered", $"{spare} noChannel", "m-member reminded"],
            Reasons(absent)
        );
        Assert.Equal(
            """[{"why":"notJoined","count":1},{"why":"noChannel","count":1},{"why":"notDelivered","count":1}]""",
            absent.GetProperty("reasons").GetRawText()
        );
    }

    [Fact]
    public async Task Whose_quiet_hours_outlast_the_gathering_cannot_be_reached_and_does_not_wait()
    {
        At("23:00");
        var gathering = await hub.OpenAsync();

        Assert.Empty(await RoundAsync());

        var absent = await AbsentAsync(gathering);
        Assert.Equal((0, 0), (absent.GetProperty("reminded").GetInt32(), absent.GetProperty("waiting").GetInt32()));
        Assert.Contains("m-member quietHours", Reasons(absent));
    }

    private static string[] Reasons(JsonElement absent) =>
        [
            .. absent
                .GetProperty("lines")
                .EnumerateArray()
                .Select(static it =>
                    $"{it.GetProperty("member")} {(it.TryGetProperty("remindedAt", out _) ? "reminded" : it.GetProperty("why"))}"
                ),
        ];

    private async Task<JsonElement> AbsentAsync(string gathering)
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        return (await officer.GetAsync($"/api/gatherings/{gathering}/reached?detail=true"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("absent");
    }
}
