using Modules.Cases;
using Platform.Core;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    [Fact]
    public async Task Filed_on_30_September_2026_with_3_days_a_case_is_due_on_10_October_at_24()
    {
        var id = await FileAsync();

        Assert.Equal(EndOf(10, 10), (await ViewAsync(id)).DueAt);
        await WakeAsync(10, 10, 23, 59);
        Assert.False(await SeesAsync(_above, id));
        await WakeAsync(10, 11);
        Assert.True(await SeesAsync(_above, id));
    }

    [Fact]
    public async Task Asked_on_Tuesday_and_replied_on_Thursday_the_deadline_moves_by_2_days()
    {
        MoveTo(11, 2);
        var id = await FileAsync();
        MoveTo(11, 3);
        await TakeAsync(_secretary, id, CaseStep.Ask, "哪一层？");
        MoveTo(11, 5);
        await TakeAsync(_member, id, CaseStep.Write, "三层");

        // From Thursday the 5th over the weekend.
        Assert.Equal((EndOf(11, 9), false), ((await ViewAsync(id)).DueAt, (await ViewAsync(id)).Summary.IsPaused));
    }

    [Fact]
    public async Task A_clock_pauses_for_at_most_10_days_in_all()
    {
        MoveTo(11, 2);
        var id = await FileAsync();
        await TakeAsync(_secretary, id, CaseStep.Ask, "哪一层？");
        MoveTo(11, 6);
        await TakeAsync(_member, id, CaseStep.Write, "三层");
        await TakeAsync(_secretary, id, CaseStep.Ask, "多大？");

        await WakeAsync(11, 16, 23);
        Assert.True((await ViewAsync(id)).Summary is { IsPaused: true, IsLate: false });
        await WakeAsync(11, 17);
        await TakeAsync(_secretary, id, CaseStep.Ask, "还在吗？");
        Assert.Equal((EndOf(11, 19), false), ((await ViewAsync(id)).DueAt, (await ViewAsync(id)).Summary.IsPaused));
    }

    [Fact]
    public async Task A_change_to_the_calendar_never_shortens_a_running_clock()
    {
        var id = await FileAsync();
        Start(new WorkingDays(Calendar, [], []));

        await TakeAsync(_secretary, id, CaseStep.Ask, "哪一层？");
        await TakeAsync(_member, id, CaseStep.Write, "三层");
        await WakeAsync(10, 9);

        Assert.Equal((EndOf(10, 10), null), ((await ViewAsync(id)).DueAt, (await ViewAsync(id)).Summary.AboveName));
    }

    [Fact]
    public async Task If_the_hub_is_off_over_a_deadline_the_case_is_escalated_once_at_the_start()
    {
        var id = await FileAsync();
        await TakeAsync(_secretary, id, CaseStep.Accept);

        // Two nodes of a cluster start at once, weeks later.
        MoveTo(11, 20);
        var first = _clock;
        Start(Get<WorkingDays>());
        await Task.WhenAll(first.CatchUp(), _clock.CatchUp());
        await WakeAsync(12, 20);

        Assert.Equal("机关", Assert.Single((await ViewAsync(id)).Entries, static it => it.Step == CaseStep.Late).Word);
        Assert.Single(await AuditAsync(_above, _committee, CaseActions.Late));
        Assert.Equal(
            (true, true, false),
            (await SeesAsync(_secretary, id), await SeesAsync(_inspector, id), await SeesAsync(_top, id))
        );
        Assert.Equal(
            (0, 1),
            ((await _desk.List(_secretary, false, null)).LateBelow, (await _desk.List(_top, false, null)).LateBelow)
        );
        await AnswerAsync(_above, id);
        Assert.Equal("机关", (await ViewAsync(id)).Answers[0].NodeName);
    }

    [Fact]
    public async Task At_the_root_a_late_case_goes_to_the_roots_secretary()
    {
        var id = await FileAsync(Filing(at: _root));
        await TakeAsync(_topDeputy, id, CaseStep.Accept);
        Assert.Equal(CaseRefusals.Taken, await TryAsync(_top, id, CaseStep.Answer));

        await WakeAsync(10, 11);

        await AnswerAsync(_top, id);
    }

    [Fact]
    public async Task The_only_reminder_is_in_the_digest_of_the_last_day()
    {
        await FileAsync();
        var reminded = new List<int>();

        foreach (var day in new[] { 8, 9, 10, 12 })
        {
            MoveTo(10, day, 8);
            if (!Assert.Single(await ((IWorklistSource)_desk).GetWorkItems(_secretary, Now, default)).Quiet)
            {
                reminded.Add(day);
            }
        }

        Assert.Equal([10], reminded);
    }

    [Fact]
    public async Task After_10_days_of_silence_a_case_closes_without_feedback()
    {
        MoveTo(11, 2);
        var id = await FileAsync();
        await AnswerAsync(_secretary, id);

        await WakeAsync(11, 16, 23);
        Assert.Equal(CaseState.Answered, (await ViewAsync(id)).Summary.State);
        await WakeAsync(11, 17);
        Assert.Equal(CaseEnding.Silent, (await ViewAsync(id)).Summary.Ending);
    }

    [Fact]
    public async Task A_new_version_of_a_limit_holds_for_cases_filed_from_its_start()
    {
        var (limits, requested) = (
            Get<CaseLimits>(),
            new SetCaseLimit(NewId, CaseLimit.Mediation, 45, new DateOnly(2026, 10, 1), "党委会决定")
        );

        Assert.Equal(RightRefusals.PolicyOnly, await limits.Set(_above, requested));
        Assert.Equal(
            CaseRefusals.LimitValues,
            await limits.Set(_top, requested with { Starts = new DateOnly(2026, 9, 30) })
        );
        Assert.Null(await limits.Set(_top, requested));

        Assert.Equal(
            (Limit.CalendarDays(90), Limit.CalendarDays(45)),
            (await limits.Get(CaseLimit.Mediation, Now), await limits.Get(CaseLimit.Mediation, Now.AddDays(1)))
        );
    }
}
