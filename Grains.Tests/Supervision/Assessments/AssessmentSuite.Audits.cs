using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using static Modules.Supervision.FindingStep;

namespace Grains.Tests.Supervision;

public abstract partial class AssessmentSuite
{
    [Fact]
    public async Task An_audit_is_announced_3_working_days_before_by_an_auditor_who_was_not_in_the_branch_for_12_months()
    {
        Reach(Today.AddDays(4));
        var wednesday = Today.AddDays(5);
        Assert.Equal(AssessmentRefusals.AuditorInside, await AnnounceAsync(_secretary, wednesday));
        Assert.Equal(AssessmentRefusals.AuditDay, await AnnounceAsync(_neighbour, wednesday.AddDays(-1)));
        await hub.Database.Execute(
            $"insert into membership (member, node, since, until, kind) values ({_neighbour.Member}, {_branch.Id}, 0, {Now.AddMonths(-12).AddHours(1)}, 'Card')"
        );
        Assert.Equal(AssessmentRefusals.AuditorInside, await AnnounceAsync(_neighbour, wednesday));
        Assert.Equal(
            [_above.Member],
            (
                await Get<BranchAuditQueries>()
                    .Auditors(_above, (await Get<Oversight>().Node(_branch.Id))!, "", default)
            ).Auditors.Select(static it => it.Member)
        );

        hub.Clock.Advance(TimeSpan.FromHours(2));
        Assert.Null(await AnnounceAsync(_neighbour, wednesday));
        Assert.Equal(AssessmentRefusals.AuditRunning, await AnnounceAsync(_neighbour, wednesday));
        var audit = Assert.Single(await Get<BranchAuditQueries>().AnnouncedTo(_secretary, Now.AddDays(-1), default));
        Assert.Equal(audit.Id, Assert.Single(await DeskAsync(_neighbour, WorkItemKind.BranchAudit)).Id);
        Assert.Equal(
            AssessmentRefusals.AuditEarly,
            await Get<BranchAuditService>().Raise(_neighbour, audit.Id, new RaiseFinding(NewId, true, "太早"))
        );

        async Task<Refusal?> AnnounceAsync(Actor auditor, DateOnly day) =>
            (
                await Get<BranchAuditService>()
                    .Announce(_above, _branch.Id, new AnnounceAudit(NewId, auditor.Member, day))
            ).Refusal;
    }

    [Fact]
    public async Task A_finding_is_planned_in_10_working_days_and_re_audited_in_20_and_the_branch_never_closes_it()
    {
        var finding = await FindingAsync(major: false);
        Assert.Equal(EndOf(Today.AddDays(14)), Assert.Single(await DeskAsync(_secretary, WorkItemKind.Finding)).Due);
        await TakeAsync(finding, (_secretary, Plan), (_neighbour, Return), (_secretary, Plan));
        Assert.Equal(AssessmentRefusals.FindingOwn, await StepAsync(finding, _secretary, Agree));
        await TakeAsync(finding, (_neighbour, Agree));
        Assert.Equal(AssessmentRefusals.FindingStage, await StepAsync(finding, _neighbour, Pass));

        // The agreed day passes without a word from the branch.
        var agreed = Today.AddDays(14);
        Reach(agreed.AddDays(1));
        Assert.Empty(await DeskAsync(_secretary, WorkItemKind.Finding));
        Assert.Equal(EndOf(agreed.AddDays(28)), Assert.Single(await DeskAsync(_neighbour, WorkItemKind.Finding)).Due);
        Assert.Equal(
            (AssessmentRefusals.FindingOwn, AssessmentRefusals.FindingParty),
            (await StepAsync(finding, _secretary, Pass), await StepAsync(finding, _above, Pass))
        );
        await TakeAsync(finding, (_neighbour, Pass));
        Assert.Equal(FindingState.Closed, (await ReadAsync(finding)).State);
        Assert.Empty(await DeskAsync(_neighbour, WorkItemKind.Finding));
    }

    [Fact]
    public async Task An_officer_from_above_who_is_a_plain_member_of_the_branch_acts_on_its_finding_only_while_nobody_leads_it()
    {
        var member = await _scene.MemberAsync(_branch);
        await _scene.OfficeAsync(member, _committee, Role.Deputy);
        var (officer, finding) = (await ActorAsync(member.Id), await FindingAsync(major: false));
        var view = Assert.Single(
            (await Get<BranchAuditQueries>().Read(officer, (await ReadAsync(finding)).Audit))!.Findings
        );
        Assert.Equal((false, 0), (view.IsMine, view.Steps.Length));
        Assert.Empty(await DeskAsync(officer, WorkItemKind.Finding));
        Assert.Equal(
            (AssessmentRefusals.FindingParty, AssessmentRefusals.FindingOwn),
            (await StepAsync(finding, officer, Plan), await StepAsync(finding, officer, Withdraw))
        );

        await hub.Database.Execute($"update office set ended_at = {Now} where node = {_branch.Id}");
        Assert.Single(await DeskAsync(officer, WorkItemKind.Finding));
        await TakeAsync(finding, (officer, Plan));
    }

