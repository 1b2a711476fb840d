using Grains.Tests.Support;
using Modules.Admin;
using Modules.Cases;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Services;

public abstract partial class BookingSuite
{
    [Fact]
    public async Task Of_50_bookings_of_a_slot_at_once_one_wins()
    {
        await RotaAsync(1);
        var day = (await DaysAsync())[0];
        AssertWon(
            1,
            AppointmentRefusals.SlotTaken,
            await RushAsync(await PeopleAsync(50, _member.Node), it => SlotAsync(it, day, 0))
        );
    }

    [Fact]
    public async Task A_rush_on_40_slots_gives_40_bookings()
    {
        await RotaAsync(1, Afternoon with { Ends = 24 * 60 });
        var (day, people) = ((await DaysAsync())[0], await PeopleAsync(120, _member.Node));
        AssertWon(
            40,
            AppointmentRefusals.SlotTaken,
            await RushAsync(people.Index(), it => SlotAsync(it.Item, day, it.Index % 40))
        );
        Assert.Equal(
            (40, 0),
            ((await DaysAsync())[0].Booked, (await Get<AppointmentQueries>().List(_member)).Days[0].Free)
        );
    }

    [Fact]
    public async Task A_person_has_up_to_2_open_bookings_and_they_cannot_overlap()
    {
        await RotaAsync(2);
        Assert.Null(
            await Get<DutyDays>()
                .Add(
                    Contact(1),
                    new AddDutyDay(NewId, _agencies[1], _monday.AddDays(1), Afternoon with { Starts = (14 * 60) + 5 })
                )
        );
        var days = await DaysAsync();
        AssertWon(1, AppointmentRefusals.Overlaps, await RushAsync(days[..2], it => SlotAsync(_neighbour, it, 0)));
        AssertWon(
            2,
            AppointmentRefusals.AppointmentsOpen,
            await RushAsync(days[2..8], it => SlotAsync(_member, it, 0))
        );

        // Five taps on one slot are one booking.
        AssertWon(
            5,
            AppointmentRefusals.SlotTaken,
            await RushAsync(Enumerable.Range(0, 5), _ => SlotAsync(_secretary, days[0], 3))
        );
        Assert.Single((await OwnAsync(_secretary)).Own);
        Assert.Equal(
            AppointmentRefusals.DutyOver,
            (
                await Get<AppointmentService>().Book(_keeper, days[0].Id, new BookSlot(NewId, At(1, 14.1).Ms(), null))
            ).Refusal
        );
    }

    [Fact]
    public async Task A_booking_is_cancelled_until_it_begins_and_of_those_who_wait_the_first_tap_wins()
    {
        await RotaAsync(1);
        var (day, slots) = ((await DaysAsync())[0], Get<AppointmentService>());
        Assert.Null(
            await SlotAsync(_member, day, 0)
                ?? await slots.Wait(_neighbour, day.Id, new WaitForSlot(NewId, true))
                ?? await slots.Wait(_secretary, day.Id, new WaitForSlot(NewId, true))
        );
        var id = (await OwnAsync(_member)).Own[0].Id;
        Assert.Null(await slots.Tick(_member, id, new TickPapers(NewId, ["照片", "房产证"])));
        Assert.Equal(["照片"], (await OwnAsync(_member)).Own[0].Ticked);

        GoTo(1, 13.99);
        Assert.Equal(CommonRefusals.NotFound, await slots.Cancel(_secretary, id, new ActivityRequest(NewId)));
        Assert.Null(await slots.Cancel(_member, id, new ActivityRequest(NewId)));
        Assert.Equal(
            [ActivityNews.SlotFree, ActivityNews.SlotFree],
            [.. await NewsAsync(_neighbour), .. await NewsAsync(_secretary)]
        );
        Assert.Equal(
            (null, AppointmentRefusals.SlotTaken),
            (await SlotAsync(_secretary, day, 0), await SlotAsync(_neighbour, day, 0))
        );

        GoTo(1, 14);
        Assert.Equal(
            AppointmentRefusals.Begun,
            await slots.Cancel(_secretary, (await OwnAsync(_secretary)).Own[0].Id, new ActivityRequest(NewId))
        );
    }

