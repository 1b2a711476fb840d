using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>Last year goes in through files, and has to come out as it was.</summary>
public sealed partial class HandbookTests
{
    /// <summary>Three monthly duties, three quarterly and four yearly ones.</summary>
    private const int DutiesOfAYear = 52;

    private int LastYear => Today.Year - 1;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public async Task A_year_invented_from_a_seed_and_entered_through_files_stands_exactly_so_in_pages_workbooks_and_book(
        int seed
    )
    {
        var secretary = await hub.AddSecretaryAsync();
        var (year, node) = (new InventedYear(seed, LastYear, secretary.Name), $"/api/nodes/{secretary.Node}");
        var committee = await Found("generalBranch", Tenant.Root, $"第{seed}厂党总支");
        var successor = await Found("branch", committee, "联合党支部");
        await hub.DoAsync(
            Above,
            $"/api/org/nodes/{secretary.Node}/move",
            new { requestId = Moves.Request(), parent = committee }
        );
        await Enter(year, secretary);

        await hub.DoAsync(
            Above,
            $"/api/org/nodes/{secretary.Node}/merge",
            new { requestId = Moves.Request(), into = successor }
        );

        await CompareAttendance(year, node);
        await CompareDuties(year, node, committee);
        await CompareLedger(year, node);
        using var book = await OnlyBookBelow(committee);
        CompareBook(year, book);
    }

    private async Task Enter(InventedYear year, Person secretary)
    {
        var node = $"/api/nodes/{secretary.Node}";
        await ImportRoster(year, secretary);
        string[] members = [await IdOf(secretary, year.LateLeaver.Name)];
        await hub.DoAsync(
            Above,
            "/api/roster/end",
            new
            {
                requestId = Moves.Request(),
                members,
                why = "transferredOut",
                day = year.LateLeaver.Left,
            }
        );

        Assert.Equal(0, (await ImportRoster(year, secretary)).GetProperty("counts").GetProperty("members").GetInt32());
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var entered = (
            await Upload(secretary, $"{node}/backfills/import?requestId={Moves.Request()}", year.Ledger)
        ).Json;
        await hub.DoAsync(secretary, $"/api/backfills/{entered.GetProperty("batch")}/sign?doubtful=false", new { });

        Assert.Equal(
            year.Meetings.Select(static it => it.Marks),
            (await SignedMarks(secretary, $"{entered.GetProperty("batch")}")).Select(static it => it.Marks)
        );
    }

    private Task<JsonElement> ImportRoster(
        InventedYear year,
        Person secretary,
        params InventedYear.Member[] forgotten
    ) => ImportRoster(year.Roster($"第{secretary.Serial}支部", $"第{secretary.Serial}分厂党支部", forgotten));

    /// <summary>Answers the report of its check.</summary>
    private async Task<JsonElement> ImportRoster(string roster)
    {
        var report = JsonElement
            .Parse((await Upload(Above, "/api/imports/check", roster)).Text.Split('\n')[^2])
            .GetProperty("report");
        await Upload(
            Above,
            $"/api/imports?requestId={Moves.Request()}&hash={report.GetProperty("hash")}&tree={report.GetProperty("tree")}",
            roster
        );
        return report;
    }

    private async Task<string> IdOf(Person secretary, string name)
    {
        var page = await hub.ReadAsync(secretary, $"/api/nodes/{secretary.Node}/year-people?year={LastYear}");
        return page.Each("people", "member")[Array.IndexOf(page.Each("people", "name"), name)];
    }

    /// <summary>Whom the newest version of each signed record names, as <see cref="InventedYear.Meeting.Marks"/> has it.</summary>
    private async Task<List<SignedRecord>> SignedMarks(Person secretary, string batch)
    {
        var signed = new List<SignedRecord>();
        var meetings = (await hub.ReadAsync(secretary, $"/api/backfills/{batch}")).GetProperty("meetings");
        foreach (var meeting in meetings.EnumerateArray().Where(static it => $"{it.GetProperty("state")}" == "signed"))
        {
            var id = $"{meeting.GetProperty("id")}";
            var version = (await hub.ReadAsync(secretary, $"/api/gatherings/{id}/minutes")).GetProperty("versions")[0];
            signed.Add(
                new(
                    id,
                    $"{meeting.GetProperty("topic")}",
                    MarksIn(version),
                    version.TryGetProperty("countsOnly", out _)
                )
            );
        }

        return signed;
    }

