using System.Net;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed class CalendarFileTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task An_independent_library_reads_the_meeting_with_its_alarm_and_the_calendars_name()
    {
        var gathering = await hub.PlanAsync();
        using var member = await hub.CallAsync(Tenant.Member);
        var file = (await member.GetAsync($"/api/gatherings/{gathering}/calendar.ics")).Expect(HttpStatusCode.OK);

        var calendar = await SecondOpinion.AskAsync("calendar.mjs", file.Text);

        Assert.Equal(("会议", "PT1H"), ((string?)calendar["name"], (string?)calendar["refresh"]));
        var meeting = Assert.Single(calendar["events"]!.AsArray())!;
        Assert.Equal((gathering, "[-900]"), ((string?)meeting["id"], meeting["alarms"]!.ToJsonString()));
        Assert.InRange((long)meeting["starts"]! - hub.Clock.GetUtcNow().ToUnixTimeSeconds(), 3_000, 3_600);
    }
}
