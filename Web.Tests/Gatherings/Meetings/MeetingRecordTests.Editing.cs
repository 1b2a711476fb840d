using System.Net;
using Grains.Gatherings;
using Platform.Core;
using SkiaSharp;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Writing a record field by field, and correcting it.</summary>
public sealed partial class MeetingRecordTests
{
    [Fact]
    public async Task A_record_is_written_during_the_meeting_and_a_second_editor_cannot_write_over_it_unseen()
    {
        var (id, chair) = (await Call(), await As(Secretary));
        await Come(id, Company);
        await hub.SubmitAsync(
            id,
            new GoToItem(chair, 1),
            new RaiseHand(await As(Member), false),
            new GiveFloor(chair, Member.Id)
        );
        var speaker = Assert.Single(await Fields(Secretary, id), static it =>
            it.Key.StartsWith("speaker/1/", StringComparison.Ordinal)
        );
        Assert.Equal(Member.Name, speaker.Value);

        await Edit(Member, id, "place", "一楼", "二楼, 东厅", AgendaRefusals.RecorderOnly.Rule);
        await Edit(Secretary, id, "title/2", "没有这一项", refused: "record.field");
        await Edit(Secretary, id, "chair", "别人", refused: "record.field");
        await Edit(Secretary, id, "text/1", new string('长', 2001), refused: "record.too-long");
        await Edit(Secretary, id, $"mark/{Member.Id}", "Absent", "Present", "record.marks-live");
        await Edit(Secretary, id, "place", "三楼", "二楼, 东厅");
        await Edit(Above, id, "place", "四楼", "二楼, 东厅", "record.changed");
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
        await Edit(Above, id, "text/1", "没看见别人写的", refused: "record.changed");
        await Edit(Above, id, "text/1", "照明不足，下周更换", "照明不足");
        await Edit(Secretary, id, speaker.Key.Replace("speaker", "speech", StringComparison.Ordinal), "先换东厅");
        await Edit(Secretary, id, "title/a-1", "临时动议");
        await CloseAndSign(id);

        var content = await Read(Member, $"{id}/minutes", "content");
        var items = content.GetProperty("items");
        Assert.Equal("三楼", $"{content.GetProperty("place")}");
        Assert.Equal(["通报", "临时动议"], Texts(items, "title"));
        Assert.Equal(["照明不足，下周更换", ""], Texts(items, "gist"));
        var speech = Assert.Single(items[0].GetProperty("speeches").EnumerateArray());
        Assert.Equal((Member.Name, "先换东厅"), ($"{speech.GetProperty("name")}", $"{speech.GetProperty("text")}"));
        using var word = await WordFile.GetAsync(hub, Member, $"/api/gatherings/{id}/minutes.docx");
        Assert.Contains($"{Member.Name}：先换东厅", word.Lines);
        Assert.Contains("地　点|三楼", word.Rows);
    }

    [Fact]
    public async Task Of_editors_who_write_one_field_at_once_exactly_one_is_acknowledged()
    {
        var id = await Call();
        var replies = await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(nth =>
                    Send(
                        Secretary,
                        HttpMethod.Post,
                        $"{id}/record",
                        HubCaller.Json($$"""{"requestId":"{{Request}}","key":"recorder","text":"第{{nth}}位"}""")
                    )
                )
        );

