using Grains.Tests.Support;
using Modules.Cases;
using Modules.Meetings;
using Modules.Services;
using Platform.Core;
using Platform.Notifications;

namespace Grains.Tests.Cases;

/// <summary>The clock of 问支部. It runs in real hours, but needs this suite's calendar and tree.</summary>
public abstract partial class CaseSuite
{
    private ConsultationQueries Questions => Get<ConsultationQueries>();

    [Fact]
    public async Task Asked_on_Friday_at_20_the_leaders_are_alerted_on_Saturday_at_12_and_the_member_chooses_at_20()
    {
        await PeopleAsync(("郑委员", _branch, Role.CommitteeMember));
        MoveTo(10, 16, 20);
        var id = await QuestionAsync();
        Assert.Equal([_secretary.Member], await AlertedAsync(id, 10, 16, 20));
        Assert.Empty(await AlertedAsync(id, 10, 17, 11, 59));
        Assert.Equal(new[] { _secretary.Member, _deputy.Member }.Order(), await AlertedAsync(id, 10, 17, 12));
        Assert.Empty(await AlertedAsync(id, 10, 17, 19, 59));
        Assert.Equal(
            ConsultationRefusals.InTime,
            await SubmitAsync(id, new ChooseAfterWait(_member, true, null, null))
        );
        Assert.Equal(
            (null, 0),
            ((await Questions.Open(_member, id, default))!.HasChosen, await Questions.LateBelow(_above, Now))
        );

        Assert.Equal([_member.Member], await AlertedAsync(id, 10, 17, 20));
        Assert.Equal(
            (false, 1),
            ((await Questions.Open(_member, id, default))!.HasChosen, await Questions.LateBelow(_above, Now))
        );
        Assert.Contains(await Get<WaitingNoticeSource>().Waits(_member.Member, Now, default), it => it.Place == id);
        Assert.Null(await SubmitAsync(id, new ChooseAfterWait(_member, false, null, null)));
        Assert.Empty(await AlertedAsync(id, 10, 20, 9));
        Assert.Empty(await Questions.OfDesk([_committee.Id], _above.Member, closed: false));
    }

    [Theory]
    [InlineData(null, "怎么交")]
    [InlineData("支部一直没有回我", "支部一直没有回我")]
    public async Task The_committee_above_reads_only_what_the_member_asks_it_and_the_branch_is_not_told(
        string? written,
        string read
    )
    {
        var id = await QuestionAsync();
        await AlertedAsync(id, 10, 1, 9, 10);
        Assert.Equal(
            ConsultationRefusals.MemberOnly,
            await SubmitAsync(id, new ChooseAfterWait(_secretary, true, null, null))
        );
        Assert.All(
            await Task.WhenAll(
                Enumerable.Range(0, 2).Select(_ => SubmitAsync(id, new ChooseAfterWait(_member, true, null, written)))
            ),
            Assert.Null
        );

        var above = Assert.Single(await Questions.OfDesk([_committee.Id], _above.Member, closed: false));
        Assert.Equal(read, (await Questions.Entries(above.Id, 1, 9)).Single().Text);
        Assert.Equal(above.Id, (await Questions.Open(_member, id, default))!.Above);
        Assert.True(
            await Questions.Open(_secretary, id, default)
                is { Above: null, HasChosen: null, Head: 2, WaitingSince: not null }
        );
        Assert.Null(await Questions.Open(_above, id, default));
        Assert.Null(await Questions.Open(_secretary, above.Id, default));
    }

    [Fact]
    public async Task After_8_hours_in_an_officers_hands_it_returns_to_the_list_and_only_a_message_stops_the_clock()
    {
        var id = await QuestionAsync();
        Assert.Equal(new[] { _secretary.Member, _deputy.Member }.Order(), await AlertedAsync(id, 9, 30, 9, 10));
        var requested = (await Questions.Find(id))!.WaitingSince;
        MoveTo(9, 30, 10);
        Assert.Null(await SubmitAsync(id, new TakeInHand(_deputy)));
        Assert.Null(await SubmitAsync(id, new ReferToServices(_deputy)));
        Assert.Equal(ConsultationRefusals.Unanswered, await SubmitAsync(id, new Settle(_deputy)));
        await AlertedAsync(id, 9, 30, 17, 59);
        Assert.Equal(_deputy.Member, (await Questions.Find(id))!.Officer);

        await AlertedAsync(id, 9, 30, 18);
        var it = (await Questions.Find(id))!;
        Assert.Equal((ConsultationState.Waiting, null, requested), (it.State, it.Officer, it.WaitingSince));
        Assert.Null(await SubmitAsync(id, new Say(_secretary, NewId, "周一来办", null)));
        Assert.Null((await Questions.Find(id))!.WakesAt);
        Assert.Empty(await AlertedAsync(id, 10, 2, 9));
        Assert.Equal(_secretary.Member, (await Questions.Find(id))!.Officer);
    }

