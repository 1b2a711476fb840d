using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Grains.Members;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Modules.Meetings;
using Modules.Supervision;
using Platform.Core;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Starting early, reopening and voiding.</summary>
public sealed partial class MeetingRecordTests
{
    private static readonly Person[] Company = [Secretary, Member, Other];

    [Fact]
    public async Task A_planned_meeting_starts_now_with_its_length_and_its_leave()
    {
        var id = await Call(GatheringType.Lesson, TimeSpan.FromDays(2));
        await Do(Member, $"{id}/excuse", new { reason = "出差" });

        await Do(Member, $"{id}/start", new { }, "right.officer-only");
        await Do(Secretary, $"{id}/start", new { });
        await Do(Secretary, $"{id}/start", new { });

        var brief = (await Get(Member, id)).Json;
        var openedAt = brief.GetProperty("openedAt").GetInt64();
        Assert.Equal(("open", openedAt), ($"{brief.GetProperty("state")}", brief.GetProperty("opensAt").GetInt64()));
        Assert.Equal(TimeSpan.FromHours(1).TotalMilliseconds, brief.GetProperty("closesAt").GetInt64() - openedAt);
        Assert.Equal(1, brief.GetProperty("counts").GetProperty("excused").GetInt32());
        Assert.Single(await Audit.OfAsync(hub, id), static it => it.Action == PlanActions.Start);
        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        await Do(Secretary, $"{id}/start", new { }, "plan.start-over");
    }

    [Fact]
    public async Task Before_the_end_the_chair_is_told_why_it_would_not_count()
    {
        var id = await Call(GatheringType.Lesson);
        await Come(id, Secretary);
        Assert.Equal((true, true, true), await Lacks());

        await Come(id, Member, Other, Tenant.Spare);
        Assert.Equal((true, false, true), await Lacks());
        Assert.Equal(
            ["lesson"],
            Texts((await Read(Secretary, $"{id}/ending", "shortfall")).GetProperty("duties"), "id")
        );

        await Pass(id, TimeSpan.FromMinutes(50));
        Assert.Equal((false, false, false), await Lacks());
        await hub.SubmitAsync(id, new Close(await As(Secretary)));

        async Task<(bool Short, bool Few, bool NoPoints)> Lacks()
        {
            var ending = (await Get(Secretary, $"{id}/ending")).Expect(HttpStatusCode.OK).Json;
            var lacks = ending.TryGetProperty("shortfall", out var it);
            return (
                lacks && it.GetProperty("tooShort").GetBoolean(),
                lacks && it.GetProperty("tooFew").GetBoolean(),
                ending.GetProperty("noPoints").GetBoolean()
            );
        }
    }

    [Fact]
    public async Task A_reopened_meeting_goes_on_in_its_log_and_its_break_costs_no_points()
    {
        await NextDay();
        var id = await Call();
        await Come(id, Company);
        await hub.SubmitAsync(id, new MarkOnSite(await As(Secretary), Tenant.Spare.Id, On: true));
        var openedAt = (await Read(Member, id, "openedAt")).GetInt64();
        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        await Pass(id, TimeSpan.FromMinutes(25));

        await Do(Member, $"{id}/reopen", new { }, "right.officer-only");
        await Do(Secretary, $"{id}/reopen", new { });
        await Do(Secretary, $"{id}/reopen", new { });

        Assert.Equal(openedAt, (await Read(Member, id, "openedAt")).GetInt64());
        Assert.Equal(1, (await Read(Secretary, id, "counts")).GetProperty("inside").GetInt32());
        await Do(Secretary, $"{id}/minutes", new { version = 1 }, MinutesRefusals.NotClosed.Rule);
        await Come(id, Company);
        await Say(id, Member, "接着说");
        await Pass(id, TimeSpan.FromMinutes(12));
        await CloseAndSign(id);

        Assert.Equal(
            ["opened", "closed", "opened", "message", "closed"],
            Texts(await Read(Member, $"{id}/log", "entries"), "k")
                .Where(static it => it is "opened" or "closed" or "message")
        );
        Assert.Equal(5, await PointsFrom(id, Other));
        await Do(Secretary, $"{id}/reopen", new { }, "reopen.signed");
    }

