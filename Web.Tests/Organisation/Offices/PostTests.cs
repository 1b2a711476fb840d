using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>The 党务干事 and the 纪委书记, replacing a secretary, and real terms. Each test has a branch of its own.</summary>
[Trait("Database", "Both")]
public sealed class PostTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly Person Above = Tenant.OfficerAbove;

    private static string Request => Moves.Request();

    private DateTimeOffset Now => hub.Clock.GetUtcNow();

    private DateOnly Today => new HubCalendar().DateOf(Now);

    [Fact]
    public async Task A_clerk_keeps_the_roster_and_reads_no_private_matter()
    {
        var (secretary, clerk) = await BranchWithClerk();
        var node = $"/api/nodes/{secretary.Node}";

        Assert.Equal(["full", "full"], (await hub.ReadAsync(clerk, $"{node}/members")).Each("lines", "category"));
        string[] open =
        [
            "/api/rolls",
            "/api/org/tree",
            "/api/desk/nodes",
            $"{node}/people.csv",
            $"{node}/attendance",
            $"{node}/ledger",
            $"{node}/roster-changes",
            $"{node}/imports",
            $"/api/members/{secretary.Id}/file",
        ];
        string[] closed =
        [
            "/api/corrections",
            "/api/filings",
            "/api/audit",
            $"/api/members/{secretary.Id}/account",
            $"/api/members/{secretary.Id}/development",
            $"{node}/development",
            $"{node}/unseen",
            $"{node}/dues",
            $"/api/nodes/{Tenant.Branch}/people.csv",
        ];
        foreach (var path in open.Concat(closed))
        {
            Assert.Equal(
                (path, open.Contains(path)),
                (path, (await hub.GetAsync(clerk, path)).Status == HttpStatusCode.OK)
            );
        }

        var group = new
        {
            requestId = Request,
            kind = "group",
            name = "第一党小组",
            parent = secretary.Node,
        };
        await hub.DoAsync(clerk, "/api/org/nodes", group, TreeRefusals.Officer.Rule);
        var actor = await hub.ActorAsync(clerk);
        Assert.NotNull(Rights.AuthorizeDesk(actor, secretary.Node));
        Assert.NotNull(
            DataRights.AuthorizeCorrection(actor, secretary.Id, NodeKind.Branch, actor.Path, standing: false)
        );
        Assert.NotNull(DataRights.AuthorizeEnrol(actor, NodeKind.Branch, actor.Path));
        var ofCommittee = actor with { Offices = [new Office(Role.Clerk, Tenant.Root, $"/{Tenant.Root}/")] };
        Assert.Null(DataRights.AuthorizeEnrol(ofCommittee, NodeKind.Branch, actor.Path));
        Assert.NotNull(DataRights.AuthorizeStanding(ofCommittee, NodeKind.Branch, actor.Path));
    }

    [Fact]
    public async Task A_clerk_prepares_a_members_meeting_that_the_secretary_chairs_and_signs()
    {
        var (secretary, clerk) = await BranchWithClerk();
        var (id, opensAt) = (TestGatherings.NewId(), Now.AddDays(1).ToUnixTimeMilliseconds());
        var path = $"/api/gatherings/{id}";
        await Summon("branchMeeting", null, "meeting.clerk-plans");
        await Summon("organisationalLife", opensAt, "right.officer-only");

        await Summon("branchMeeting", opensAt);
        await hub.DoAsync(clerk, $"{path}/agenda", new { items = new[] { new { title = "年度计划" } } });
        await hub.DoAsync(clerk, $"{path}/time", new { opensAt = opensAt + 60_000 });
        await hub.DoAsync(clerk, $"{path}/start", new { }, "right.officer-only");
        await hub.DoAsync(secretary, $"{path}/start", new { });
        await hub.DoAsync(secretary, $"{path}/current-item", new { item = 1 });
        await hub.DoAsync(
            clerk,
            $"{path}/agenda",
            new { items = new[] { new { title = "年度计划" }, new { title = "其他" } } },
            "right.officer-only"
        );
        await hub.DoAsync(
            clerk,
            $"{path}/record",
            new
            {
                requestId = Moves.Request(),
                key = "text/1",
                text = "讨论了计划",
            }
        );
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(secretary)));

        var draft = await hub.ReadAsync(clerk, $"{path}/minutes");
        Assert.Equal($"[\"{secretary.Name}\"]", draft.GetProperty("content").GetProperty("chairs").GetRawText());
        await hub.DoAsync(clerk, $"{path}/minutes", new { version = 1 }, "right.officer-only");
        await hub.DoAsync(secretary, $"{path}/minutes", new { version = 1 });

        Task Summon(string type, long? opensAt, string? refused = null) =>
            hub.DoAsync(
                clerk,
                "/api/gatherings",
                new
                {
                    id,
                    node = secretary.Node,
                    subtree = true,
                    type,
                    topic = "党员大会",
                    opensAt,
                },
                refused
            );
    }

    [Fact]
    public async Task A_clerk_neither_signs_nor_voids_a_meeting_that_they_entered()
    {
        var (secretary, clerk) = await BranchWithClerk();
        var heldAt = Now.AddHours(-2).ToUnixTimeMilliseconds();
        var requested = new
        {
            requestId = Request,
            type = "lesson",
            topic = "党课",
            heldAt,
            minutes = 60,
            present = new[] { clerk.Id },
        };

        var entered = await hub.DoAsync(clerk, $"/api/nodes/{secretary.Node}/backfills", requested);

        var path = $"/api/gatherings/{entered.Json.GetProperty("meeting")}";
        Assert.Empty((await hub.ReadAsync(clerk, "/api/desk")).Each("matters", "kind"));
        await hub.DoAsync(clerk, $"{path}/minutes", new { version = 1 }, "right.officer-only");
        await hub.DoAsync(clerk, $"{path}/void", new { requestId = Request, reason = "错" }, "right.officer-only");
        await hub.DoAsync(secretary, $"{path}/minutes", new { version = 1 });
    }

    [Fact]
    public async Task A_committee_has_a_discipline_secretary_who_receives_reports_and_reads_the_audit()
    {
        var holder = await hub.AddMemberAsync();
        var requested = new
        {
            requestId = Request,
            member = holder.Id,
            role = "disciplineSecretary",
            years = 5,
            reason = "上级批复",
        };

        await hub.DoAsync(Above, $"/api/nodes/{Tenant.Branch}/offices", requested, "office.role");
        await hub.DoAsync(Above, $"/api/nodes/{Tenant.Root}/offices", requested);

        await hub.ReadAsync(holder, "/api/audit");
        Assert.Contains("passphrase", (await hub.ReadAsync(holder, "/api/desk")).Each("matters", "kind"));
        Assert.Contains(await hub.Services.GetRequiredService<Summoning>().Committee(Tenant.Root), it =>
            it.Member == holder.Id
        );
    }

    [Fact]
    public async Task A_secretary_is_replaced_in_one_step_and_can_appeal()
    {
        var old = await hub.AddSecretaryAsync();
        var (next, third) = (await hub.AddMemberAsync(old.Node), await hub.AddMemberAsync(old.Node));
        var path = $"/api/nodes/{old.Node}/offices";

        await Appoint(Above, next, null, "office.secretary");
        await Appoint(old, next, old.Id, RightRefusals.SuperiorOnly.Rule);
        await Appoint(Above, next, old.Id);
        await Appoint(Above, third, old.Id, "office.replaced");

        var offices = await hub.ReadAsync(Above, path);
        Assert.Equal([next.Id], offices.Each("running", "member"));
        Assert.Equal(["dismissed"], offices.Each("past", "endedWhy"));
        Assert.Single(await hub.Services.GetRequiredService<Dismissals>().Against(old.Id));

        Task Appoint(Person by, Person holder, string? replaces, string? refused = null) =>
            hub.DoAsync(
                by,
                path,
                new
                {
                    requestId = Request,
                    member = holder.Id,
                    role = "secretary",
                    years = 3,
                    reason = "工作调动",
                    replaces,
                },
                refused
            );
    }

    [Fact]
    public async Task A_post_that_is_given_without_a_start_does_not_count_for_last_year()
    {
        var secretary = await hub.AddSecretaryAsync();
        var deputy = await hub.AddMemberAsync(secretary.Node);

        await hub.DoAsync(
            Above,
            $"/api/nodes/{secretary.Node}/offices",
            new
            {
                requestId = Request,
                member = deputy.Id,
                role = "deputy",
                years = 3,
                reason = "增补",
            }
        );

        var lastYear = RosterAsItWas.Posts($"o.node = {secretary.Node}", Now.AddYears(-1));
        Assert.Equal(
            [secretary.Id],
            await hub.Services.GetRequiredService<HubDatabase>().Query<string>($"select member from ({lastYear}) held")
        );
    }

    [Fact]
    public async Task A_running_term_ends_by_its_real_start_and_gives_no_right_in_the_past()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (deputy, path) = (await hub.AddMemberAsync(secretary.Node), $"/api/nodes/{secretary.Node}/offices");
        var (began, entered) = (Today.AddYears(-2), Now.ToUnixTimeMilliseconds());

        await Send(Above, path, deputy, "deputy", Today.AddDays(1), "office.start-ahead");
        await Send(Above, path, deputy, "deputy", Today.AddYears(-3), "office.start-over");
        await Send(Above, path, deputy, "deputy", began);
        await Send(secretary, $"{path}/term", secretary, "secretary", began, RightRefusals.SuperiorOnly.Rule);
        await Send(Above, $"{path}/term", secretary, "secretary", DateOnly.MaxValue, "office.start-ahead");
        await Send(Above, $"{path}/term", secretary, "secretary", began);

        var offices = await hub.ReadAsync(Above, path);
        var until = new HubCalendar().At(began.AddYears(3), TimeOnly.MinValue).ToUnixTimeMilliseconds();
        Assert.Equal([$"{began:yyyy-MM-dd}", $"{began:yyyy-MM-dd}"], offices.Each("running", "beganOn"));
        Assert.Equal([$"{until}", $"{until}"], offices.Each("running", "until"));
        Assert.True(offices.GetProperty("running")[1].GetProperty("since").GetInt64() >= entered);

        Task Send(Person by, string to, Person holder, string role, DateOnly beganOn, string? refused = null) =>
            hub.DoAsync(
                by,
                to,
                new
                {
                    requestId = Request,
                    member = holder.Id,
                    role,
                    years = 3,
                    reason = "补录",
                    beganOn,
                },
                refused
            );
    }

    [Fact]
    public async Task Namesakes_are_told_apart_by_phone_for_those_who_keep_the_roster_alone()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (first, second) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute($"update member set name = '张伟', phone = '13900001234' where id = {first.Id}");
        await database.Execute($"update member set name = '张伟' where id = {second.Id}");
        var node = $"/api/nodes/{secretary.Node}";

        foreach (
            var (path, list) in new[]
            {
                ("members", "lines"),
                ("attendance", "rows"),
                ("meeting-preview?type=lesson", "names"),
            }
        )
        {
            var hints = (await hub.ReadAsync(secretary, $"{node}/{path}"))
                .GetProperty(list)
                .EnumerateArray()
                .Select(static it => it.TryGetProperty("namesake", out var hint) ? hint.GetRawText() : null);
            Assert.Equal(["""{"number":1,"phoneEnd":"1234"}""", """{"number":2}"""], hints.OfType<string>().Order());
        }

        Assert.DoesNotContain(
            "phoneEnd",
            (await hub.GetAsync(second, $"{node}/members")).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Nothing_on_the_desk_has_waited_longer_than_the_hub_knows_the_organisation()
    {
        var founded = Now.ToUnixTimeMilliseconds();
        var secretary = await hub.AddSecretaryAsync();
        var heldAt = Now.AddDays(-5).ToUnixTimeMilliseconds();
        var requested = new
        {
            requestId = Request,
            type = "lesson",
            topic = "党课",
            heldAt,
            minutes = 60,
            present = new[] { secretary.Id },
        };
        await hub.DoAsync(secretary, $"/api/nodes/{secretary.Node}/backfills", requested);

        var line = (await hub.ReadAsync(secretary, "/api/desk"))
            .GetProperty("matters")
            .EnumerateArray()
            .Single(static it => $"{it.GetProperty("kind")}" == "minutes");

        Assert.InRange(line.GetProperty("since").GetInt64(), founded, Now.ToUnixTimeMilliseconds());
    }

    private async Task<(Person Secretary, Person Clerk)> BranchWithClerk()
    {
        var secretary = await hub.AddSecretaryAsync();
        var clerk = await hub.AddMemberAsync(secretary.Node);
        var requested = new
        {
            requestId = Request,
            member = clerk.Id,
            role = "clerk",
            years = 3,
        };
        await hub.DoAsync(secretary, $"/api/nodes/{secretary.Node}/offices", requested);
        return (secretary, clerk);
    }
}
