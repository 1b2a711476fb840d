using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Grains.Members;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Registry;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class MeetingRecordTests
{
    private const string Twenty = "一二三四五六七八九十甲乙丙丁戊己庚辛壬癸";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task Minutes_carry_each_items_vote_and_mark_the_late_and_only_officers_see_who_was_absent()
    {
        var (id, chair) = (await Call(GatheringType.BranchMeeting), await As(Secretary));
        await Come(id, Secretary, Other, Above);
        await hub.SubmitAsync(
            id,
            new Exit(await As(Other), "d-1", Lost: false),
            new GoToItem(chair, 1),
            new Decide(chair, "c-1", "周五再议")
        );
        await Pass(id, TimeSpan.FromMinutes(6));
        await Come(id, Member);
        await Do(
            Secretary,
            $"{id}/record",
            new
            {
                requestId = Moves.Request(),
                key = "text/1",
                text = "照明不足",
            }
        );
        await VoteAye(id, Secretary, Member);
        await Do(Secretary, $"{id}/votes/v-1/close", new { });
        await CloseAndSign(id);

        var item = (await Read(Member, $"{id}/minutes", "content")).GetProperty("items")[0];
        Assert.Equal(
            ("照明不足", "周五再议"),
            ($"{item.GetProperty("gist")}", Texts(item.GetProperty("decisions"), "text").Single())
        );
        Assert.Equal(2, item.GetProperty("votes")[0].GetProperty("result").GetProperty("ayes").GetInt32());
        var version = (await Read(Member, $"{id}/minutes", "versions"))[0];
        Assert.Equal(
            [
                $"{Above.Name} observer present False False",
                $"{Other.Name} member present False True",
                $"{Member.Name} member present True False",
                $"{Secretary.Name} member present False False",
            ],
            version
                .GetProperty("people")
                .EnumerateArray()
                .Select(static it => string.Join(' ', it.EnumerateObject().Select(static field => field.Value)))
        );
        Assert.Equal(2, version.GetProperty("counts").GetProperty("absent").GetInt32());
        Assert.Contains(
            Tenant.MustChange.Name,
            Texts((await Read(Secretary, $"{id}/minutes", "versions"))[0].GetProperty("people"), "name")
        );
    }

    [Theory]
    [InlineData(GatheringType.BranchMeeting, null)]
    [InlineData(GatheringType.OrganisationalLife, "minutes.quotes")]
    public async Task Any_record_but_a_life_meetings_can_quote_messages(GatheringType type, string? refusal)
    {
        var id = await Call(type);
        await Come(id, Member, Other);
        var seq = await Say(id, Member, "装两盏灯");
        await hub.SubmitAsync(id, new Close(await As(Secretary)));

        await Do(Secretary, $"{id}/minutes", new { version = 1, messages = new[] { seq } }, refusal);

        var newest = (await Read(Secretary, $"{id}/minutes", "versions"))[0];
        Assert.Equal(refusal is null ? ["装两盏灯"] : [], Texts(newest.GetProperty("quotes"), "text"));
    }

    [Fact]
    public async Task After_signing_a_hidden_message_leaves_every_version_and_an_appeal_brings_it_back()
    {
        var id = await Call();
        await Come(id, Member, Other);
        var seq = await Say(id, Member, "装两盏灯");
        await CloseAndSign(id, seq);
        await Do(
            Secretary,
            $"{id}/minutes",
            new
            {
                version = 2,
                reason = "补充",
                messages = Enumerable.Repeat(seq, 6),
            },
            "minutes.quotes"
        );
        await Do(Secretary, $"{id}/minutes", new { version = 2, reason = "补充" });
        Assert.Equal(["装两盏灯", "装两盏灯"], await Quoted());

        await hub.SubmitAsync(
            id,
            new Hide(await As(Secretary), seq, "离题"),
            new Appeal(await As(Member), seq, "没有离题")
        );
        Assert.Empty(await Quoted());
        await hub.SubmitAsync(id, new DecideAppeal(await As(Above), seq, true, ""));
        Assert.Equal(["装两盏灯", "装两盏灯"], await Quoted());

        async Task<string[]> Quoted() =>
            [
                .. (await Read(Other, $"{id}/minutes", "versions"))
                    .EnumerateArray()
                    .SelectMany(static it => Texts(it.GetProperty("quotes"), "text")),
            ];
    }

    [Fact]
    public async Task An_officer_is_not_shown_a_flag_on_their_own_message()
    {
        var (id, before) = (await Call(), await Waiting(Secretary, "flags"));
        await Come(id, Secretary, Member);
        await hub.SubmitAsync(id, new Flag(await As(Member), await Say(id, Secretary, "不来扣钱"), "威胁"));

        Assert.Equal(
            (0, before),
            ((await Read(Secretary, $"{id}/flags", "flags")).GetArrayLength(), await Waiting(Secretary, "flags"))
        );
        Assert.Equal(["不来扣钱"], Texts(await Read(Above, $"{id}/flags", "flags"), "text"));
    }

    [Fact]
    public async Task An_appeal_is_made_within_30_days_and_goes_up_after_3_working_days()
    {
        var (id, secretary) = (await Call(), await As(Secretary));
        var deputy = secretary with { Member = Tenant.Spare.Id };
        await Come(id, Member);
        var (first, second) = (await Say(id, Member, "一"), await Say(id, Member, "二"));
        await hub.SubmitAsync(
            id,
            new Close(secretary),
            new Hide(deputy, first, "离题"),
            new Hide(deputy, second, "离题")
        );
        var (own, above) = await Desks();
        hub.Clock.Advance(HubCalendar.Usual.LastMoment(Now, 30).AddMinutes(-1) - Now);
        var appealed = (await hub.SubmitAsync(id, new Appeal(await As(Member), first, "请再看看")))[0].At;
        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(ModerationRefusals.AppealLate, await Try(id, new Appeal(await As(Member), second, "请再看看")));

        var due = hub.Services.GetRequiredService<LateAppeals>().DueAt(appealed);
        await Wake<LateAppeals>(due.AddSeconds(-1));
        Assert.Equal((own + 1, above), await Desks());
        await Wake<LateAppeals>(due);
        Assert.Equal((own, above + 1), await Desks());
        Assert.Equal(ModerationRefusals.AppealAbove, await Try(id, new DecideAppeal(secretary, first, true, "")));
        await hub.SubmitAsync(id, new DecideAppeal(await As(Above), first, true, ""));

        async Task<(int, int)> Desks() => (await Waiting(Secretary, "flags"), await Waiting(Above, "flags"));
    }

    [Fact]
    public async Task Other_members_see_a_committees_kind_and_date_and_only_what_it_publishes()
    {
        var (id, chair) = (await Call(GatheringType.BranchCommittee), await As(Secretary));
        var noted = await hub.SubmitAsync(id, new Decide(chair, "c-1", "lamps"), new Decide(chair, "c-2", "warning"));
        await CloseAndSign(id);
        (await Get(Member, $"{id}/minutes")).Expect(HttpStatusCode.NotFound);

        await Do(
            Above,
            $"{id}/published",
            new
            {
                requestId = Request,
                decision = $"noted/{noted[0].Seq}",
                published = true,
            }
        );
        var meeting = (await Read(Member, "/api/decisions", "items"))[0];
        Assert.Equal(
            ["organisation", "type", "at", "decisions"],
            meeting.EnumerateObject().Select(static it => it.Name)
        );
        Assert.Equal(["lamps"], Texts(meeting.GetProperty("decisions"), "text"));
        Assert.Equal(0, (await Read(Tenant.OffRoster, "/api/decisions", "items")).GetArrayLength());
    }

    [Fact]
    public async Task Catching_up_takes_the_minutes_papers_recordings_and_20_different_characters_and_is_not_attendance()
    {
        var id = await Call(GatheringType.Lesson);
        await Come(id, Secretary);
        await Upload(id, "讲义.pdf", "%PDF-1.7");
        var voice = await Send(
            Secretary,
            HttpMethod.Post,
            $"/api/media?gathering={id}",
            Clips.Upload(id, "voice", SampleRecordings.Voice(5_000), 2).Content
        );
        await hub.SubmitAsync(
            id,
            new Post(
                await As(Secretary),
                "c-1",
                "",
                null,
                null,
                new ClipRef($"{voice.Json.GetProperty("media")}", ClipKind.Voice, 2, 5_000)
            )
        );
        await CloseAndSign(id);

        var materials = Texts((await Read(Member, $"{id}/mark", "catchUp")).GetProperty("materials"), "media");
        foreach (var path in new[] { $"{id}/minutes", $"{id}/papers/{materials[0]}", $"/api/media/{materials[1]}" })
        {
            await CatchUp(id, Member, Twenty, "catch-up.unread");
            await Get(Member, path);
        }

        await CatchUp(id, Member, $"{Twenty[..19]}，{Twenty[..19]}。", "catch-up.text");
        await CatchUp(id, Member, Twenty);
        await CatchUp(id, Member, Twenty, "catch-up.closed");
        await CatchUp(id, Secretary, Twenty, "catch-up.closed");
        Assert.Equal(
            ("caughtUp", 1, 2),
            (
                $"{await Read(Member, $"{id}/mark", "mark")}",
                Present(await Read(Member, id, "counts")),
                await PointsFor(id, Member)
            )
        );
        var closed = DateTimeOffset.FromUnixTimeMilliseconds((await Read(Member, id, "closedAt")).GetInt64());
        hub.Clock.Advance(HubCalendar.Usual.LastMoment(closed, 30).AddMinutes(-5) - Now);
        await CatchUp(id, Other, Twenty, "catch-up.unread");
        hub.Clock.Advance(TimeSpan.FromMinutes(6));
        await CatchUp(id, Other, Twenty, "catch-up.closed");
    }

    [Theory]
    [InlineData(GatheringType.BranchMeeting, null)]
    [InlineData(GatheringType.BranchCommittee, "catch-up.closed")]
    [InlineData(GatheringType.OrganisationalLife, "catch-up.closed")]
    public async Task Catching_up_on_a_duty_earns_nothing_and_is_closed_for_committees_and_life_meetings(
        GatheringType type,
        string? refused
    )
    {
        var id = await Call(type);
        await CloseAndSign(id);
        await CatchUp(id, Tenant.Spare, Twenty, refused ?? "catch-up.unread");
        await Get(Tenant.Spare, $"{id}/minutes");
        await CatchUp(id, Tenant.Spare, Twenty, refused);
        Assert.Equal(0, await PointsFor(id, Tenant.Spare));
    }

    [Fact]
    public async Task A_corrected_mark_changes_attendance_and_points_but_signed_minutes_only_by_amendment()
    {
        var id = await Call();
        await Come(id, Secretary, Other, Tenant.Spare);
        await Pass(id, TimeSpan.FromMinutes(11));
        await CloseAndSign(id);
        await Dispute("absent", CorrectionRefusals.Same.Rule);
        await Dispute("late", CorrectionRefusals.Value.Rule);

        var dispute = (await Dispute("present")).Json.GetProperty("id");
        await Do(Secretary, $"/api/corrections/{dispute}/decide", new { requestId = Request, apply = true });
        Assert.Equal(("present", 5), ($"{await Read(Member, $"{id}/mark", "mark")}", await PointsFor(id, Member)));
        Assert.Equal(["markAnswered"], await Notices(Member, id));
        Assert.True((await Read(Secretary, $"{id}/minutes", "corrected")).GetBoolean());
        var table = (await Get(Secretary, $"{id}/attendance.csv")).Text.Split("\r\n");
        var cells = table.Select(static it => it.Split(',')).Single(it => it[0] == Member.Name);
        Assert.Equal(("实到", ""), (cells[6], cells[7]));

        await Do(Secretary, $"{id}/minutes", new { version = 2, reason = "漏记一人" });
        Assert.Equal(
            [4, 3],
            (await Read(Member, $"{id}/minutes", "versions"))
                .EnumerateArray()
                .Select(static it => Present(it.GetProperty("counts")))
        );

        // The draft, which only officers read, ends as what was first signed.
        Assert.Equal(
            [4, 3, 3],
            (await Read(Secretary, $"{id}/minutes", "versions"))
                .EnumerateArray()
                .Select(static it => Present(it.GetProperty("counts")))
        );

        Task<Reply> Dispute(string wanted, string? refused = null) =>
            Do(
                Member,
                "/api/me/corrections",
                new
                {
                    requestId = Request,
                    field = "attendance",
                    about = id,
                    wanted,
                },
                refused
            );
    }

    [Fact]
    public async Task A_mark_is_put_right_by_a_new_entry_and_the_member_and_the_officers_still_read_what_stood_before()
    {
        var (id, data) = (await Call(), hub.Services.GetRequiredService<Platform.Storage.HubDatabase>());
        await Come(id, Secretary, Other, Member);
        await Pass(id, TimeSpan.FromMinutes(11));
        await CloseAndSign(id);
        var before = await data.Query<long>(
            $"select at from attendance_mark where gathering = {id} and member = {Member.Id} order by at"
        );

        var dispute =
            $"{(await Do(Member, "/api/me/corrections", new { requestId = Request, field = "attendance", about = id, wanted = "excused" })).Json.GetProperty("id")}";
        Assert.Single((await Read(Secretary, $"{id}/roster", "lines")).EnumerateArray(), static it =>
            it.TryGetProperty("disputed", out _)
        );
        await Do(Secretary, $"/api/corrections/{dispute}/decide", new { requestId = Request, apply = true });
        Assert.Equal("excused", $"{await Read(Member, $"{id}/mark", "mark")}");
        Assert.Equal("present", $"{await Read(Member, $"{id}/mark", "correctedFrom")}");
        Assert.Single((await Read(Secretary, $"{id}/roster", "lines")).EnumerateArray(), static it =>
            it.TryGetProperty("correctedFrom", out var first) && first.ValueEquals("present")
        );
        Assert.NotEmpty(before);
        Assert.Equal(
            before,
            await data.Query<long>(
                $"select at from attendance_struck where correction = {dispute} and member = {Member.Id} order by at"
            )
        );
    }

    [Fact]
    public async Task The_log_of_a_life_meeting_is_for_those_inside_and_is_erased_30_days_after_signing()
    {
        var id = await Call(GatheringType.OrganisationalLife);
        await Come(id, Secretary, Member);
        await Say(id, Member, "脾气急躁");
        await hub.SubmitAsync(
            id,
            new AskQuestion(await As(Member), "q-1", "为何急躁"),
            new Decide(await As(Secretary), "c-1", "每月谈心")
        );
        var poll = new PollForm("p-1", "批评是否中肯", ["是", "否"], 1, Anonymous: false, Electorate.Members);
        await hub.SubmitAsync(
            id,
            new PreparePoll(await As(Secretary), poll),
            new OpenPoll(await As(Secretary), poll.Id)
        );
        await CloseAndSign(id);
        Assert.Equal(
            (null, "log.private"),
            ((await Get(Secretary, $"{id}/polls/p-1/ballots")).Rule, (await Get(Above, $"{id}/polls/p-1/ballots")).Rule)
        );
        while (await hub.Services.GetRequiredService<SearchIndex>().Follow()) { }

        foreach (
            var (reader, rule, hits) in new[]
            {
                (Secretary, null, 2),
                (Other, "log.private", 0),
                (Above, "log.private", 0),
            }
        )
        {
            Assert.Equal(
                (rule, hits),
                (
                    (await Get(reader, $"{id}/log")).Rule,
                    (await Do(reader, "/api/search", new { words = "急躁" })).Json.GetProperty("items").GetArrayLength()
                )
            );
        }

        await Wake<MeetingLogs>(Now.AddDays(30).AddMinutes(-2));
        Assert.Equal(2, await Stored());
        await Wake<MeetingLogs>(Now.AddDays(30));
        Assert.Equal(("log.erased", 0), ((await Get(Member, $"{id}/log")).Rule, await Stored()));
        Assert.Equal("log.erased", (await Get(Secretary, $"{id}/polls/p-1/ballots")).Rule);
        Assert.Equal(0, await Database.First<int>($"select count(*) from search_text where place = {id}"));
        await Do(Secretary, $"{id}/minutes", new { version = 2, reason = "补充" });
        Assert.Equal(
            ["每月谈心"],
            Texts(
                (await Read(Other, $"{id}/minutes", "content")).GetProperty("items")[0].GetProperty("decisions"),
                "text"
            )
        );

        Task<int> Stored() =>
            Database.First<int>($"select count(*) from message where gathering = {id} and body like '%急躁%'");
    }

    [Fact]
    public async Task Flags_and_pins_show_nothing_of_a_life_meeting_to_an_officer_who_was_not_inside()
    {
        var id = await Call(GatheringType.OrganisationalLife);
        await Come(id, Secretary, Member, Other);
        var seq = await Say(id, Member, "impatient");
        await hub.SubmitAsync(id, new Flag(await As(Other), seq, "离题"));
        await Do(Secretary, $"{id}/pin", new { seq });

        foreach (var path in new[] { $"{id}/flags", $"{id}/hall", $"{id}/screens" })
        {
            Assert.Contains("impatient", (await Get(Secretary, path)).Text, StringComparison.Ordinal);
            Assert.DoesNotContain(
                "impatient",
                (await Get(Above, path)).Expect(HttpStatusCode.OK).Text,
                StringComparison.Ordinal
            );
        }

        await Do(Above, $"{id}/screens", new { requestId = Request, code = "12345678" }, "log.private");
    }

    [Fact]
    public async Task A_flag_on_the_only_officer_of_a_life_meeting_and_an_appeal_go_above_without_their_message()
    {
        var id = await Call(GatheringType.OrganisationalLife);
        await Come(id, Secretary, Member);
        var waiting = await Waiting(Above, "flags");
        var (flagged, hidden) = (await Say(id, Secretary, "impatient"), await Say(id, Member, "impatient too"));
        await hub.SubmitAsync(id, new Flag(await As(Member), flagged, "rude"));
        Assert.Equal(waiting + 1, await Waiting(Above, "flags"));
        await hub.SubmitAsync(
            id,
            new Hide(await As(Secretary), hidden, "calls me impatient"),
            new Appeal(await As(Member), hidden, "fair")
        );

        var seen = await Get(Above, $"{id}/flags");
        Assert.Equal([Secretary.Name], Texts(seen.Json.GetProperty("flags"), "name"));
        Assert.Equal(["fair"], Texts(seen.Json.GetProperty("appeals"), "appeal"));
        Assert.DoesNotContain("impatient", seen.Text, StringComparison.Ordinal);
        await hub.SubmitAsync(
            id,
            new DismissFlags(await As(Above), flagged),
            new DecideAppeal(await As(Above), hidden, true, "")
        );
    }

    [Theory]
    [InlineData(GatheringType.BranchMeeting)]
    [InlineData(GatheringType.OrganisationalLife)]
    public async Task An_officer_from_above_neither_moves_nor_cancels_nor_signs_a_branchs_meeting(GatheringType type)
    {
        var planned = await Call(type, ahead: Tomorrow);
        Assert.Equal(
            RightRefusals.OfficerOnly,
            MeetingPapers.AuthorizeChange(
                (await hub.Services.GetRequiredService<GatheringQueries>().Find(planned))!,
                await As(Above)
            )
        );
        await Do(
            Above,
            $"{planned}/time",
            new { opensAt = Now.AddDays(2).ToUnixTimeMilliseconds() },
            RightRefusals.OfficerOnly.Rule
        );
        await Do(Above, $"{planned}/cancel", new { reason = "另有安排" }, RightRefusals.OfficerOnly.Rule);
        await Do(Secretary, $"{planned}/cancel", new { reason = "另有安排" });

        var held = await Call(type);
        await hub.SubmitAsync(held, new Close(await As(Secretary)));
        await Do(Above, $"{held}/minutes", new { version = 1 }, RightRefusals.OfficerOnly.Rule);
        await Do(Secretary, $"{held}/minutes", new { version = 1 });
    }

    [Fact]
    public async Task An_observer_closes_a_meeting_that_votes_only_once_its_chair_is_gone()
    {
        var id = await Call(GatheringType.BranchMeeting);
        await Come(id, Secretary, Above);
        Assert.Equal("chair.only", (await Try(id, new Close(await As(Above))))?.Rule);
        await hub.SubmitAsync(id, new Exit(await As(Secretary), "d-1", Lost: false));
        await Pass(id, RoomLimits.ChairAway);
        Assert.Null(await Try(id, new Close(await As(Above))));
    }

    [Fact]
    public async Task Accepting_an_invitation_is_not_audited_as_a_withdrawn_excuse()
    {
        var id = await Call(ahead: TimeSpan.FromDays(1));
        await Do(Member, $"{id}/reply", new { coming = true });
        Assert.Equal(
            ["attendance.accept"],
            await Database.Query<string>(
                $"select action from audit where subject = {id} and action like 'attendance.%'"
            )
        );
    }

    [Fact]
    public async Task A_log_is_kept_for_3_years_and_the_minutes_keep_their_quotes()
    {
        var id = await Call();
        await Come(id, Member);
        await CloseAndSign(id, await Say(id, Member, "装两盏灯"));
        await hub.Services.GetRequiredService<RetentionJob>().Delete(DataKind.RoomText, Now.AddYears(3).AddDays(-2));
        Assert.Null((await Get(Member, $"{id}/log")).Rule);

        await hub.Services.GetRequiredService<RetentionJob>().Delete(DataKind.RoomText, Now.AddYears(3).AddDays(1));
        Assert.Equal("log.erased", (await Get(Member, $"{id}/log")).Rule);
        Assert.Equal(
            ["装两盏灯"],
            Texts((await Read(Member, $"{id}/minutes", "versions"))[0].GetProperty("quotes"), "text")
        );
    }

    private static int Present(JsonElement counts) => counts.GetProperty("present").GetInt32();

    private Task<Reply> CatchUp(string id, Person person, string text, string? refused = null) =>
        Do(person, $"{id}/catch-up", new { requestId = Request, text }, refused);

    private async Task VoteAye(string id, params Person[] voters)
    {
        await Do(
            Secretary,
            $"{id}/votes",
            new
            {
                id = "v-1",
                topic = "resolution",
                method = "open",
                title = "加装照明",
            }
        );
        await hub.SubmitAsync(
            id,
            [
                .. (await Task.WhenAll(voters.Select(As))).Select(static it => new CastBallot(
                    it,
                    "v-1",
                    "b-1",
                    [Choice.Aye],
                    []
                )),
            ]
        );
    }

    private async Task<int> PointsFor(string id, Person person)
    {
        var due = await hub.Services.GetRequiredService<IGatheringStore>().GetDueAwards(id, 100, default);
        await hub.GrainFactory.GetGrain<IMemberGrain>(person.Id).Award([.. due.Where(it => it.Member == person.Id)]);
        return (
            await Database.Query<int>($"select points from ledger where member = {person.Id} and source = {id}")
        ).Sum();
    }
}
