using Grains.Tests.Notifications;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Platform.Notifications;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    [Fact]
    public async Task Holidays_entered_later_move_running_paused_and_answered_cases_once()
    {
        MoveTo(11, 2);
        var (running, paused, answered) = (await FileAsync(), await FileAsync(), await FileAsync());
        await AnswerAsync(_secretary, answered);
        await TakeAsync(_secretary, paused, CaseStep.Ask, "哪一层？");
        MoveTo(11, 3);
        await TakeAsync(_member, paused, CaseStep.Write, "三层");

        Start(KnownCalendar.With(new(2026, 11, 4), new(2026, 11, 5)));
        await _clock.RecountDeadlines();
        await _clock.RecountDeadlines();
        Start(KnownCalendar.Days);
        await _clock.RecountDeadlines();

        Assert.Equal(
            (EndOf(11, 9), EndOf(11, 10)),
            ((await ViewAsync(running)).DueAt, (await ViewAsync(paused)).DueAt)
        );
        Assert.Equal(EndOf(11, 18), (await ViewAsync(answered)).Summary.NextAt);
        await WakeAsync(11, 9, 23);
        Assert.False(await SeesAsync(_above, running));
        await WakeAsync(11, 10);
        Assert.True(await SeesAsync(_above, running));
    }

    [Fact]
    public async Task A_deadline_in_a_year_that_is_not_announced_is_provisional()
    {
        Start(OfficialCalendar.With(Calendar, [], []));
        Assert.Null((await ViewAsync(await FileAsync())).Summary.IsProvisional);
        MoveTo(12, 30);
        Assert.Null((await ViewAsync(await FileAsync())).Summary.IsProvisional);
        hub.Clock.Advance(TimeSpan.FromDays(365));
        Assert.True((await ViewAsync(await FileAsync())).Summary.IsProvisional);
    }

    [Fact]
    public async Task After_ten_days_of_silence_a_case_cannot_be_reopened_even_before_the_clock_has_closed_it()
    {
        MoveTo(11, 2);
        var id = await FileAsync();
        await AnswerAsync(_secretary, id);
        MoveTo(11, 17);
        Assert.Equal(CaseRefusals.MovedOn, await TryAsync(_member, id, CaseStep.Unsolved));
    }

    [Fact]
    public async Task No_officer_is_rung_about_a_case_that_was_withdrawn_meanwhile()
    {
        var id = await FileAsync();
        await TakeAsync(_secretary, id, CaseStep.Accept);
        await TakeAsync(_member, id, CaseStep.Write, "三层");
        Assert.Equal(1, await hub.StandingAsync(_secretary.Member, id));
        await TakeAsync(_member, id, CaseStep.Withdraw);
        Assert.Equal(0, await hub.StandingAsync(_secretary.Member, id));
    }

    [Fact]
    public async Task A_queued_line_of_any_kind_lapses_without_its_reason()
    {
        foreach (var kind in Get<Reasons>().Kinds)
        {
            await hub.Database.Execute(new Notification(_member.Member, Urgency.Soon, Now, kind).Line);
            Assert.Equal(0, await hub.StandingAsync(_member.Member, kind));
        }

        await hub.Database.Execute(new Notification(_member.Member, Urgency.Soon, Now).Line);
        Assert.Equal(1, await hub.StandingAsync(_member.Member, Notification.Place));
    }

    [Fact]
    public async Task Counting_all_deadlines_again_with_the_same_calendar_moves_no_case()
    {
        var id = await FileAsync();
        await Task.WhenAll(hub.Services.GetServices<IJob>().Select(static it => it.RecountDeadlines()));
        Assert.Equal(EndOf(10, 10), (await ViewAsync(id)).DueAt);
    }
}
