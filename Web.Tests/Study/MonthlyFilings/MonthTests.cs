using System.Net;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Study;

/// <summary>A dispute about a figure, from the member's tap to the officer's answer.</summary>
[Trait("Database", "Both")]
public sealed class MonthTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Who_decides_a_dispute_sees_the_line_and_the_member_sees_who_looked()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        // On the 1st, the month before is shown by default, and nobody was a member yet.
        var running = $"/api/me/month?month={HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()):yyyy-MM}";
        var line = (await member.GetAsync(running)).Expect(HttpStatusCode.OK).Json;
        var month = line.GetProperty("month").GetString();
        Assert.Equal(
            [
                "days",
                "columns",
                "items",
                "reflections",
                "articles",
                "lessons",
                "suggestions",
                "spoke",
                "expected",
                "attended",
            ],
            line.GetProperty("figures").EnumerateArray().Select(static it => it.GetProperty("figure").GetString())
        );
        (await member.GetAsync("/api/me/month?month=2020-01")).Expect(HttpStatusCode.BadRequest);
        var id = (
            await member.PostAsync(
                "/api/me/corrections",
                $$"""{"requestId":"r-dispute","field":"figure","about":"{{month}}/days"}"""
            )
        )
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("id")
            .GetString();

        using var officer = await hub.SignInAsync(Tenant.Officer);
        var shown = (await officer.GetAsync($"/api/corrections/{id}/line")).Expect(HttpStatusCode.OK);
        foreach (var word in new[] { "minutes", "seconds", "title", "points", "item\"" })
        {
            Assert.DoesNotContain(word, shown.Text, StringComparison.OrdinalIgnoreCase);
        }

        Assert.Contains(
            "month.look",
            (await member.GetAsync("/api/me/looks"))
                .Json.GetProperty("looks")
                .EnumerateArray()
                .Select(static it => it.GetProperty("action").GetString())
        );
        (
            await officer.PostAsync(
                $"/api/corrections/{id}/decide",
                """{"requestId":"r-decide","apply":true,"figure":9,"answer":"那几天手机没有信号"}"""
            )
        ).Expect(HttpStatusCode.OK);
        Assert.Contains("disputeAnswered", (await member.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);
        Assert.Equal(
            9,
            (await member.GetAsync(running)).Json.GetProperty("figures")[0].GetProperty("count").GetInt32()
        );

        // Once it is settled, the line is closed again.
        (await officer.GetAsync($"/api/corrections/{id}/line")).Expect(HttpStatusCode.NotFound);
    }
}
