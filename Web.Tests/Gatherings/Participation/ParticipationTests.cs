using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

[Trait("Database", "Both")]
public sealed class ParticipationTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task The_table_the_file_the_workbook_and_the_member_show_the_same_marks()
    {
        var (came, excused) = (await hub.AddMemberAsync(), await hub.AddMemberAsync());
        var id = await hub.OpenAsync("=冬季用电");
        await hub.SubmitAsync(
            id,
            new Enter(await hub.ActorAsync(came), "phone"),
            new ExcuseMember(await hub.ActorAsync(excused), excused.Id, "出差"),
            new Close(await hub.ActorAsync(Tenant.Officer))
        );
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var member = await hub.CallAsync(excused);
        (
            await member.PostAsync(
                "/api/me/corrections",
                $$"""{"requestId":"{{Moves.Request()}}","field":"attendance","about":"{{id}}","wanted":"present","reason":"我到了"}"""
            )
        ).Expect(HttpStatusCode.OK);

        var rows = (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/attendance"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("rows");
        var file = (await officer.GetAsync($"/api/members/{excused.Id}/file")).Expect(HttpStatusCode.OK);
        var book = await officer.GetAsync($"/api/nodes/{Tenant.Branch}/attendance.xlsx");

        Assert.Equal(
            ["present", "excused", "absent"],
            new[] { came, excused, Tenant.Member }.Select(it =>
                RowOf(it).GetProperty("marks").GetProperty(id).GetString()
            )
        );
        Assert.False(RowOf(Tenant.Activist).GetProperty("marks").TryGetProperty(id, out _));
        Assert.Equal(id, RowOf(excused).GetProperty("disputed")[0].GetString());
        var own = (await member.GetAsync("/api/me/file")).Json;
        Assert.Equal(file.Json.GetProperty("meetings").GetRawText(), own.GetProperty("meetings").GetRawText());
        Assert.Equal(
            (excused.Number, false),
            (own.Text("number"), file.Text.Contains(excused.Number, StringComparison.Ordinal))
        );
        using var unseen = TableFile.Open(
            new MemoryStream((await officer.GetAsync($"/api/nodes/{Tenant.Branch}/unseen.xlsx")).Bytes)
        );
        var listed = (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/unseen")).Json.Texts("absent", "name");
        Assert.Equal(["姓名", .. listed], unseen.Tables[1].Rows.Select(static it => it.Cells[0]));
        Assert.Equal("excused", file.Json.GetProperty("meetings")[0].GetProperty("mark").GetString());
        Assert.DoesNotContain("出差", file.Text, StringComparison.Ordinal);
        using var sheets = TableFile.Open(new MemoryStream(book.Bytes));
        Assert.Equal(
            [excused.Name, "1", "0", "1", "请假（有异议）"],
            sheets.Tables[0].Rows.Single(it => it.Cells[0] == excused.Name).Cells.Where(static it => it.Length > 0)
        );

        using var lessons = TableFile.Open(
            new MemoryStream((await officer.GetAsync($"/api/nodes/{Tenant.Branch}/attendance.xlsx?type=lesson")).Bytes)
        );
        Assert.Equal(
            [excused.Name, "0", "0", "0"],
            lessons.Tables[0].Rows.Single(it => it.Cells[0] == excused.Name).Cells
        );
        Assert.Equal(["姓名", "请假至"], unseen.Tables[2].Rows.First().Cells);

        JsonElement RowOf(Person person) =>
            rows.EnumerateArray().Single(it => it.GetProperty("member").GetString() == person.Id);
    }

    [Fact]
    public async Task Somebody_who_has_left_keeps_their_line_for_the_meetings_that_expected_them()
    {
        var chair = await hub.AddSecretaryAsync();
        var came = await hub.AddMemberAsync(chair.Node);
        var id = await hub.HoldAsync(chair, "themeDay", "植树", chair, came);
        var later = await hub.AddMemberAsync(chair.Node);
        await hub.DoAsync(
            Tenant.OfficerAbove,
            "/api/roster/end",
            new
            {
                requestId = Moves.Request(),
                members = new[] { came.Id, later.Id },
                why = "transferredOut",
                day = HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()),
            }
        );

        var table = await hub.ReadAsync(chair, $"/api/nodes/{chair.Node}/attendance");

        Assert.Equivalent(new[] { chair.Id, came.Id }, table.Each("rows", "member"), strict: true);
        Assert.All(table.GetProperty("rows").EnumerateArray(), it =>
            Assert.Equal("present", it.GetProperty("marks").GetProperty(id).GetString())
        );
    }

    [Fact]
    public async Task A_name_that_is_withheld_from_above_is_in_no_table_file_or_search()
    {
        var person = await hub.AddMemberAsync();
        using var member = await hub.CallAsync(person);
        (
            await member.PostAsync(
                "/api/me/privacy",
                $$"""{"requestId":"{{Moves.Request()}}","audience":"nobody","conflicts":[]}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);

        Assert.DoesNotContain(
            person.Key,
            (await above.GetAsync($"/api/nodes/{Tenant.Branch}/attendance")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
        (await above.GetAsync($"/api/members/{person.Id}/file")).Expect(HttpStatusCode.NotFound);
        Assert.Equal("[]", (await above.PostAsync("/api/search/people", $$"""{"words":"{{person.Name}}"}""")).Text);
    }

    [Fact]
    public async Task A_gathering_of_several_branches_is_counted_and_reminded_branch_by_branch()
    {
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        var id = TestGatherings.NewId();
        (
            await above.PostAsync(
                "/api/gatherings",
                TestGatherings.Body(id, Tenant.Root).Replace("false", "true", StringComparison.Ordinal)
            )
        ).Expect(HttpStatusCode.Created);
        await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(Tenant.OfficerElsewhere), "phone"));
        var remind = $$"""{"node":"{{Tenant.Elsewhere}}"}""";

        var unit = (await above.GetAsync($"/api/gatherings/{id}/units"))
            .Json.EnumerateArray()
            .Single(static it => it.GetProperty("node").GetString() == Tenant.Elsewhere);
        (await above.PostAsync($"/api/gatherings/{id}/units/remind", remind)).Expect(HttpStatusCode.NoContent);

        Assert.Equal(
            """{"node":"b-two","name":"第二支部","expected":2,"present":1,"inside":1,"excused":0}""",
            unit.GetRawText()
        );
        var roster = await hub.GrainFactory.GetGrain<IGatheringGrain>(id).GetRoster(0, 100, null);
        Assert.Equal(
            [Tenant.OffRoster.Id],
            roster.Lines.Where(static it => it.RemindedAt is not null).Select(static it => it.Line.Member)
        );
        (await above.PostAsync($"/api/gatherings/{id}/units/remind", remind)).Expect(
            HttpStatusCode.TooManyRequests,
            GatheringRefusals.AgainTooSoon.Rule
        );
    }

    [Fact]
    public async Task Past_meetings_come_in_pages_without_gaps_and_signed_minutes_are_found_by_their_words()
    {
        var (older, newer) = (await hub.CloseAsync("夜班安全"), await hub.CloseAsync("食堂改造"));
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var member = await hub.CallAsync(Tenant.Member);
        using var stranger = await hub.CallAsync(Tenant.OffRoster);
        Assert.Empty(await FindAsync(member, "夜班安全"));

        (
            await officer.PostConfirmedAsync(
                $"/api/gatherings/{older}/minutes",
                """{"version":1,"remarks":"三号门的灯周五前换好"}"""
            )
        ).Expect(HttpStatusCode.OK);

        var all = Ids((await member.GetAsync("/api/meetings")).Json.GetProperty("items"));
        Assert.Equal([newer, older], all.Take(2));
        Assert.Equal(
            all.Skip(1),
            Ids((await member.GetAsync($"/api/meetings?before={newer}")).Json.GetProperty("items"))
        );
        Assert.Equal([older], await FindAsync(member, "夜班 三号门"));
        Assert.Empty(await FindAsync(member, Tenant.Officer.Name));
        var month = Platform.Core.HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()).Month;
        Assert.Equal([older], await FindAsync(member, $"{month}月 yeban 三号门"));
        Assert.Empty(await FindAsync(member, $"{(month % 12) + 1}月 三号门"));
        Assert.Empty(await FindAsync(member, "%"));
        Assert.Empty(await FindAsync(stranger, "三号门"));

        static async Task<string[]> FindAsync(HubCaller caller, string words) =>
            Ids(
                (await caller.PostAsync("/api/search/minutes", $$"""{"words":"{{words}}"}"""))
                    .Expect(HttpStatusCode.OK)
                    .Json
            );

        static string[] Ids(JsonElement list) =>
            [.. list.EnumerateArray().Select(static it => it.GetProperty("id").GetString()!)];
    }

    [Fact]
    public async Task A_planned_meeting_says_how_many_have_asked_for_leave()
    {
        var id = await hub.PlanAsync();
        using var member = await hub.CallAsync(Tenant.Member);
        using var officer = await hub.CallAsync(Tenant.Officer);

        (await member.PostAsync($"/api/gatherings/{id}/excuse", """{"reason":"出差"}""")).Expect(
            HttpStatusCode.NoContent
        );

        Assert.Equal(1, (await officer.GetAsync($"/api/gatherings/{id}")).Json.GetProperty("excusedAhead").GetInt32());
    }
}
