using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Core.Internal;
using Platform.Core;
using Platform.Storage;
using Web.Live;
using Web.Tests.Live;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>大家说 from its question to its result. The parts share one hub, whose clock only moves forward.</summary>
[Trait("Database", "Both")]
public sealed partial class RoundTests(RecordingHub hub) : IClassFixture<RecordingHub>
{
    private const string Bus = "末班车推迟到十点四十五，等一等晚班。",
        Canteen = "食堂留一个窗口到一点半。",
        BusAgain = "末班车推迟半小时",
        Parking = "=停车位改成抽签",
        Rude = "某某就是个饭桶";

    private static readonly Person Chair = Tenant.Officer,
        Above = Tenant.OfficerAbove;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    private static string[] Texts(JsonElement list, string field = "text") =>
        [.. list.EnumerateArray().Select(it => it.GetProperty(field).ToString())];

    private static JsonElement[] Opinions(JsonElement round) => [.. round.GetProperty("opinions").EnumerateArray()];

    private static (int, int) CountsOf(JsonElement opinion) =>
        (opinion.GetProperty("judged").GetInt32(), opinion.GetProperty("agreed").GetInt32());

    private async Task<(HeldRound Round, Person[] People, Actor[] Actors)> Open(int count = 8)
    {
        var people = new Person[count];
        for (var n = 0; n < count; n++)
        {
            people[n] = await hub.AddMemberAsync();
        }

        var actors = await Task.WhenAll(people.Select(hub.ActorAsync));
        return (await HeldRound.OpenAsync(hub, await hub.OpenAsync(), actors), people, actors);
    }

    /// <summary>Eight people, of whom five write. Of the seven who judge each, 6, 5, 4, 3 and 1 agree.</summary>
    private async Task<(HeldRound Round, Person[] People, string[] Ids, string RudeKey)> Hold(
        RoundStage until = RoundStage.Published
    )
    {
        var (round, people, actors) = await Open();
        string[] texts = [Bus, Canteen, BusAgain, Parking, Rude];
        var (ids, key) = (new string[texts.Length], HeldRound.NewKey());
        for (var n = 0; n < texts.Length; n++)
        {
            ids[n] = await round.GiveAsync(actors[n], texts[n], n == 4 ? key : null, named: n == 1);
        }

        await round.AdvanceAsync(RoundStage.Judging);
        var ayes = texts.Zip([6, 5, 4, 3, 1]).ToDictionary();
        foreach (var actor in actors)
        {
            await round.JudgeAsync(actor, text => ayes[text]-- > 0 ? Stance.Agree : Stance.Disagree);
        }

        foreach (var stage in new[] { RoundStage.Closed, RoundStage.Published }.Where(it => it <= until))
        {
            await round.AdvanceAsync(stage);
        }

        return (round, people, ids, key);
    }

    private async Task Pass(HeldRound round, TimeSpan time)
    {
        hub.Clock.Elapse(time);
        await hub.Services.GetServices<IHostedService>().OfType<GatewayNode>().Single().Register();
        await round.Grain.Tick();
    }

    private static async Task Restart(HeldRound round) =>
        await round.Grain.Cast<IGrainManagementExtension>().DeactivateOnIdle();

    private async Task<string[]> Earners(HeldRound round)
    {
        await round.Grain.Tick();
        var source = $"{round.Gathering}/%";
        return
        [
            .. await Database.Query<string>(
                $"""
                select member from award_due where rule = 'poll' and source like {source}
                union select member from ledger where rule = 'poll' and source like {source} order by member
                """
            ),
        ];
    }

    [Fact]
    public async Task A_round_on_the_wire()
    {
        var (id, key) = (await hub.OpenAsync(), HeldRound.NewKey());
        await using var chair = await RoomClient.EnterAsync(hub, Chair, id);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, id);
        Assert.True(
            (await chair.Hub.Ask("OpenRound", id, "c-1", " 先办哪一件？", null)).GetProperty("ok").GetBoolean()
        );
        var notice = (await member.EntryAsync(static it => it.TryGetProperty("proceedings", out _)))
            .GetProperty("proceedings")
            .GetProperty("round");
        var at = notice.GetProperty("openedAt").GetInt64();

        var given = await chair.Hub.Ask("GiveOpinion", id, 1, key, Bus, false);
        var opinion = given.GetProperty("hand").GetProperty("own").GetProperty("id").GetString();
        await chair.Hub.Ask("EndWriting", id, 1);
        var dealt = await member.Hub.Ask("DealOpinion", id, 1, false);
        var judged = await member.Hub.Ask("JudgeOpinion", id, 1, opinion, "agree", false);

