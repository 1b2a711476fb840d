using System.IO.Compression;
using System.Net;
using System.Text;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Core;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class MeetingRecordTests
{
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml";

    private static readonly TimeSpan Tomorrow = TimeSpan.FromDays(1);

    [Fact]
    public async Task Replies_reach_the_officers_and_a_new_time_asks_everyone_again()
    {
        var id = await Call(ahead: Tomorrow);
        Assert.Equal(["invited"], await Notices(Member, id));
        await using var desk = await RoomClient.ConnectAsync(hub, Secretary);
        await Do(Member, $"{id}/reply", new { coming = true });
        Assert.Equal(id, (await desk.EventAsync("notice")).GetProperty("id").GetString());
        await Do(Other, $"{id}/reply", new { coming = false });

        var opensAt = (await Read(Member, id, "opensAt")).GetInt64();
        await Do(Secretary, $"{id}/time", new { opensAt, place = "三楼" });
        Assert.Equal(
            [Other.Name, Member.Name],
            Texts((await Read(Secretary, $"{id}/plan", "replies")).GetProperty("names"), "name")
        );

        await Do(Secretary, $"{id}/time", new { opensAt = opensAt + 60_000 });
        Assert.Equal("""{"coming":0,"excused":0,"names":[]}""", $"{await Read(Secretary, $"{id}/plan", "replies")}");
        Assert.Equal(["moved"], await Notices(Other, id));
    }

    [Fact]
    public async Task Members_excuse_themselves_until_the_opening_and_only_the_nodes_officers_read_why()
    {
        var id = await Call(ahead: TimeSpan.FromMinutes(5));
        await Do(Member, $"{id}/excuse", new { reason = "surgery" });
        await Pass(id, TimeSpan.FromMinutes(5));
        await Do(Other, $"{id}/reply", new { coming = false }, "gathering.excuse-late");
        Assert.True((await Read(Other, id, "repliesClosed")).GetBoolean());
        await hub.SubmitAsync(id, new ExcuseMember(await As(Secretary), Other.Id, "值班"));
        await CloseAndSign(id);

        Assert.Contains("surgery", (await Get(Secretary, $"{id}/roster")).Text, StringComparison.Ordinal);
        foreach (
            var (reader, path) in new[]
            {
                (Above, "roster"),
                (Above, "plan"),
                (Above, "attendance.csv"),
                (Other, "plan"),
                (Secretary, "minutes"),
            }
        )
        {
            Assert.DoesNotContain(
                "surgery",
                (await Get(reader, $"{id}/{path}")).Expect(HttpStatusCode.OK).Text,
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task The_calendar_file_names_no_topic_and_keeps_its_uid_while_the_sequence_goes_up()
    {
        var id = await Call(ahead: Tomorrow);
        var first = await Event("");
        Assert.Equal(
            ("会议", null, 0, $"/meeting/{id}"),
            (first.Summary, first.Location, first.Sequence, first.Url!.AbsolutePath)
        );
        Assert.DoesNotMatch("青石|夜班|闪聚|东厅", (await Get(Member, $"{id}/calendar.ics")).Text);

        await Do(
            Secretary,
            $"{id}/time",
            new { opensAt = new DateTimeOffset(first.Start!.AsUtc).AddHours(2).ToUnixTimeMilliseconds() }
        );
        var moved = await Event("?full=true");
        Assert.Equal("二楼, 东厅", moved.Location);
        Assert.Equal(
            (first.Uid, 1, first.Start.AsUtc.AddHours(2), "青石支部 闪聚：夜班安全"),
            (moved.Uid, moved.Sequence, moved.Start!.AsUtc, moved.Summary)
        );

        await Do(Secretary, $"{id}/cancel", new { reason = "台风" });
        Assert.True(await Event("") is { Sequence: 2, Status: "CANCELLED" });

        async Task<Ical.Net.CalendarComponents.CalendarEvent> Event(string query) =>
            Ical.Net.Calendar.Load((await Get(Member, $"{id}/calendar.ics{query}")).Text)!.Events.Single();
    }

    [Fact]
    public async Task A_series_starts_within_180_days_has_up_to_26_meetings_and_is_cancelled_with_a_reason()
    {
        var id = await Call(ahead: TimeSpan.FromDays(180));
        await Do(
            Secretary,
            $"{id}/time",
            new { opensAt = Now.AddDays(181).ToUnixTimeMilliseconds() },
            "gathering.opens-at"
        );
        await Do(
            Secretary,
            $"{id}/series",
            new
            {
                requestId = Request,
                every = "weekly",
                times = 27,
            },
            "plan.times"
        );
        await Do(
            Secretary,
            $"{id}/series",
            new
            {
                requestId = Request,
                every = "weekly",
                times = 26,
            }
        );
        await Do(
            Secretary,
            $"{id}/series",
            new
            {
                requestId = Request,
                every = "weekly",
                times = 2,
            },
            "plan.repeated"
        );
        var series = Texts(await Read(Member, $"{id}/plan", "series"), "id");
        Assert.Equal(["通报"], Texts(await Read(Member, $"{series[25]}/plan", "agenda"), "title"));

        await Do(Secretary, $"{series[24]}/cancel", new { reason = " " }, "plan.reason");
        await Do(Secretary, $"{series[24]}/cancel", new { reason = "停工", following = true });
        var states = Texts(await Read(Member, $"{series[25]}/plan", "series"), "state");
        Assert.Equal([.. Enumerable.Repeat("planned", 24), "cancelled", "cancelled"], states);
        Assert.Equal(["cancelled"], await Notices(Member, series[24]));
    }

    [Fact]
    public void A_monthly_series_on_the_31st_returns_to_it_after_February()
    {
        var first = new DateTimeOffset(2027, 1, 31, 7, 0, 0, TimeSpan.FromHours(8)).ToUniversalTime();
        Assert.Equal(
            [first.AddDays(28), first.AddDays(59)],
            Enumerable
                .Range(1, 2)
                .Select(nth => PlanRules.Occurrence(first, Recurrence.Monthly, nth, new HubCalendar()))
        );
    }

    [Fact]
    public async Task A_chair_who_only_ticks_off_those_present_has_come()
    {
        var id = await Call(GatheringType.BranchMeeting, TimeSpan.FromMinutes(5));
        await Pass(id, TimeSpan.FromMinutes(5));
        await hub.SubmitAsync(id, new MarkOnSite(await hub.ActorAsync(Secretary), Member.Id, On: true));

        await Pass(id, TimeSpan.FromMinutes(30));

        Assert.Equal("open", $"{await Read(Other, id, "state")}");
    }

    [Fact]
    public async Task Without_a_chair_for_30_minutes_a_meeting_is_not_held_and_nobody_is_absent()
    {
        var (id, chaired) = (
            await Call(GatheringType.BranchMeeting, TimeSpan.FromMinutes(5)),
            await Call(GatheringType.BranchMeeting, TimeSpan.FromMinutes(5))
        );
        await Pass(id, TimeSpan.FromMinutes(5));
        await Pass(chaired, TimeSpan.Zero);
        await Come(id, Member, Above);
        await Pass(id, TimeSpan.FromMinutes(29));
        await Come(chaired, Secretary);
        Assert.Equal("open", $"{await Read(Other, id, "state")}");

        await Pass(id, TimeSpan.FromMinutes(1));
        await Pass(chaired, TimeSpan.Zero);
        Assert.Equal(
            ("notHeld", "open"),
            ($"{await Read(Other, id, "state")}", $"{await Read(Other, chaired, "state")}")
        );
        Assert.Equal(0, (await Read(Secretary, id, "counts")).GetProperty("absent").GetInt32());
        Assert.DoesNotContain(id, (await Get(Other, "/api/attendance")).Text, StringComparison.Ordinal);
        await Do(Secretary, $"{id}/minutes", new { version = 1 }, "minutes.not-closed");
    }

    [Fact]
    public async Task A_proposed_item_is_added_once_or_declined_with_a_reason()
    {
        var id = await Call(ahead: Tomorrow);
        await Do(Member, $"{id}/proposals", new { requestId = Request, title = "食堂" });
        await Do(Other, $"{id}/proposals", new { requestId = Request, title = "班车" });
        Assert.Equal(1, await Waiting(Secretary, "proposal"));
        var (canteen, bus) = (await Own(Member, "id"), await Own(Other, "id"));

        await Do(Secretary, $"{id}/proposals/{canteen}", new { requestId = Request, accept = true });
        await Do(Secretary, $"{id}/proposals/{canteen}", new { requestId = Request, accept = true });
        await Do(Secretary, $"{id}/proposals/{bus}", new { requestId = Request, accept = false }, "plan.reason");
        await Do(
            Secretary,
            $"{id}/proposals/{bus}",
            new
            {
                requestId = Request,
                accept = false,
                answer = "已经解决",
            }
        );

        Assert.Equal(["通报", "食堂"], Texts(await Read(Other, $"{id}/plan", "agenda"), "title"));
        Assert.Equal(("已经解决", 0), (await Own(Other, "answer"), await Waiting(Secretary, "proposal")));
        Assert.Contains("proposalAnswered", await Notices(Other, id));

        async Task<string> Own(Person person, string field) =>
            Texts(await Read(person, $"{id}/plan", "proposals"), field).Single();
    }

    [Fact]
    public async Task Twenty_papers_keep_their_versions_and_are_downloads_for_the_invited_only()
    {
        var id = await Call();
        Assert.Equal("paper.format", (await Upload(id, "plan.pdf", "<html>")).Rule);
        Assert.Equal("paper.size", (await Upload(id, "plan.pdf", "%PDF-".PadRight((20 * 1024 * 1024) + 1))).Rule);
        for (var n = 1; n <= 21; n++)
        {
            Assert.Equal(n > 20 ? "paper.too-many" : null, (await Upload(id, $"{n}.html", "%PDF-old")).Rule);
        }

        Assert.Null((await Upload(id, "1.pdf", "%PDF-new")).Rule);
        var files = Texts(await Read(Member, $"{id}/papers", "papers"), "media");
        var (latest, earlier) = (
            await Get(Member, $"{id}/papers/{files[0]}"),
            await Get(Member, $"{id}/papers/{files[1]}")
        );
        Assert.Equal(
            ("%PDF-new", "%PDF-old", "attachment; filename*=UTF-8''1.pdf"),
            (latest.Text, earlier.Text, earlier.Header("Content-Disposition"))
        );
        (await Get(Tenant.OffRoster, $"{id}/papers/{files[0]}")).Expect(HttpStatusCode.NotFound);
        (await Get(Member, $"{await Call()}/papers/{files[0]}")).Expect(HttpStatusCode.NotFound);

        (await Send(Secretary, HttpMethod.Delete, $"{id}/papers/{files[1]}")).Expect(HttpStatusCode.NoContent);
        await CloseAndSign(id);
        Assert.Equal(19, (await Read(Member, $"{id}/minutes", "content")).GetProperty("papers").GetArrayLength());
        Assert.Equal("paper.final", (await Upload(id, "2.pdf", "%PDF-late")).Rule);
    }

    [Theory]
    [InlineData(Word, "word/document.xml", ".docx")]
    [InlineData(Word, "word/vbaProject.bin", null)]
    [InlineData("application/vnd.ms-word.document.macroEnabled.main+xml", "word/document.xml", null)]
    [InlineData("text/plain", "run.exe", null)]
    public void An_office_file_is_recognised_by_its_parts_and_refused_with_macros(
        string type,
        string part,
        string? extension
    )
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            zip.CreateEntry(part);
            using var manifest = zip.CreateEntry("[Content_Types].xml").Open();
            manifest.Write(Encoding.UTF8.GetBytes($"<Types><Override ContentType='{type}'/></Types>"));
        }

        Assert.Equal(extension, PaperFormat.ExtensionOf(file));
    }

    private Task<Reply> Upload(string id, string name, string content) =>
        Send(
            Secretary,
            HttpMethod.Post,
            $"{id}/papers?requestId={Request}&name={name}",
            new ByteArrayContent(Encoding.UTF8.GetBytes(content))
        );
}
