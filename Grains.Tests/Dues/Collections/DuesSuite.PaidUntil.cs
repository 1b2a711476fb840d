using Modules.Dues;
using Platform.Core;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>This part: months that were paid before Hub.</summary>
public abstract partial class DuesSuite
{
    [Fact]
    public async Task Months_paid_before_Hub_are_settled_without_money_and_no_later_base_bills_them()
    {
        var (member, unpriced) = (await _scene.MemberAsync(), await _scene.MemberAsync(null));
        await _scene.OnAsync("2026-09-10");

        Done(await PaidUntilAsync(8, member, unpriced));
        await _scene.BaseAsync(member, 6_000_00, June);

        var own = await _scene.Dues.Own(member);
        Assert.All(own.Months[..3], static it =>
            Assert.True(it is { State: DuesState.Paid, BeforeHub: true, Receipt: null, Paid: 0 })
        );
        Assert.Equal([new BillLine(June.AddMonths(3), 90_00, null)], own.Bills[0].Lines);
        Assert.Contains(own.Notices, static it => it.Topic == "paidUntil");
        Assert.DoesNotContain(own.Notices, static it => it.Kind == DuesNoticeKind.Reminder);
        Assert.Empty(await ArrearsAsync());
        var count = Assert.Single(await _scene.Get<DuesSums>().Counts([Branch.Id], June, June.AddMonths(3)));
        Assert.Equal((2, 2, 2), (count.Members, count.Paid, count.Settled));
        Assert.Empty((await _scene.BalancesAsync()).Totals);
    }

    [Fact]
    public async Task Months_paid_before_Hub_do_not_hide_a_single_payer_in_a_sum()
    {
        Done(await PaidUntilAsync(6, [.. await MembersAsync(5)]));
        await _scene.CashAsync(await _scene.MemberAsync());

        var sum = (await _scene.Get<DuesOverviews>().Sum(Committee.Secretary, Committee.Id, June))!;

        Assert.Null(sum.Fen);
        Assert.Equal(1, (await _scene.Funds.Payers([Branch.Id], 2026)).Any);
    }

    [Fact]
    public async Task A_member_objects_to_paid_until_and_the_correction_opens_the_months_without_arrears()
    {
        var member = await _scene.MemberAsync();
        var objection = new RequestDues(NewId(), DuesRequestKind.Dispute, Receipt: DuesMonth.BeforeHub);
        Assert.Equal(CollectionRefusals.UntilNone, await _scene.Get<DuesRequests>().Request(member, objection));
        await _scene.OnAsync("2026-08-10");
        Done(await PaidUntilAsync(12, member));
        Assert.True((await _scene.MonthAsync(member, 12)).BeforeHub);

        Done(await DecideAsync(Branch.Secretary, await AskAsync(member, objection)));
        Assert.Equal(member.Member, Assert.Single((await _scene.WorklistAsync(Branch.Finance)).WrongPaidUntil).Member);
        Done(await PaidUntilAsync(6, member));

        Assert.Empty((await _scene.WorklistAsync(Branch.Finance)).WrongPaidUntil);
        Assert.Equal(
            [DuesState.Paid, DuesState.Due, DuesState.Due, DuesState.Ahead, DuesState.Ahead],
            (await _scene.Dues.Own(member)).Months.Select(static it => it.State)
        );
        Done(await PaidUntilAsync(null, member));
        Assert.Equal(150_00, Assert.Single((await SheetAsync()).People).Bill!.Fen);
    }

    [Fact]
    public async Task Paid_until_cannot_swallow_months_after_a_receipt_or_long_after_Hub_began()
    {
        var member = await _scene.MemberAsync();
        Assert.Equal(CollectionRefusals.UntilMonth.Rule, (await PaidUntilAsync(19, member))!.Rule);
        await _scene.CashAsync(member);

        Assert.Equal(CollectionRefusals.UntilReceipt.Rule, (await PaidUntilAsync(7, member))!.Rule);
        Done(await PaidUntilAsync(6, member));
        Assert.True(await _scene.MonthAsync(member) is { BeforeHub: null, Paid: 50_00 });
    }

