using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

public sealed class HomeBranchTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_member_of_a_group_has_the_branch_on_every_own_page()
    {
        var it = await GroupedBranch.AddAsync(hub);
        var me = await hub.ReadAsync(it.First, "/api/me");
        Assert.Equal((it.First.Node, it.Id), ($"{me.GetProperty("node")}", $"{me.GetProperty("branch")}"));
        Assert.Equal(it.Id, $"{(await hub.ReadAsync(it.First, "/api/now")).GetProperty("branch").GetProperty("id")}");
        Assert.Equal([it.Name], (await hub.ReadAsync(it.First, "/api/me/rights")).Each("places", "name"));
        Assert.Equal(it.Name, $"{(await hub.ReadAsync(it.First, "/api/transfers")).GetProperty("nodeName")}");
        var found = await hub.DoAsync(it.First, "/api/search/people", new { words = "张伟" });
        Assert.Equal(
            [it.Name, it.Name],
            found.Json.EnumerateArray().Select(static one => $"{one.GetProperty("branchName")}")
        );
    }

    [Fact]
    public async Task A_question_goes_to_the_committee_and_not_to_the_leader_of_the_group()
    {
        var it = await GroupedBranch.AddAsync(hub);
        var page = $"/api/consultations/{await hub.AskAsync(by: it.First)}";
        Assert.Equal(
            [it.Secretary.Id, it.Colleague.Id],
            (await hub.ReadAsync(it.Secretary, page)).Each("officers", "member")
        );
        (await hub.GetAsync(it.Leader, page)).Expect(HttpStatusCode.NotFound);
        await hub.DoAsync(it.First, $"{page}/choice", new { asksAbove = true }, ConsultationRefusals.InTime.Rule);
    }

    [Fact]
    public async Task A_question_that_went_to_a_group_keeps_its_reader_and_its_author_passes_it_on_at_once()
    {
        var (it, id) = (await GroupedBranch.AddAsync(hub), Questions.NewId());
        await hub
            .Services.GetRequiredService<ConsultationQueries>()
            .Found(
                new Consultation
                {
                    Id = id,
                    Member = it.First.Id,
                    Node = it.First.Node,
                    Topic = ConsultationTopic.Dues,
                    Subject = Questions.Subject,
                    OpenedAt = hub.Clock.Now(),
                }
            );
        await hub.DoAsync(it.First, "/api/consultations", JsonSerializer.Deserialize<JsonElement>(Questions.Body(id)));
        var page = $"/api/consultations/{id}";
        Assert.True((await hub.ReadAsync(it.First, page)).GetProperty("mayPassOn").GetBoolean());

        var passed = await hub.DoAsync(it.First, $"{page}/choice", new { asksAbove = true });

        var next = $"/api/consultations/{passed.Json.GetProperty("consultation").GetProperty("above")}";
        (await hub.GetAsync(it.Secretary, next)).Expect(HttpStatusCode.OK);
        (await hub.GetAsync(it.Leader, next)).Expect(HttpStatusCode.NotFound);
        (await hub.GetAsync(it.Secretary, page)).Expect(HttpStatusCode.NotFound);
        (await hub.GetAsync(it.Leader, page)).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_transfer_leaves_the_branch_and_a_whole_unit_takes_its_groups_along()
    {
        var it = await GroupedBranch.AddAsync(hub);
        var begun = await hub.DoAsync(
            it.First,
            "/api/transfers",
            new
            {
                requestId = Moves.Request(),
                id = Moves.NewId(),
                target = Tenant.Elsewhere,
                reason = "work",
            }
        );
        Assert.Contains($"\"sourceName\":\"{it.Name}\"", begun.Text, StringComparison.Ordinal);
        Assert.Equal(
            5,
            (await hub.Services.GetRequiredService<Modules.Registry.TransferQueries>().Roster(it.Id)).Count
        );
    }

    [Fact]
    public async Task The_branch_gives_a_card_that_was_stored_with_a_group_as_its_home()
    {
        var (it, id) = (await GroupedBranch.AddAsync(hub), Moves.NewId("c-"));
        var until = HubCalendar.Usual.DateOf(hub.Clock.Now()).AddDays(30);
        await hub.DoAsync(
            it.First,
            "/api/cards",
            new
            {
                requestId = Moves.Request(),
                id,
                host = it.Id,
                until,
            },
            Modules.Registry.CardRefusals.Host.Rule
        );
        await hub.DoAsync(
            it.First,
            "/api/cards",
            new
            {
                requestId = Moves.Request(),
                id,
                host = Tenant.Elsewhere,
                until,
            }
        );
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update card set home = {it.First.Node} where id = {id}");
        await hub.DoAsync(it.Secretary, $"/api/cards/{id}/give", new { requestId = Moves.Request() });
    }

    [Fact]
    public async Task The_attendance_names_a_group_with_its_branch()
    {
        var it = await GroupedBranch.AddAsync(hub);
        var meeting = await hub.HoldAsync(it.Secretary with { Node = it.Id }, "themeDay", "主题党日", it.First);
        var table = await hub.GetAsync(it.Secretary, $"/api/gatherings/{meeting}/attendance.csv");
        Assert.Contains($"{it.Name} · 第二党小组", table.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Namesakes_are_told_apart_only_for_a_reader_who_may_see_both()
    {
        var it = await GroupedBranch.AddAsync(hub);
        Assert.Equal([$"{it.First.Id} {it.Name} · 第一党小组"], await HintsAsync(it.Leader));
        Assert.Empty(await HintsAsync(Tenant.OfficerElsewhere));

        await hub.DoAsync(
            it.Second,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        Assert.Empty(await HintsAsync(it.Leader));
        Assert.Equal([$"{it.First.Id} {it.Name} · 第一党小组"], await HintsAsync(it.Secretary));

        async Task<IEnumerable<string>> HintsAsync(Person reader) =>
            (await hub.ReadAsync(reader, $"/api/namesakes?members={it.First.Id},{it.Colleague.Id}"))
                .GetProperty("hints")
                .EnumerateObject()
                .Select(static one => $"{one.Name} {one.Value.GetProperty("unit")}");
    }
}
