using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>支部工作手册. It has its own hub, because it changes the tree.</summary>
[Trait("Database", "Both")]
public sealed partial class HandbookTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly Person Above = Tenant.OfficerAbove;

    private DateOnly Today => new HubCalendar().DateOf(hub.Clock.GetUtcNow());

    [Fact]
    public async Task A_handbook_holds_the_people_the_signed_records_and_the_figures_and_says_first_what_is_missing()
    {
        var chair = await hub.AddSecretaryAsync();
        var (came, away) = (await hub.AddMemberAsync(chair.Node), await hub.AddMemberAsync(chair.Node));
        await hub.SignAsync(chair, await hub.HoldAsync(chair, "lesson", "已签的党课", chair, came));
        var unsigned = await hub.HoldAsync(chair, "themeDay", "未签的党日", chair);
        var month = Period.From(Cycle.Month, Today);
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"""
                insert into dues_month (member, month, node, fen, policy, due, paid, receipt)
                values ({came.Id}, {month.First}, {chair.Node}, 100, 0, {month.Last}, 100, 'r-1'),
                    ({away.Id}, {month.First}, {chair.Node}, 100, 0, {month.Last}, 0, null)
                """
            );

        var check = await hub.ReadAsync(chair, $"/api/nodes/{chair.Node}/handbook");
        using var book = await WordFile.GetAsync(hub, chair, $"/api/nodes/{chair.Node}/handbook.docx");

        Assert.Equal(1, check.GetProperty("records").GetInt32());
        string[] gaps = [.. check.GetProperty("gaps").EnumerateArray().Select(Words)];
        var quarter = Period.From(Cycle.Quarter, Today).Id;
        Assert.Contains($"unsigned themeDay {unsigned}", gaps);
        Assert.Contains($"meeting {quarter} branchMeeting", gaps);
        Assert.Contains($"evaluation {Today.Year}", gaps);
        Assert.DoesNotContain($"meeting {quarter} lesson", gaps);
        Assert.DoesNotContain(gaps, static it => it.EndsWith("branchCommittee", StringComparison.Ordinal));

        Assert.Equal(
            $"支部委员会 党小组 党员名册 党员变动 {Today.Year}年度工作计划 党员大会记录 支委会记录 党小组会记录 党课记录 主题党日记录 组织生活会记录 "
                + $"{Today.Year}年度谈心谈话 {Today.Year}年度对照检查材料登记 {Today.Year}年度整改清单 出勤情况 学习时数 发展党员 民主评议 党费收缴 任务完成情况 "
                + $"{Today.Year}年度工作总结 {Today.Year}年度书记述职 {Today.Year + 1}年度工作计划 上级党组织检查记录",
            string.Join(' ', book.Styled("Heading1").Select(static it => it.Split('、')[1]))
        );
        Assert.Equal(book.Styled("Heading1"), book.Styled("TOC1"));
        Assert.EndsWith(
            $"党课记录（{Today.Year}年{Today.Month}月{Today.Day}日）",
            Assert.Single(book.Styled("Heading2")),
            StringComparison.Ordinal
        );
        Assert.Contains($"1|{Today:O}|未签的党日|3|1|未签署，未收入", book.Rows);
        Assert.Contains(book.Rows, it => it.StartsWith($"书记|{chair.Name}|", StringComparison.Ordinal));
        Assert.Contains(book.Rows, it => it.EndsWith($"|{came.Name}|2|1|0|1|0", StringComparison.Ordinal));
        Assert.Contains(book.Rows, it => it.StartsWith($"{Today.Year}|{away.Name}|", StringComparison.Ordinal));
        Assert.Contains($"{month.Id}|2|1|0|—", book.Rows);

        static string Words(JsonElement gap) =>
            string.Join(
                ' ',
                gap.EnumerateObject()
                    .Where(static it => it.Name is not ("topic" or "duty"))
                    .Select(static it => $"{it.Value}")
            );
    }

    [Fact]
    public async Task The_level_above_gets_neither_a_withheld_name_nor_anybodys_hours()
    {
        var chair = await hub.AddSecretaryAsync();
        var shy = await hub.AddMemberAsync(chair.Node);
        await hub.DoAsync(
            shy,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        await hub.SignAsync(chair, await hub.HoldAsync(chair, "lesson", "党课", chair, shy));
        var path = $"/api/nodes/{chair.Node}/handbook.docx";

        using var own = await WordFile.GetAsync(hub, chair, path);
        using var above = await WordFile.GetAsync(hub, Above, path);

        Assert.Contains(shy.Name, own.Text, StringComparison.Ordinal);
        Assert.Contains("年度|姓名|全年目标|全年学时", own.Rows);
        Assert.DoesNotContain(shy.Name, above.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("年度|姓名|全年目标|全年学时", above.Rows);
        Assert.Contains(above.Rows, static it => it.StartsWith("2|（不公开）|", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_period_leaves_out_the_meetings_of_other_days()
    {
        var chair = await hub.AddSecretaryAsync();
        await hub.SignAsync(chair, await hub.HoldAsync(chair, "lesson", "今天的党课", chair));
        var path = $"/api/nodes/{chair.Node}/handbook.docx";

        using var before = await WordFile.GetAsync(
            hub,
            chair,
            $"{path}?from={Today.AddDays(-400):O}&to={Today.AddDays(-1):O}"
        );

        using var seen = await WordFile.GetAsync(hub, chair, $"{path}?from={Today:O}");

        Assert.Equal(
            (false, true),
            (before.Lines.Contains("这段时间没有变动。"), seen.Lines.Contains("这段时间没有变动。"))
        );
        Assert.DoesNotContain("今天的党课", before.Text, StringComparison.Ordinal);
        Assert.Equal(
            "handbook.span",
            (await hub.GetAsync(chair, $"{path}?from={Today:O}&to={Today.AddDays(-1):O}")).Rule
        );
        Assert.Equal("handbook.span", (await hub.GetAsync(chair, $"{path}?from=0001-01-01&to=9999-12-31")).Rule);
        Assert.Equal("handbook.no-branch", (await hub.GetAsync(Above, $"/api/nodes/{Tenant.Root}/handbook.docx")).Rule);
    }

    [Fact]
    public async Task A_zip_whose_process_has_ended_is_packed_without_being_asked_for_again()
    {
        var committee = await Found("generalBranch", Tenant.Root, "港务党总支");
        await Found("branch", committee, "码头党支部");
        var (path, packer) = ($"/api/nodes/{committee}/handbooks", hub.Services.GetRequiredService<HandbookPacker>());
        await hub.DoAsync(Above, path, new { requestId = Moves.Request() });
        await hub.Services.SettleAsync();
        await hub
            .Services.GetRequiredService<Platform.Storage.HubDatabase>()
            .Execute(
                $"update handbook_job set state = 'Running', done = 0, media = null, alive_at = alive_at - 120000 where node = {committee}"
            );
        await hub
            .Services.GetRequiredService<Platform.Storage.HubDatabase>()
            .Execute(
                $"""
                insert into unfinished_work (id, job, attempts, alive_at)
                select id, {packer.Info.Id}, 1, alive_at from handbook_job where node = {committee}
                """
            );
        Assert.Equal("handbook.no-zip", (await hub.GetAsync(Above, $"{path}.zip")).Rule);

        await hub.Services.RunJobsAsync(packer);

        await using var zip = new ZipArchive(
            new MemoryStream((await hub.GetAsync(Above, $"{path}.zip")).Expect(HttpStatusCode.OK).Bytes)
        );
        Assert.StartsWith("码头党支部", Assert.Single(zip.Entries).FullName, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_committee_gets_a_zip_with_names_that_Windows_opens_and_only_the_requester_gets_it()
    {
        var committee = await Found("generalBranch", Tenant.Root, "一厂党总支");
        foreach (var name in new[] { "研发?党支部", "研发*党支部", "销售党支部" })
        {
            await Found("branch", committee, name);
        }

        var path = $"/api/nodes/{committee}/handbooks";
        Assert.Equal("handbook.no-zip", (await hub.GetAsync(Above, $"{path}.zip")).Rule);

        await hub.DoAsync(Above, path, new { requestId = Moves.Request() });
        await hub.Services.SettleAsync();

        var job = (await hub.ReadAsync(Above, path)).GetProperty("job");
        Assert.Equal("done 3 3", $"{job.GetProperty("state")} {job.GetProperty("done")} {job.GetProperty("total")}");
        var bytes = (await hub.GetAsync(Above, $"{path}.zip")).Expect(HttpStatusCode.OK).Bytes;
        // Bit 11 of an entry's flags says that its name is UTF-8.
        Assert.Equal(0x08, bytes[7] & 0x08);
        await using var zip = new ZipArchive(new MemoryStream(bytes));
        var ending = $"-{Today.Year}年度工作手册";
        Assert.Equivalent(
            new[] { $"研发党支部{ending}.docx", $"研发党支部{ending}（2）.docx", $"销售党支部{ending}.docx" },
            zip.Entries.Select(static it => it.FullName),
            strict: true
        );
        using var first = new MemoryStream();
        await using (var entry = await zip.GetEntry($"销售党支部{ending}.docx")!.OpenAsync())
        {
            await entry.CopyToAsync(first);
        }

        using var book = new WordFile(first.ToArray());
        Assert.Contains("销售党支部", book.Styled("CoverText"));

        var other = await hub.AddMemberAsync(committee);
        await hub.DoAsync(
            Above,
            $"/api/nodes/{committee}/offices",
            new
            {
                requestId = Moves.Request(),
                member = other.Id,
                role = "clerk",
                years = 3,
            }
        );
        Assert.Equal("handbook.no-zip", (await hub.GetAsync(other, $"{path}.zip")).Rule);

        using var caller = await hub.CallAsync(Above);
        (await caller.SendAsync(new HttpRequestMessage(HttpMethod.Delete, path))).Expect(HttpStatusCode.NoContent);
        Assert.Equal("handbook.no-zip", (await hub.GetAsync(Above, $"{path}.zip")).Rule);
    }

    [Fact]
    public async Task The_ledgers_workbook_counts_as_paid_only_those_who_have_and_a_past_year_has_its_own_duties()
    {
        var chair = await hub.AddSecretaryAsync();
        var (month, last) = (Period.From(Cycle.Month, Today), Period.From(Cycle.Year, Today).Previous);
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute(
            $"insert into dues_month (member, month, node, fen, policy, due, paid) values ({chair.Id}, {month.First}, {chair.Node}, 100, 0, {month.Last}, 0)"
        );
        await hub.Services.GetRequiredService<Modules.Supervision.DutyUpdater>().Settle(chair.Node);
        await database.Execute(
            $"update node set created_at = {last.Begins(new HubCalendar())} where id = {chair.Node}"
        );
        await database.Execute(
            $"""
            insert into duty (node, ends_at, duty, period, state, have, needs)
            values ({chair.Node}, {last.Ends(new HubCalendar())}, 'life', {last.Id}, 'Missed', 0, 0)
            """
        );

        var workbook = await hub.GetAsync(chair, $"/api/nodes/{chair.Node}/ledger.xlsx");
        var branches = new List<JsonElement>();
        for (var after = ""; after is not null; )
        {
            // The other tests of this class found more branches than fit on one page.
            var page = await hub.ReadAsync(
                Above,
                $"/api/nodes/{Tenant.Root}/duties/branches?year={last.Id}&after={after}"
            );
            branches.AddRange(page.GetProperty("items").EnumerateArray());
            after = page.TryGetProperty("next", out var next) ? next.GetString() : null;
        }

        using var file = TableFile.Open(new MemoryStream(workbook.Bytes));
        Assert.Equal(
            ["月份|未逾期人数|应交人数|金额（元）|备注|已交人数", $"{month.Id}|1|1|—||0"],
            file.Tables.Single(static it => it.Sheet == "党费").Rows.Select(static it => string.Join('|', it.Cells))
        );
        var row = branches.Single(it => $"{it.GetProperty("id")}" == chair.Node);
        Assert.Equal(
            (1, 1),
            (row.GetProperty("missed").GetInt32(), row.GetProperty("duties").GetProperty("denominator").GetInt32())
        );
    }

    private async Task<string> Found(string kind, string parent, string name) =>
        $"{(await hub.DoAsync(Above, "/api/org/nodes", new { requestId = Moves.Request(), kind, parent, name })).Json.GetProperty("id")}";
}