    private async Task<string[]> Marks(Person reader, string meeting) =>
        MarksIn((await hub.ReadAsync(reader, $"/api/gatherings/{meeting}/minutes")).GetProperty("versions")[0]);

    private static string[] MarksIn(JsonElement version) =>
        [
            .. version
                .Each("people", "name")
                .Zip(version.Each("people", "presence"), static (name, mark) => $"{name.Split('（')[0]} {mark}")
                .Order(),
        ];

    private async Task CompareAttendance(InventedYear year, string node)
    {
        var page = await hub.ReadAsync(Above, $"{node}/attendance?year={LastYear}");
        Assert.Equal(year.Meetings.Select(static it => it.Topic), page.Each("meetings", "topic"));
        Assert.Equal(
            year.People.Select(it => $"{it.Name} {year.CountsOf(it)}").Order(),
            page.GetProperty("rows")
                .EnumerateArray()
                .Select(static row =>
                    $"{row.GetProperty("name")} {Counts([.. row.GetProperty("marks").EnumerateObject().Select(static it => $"{it.Value}")])}"
                )
                .Order()
        );
        Assert.Equal(
            year.People.Select(it => $"{it.Name} {year.CountsOf(it)}").Order(),
            (await Sheet($"{node}/attendance.xlsx", "全年出勤"))
                .Select(static it => $"{it[0].Split('（')[0]} {it[1]}|{it[2]}|{it[3]}|{it.Count("缺席")}")
                .Order()
        );

        Assert.Equal(
            year.People.Select(it => $"{it.Name} {year.Meetings.Count(held => !it.IsThere(held.Day))}").Order(),
            page.GetProperty("rows")
                .EnumerateArray()
                .Select(static row =>
                    $"{row.GetProperty("name")} {(row.TryGetProperty("elsewhere", out var away) ? away.GetArrayLength() : 0)}"
                )
                .Order()
        );

        static string Counts(string[] marks) =>
            $"{marks.Length}|{marks.Count("present")}|{marks.Count("excused")}|{marks.Count("absent")}";
    }

    private async Task CompareDuties(InventedYear year, string node, string committee)
    {
        var page = await hub.ReadAsync(Above, $"{node}/duties?year={LastYear}");
        var table = await hub.ReadAsync(Above, $"/api/nodes/{committee}/duties/branches?year={LastYear}");
        var check = await hub.ReadAsync(Above, $"{node}/handbook?from={LastYear}-01-01");
        var cells = (
            from row in page.GetProperty("rows").EnumerateArray()
            from cell in row.GetProperty("cells").EnumerateArray()
            select (
                State: $"{cell.GetProperty("state")}",
                Duty: $"{row.GetProperty("id")} {cell.GetProperty("period")}"
            )
        ).ToLookup(static it => it.State, static it => it.Duty);
        var gaps = check
            .GetProperty("gaps")
            .EnumerateArray()
            .Where(static it => $"{it.GetProperty("kind")}" != "joined")
            .Select(static it =>
                it.TryGetProperty("duty", out var line)
                    ? $"{line.GetProperty("duty")} {line.GetProperty("period")}"
                    : $"{it}"
            );

        Assert.Equal(year.DutiesDone.Order(), cells["done"].Order());
        Assert.Equal(DutiesOfAYear - year.DutiesDone.Count(), cells["unrecorded"].Count());
        Assert.Equal(cells["unrecorded"].Order(), gaps.Order());
        Assert.Equal(DutiesOfAYear, page.GetProperty("done").GetProperty("denominator").GetInt32());
        Assert.Equal([$"{page.GetProperty("done")}"], table.Each("items", "duties"));
    }

    private async Task CompareLedger(InventedYear year, string node)
    {
        Assert.Equal(
            year.Meetings.Select(static it => $"{it.Day:O} {it.Kind} {it.Topic} {it.Present}/{it.Expected.Length}"),
            (await Sheet($"{node}/ledger.xlsx", "组织生活")).Select(static it =>
                $"{it[0]} {it[1]} {it[2]} {it[4]}/{it[5]}"
            )
        );
        Assert.Equal(
            DutiesOfAYear - year.DutiesDone.Count(),
            (await Sheet($"{node}/ledger.xlsx", "任务")).Count(static it => it[2] == "未记录")
        );
    }

