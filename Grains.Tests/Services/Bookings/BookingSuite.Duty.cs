using Grains.Tests.Support;
using Modules.Services;
using Platform.Core;

namespace Grains.Tests.Services;

public abstract partial class BookingSuite
{
    private static readonly DutyHours Afternoon = new(14 * 60, 16 * 60, 15, "创业会客厅");
    private readonly List<string> _agencies = [];

    [Fact]
    public async Task With_16_agencies_and_duty_on_Tuesdays_and_Thursdays_each_is_on_duty_every_8_weeks()
    {
        await RotaAsync(16);
        var first = await DaysAsync();
        Assert.Equal(_agencies, first.Select(static it => it.Agency));
        Assert.Equal([At(1, 14), At(3, 14), At(8, 14)], first[..3].Select(static it => it.StartsAt));

        GoTo(56, 0);
        await Task.WhenAll(Get<DutyRota>().Run(null!, Now, default), Get<DutyRota>().Run(null!, Now, default));
        Assert.Equal(
            first.Select(static it => (it.Agency, it.StartsAt.AddDays(56))),
            (await DaysAsync()).Select(static it => (it.Agency, it.StartsAt))
        );
    }

    [Fact]
    public async Task A_newcomer_starts_at_the_lowest_count_and_the_days_of_an_agency_that_leaves_are_dealt_again()
    {
        await RotaAsync(2);
        await AgenciesAsync(1);
        GoTo(21, 9);
        await Get<DutyRota>().Run(null!, Now, default);
        Assert.Equal([2, 0, 1, 2, 0, 1], (await DaysAsync())[^6..].Select(it => _agencies.IndexOf(it.Agency)));

        Assert.Null(await SlotAsync(_member, (await DaysAsync())[0], 0));
        await hub.Database.Execute($"update agency set removed_at = {Now} where id = {_agencies[0]}");
        await Get<DutyRota>().Run(null!, Now, default);
        Assert.Equal((16, 0), ((await DaysAsync()).Length, (await DaysAsync()).Count(it => it.Agency == _agencies[0])));
        Assert.Equal([ActivityNews.DutyCancelled], await NewsAsync(_member));
    }

    [Fact]
    public async Task A_swap_needs_the_consent_of_both_and_calls_off_the_appointments()
    {
        await RotaAsync(3);
        var (days, duty) = (await DaysAsync(), Get<DutyDays>());
        Assert.Null(await SlotAsync(_member, days[0], 0));
        Assert.Null(await duty.Swap(Contact(0), days[0].Id, new SwapDuty(NewId, days[1].Id, true, null)));
        Assert.Equal(
            CommonRefusals.NotFound,
            await duty.Swap(Contact(0), days[1].Id, new SwapDuty(NewId, days[0].Id, true, null))
        );
        Assert.Equal(
            RotaRefusals.Who,
            await duty.Swap(DutyCaller.From(_keeper), days[1].Id, new SwapDuty(NewId, days[0].Id, true, null))
        );

        // A consent that was declined is gone, so the other's later yes is only half of it.
        Assert.Null(await duty.Swap(Contact(1), days[1].Id, new SwapDuty(NewId, days[0].Id, false, null)));
        Assert.Null(await duty.Swap(Contact(1), days[1].Id, new SwapDuty(NewId, days[0].Id, true, null)));
        Assert.Equal(_agencies, (await DaysAsync())[..3].Select(static it => it.Agency));
        Assert.Empty(await NewsAsync(_member));

        Assert.Null(
            await duty.Swap(DutyCaller.From(_keeper), days[0].Id, new SwapDuty(NewId, days[1].Id, true, "王科长"))
        );
        Assert.Equal(
            [(_agencies[1], 0), (_agencies[0], 0)],
            (await DaysAsync())[..2].Select(static it => (it.Agency, it.Booked))
        );
        Assert.Equal([ActivityNews.DutyCancelled], await NewsAsync(_member));
    }

