using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Files in over the web, and out again.</summary>
public sealed class ImportRouteTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_checked_file_is_imported_once_with_codes_that_sign_in()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var file = Encoding.UTF8.GetBytes(
            "组织路径,姓名,类别,入党日期\n集团党委/第二支部,新来者,正式党员,2016-07-01\n"
        );
        var report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
        Assert.Equal(
            (1, 0),
            (report.GetProperty("counts").GetProperty("members").GetInt32(), report.GetProperty("found").GetInt32())
        );
        var checkedFile =
            $"hash={report.GetProperty("hash").GetString()}&tree={report.GetProperty("tree").GetString()}";

        var lines = await SendAsync(officer, $"/api/imports?requestId=r-once&{checkedFile}", file);
        Assert.Equal("done", lines[^1].GetProperty("kind").GetString());
        var code = string.Concat(
                lines
                    .Where(static line => line.GetProperty("kind").GetString() == "codes")
                    .Select(static line => line.GetProperty("codes").GetString())
            )
            .TrimStart('\uFEFF')
            .Split("\r\n")[1]
            .Split(',');
        using (var fresh = hub.Anonymous())
        {
            await fresh.SignInAsync(code[0].Trim('"', '\t'), code[2]);
        }

        var again = await SendAsync(officer, $"/api/imports?requestId=r-once&{checkedFile}", file);
        Assert.Equal(["done"], again.Select(static line => line.GetProperty("kind").GetString()));
        Assert.True((await officer.GetAsync("/api/imports/r-once")).Json.GetProperty("done").GetBoolean());
        Assert.False((await officer.GetAsync("/api/imports/r-other")).Json.GetProperty("done").GetBoolean());
        Assert.Contains((Tenant.OfficerAbove.Id, "import.write"), await Audit.OfAsync(hub, Tenant.Root));
        var twice = (await SendAsync(officer, $"/api/imports?requestId=r-two&{checkedFile}", file))[^1];
        Assert.Equal("import.tree", twice.GetProperty("refusal").GetProperty("rule").GetString());
        report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
        Assert.Equal(0, report.GetProperty("counts").GetProperty("members").GetInt32());
    }

    [Fact]
    public async Task A_preview_gives_away_nothing_that_is_stored_about_somebody_who_hides_from_its_reader()
    {
        var hider = await hub.AddMemberAsync(Tenant.Elsewhere);
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update member set name = '赵雪', department = 'Archive' where id = {hider.Id}");
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        string[] files =
        [
            $"组织路径,姓名,登记号码,部门\n集团党委/第二支部,赵雪,{hider.Number},一车间\n",
            $"组织路径,姓名,手机号\n集团党委/第二支部,赵雪,13700000077\n",
        ];
        Assert.Contains("Archive", await PreviewAsync(files[0]), StringComparison.Ordinal);

        await hub.DoAsync(
            hider,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );

        foreach (var file in files)
        {
            Assert.DoesNotMatch($"Archive|{hider.Id}", await PreviewAsync(file));
        }

        async Task<string> PreviewAsync(string file) =>
            (await SendAsync(officer, "/api/imports/check", Encoding.UTF8.GetBytes(file)))[^1]
                .GetProperty("report")
                .GetRawText();
    }

    [Fact]
    public async Task What_was_chosen_in_the_preview_comes_with_the_file_in_a_form()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var choices = $$"""
            {"under":"{{Tenant.Branch}}","columns":[{"heading":"呼叫","field":"phone"}],"cells":[{"sheet":"","line":2,"column":1,"text":"13700000021"}]}
            """;
        var report = JsonDocument
            .Parse((await FormAsync("/api/imports/check", choices)).Text.Split('\n')[^2])
            .RootElement.GetProperty("report");
        Assert.Equal(
            """
            {"name":"","records":1,"columns":[{"column":0,"heading":"姓名","field":"name"},{"column":1,"heading":"呼叫","field":"phone"},{"column":2,"heading":"部门","field":"department"},{"column":3,"heading":"性别"}],"rows":[{"line":2,"cells":["改过号","13700000021","一车间","男"],"result":{"zh":"新增 改过号 · \u003Cimg src=x onerror=alert(1)\u003E支部 · 正式党员","en":"Adds 改过号 · \u003Cimg src=x onerror=alert(1)\u003E支部 · 正式党员"}}],"passed":[{"line":3,"kind":"total","text":"合计 1"}],"passedCount":1}
            """,
            report.GetProperty("preview").GetProperty("sheets")[0].GetRawText()
        );

        await FormAsync(
            $"/api/imports?requestId=r-form&hash={report.GetProperty("hash").GetString()}&tree={report.GetProperty("tree").GetString()}",
            choices
        );
        var member = await hub
            .Services.GetRequiredService<HubDatabase>()
            .First<string>($"select id from member where phone = '13700000021' and node = {Tenant.Branch}");
        Assert.Equal(
            "一车间",
            (await officer.GetAsync($"/api/members/{member}/account")).Json.GetProperty("department").GetString()
        );
        Assert.Contains(
            (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/imports")).Json.EnumerateArray(),
            static it => it.TryGetProperty("fileName", out var name) && name.GetString() == "名册.csv"
        );
        foreach (var malformed in new[] { "{", "null", """{"cells":[null]}""", """{"sheets":null}""" })
        {
            (await FormAsync("/api/imports/check", malformed)).Expect(HttpStatusCode.BadRequest);
        }

        Task<Reply> FormAsync(string path, string chosen) =>
            officer.SendAsync(
                new HttpRequestMessage(HttpMethod.Post, path)
                {
                    Content = new MultipartFormDataContent
                    {
                        { new StringContent(chosen), "choices" },
                        { new StringContent("姓名,呼叫,部门,性别\n改过号,1,一车间,男\n合计,1"), "file", "名册.csv" },
                    },
                }
            );
    }

    [Fact]
    public async Task Another_file_than_the_checked_one_is_refused()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var lines = await SendAsync(
            officer,
            $"/api/imports?requestId=r-x&hash={new string('0', 64)}&tree={new string('0', 64)}",
            "组织路径,姓名,类别\n"u8.ToArray()
        );
        Assert.Equal("import.changed", lines[^1].GetProperty("refusal").GetProperty("rule").GetString());
        lines = await SendAsync(officer, "/api/imports/check", [0x50, 0x4B, 3, 4, 0]);
        Assert.Equal("import.file", lines[^1].GetProperty("refusal").GetProperty("rule").GetString());
    }

    [Fact]
    public async Task A_tree_that_changed_in_what_the_file_touches_is_checked_again()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var file = Encoding.UTF8.GetBytes(
            "组织路径,姓名,类别,入党日期\n集团党委/第九支部,检查后,正式党员,2016-07-01\n"
        );
        var report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
        Assert.Equal(1, report.GetProperty("counts").GetProperty("nodes").GetInt32());
        (
            await officer.PostAsync(
                "/api/org/nodes",
                $$"""{"requestId":"r-ninth","kind":"branch","name":"第九支部","parent":"{{Tenant.Root}}"}"""
            )
        ).Expect(HttpStatusCode.OK);

        var import = $"/api/imports?requestId=r-ninth-file&hash={report.GetProperty("hash").GetString()}&tree=";
        var lines = await SendAsync(officer, import + report.GetProperty("tree").GetString(), file);
        Assert.Equal("import.tree", lines[^1].GetProperty("refusal").GetProperty("rule").GetString());
        Assert.DoesNotContain(lines, static line => line.GetProperty("kind").GetString() == "codes");

        report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
        Assert.Equal(0, report.GetProperty("counts").GetProperty("nodes").GetInt32());
        lines = await SendAsync(officer, import + report.GetProperty("tree").GetString(), file);
        Assert.Equal("done", lines[^1].GetProperty("kind").GetString());
    }

    [Fact]
    public async Task Enterprises_that_are_exported_change_nothing_when_they_come_in_again()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var sheet = Encoding.UTF8.GetBytes(
            "组织路径,企业名称,行业,所在地区,职工人数,覆盖方式,申报党员\n"
                + "集团党委,往返软件,软件,西岸,80,,王一(正式党员)、王二(预备党员)\n集团党委/第二支部,往返制造,制造,,,自有党组织,\n"
        );
        var report = (await SendAsync(officer, "/api/imports/check", sheet))[^1].GetProperty("report");
        Assert.Equal(2, report.GetProperty("counts").GetProperty("enterprises").GetInt32());
        var done = (
            await SendAsync(
                officer,
                $"/api/imports?requestId=r-round&hash={report.GetProperty("hash").GetString()}&tree={report.GetProperty("tree").GetString()}",
                sheet
            )
        )[^1];
        Assert.Equal(2, done.GetProperty("counts").GetProperty("enterprises").GetInt32());
        Assert.Equal(
            2,
            (await officer.GetAsync("/api/imports/r-round"))
                .Json.GetProperty("counts")
                .GetProperty("enterprises")
                .GetInt32()
        );

        var text = (await officer.GetAsync($"/api/nodes/{Tenant.Root}/enterprises.csv"))
            .Expect(HttpStatusCode.OK)
            .Bytes;
        var again = (await SendAsync(officer, "/api/imports/check", text))[^1].GetProperty("report");
        Assert.Equal(
            (0, 0),
            (again.GetProperty("found").GetInt32(), again.GetProperty("counts").GetProperty("enterprises").GetInt32())
        );
        using var workbook = TableFile.Open(
            new MemoryStream(
                (await officer.GetAsync($"/api/nodes/{Tenant.Root}/people.xlsx")).Expect(HttpStatusCode.OK).Bytes
            )
        );
        var stored = await hub.Services.GetRequiredService<StoredRosterReader>().ReadAsync();
        var verdict = RosterCheck.Run(
            // The branch's name holds a path's separator, which no file can say.
            Without([.. workbook.Tables.Where(static table => table.Sheet != RollTable.PeopleSheet)], "<img"),
            stored,
            RosterOptions.Now(110_108)
        );
        Assert.Empty(verdict.Problems.Select(static problem => problem.Sentence(chinese: false)));
        Assert.Equal((0, 0), (verdict.Plan!.Enterprises.Count, verdict.Plan.Nodes.Count));
        Assert.Contains((Tenant.OfficerAbove.Id, "enterprise.export"), await Audit.OfAsync(hub, Tenant.Root));
    }

    [Fact]
    public async Task An_officer_imports_into_the_own_subtree_only_and_hears_of_every_problem()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerElsewhere);
        var file = Encoding.UTF8.GetBytes(
            "组织路径,姓名,类别,入党日期,组织关系\n集团党委/第二支部,甲,正式党员,2016-07-01,非在册\n集团党委/第三支部,乙,正式党员,2016-07-01,\n集团党委/第二支部,丙,,2016-13-01,\n"
        );
        var report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
        Assert.Equal(
            [(3, "path-scope"), (4, "date"), (4, "member-above")],
            report
                .GetProperty("problems")
                .EnumerateArray()
                .Select(static one => (one.GetProperty("line").GetInt32(), one.GetProperty("kind").GetString()!))
                .Order()
        );
        Assert.False(report.TryGetProperty("counts", out _));
    }

    [Fact]
    public async Task S18_a_branchs_officer_imports_neither_votes_nor_offices_nor_another_members_code()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerElsewhere);
        var head = "组织路径,姓名,类别,入党日期,组织关系,职务,登记号码\n集团党委/第二支部,";
        foreach (
            var (person, problem) in new[]
            {
                ("假一,正式党员,2016-07-01,在册,,", "member-above"),
                ("假二,入党申请人,,,,", "member-above"),
                ("假三,正式党员,2016-07-01,非在册,副书记,", "post-right"),
                ("假四,正式党员,2016-07-01,非在册,纪检委员,", "post-right"),
                ("假五,正式党员,2016-07-01,非在册,运营官,", "post-right"),
                ($"假六,来宾,,非在册,,{Tenant.OffRoster.Number}", "number-taken"),
            }
        )
        {
            var file = Encoding.UTF8.GetBytes(head + person + "\n");
            var report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
            Assert.Contains(
                problem,
                report
                    .GetProperty("problems")
                    .EnumerateArray()
                    .Select(static one => one.GetProperty("kind").GetString())
            );
            var lines = await SendAsync(
                officer,
                $"/api/imports?requestId=r-false&hash={report.GetProperty("hash").GetString()}&tree={new string('0', 64)}",
                file
            );
            Assert.DoesNotContain(lines, static line => line.GetProperty("kind").GetString() is "codes" or "done");
        }

        // Somebody who is listed again stays the same person, and gets no new code.
        var known = Encoding.UTF8.GetBytes($"{head}{Tenant.OffRoster.Name},来宾,,非在册,,{Tenant.OffRoster.Number}\n");
        var counts = (await SendAsync(officer, "/api/imports/check", known))[^1]
            .GetProperty("report")
            .GetProperty("counts");
        Assert.Equal((0, 0), (counts.GetProperty("members").GetInt32(), counts.GetProperty("updated").GetInt32()));

        // People without a vote and without a post come in.
        var guests = Encoding.UTF8.GetBytes(head + "流动一,正式党员,2016-07-01,非在册,,\n");
        Assert.Equal(
            0,
            (await SendAsync(officer, "/api/imports/check", guests))[^1]
                .GetProperty("report")
                .GetProperty("found")
                .GetInt32()
        );
    }

    [Fact]
    public async Task Each_branch_and_each_post_of_an_import_stands_in_the_audit_of_the_branch()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var file = Encoding.UTF8.GetBytes(
            "组织路径,姓名,类别,入党日期,职务\n集团党委/第七支部,新书记,正式党员,2016-07-01,书记、宣传委员\n集团党委/第八支部,新人,正式党员,2016-07-01,\n"
        );
        var report = (await SendAsync(officer, "/api/imports/check", file))[^1].GetProperty("report");
        await SendAsync(
            officer,
            $"/api/imports?requestId=r-posts&hash={report.GetProperty("hash").GetString()}&tree={report.GetProperty("tree").GetString()}",
            file
        );

        var branches = (
            await hub.Services.GetRequiredService<RollQueries>().NodesAsync("/", default)
        ).Values.ToDictionary(static node => node.Name, static node => node.Id);
        foreach (var branch in new[] { "第七支部", "第八支部" })
        {
            Assert.Equal([(Tenant.OfficerAbove.Id, "import.branch")], await Audit.OfAsync(hub, branches[branch]));
        }

        var posts = await Audit.HoldingAsync(hub, branches["第七支部"] + " ");
        Assert.Equal(2, posts.Count(static entry => entry == (Tenant.OfficerAbove.Id, "office.appoint")));
        Assert.Null(
            (
                await new Platform.Storage.Audit.AuditVerifier(
                    hub.Services.GetRequiredService<HubDatabase>()
                ).RunAsync()
            ).Break
        );
    }

    [Fact]
    public async Task What_is_exported_gives_the_same_organisations_and_people_in_an_empty_hub()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var sheet = Encoding.UTF8.GetBytes("组织路径,企业名称,行业\n集团党委,导出物流,物流\n");
        var report = (await SendAsync(officer, "/api/imports/check", sheet))[^1].GetProperty("report");
        var checkedFile = $"hash={report.GetProperty("hash")}&tree={report.GetProperty("tree")}";
        await SendAsync(officer, $"/api/imports?requestId=r-export&{checkedFile}", sheet);
        using var folder = new TemporaryFolder();
        foreach (
            var (name, files) in new (string, string[])[]
            {
                ("book", ["people.xlsx?numbers=true"]),
                ("text", ["organisations.csv", "enterprises.csv", "people.csv?numbers=true"]),
            }
        )
        {
            await using var empty = await HubDatabase.OpenAsync(new StorageOptions { Data = folder[name] });
            foreach (var file in files)
            {
                var bytes = (await officer.GetAsync($"/api/nodes/{Tenant.Root}/{file}"))
                    .Expect(HttpStatusCode.OK)
                    .Bytes;
                using var read = TableFile.Open(new MemoryStream(bytes));
                var stored = await new StoredRosterReader(empty, TestDate.Clock).ReadAsync();
                // The tenant has a name that no roster would take: a formula. It is the one problem there may be.
                var verdict = RosterCheck.Run(
                    Without(read.Tables, Tenant.SpareName),
                    stored,
                    RosterOptions.Now(110_108)
                );
                Assert.Empty(verdict.Problems.Select(static problem => problem.Sentence(chinese: false)));
                await new RosterWriter(empty, TestDate.Clock).ImportAsync(verdict.Plan!);
            }

            var there = await ReadAsync(hub.Services.GetRequiredService<RollQueries>());
            var here = await ReadAsync(new RollQueries(empty, TestDate.Clock));
            Assert.Equal(there.Where(static line => !line.Contains(Tenant.SpareName, StringComparison.Ordinal)), here);
        }
    }

    [Fact]
    public async Task Numbers_are_exported_only_where_they_are_asked_for()
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var without = (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/people.csv")).Expect(HttpStatusCode.OK).Text;
        Assert.DoesNotContain(Tenant.Member.Number, without, StringComparison.Ordinal);
        Assert.Contains(Tenant.Member.Name, without, StringComparison.Ordinal);
        Assert.DoesNotContain(Tenant.OfficerElsewhere.Name, without, StringComparison.Ordinal);
        Assert.Contains(
            Tenant.Member.Number,
            (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/people.csv?numbers=true")).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_template_is_a_file_that_can_be_imported_as_it_is()
    {
        using var officer = await hub.SignInAsync(Tenant.OfficerAbove);
        var bytes = (await officer.GetAsync("/api/imports/template.xlsx")).Expect(HttpStatusCode.OK).Bytes;
        using var file = TableFile.Open(new MemoryStream(bytes));
        var verdict = RosterCheck.Run(file, StoredRoster.Empty, RosterOptions.Now(110_108));
        Assert.Empty(verdict.Problems);
        Assert.Equal(
            (2, 1, 1, 1),
            (
                verdict.Plan!.Nodes.Count,
                verdict.Plan.Members.Count,
                verdict.Plan.Offices.Count,
                verdict.Plan.Enterprises.Count
            )
        );
    }

    [Fact]
    public async Task A_file_gives_staff_numbers_to_new_people_and_to_those_on_the_roster_but_never_upwards()
    {
        var (secretary, database) = (await hub.AddSecretaryAsync(), hub.Services.GetRequiredService<HubDatabase>());
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        using var officer = await hub.SignInAsync(secretary);
        var branch = $"集团党委/第{secretary.Serial}支部";
        await ImportAsync(
            "r-staff-1",
            $"{branch},有工号,正式党员,2016-07-01,13700000001,ａ０１７\n{branch},后补者,正式党员,2016-07-01,13700000002,\n"
        );
        await database.Execute($"update member set name = '书记甲', phone = '13700000003' where id = {secretary.Id}");

        var counts = await ImportAsync(
            "r-staff-2",
            $"{branch},有工号,正式党员,2016-07-01,13700000001,A017\n{branch},后补者,正式党员,2016-07-01,13700000002,b-9\n"
        );

        Assert.Equal((0, 1), (counts.GetProperty("members").GetInt32(), counts.GetProperty("staffNumbers").GetInt32()));
        Assert.Equal(
            ["A017", "B-9"],
            await database.Query<string>(
                $"select staff_number from member where phone in ('13700000001', '13700000002') order by phone"
            )
        );
        var own = (
            await SendAsync(
                officer,
                "/api/imports/check",
                Sheet($"{branch},书记甲,正式党员,2019-07-01,13700000003,C1\n")
            )
        )[^1];
        Assert.Equal(
            "staff-number-right",
            own.GetProperty("report").GetProperty("problems")[0].GetProperty("kind").GetString()
        );

        static byte[] Sheet(string rows) => Encoding.UTF8.GetBytes($"组织路径,姓名,类别,入党日期,手机,工号\n{rows}");

        async Task<JsonElement> ImportAsync(string request, string rows)
        {
            var report = (await SendAsync(above, "/api/imports/check", Sheet(rows)))[^1].GetProperty("report");
            var done = await SendAsync(
                above,
                $"/api/imports?requestId={request}&hash={report.GetProperty("hash").GetString()}&tree={report.GetProperty("tree").GetString()}",
                Sheet(rows)
            );
            return done[^1].GetProperty("counts");
        }
    }

    private static TableFile Without(IReadOnlyList<Table> tables, string name) =>
        new(
            "XLSX",
            [
                .. tables.Select(table =>
                    table with
                    {
                        Rows = table.Rows.Where(row =>
                            !row.Cells.Any(cell => cell.Contains(name, StringComparison.Ordinal))
                        ),
                    }
                ),
            ]
        );

    private static async Task<List<string>> ReadAsync(RollQueries query)
    {
        var roots = new List<string>();
        var nodes = await query.NodesAsync("/", default);
        await foreach (var (person, offices) in query.PeopleAsync("/", default))
        {
            var cells = RollTable.Cells(person, offices, nodes, numbers: true, guarded: false);
            roots.Add(string.Join('|', cells));
        }

        await foreach (var (enterprise, declared) in query.EnterprisesAsync("/", default))
        {
            roots.Add(string.Join('|', RollTable.Cells(enterprise, declared, nodes)));
        }

        roots.AddRange(nodes.Values.Select(node => string.Join('|', RollTable.Cells(node, nodes))));
        return [.. roots.Order(StringComparer.Ordinal)];
    }

    private static async Task<List<JsonElement>> SendAsync(HubCaller caller, string path, byte[] file)
    {
        var content = new ByteArrayContent(file);
        content.Headers.ContentType = new MediaTypeHeaderValue("application/octet-stream");
        var reply = (
            await caller.SendAsync(new HttpRequestMessage(HttpMethod.Post, path) { Content = content })
        ).Expect(HttpStatusCode.OK);
        return
        [
            .. reply
                .Text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(static line => JsonDocument.Parse(line).RootElement),
        ];
    }
}
