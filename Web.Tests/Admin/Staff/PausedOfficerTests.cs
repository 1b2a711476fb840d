using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Admin;

public sealed class PausedOfficerTests(HubServer hub) : IClassFixture<HubServer>
{
    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task An_officer_who_has_left_reads_no_question_until_the_level_above_says_so()
    {
        var it = await GroupedBranch.AddAsync(hub);
        var page = $"/api/consultations/{await hub.AskAsync(by: it.First)}";
        await hub.DoAsync(it.Secretary, $"{page}/take", new { });

        await LeaveAsync(it.Secretary);

        (await hub.GetAsync(it.Secretary, page)).Expect(HttpStatusCode.NotFound);
        Assert.True((await hub.ReadAsync(it.Secretary, "/api/me")).GetProperty("paused").GetBoolean());
        Assert.Equal([it.Colleague.Id], (await hub.ReadAsync(it.First, page)).Each("officers", "member"));
        await hub.DoAsync(it.Colleague, $"{page}/messages", new { clientId = "c-2", text = "我来答复" });
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        Assert.NotNull(await above.WaitingAsync("pausedOfficer"));
        await DecideAsync(it.Secretary, it.Secretary, reads: true, "directory.decider");
        await DecideAsync(it.Colleague, it.Secretary, reads: true, "directory.decider");
        (await ClearAsOperatorAsync(it.Secretary)).Expect(HttpStatusCode.Forbidden);
        await DecideAsync(Tenant.OfficerAbove, it.Secretary, reads: null, "directory.reading");

        await DecideAsync(Tenant.OfficerAbove, it.Secretary, reads: true);
        (await hub.GetAsync(it.Secretary, page)).Expect(HttpStatusCode.OK);
        await DecideAsync(Tenant.OfficerAbove, it.Secretary, reads: false);
        (await hub.GetAsync(it.Secretary, page)).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Files_reasons_dues_and_reports_pause_while_meetings_go_on_and_a_return_ends_the_pause()
    {
        var it = await GroupedBranch.AddAsync(hub);
        await LeaveAsync(it.Secretary, it.Colleague);
        Assert.DoesNotContain(true, await ReadsAsync());
        await Database.Execute(LeaverRows.Remove([it.Secretary.Id, it.Colleague.Id]));
        Assert.DoesNotContain(false, await ReadsAsync());

        async Task<bool[]> ReadsAsync()
        {
            var actor = await hub.ActorAsync(it.Secretary);
            var node = new NodeRow(it.Id, Tenant.Root, NodeKind.Branch, it.Name, actor.Branch.Path);
            var meeting = hub
                .Services.GetRequiredService<Summoning>()
                .BuildInfo(actor, node, GatheringType.BranchMeeting);
            Assert.True(RosterScope.MayChair(meeting, actor));
            return
            [
                RosterScope.ReadsReasons(meeting, actor),
                (await hub.GetAsync(it.Secretary, $"/api/nodes/{it.Id}/people.csv")).Status == HttpStatusCode.OK,
                (await hub.Services.GetRequiredService<BooksDirectory>().RightsOf(actor)).Oversees(it.Id),
                Modules.Cases.ReaderKeys.IsInspector(await hub.ActorAsync(it.Colleague)),
            ];
        }
    }

    [Fact]
    public async Task With_the_whole_committee_paused_new_questions_go_above_and_old_ones_can_follow()
    {
        var it = await GroupedBranch.AddAsync(hub);
        var old = await hub.AskAsync(by: it.First);
        await LeaveAsync(it.Secretary, it.Colleague);
        (await hub.GetAsync(Tenant.OfficerAbove, $"/api/consultations/{await hub.AskAsync(by: it.Second)}")).Expect(
            HttpStatusCode.OK
        );
        await hub.DoAsync(it.First, $"/api/consultations/{old}/choice", new { asksAbove = true });
    }

    [Fact]
    public async Task With_nobody_above_the_operator_or_a_second_officer_decides()
    {
        var it = await GroupedBranch.AddAsync(hub, isAlone: true);
        await LeaveAsync(it.Secretary, it.Colleague);
        Assert.False((await hub.ReadAsync(it.First, "/api/consultations")).TryGetProperty("desk", out _));
        await DecideAsync(it.Colleague, it.Secretary, reads: true, CommonRefusals.NotFound.Rule);
        using var system = await hub.OperatorAsync(Duty.System);
        var listed = await system.GetAsync("/api/admin/directory");
        Assert.Contains(it.Secretary.Id, listed.Json.Each("officers", "member"));
        Assert.DoesNotContain(it.Secretary.Name, listed.Text, StringComparison.Ordinal);

        (await ClearAsOperatorAsync(it.Colleague)).Expect(HttpStatusCode.NoContent);
        await DecideAsync(it.Colleague, it.Secretary, reads: true);

        Assert.False((await hub.ActorAsync(it.Secretary)).IsPaused);
    }

    private async Task LeaveAsync(params Person[] people)
    {
        var ids = Array.ConvertAll(people, static it => it.Id);
        await Database.Execute(LeaverRows.Add(ids, isAccepted: true));
        await Database.Execute(LeaverRows.MarkLeft(ids, hub.Clock.Now()));
    }

    private Task<Reply> DecideAsync(Person by, Person officer, bool? reads, string? refused = null) =>
        hub.DoAsync(
            by,
            $"/api/leavers/{officer.Id}/reading",
            new
            {
                requestId = Moves.Request(),
                reads,
                reason = "退休返聘",
            },
            refused
        );

    private async Task<Reply> ClearAsOperatorAsync(Person officer)
    {
        using var system = await hub.OperatorAsync(Duty.System);
        return await system.PostAsync(
            $"/api/admin/directory/officers/{officer.Id}",
            $$"""{"requestId":"{{Moves.Request()}}","reads":true,"reason":"目录有误"}"""
        );
    }
}