    [Fact]
    public async Task A_dispute_within_5_working_days_stops_the_clock()
    {
        var finding = await FindingAsync(major: true);
        var due = (await ReadAsync(finding)).DueAt;
        Reach(Today.AddDays(7));
        await TakeAsync(finding, (_secretary, Dispute));
        Reach(Today.AddDays(21));
        Assert.Empty(await DeskAsync(_secretary, WorkItemKind.Finding));
        Assert.Single(await DeskAsync(_above, WorkItemKind.Finding));
        await TakeAsync(finding, (_above, Sustain));
        Assert.Equal(due.AddDays(21), (await ReadAsync(finding)).DueAt);

        var other = await FindingAsync(major: true);
        Reach(Today.AddDays(8));
        Assert.Equal(
            (AssessmentRefusals.FindingDispute, AssessmentRefusals.FindingDispute),
            (await StepAsync(finding, _secretary, Dispute), await StepAsync(other, _secretary, Dispute))
        );
    }

    [Fact]
    public async Task A_star_is_taken_only_after_a_major_finding_failed_two_re_audits_and_once_a_half_year()
    {
        await GiveStarsAsync(5);
        (Actor, FindingStep)[] round =
        [
            (_secretary, Plan),
            (_neighbour, Agree),
            (_secretary, AskReaudit),
            (_neighbour, Fail),
        ];
        var (minor, major) = (await FindingAsync(major: false), await FindingAsync(major: true));
        await TakeAsync(minor, [.. round, .. round]);
        await TakeAsync(major, round);
        Assert.Equal(
            (AssessmentRefusals.StarLoss, AssessmentRefusals.FindingStage),
            (await StepAsync(minor, _above, TakeStar), await StepAsync(major, _above, TakeStar))
        );

        await TakeAsync(major, [.. round, (_above, TakeStar), .. round]);
        Assert.Equal((4, AssessmentRefusals.StarLoss), (await StarsAsync(), await StepAsync(major, _above, TakeStar)));
        Assert.Null(await ConfirmAsync());
        Assert.Equal(4, await StarsAsync());

        Reach(Today.AddMonths(6));
        await TakeAsync(major, (_above, TakeStar));
        Assert.Equal(3, await StarsAsync());
    }

    [Fact]
    public async Task Open_findings_and_measures_pass_to_the_branch_that_takes_over()
    {
        var finding = await FindingAsync(major: true);
        var book = await BookAsync(Measure("建活动室"));
        Assert.Null((await Get<TreeService>().Merge(_above, _branch.Id, new MergeNode(NewId, _beside.Id))).Refusal);
        Assert.Equal(_beside.Id, (await ReadAsync(finding)).Node);
        Assert.True(Assert.Single(await MeasuresAsync(book, _neighbour)).IsMine);
    }

    /// <summary>The neighbour audits the branch a week from today.</summary>
    private async Task<string> FindingAsync(bool major)
    {
        var audits = Get<BranchAuditService>();
        var (refusal, audit) = await audits.Announce(
            _above,
            _branch.Id,
            new AnnounceAudit(NewId, _neighbour.Member, Today.AddDays(7))
        );
        Reach(Today.AddDays(7));
        Assert.Null(
            refusal
                ?? await audits.Raise(_neighbour, audit, new RaiseFinding(NewId, major, "二季度没有党课"))
                ?? await audits.Report(_neighbour, audit, new EndAudit(NewId, "台账齐全"))
        );
        return Assert.Single((await Get<BranchAuditQueries>().Read(_above, audit))!.Findings).Finding.Id;
    }

    private async Task<Finding> ReadAsync(string finding) =>
        (await Get<BranchAuditQueries>().Findings($"id = {finding}", Now))[0];

    private async Task<Refusal?> StepAsync(string finding, Actor actor, FindingStep step) =>
        await Get<BranchAuditService>()
            .Step(
                actor,
                finding,
                new StepFinding(
                    NewId,
                    (await ReadAsync(finding)).Version,
                    step,
                    "排进年度计划",
                    "无人负责",
                    Today.AddDays(14)
                )
            );

    private async Task TakeAsync(string finding, params (Actor By, FindingStep Step)[] steps)
    {
        foreach (var (actor, step) in steps)
        {
            Assert.Null(await StepAsync(finding, actor, step));
        }
    }
}
