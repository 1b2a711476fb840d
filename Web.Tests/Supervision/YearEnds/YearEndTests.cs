using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>Closing 2026 on 10 January 2027, in branches that Hub has had since that day.</summary>
[Trait("Database", "Both")]
public sealed class YearEndTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private const string Own = "/api/me/self-review";
    private static readonly DateTimeOffset January = new(2027, 1, 10, 9, 0, 0, TimeSpan.FromHours(8));
    private static readonly Person Above = Tenant.OfficerAbove;
    private Person _secretary = null!;
    private Person _member = null!;

    private string Node => $"/api/nodes/{_secretary.Node}";

    public async Task InitializeAsync()
    {
        if (hub.Clock.GetUtcNow() < January)
        {
            hub.Clock.Elapse(January - hub.Clock.GetUtcNow());
        }

        _secretary = await hub.AddSecretaryAsync();
        _member = await hub.AddMemberAsync(_secretary.Node);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData(1, 1, 2026)]
    [InlineData(3, 31, 2026)]
    [InlineData(4, 1, 2027)]
    public void Last_year_comes_first_until_the_end_of_March(int month, int day, int year) =>
        Assert.Equal(year, ClosingYear.On(new DateOnly(2027, month, day)));

    [Fact]
    public async Task A_year_of_which_nothing_is_known_has_no_step_done_and_no_prose()
    {
        var page = await hub.ReadAsync(_secretary, $"{Node}/year-end");
        using var summary = await WordFile.GetAsync(hub, _secretary, $"{Node}/year-texts.docx");
        using var book = await Book(_secretary);

        Assert.Equal(2026, page.GetProperty("year").GetInt32());
        Assert.Equal(Enumerable.Repeat("notBegun", 7), page.GetProperty("branch").Each("steps", "state"));
        Assert.Contains("会议和活动：未记录。", summary.Lines);
        Assert.Equal(
            ["（二）主要做法", "未记录。", "（三）存在的问题", "未记录。", "（四）下一步打算", "未记录。"],
            summary.Lines[^6..]
        );
        Assert.Contains($"书记　{_secretary.Name}", book.Styled("CoverText"));
        Assert.Empty(book.Styled("Mark"));
        Assert.Equal("year-end.year", (await hub.GetAsync(_secretary, $"{Node}/year-end?year=2028")).Rule);
    }

    [Fact]
    public async Task A_self_review_is_read_only_by_the_people_whom_its_author_is_shown()
    {
        var (organiser, clerk) = (await Appoint(Role.Organisation), await Appoint(Role.Clerk));
        await Do(_member, Own, new { year = 2026, text = "理论学习不够" });
        (await Upload("%PDF-1.4 材料"u8.ToArray())).Expect(HttpStatusCode.NoContent);
        Assert.Equal("paper.format", (await Upload("MZ"u8.ToArray())).Rule);
        var own = await hub.ReadAsync(_member, Own);
        var file = $"/api/self-reviews/{own.GetProperty("review").GetProperty("id")}/file";

        Assert.Equal([_secretary.Id, organiser.Id], own.Each("readers", "member"));
        foreach (var person in new[] { _secretary, organiser, clerk, Above })
        {
            var reads = own.Each("readers", "member").Contains(person.Id);
            using var book = await Book(person);
            Assert.Equal(
                reads,
                (await hub.GetAsync(person, $"{Node}/self-reviews")).Text.Contains(
                    "\"review\"",
                    StringComparison.Ordinal
                )
            );
            Assert.Equal(reads, (await hub.GetAsync(person, file)).Status == HttpStatusCode.OK);
            Assert.DoesNotContain("理论学习不够", book.Text, StringComparison.Ordinal);
        }

        await Do(_member, $"{Own}/withdraw", new { year = 2026, fileOnly = true });
        (await hub.GetAsync(_member, file)).Expect(HttpStatusCode.NotFound);
        Assert.Equal(
            "理论学习不够",
            $"{(await hub.ReadAsync(_member, Own)).GetProperty("review").GetProperty("text")}"
        );
        await Do(_member, $"{Own}/withdraw", new { year = 2026 });
        Assert.False((await hub.ReadAsync(_member, Own)).TryGetProperty("review", out _));
    }

    [Fact]
    public async Task A_reminder_comes_once_a_day_and_goes_with_the_self_review()
    {
        var first = await Do(_secretary, $"{Node}/self-reviews/remind", new { year = 2026 });
        await Do(_secretary, $"{Node}/self-reviews/remind", new { year = 2026 }, "self-review.nobody");

        Assert.Equal(1, first.Json.GetProperty("count").GetInt32());
        Assert.Contains("selfReview", await Notices(_member));
        await Do(_member, Own, new { year = 2026, text = " " }, "self-review.text");
        await Do(_member, Own, new { year = 2026, text = "材料" });
        Assert.DoesNotContain("selfReview", await Notices(_member));
    }

    [Fact]
    public async Task A_corrective_action_waits_until_it_is_done_and_goes_back_to_the_branch_when_its_owner_leaves()
    {
        var line = new
        {
            year = 2026,
            problem = "夜班到会少",
            measure = "分两场",
            member = _member.Id,
            due = "2027-03-31",
        };
        await Do(_secretary, $"{Node}/rectifications", line with { member = Tenant.Member.Id }, "rectification.owner");
        var path =
            $"/api/rectifications/{(await Do(_secretary, $"{Node}/rectifications", line)).Json.GetProperty("id")}";
        Assert.Contains("rectification", await Notices(_member));
        Assert.True(Assert.Single(await Waiting()).GetProperty("theirs").GetBoolean());

        await Do(_member, $"{path}/finish", new { result = "已分场", day = "2027-01-11" }, "rectification.done-on");
        await Do(_member, $"{path}/finish", new { result = "已分场", day = "2027-01-10" });
        using var done = await Book(_secretary);
        Assert.Contains($"1|夜班到会少|分两场|{_member.Name}|2027-03-31|2027-01-10完成：已分场", done.Rows);
        Assert.DoesNotContain("rectification", await Notices(_member));
        Assert.Empty(await Waiting());

        await Do(_secretary, $"{path}/reopen", new { reason = "还没做到" });
        await Do(
            Above,
            "/api/roster/end",
            new
            {
                members = new[] { _member.Id },
                why = "transferredOut",
                day = "2027-01-10",
            }
        );
        Assert.Equal("left", $"{Assert.Single(await Waiting()).GetProperty("variant")}");

        await Do(_secretary, $"{path}/withdraw", new { reason = "重复" });
        using var withdrawn = await Book(_secretary);
        Assert.DoesNotContain("夜班到会少", withdrawn.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_book_says_what_it_leaves_out_for_lack_of_rights()
    {
        var (organiser, clerk) = (await Appoint(Role.Organisation), await Appoint(Role.Clerk));
        await Do(
            organiser,
            $"{Node}/year-texts",
            new
            {
                year = 2026,
                paper = "debrief",
                part = "work",
                text = "代写",
            },
            "year-end.secretary"
        );
        foreach (var part in new[] { "work", "problems", "plans" })
        {
            await Do(
                organiser,
                $"{Node}/year-texts",
                new
                {
                    year = 2026,
                    paper = "summary",
                    part,
                    text = "<总结>",
                }
            );
            await Do(
                _secretary,
                $"{Node}/year-texts",
                new
                {
                    year = 2026,
                    paper = "debrief",
                    part,
                    text = "我的述职",
                }
            );
        }

        using var above = await Book(Above);
        using var clerks = await Book(clerk);
        var table = await hub.ReadAsync(Above, $"/api/nodes/{Tenant.Root}/year-end");

        Assert.Contains("我的述职", above.Lines);
        Assert.Contains("<总结>", clerks.Lines);
        Assert.DoesNotContain("我的述职", clerks.Lines);
        Assert.Matches("^本手册不完整.*整改清单.*党费交至月份、书记的述职报告。$", clerks.Styled("Mark")[0]);
        var row = table
            .GetProperty("below")
            .EnumerateArray()
            .Single(it => $"{it.GetProperty("id")}" == _secretary.Node);
        Assert.Equal("done", row.Each("steps", "state")[5]);
    }

    [Fact]
    public async Task A_hidden_name_is_kept_from_the_committee_also_where_its_owner_is_in_a_group()
    {
        var group = await Do(
            Above,
            "/api/org/nodes",
            new
            {
                kind = "group",
                parent = _secretary.Node,
                name = "第一党小组",
            }
        );
        var shy = await hub.AddMemberAsync($"{group.Json.GetProperty("id")}");
        await Do(shy, "/api/me/privacy", new { audience = "nobody", conflicts = Array.Empty<string>() });

        using var own = await Book(_secretary);
        using var above = await Book(Above);

        Assert.Contains(shy.Name, own.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(shy.Name, above.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(
            shy.Id,
            (await hub.GetAsync(Above, $"{Node}/talks?year=2026")).Text,
            StringComparison.Ordinal
        );
        Assert.Contains($"2026|{_secretary.Name}|56|未记录", own.Rows);
    }

    [Fact]
    public async Task A_handover_that_is_entered_later_stands_in_the_book_of_its_own_year()
    {
        await Do(
            Above,
            $"{Node}/offices",
            new
            {
                member = _member.Id,
                role = "secretary",
                replaces = _secretary.Id,
                beganOn = "2026-09-01",
                years = 3,
                reason = "调整",
            }
        );

        using var closed = await Book(_member);
        using var running = await WordFile.GetAsync(hub, _member, $"{Node}/handbook.docx");

        Assert.Contains($"书记　{_member.Name}", closed.Styled("CoverText"));
        Assert.Contains($"书记|{_secretary.Name}|未记录|2026-09-01", closed.Rows);
        Assert.Contains($"2026|{_secretary.Name}|56|未记录", closed.Rows);
        Assert.Single(running.Rows, static it => it.StartsWith("书记|", StringComparison.Ordinal));
        Assert.Empty(running.Styled("Mark"));
    }

    [Fact]
    public async Task A_bulletin_from_before_Hub_counts_for_the_day_on_which_it_was_made_public()
    {
        var path =
            $"/api/bulletins/{(await Do(_secretary, $"{Node}/bulletins", new { period = "2026-Q2" })).Json.GetProperty("id")}";
        var posted = new
        {
            version = 1,
            title = "公开",
            words = "",
            publish = true,
            postedOn = "2026-06-28",
        };
        await Do(_secretary, path, posted with { postedOn = "2027-01-10" }, "bulletin.posted-on");
        await Do(_secretary, path, posted);

        using var book = await Book(_secretary);

        Assert.Contains("党务公开|1|4|未记录：第1季度、第3季度、第4季度", book.Rows);
    }

    [Fact]
    public async Task The_cover_says_when_it_is_the_unconfirmed_account_that_makes_a_handbook_incomplete()
    {
        const string Cause = "下载人的账号还没有经干部确认";
        var reader = await hub.AddSecretaryAsync();
        var path = $"/api/nodes/{reader.Node}/handbook.docx";
        using var before = await WordFile.GetAsync(hub, reader, $"{path}?from=2026-01-01");
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"""
                insert into dues_request (id, member, kind, state, desk, since, quarters, note, answer, at)
                values ({Moves.NewId(
                    "d-"
                )}, {reader.Id}, 'Identity', 'Pending', {reader.Node}, '2026-01-01', 0, '', '', 0)
                """
            );

        using var after = await WordFile.GetAsync(hub, reader, $"{path}?from=2026-01-01");

        Assert.DoesNotContain(before.Styled("Mark"), static it => it.StartsWith(Cause, StringComparison.Ordinal));
        Assert.Contains(after.Styled("Mark"), static it => it.StartsWith(Cause, StringComparison.Ordinal));
    }

    private Task<WordFile> Book(Person by) => WordFile.GetAsync(hub, by, $"{Node}/handbook.docx?from=2026-01-01");

    private async Task<string[]> Notices(Person by) =>
        (await hub.ReadAsync(by, "/api/me/notices")).Each("notices", "kind");

    private async Task<JsonElement[]> Waiting() =>
        [
            .. (await hub.ReadAsync(_secretary, "/api/desk"))
                .GetProperty("matters")
                .EnumerateArray()
                .Where(static it => $"{it.GetProperty("kind")}" == "rectification"),
        ];

    private async Task<Person> Appoint(Role role)
    {
        var person = await hub.AddMemberAsync(_secretary.Node);
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"insert into office (member, node, role, since) values ({person.Id}, {_secretary.Node}, {role}, {January})"
                    )
                )
        );
        return person;
    }

    private async Task<Reply> Upload(byte[] bytes)
    {
        using var caller = await hub.CallAsync(_member);
        var path = $"{Own}/file?year=2026&name=a.pdf&requestId={Moves.Request()}";
        return await caller.SendAsync(
            new HttpRequestMessage(HttpMethod.Post, path) { Content = new ByteArrayContent(bytes) }
        );
    }

    private Task<Reply> Do(Person by, string path, object body, string? refused = null)
    {
        var request = JsonSerializer.SerializeToNode(body)!;
        request["requestId"] = Moves.Request();
        return hub.DoAsync(by, path, request, refused);
    }
}
