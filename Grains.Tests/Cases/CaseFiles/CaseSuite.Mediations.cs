using System.Text.Json;
using Modules.Cases;
using Platform.Core;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    private MediationService Mediations => Get<MediationService>();

    private static CaseCaller Employer => CaseCaller.For(MediationKind.Second);

    [Fact]
    public async Task What_one_side_says_alone_is_never_read_by_the_other_and_the_employer_learns_the_name_only_by_consent()
    {
        var id = await MediateAsync();
        await TakeAsync(_member, id, CaseStep.Write, "底线是三千", MediationKind.First);
        Assert.Null(
            await StepAsync(
                _above,
                id,
                new(
                    NewId,
                    MediationStep.Visit,
                    "家里急用钱",
                    MediationKind.First,
                    null,
                    null,
                    new DateOnly(2026, 9, 30),
                    null,
                    null
                )
            )
        );
        await TakeAsync(_member, id, CaseStep.Write, "请按合同算");
        Assert.Null(
            await _cases.Take(
                Employer,
                id,
                new TakeCaseStep(NewId, CaseStep.Write, "最多给五千", MediationKind.Second, null, null)
            )
        );
        Assert.Equal(CaseRefusals.Readers, await TryAsync(_member, id, CaseStep.Write, "冒充", MediationKind.Second));
        Assert.Equal(MediationRefusals.Names, await TryAsync(_above, id, CaseStep.Write, "王小明同意面谈"));
        Assert.Equal(MediationRefusals.Names, await TryAsync(_above, id, CaseStep.Write, "王　小明同意面谈"));
        Assert.Equal(MediationRefusals.Names, await StepAsync(_above, id, MediationStep.Propose, "付给王小明四千"));

        var read = CaseView.From((await _cases.Open(Employer, id))!);
        Assert.Equal(
            ["请按合同算", "最多给五千"],
            read.Entries.Select(static it => it.Text).Where(static it => it != "")
        );
        Assert.DoesNotContain(
            JsonSerializer.Serialize("王小明")[1..^1],
            JsonSerializer.Serialize(read),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ["九月的加班费没有发", "底线是三千", "2026-09-30\n家里急用钱", "请按合同算"],
            (await ViewAsync(id)).Entries.Select(static it => it.Text).Where(static it => it != "")
        );
        Assert.Null(await _cases.Open(CaseCaller.From(_secretary), id));

        Assert.Equal(MediationRefusals.SideOnly, await StepAsync(_above, id, MediationStep.Name));
        Assert.Null(await StepAsync(_member, id, MediationStep.Name));
        Assert.Contains(CaseView.From((await _cases.Open(Employer, id))!).Parties, static it => it.Name == "王小明");
    }

    [Fact]
    public async Task What_a_side_says_alone_is_read_by_the_mediator_and_by_nobody_else_at_the_desk()
    {
        var id = IdOf(
            await Mediations.Raise(
                _member,
                new RaiseMediation(NewId, _branch.Id, "噪音", "夜里太吵", MediationKind.First, null, "隔壁同事", null)
            )
        );
        Assert.Empty(await TextsAsync(_deputy));

        await TakeAsync(_secretary, id, CaseStep.Accept);
        await TakeAsync(_member, id, CaseStep.Write, "底线是十点", MediationKind.First);

        Assert.Equal(["夜里太吵", "底线是十点"], await TextsAsync(_secretary));
        Assert.Empty(await TextsAsync(_deputy));

        await TakeAsync(_secretary, id, CaseStep.Release);
        await TakeAsync(_deputy, id, CaseStep.Take);
        await TakeAsync(_member, id, CaseStep.Write, "换人了", MediationKind.First);
        Assert.Equal(["换人了"], await TextsAsync(_deputy));

        async Task<string[]> TextsAsync(Actor actor) =>
            [.. (await ViewAsync(id, actor)).Entries.Select(static it => it.Text).Where(static it => it != "")];
    }

    [Fact]
    public async Task A_side_that_is_named_by_its_post_alone_does_not_mediate()
    {
        var id = IdOf(
            await Mediations.Raise(
                _member,
                new RaiseMediation(
                    NewId,
                    _branch.Id,
                    "排班",
                    "总排我夜班",
                    MediationKind.First,
                    null,
                    $"{_branch.Name}书记",
                    null
                )
            )
        );
        Assert.False(await SeesAsync(_secretary, id));
    }

    [Fact]
    public async Task A_liaison_is_an_officer_a_group_leader_or_an_instructor_and_a_side_named_by_title_does_not_mediate()
    {
        var raise = new RaiseMediation(NewId, _committee.Id, "漏水", "楼上漏水", null, "陈先生", "赵书记", null);
        Assert.Equal(RightRefusals.OfficerOnly, (await Mediations.Raise(_member, raise)).Refusal);
        foreach (
            var liaison in await PeopleAsync(
                ("冯组长", _branch, Role.GroupLeader),
                ("蒋指导", _branch, Role.Instructor),
                ("沈组织", _branch, Role.Organisation)
            )
        )
        {
            var id = IdOf(await Mediations.Raise(liaison, raise with { RequestId = NewId, Second = "老赵" }));
            Assert.Equal(
                (PartyRole.Follower, false),
                ((await _cases.Open(CaseCaller.From(liaison), id))!.Me!.Role, await SeesAsync(_above, id))
            );
        }
    }

    [Fact]
    public async Task A_mediation_lasts_90_calendar_days_and_30_more_if_both_sides_agree()
    {
        var (alone, both) = (await MediateAsync(), await MediateAsync());
        Assert.Null(await StepAsync(_member, alone, MediationStep.Extend));
        Assert.Null(await StepAsync(_member, both, MediationStep.Extend));
        Assert.Null(await Mediations.Take(Employer, both, Step(MediationStep.Extend)));
        Assert.Equal(CaseRefusals.MovedOn, await StepAsync(_member, both, MediationStep.Extend));
        Assert.Equal(
            (EndOf(12, 29), EndOf(12, 29).AddDays(30)),
            ((await ViewAsync(alone)).DueAt, (await ViewAsync(both)).DueAt)
        );

        await WakeAsync(12, 30);

        Assert.Equal(CaseEnding.Lapsed, (await ViewAsync(alone)).Summary.Ending);
        Assert.Null(await Mediations.Take(Employer, both, Step(MediationStep.End)));
        Assert.Equal(CaseEnding.Ended, (await ViewAsync(both)).Summary.Ending);
    }

    [Fact]
    public async Task An_agreement_needs_both_sides_on_the_same_version_and_each_of_its_dates_is_reminded_once()
    {
        var id = await MediateAsync();
        Assert.Equal(
            new LabourView(EndOf(10, 15), new DateOnly(2027, 9, 10), IsNamed: false),
            (await Get<MediationQueries>().Open(Employer, id))!.Labour
        );
        Assert.Null(
            await StepAsync(
                _above,
                id,
                Step(MediationStep.Propose, "补发三千") with
                {
                    Dates = [new(new DateOnly(2026, 10, 12), "付三千")],
                }
            )
        );
        Assert.Null(await Mediations.Take(Employer, id, Step(MediationStep.Accept) with { Version = 1 }));
        Assert.Null(
            await StepAsync(
                _member,
                id,
                Step(MediationStep.Propose, "补发四千") with
                {
                    Dates = [new(new DateOnly(2026, 10, 20), "付四千")],
                }
            )
        );
        Assert.Equal(
            CaseRefusals.AccordChanged,
            await Mediations.Take(Employer, id, Step(MediationStep.Accept) with { Version = 1 })
        );
        Assert.Equal(
            MediationRefusals.SideOnly,
            await StepAsync(_above, id, Step(MediationStep.Accept) with { Version = 2 })
        );
        Assert.Null((await ViewAsync(id)).Summary.Ending);

        Assert.Null(await Mediations.Take(Employer, id, Step(MediationStep.Accept) with { Version = 2 }));
        Assert.Equal(CaseEnding.Agreed, (await ViewAsync(id)).Summary.Ending);
        Assert.Empty(await RemindersAsync(18));
        Assert.Equal(["2026-10-20\n付四千"], await RemindersAsync(19));
        Assert.Single(await RemindersAsync(20));

        async Task<IEnumerable<string>> RemindersAsync(int day)
        {
            MoveTo(10, day);
            await Get<AgreementReminders>().Run(hub.Grains, Now, default);
            return (await ViewAsync(id)).Entries.Where(static it => it.Word == "reminder").Select(static it => it.Text);
        }
    }

    [Fact]
    public async Task A_secretary_raises_a_mediation_for_others_and_invites_a_member_by_account_for_good()
    {
        var requested = new RaiseMediation(
            NewId,
            _branch.Id,
            "楼道堆物",
            "两家吵了几次",
            null,
            "王小明",
            "周副书记",
            null
        );
        Assert.Equal(RightRefusals.OfficerOnly, (await Mediations.Raise(_member, requested)).Refusal);
        var id = IdOf(await Mediations.Raise(_secretary, requested));
        Assert.Equal(
            ("李书记", false),
            ((await ViewAsync(id, _secretary)).Summary.Officer, await SeesAsync(_deputy, id))
        );

        var invite = Step(MediationStep.Invite) with { Side = MediationKind.First, Member = _deputy.Member };
        Assert.Equal(MediationRefusals.Invite, await StepAsync(_secretary, id, invite));
        Assert.Null(await StepAsync(_secretary, id, invite with { Member = _member.Member }));
        Assert.Equal(
            MediationRefusals.Invite,
            await Mediations.Take(
                CaseCaller.From(_secretary),
                id,
                invite with
                {
                    RequestId = NewId,
                    Member = null,
                },
                NewId
            )
        );

        Assert.True(
            await ViewAsync(id) is { Summary.IsMine: true } view && view.Entries.All(static it => it.Text == "")
        );
        Assert.Null(await StepAsync(_member, id, MediationStep.End));
    }

    /// <summary>A labour case of the member's at the committee, with the employer invited by code.</summary>
    private async Task<string> MediateAsync()
    {
        var id = IdOf(
            await Mediations.Raise(
                _member,
                new RaiseMediation(
                    NewId,
                    _committee.Id,
                    "加班费",
                    "九月的加班费没有发",
                    MediationKind.First,
                    null,
                    "顺达物流",
                    new DateOnly(2026, 9, 10)
                )
            )
        );
        Assert.Null(
            await Mediations.Take(
                CaseCaller.From(_above),
                id,
                Step(MediationStep.Invite) with
                {
                    Side = MediationKind.Second,
                },
                NewId
            )
        );
        return id;
    }

    private static TakeMediationStep Step(MediationStep step, string? text = null) =>
        new(NewId, step, text, null, null, null, null, null, null);

    private Task<Refusal?> StepAsync(Actor actor, string id, MediationStep step, string? text = null) =>
        StepAsync(actor, id, Step(step, text));

    private Task<Refusal?> StepAsync(Actor actor, string id, TakeMediationStep step) =>
        Mediations.Take(CaseCaller.From(actor), id, step);
}