    [Fact]
    public async Task The_officers_own_earlier_months_and_own_payment_are_confirmed_in_that_order()
    {
        var officer = await _scene.MemberAsync(roles: Role.Finance);
        await _scene.OnAsync("2026-08-10");

        Done(
            await _scene
                .Get<PaidUntilService>()
                .Enter(officer, Branch.Id, new(NewId(), [officer.Member], June.AddMonths(1)))
        );
        Assert.Equal(DuesState.Overdue, (await _scene.MonthAsync(officer)).State);
        var lines = LinesOf(await SheetAsync(officer));
        Done(await CollectAsync(new(NewId(), DuesPaymentMethod.Cash, lines), officer));

        var requests = (await _scene.WorklistAsync(Branch.Secretary)).Requests;
        var (until, cash) = (
            requests.Single(static it => it.Receipt is not null),
            requests.Single(static it => it.Receipt is null)
        );
        Assert.Equal(CollectionRefusals.UntilFirst, await DecideAsync(Branch.Secretary, cash.Id));
        Done(await DecideAsync(Branch.Secretary, until.Id));
        Done(await DecideAsync(Branch.Secretary, cash.Id));
        Assert.Equal([0, 0, 50_00], (await _scene.Dues.Own(officer)).Months[..3].Select(static it => it.Paid));
        Assert.Null(Assert.Single((await SheetAsync()).People).Bill);
    }

    [Fact]
    public async Task A_table_of_bases_says_until_when_each_has_paid()
    {
        var (first, second) = (await _scene.MemberAsync(null, name: "何静"), await _scene.MemberAsync(name: "罗健"));
        await _scene.OnAsync("2026-09-10");
        const string Head = "姓名,基数,起始月份,党费已交至\n何静,5000,2026-06,2026年8月\n";

        var wrong = await ImportAsync($"{Head}罗健,,,2031-01");
        Assert.True(wrong is { Imported: false, Problems: [{ Line: 3, Kind: "paid-until" }] });
        Assert.True(await ImportAsync($"{Head}罗健,,,7月") is { Imported: true, People: 2 });

        Assert.Equal(
            [(first.Member, June.AddMonths(2), 50_00), (second.Member, June.AddMonths(1), 100_00)],
            (await SheetAsync()).People.Select(static it => (it.Member, it.PaidUntil!.Value, it.Bill!.Fen))
        );

        async Task<BaseImport> ImportAsync(string text)
        {
            var bases = _scene.Get<BaseService>();
            using var file = TableFile.From(text);
            var (refusal, result) = await bases.Import(
                Branch.Finance,
                (await bases.People(Branch.Finance, Branch.Id))!,
                file,
                true
            );
            Done(refusal);
            return result!;
        }
    }

    [Fact]
    public async Task Paid_until_from_before_the_books_is_kept_for_the_handbook_and_can_be_disputed()
    {
        var (early, paying, unknown) = (
            await _scene.MemberAsync(),
            await _scene.MemberAsync(),
            await _scene.MemberAsync()
        );
        Done(await PaidUntilAsync(3, early));
        await _scene.CashAsync(paying);
        Assert.Equal([early.Member], (await ReadAsync(Branch.Secretary))!.Keys);
        await _scene.OnAsync("2026-08-10");

        var lines = (await ReadAsync(Branch.Secretary))!;

        Assert.Equal(
            (2, June.AddMonths(-3), June),
            (lines.Count, lines[early.Member].Month, lines[paying.Member].Month)
        );
        Assert.Null(await ReadAsync(Committee.Secretary));
        Assert.Equal(June.AddMonths(-3), (await _scene.Dues.Own(early)).PaidUntil);
        await AskAsync(early, new RequestDues(NewId(), DuesRequestKind.Dispute, Receipt: DuesMonth.BeforeHub));
        Done(await PaidUntilAsync(null, early));
        Assert.Equal([paying.Member], (await ReadAsync(Branch.Secretary))!.Keys);

        Task<Dictionary<string, PaidUntilLine>?> ReadAsync(Actor actor) =>
            _scene
                .Get<PaidUntilQueries>()
                .Find(actor, Branch.Id, [early.Member, paying.Member, unknown.Member], June.AddMonths(6));
    }

    /// <param name="month">Counted from January 2026.</param>
    private Task<Refusal?> PaidUntilAsync(int? month, params Actor[] members) =>
        _scene
            .Get<PaidUntilService>()
            .Enter(
                Branch.Finance,
                Branch.Id,
                new(
                    NewId(),
                    [.. members.Select(static it => it.Member)],
                    month is { } nth ? June.AddMonths(nth - 6) : null
                )
            );
}
