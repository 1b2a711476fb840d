using System.Net;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class PollTests
{
    [Fact]
    public async Task The_room_sees_the_number_of_ballots_and_then_a_result_that_nobody_typed()
    {
        var meeting = await VoteFixture.SeatAsync(server);
        using var chair = await server.CallAsync(Tenant.Officer);
        await using var member = await RoomClient.EnterAsync(server, Tenant.Member, meeting);
        var votes = $"/api/gatherings/{meeting}/votes";
        (
            await chair.PostAsync(votes, """{"id":"v-1","topic":"resolution","method":"open","title":"年度计划"}""")
        ).Expect(HttpStatusCode.NoContent);
        Assert.Equal(
            "vote.marks",
            HubSocket.OutcomeOf(await member.Hub.Ask("Cast", meeting, "v-1", "b-1", new[] { 3 }, null))
        );
        Assert.True(IsOk(await member.Hub.Ask("Cast", meeting, "v-1", "b-1", new[] { 0 }, null)));
        for (var ballots = 0; ballots == 0; )
        {
            var frame = await member.FrameAsync();
            Assert.DoesNotContain("ayes", frame.GetRawText(), StringComparison.Ordinal);
            ballots = frame.TryGetProperty("voting", out var voting) ? voting.GetProperty("ballots").GetInt32() : 0;
        }

        var wrong = (
            await chair.PostAsync($"{votes}/v-1/close", """{"hands":{"ayes":0.5,"noes":-1,"abstentions":0}}""")
        ).Expect(HttpStatusCode.BadRequest);
        Assert.Equal(
            ["hands.ayes", "hands.noes"],
            wrong.Json.GetProperty("fields").EnumerateObject().Select(static field => field.Name)
        );
        (await chair.PostAsync($"{votes}/v-1/close", """{"passed":true,"ayes":3}""")).Expect(HttpStatusCode.NoContent);
        var closed = await member.EntryAsync(static entry =>
            entry.TryGetProperty("vote", out var vote) && vote.TryGetProperty("result", out _)
        );
        var result = closed.GetProperty("vote").GetProperty("result");
        Assert.Equal((1, false), (result.GetProperty("ayes").GetInt32(), result.GetProperty("passed").GetBoolean()));
    }
}
