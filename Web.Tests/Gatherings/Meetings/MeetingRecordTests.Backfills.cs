using System.Net;
using System.Text.Json;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>补录, each time in a new branch.</summary>
public sealed partial class MeetingRecordTests
{
    private int LastYear => Now.AddHours(8).Year - 1;

    [Fact]
    public async Task A_table_of_last_years_meetings_is_entered_once_signed_together_and_counts_without_ringing_anybody()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (member, other) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var table = $"""
            会议时间,会议类型,会议主题,地点,主持人,参加人员,请假,缺席,议题,主要内容
            {LastYear}-03-05 14:00-15:30,支部党员大会,一季度大会,会议室,老书记,全体,{member.Name}（出差）,无,1.学习；2.讨论,学习了章程
            {LastYear}年4月9日,主题党日,植树,,,{secretary.Name} {member.Name},,,,
            """;

        var batch = $"{(await Import(secretary, table)).GetProperty("batch")}";
        var again = await Import(secretary, table);
        await Do(secretary, $"/api/backfills/{batch}/sign", new { }, "record.doubts");
        await Do(secretary, $"/api/backfills/{batch}/sign?doubtful=true", new { });

        Assert.Equal((0, 2), (again.GetProperty("added").GetInt32(), again.GetProperty("known").GetInt32()));
        var meetings = await Read(secretary, $"/api/backfills/{batch}", "meetings");
        var ids = Texts(meetings, "id");
        Assert.Equal(["signed", "signed"], Texts(meetings, "state"));
        var minutes = (await Get(other, $"{ids[0]}/minutes")).Json;
        var (content, version) = (minutes.GetProperty("content"), minutes.GetProperty("versions")[0]);
        Assert.Equal(["学习", "讨论"], Texts(content.GetProperty("items"), "title"));
        Assert.Equal(["学习了章程", ""], Texts(content.GetProperty("items"), "gist"));
        Assert.Equal(("老书记", secretary.Name), ($"{content.GetProperty("chairs")[0]}", ByOf(content)));
        Assert.Equal(
            90 * 60_000,
            version.GetProperty("closedAt").GetInt64() - version.GetProperty("openedAt").GetInt64()
        );
        var year = (await Get(secretary, $"/api/nodes/{secretary.Node}/attendance?year={LastYear}")).Json;
        Assert.All(year.GetProperty("meetings").EnumerateArray(), it => Assert.Equal(secretary.Name, ByOf(it)));
        Assert.Equal((string[])["excused", "present"], MarksOf(member));
        Assert.Equal((string[])["present", "absent"], MarksOf(other));
        var done = await DoneDuties(secretary);
        Assert.Equal(ids.Order(), done.Select(static it => $"{it.GetProperty("proof")}").Distinct().Order());
        Assert.All(done, it => Assert.Equal(secretary.Name, ByOf(it)));

        var ledger = await Read(secretary, $"/api/nodes/{secretary.Node}/ledger?year={LastYear}", "gatherings");
        Assert.Equal([secretary.Name, secretary.Name], ledger.EnumerateArray().Select(ByOf));
        using (var word = await WordFile.GetAsync(hub, secretary, $"/api/gatherings/{ids[0]}/minutes.docx"))
        {
            Assert.StartsWith($"补录（{secretary.Name}，", word.Styled("Mark").Single(), StringComparison.Ordinal);
        }

        await Do(secretary, $"/api/backfills/{batch}/void", new { requestId = Request, reason = "导错了表" });

        Assert.Empty(await DoneDuties(secretary));
        Assert.DoesNotContain("enteredLate", await Notices(other, ids[0]));
        Assert.Equal(0, await Database.First<long>($"select count(*) from inbox where member = {other.Id}"));
        Assert.Equal(0, await Database.First<long>($"select count(*) from award_due where gathering in {ids}"));
        Assert.Equal(2, (await Import(secretary, table)).GetProperty("added").GetInt32());

        static string ByOf(JsonElement it) => $"{it.GetProperty("backfill").GetProperty("by")}";

