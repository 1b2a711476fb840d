using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Registry;

/// <summary>Transfers and cards over HTTP, with the devices of all sides live.</summary>
[Trait("Database", "Both")]
public sealed class TransferTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    [Trait("Category", "Timed")]
    public async Task The_member_and_both_branches_hear_of_each_step()
    {
        await using var phone = await RoomClient.ConnectAsync(hub, Tenant.Member);
        await using var source = await RoomClient.ConnectAsync(hub, Tenant.Officer);
        await using var target = await RoomClient.ConnectAsync(hub, Tenant.OfficerElsewhere);
        var id = await hub.MoveAsync();
        await HeardAsync(id, phone, source, target);
        var took = new List<TimeSpan>();
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var waiting = (await officer.GetAsync("/api/transfers/desk"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("transfers")
            .EnumerateArray()
            .Single(t => t.GetProperty("id").GetString() == id);
        Assert.True(waiting.GetProperty("mine").GetBoolean());
        Assert.False(waiting.GetProperty("overdue").GetBoolean());
        var page = await TimedAsync(AdvanceAsync(officer, id, "submitted"));
        Assert.Equal("sourceCommittee", page.GetProperty("transfer").GetProperty("turn").GetString());
        Assert.False(page.GetProperty("transfer").GetProperty("mine").GetBoolean());

        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        await TimedAsync(AdvanceAsync(above, id, "sourceBranchOk"));
        using var elsewhere = await hub.SignInAsync(Tenant.OfficerElsewhere);
        var listed = (await elsewhere.GetAsync("/api/transfers/desk")).Json.GetProperty("transfers")[0];
        Assert.Equal(
            (id, "targetCommitteeReceived"),
            (listed.GetProperty("id").GetString(), listed.GetProperty("state").GetString())
        );
        (
            await elsewhere.PostAsync(
                $"/api/transfers/{id}/return",
                $$"""{"requestId":"{{Moves.Request()}}","why":""}"""
            )
        ).Expect(HttpStatusCode.BadRequest, "transfer.reason");
        (
            await TimedAsync(
                elsewhere.PostAsync(
                    $"/api/transfers/{id}/return",
                    $$"""{"requestId":"{{Moves.Request()}}","why":"请补材料"}"""
                )
            )
        ).Expect(HttpStatusCode.OK);
        // The quickest tells the hub from a machine that is busy with others: nothing here waits for a clock.
        Timing.Aim(took.Min(), seconds: 1);
        using var member = await hub.SignInAsync(Tenant.Member);
        var own = (await member.GetAsync("/api/transfers")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(
            ("returned", "请补材料"),
            (
                own.GetProperty("transfers")[0].GetProperty("state").GetString(),
                own.GetProperty("transfers")[0].GetProperty("why").GetString()
            )
        );

        async Task<T> TimedAsync<T>(Task<T> step)
        {
            var started = TimeProvider.System.GetTimestamp();
            var answer = await step;
            await HeardAsync(id, phone, source, target);
            took.Add(TimeProvider.System.GetElapsedTime(started));
            return answer;
        }
    }

    [Fact]
    public async Task A_dossiers_pictures_are_seen_by_the_parties_alone_and_their_hash_is_kept()
    {
        var id = await hub.MoveAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var elsewhere = await hub.SignInAsync(Tenant.OfficerElsewhere);
        using var stranger = await hub.SignInAsync(Tenant.OffRoster);
        (await stranger.SendAsync(Upload(id))).Expect(HttpStatusCode.NotFound);
        var media = (await member.SendAsync(Upload(id)))
            .Expect(HttpStatusCode.Created)
            .Json.GetProperty("media")
            .GetString();
        var body = $$"""{"requestId":"{{Moves.Request()}}","slot":"committeeLetter","media":"{{media}}"}""";
        (await officer.PostAsync($"/api/transfers/{id}/papers", body)).Expect(
            HttpStatusCode.BadRequest,
            "transfer.paper"
        );
        var page = (await member.PostAsync($"/api/transfers/{id}/papers", body)).Expect(HttpStatusCode.OK).Json;
        var paper = page.GetProperty("papers")[0];
        Assert.Equal(
            ("committeeLetter", 64),
            (paper.GetProperty("slot").GetString(), paper.GetProperty("sha256").GetString()!.Length)
        );
        foreach (
            var (caller, status) in new[]
            {
                (member, HttpStatusCode.OK),
                (officer, HttpStatusCode.OK),
                (elsewhere, HttpStatusCode.OK),
                (stranger, HttpStatusCode.NotFound),
            }
        )
        {
            (await caller.GetAsync($"/api/media/{media}")).Expect(status);
        }

        (
            await member.SendAsync(
                new HttpRequestMessage(HttpMethod.Post, $"/api/media?transfer={id}&gathering=g-1")
                {
                    Content = Upload(id).Content,
                }
            )
        ).Expect(HttpStatusCode.BadRequest);
        (
            await officer.PostAsync(
                $"/api/transfers/{id}/papers/check",
                $$"""{"requestId":"{{Moves.Request()}}","slot":"committeeLetter","accepted":true}"""
            )
        ).Expect(HttpStatusCode.OK);
        (await member.PostAsync($"/api/transfers/{id}/withdraw", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
        (await member.SendAsync(Upload(id))).Expect(HttpStatusCode.Conflict, "transfer.closed");

        (
            await member.PostAsync(
                "/api/me/consents/withdraw",
                $$"""{"requestId":"{{Moves.Request()}}","field":"documents"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        (await officer.GetAsync($"/api/media/{media}")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task How_to_reach_a_member_is_told_to_the_parties_alone()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var stranger = await hub.SignInAsync(Tenant.OffRoster);
        (
            await member.PostAsync(
                $"/api/transfers/{await hub.MoveAsync()}/withdraw",
                $$"""{"requestId":"{{Moves.Request()}}"}"""
            )
        ).Expect(HttpStatusCode.OK);
        var id = Moves.NewId();
        (
            await member.PostAsync(
                "/api/transfers",
                Asked("""{"field":"phone","text":"1"},{"field":"phone","text":"2"}""")
            )
        ).Expect(HttpStatusCode.BadRequest, "transfer.text");
        (await member.PostAsync("/api/transfers", Asked("""null"""))).Expect(HttpStatusCode.BadRequest);
        (await member.PostAsync("/api/transfers", Asked("""{"text":"1"}"""))).Expect(HttpStatusCode.BadRequest);
        (
            await member.PostAsync(
                "/api/transfers",
                Asked("""{"field":"phone","text":" 138 0000 0000 "},{"field":"address","text":"人民路 1 号"}""")
            )
        ).Expect(HttpStatusCode.Created);

        foreach (var party in new[] { member, officer })
        {
            var told = (await party.GetAsync($"/api/transfers/{id}"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("contact")
                .EnumerateArray();
            Assert.Equal(
                [("address", "人民路 1 号"), ("phone", "138 0000 0000")],
                told.Select(static line =>
                    (line.GetProperty("field").GetString(), line.GetProperty("text").GetString())
                )
            );
        }

        (await stranger.GetAsync($"/api/transfers/{id}")).Expect(HttpStatusCode.NotFound);
        // It was told for as long as the transfer runs.
        (await member.PostAsync($"/api/transfers/{id}/withdraw", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
        Assert.Equal(
            0,
            (await officer.GetAsync($"/api/transfers/{id}"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("contact")
                .GetArrayLength()
        );

        string Asked(string contact) => Moves.Body(id)[..^1] + $$""","contact":[{{contact}}]}""";
    }

    [Fact]
    public async Task Letters_in_pockets_are_listed_by_age_looked_for_and_each_look_is_on_record()
    {
        var id = await hub.MoveAsync();
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        await AdvanceAsync(officer, id, "submitted");
        (
            await above.PostAsync(
                $"/api/transfers/{id}/advance",
                $$"""{"requestId":"{{Moves.Request()}}","from":"sourceBranchOk","letter":"字 7 号","days":60}"""
            )
        ).Expect(HttpStatusCode.OK);
        var before = (await Audit.OfAsync(hub, Tenant.Branch)).Count(static row =>
            row.Action == "transfer.pocket.look"
        );
        hub.Clock.Advance(TimeSpan.FromDays(40));
        using var later = await hub.SignInAsync(Tenant.Officer);
        var pocket = (await later.GetAsync("/api/transfers/pocket")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal([1, 0, 0], pocket.GetProperty("counts").EnumerateArray().Select(static c => c.GetInt32()));
        var line = pocket.GetProperty("letters").EnumerateArray().Single();
        Assert.Equal((id, 40), (line.GetProperty("id").GetString(), line.GetProperty("days").GetInt32()));
        Assert.Equal(
            before + 1,
            (await Audit.OfAsync(hub, Tenant.Branch)).Count(static row => row.Action == "transfer.pocket.look")
        );
        var visits = pocket.GetProperty("visits").GetInt32();
        // The member who holds a letter from elsewhere never began.
        Assert.InRange(pocket.GetProperty("neverStarted").GetInt32(), 1, 3);

        (
            await later.PostAsync(
                $"/api/transfers/{id}/outreach",
                $$"""{"requestId":"{{Moves.Request()}}","way":"visit","note":"敲门"}"""
            )
        ).Expect(HttpStatusCode.OK);
        using var aboveLater = await hub.SignInAsync(Tenant.OfficerAbove);
        await AdvanceAsync(aboveLater, id, "inTransit");
        pocket = (await later.GetAsync("/api/transfers/pocket")).Json;
        Assert.Equal(
            (0, visits + 1, 1),
            (
                pocket.GetProperty("letters").GetArrayLength(),
                pocket.GetProperty("visits").GetInt32(),
                pocket.GetProperty("returned").GetInt32()
            )
        );
        (await later.GetAsync($"/api/transfers/pocket?node={Tenant.Root}")).Expect(HttpStatusCode.NotFound);
        using var member = await hub.SignInAsync(Tenant.Member);
        var steps = (await member.GetAsync($"/api/transfers/{id}")).Json;
        Assert.DoesNotContain("敲门", steps.GetRawText(), StringComparison.Ordinal);
        (await member.PostAsync($"/api/transfers/{id}/withdraw", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
    }

    [Fact]
    public async Task Who_is_not_registered_is_listed_as_the_statistics_count_them_sought_and_named_as_they_chose()
    {
        var (letter, id) = (Tenant.NonRegistered, Tenant.NonRegistered.Id);
        using var member = await hub.SignInAsync(letter);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        var pocket = (await above.GetAsync("/api/transfers/pocket")).Expect(HttpStatusCode.OK).Json;
        var cells = (await above.GetAsync($"/api/nodes/{Tenant.Root}/counts"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("cells")
            .EnumerateArray()
            .ToList();
        foreach (var relation in pocket.GetProperty("relations").EnumerateArray())
        {
            var name = relation.GetProperty("relation").GetString();
            Assert.Equal(
                cells
                    .Where(cell => cell.GetProperty("relation").GetString() == name)
                    .Sum(static cell => cell.GetProperty("subtree").GetInt32()),
                relation.GetProperty("people").GetInt32()
            );
        }

        Assert.Equal(pocket.GetProperty("elsewhere").GetInt32(), pocket.GetProperty("lines").GetArrayLength());
        Assert.Equal((id, letter.Name, 0), Line(pocket));

        var looks = (await Audit.OfAsync(hub, Tenant.Branch)).Count(static row => row.Action == "transfer.pocket.look");
        var body = $$"""{"requestId":"{{Moves.Request()}}","way":"call","note":"打过电话"}""";
        (await officer.PostAsync($"/api/members/{id}/outreach", body)).Expect(HttpStatusCode.NoContent);
        (await officer.PostAsync($"/api/members/{id}/outreach", body)).Expect(HttpStatusCode.NoContent);
        (await member.PostAsync($"/api/members/{id}/outreach", body)).Expect(HttpStatusCode.NotFound);
        (
            await officer.PostAsync(
                $"/api/members/{Tenant.Member.Id}/outreach",
                body.Replace("r-", "r-x", StringComparison.Ordinal)
            )
        ).Expect(HttpStatusCode.Conflict, "transfer.pocket");
        Assert.Equal(
            (id, letter.Name, 1),
            Line(
                (await officer.GetAsync("/api/transfers/pocket/people?relation=temporaryLetter"))
                    .Expect(HttpStatusCode.OK)
                    .Json
            )
        );
        Assert.Equal(
            looks + 1,
            (await Audit.OfAsync(hub, Tenant.Branch)).Count(static row => row.Action == "transfer.pocket.look")
        );
        Assert.Empty(
            (await officer.GetAsync("/api/transfers/pocket/people?relation=pocket"))
                .Json.GetProperty("lines")
                .EnumerateArray()
        );
        (await officer.GetAsync("/api/transfers/pocket/people?relation=registered")).Expect(HttpStatusCode.BadRequest);

        // The branch's own officers know their people; who looks from above sees a line without a name.
        (
            await member.PostAsync(
                "/api/me/privacy",
                $$"""{"requestId":"{{Moves.Request()}}","audience":"nobody","conflicts":[]}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        Assert.Equal((null, null, 0), Line((await above.GetAsync("/api/transfers/pocket")).Json));
        (
            await above.PostAsync(
                $"/api/members/{id}/outreach",
                $$"""{"requestId":"{{Moves.Request()}}","way":"call"}"""
            )
        ).Expect(HttpStatusCode.NotFound);
        Assert.Equal((id, letter.Name, 1), Line((await officer.GetAsync("/api/transfers/pocket")).Json));
        (
            await member.PostAsync(
                "/api/me/privacy",
                $$"""{"requestId":"{{Moves.Request()}}","audience":"members","conflicts":[]}"""
            )
        ).Expect(HttpStatusCode.NoContent);

        static (string?, string?, int) Line(JsonElement page)
        {
            var line = page.GetProperty("lines")
                .EnumerateArray()
                .Single(static one => one.GetProperty("relation").GetString() == "temporaryLetter");
            return (Text(line, "member"), Text(line, "name"), line.GetProperty("sought").GetInt32());
        }

        static string? Text(JsonElement line, string name) =>
            line.TryGetProperty(name, out var value) ? value.GetString() : null;
    }

    [Fact]
    public async Task A_card_lets_a_guest_in_and_the_hosts_records_endorse_the_months_for_both()
    {
        var id = await hub.AskCardAsync();
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var host = await hub.SignInAsync(Tenant.OfficerElsewhere);
        (await officer.PostAsync($"/api/cards/{id}/give", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
        Assert.Contains((await hub.ActorAsync(Tenant.Member)).Memberships, static m => m.Node == Tenant.Elsewhere);

        var month = (await host.GetAsync($"/api/cards/{id}")).Expect(HttpStatusCode.OK).Json.GetProperty("months")[0];
        Assert.Equal((0, 0), (month.GetProperty("held").GetInt32(), month.GetProperty("attended").GetInt32()));
        month = (await officer.GetAsync($"/api/cards/{id}")).Expect(HttpStatusCode.OK).Json.GetProperty("months")[0];
        Assert.False(month.GetProperty("paid").GetBoolean());
        (
            await officer.PostAsync($"/api/cards/{id}/end", $$"""{"requestId":"{{Moves.Request()}}","why":"已回"}""")
        ).Expect(HttpStatusCode.OK);
        Assert.Empty((await hub.ActorAsync(Tenant.Member)).Memberships);
    }

    [Theory]
    [InlineData("cards", """{"id":"c-AAAAAAAAAAAAAAAAAAAAAA","host":"b-x","until":"2026-02-30"}""")]
    [InlineData("cards", """{"id":"c-AAAAAAAAAAAAAAAAAAAAAA","host":"b-x"}""")]
    [InlineData("cards", """{"id":"c-1","host":"b-x","until":"2026-12-01"}""")]
    [InlineData("cards", """{"id":"c-AAAAAAAAAAAAAAAAAAAAAA","host":"b x","until":"2026-12-01"}""")]
    [InlineData("transfers", """{"id":"t-AAAAAAAAAAAAAAAAAAAAAA","target":"b-x"}""")]
    [InlineData("transfers", """{"id":"t-AAAAAAAAAAAAAAAAAAAAAA","target":"","reason":"work"}""")]
    [InlineData("transfers", """{"id":"t-AAAAAAAAAAAAAAAAAAAAAA","target":"b-x","reason":7}""")]
    [InlineData("transfers", """{"target":"b-x","reason":"work"}""")]
    [InlineData("transfers/units", """{"id":"t-AAAAAAAAAAAAAAAAAAAAAA","source":"b-x"}""")]
    public async Task What_is_missing_or_malformed_is_refused(string path, string body)
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        (await member.PostAsync($"/api/{path}", body)).Expect(HttpStatusCode.BadRequest, "request.invalid");
        (await member.PostAsync($"/api/{path}", $$"""{"requestId":"{{Moves.Request()}}",{{body[1..]}}""")).Expect(
            HttpStatusCode.BadRequest,
            "request.invalid"
        );
    }

    [Fact]
    public async Task A_stay_that_has_become_long_proposes_a_transfer_to_the_host()
    {
        var id = Moves.NewId("c-");
        var until = new HubCalendar().DateOf(hub.Clock.GetUtcNow()).AddMonths(6);
        using (var member = await hub.SignInAsync(Tenant.OffRoster))
        using (var home = await hub.SignInAsync(Tenant.OfficerElsewhere))
        {
            (
                await member.PostAsync(
                    "/api/cards",
                    $$"""{"requestId":"{{Moves.Request()}}","id":"{{id}}","host":"{{Tenant.Branch}}","until":"{{until:yyyy-MM-dd}}"}"""
                )
            ).Expect(HttpStatusCode.Created);
            (await home.PostAsync($"/api/cards/{id}/give", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
                HttpStatusCode.OK
            );
            Assert.False((await member.GetAsync("/api/transfers")).Json.TryGetProperty("propose", out _));
        }

        hub.Clock.Advance(TimeSpan.FromDays(172));
        using var later = await hub.SignInAsync(Tenant.OffRoster);
        var propose = (await later.GetAsync("/api/transfers")).Expect(HttpStatusCode.OK).Json.GetProperty("propose");
        Assert.Equal(Tenant.Branch, propose.GetProperty("id").GetString());
        // What is proposed already runs: it is not proposed again.
        await hub.MoveAsync(Tenant.OffRoster, Tenant.Branch);
        Assert.False((await later.GetAsync("/api/transfers")).Json.TryGetProperty("propose", out _));
        var running = await hub.Services.GetRequiredService<TransferQueries>().RunningOf(Tenant.OffRoster.Id);
        await hub
            .Services.GetRequiredService<TransferService>()
            .Do(await hub.ActorAsync(Tenant.OffRoster), running!, new WithdrawTransfer(Moves.Request()));
        (await later.PostAsync($"/api/cards/{id}/end", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
    }

    [Fact]
    public async Task A_whole_unit_is_tried_dry_before_it_moves()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        var id = await hub.MoveAsync();
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        var path = $"/api/transfers/units?source={Tenant.Branch}&target={Tenant.Elsewhere}";
        var preview = (await above.GetAsync(path)).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(
            (6, 1, false),
            (
                preview.GetProperty("members").GetInt32(),
                preview.GetProperty("held").GetInt32(),
                preview.GetProperty("possible").GetBoolean()
            )
        );
        (await member.PostAsync($"/api/transfers/{id}/withdraw", $$"""{"requestId":"{{Moves.Request()}}"}""")).Expect(
            HttpStatusCode.OK
        );
        Assert.True((await above.GetAsync(path)).Json.GetProperty("possible").GetBoolean());
    }

    [Fact]
    public async Task The_host_notes_a_months_dues_on_a_card_once_and_the_home_branch_gets_no_amount()
    {
        using var member = await hub.SignInAsync(await hub.AddMemberAsync());
        using var home = await hub.SignInAsync(Tenant.Officer);
        using var host = await hub.SignInAsync(Tenant.OfficerElsewhere);
        var (id, until) = (Moves.NewId("c-"), hub.Clock.GetUtcNow().AddDays(20));
        var card =
            $$"""{"requestId":"{{Moves.Request()}}","id":"{{id}}","host":"{{Tenant.Elsewhere}}","until":"{{until:yyyy-MM-dd}}"}""";
        (await member.PostAsync("/api/cards", card)).Expect(HttpStatusCode.Created);
        var given = await home.PostAsync($"/api/cards/{id}/give", $$"""{"requestId":"{{Moves.Request()}}"}""");
        var month = given.Json.GetProperty("months")[0].GetProperty("month").GetString();

        (await NoteAsync("2001-01", 500)).Expect(HttpStatusCode.BadRequest, "card.dues");
        (await NoteAsync(month, 0)).Expect(HttpStatusCode.BadRequest, "card.dues");
        Assert.Equal((500, 500), (FenOf(await NoteAsync(month, 500)), FenOf(await NoteAsync(month, 500))));
        (await NoteAsync(month, 600)).Expect(HttpStatusCode.BadRequest, "card.dues");
        Assert.Equal(
            (500, null),
            (FenOf(await member.GetAsync($"/api/cards/{id}")), FenOf(await home.GetAsync($"/api/cards/{id}")))
        );
        Assert.True(
            (await host.GetAsync($"/api/cards/{id}")).Json.GetProperty("months")[0].GetProperty("paid").GetBoolean()
        );

        Task<Reply> NoteAsync(string? of, int fen) =>
            host.PostAsync(
                $"/api/cards/{id}/dues",
                $$"""{"requestId":"{{Moves.Request()}}","month":"{{of}}","fen":{{fen}}}"""
            );
        static int? FenOf(Reply page) =>
            page.Expect(HttpStatusCode.OK).Json.GetProperty("months")[0].TryGetProperty("fen", out var fen)
                ? fen.GetInt32()
                : null;
    }

    [Fact]
    public async Task Branches_are_found_by_name_and_signs_of_the_comparison_are_letters()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        var near = (await member.GetAsync("/api/transfers/targets")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(Tenant.Elsewhere, near.EnumerateArray().Single().GetProperty("id").GetString());
        Assert.Equal(
            1,
            (await member.GetAsync($"/api/transfers/targets?q={Uri.EscapeDataString("第二")}")).Json.GetArrayLength()
        );
        Assert.Equal(0, (await member.GetAsync("/api/transfers/targets?q=%25")).Json.GetArrayLength());
        Assert.Equal(0, (await member.GetAsync("/api/transfers/targets?q=_")).Json.GetArrayLength());
    }

    private static HttpRequestMessage Upload(string id)
    {
        var request = Pictures.Upload("g-1", Pictures.Png(8, 8));
        request.RequestUri = new Uri($"/api/media?transfer={id}", UriKind.Relative);
        return request;
    }

    private static async Task<JsonElement> AdvanceAsync(HubCaller caller, string id, string from) =>
        (
            await caller.PostAsync(
                $"/api/transfers/{id}/advance",
                $$"""{"requestId":"{{Moves.Request()}}","from":"{{from}}"}"""
            )
        )
            .Expect(HttpStatusCode.OK)
            .Json;

    private static async Task HeardAsync(string id, params RoomClient[] clients)
    {
        foreach (var client in clients)
        {
            JsonElement notice;
            do
            {
                notice = await client.EventAsync("notice");
            } while (notice.GetProperty("id").GetString() != id);
            Assert.Equal("transfer", notice.GetProperty("kind").GetString());
        }
    }
}