    [Theory]
    [InlineData(90, true)]
    [InlineData(91, false)]
    public async Task After_2_no_shows_in_90_calendar_days_a_person_has_1_open_booking_for_90_calendar_days(
        int second,
        bool limited
    )
    {
        await AgenciesAsync(1);
        await MissAsync(_member, 0);
        await MissAsync(_member, second);
        Assert.Equal(limited ? At(second + 91, 0) : null, (await OwnAsync(_member)).LimitedUntil);

        GoTo(second + 90, 23.9);
        await RotaAsync(0);
        var days = await DaysAsync();
        Assert.Equal(
            (null, limited ? AppointmentRefusals.AppointmentsLimited : null),
            (await SlotAsync(_member, days[1], 0), await SlotAsync(_member, days[2], 0))
        );
        GoTo(second + 91, 0);
        Assert.Null(await SlotAsync(_member, days[2], 0));
    }

    [Fact]
    public async Task A_no_show_is_entered_the_same_day_once_the_slot_has_begun()
    {
        await RotaAsync(2);
        Assert.Null(await SlotAsync(_member, (await DaysAsync())[0], 0));
        var id = (await OwnAsync(_member)).Own[0].Id;
        GoTo(1, 13.9);
        Assert.Equal(
            AppointmentRefusals.NoShowDay,
            await Get<NoShows>().Enter(Contact(0), id, new EnterNoShow(NewId, true))
        );
        GoTo(1, 15);
        Assert.Equal(CommonRefusals.NotFound, await Get<NoShows>().Enter(Contact(1), id, new EnterNoShow(NewId, true)));
        GoTo(2, 0);
        Assert.Equal(
            AppointmentRefusals.NoShowDay,
            await Get<NoShows>().Enter(Contact(0), id, new EnterNoShow(NewId, true))
        );
    }

    [Fact]
    public async Task A_no_show_is_disputed_and_neither_the_branch_nor_the_employer_learns_of_it()
    {
        await AgenciesAsync(1);
        var (colleague, enterprise) = ((await PeopleAsync(1, _committee.Id, Role.Deputy))[0], Scene.Id("e-"));
        await hub.Database.Execute(
            $"insert into office (member, node, role, since) values ({_secretary.Member}, {_committee.Id}, 'Deputy', 0)"
        );
        await hub.Database.Execute(
            $"""
            insert into enterprise (id, name, region, industry, staff, state, node, cover, holder, registered_at)
            values ({enterprise}, '公司', '110108', '', 9, 'Active', {_committee.Id}, 'Regional', {colleague.Member}, 0)
            """
        );
        await hub.Database.Execute(
            $"insert into enterprise_member (id, enterprise, name, category, member, at) values ({enterprise}, {enterprise}, '', 'Full', {_member.Member}, 0)"
        );
        var (day, id) = await MissAsync(_member, 0);
        Assert.Null(
            await Get<NoShows>().Dispute(_member, id, new DisputeNoShow(NewId, "我到了，窗口没人"))
                ?? await Get<NoShows>().Dispute(_member, id, new DisputeNoShow(NewId, null))
        );
        var dispute = (await OwnAsync(_member)).Own[0].Dispute!;

        foreach (
            var officer in new[] { (await Get<IOrganisationStore>().Actor(_secretary.Member, default))!, colleague }
        )
        {
            Assert.True(await Get<NoShows>().Visitors(DutyCaller.From(officer), day) is { Visitors: [], Withheld: 1 });
            Assert.Equal(
                CommonRefusals.NotFound,
                await Get<NoShows>().Enter(DutyCaller.From(officer), id, new EnterNoShow(NewId, true))
            );
            Assert.Null(await Get<CaseService>().Open(CaseCaller.From(officer), dispute));
            Assert.All(
                await Get<AuditQueries>()
                    .OfSubtreeAsync(officer, _committee.Path, "", Now.AddDays(-1).Ms(), null, null, default),
                static it => Assert.Equal(RotaActions.Add, it.Action)
            );
        }

        Assert.True(
            await Get<NoShows>().Visitors(DutyCaller.From(_keeper), day)
                is { Visitors: [{ State: AppointmentState.NoShow, IsDisputed: true }] }
        );
        Assert.Equal(At(8, 0), (await Get<CaseService>().Open(CaseCaller.From(_keeper), dispute))!.Deadline);
        Assert.Null(
            await Get<CaseService>()
                .Take(
                    CaseCaller.From(_keeper),
                    dispute,
                    new TakeCaseStep(NewId, CaseStep.Accept, null, null, null, null)
                )
        );
        Assert.Null(
            await Get<CaseService>()
                .Take(
                    CaseCaller.From(_keeper),
                    dispute,
                    new TakeCaseStep(
                        NewId,
                        CaseStep.Answer,
                        null,
                        null,
                        null,
                        new WrittenAnswer(NoShowKind.Lifted, "到了", "撤销", "预约办法", "无")
                    )
                )
        );
        Assert.True((await OwnAsync(_member)).Own is [{ State: AppointmentState.Lifted, IsDisputed: false }]);
    }

