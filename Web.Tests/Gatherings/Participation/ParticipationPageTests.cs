using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Each test has a committee of its own, with the branches 第2支部 and 第10支部 of two people each.</summary>
[Trait("Database", "Both")]
public sealed class ParticipationPageTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private static int _serial = 31_000;

    private Person _top = null!;
    private (Person Secretary, Person Member) _second;
    private (Person Secretary, Person Member) _tenth;

    private Period Month => Period.From(Cycle.Month, HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()));
    private string Page => $"/api/nodes/{_top.Node}/participation";
    private Person[] Everybody => [_top, _second.Secretary, _second.Member, _tenth.Secretary, _tenth.Member];

    public async Task InitializeAsync()
    {
        var (committee, second, tenth) = (Moves.NewId("b-"), Moves.NewId("b-"), Moves.NewId("b-"));
        var path = $"/{Tenant.Root}/{committee}/";
        (_top, _second, _tenth) = (In(committee), (In(second), In(second)), (In(tenth), In(tenth)));
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(
                new RosterPlan(
                    [
                        new RosterNode(committee, Tenant.Root, NodeKind.Committee, $"园区{_top.Serial}党委", path),
                        new RosterNode(tenth, committee, NodeKind.Branch, "第10支部", $"{path}{tenth}/"),
                        new RosterNode(second, committee, NodeKind.Branch, "第2支部", $"{path}{second}/"),
                    ],
                    [.. Everybody.Select(static it => Tenant.RowOf(it))],
                    [
                        .. new[] { _top, _second.Secretary, _tenth.Secretary }.Select(static it => new RosterOffice(
                            it.Id,
                            Role.Secretary,
                            it.Node
                        )),
                    ]
                )
            );

        static Person In(string node)
        {
            var serial = Interlocked.Increment(ref _serial);
            return new Person($"counted{serial}", serial, node, Category.Full, Relation.Registered);
        }
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_committees_session_counts_once_for_it_and_for_each_branch_by_its_own_people()
    {
        await hub.HoldAsync(_top, "lesson", "安全", _top, _tenth.Member);
        await hub.SignAsync(
            _tenth.Secretary,
            await hub.HoldAsync(_tenth.Secretary, "flash", "排班", _tenth.Secretary, _tenth.Member)
        );
        Assert.Equal(2, (await hub.ReadAsync(_top, Page)).GetProperty("uncounted").GetInt32());

        var rows = await RowsAsync(_top, Page);
        var summary = await hub.ReadAsync(_top, $"{Page}/summary");
        var (flashes, signed) = (
            await RowsAsync(_top, $"{Page}?kinds=flash,themeDay"),
            await RowsAsync(_top, $"{Page}?signed=true")
        );

        // Meetings, those from above, the unsigned ones, expected and present.
        Assert.Equal(
            [
                [2, 0, 1, 7, 4],
                [1, 1, 1, 2, 0],
                [2, 1, 1, 4, 3],
            ],
            rows.Select(Cell)
        );
        Assert.Equal([5, 3, 2, 1], Numbers(summary, "peopleExpected", "peoplePresent", "branches", "branchesMet"));
        Assert.Equal([1, 0, 0, 2, 2], Cell(flashes[0]));
        Assert.Equal([1, 0, 0, 2, 2], Cell(signed[0]));
    }

    [Fact]
    public async Task The_page_the_years_table_the_figures_and_the_workbook_have_the_same_numbers()
    {
        await hub.SignAsync(_top, await hub.HoldAsync(_top, "lesson", "=安全", _top, _tenth.Member));
        await hub.HoldAsync(_tenth.Secretary, "flash", "排班", _tenth.Secretary, _tenth.Member);
        var branch = $"/api/nodes/{_tenth.Member.Node}";

        // No job has run, and neither the figures nor the workbook may miss a meeting for that.
        var ratios = (await hub.ReadAsync(_top, $"{branch}/figures?period={Month.Id}"))
            .GetProperty("ratios")
            .EnumerateArray()
            .ToDictionary(static it => it.Text("definition"), static it => Numbers(it, "denominator", "numerator"));
        var marks = (await hub.ReadAsync(_top, $"{branch}/attendance"))
            .GetProperty("rows")
            .EnumerateArray()
            .SelectMany(static row =>
                row.GetProperty("marks").EnumerateObject().Select(static it => it.Value.GetString())
            )
            .ToList();
        var sheets = await SheetsAsync();
        var rows = await RowsAsync(_top, $"{branch}/participation");

        Assert.Equal([4, 3], Cell(rows[0])[3..]);
        Assert.Equal([4, 3], ratios["participation"]);
        Assert.Equal([2, 1], ratios["attendance"]);
        Assert.Equal((4, 3), (marks.Count, marks.Count(static it => it == "present")));
        Assert.Equal(["2", "4", "3", "75", "1", "1"], sheets[0].Single(static it => it[0] == "第10支部")[2..8]);
        var lines = sheets[1][1..];
        Assert.Equal(
            sheets[0][1][3..5],
            new[] { 5, 6 }.Select(column => $"{lines.Sum(line => Convert.ToInt32(line[column], null))}")
        );
        Assert.Equal(["=安全", "排班"], lines.Where(static it => it[0] == "第10支部").Select(static it => it[3]));
    }

    [Fact]
    public async Task The_page_and_its_workbook_name_nobody_and_no_topic_of_a_life_meeting()
    {
        await hub.HoldAsync(_top, "lesson", "安全", _top, _tenth.Member);
        await hub.HoldAsync(_tenth.Secretary, "organisationalLife", "对照检查迟到问题", _tenth.Secretary);
        await CountAsync();

        var meetings = await hub.ReadAsync(_top, $"{Page}/meetings?month={Month.Id}");
        var all = string.Join(
            ' ',
            [
                meetings.GetRawText(),
                (await hub.ReadAsync(_top, Page)).GetRawText(),
                (await hub.ReadAsync(_top, $"{Page}/summary")).GetRawText(),
                .. (await SheetsAsync()).SelectMany(static sheet => sheet).SelectMany(static row => row),
            ]
        );

        Assert.Equal(["lesson", "organisationalLife"], meetings.Texts("meetings", "type"));
        Assert.Contains("安全", all, StringComparison.Ordinal);
        Assert.All(["迟到问题", .. Everybody.SelectMany(static it => new[] { it.Id, it.Name })], word =>
            Assert.DoesNotContain(word, all, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_members_own_data_has_a_meeting_that_no_job_has_counted_yet()
    {
        await hub.HoldAsync(_top, "lesson", "安全", _top, _tenth.Member);
        using var member = await hub.CallAsync(_tenth.Member);

        using var zip = new ZipArchive(
            new MemoryStream((await member.GetAsync("/api/me/data.zip")).Expect(HttpStatusCode.OK).Bytes)
        );

        using var data = await JsonDocument.ParseAsync(await zip.GetEntry("my-data.json")!.OpenAsync());
        var month = Assert.Single(data.RootElement.GetProperty("monthlyAttendance").EnumerateArray());
        Assert.Equal([1, 1], Numbers(month, "meetings_expected", "meetings_attended"));
    }

    [Fact]
    public async Task Rows_keep_the_order_of_the_tree_whatever_their_rates()
    {
        await hub.HoldAsync(_top, "lesson", "安全", _top, _tenth.Secretary, _tenth.Member);
        var tenthLeads = await RowsAsync(_top, Page);
        await hub.HoldAsync(_top, "lesson", "消防", _top, _second.Secretary, _second.Member);
        await hub.HoldAsync(_top, "lesson", "用电", _top, _second.Secretary, _second.Member);
        var secondLeads = await RowsAsync(_top, Page);

        Assert.All([tenthLeads, secondLeads], static rows =>
            Assert.Equal(["第2支部", "第10支部"], rows[1..].Select(static it => it.Text("name")))
        );
        Assert.Equal(
            ["id", "name", "kind", "meetings", "fromAbove", "unsigned", "expected", "present"],
            secondLeads[1].EnumerateObject().Select(static it => it.Name)
        );
    }

    [Fact]
    public async Task A_branch_sees_its_own_row_exactly_as_the_committee_does_and_no_other()
    {
        await hub.HoldAsync(_top, "lesson", "安全", _top, _tenth.Member);
        using var officer = await hub.CallAsync(_tenth.Secretary);

        var own = await RowsAsync(_tenth.Secretary, $"/api/nodes/{_tenth.Member.Node}/participation");

        Assert.Equal((await RowsAsync(_top, Page))[2].GetRawText(), Assert.Single(own).GetRawText());
        (await officer.GetAsync(Page)).Expect(HttpStatusCode.NotFound);
        (await officer.GetAsync($"/api/nodes/{_second.Member.Node}/participation")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_merged_branch_keeps_its_row_for_the_year_in_which_it_met()
    {
        await hub.HoldAsync(_tenth.Secretary, "flash", "排班", _tenth.Secretary);
        await CountAsync();

        await hub.DoAsync(
            _top,
            $"/api/org/nodes/{_tenth.Member.Node}/merge",
            new { requestId = Moves.Request(), into = _second.Member.Node }
        );

        var rows = await RowsAsync(_top, Page);
        Assert.Equal(
            [
                [1, 0, 1, 2, 1],
                [0, 0, 0, 0, 0],
                [1, 0, 1, 2, 1],
            ],
            rows.Select(Cell)
        );
        Assert.True(rows[2].TryGetProperty("endedAt", out _));
        Assert.Equal(2, (await RowsAsync(_top, $"{Page}?year={Month.First.Year - 1}")).Length);
    }

    [Fact]
    public async Task Promises_are_counted_for_all_levels_and_worded_only_for_the_organisation_that_made_them()
    {
        var database = hub.Services.GetRequiredService<HubDatabase>();
        var (own, below) = (
            await hub.HoldAsync(_top, "flash", "实事", _top),
            await hub.HoldAsync(_tenth.Secretary, "flash", "实事", _tenth.Secretary)
        );
        var (now, today) = (hub.Clock.Now(), HubCalendar.Usual.DateOf(hub.Clock.Now()));
        await PromiseAsync(own, "o-1", 1, "末班车推迟", today.AddDays(-9));
        await PromiseAsync(own, "o-1", 2, "末班车推迟半小时", today);
        await PromiseAsync(own, "o-2", 1, "修路灯", today.AddDays(-1), PromiseOutcome.Done);
        await PromiseAsync(below, "o-3", 1, "宿舍热水", today.AddDays(-2));

        var promises = (await hub.ReadAsync(_top, $"{Page}/summary")).GetProperty("promises");

        Assert.Equal([1, 1, 1], Numbers(promises, "done", "running", "late"));
        var open = promises.GetProperty("open");
        Assert.Equal(("第10支部", false), (open[0].Text("hostName"), open[0].TryGetProperty("text", out _)));
        Assert.Equal((own, "末班车推迟半小时"), (open[1].Text("gathering"), open[1].Text("text")));

        Task PromiseAsync(
            string meeting,
            string opinion,
            int version,
            string text,
            DateOnly due,
            PromiseOutcome? outcome = null
        ) =>
            database.Execute(
                $"""
                insert into opinion_reply (gathering, opinion, version, kind, text, replied_by, at, owner, due, outcome, outcome_text, outcome_at)
                values ({meeting}, {opinion}, {version}, {ReplyKind.Adopted}, {text}, {_top.Id}, {now}, {_top.Id}, {due},
                    {outcome?.ToString()}, '', {(outcome is null ? (long?)null : now.Ms())})
                """
            );
    }

    [Fact]
    public async Task An_open_page_is_told_when_its_figures_have_been_counted()
    {
        await using var page = await Live.Subscriber.ConnectAsync(hub, _top, hub.Origin);
        await page.DoAsync("WatchParticipation", _top.Node, true);
        await hub.HoldAsync(_tenth.Secretary, "flash", "排班", _tenth.Secretary);

        await CountAsync();

        await page.HearAsync("figuresChangedAt");
    }

    [Fact]
    public async Task An_open_page_is_told_when_a_branch_is_merged()
    {
        await using var page = await Live.Subscriber.ConnectAsync(hub, _top, hub.Origin);
        await page.DoAsync("WatchParticipation", _top.Node, true);

        await hub.DoAsync(
            _top,
            $"/api/org/nodes/{_tenth.Member.Node}/merge",
            new { requestId = Moves.Request(), into = _second.Member.Node }
        );

        await page.HearAsync("figuresChangedAt");
    }

    [Fact]
    public async Task The_page_links_to_the_record_of_a_life_meeting_only_for_the_branch_that_held_it()
    {
        await hub.HoldAsync(_tenth.Secretary, "flash", "排班", _tenth.Secretary);
        await hub.HoldAsync(_tenth.Secretary, "organisationalLife", "对照检查迟到问题", _tenth.Secretary);
        await CountAsync();

        Assert.Equal(["flash"], await LinkedAsync(_top));
        Assert.Equal(["flash", "organisationalLife"], await LinkedAsync(_tenth.Secretary));

        async Task<IEnumerable<string>> LinkedAsync(Person reader) =>
            (await hub.ReadAsync(reader, $"/api/nodes/{_tenth.Member.Node}/participation/meetings?month={Month.Id}"))
                .GetProperty("meetings")
                .EnumerateArray()
                .Where(static it => it.GetProperty("mayOpen").GetBoolean())
                .Select(static it => it.Text("type"))
                .Order(StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("?kinds=party")]
    [InlineData("?year=2999")]
    [InlineData("/summary?month=2026")]
    [InlineData("/meetings")]
    [InlineData("/meetings?month=2026-11&offset=-1")]
    public async Task A_request_for_what_cannot_be_counted_is_refused(string query)
    {
        using var top = await hub.CallAsync(_top);

        (await top.GetAsync(Page + query)).Expect(HttpStatusCode.BadRequest);
    }

    private static int[] Numbers(JsonElement answer, params string[] names) =>
        Array.ConvertAll(names, name => answer.GetProperty(name).GetInt32());

    private static int[] Cell(JsonElement row) =>
        Array.ConvertAll(["meetings", "fromAbove", "unsigned", "expected", "present"], (string name) =>
            row.TryGetProperty(name, out var months) ? months.EnumerateArray().Last().GetInt32() : 0
        );

    private Task CountAsync() => hub.Services.RunJobsAsync(hub.Services.GetRequiredService<FigureCounting>());

    /// <summary>The top row, and those directly below it.</summary>
    private async Task<JsonElement[]> RowsAsync(Person reader, string address)
    {
        await CountAsync();
        var top = (await hub.ReadAsync(reader, address)).GetProperty("top");
        return [top, .. top.TryGetProperty("below", out var below) ? below.EnumerateArray().ToArray() : []];
    }

    private async Task<string[][][]> SheetsAsync()
    {
        using var top = await hub.CallAsync(_top);
        using var book = TableFile.Open(
            new MemoryStream((await top.GetAsync($"{Page}.xlsx")).Expect(HttpStatusCode.OK).Bytes)
        );
        return [.. book.Tables.Select(static sheet => sheet.Rows.Select(static row => row.Cells.ToArray()).ToArray())];
    }
}
