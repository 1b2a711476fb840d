using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Further columns of a roster: in by an import, corrected by officers, and out again.</summary>
public sealed class KeptColumnTests(HubServer hub) : IClassFixture<HubServer>
{
    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task Kept_columns_are_shown_to_their_member_updated_by_a_file_and_exported_for_another_import()
    {
        var (person, name) = await MemberAsync("附加甲");
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var own = await hub.SignInAsync(person);
        using var other = await hub.SignInAsync(Tenant.Member);

        await ImportAsync(
            officer,
            $"姓名,民族,特长,证件\n{name},汉族,=书法,99010119700101000x",
            "民族",
            "特长",
            "证件"
        );
        await ImportAsync(officer, $"姓名,民族,特长,学历\n{name},回族,,大学", "民族", "特长", "学历");

        Assert.Equal(["民族 回族", "特长 =书法", "学历 大学"], await ValuesAsync(own, person.Id));
        (await other.GetAsync($"/api/members/{person.Id}/columns")).Expect(HttpStatusCode.NotFound);
        var part = hub
            .Services.GetRequiredService<MyDataQueries>()
            .Parts.Single(static it => it.Key == "rosterColumns");
        Assert.Equal(4, await hub.Services.GetRequiredService<MyDataQueries>().ReadAsync(part, person.Id).CountAsync());
        foreach (var export in new[] { "people.csv", "people.xlsx" })
        {
            using var file = TableFile.Open(
                new MemoryStream((await officer.GetAsync($"/api/nodes/{Tenant.Branch}/{export}")).Bytes)
            );
            var people = file.Tables[^1];
            using var line = new TableFile(
                file.Form,
                [people with { Rows = people.Rows.Where(it => it.Line == 1 || it[1] == name) }]
            );
            var again = RosterCheck.Run(line, StoredRoster.Empty, RosterOptions.Now(110_108));
            Assert.Empty(again.Problems);
            Assert.Equal(
                ["学历 大学", "民族 回族", "特长 =书法"],
                again
                    .Plan!.Members.Single()
                    .Kept.Select(static it => $"{it.Heading} {it.Text}")
                    .Order(StringComparer.Ordinal)
            );
        }
    }

    [Fact]
    public async Task An_officer_corrects_and_drops_a_value_and_renames_and_drops_a_column_of_the_own_subtree()
    {
        var ((one, first), (two, second)) = (await MemberAsync("附加乙"), await MemberAsync("附加丙"));
        using var officer = await hub.SignInAsync(Tenant.Officer);
        await ImportAsync(officer, $"姓名,籍贯,职称\n{first},山东,高级\n{second},山西,中级", "籍贯", "职称");
        await Database.Execute(
            $"insert into member_column (member, heading, text, place) values ({Tenant.OffRoster.Id}, '职称', '初级', 0)"
        );
        var (value, column) = ($"/api/members/{one.Id}/columns", $"/api/nodes/{Tenant.Branch}/columns");

        (await SendAsync(value, "籍贯", "text", "河北", was: "山东")).Expect(HttpStatusCode.NoContent);
        (await SendAsync(value, "籍贯", "text", "99010119700101000x", was: "河北")).Expect(
            HttpStatusCode.BadRequest,
            "columns.identity-card"
        );
        (await SendAsync(column, "籍贯", "newHeading", "职称")).Expect(HttpStatusCode.Conflict, "columns.taken");
        (await SendAsync(column, "籍贯", "newHeading", "出生地")).Expect(HttpStatusCode.NoContent);
        (await SendAsync(column, "职称", "newHeading", "")).Expect(HttpStatusCode.NoContent);
        (await SendAsync($"/api/members/{two.Id}/columns", "出生地", "text", "", was: "山西")).Expect(
            HttpStatusCode.NoContent
        );

        Assert.Equal(["出生地 河北"], await ValuesAsync(officer, one.Id));
        Assert.Empty(await ValuesAsync(officer, two.Id));
        Assert.Equal(
            [Tenant.OffRoster.Id],
            await Database.Query<string>($"select member from member_column where heading = '职称'")
        );
        var audit = await Audit.OfAsync(hub, one.Id);
        Assert.Contains((Tenant.Officer.Id, "member.column-correct"), audit);
        Assert.Contains((Tenant.Officer.Id, "members.look"), audit);

        Task<Reply> SendAsync(string path, string heading, string field, string text, string was = "") =>
            officer.PostAsync(
                path,
                $$"""{"requestId":"{{Moves.Request()}}","heading":"{{heading}}","{{field}}":"{{text}}","was":{"text":"{{was}}"} }"""
            );
    }

    private static async Task<IEnumerable<string>> ValuesAsync(HubCaller caller, string member) =>
        (await caller.GetAsync($"/api/members/{member}/columns"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("values")
            .EnumerateArray()
            .Select(static it => $"{it.GetProperty("heading")} {it.GetProperty("text")}");

    private static async Task ImportAsync(HubCaller officer, string roster, params string[] kept)
    {
        var choices = JsonSerializer.Serialize(
            new { columns = kept.Select(static heading => new { heading, field = "kept" }) }
        );
        var report = (await LastLineAsync("/api/imports/check")).GetProperty("report");
        Assert.Equal("[]", report.GetProperty("problems").GetRawText());
        var done = await LastLineAsync(
            $"/api/imports?requestId={Moves.Request()}&hash={report.GetProperty("hash")}&tree={report.GetProperty("tree")}"
        );
        Assert.Equal("done", done.GetProperty("kind").GetString());

        async Task<JsonElement> LastLineAsync(string path)
        {
            var form = new MultipartFormDataContent
            {
                { new StringContent(choices), "choices" },
                { new StringContent(roster), "file", "名册.csv" },
            };
            var reply = await officer.SendAsync(new HttpRequestMessage(HttpMethod.Post, path) { Content = form });
            return JsonDocument.Parse(reply.Text.Split('\n')[^2]).RootElement;
        }
    }

    /// <summary>A member of the branch, with a name that a roster takes.</summary>
    private async Task<(Person Person, string Name)> MemberAsync(string name)
    {
        var person = await hub.AddMemberAsync();
        await Database.Execute($"update member set name = {name} where id = {person.Id}");
        return (person, name);
    }
}
