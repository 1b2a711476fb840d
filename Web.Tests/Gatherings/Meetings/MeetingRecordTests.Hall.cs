using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class MeetingRecordTests
{
    [Fact]
    public async Task A_paired_screen_shows_gate_ballots_and_result_without_names_until_the_meeting_ends()
    {
        var id = await Call(GatheringType.BranchMeeting);
        using var screen = hub.Anonymous();
        var cookie = (await screen.PostAsync("/api/hall")).Cookie!.Split(';')[0];
        var traffic = "";
        var code = $"{(await Look()).GetProperty("code")}";
        await Do(Secretary, $"{id}/screens", new { requestId = Request, code });
        await Do(Secretary, $"{await Call()}/screens", new { requestId = Request, code }, "hall.pairing");
        Assert.Equal("{}", (await screen.GetAsync("/api/hall")).Text);

        await Come(id, Secretary, Above);
        Assert.Equal("""{"present":1,"needed":2}""", await Shown("gate"));
        await Come(id, Member);
        await Say(id, Member, "private");
        var seq = await Say(id, Member, "lamps");
        await Do(Secretary, $"{id}/pin", new { seq });
        Assert.Equal("lamps", await Shown("pinned"));
        await hub.SubmitAsync(id, new Hide(await As(Secretary), seq, "离题"));
        Assert.Equal("", await Shown("pinned"));

        await VoteAye(id, Secretary, Member);
        Assert.EndsWith(
            """ballots":2,"passed":false,"candidates":[]}""",
            await Shown("vote"),
            StringComparison.Ordinal
        );
        await Do(Secretary, $"{id}/votes/v-1/close", new { });
        Assert.Contains("""passed":true,"counts":[2,0,0]""", await Shown("vote"), StringComparison.Ordinal);
        Assert.All(
            Tenant.People.Select(static it => it.Key).Where(static key => key.Length > 3).Append("private"),
            secret => Assert.DoesNotContain(secret, traffic, StringComparison.Ordinal)
        );

        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        Assert.Equal("{}", $"{await Look()}");

        async Task<string> Shown(string field) =>
            (await Look()).GetProperty("hall").TryGetProperty(field, out var value) ? $"{value}" : "";

        async Task<JsonElement> Look()
        {
            var reply = await screen.SendAsync(
                new HttpRequestMessage(HttpMethod.Get, "/api/hall") { Headers = { { "Cookie", cookie } } }
            );
            traffic += reply.Text;
            return reply.Expect(HttpStatusCode.OK).Json;
        }
    }

    [Fact]
    public void The_wall_names_candidates_and_the_elected_but_no_scrutineer_or_losing_write_in()
    {
        var vote = new VoteRecord(
            "v-1",
            "election",
            "",
            "Title",
            VoteRule.Election,
            VoteMethod.Paper,
            VoteState.Closed,
            9,
            9,
            8,
            5
        )
        {
            Candidates = [new("m-a", "Ann")],
            Scrutineers = [new("m-s", "Sam")],
            Result = new VoteResult(9, 0, 0, 0, true)
            {
                Lines =
                [
                    new("m-a", "Ann", 2, 7, 0, false),
                    new("m-b", "Bo", 6, 0, 0, true),
                    new("m-c", "Cy", 1, 0, 0, true),
                ],
                Elected = ["m-b"],
            },
        };

        Assert.Equal(
            [new HallCandidate("Ann", 2, false), new HallCandidate("Bo", 6, true)],
            HallVote.From(vote, 0).Candidates
        );
        Assert.DoesNotMatch("Sam|Cy|m-", JsonSerializer.Serialize(HallVote.From(vote, 0)));
    }

    [Fact]
    public async Task The_wall_shows_how_many_a_democratic_life_meeting_needs_to_begin()
    {
        var id = await Call(GatheringType.DemocraticLife);
        await Come(id, Secretary, Above);
        var (gate, seats) = (await Read(Secretary, $"{id}/hall", "gate"), await Read(Secretary, $"{id}/hall", "seats"));
        Assert.Equal(1, gate.GetProperty("present").GetInt32());
        Assert.Equal(
            GatheringType.DemocraticLife.NeededToBegin(seats.GetProperty("expected").GetInt32()),
            gate.GetProperty("needed").GetInt32()
        );
    }

    [Fact]
    public async Task A_poll_that_is_still_open_returns_to_the_wall_after_a_vote()
    {
        var (id, chair) = (await Call(GatheringType.BranchMeeting), await As(Secretary));
        await Come(id, Secretary, Member);
        await hub.SubmitAsync(
            id,
            new PreparePoll(
                chair,
                new PollForm("p", "哪天", ["周三", "周五"], 1, Anonymous: false, Electorate.Everyone)
            ),
            new OpenPoll(chair, "p")
        );
        await VoteAye(id, Secretary, Member);
        await Do(Secretary, $"{id}/votes/v-1/close", new { });
        await hub.SubmitAsync(id, new GoToItem(chair, 1));
        Assert.Equal("哪天", (await Read(Secretary, $"{id}/hall", "poll")).GetProperty("title").GetString());
    }

    [Fact]
    public async Task The_halls_code_checks_a_member_in_changes_every_30_seconds_and_cannot_be_guessed()
    {
        var id = await Call();
        hub.Clock.Advance(TimeSpan.FromSeconds(60 - Now.Second));
        var old = $"{await Read(Secretary, $"{id}/hall", "code")}";
        hub.Clock.Advance(TimeSpan.FromSeconds(30));
        Assert.NotEqual(old, $"{await Read(Secretary, $"{id}/hall", "code")}");
        hub.Clock.Advance(TimeSpan.FromSeconds(30));
        for (var guess = 0; guess < 10; guess++)
        {
            await Do(Other, $"{id}/check-in", new { code = old }, "hall.code");
        }

        var code = $"{await Read(Secretary, $"{id}/hall", "code")}";
        await Do(Other, $"{id}/check-in", new { code }, "hall.tries");
        await Do(Member, $"{id}/check-in", new { code });
        await Do(Tenant.OffRoster, $"/api/guest/{id}/enter", new { name = "周经理", code = old });
        Assert.Equal(1, Present(await Read(Secretary, $"{id}/hall", "seats")));
    }
}