        Same(
            $$"""{"number":1,"question":"先办哪一件？","stage":"writing","openedAt":{{at}},"writingEndsAt":{{at + 180_000}},"endsAt":{{at + 300_000}},"revision":0}""",
            notice
        );
        Same(
            $$$"""{"ok":true,"hand":{"people":1,"opinions":1,"judged":0,"own":{"id":"{{{opinion}}}","text":"{{{Bus}}}","joined":false,"hidden":false,"withdrawn":false},"unread":0,"left":0}}""",
            given
        );
        Same(
            $$$"""{"ok":true,"hand":{"people":1,"opinions":1,"judged":0,"next":{"id":"{{{opinion}}}","text":"{{{Bus}}}"},"unread":1,"left":1}}""",
            dealt
        );
        Same(
            $$$"""{"ok":true,"hand":{"people":2,"opinions":1,"judged":1,"last":{"id":"{{{opinion}}}","text":"{{{Bus}}}"},"unread":0,"left":0}}""",
            judged
        );

        static void Same(string golden, JsonElement sent) =>
            Assert.True(JsonElement.DeepEquals(JsonDocument.Parse(golden).RootElement, sent), sent.ToString());
    }

    [Fact]
    public async Task The_room_reads_the_leading_opinions_over_its_socket_as_a_request_would_give_them()
    {
        var (round, people, ids, _) = await Hold(RoundStage.Closed);
        await using var member = await RoomClient.EnterAsync(hub, people[0], round.Gathering);
        Assert.Empty(Opinions(await ReadAsync(member)));

        await round.AdvanceAsync(RoundStage.Published);

        var read = await ReadAsync(member);
        Assert.Equal([Bus, Canteen, BusAgain], Texts(read.GetProperty("opinions")));
        Assert.Equal((5, 3), (read.GetProperty("total").GetInt32(), read.GetProperty("next").GetInt32()));
        await hub.DoAsync(
            people[1],
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        await using var above = await RoomClient.EnterAsync(hub, Above, round.Gathering);
        foreach (var (client, person) in new[] { (member, people[0]), (above, Above) })
        {
            Assert.Equal(
                Opinions(await round.ResultAsync(person))[..3].Select(static it => it.GetRawText()),
                Opinions(await ReadAsync(client)).Select(static it => it.GetRawText())
            );
        }

        Assert.DoesNotContain(people[1].Id, (await ReadAsync(above)).GetRawText(), StringComparison.Ordinal);

        // A hiding shows at once, also to somebody who has just read the result.
        await ReadAsync(member);
        await round.ActAsync(Chair, ids[0], "hide", new { reason = "离题" });
        Assert.Equal([Canteen, BusAgain, Parking], Texts((await ReadAsync(member)).GetProperty("opinions")));

        foreach (var opinion in ids)
        {
            Assert.Equal(
                (await round.PostAsync(people[0], "rounds/opinions/find", new { opinion })).Json.GetRawText(),
                (await member.Hub.Ask("FindOpinion", round.Gathering, opinion)).GetProperty("found").GetRawText()
            );
        }

        async Task<JsonElement> ReadAsync(RoomClient client) =>
            (await client.Hub.Ask("ReadRound", round.Gathering, 1)).GetProperty("round");
    }

    [Fact]
    public async Task Time_ends_the_writing_then_the_round_and_the_meeting_waits_for_it()
    {
        var (round, _, actors) = await Open(2);
        await round.GiveAsync(actors[0], Bus);
        await hub.SubmitAsync(
            round.Gathering,
            new ExtendRound(round.Chair, 1, 30),
            new ExtendRound(round.Chair, 1, 30)
        );

        await Pass(round, TimeSpan.FromMinutes(28));
        var late = await round.Grain.Submit(
            "test",
            [new Enter(actors[1], "d-2"), new GiveOpinion(actors[1], 1, HeldRound.NewKey(), Canteen)]
        );
        Assert.Equal(
            (RoundStage.Judging, "round.writing-over"),
            ((await round.NoticeAsync()).Stage, late[1].Refusal?.Rule)
        );
        Assert.Equal(Bus, (await round.MoveAsync(new DealOpinion(actors[1], 1))).Next!.Text);

        await Pass(round, TimeSpan.FromMinutes(2));
        Assert.Equal(RoundStage.Published, (await round.NoticeAsync()).Stage);
        Assert.Equal([Bus], Texts((await round.ResultAsync(Tenant.Member)).GetProperty("opinions")));
    }

    [Fact]
    public async Task The_order_is_by_the_lower_bound_and_members_get_it_once_it_is_published()
    {
        var (round, people, _, _) = await Hold(RoundStage.Closed);
        Assert.Empty(Opinions(await round.ResultAsync(people[0])));

        await round.AdvanceAsync(RoundStage.Published);

        var result = await round.ResultAsync(people[0]);
        Assert.Equal([Bus, Canteen, BusAgain, Parking, Rude], Texts(result.GetProperty("opinions")));
        Assert.Equal([(7, 6), (7, 5), (7, 4), (7, 3), (7, 1)], Opinions(result).Select(CountsOf));
        Assert.Equal((8, 7), (result.GetProperty("people").GetInt32(), result.GetProperty("leastSeen").GetInt32()));
        Assert.Equal(
            [null, people[1].Name, null, null, null],
            Opinions(result).Select(static it => it.TryGetProperty("author", out var by) ? by.Text("name") : null)
        );
        Assert.Equal(
            [BusAgain, Parking],
            Texts((await round.ResultAsync(people[0], "divisive")).GetProperty("opinions"))
        );
    }

    [Fact]
    public async Task A_restart_in_the_middle_of_a_round_loses_no_judgment_and_counts_none_twice()
    {
        var (round, _, actors) = await Open(6);
        var key = HeldRound.NewKey();
        var bus = await round.GiveAsync(actors[0], Bus, key);
        await round.AdvanceAsync(RoundStage.Judging);
        foreach (var actor in actors[1..])
        {
            await round.MoveAsync(new DealOpinion(actor, 1));
            await round.MoveAsync(new JudgeOpinion(actor, 1, bus, Stance.Agree));
        }

        await Restart(round);
        await hub.SubmitAsync(round.Gathering, [.. actors.Select(static it => new Enter(it, "d-2"))]);
        Assert.Equal(bus, await round.GiveAsync(actors[0], Bus, key));
        await round.MoveAsync(new JudgeOpinion(actors[1], 1, bus, Stance.Agree));
        await round.MoveAsync(new JudgeOpinion(actors[2], 1, bus, Stance.Disagree));
        await round.AdvanceAsync(RoundStage.Closed);

        Assert.Equal((5, 4), CountsOf(Assert.Single(Opinions(await round.ResultAsync(Chair)))));
    }

    [Fact]
    public async Task A_round_whose_seal_is_lost_ends_with_its_opinions_and_without_counts()
    {
        var (round, _, _, _) = await Hold(RoundStage.Judging);
        await Restart(round);
        await Database.Execute(
            $"update ballot_count set counts = '', earlier = '' where gathering = {round.Gathering}"
        );

        await round.Grain.Tick();

        var result = await round.ResultAsync(Chair);
        Assert.Equal(("closed", 5), (result.Text("stage"), Opinions(result).Length));
        Assert.DoesNotMatch("\"(people|judged|agreed|place)\"", result.GetRawText());
    }

    [Fact]
    public async Task A_merge_adds_no_judgments_only_leads_ahead_and_can_be_taken_back()
    {
        var (round, _, ids, _) = await Hold(RoundStage.Closed);
        var alike = (await round.GetAsync(Chair, "rounds/1/alike")).Json;
        Assert.Equal([ids[0]], Texts(alike, "opinion"));
        Assert.Equal([BusAgain], Texts(alike[0].GetProperty("alike")));
        Assert.Equal(1, alike[0].GetProperty("total").GetInt32());
        Assert.Equal(
            [ids[0]],
            Texts((await round.GetAsync(Chair, $"rounds/1/alike?opinion={ids[0]}")).Json, "opinion")
        );
        Assert.Empty(Texts((await round.GetAsync(Chair, $"rounds/1/alike?opinion={ids[1]}")).Json, "opinion"));
        await round.ActAsync(Chair, ids[2], "merge", new { opinions = new[] { ids[0] } }, "opinion.merge-up");

        await round.ActAsync(Chair, ids[0], "merge", new { opinions = new[] { ids[2] } });

        var merged = Opinions(await round.ResultAsync(Chair));
        Assert.Equal(
            (4, (7, 6), 1),
            (merged.Length, CountsOf(merged[0]), merged[0].GetProperty("alsoSaid").GetInt32())
        );
        Assert.Equal([BusAgain], Texts(merged[0].GetProperty("merged")));
        var own = (await round.PostAsync(Chair, "rounds/opinions/find", new { opinion = ids[2] })).Json;
        Assert.Equal(1, own.GetProperty("mergedInto").GetProperty("place").GetInt32());

        await round.ActAsync(Chair, ids[2], "unmerge", new { });
        Assert.Equal(5, Opinions(await round.ResultAsync(Chair)).Length);
    }

    [Fact]
    public async Task A_round_without_an_opinion_is_in_no_list_and_the_next_can_begin()
    {
        var (round, _, _) = await Open(1);
        var second = await round.Grain.Submit("test", [new OpenRound(round.Chair, "c-2", "再问", 5)]);
        Assert.Equal("round.running", second[0].Refusal?.Rule);

        var next = await HeldRound.OpenAsync(hub, round.Gathering);

        var rounds = (await next.GetAsync(Chair, "discussion")).Json.GetProperty("discussion").GetProperty("rounds");
        Assert.Equal(["2"], Texts(rounds, "number"));
    }
}