    private void CompareBook(InventedYear year, WordFile book)
    {
        var (rows, leaver, arrival) = (book.Rows, year.Leaver, year.Arrival);
        Assert.Equal(year.Meetings.Count, book.Styled("Heading2").Length);
        Assert.All(year.Meetings, it =>
            Assert.Contains(rows, row =>
                row.Contains($"|{it.Day:O}|{it.Topic}|{it.Expected.Length}|{it.Present}|", StringComparison.Ordinal)
            )
        );
        Assert.Equal(
            year.People.Where(it => it.IsThere(new DateOnly(LastYear, 12, 31)))
                .Select(static it => $"{it.Name} {it.Group}")
                .Order(),
            rows.Select(static it => it.Split('|'))
                .Where(static it => it is [_, _, "正式党员" or "预备党员", ..])
                .Select(static it => $"{it[1].Split('（')[0]} {it[4]}")
                .Order()
        );
        Assert.All(year.People, it =>
            Assert.Contains(rows, row =>
                row.Contains(it.Name, StringComparison.Ordinal)
                && row.Contains($"|{year.CountsOf(it)}|", StringComparison.Ordinal)
            )
        );
        Assert.Contains($"{leaver.Left:O}|{leaver.Name}|转出", rows);
        Assert.Contains($"{arrival.Arrived:O}|{arrival.Name}|转入", rows);
        Assert.Contains(rows, it =>
            it.StartsWith($"{year.Mover.Left:O}|{year.Mover.Name}|转往第", StringComparison.Ordinal)
        );
        Assert.Contains($"{year.Returner.Left:O}|{year.Returner.Name}|转出", rows);
        Assert.Contains($"{year.Returner.Arrived:O}|{year.Returner.Name}|转入", rows);
        Assert.Contains($"{year.Confirmed.Confirmed:O}|{year.Confirmed.Name}|转正", rows);
        Assert.Contains($"{year.Admitted.Joined:O}|{year.Admitted.Name}|入党", rows);
        Assert.Contains(rows, it => it.StartsWith($"书记|{year.FormerSecretary.Name}|", StringComparison.Ordinal));
        Assert.DoesNotContain("有待更正", book.Text, StringComparison.Ordinal);
        Assert.Contains($"组织生活会|0|1|未记录：{LastYear}", rows);
        Assert.DoesNotContain("没有变动", book.Text, StringComparison.Ordinal);
    }

    private async Task<WordFile> OnlyBookBelow(string committee)
    {
        var path = $"/api/nodes/{committee}/handbooks";
        await hub.DoAsync(Above, path, new { requestId = Moves.Request(), from = $"{LastYear}-01-01" });
        await hub.Services.SettleAsync();
        await using var zip = new ZipArchive(new MemoryStream((await hub.GetAsync(Above, $"{path}.zip")).Bytes));
        await using var entry = await Assert.Single(zip.Entries).OpenAsync();
        using var bytes = new MemoryStream();
        await entry.CopyToAsync(bytes);
        return new WordFile(bytes.ToArray());
    }

    private async Task<string[][]> Sheet(string workbook, string name)
    {
        using var file = TableFile.Open(
            new MemoryStream((await hub.GetAsync(Above, $"{workbook}?year={LastYear}")).Bytes)
        );
        return [.. file.Tables.Single(it => it.Sheet == name).Rows.Skip(1).Select(static it => it.Cells)];
    }

    private async Task<Reply> Upload(Person by, string path, string table, object? choices = null)
    {
        using var caller = await hub.CallAsync(by);
        using var form = new MultipartFormDataContent
        {
            { new StringContent(JsonSerializer.Serialize(choices ?? new { })), "choices" },
            { new StringContent(table), "file", "table.csv" },
        };
        return (await caller.SendAsync(new HttpRequestMessage(HttpMethod.Post, path) { Content = form })).Expect(
            HttpStatusCode.OK
        );
    }

    private sealed record SignedRecord(string Id, string Topic, string[] Marks, bool CountsOnly);
}