    [Fact]
    public async Task A_link_shows_a_number_and_no_no_show_for_people_who_are_withheld_from_its_issuer()
    {
        await AgenciesAsync(1);
        var (link, noShows) = (
            DutyCaller.From(Contact(0).Contact! with { LinkedBy = _secretary.Member }),
            Get<NoShows>()
        );
        Assert.Null(await Get<DutyDays>().Add(link, new AddDutyDay(NewId, _agencies[0], _monday, Afternoon)));
        var day = (await DaysAsync())[0];
        Assert.Null(await SlotAsync(_member, day, 0) ?? await SlotAsync(_neighbour, day, 1));
        var own = (await OwnAsync(_member)).Own[0];
        GoTo(0, 23);
        var before = (await noShows.Visitors(link, day.Id))!.Visitors;
        Assert.Equal(
            (null, own.Number, "居住证", _neighbour.Name),
            (before[0].Name, before[0].Number, before[0].Service, before[1].Name)
        );

        Assert.Null(
            await noShows.Enter(link, own.Id, new EnterNoShow(NewId, true))
                ?? await noShows.Dispute(_member, own.Id, new DisputeNoShow(NewId, "我到了"))
        );
        Assert.True((await OwnAsync(_member)).Own is [{ State: AppointmentState.NoShow, IsDisputed: true }]);
        Assert.Equal(before, (await noShows.Visitors(link, day.Id))!.Visitors);

        // Trying again is answered as for a booking that was kept.
        GoTo(1, 9);
        Assert.Equal(AppointmentRefusals.NoShowDay, await noShows.Enter(link, own.Id, new EnterNoShow(NewId, true)));
        Assert.Equal(
            _secretary.Member,
            await hub.Database.First<string>(
                $"select detail from audit where actor = {link.Id} and action = {AgencyActions.Use}"
            )
        );
    }

    [Fact]
    public async Task Whoever_entered_a_no_show_does_not_decide_about_it_and_without_anybody_else_it_is_lifted()
    {
        await AgenciesAsync(1);
        var (_, id) = await MissAsync(_member, 0, DutyCaller.From(_keeper));
        Assert.Null(await Get<NoShows>().Dispute(_member, id, new DisputeNoShow(NewId, null)));
        Assert.True((await OwnAsync(_member)).Own is [{ State: AppointmentState.Lifted, Dispute: null }]);
    }

    private async Task<Refusal?> SlotAsync(Actor actor, BoardDay day, int nth) =>
        (
            await Get<AppointmentService>()
                .Book(
                    actor,
                    day.Id,
                    new BookSlot(NewId, day.StartsAt.AddMinutes(nth * Afternoon.SlotMinutes).Ms(), day.Agency)
                )
        ).Refusal;

    private Task<AppointmentsView> OwnAsync(Actor of) => Get<AppointmentQueries>().List(of);

    private async Task<(string Day, string Appointment)> MissAsync(Actor who, int day, DutyCaller? by = null)
    {
        GoTo(day, 9);
        Assert.Null(
            await Get<DutyDays>().Add(Contact(0), new AddDutyDay(NewId, _agencies[0], _monday.AddDays(day), Afternoon))
                ?? await SlotAsync(who, (await DaysAsync())[0], 0)
        );
        var own = (await OwnAsync(who)).Own[^1];
        GoTo(day, 23);
        Assert.Null(await Get<NoShows>().Enter(by ?? Contact(0), own.Id, new EnterNoShow(NewId, true)));
        return (own.Duty, own.Id);
    }
}