        string[] MarksOf(Person person)
        {
            var row = year.GetProperty("rows")
                .EnumerateArray()
                .Single(it => $"{it.GetProperty("member")}" == person.Id);
            return Array.ConvertAll(ids, id => $"{row.GetProperty("marks").GetProperty(id)}");
        }
    }

    [Fact]
    public async Task A_table_asks_about_unknown_names_and_namesakes_and_names_what_else_is_wrong()
    {
        var secretary = await hub.AddSecretaryAsync();
        Person[] twins = [await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node)];
        await Database.Execute(
            $"update member set name = '张伟' where id in {Array.ConvertAll(twins, static it => it.Id)}"
        );
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var table = $"日期,类型,出席\n{LastYear}-05-06,党课,{secretary.Name}、张伟、王五";
        var wrong = $"\n{LastYear - 1}-12-31,党课,全体\n{LastYear}-06-01,座谈,全体\n{LastYear}-07,党课,全体";

        var read = await Import(secretary, table + wrong, check: true);

        Assert.Equal(
            ["backfill.time", "day", "kind", "name-unknown", "namesakes"],
            Texts(read.GetProperty("preview").GetProperty("problems"), "kind").Order(StringComparer.Ordinal)
        );
        Assert.Equal("backfill.file", $"{(await Import(secretary, table)).GetProperty("rule")}");
        var keys = Texts(read.GetProperty("questions"), "key");
        var batch = await Import(secretary, table, answers: new() { [keys[0]] = twins[1].Id, [keys[1]] = "-" });
        var id = Texts(await Read(secretary, $"/api/backfills/{batch.GetProperty("batch")}", "meetings"), "id")
            .Single();
        var absent = (await Read(secretary, $"{id}/record/marks", "lines"))
            .EnumerateArray()
            .Single(static it => $"{it.GetProperty("mark")}" == "Absent");
        Assert.Equal(twins[0].Id, $"{absent.GetProperty("member")}");
    }

    [Fact]
    public async Task A_past_meeting_expects_nobody_who_joined_later_and_is_signed_with_the_remarks_that_were_typed()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (earlier, later) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        await Database.Execute($"update member set joined_on = {new DateOnly(LastYear, 6, 1)} where id = {later.Id}");
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var table = $"日期,类型,出席\n{LastYear}-03-05,主题党日,全体";
        var batch = $"/api/backfills/{(await Import(secretary, table)).GetProperty("batch")}";
        var id = Texts(await Read(secretary, batch, "meetings"), "id").Single();
        await Edit(secretary, id, "remarks", "照片另存\n共三张");

        await Do(secretary, $"{batch}/sign", new { });

        var signed = (await Read(earlier, $"{id}/minutes", "versions"))[0];
        Assert.Equal("照片另存\n共三张", $"{signed.GetProperty("remarks")}");
        Assert.Equal(2, signed.GetProperty("counts").GetProperty("expected").GetInt32());
        Assert.False((await Read(secretary, $"{id}/record", "correcting")).GetBoolean());
    }

    [Fact]
    public async Task After_its_first_90_days_a_branchs_old_meetings_wait_for_the_level_above()
    {
        var secretary = await hub.AddSecretaryAsync();
        await Database.Execute($"update node set created_at = {Now.AddDays(-91)} where id = {secretary.Node}");
        Assert.True((await Enter(2)).Json.TryGetProperty("meeting", out _));

        var (declined, agreed) = (
            $"/api/backfills/{(await Enter(30)).Json.GetProperty("batch")}",
            $"/api/backfills/{(await Enter(20)).Json.GetProperty("batch")}"
        );
        await Enter(20, "backfill.waits-already");
        var id = Texts(await Read(Above, agreed, "meetings"), "id").Single();
        (await Get(secretary, $"{id}/minutes")).Expect(HttpStatusCode.NotFound);
        Assert.Equal(2, await Waiting(Above, "backfill"));
        await Do(secretary, $"{agreed}/sign", new { }, "backfill.not-entered");
        await Do(
            secretary,
            $"{agreed}/decide",
            new { requestId = Request, agree = true },
            Platform.Core.RightRefusals.SuperiorOnly.Rule
        );
        await Do(Above, $"{declined}/decide", new { requestId = Request, agree = false }, "backfill.reason");
        await Do(
            Above,
            $"{declined}/decide",
            new
            {
                requestId = Request,
                agree = false,
                reason = "没有签到表",
            }
        );
        await Do(Above, $"{agreed}/decide", new { requestId = Request, agree = true });

        Assert.Equal(0, await Waiting(Above, "backfill"));
        Assert.Equal(["amended"], await Notices(secretary, declined.Split('/')[^1]));
        Assert.Equal("讲了党史", (await Fields(secretary, id))["text/1"]);
        await Enter(20, "backfill.twice");

        Task<Reply> Enter(int daysAgo, string? refused = null) =>
            Do(
                secretary,
                $"/api/nodes/{secretary.Node}/backfills",
                new
                {
                    requestId = Request,
                    type = "lesson",
                    topic = "党史",
                    heldAt = Now.AddDays(-daysAgo).ToUnixTimeMilliseconds(),
                    minutes = 60,
                    present = (string[])[secretary.Id],
                    fields = new[] { new { key = "text/1", text = "讲了党史" } },
                },
                refused
            );
    }

    private async Task<JsonElement> Import(
        Person by,
        string table,
        bool check = false,
        Dictionary<string, string>? answers = null
    )
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(JsonSerializer.Serialize(new { values = answers ?? [] })), "choices" },
            { new StringContent(table), "file", "meetings.csv" },
        };
        var path = $"/api/nodes/{by.Node}/backfills/import?requestId={Request}&check={check}";
        return (await Send(by, HttpMethod.Post, path, form)).Json;
    }

    private async Task<JsonElement[]> DoneDuties(Person secretary) =>
        [
            .. (await Read(secretary, $"/api/nodes/{secretary.Node}/duties?year={LastYear}", "rows"))
                .EnumerateArray()
                .SelectMany(static it => it.GetProperty("cells").EnumerateArray())
                .Where(static it => $"{it.GetProperty("state")}" == "done"),
        ];
}