    [Fact]
    public async Task Outside_desk_hours_the_weeks_duty_officer_alone_is_alerted_and_not_before_quiet_hours_end()
    {
        var duty = Get<DeskDuty>();
        MoveTo(10, 14, 23);
        Assert.Equal(
            ConsultationRefusals.DeskRotaOfficers,
            await duty.SetRota(_secretary, _branch.Id, new SetDeskRota(NewId, [_above.Member]))
        );
        Assert.Null(
            await duty.SetRota(_secretary, _branch.Id, new SetDeskRota(NewId, [_deputy.Member, _secretary.Member]))
        );
        var id = await QuestionAsync();
        Assert.Equal([_deputy.Member], await AlertedAsync(id, 10, 14, 23));
        var urgency = await hub.Database.First<string>($"select urgency from inbox where place = {id}");
        Assert.Equal(
            new Move(Platform.Notifications.Step.Wait, EndOf(10, 14).AddHours(7)),
            Escalation.Decide(
                new Unread(Enum.Parse<Urgency>(urgency!), Now),
                QuietHours.Usual,
                Get<WorkingDays>(),
                Now + Escalation.SoonAfter
            )
        );

        var desk = await Questions.Officers(_branch.Id, Now);
        Assert.Equal(
            new[] { _deputy.Member, _secretary.Member, null, null, _secretary.Member, _deputy.Member },
            await Task.WhenAll(
                new[] { -0.1, 8.9, 9, 17.9, 18, 7 * 24 }.Select(hours =>
                    duty.OnDuty(_branch.Id, desk, EndOf(10, 18).AddHours(hours))
                )
            )
        );
        Assert.Equal(_secretary.Member, await duty.OnDuty(_branch.Id, [desk[0]], Now));
    }

    [Fact]
    public async Task Desk_hours_are_versioned_and_hold_from_their_day()
    {
        var (duty, hours) = (
            Get<DeskDuty>(),
            new SetDeskHours(NewId, 8, 20, new DateOnly(2027, 9, 1), "集团党委会纪要")
        );
        Assert.Equal(RightRefusals.PolicyOnly, await duty.SetHours(_above, hours));
        Assert.Equal(
            ConsultationRefusals.DeskHours,
            await duty.SetHours(_top, hours with { Starts = new DateOnly(2026, 9, 30) })
        );
        Assert.Null(await duty.SetHours(_top, hours));

        var starts = Calendar.At(hours.Starts!.Value, TimeOnly.MinValue);
        Assert.Equal(
            (new DeskHours(9, 18), new DeskHours(8, 20)),
            (await duty.Hours(starts.AddTicks(-1)), await duty.Hours(starts))
        );
    }

    [Fact]
    public async Task A_question_becomes_a_request_only_when_the_member_files_it_and_only_once()
    {
        var (id, requests) = (await QuestionAsync(), Get<ServiceRequests>());
        Assert.Equal(
            CommonRefusals.NotFound,
            (await requests.File(_secretary, Asking(null) with { Question = id })).Refusal
        );
        var filed = IdOf(await requests.File(_member, Asking(null) with { Question = id }));

        Assert.Equal(filed, IdOf(await requests.File(_member, Asking(null) with { Question = id })));
        Assert.Equal(CaseKind.Service, (await RequestAsync(filed, _secretary)).Summary.Kind);
        Assert.True(await Questions.Find(id) is { State: ConsultationState.Closed, WakesAt: null, Head: 3 });
    }

    private async Task<string> QuestionAsync()
    {
        var id = Scene.Id("q-");
        Assert.Null(
            (
                await hub
                    .Grains.GetGrain<IConsultationGrain>(id)
                    .Open(new OpenConsultation(_member, ConsultationTopic.Dues, "党费", NewId, "怎么交", null, id))
            ).Refusal
        );
        return id;
    }

    private async Task<Refusal?> SubmitAsync(string id, ConsultationCommand command) =>
        (await hub.Grains.GetGrain<IConsultationGrain>(id).Submit(command)).Refusal;

    /// <summary>Moves the clock, lets it act twice, and answers who has got a line by that.</summary>
    private async Task<string[]> AlertedAsync(string id, int month, int day, int hour, int minute = 0)
    {
        var before = await LinesAsync();
        MoveTo(month, day, hour, minute);
        // The clock runs on by itself, so the question was asked a moment after the full minute.
        hub.Clock.Advance(TimeSpan.FromSeconds(30));
        await Get<ConsultationClock>().CatchUp(hub.Grains);
        await Get<ConsultationClock>().CatchUp(hub.Grains);
        return [.. (await LinesAsync()).Except(before).Select(static it => it.Member).Order()];

        Task<IReadOnlyList<(string Member, string Event)>> LinesAsync() =>
            hub.Database.Query<(string, string)>($"select member, event from inbox where place = {id}");
    }
}
