using Grains.Tests.Cases;
using Grains.Tests.Notifications;
using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using Platform.Notifications;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>Cash, relief and arrears.</summary>
public abstract partial class DuesSuite
{
    [Fact]
    public async Task An_unpaid_June_reminds_on_1_July_1_September_and_2_November_and_opens_one_case_on_1_December()
    {
        var member = await _scene.MemberAsync();
        await _scene.OnAsync("2026-06-30 23:59");
        Assert.Empty(await ArrearsAsync());
        for (var month = 7; month <= 12; month++)
        {
            await _scene.OnAsync($"2026-{month}-01");
            Assert.Equal(month - 6, Assert.Single(await ArrearsAsync()).Overdue);
            Assert.Equal(month == 12 ? 1 : 0, (await _scene.WorklistAsync(Branch.Secretary)).Requests.Count);
        }

        await _scene.OnAsync("2027-01-01");
        Assert.Equal(["07-01 08:30", "09-01 08:30", "11-02 08:30"], await DigestsAsync(member));
        Assert.Equal(["09-01 08:30", "11-02 08:30"], await DigestsAsync(Branch.Finance));
        Assert.Equal(["11-02 08:30"], await DigestsAsync(Branch.Secretary));
        Assert.Equal(DuesRequestKind.Case, Assert.Single((await _scene.WorklistAsync(Branch.Secretary)).Requests).Kind);
        Assert.Null(
            await _scene.Get<DuesOverviews>().Payers(Committee.Secretary, Branch.Id, PayerFilter.Arrears, null, null, 0)
        );

        await _scene.CashAsync(member, 50_00, June.AddMonths(1));
        Assert.Empty((await _scene.WorklistAsync(Branch.Secretary)).Requests);
        Assert.Equal(Category.Full, (await _scene.ActorAsync(member.Member)).Category);
    }

    [Fact]
    public async Task A_member_who_pays_on_2_October_is_not_rung_on_the_8th()
    {
        var (paying, owing) = (await _scene.MemberAsync(), await _scene.MemberAsync());
        string[] both = [paying.Member, owing.Member];
        await _scene.OnAsync("2026-06-30");
        await hub.Database.Execute($"delete from inbox where member in {both}");
        await _scene.OnAsync("2026-10-01");
        _scene.SetClock("2026-10-02");
        await _scene.CashAsync(paying, 200_00, June.AddMonths(3));
        _scene.SetClock("2026-10-08 08:31");
        Assert.Equal(1, await hub.StandingAsync(Branch.Finance.Member, DuesOverviews.Place));

        await hub.Database.Execute(
            $"insert into contact (channel, address, member) select {DeliveryChannel.Mail}, id, id from member where id in {both}"
        );
        var phones = new NotedPhones();
        await ActivatorUtilities
            .CreateInstance<Dispatcher>(hub.Services, new List<IChannel> { phones })
            .Round(hub.Grains);
        Assert.Equal([owing.Member], phones.Rung);

        await _scene.CashAsync(owing, 200_00, June.AddMonths(3));
        Assert.Equal(0, await hub.StandingAsync(Branch.Finance.Member, DuesOverviews.Place));
    }

    [Fact]
    public async Task A_settled_month_breaks_the_run_of_six()
    {
        var member = await _scene.MemberAsync();
        var waiver = await AskAsync(member, new(NewId(), DuesRequestKind.Relief, June.AddMonths(2), 1, 0, "生病"));
        Done(await DecideAsync(Branch.Secretary, waiver) ?? await DecideAsync(Committee.Secretary, waiver));
        await _scene.OnAsync("2026-12-01");
        await _scene.OnAsync("2027-02-01");
        Assert.Equal(7, Assert.Single(await ArrearsAsync()).Overdue);
        Assert.Empty((await _scene.WorklistAsync(Branch.Secretary)).Requests);
        await _scene.OnAsync("2027-03-01");
        Assert.True(
            (await _scene.WorklistAsync(Branch.Secretary)).Requests is [{ Kind: DuesRequestKind.Case, Since.Month: 9 }]
        );
    }