    [Fact]
    public async Task Somebody_who_stayed_on_the_page_finds_the_reopened_room_open()
    {
        var id = await Call();
        using var caller = await hub.CallAsync(Member);
        using var socket = await HubSocket.OpenAsync(hub.Origin, caller.Token, hub.Origin);
        Assert.Equal("ok", HubSocket.OutcomeOf(await Join()));
        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        await HearOf("closed");
        // A room that is reloaded after being idle has forgotten this web node.
        await hub
            .GrainFactory.GetGrain<IGatheringGrain>(id)
            .Unsubscribe(hub.Services.GetRequiredService<RelayServices>().Node);

        await Do(Secretary, $"{id}/reopen", new { });
        Assert.Equal("ok", HubSocket.OutcomeOf(await Join()));
        await Say(id, Member, "back again");

        await HearOf("back again");
        await hub.SubmitAsync(id, new Close(await As(Secretary)));

        Task<JsonElement> Join() => socket.InvokeAsync("Join", $"\"{id}\"", "null", "null");

        async Task HearOf(string word)
        {
            JsonElement frame;
            do
            {
                frame = await socket.HearAsync("frame");
            } while (!frame.GetRawText().Contains(word, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_meeting_that_ran_out_of_time_gets_more_but_only_within_half_an_hour()
    {
        var id = await Call();
        await Come(id, Company);
        await Pass(id, TimeSpan.FromMinutes(61));

        await Do(Secretary, $"{id}/reopen", new { });
        await Pass(id, TimeSpan.FromMinutes(14));
        Assert.Equal("open", (await Read(Member, id, "state")).GetString());
        await Pass(id, TimeSpan.FromMinutes(2));
        Assert.Equal("closed", (await Read(Member, id, "state")).GetString());

        await Pass(id, TimeSpan.FromMinutes(31));
        Assert.False((await Get(Secretary, $"{id}/remedies")).Json.TryGetProperty("reopenUntil", out _));
        await Do(Secretary, $"{id}/reopen", new { }, "reopen.too-late");
    }

    [Fact]
    public async Task A_void_meeting_counts_nowhere_and_counts_as_before_once_restored()
    {
        await NextDay();
        var before = await Figures();
        var id = await Call(GatheringType.Lesson);
        await Come(id, Company);
        await Say(id, Member, "开错的会上说的话");
        await Do(Secretary, $"{id}/void", new { requestId = Request, reason = "开错了" }, "void.not-held");
        await Pass(id, TimeSpan.FromMinutes(50));
        await CloseAndSign(id);
        var (counted, minutes) = ((await Figures(), await PointsFrom(id, Member)), await SignedText());
        Assert.Equal(6, counted.Item2);
        Assert.All(before.Zip(counted.Item1), static pair => Assert.NotEqual(pair.First, pair.Second));

        await Do(Member, $"{id}/void", new { requestId = Request, reason = "开错了" }, "right.officer-only");
        await Do(Secretary, $"{id}/void", new { requestId = Request, reason = " " }, "void.reason");
        await Do(Secretary, $"{id}/restore", new { requestId = Request }, "void.not-void");
        // Twice, because a source gives its points only once.
        for (var round = 0; round < 2; round++)
        {
            await Do(Secretary, $"{id}/void", new { requestId = Request, reason = "<b>开错了</b>" });

            Assert.Equal(0, await PointsFrom(id, Member));
            Assert.Equal(before, await Figures());
            Assert.True((await Read(Tenant.Spare, id, "voided")).GetBoolean());
            Assert.Contains(id, Texts(await Read(Tenant.Spare, "/api/meetings", "items"), "id"));
            Assert.Equal("<b>开错了</b>", $"{(await Read(Member, $"{id}/remedies", "voided")).GetProperty("reason")}");
            Assert.Contains("voided", await Notices(Tenant.Spare, id));
            Assert.Equal(minutes, await SignedText());
            await Do(Secretary, $"{id}/minutes", new { version = 2, reason = "更正" }, "void.is-void");
            await Do(Secretary, $"{id}/reopen", new { }, "void.is-void");

            await Do(Secretary, $"{id}/restore", new { requestId = Request });

            Assert.Equal(counted.Item2, await PointsFrom(id, Member));
            Assert.Equal(counted.Item1, await Figures());
            Assert.Equal("signed", (await Read(Member, id, "state")).GetString());
            Assert.Contains("unvoided", await Notices(Member, id));
        }

        async Task<string> SignedText() => (await Read(Member, $"{id}/minutes", "versions"))[0].GetRawText();
    }

    [Fact]
    public async Task Nobody_gains_a_void_meeting_by_joining_its_branch_later()
    {
        var id = await Call();
        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        await Do(Secretary, $"{id}/void", new { requestId = Request, reason = "误点" });
        var newcomer = Tenant.OffRoster;

        await Database.Execute($"update member set node = {Tenant.Branch} where id = {newcomer.Id}");
        var reply = await Get(newcomer, $"{id}/log");
        await Database.Execute($"update member set node = {newcomer.Node} where id = {newcomer.Id}");

        reply.Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_meeting_with_a_counted_vote_is_voided_and_restored_by_the_level_above()
    {
        var (id, chair) = (await VoteFixture.SeatAsync(hub), await As(Secretary));
        var motion = new VoteRequest("v-1", Motions.Resolution, VoteMethod.Open, Title: "年度计划");
        foreach (var order in new VoteStep[] { new OpenVote(motion), new CloseVote("v-1") })
        {
            Assert.Null((await hub.GrainFactory.GetGrain<IGatheringGrain>(id).RunVoteStep(chair, order)).Refusal);
        }

        await hub.SubmitAsync(id, new Close(chair));

        await Do(Secretary, $"{id}/void", new { requestId = Request, reason = "重开" }, "void.has-result");
        await Do(Above, $"{id}/void", new { requestId = Request, reason = "程序不合规定" });
        Assert.Contains(
            "年度计划",
            Texts(
                (await Read(Secretary, $"{id}/minutes", "content"))
                    .GetProperty("items")
                    .EnumerateArray()
                    .Last(static it => it.GetProperty("votes").GetArrayLength() > 0)
                    .GetProperty("votes"),
                "title"
            )
        );
        await Do(Secretary, $"{id}/restore", new { requestId = Request }, "void.has-result");
        await Do(Above, $"{id}/restore", new { requestId = Request });
    }

    [Fact]
    public async Task What_the_level_above_voided_is_restored_there_also_on_a_members_appeal()
    {
        var id = await Call();
        await Come(id, Company);
        await hub.SubmitAsync(id, new Close(await As(Secretary)));
        await Do(Above, $"{id}/void", new { requestId = Request, reason = "重复召开" });
        await Do(Secretary, $"{id}/restore", new { requestId = Request }, "void.from-above");
        var (voids, appeals) = (
            hub.Services.GetRequiredService<MeetingVoids>(),
            hub.Services.GetRequiredService<AppealService>()
        );
        Assert.DoesNotContain(await voids.Against(Tenant.Spare.Id), it => it.Id == id);

        var decision = (await appeals.Choices(await As(Member))).Decisions.Single(it => it.Decision.Id == id).Decision;
        var undone = await voids.Undo(decision, await As(Member), await As(Above), Now);
        Assert.Null(await hub.Services.GetRequiredService<CommandRunner>().Run(undone));

        Assert.Equal("closed", (await Read(Member, id, "state")).GetString());
    }

    [Fact]
    public async Task A_wrong_late_entry_is_voided_and_entered_again_but_never_counts_twice()
    {
        await NextDay();
        var heldAt = Now.AddHours(-3).ToUnixTimeMilliseconds();
        var wrong = await Enter(Secretary);
        await Do(Secretary, $"{wrong}/reopen", new { }, "reopen.not-ended");

        await Do(Secretary, $"{wrong}/void", new { requestId = Request, reason = "漏了人" });
        await Enter(Secretary, Member);

        await Do(Secretary, $"{wrong}/restore", new { requestId = Request }, "void.entered-again");

        async Task<string> Enter(params Person[] came)
        {
            var present = came.Select(static it => it.Id);
            var requested = new
            {
                requestId = Request,
                type = "lesson",
                topic = "党课",
                heldAt,
                minutes = 60,
                present,
            };
            return $"{(await Do(Secretary, $"/api/nodes/{Tenant.Branch}/backfills", requested)).Json.GetProperty("meeting")}";
        }
    }

    /// <summary>Noon of a day on which nobody has earned anything, and on which no earlier meeting is still open.</summary>
    private async Task NextDay()
    {
        var calendar = hub.Services.GetRequiredService<HubCalendar>();
        var noon = calendar.At(calendar.DateOf(Now).AddDays(2), new TimeOnly(12, 0));
        await Pass(TestGatherings.NewId(), noon - Now);
        foreach (var due in await hub.Services.GetRequiredService<IGatheringStore>().Pending(Now, default))
        {
            await hub.GrainFactory.GetGrain<IGatheringGrain>(due).Tick();
        }
    }

    private async Task<int> PointsFrom(string id, Person person)
    {
        var due = await hub.Services.GetRequiredService<IGatheringStore>().GetDueAwards(id, 100, default);
        await hub.GrainFactory.GetGrain<IMemberGrain>(person.Id).Award([.. due.Where(it => it.Member == person.Id)]);
        return await Database.First<int>(
            $"""
            select cast(coalesce(sum(points), 0) as bigint) from ledger
            where member = {person.Id} and substr(source, 1, 24) = {id}
            """
        );
    }

    /// <summary>What a meeting of the branch counts in, for a member who came and one who did not.</summary>
    private async Task<string[]> Figures()
    {
        await hub.Services.GetRequiredService<DutyUpdater>().Settle();
        var node = $"/api/nodes/{Tenant.Branch}";
        JsonElement[] figures =
        [
            await Read(Secretary, $"{node}/attendance", "rows"),
            await Read(Secretary, $"{node}/ledger", "gatherings"),
            await Read(Secretary, $"{node}/duties", "attendance"),
            (await Get(Member, "/api/attendance")).Json,
            await Read(Member, "/api/me/hours", "hours"),
        ];
        var missed = await Database.First<int>($"select missed from unseen where member = {Tenant.Spare.Id}");
        return [.. figures.Select(static it => it.GetRawText()), $"{missed}"];
    }
}