        var stored = Assert.Single(replies, static it => it.Status == HttpStatusCode.OK);
        Assert.Equal(3, replies.Count(static it => it.Rule == "record.changed"));
        Assert.Equal($"{stored.Json.GetProperty("text")}", (await Fields(Secretary, id))["recorder"]);
    }

    [Fact]
    public async Task A_correction_counts_with_its_new_version_and_leaves_the_earlier_one_as_it_was_signed()
    {
        var id = await Call(GatheringType.Lesson);
        await Come(id, Secretary, Other);
        await Edit(Secretary, id, "text/1", "原文");
        await CloseAndSign(id);
        await Edit(Above, id, "text/1", "上级改的", "原文", "record.signed");
        await Edit(Secretary, id, "place", "不要了", "二楼, 东厅");
        await Do(Secretary, $"{id}/record/discard", new { requestId = Request });
        await Edit(Secretary, id, "text/1", "改过的", "原文");
        await Edit(Secretary, id, $"mark/{Member.Id}", "Present", "Absent");
        await Do(Secretary, $"{id}/minutes", new { version = 2 }, "minutes.reason");
        Assert.Equal(["原文"], Texts((await Read(Member, $"{id}/minutes", "content")).GetProperty("items"), "gist"));
        Assert.Equal("absent", await YearMarkOf(Member, id));

        await Do(Secretary, $"{id}/minutes", new { version = 2, reason = "漏记" });

        var minutes = (await Get(Member, $"{id}/minutes")).Json;
        var (content, versions) = (minutes.GetProperty("content"), minutes.GetProperty("versions"));
        Assert.Equal(["改过的"], Texts(content.GetProperty("items"), "gist"));
        Assert.Equal("二楼, 东厅", $"{content.GetProperty("place")}");
        Assert.Equal(["原文"], Texts(versions[1].GetProperty("content").GetProperty("items"), "gist"));
        Assert.Equal(
            [3, 2],
            versions.EnumerateArray().Select(static it => it.GetProperty("counts").GetProperty("present").GetInt32())
        );
        Assert.Equal("present", await YearMarkOf(Member, id));
        Assert.Contains("amended", await Notices(Member, id));
        Assert.False((await Read(Secretary, $"{id}/record", "correcting")).GetBoolean());
    }

    [Fact]
    public async Task Somebody_who_is_marked_present_afterwards_has_no_time_of_entering()
    {
        var id = await Call();
        await Come(id, Secretary, Other);
        await hub.SubmitAsync(id, new Close(await As(Secretary)));

        await Edit(Secretary, id, $"mark/{Member.Id}", "Present", "Absent");

        var table = (await Get(Secretary, $"{id}/attendance.csv")).Text.Split("\r\n");
        Assert.Contains(",实到,,", LineOf(Member), StringComparison.Ordinal);
        Assert.Matches(@",实到,""?\d{4}-", LineOf(Other));

        string LineOf(Person person) => table.Single(it => it.StartsWith($"{person.Name},", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Somebody_whom_an_officer_ticks_on_site_late_is_not_late_and_a_drafts_marks_change_at_once()
    {
        var (id, chair) = (await Call(GatheringType.Lesson), await As(Secretary));
        await Come(id, Secretary);
        await Pass(id, TimeSpan.FromMinutes(6));
        await hub.SubmitAsync(
            id,
            new MarkOnSite(chair, Member.Id, true),
            new CheckIn(await As(Other)),
            new Close(chair)
        );
        var marks = (await Read(Secretary, $"{id}/record/marks", "lines"))
            .EnumerateArray()
            .ToDictionary(static it => $"{it.GetProperty("member")}", static it => $"{it.GetProperty("mark")}");
        Assert.Equal(("Present", "Late"), (marks[Member.Id], marks[Other.Id]));

        await Edit(Secretary, id, $"mark/{Member.Id}", "Late", "Present", "record.mark");
        await Edit(Secretary, id, $"mark/{Member.Id}", "Excused", "Present");
        await Edit(Secretary, id, $"mark/{Member.Id}", "Absent", "Present", "record.changed");

        Assert.Equal("excused", await YearMarkOf(Member, id));
        Assert.Contains("amended", await Notices(Member, id));
    }

    [Fact]
    public async Task A_scan_reaches_members_with_the_signature_and_stays_in_the_version_that_had_it()
    {
        var id = await Call();
        await Come(id, Company);
        Assert.Equal("record.photo", (await Upload("<html>"u8.ToArray())).Rule);
        using var scan = new SKBitmap(8, 6);
        using var png = scan.Encode(SKEncodedImageFormat.Png, 100);
        (await Upload(png.ToArray())).Expect(HttpStatusCode.NoContent);
        var media = Texts(await Read(Secretary, $"{id}/record", "photos"), "media").Single();
        (await Get(Member, $"{id}/record/photos/{media}")).Expect(HttpStatusCode.NotFound);
        await CloseAndSign(id);
        using (var word = await WordFile.GetAsync(hub, Member, $"/api/gatherings/{id}/minutes.docx"))
        {
            Assert.Single(word.Main.ImageParts);
        }

        await Edit(Secretary, id, $"photo/{media}", "", "签到表.png");
        await Do(Secretary, $"{id}/minutes", new { version = 2, reason = "传错了" });

        var minutes = (await Get(Member, $"{id}/minutes")).Json;
        Assert.False(minutes.GetProperty("content").TryGetProperty("photos", out _));
        Assert.Equal(
            ["8"],
            Texts(minutes.GetProperty("versions")[1].GetProperty("content").GetProperty("photos"), "width")
        );
        (await Get(Member, $"{id}/record/photos/{media}")).Expect(HttpStatusCode.OK);

        Task<Reply> Upload(byte[] bytes) =>
            Send(
                Secretary,
                HttpMethod.Post,
                $"{id}/record/photos?requestId={Request}&name=签到表.png",
                new ByteArrayContent(bytes)
            );
    }

    private Task<Reply> Edit(Person by, string id, string key, string text, string was = "", string? refused = null) =>
        Do(
            by,
            $"{id}/record",
            new
            {
                requestId = Request,
                key,
                text,
                was,
            },
            refused
        );

    private async Task<Dictionary<string, string>> Fields(Person reader, string id) =>
        (await Read(reader, $"{id}/record", "fields"))
            .EnumerateArray()
            .ToDictionary(static it => $"{it.GetProperty("key")}", static it => $"{it.GetProperty("text")}");

    private async Task<string> YearMarkOf(Person member, string id)
    {
        var rows = await Read(Secretary, $"/api/nodes/{Tenant.Branch}/attendance", "rows");
        var row = rows.EnumerateArray().Single(it => $"{it.GetProperty("member")}" == member.Id);
        return $"{row.GetProperty("marks").GetProperty(id)}";
    }
}