    [Fact]
    public async Task Several_steps_at_once_send_one_reminder_and_June_needs_consent_after_31_December()
    {
        var member = await _scene.MemberAsync();
        await _scene.OnAsync("2026-12-31 23:59");
        Assert.Single(await DigestsAsync(member));
        Assert.Empty((await _scene.WorklistAsync(Branch.Secretary)).Requests);
        Assert.Equal(DuesState.Overdue, (await _scene.MonthAsync(member)).State);

        _scene.SetClock("2027-01-01");
        Assert.Equal(
            DuesRefusals.Consent,
            await _scene.Dues.TakeCash(Branch.Finance, member.Member, new(NewId(), June, 50_00))
        );
        Done(await DecideAsync(Branch.Secretary, await AskAsync(member, new(NewId(), DuesRequestKind.Late))));
        await _scene.CashAsync(member, 50_00);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 12_50)]
    [InlineData(2, 25_00)]
    [InlineData(3, 37_50)]
    public async Task Relief_goes_to_the_branch_and_then_the_committee_and_nobody_decides_their_own(
        int quarters,
        long fen
    )
    {
        var deputy = await _scene.MemberAsync(roles: Role.Deputy);
        Assert.Equal(
            DuesRefusals.Period,
            await _scene
                .Get<DuesRequests>()
                .Request(deputy, new(NewId(), DuesRequestKind.Relief, June, 13, quarters, "生病"))
        );
        var relief = await AskAsync(deputy, new(NewId(), DuesRequestKind.Relief, June, 1, quarters, "生病"));
        Assert.Equal(
            (CommonRefusals.NotFound, CommonRefusals.NotFound),
            (await DecideAsync(deputy, relief), await DecideAsync(Committee.Secretary, relief))
        );
        Done(await DecideAsync(Branch.Secretary, relief));
        Assert.Equal(DuesState.ReliefPending, (await _scene.MonthAsync(deputy)).State);
        Done(await DecideAsync(Committee.Secretary, relief));
        Assert.Equal((fen, 50_00), ((await _scene.MonthAsync(deputy)).Fen, (await _scene.MonthAsync(deputy, 7)).Fen));
    }

    [Fact]
    public async Task Months_are_not_overdue_while_relief_is_pending_and_the_branch_alone_decides_for_the_retired()
    {
        var member = await _scene.MemberAsync();
        await _scene.BaseAsync(member, 5_000_00, June, IncomeKind.Retired);
        var relief = await AskAsync(member, new(NewId(), DuesRequestKind.Relief, June, 12, 0, "生病"));
        await _scene.OnAsync("2026-08-10");
        Assert.Empty(await ArrearsAsync());
        Done(await DecideAsync(Branch.Secretary, relief, grant: false));
        Assert.Equal(new DateOnly(2026, 9, 30), (await _scene.MonthAsync(member)).Due);
        Done(
            await DecideAsync(
                Branch.Secretary,
                await AskAsync(member, new(NewId(), DuesRequestKind.Relief, June, 12, 0, "住院"))
            )
        );
        Assert.Equal(DuesState.Waived, (await _scene.MonthAsync(member)).State);
    }

    [Fact]
    public async Task A_refusal_of_relief_that_is_annulled_on_appeal_waits_again_for_somebody_else()
    {
        var member = await _scene.MemberAsync();
        var relief = await AskAsync(member, new(NewId(), DuesRequestKind.Relief, June, 1, 0, "生病"));
        Done(await DecideAsync(Branch.Secretary, relief, grant: false));

        Assert.Equal([DecisionKind.Dues], await Annulments.AnnulAllAsync(hub, member));

        Assert.Equal(
            (DuesState.ReliefPending, CommonRefusals.NotFound),
            ((await _scene.MonthAsync(member)).State, await DecideAsync(Branch.Secretary, relief))
        );
    }

    [Fact]
    public async Task Quarterly_months_are_due_with_the_quarter_and_months_abroad_rest_until_the_return()
    {
        var (quarterly, abroad) = (await _scene.MemberAsync(), await _scene.MemberAsync());
        Done(await DecideAsync(Branch.Secretary, await AskAsync(quarterly, new(NewId(), DuesRequestKind.Quarterly))));
        Done(
            await DecideAsync(Branch.Secretary, await AskAsync(abroad, new(NewId(), DuesRequestKind.Abroad, June, 4)))
        );
        _scene.SetClock("2026-09-30");
        Assert.Equal(
            (DuesState.Due, DuesState.Resting),
            ((await _scene.MonthAsync(quarterly, 7)).State, (await _scene.MonthAsync(abroad)).State)
        );
        _scene.SetClock("2026-10-01");
        Assert.Equal(
            (DuesState.Overdue, DuesState.Due),
            ((await _scene.MonthAsync(quarterly, 7)).State, (await _scene.MonthAsync(abroad)).State)
        );
    }

    [Fact]
    public async Task Settled_means_paid_waived_relief_pending_unpriced_or_not_yet_due()
    {
        var members = await MembersAsync(4);
        await _scene.MemberAsync(null);
        await _scene.CashAsync(members[0]);
        var waiver = await AskAsync(members[1], new(NewId(), DuesRequestKind.Relief, June, 1, 0, "生病"));
        Done(await DecideAsync(Branch.Secretary, waiver) ?? await DecideAsync(Committee.Secretary, waiver));
        await AskAsync(members[2], new(NewId(), DuesRequestKind.Relief, June, 1, 2, "生病"));
        await _scene.OnAsync("2026-06-30");
        Assert.Equal(
            [new(Branch.Id, 5, 1, 5)],
            await _scene.Get<DuesSums>().Counts([Branch.Id, Committee.Id], June, July.AddDays(-1))
        );
        Assert.Equal([new(Branch.Id, 5, 1, 4)], await _scene.Get<DuesSums>().Counts([Branch.Id], June, July));
    }

    [Fact]
    public async Task When_a_membership_ends_its_open_months_leave_every_list_and_nothing_more_is_sent()
    {
        var member = await _scene.MemberAsync();
        await ChangeAsync(member, Branch.Id, Category.Guest);
        await _scene.OnAsync("2026-07-01");
        Assert.Empty(await DigestsAsync(member));
        Assert.Equal(0, (await _scene.Get<DuesOverviews>().Read(Branch.Secretary, Branch.Id, June))!.Sums[0].Members);
    }

    [Fact]
    public async Task Cash_is_on_the_worklist_after_7_days_and_an_objection_within_30_bypasses_who_entered_it()
    {
        var (member, both) = (
            await _scene.MemberAsync(),
            await _scene.OfficerAsync(Branch.Id, Role.Deputy, Role.Finance)
        );
        await _scene.CashAsync(member, at: Branch with { Finance = both });
        var receipt = Assert.Single((await _scene.Dues.Own(member)).Receipts).Id;
        _scene.SetClock("2026-06-16 23:00");
        Assert.Empty((await _scene.WorklistAsync(both)).Cash);
        _scene.SetClock("2026-06-17 01:00");
        Assert.Single((await _scene.WorklistAsync(both)).Cash);
        await _scene.EnterAsync(Branch, new(NewId(), FundKind.Deposit));

        _scene.SetClock("2026-07-10 23:00");
        var objection = await AskAsync(member, new(NewId(), DuesRequestKind.Dispute, Receipt: receipt));
        Assert.True(await _scene.WorklistAsync(both) is { Cash: [], Requests: [] });
        Done(await DecideAsync(Branch.Secretary, objection));
        _scene.SetClock("2026-07-11 00:00");
        Assert.Equal(
            DuesRefusals.Dispute,
            await _scene.Get<DuesRequests>().Request(member, new(NewId(), DuesRequestKind.Dispute, Receipt: receipt))
        );
    }

    [Fact]
    public async Task An_upheld_objection_stays_with_the_secretary_and_the_finance_officer_until_the_receipt_is_void()
    {
        var member = await _scene.MemberAsync();
        await _scene.CashAsync(member);
        var receipt = (await _scene.MonthAsync(member)).Receipt;
        Done(
            await DecideAsync(
                Branch.Secretary,
                await AskAsync(member, new(NewId(), DuesRequestKind.Dispute, Receipt: receipt))
            )
        );
        var entry = (await MakeAsync(Branch, new(NewId(), FundKind.Void, Memo: "记错了人", Subject: receipt))).Result;
        Assert.Equal(
            (1, 1, 0),
            (
                await ListedAsync(Branch.Secretary),
                await ListedAsync(Branch.Finance),
                await ListedAsync(Committee.Secretary)
            )
        );
        Done(await _scene.SignAsync(Branch.Secretary, entry));
        Assert.Equal((0, 0), (await ListedAsync(Branch.Secretary), await ListedAsync(Branch.Finance)));

        async Task<int> ListedAsync(Actor officer) => (await _scene.WorklistAsync(officer)).WrongReceipts.Count;
    }

    [Fact]
    public async Task A_void_receipt_needs_two_people_and_keeps_its_number()
    {
        var member = await _scene.MemberAsync();
        await _scene.CashAsync(member);
        var entry = (
            await MakeAsync(
                Branch,
                new(NewId(), FundKind.Void, Memo: "记错了人", Subject: (await _scene.MonthAsync(member)).Receipt)
            )
        ).Result;
        Assert.Equal(FundsRefusals.Signer, await _scene.SignAsync(Branch.Finance, entry));
        Assert.Null(Assert.Single((await _scene.Funds.Entries(Branch.Secretary, Branch.Id, 0))!.Items).Entry.Fen);
        Done(await _scene.SignAsync(Branch.Secretary, entry));
        await _scene.CashAsync(member);
        Assert.Equal(
            [(2L, false), (1L, true)],
            (await _scene.Dues.Own(member)).Receipts.Select(static it => (it.Number, it.VoidedAt is not null))
        );
        Assert.Equal(50_00, (await _scene.BalancesAsync()).On(FundAccount.Cash));
    }

    private async Task<string> AskAsync(Actor member, RequestDues request)
    {
        Done(await _scene.Get<DuesRequests>().Request(member, request));
        return (await _scene.Dues.Own(member)).Requests.Single(static it => it.DecidedAt is null).Id;
    }

    private Task<Refusal?> DecideAsync(Actor actor, string request, bool grant = true) =>
        _scene.Get<DuesRequests>().Decide(actor, request, new(NewId(), grant, "已了解"));

    private async Task<IReadOnlyList<PayerLine>> ArrearsAsync() =>
        (
            await _scene.Get<DuesOverviews>().Payers(Branch.Secretary, Branch.Id, PayerFilter.Arrears, null, null, 0)
        )!.Items;

    /// <summary>When the phone rings for what came after June.</summary>
    private async Task<IEnumerable<string>> DigestsAsync(Actor of)
    {
        var calendar = new HubCalendar();
        return (
            await hub.Database.Query<DateTimeOffset>(
                $"select at from inbox where member = {of.Member} and urgency = 'Digest' and at >= {calendar.At(June.AddMonths(1), default)} order by at"
            )
        ).Select(at =>
            $"{Escalation.EventAt(Urgency.Digest, at, new WorkingDays(calendar, [], [])).ToOffset(calendar.Offset):MM-dd HH:mm}"
        );
    }
}
