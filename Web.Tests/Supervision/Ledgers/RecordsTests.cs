using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>The ledger's workbook and its record of looks, and that nothing is ranked.</summary>
[Trait("Database", "Both")]
public sealed partial class RecordsTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task The_ledger_is_exported_without_formulas_and_its_people_can_see_who_looked()
    {
        using var member = await hub.SignInAsync(Tenant.Member);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var entered = await member.PostAsync(
            "/api/results",
            $$"""{"requestId":"{{Moves.Request()}}","title":"=1+1","day":"2024-05-04","people":["{{Tenant.Member.Id}}"]}"""
        );
        var id = entered.Expect(HttpStatusCode.OK).Json.GetProperty("id").GetString();
        (
            await officer.PostAsync(
                $"/api/results/{id}/decide",
                $$"""{"requestId":"{{Moves.Request()}}","state":"confirmed"}"""
            )
        ).Expect(HttpStatusCode.NoContent);

        var file = (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/ledger.xlsx?year=2024")).Expect(
            HttpStatusCode.OK
        );
        using var book = TableFile.Open(new MemoryStream(file.Bytes));
        Assert.Equal(
            ["台账", "组织生活", "任务", "党课", "党费", "发展党员", "关系转接", "审核", "成果", "成果数"],
            book.Tables.Select(static it => it.Sheet)
        );
        Assert.Equal(
            ["2024-05-04", "=1+1", Tenant.Member.Name],
            book.Tables.Single(static it => it.Sheet == "成果").Rows.ElementAt(1).Cells.Take(3)
        );
        Assert.Contains(
            "ledger.export",
            (await member.GetAsync("/api/me/looks")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task No_route_can_be_asked_to_sort_and_no_answer_has_a_rank()
    {
        using var caller = await hub.SignInAsync(Tenant.Member);
        var document = JsonNode.Parse((await caller.GetAsync("/api/openapi.json")).Text)!;
        string[] parameters =
        [
            .. from path in document["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            from parameter in operation.Value!["parameters"]?.AsArray() ?? []
            select $"{path.Key} {parameter!["name"]}",
        ];
        string[] fields =
        [
            .. from schema in document["components"]!["schemas"]!.AsObject()
            from field in schema.Value!["properties"]?.AsObject() ?? []
            select $"{schema.Key} {field.Key}",
        ];
        Assert.Contains("/api/nodes/{id}/figures period", parameters);
        Assert.DoesNotContain(parameters, static it =>
            Regex.IsMatch(it, @" (sort|order|rank|top|best)|leaderboard|ranking", RegexOptions.IgnoreCase)
        );
        Assert.DoesNotContain(fields, static it =>
            Regex.IsMatch(it, @" (sortBy|orderBy|rank|ranking)$", RegexOptions.IgnoreCase)
        );
    }

    [Fact]
    public void No_statement_and_no_screen_sorts_by_a_score_stars_or_a_ratio()
    {
        string[] samples =
        [
            "order by a.tenths desc",
            "rows.OrderByDescending(static it => it.Score)",
            "rows.toSorted((a, b) => b.stars - a.stars)",
        ];
        Assert.All(samples, static it => Assert.Matches(SortsByScore(), it));
        string[] folders = ["Platform", "Grains", "Modules", "Web"];
        string[] files =
        [
            .. folders
                .SelectMany(static folder => Directory.EnumerateDirectories(Path.Combine(Repository.Root(), folder)))
                .Where(static folder => Path.GetFileName(folder) is not ("bin" or "obj" or "wwwroot"))
                .Select(static folder => Path.GetFileName(folder) == "ClientApp" ? Path.Combine(folder, "src") : folder)
                .SelectMany(static folder => Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
                .Where(static file => Path.GetExtension(file) is ".cs" or ".ts" or ".vue"),
        ];
        Assert.True(files.Length > 500);
        Assert.Empty(
            files.SelectMany(static file =>
                SortsByScore().Matches(File.ReadAllText(file)).Select(it => $"{Path.GetFileName(file)}: {it.Value}")
            )
        );
    }

    [GeneratedRegex(
        @"(order by [\w.,() ]*?|\.(OrderBy|ThenBy|OrderByDescending|ThenByDescending|sort|toSorted)\([\w (),]+=> [\w .?!(-]*?)\b(score|stars|tenths|numerator)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex SortsByScore();
}