    [Fact]
    public async Task An_agency_adds_a_single_day_which_counts_and_cancelling_it_tells_those_who_booked()
    {
        await AgenciesAsync(2);
        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<DutyDays>().Add(Contact(1), new AddDutyDay(NewId, _agencies[0], _monday, Afternoon))
        );
        AssertWon(
            1,
            RotaRefusals.Twice,
            await RushAsync(Enumerable.Range(0, 5), _ =>
                Get<DutyDays>().Add(Contact(0), new AddDutyDay(NewId, _agencies[0], _monday, Afternoon))
            )
        );
        await RotaAsync(0);
        var days = await DaysAsync();
        Assert.Equal([0, 1, 0], days[..3].Select(it => _agencies.IndexOf(it.Agency)));

        Assert.Null(
            await SlotAsync(_member, days[0], 0)
                ?? await Get<DutyDays>().Cancel(Contact(0), days[0].Id, new ReasonedRequest(NewId, "临时开会"))
        );
        Assert.Equal([ActivityNews.DutyCancelled], await NewsAsync(_member));
        Assert.True(await RingsAtOnceAsync(_member));
        Assert.Equal(AppointmentRefusals.DutyOver, await SlotAsync(_neighbour, days[0], 1));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(70)]
    public async Task A_new_agency_does_not_catch_up_on_days_that_were_entered_by_hand_before_it_came(int ahead)
    {
        await AgenciesAsync(2);
        foreach (var (agency, day) in new[] { (0, 0), (1, 2), (0, 4), (1, 7) })
        {
            Assert.Null(
                await Get<DutyDays>()
                    .Add(Contact(agency), new(NewId, _agencies[agency], _monday.AddDays(ahead + day), Afternoon))
            );
        }

        GoTo(14, 9);
        await RotaAsync(1);
        Assert.Equal([2, 0, 1, 2, 0, 1], (await DaysAsync())[..6].Select(it => _agencies.IndexOf(it.Agency)));
    }

    [Fact]
    public async Task A_changed_rota_keeps_the_days_that_somebody_has_booked()
    {
        await RotaAsync(2);
        Assert.Null(await SlotAsync(_member, (await DaysAsync())[1], 0));
        Assert.Null(
            await Get<DutyRota>().Set(_keeper, _committee.Id, new SetRota(NewId, 1, new RotaPlan([3], Afternoon)))
        );
        Assert.Equal([At(2, 14), At(3, 14), At(9, 14)], (await DaysAsync())[..3].Select(static it => it.StartsAt));
    }

    private DutyCaller Contact(int nth) =>
        DutyCaller.From(new LinkedContact($"contact-{_agencies[nth]}", "联络员", _agencies[nth], "", _committee.Id));

    /// <summary>Each has one service, of its own id.</summary>
    private async Task AgenciesAsync(int count)
    {
        _agencies.AddRange(Enumerable.Range(0, count).Select(static _ => Scene.Id("ag-")));
        Assert.Null(
            await Get<CommandRunner>()
                .Run(
                    new Changes()
                        .Insert(
                            $"agency (id, node, kind, name, position, created_at)",
                            _agencies.Index().TakeLast(count),
                            it => $"{it.Item}, {_committee.Id}, 'Agency', '公安分局', {it.Index}, {Now}"
                        )
                        .Insert(
                            $"agency_service (id, agency, name, papers, usual_days, partners, created_at)",
                            _agencies.TakeLast(count),
                            id => $"{id}, {id}, '居住证', {"身份证\n照片"}, 3, '', {Now}"
                        )
                        .Audit(RotaActions.Add, _committee.Id)
                )
        );
    }

    private async Task RotaAsync(int agencies, DutyHours? hours = null)
    {
        await AgenciesAsync(agencies);
        Assert.Null(
            await Get<DutyRota>()
                .Set(_keeper, _committee.Id, new SetRota(NewId, 0, new RotaPlan([2, 4], hours ?? Afternoon)))
        );
    }

    private async Task<BoardDay[]> DaysAsync() => (await Get<RotaQueries>().Boards(_keeper)).Boards[0].Days;
}
