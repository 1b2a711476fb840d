using Grains.Gatherings;
using Grains.Tests.Organisation;
using Grains.Tests.Support;
using Modules.Cases;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    private AppealService Appeals => Get<AppealService>();

    [Fact]
    public async Task An_appeal_goes_to_the_inspector_above_and_the_decider_explains_once_it_is_accepted()
    {
        var id = await AppealAsync(DecisionKind.Appraisal);

        var filed = await ViewAsync(id);
        Assert.Equal(
            ("机关", "钱纪检", EndOf(10, 13), EndOf(11, 29)),
            (filed.Summary.NodeName, filed.Summary.Officer, filed.Summary.NextAt, filed.DueAt)
        );
        Assert.Null(await _cases.Open(CaseCaller.From(_secretary), id));
        Assert.Equal(CaseRefusals.Taken, await TryAsync(_above, id, CaseStep.Accept));

        MoveTo(10, 12);
        await TakeAsync(_inspector, id, CaseStep.Accept);
        Assert.True(
            (await ViewAsync(id, _secretary)).Summary is { IsMine: true, Parts: [var part] }
                && part.DueAt == EndOf(10, 19)
        );
        await TakeAsync(_secretary, id, CaseStep.Write, "支委会讨论过");
        await TakeAsync(_member, id, CaseStep.Write, "没有听我说");

        Assert.Equal("explained", (await ViewAsync(id)).Summary.Parts[0].Outcome);
        Assert.Equal(CaseRefusals.DeskOnly, await TryAsync(_secretary, id, CaseStep.Answer));
        Assert.Null(await _cases.Open(CaseCaller.From(_deputy), id));
    }

    [Fact]
    public async Task An_appeal_that_comes_without_a_subject_says_what_it_is_against()
    {
        var id = await AppealDismissalAsync();
        Assert.Equal("对机关的决定不服", (await ViewAsync(id, _deputy)).Summary.Subject);
    }

    [Fact]
    public async Task A_secretarys_audit_shows_nothing_of_a_members_appeal_against_that_secretary()
    {
        var (below, atRoot) = (
            await AppealAsync(DecisionKind.Sanction),
            await AppealAsync(DecisionKind.Sanction, _root)
        );
        await AnswerAsync(_inspector, below, "upheld");
        await AnswerAsync(_topDeputy, atRoot, "upheld");

        Assert.Equal(
            0,
            await hub.Database.First<long>(
                $"select count(*) from audit where place = {_branch.Id} and (action like 'case.%' or actor = {_member.Member})"
            )
        );
        Assert.Contains(await AuditAsync(_inspector, _committee), it =>
            it.Detail.StartsWith(below, StringComparison.Ordinal)
        );
        // The first has not come up to the root's secretary, who is the decider of the second.
        Assert.Empty(await AuditAsync(_top, _root));
        Assert.Contains(await AuditAsync(_topDeputy, _root), it =>
            it.Detail.StartsWith(atRoot, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Who_took_part_or_is_named_does_not_review_and_without_anybody_else_the_outside_body_is_named()
    {
        await WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new RosterOffice(_deputy.Member, Role.CommitteeMember, _committee.Id)],
            }
        );

        var id = await AppealAsync(DecisionKind.Other, names: "钱纪检");

        Assert.Equal(["赵书记"], (await ViewAsync(id)).Officers.Select(static it => it.Name));
        Assert.Equal(
            CaseRefusals.NoDesk,
            (await Appeals.File(_member, Typed(DecisionKind.Other, _root, "吴副书记"))).Refusal
        );
    }

    [Theory]
    [InlineData("钱 纪检")]
    [InlineData("钱　纪　检")]
    [InlineData("錢紀檢")]
    public async Task A_name_bars_its_bearer_however_it_is_spaced_or_written(string typed)
    {
        var id = await AppealAsync(DecisionKind.Other, names: typed);

        Assert.False(await SeesAsync(_inspector, id));
        Assert.Empty(await AuditAsync(_inspector, _committee));
    }

    [Theory]
    [InlineData("老钱", false)]
    [InlineData("钱主任", false)]
    [InlineData("钱委员", false)]
    [InlineData("钱书记", true)]
    public async Task A_surname_with_a_title_bars_unless_the_title_is_a_post_that_its_bearer_never_held(
        string typed,
        bool sees
    )
    {
        var id = await AppealAsync(DecisionKind.Other, names: typed);

        Assert.Equal((sees, sees), (await SeesAsync(_inspector, id), (await AuditAsync(_inspector, _committee)).Any()));
    }

    [Fact]
    public async Task A_title_in_a_greeting_bars_nobody()
    {
        var id = await AppealAsync(DecisionKind.Other);

        await TakeAsync(_member, id, CaseStep.Write, "钱委员，您好。材料已寄出，谢谢钱委员");

        Assert.True(await SeesAsync(_inspector, id));
    }

    [Fact]
    public async Task Giving_up_a_post_does_not_open_a_case_that_names_its_holder_by_that_title()
    {
        var deputy = (await PeopleAsync(("欧阳春", _committee, Role.Deputy)))[0];
        var id = await AppealAsync(DecisionKind.Other, names: "欧阳书记");

        await EndOfficeAsync(_top, deputy);
        await WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new RosterOffice(deputy.Member, Role.CommitteeMember, _committee.Id)],
            }
        );

        Assert.False(await SeesAsync(deputy, id));
    }

    [Fact]
    public async Task An_exclusion_from_the_voting_base_is_appealed_with_one_tap_above_whoever_consented()
    {
        var exclusions = Get<Exclusions>();
        Assert.Null(
            await exclusions.Request(
                _secretary,
                _branch.Id,
                new RequestExclusion(NewId, _member.Member, ExclusionGround.Abroad)
            )
        );
        Assert.Null(
            await exclusions.Decide(
                _above,
                (await exclusions.GetAll(_branch.Id))[0].Id,
                new DecideExclusion(NewId, ExclusionState.Consented)
            )
        );
        Assert.Equal("集团", Assert.Single((await Appeals.Choices(_member)).Decisions).Readership!.NodeName);

        Assert.Equal([DecisionKind.Exclusion], await hub.AnnulAllAsync(_member));

        Assert.Equal(ExclusionState.Declined, (await exclusions.GetAll(_branch.Id))[0].State);
    }

    [Fact]
    public async Task A_refused_declaration_is_appealed_with_one_tap_and_waits_again_once_that_is_annulled()
    {
        var (declarations, id) = (Get<DeclarationService>(), Scene.Id("d-"));
        await hub.Database.Execute($"update member set relation = {Relation.Pocket} where id = {_member.Member}");
        await hub.Database.Execute(
            $"""
            insert into declaration (id, member, name, category, place, employer, note, node, at, state) values ({id}, {_member.Member}, '王小明', 'Full', '东湖', '', '', {_committee.Id}, 1, 'Waiting')
            """
        );
        Assert.Null(await declarations.Answer(_above, id, new AnswerDeclaration(NewId, "不归这里管")));

        Assert.Equal([DecisionKind.Declaration], await hub.AnnulAllAsync(_member));

        Assert.Equal(DeclarationState.Waiting, (await declarations.StatusOfMember(_member.Member, default))!.State);
    }

    [Fact]
    public async Task Whom_the_filer_names_later_loses_the_appeal_and_without_anybody_left_it_goes_up()
    {
        var id = await AppealAsync(DecisionKind.Other);
        var due = (await ViewAsync(id)).DueAt;

        await TakeAsync(_member, id, CaseStep.Write, "补充：钱纪检也参与了这个决定");
        Assert.Equal((false, true), (await SeesAsync(_inspector, id), await SeesAsync(_above, id)));

        await TakeAsync(_member, id, CaseStep.Write, "还有赵书记");
        Assert.Equal(
            (false, true, due),
            (await SeesAsync(_above, id), await SeesAsync(_top, id), (await ViewAsync(id)).DueAt)
        );
        Assert.Equal(CaseRefusals.NoDesk, await TryAsync(_member, id, CaseStep.Write, "孙书记和吴副书记也一样"));
    }

    [Fact]
    public async Task An_officer_whom_a_dispute_names_neither_sees_nor_decides_it()
    {
        var corrections = Get<CorrectionService>();
        var id = IdOf(
            await corrections.File(
                _member.Member,
                new FileCorrection(NewId, CorrectionField.Hours, null, "李 书记故意少记", "2026/lesson")
            )
        );

        Assert.False(
            CorrectionService.Shows(_secretary, (await corrections.Below(_branch.Path, open: true, default)).Single())
        );
        Assert.Equal(
            CorrectionRefusals.Named,
            (await corrections.Decide(_secretary, id, new DecideCorrection(NewId, false, "没有记录", null))).Refusal
        );
        IdOf(await corrections.Decide(_deputy, id, new DecideCorrection(NewId, false, "没有记录", null)));
    }

    [Fact]
    public async Task A_dispute_is_taken_up_above_whoever_refused_it_and_they_learn_nothing_of_it()
    {
        var corrections = Get<CorrectionService>();
        Task<CommandOutcome> DisputeAsync() =>
            corrections.File(
                _member.Member,
                new FileCorrection(NewId, CorrectionField.Hours, null, "少算了", "2026/lesson")
            );
        Task<CommandOutcome> RefuseAsync(Actor actor, string id) =>
            corrections.Decide(actor, id, new DecideCorrection(NewId, false, "没有记录", null));
        var colleague = (await PeopleAsync(("郑副书记", _committee, Role.Deputy)))[0];
        IdOf(await RefuseAsync(_above, IdOf(await DisputeAsync())));
        var before = (await AuditAsync(_above, _committee, "correction")).Count;

        var again = IdOf(await DisputeAsync());

        var line = (await corrections.Below(_root.Path, open: true, default)).Single();
        Assert.Equal(
            [_top],
            new[] { _secretary, _above, colleague, _top }.Where(it => CorrectionService.Shows(it, line))
        );
        Assert.Equal(RightRefusals.CorrectionAbove, (await RefuseAsync(colleague, again)).Refusal);
        Assert.Contains(await ((IWorklistSource)corrections).GetWorkItems(_top, Now, default), it => it.Id == again);
        IdOf(await RefuseAsync(_top, again));
        Assert.Equal(
            (before, before),
            (
                (await AuditAsync(colleague, _committee, "correction")).Count,
                (await AuditAsync(_above, _root, "correction")).Count
            )
        );
        Assert.Equal(before + 2, (await AuditAsync(_top, _root, "correction")).Count);
    }

    [Fact]
    public async Task A_sanction_has_3_months_and_other_appeals_60_days_and_once_30_more()
    {
        var (sanction, other) = (await AppealAsync(DecisionKind.Sanction), await AppealAsync(DecisionKind.Other));
        await TakeAsync(_inspector, sanction, CaseStep.Accept);
        await TakeAsync(_inspector, other, CaseStep.Accept);

        Assert.Equal(CaseRefusals.Text, await Appeals.Extend(_inspector, other, new AppealOrder(NewId, "")));
        Assert.Null(await Appeals.Extend(_inspector, other, new AppealOrder(NewId, "需要外调")));

        Assert.Equal(AppealRefusals.Extend, await Appeals.Extend(_inspector, other, new AppealOrder(NewId, "再延")));
        Assert.Equal(
            AppealRefusals.Extend,
            await Appeals.Extend(_inspector, sanction, new AppealOrder(NewId, "需要外调"))
        );
        Assert.Equal(
            (EndOf(12, 30), EndOf(12, 29)),
            ((await ViewAsync(sanction)).DueAt, (await ViewAsync(other)).DueAt)
        );
    }

    [Fact]
    public async Task An_appeal_is_taken_up_once_within_30_calendar_days()
    {
        var (early, late) = (await AppealAsync(DecisionKind.Other), await AppealAsync(DecisionKind.Other));
        await AnswerAsync(_inspector, early, "upheld");
        await AnswerAsync(_inspector, late, "upheld");

        await WakeAsync(10, 30, 23);
        await TakeAsync(_member, early, CaseStep.Raise, "仍然不服");
        await AnswerAsync(_top, early, "changed");
        MoveTo(10, 31, 0, 1);

        Assert.Equal(CaseRefusals.MovedOn, await TryAsync(_member, early, CaseStep.Raise, "还是不服"));
        Assert.Equal(CaseRefusals.MovedOn, await TryAsync(_member, late, CaseStep.Raise, "不服"));
    }

    [Fact]
    public async Task Annulling_a_dismissal_gives_the_post_back_in_the_same_commit()
    {
        var id = await AppealDismissalAsync();
        await TakeAsync(_top, id, CaseStep.Accept);
        var annul = new TakeCaseStep(
            NewId,
            CaseStep.Answer,
            null,
            null,
            null,
            Written with
            {
                Outcome = AppealKind.Annulled,
            }
        );

        hub.Commits.BreakBefore();
        Assert.NotNull(await _cases.Take(CaseCaller.From(_top), id, annul));
        await hub.UpAsync();
        Assert.Equal(
            (0, 0),
            ((await AnewAsync(_deputy)).Offices.Length, (await ViewAsync(id, _deputy)).Answers.Length)
        );

        Assert.Null(await _cases.Take(CaseCaller.From(_top), id, annul));
        Assert.Equal(Role.Deputy, Assert.Single((await AnewAsync(_deputy)).Offices).Role);
        Assert.Equal(
            AppealRefusals.Annulled,
            await TryAsync(_top, id, CaseStep.Answer, answer: Written with { Outcome = "upheld" })
        );
    }

    [Fact]
    public async Task A_decision_holds_unless_it_is_suspended_in_writing_and_holds_again_when_it_is_upheld()
    {
        var id = await AppealDismissalAsync();
        await TakeAsync(_top, id, CaseStep.Accept);
        Assert.Empty((await AnewAsync(_deputy)).Offices);

        Assert.Null(await Appeals.Suspend(_top, id, new AppealOrder(NewId, "查清之前暂停执行")));
        Assert.Single((await AnewAsync(_deputy)).Offices);
        MoveTo(10, 9);
        await AnswerAsync(_top, id, "upheld");

        Assert.Empty((await AnewAsync(_deputy)).Offices);
        Assert.Equal(id, Assert.Single((await Appeals.Choices(_deputy)).Decisions).Case);
    }

    [Fact]
    public async Task An_ended_membership_is_never_called_suspended()
    {
        MoveTo(9, 30, 10);
        var ending = new EndMemberships(
            NewId,
            [_member.Member],
            EndReason.Resigned,
            new DateOnly(2026, 9, 30),
            "本人申请"
        );
        Assert.Null((await Get<RosterChangeService>().End(_above, ending)).Refusal);
        var gone = await AnewAsync(_member);
        var decision = Assert.Single((await Appeals.Choices(gone)).Decisions).Decision;
        var id = IdOf(await Appeals.File(gone, new FileAppeal(NewId, decision.Key, null, null, null)));
        await TakeAsync(_top, id, CaseStep.Accept);

        Assert.Equal(
            AppealRefusals.Suspend,
            await Appeals.Suspend(_top, id, new AppealOrder(NewId, "查清之前暂停执行"))
        );

        Assert.True(await Appeals.Read(_top, id) is { State: DecisionState.Holds, MaySuspend: false });
    }

    [Fact]
    public async Task Annulling_a_refusal_opens_the_request_again()
    {
        var (corrections, cards, card, host) = (
            Get<CorrectionService>(),
            Get<CardService>(),
            Scene.Id("c-"),
            Node(_committee, "财务", NodeKind.Branch)
        );
        await WriteAsync(RosterPlan.Empty with { Nodes = [host] });
        var correction = IdOf(
            await corrections.File(
                _member.Member,
                new FileCorrection(NewId, CorrectionField.Name, "王晓明", "写错了", null)
            )
        );
        IdOf(await corrections.Decide(_secretary, correction, new DecideCorrection(NewId, false, "没有证明", null)));
        Assert.Null(
            await cards.Request(_member, new RequestCard(NewId, card, host.Id, new DateOnly(2026, 12, 1), null))
        );
        Assert.Null(await cards.End(_deputy, card, new EndCard(NewId, "人手不够")));

        Assert.Equal([DecisionKind.Card, DecisionKind.Correction], await hub.AnnulAllAsync(_member));

        Assert.Equal(CardState.Requested, (await cards.OfMember(_member.Member)).Single().State);
        Assert.Equal(
            CorrectionRefusals.Entered,
            (
                await corrections.Decide(_secretary, correction, new DecideCorrection(NewId, false, "还是不行", null))
            ).Refusal
        );
        IdOf(await corrections.Decide(_deputy, correction, new DecideCorrection(NewId, true, null, null)));
    }

    [Fact]
    public async Task Annulling_takes_back_a_grade_and_the_refusal_of_a_lesson()
    {
        var (evaluation, lesson) = (Scene.Id("ev-"), Scene.Id("y-"));
        await hub.Database.Execute(
            $"insert into evaluation (id, node, year, on_paper, stage, at, review_ends_at) values ({evaluation}, {_branch.Id}, 2025, 1, 'Announced', 1, 2)"
        );
        await hub.Database.Execute(
            $"insert into evaluation_grade (member, year, evaluation, place, grade, reason) values ({_member.Member}, 2025, {evaluation}, 0, 'Unqualified', '缺席')"
        );
        await hub.Database.Execute(
            $"insert into lesson (id, member, node, title, media, at) values ({lesson}, {_member.Member}, {_branch.Id}, '交接班', '', 1)"
        );
        await hub.Database.Execute(
            $"insert into lesson_review (lesson, node, state, at) values ({lesson}, {_branch.Id}, 'Declined', 1)"
        );

        Assert.Equal([DecisionKind.Grade, DecisionKind.Lesson], await hub.AnnulAllAsync(_member));

        Assert.Null(
            await hub.Database.First<string>($"select grade from evaluation_grade where evaluation = {evaluation}")
        );
        Assert.Equal(
            "Waiting",
            await hub.Database.First<string>($"select state from lesson_review where lesson = {lesson}")
        );
    }

    private FileAppeal Typed(DecisionKind kind, RosterNode? body = null, string? names = null) =>
        new(
            NewId,
            null,
            new TypedDecision(kind, (body ?? _branch).Id, new DateOnly(2009, 5, 4), names),
            "对决定不服",
            "事实不清"
        );

    private async Task<string> AppealAsync(DecisionKind kind, RosterNode? body = null, string? names = null) =>
        IdOf(await Appeals.File(_member, Typed(kind, body, names)));

    /// <summary>机关 dismisses the deputy of 人事, who taps twice.</summary>
    [Fact]
    public async Task A_withdrawn_refusal_waits_again_also_for_the_officer_who_refused()
    {
        var (corrections, cards, card) = (Get<CorrectionService>(), Get<CardService>(), Scene.Id("c-"));
        var host = Node(_committee, "财务", NodeKind.Branch);
        await WriteAsync(RosterPlan.Empty with { Nodes = [host] });
        var correction = IdOf(
            await corrections.File(
                _member.Member,
                new FileCorrection(NewId, CorrectionField.Name, "王晓明", "写错了", null)
            )
        );
        IdOf(await corrections.Decide(_secretary, correction, new DecideCorrection(NewId, false, "没有证明", null)));
        Assert.Null(
            await cards.Request(_member, new RequestCard(NewId, card, host.Id, new DateOnly(2026, 12, 1), null))
        );
        Assert.Null(await cards.End(_deputy, card, new EndCard(NewId, "人手不够")));

        Assert.Equal([RemedyKind.Card, RemedyKind.Correction], await hub.WithdrawAllAsync(_secretary, _member));

        Assert.Equal(CardState.Requested, (await cards.OfMember(_member.Member)).Single().State);
        IdOf(await corrections.Decide(_secretary, correction, new DecideCorrection(NewId, true, null, null)));
    }

    [Fact]
    public async Task A_dismissal_is_withdrawn_only_by_who_may_appoint_and_never_by_the_dismissed()
    {
        MoveTo(9, 30, 10);
        await EndOfficeAsync(_above, _deputy);
        MoveTo(9, 30, 11);
        Assert.Empty(await hub.WithdrawAllAsync(_secretary, _deputy));
        Assert.Empty(await hub.WithdrawAllAsync(_deputy, _deputy));

        Assert.Equal([RemedyKind.Dismissal], await hub.WithdrawAllAsync(_above, _deputy));

        Assert.Equal(Role.Deputy, Assert.Single((await AnewAsync(_deputy)).Offices).Role);
    }

    private async Task<string> AppealDismissalAsync()
    {
        MoveTo(9, 30, 10);
        await EndOfficeAsync(_above, _deputy);
        MoveTo(9, 30, 11);
        var listed = Assert.Single((await Appeals.Choices(_deputy)).Decisions);
        Assert.Equal(("机关", "集团"), (listed.BodyName, listed.Readership!.NodeName));
        var taps = await Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ => Appeals.File(_deputy, new FileAppeal(NewId, listed.Decision.Key, null, null, null)))
        );
        return Assert.Single(taps.Select(IdOf).Distinct());
    }
}
