using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Silo.Commands;
using Silo.Import;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>From an empty hub to one with somebody in charge. Each test has an empty hub of its own.</summary>
public sealed class SetupTests : IAsyncLifetime
{
    private readonly HubServer _hub = new()
    {
        Restore = static async folder =>
        {
            await (TestDatabase.OnPostgres ? Task.CompletedTask : Migrated.SqliteAsync(folder));
            return await TestDatabase.CreateAsync();
        },
    };

    private HubCaller _browser = null!;
    private string _link = "";

    private SetupLinks Links => _hub.Services.GetRequiredService<SetupLinks>();

    private HubDatabase Database => _hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync()
    {
        await _hub.InitializeAsync();
        (_browser, _link) = (_hub.Anonymous(), (await Links.Issue(alone: true))!);
    }

    public Task DisposeAsync()
    {
        _browser.Dispose();
        return _hub.DisposeAsync();
    }

    [Fact]
    public async Task A_branch_is_set_up_with_a_secretary_and_books_and_then_the_link_is_dead()
    {
        Assert.Equal("""{"needed":true}""", (await _browser.GetAsync("/api/setup")).Text);
        Assert.Equal("""{"people":0}""", (await CallAsync("progress")).Text);
        (await CallAsync("organisation", new { name = " ", kind = "branch" })).Expect(
            HttpStatusCode.BadRequest,
            "tree.name"
        );
        await NameAsync("写错了", "committee");
        var root = await NameAsync("华兴机械党支部", "branch");
        await AddAsync(root, named: true);
        Assert.Equal(
            $$"""{"organisation":{"id":"{{root}}","name":"华兴机械党支部","kind":"branch"},"people":3}""",
            (await CallAsync("progress")).Text
        );
        (await CallAsync("organisation", new { name = "另一个", kind = "committee" })).Expect(
            HttpStatusCode.Conflict,
            "setup.people"
        );

        var candidates = (await CallAsync("candidates")).Expect(HttpStatusCode.OK).Json.GetProperty("people");
        Assert.Equal(
            [("m-b", true), ("m-a", false)],
            candidates.EnumerateArray().Select(static it => (it.Text("member"), it.GetProperty("isNamed").GetBoolean()))
        );
        Assert.Equal(RightRefusals.Probationary.Rule, (await FinishAsync("m-c")).Rule);
        (await CallAsync("secretary", new { member = "m-b", password = "1234567890" })).Expect(
            HttpStatusCode.BadRequest,
            "password.weak"
        );
        (await FinishAsync("m-b")).Expect(HttpStatusCode.NoContent);
        Assert.Equal(["secretary"], (await _browser.GetAsync("/api/me")).Json.Texts("offices", "role"));

        Assert.Equal(root, (await _hub.Services.GetRequiredService<BooksDirectory>().Map()).Books(root)?.Id);
        var funds = (await _browser.GetAsync($"/api/nodes/{root}/funds")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(
            (false, false),
            (funds.GetProperty("hasAbove").GetBoolean(), funds.GetProperty("hasBelow").GetBoolean())
        );
        Assert.Equal(
            """{"needed":false,"off":["training","assessment","enterprises","recruitment","services","activities"]}""",
            (await _browser.GetAsync("/api/setup")).Text
        );
        (await FinishAsync("m-a")).Expect(HttpStatusCode.NotFound, "setup.link");
        Assert.Null(await Links.Issue(alone: true));
    }

    [Fact]
    public async Task A_link_ends_after_seven_days_and_the_next_start_prints_one_that_goes_on()
    {
        await AddAsync(await NameAsync("华兴机械党支部", "branch"), named: true);
        _hub.Clock.Advance(TimeSpan.FromDays(7) - TimeSpan.FromMinutes(1));
        (await CallAsync("candidates")).Expect(HttpStatusCode.OK);

        _hub.Clock.Advance(TimeSpan.FromMinutes(1));

        (await CallAsync("candidates")).Expect(HttpStatusCode.NotFound, "setup.link");
        _link = (await Links.Issue(alone: true))!;
        (await FinishAsync("m-b")).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task An_import_at_the_command_line_ends_a_set_up_that_was_begun()
    {
        await NameAsync("华兴机械党委", "committee");
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder["roster.csv"], "组织路径,姓名,职务\n华兴机械党委,王小明,书记\n");
        var request = new ImportRequest(
            folder["roster.csv"],
            _hub.Storage.Data,
            _hub.Storage.Postgres,
            false,
            folder["codes.csv"],
            110108,
            false
        );

        Assert.Equal(
            ExitCode.Done,
            await new RosterImport(request, TextWriter.Null, TextWriter.Null).RunAsync(default)
        );

        (await CallAsync("candidates")).Expect(HttpStatusCode.NotFound, "setup.link");
        Assert.Null(await Links.Issue(alone: true));
    }

    [Fact]
    public async Task A_branch_on_its_own_takes_declarations()
    {
        await NameAsync("华兴机械党支部", "branch");

        var declared = new
        {
            receipt = "0123456789ABCDEFGHJK",
            name = "赵新",
            category = "applicant",
            place = "东湖街道",
            employer = "",
            note = "",
        };
        (await _browser.SendAsync("/api/declarations", declared)).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task The_first_secretarys_slips_lock_no_dues_of_the_first_roster()
    {
        var root = await NameAsync("华兴机械党支部", "branch");
        await AddAsync(root, named: true);
        // Somebody other than whom the roster names.
        (await FinishAsync("m-a")).Expect(HttpStatusCode.NoContent);
        Assert.Equal(
            ["m-a"],
            await Database.Query<string>($"select member from office where role = 'Secretary' and ended_at is null")
        );
        _hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await _hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([], [Row("later", 4, root)], []));

        string[] members = ["m-b", "m-later"];
        foreach (
            var code in (await _browser.SendAsync($"/api/nodes/{root}/slips", new { members })).Json.Texts(
                "slips",
                "code"
            )
        )
        {
            using var phone = _hub.Anonymous();
            (await phone.SendAsync("/api/join/slip/accept", new { code, password = NewBranch.Password })).Expect(
                HttpStatusCode.OK
            );
        }

        Assert.Equal(
            (false, true),
            (await IdentityLock.IsOn(Database, "m-b"), await IdentityLock.IsOn(Database, "m-later"))
        );
    }

    [Fact]
    public async Task A_restart_replaces_the_link_a_clusters_nodes_each_have_one_and_the_set_up_goes_on()
    {
        var root = await NameAsync("集团党委", "committee");
        await AddAsync(root, named: false);
        var (restarted, otherNode) = ((await Links.Issue(alone: true))!, (await Links.Issue(alone: false))!);

        (await CallAsync("progress")).Expect(HttpStatusCode.NotFound, "setup.link");
        _link = otherNode;
        (await CallAsync("progress")).Expect(HttpStatusCode.OK);
        _link = restarted;
        var replies = await Task.WhenAll(FinishAsync("m-a"), FinishAsync("m-b"));

        Assert.Equal([null, "setup.link"], replies.Select(static it => it.Rule).Order());
        Assert.False(await Links.Admits(otherNode));
    }

    [Fact]
    public async Task People_who_come_in_another_way_end_the_link()
    {
        var root = await NameAsync("集团党委", "committee");
        await AddAsync(root, named: true);

        await _browser.SignInAsync(Row("a", 1, root).Number, Person.Password);

        (await FinishAsync("m-b")).Expect(HttpStatusCode.NotFound, "setup.link");
    }

    [Fact]
    public async Task An_import_without_a_secretary_warns_and_a_command_appoints_one()
    {
        var plan = new RosterPlan([new RosterNode("b-1", null, NodeKind.Branch, "一支部", "/b-1/")], [], []);
        Assert.Contains("一支部", await WarningAsync(plan), StringComparison.Ordinal);
        Assert.Empty(await WarningAsync(plan with { Offices = [new RosterOffice("m-a", Role.Deputy, "b-1")] }));
        await _hub.Services.GetRequiredService<RosterWriter>().ImportAsync(plan);
        await AddAsync("b-1", named: false);
        Assert.False(await Links.Admits(_link));
        Assert.Contains("hub appoint", await WarningAsync(), StringComparison.Ordinal);

        Assert.Equal(
            ExitCode.NoMember,
            (await Assert.ThrowsAsync<CommandException>(() => AppointAsync("路人"))).ExitCode
        );
        Assert.Equal(
            ExitCode.BadOption,
            (await Assert.ThrowsAsync<CommandException>(() => AppointAsync("党员c"))).ExitCode
        );
        var code = (await AppointAsync("党员a")).Split('\n')[1].Split(' ')[^1];

        Assert.Equal(
            ["secretary"],
            (await _browser.SignInAsync(Row("a", 1, "b-1").Number, code)).Json.Texts("offices", "role")
        );
        Assert.Empty(await WarningAsync());
        Assert.Contains(
            "--replace",
            (await Assert.ThrowsAsync<CommandException>(() => AppointAsync("党员b"))).Message,
            StringComparison.Ordinal
        );
        await AppointAsync("党员b", replace: true);
        Assert.Equal(["m-b"], await Database.Query<string>($"select member from office where ended_at is null"));
    }

    private static RosterMember Row(string key, int serial, string node, Category category = Category.Full) =>
        Tenant.RowOf(new Person(key, serial, node, category, Relation.Registered, MustChange: true));

    private Task AddAsync(string root, bool named) =>
        _hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(
                new RosterPlan(
                    [],
                    [Row("a", 1, root), Row("b", 2, root), Row("c", 3, root, Category.Probationary)],
                    named ? [new RosterOffice("m-b", Role.Secretary, root)] : []
                )
            );

    private async Task<string> NameAsync(string name, string kind) =>
        (await CallAsync("organisation", new { name, kind }))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("organisation")
            .Text("id");

    private Task<Reply> FinishAsync(string member) =>
        CallAsync("secretary", new { member, password = NewBranch.Password });

    private Task<Reply> CallAsync(string step, object? body = null) =>
        _browser.SendAsync(
            new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, $"/api/setup/{step}")
            {
                Content = body is null ? null : HubCaller.Json(JsonSerializer.Serialize(body)),
                Headers = { { SetupRoutes.Header, _link } },
            }
        );

    private async Task<string> WarningAsync(RosterPlan? plan = null)
    {
        await using var error = new StringWriter();
        await InChargeWarning.ShowAsync(Database, plan ?? new RosterPlan([], [], []), error, chinese: false);
        return error.ToString();
    }

    private async Task<string> AppointAsync(string who, bool replace = false)
    {
        await using var output = new StringWriter();
        await AppointCommand.RunAsync(
            _hub.Storage,
            new AppointRequest(who, null, replace),
            output,
            _hub.Clock,
            CancellationToken.None
        );
        return output.ToString();
    }
}
