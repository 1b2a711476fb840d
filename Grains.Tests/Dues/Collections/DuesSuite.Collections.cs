using Modules.Dues;
using Platform.Core;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>This part: the sheet of people by months, and taking many people's dues at once.</summary>
public abstract partial class DuesSuite
{
    [Fact]
    public async Task The_dues_of_120_people_are_one_command_with_a_receipt_each_and_sent_again_book_nothing()
    {
        var members = await MembersAsync(120);
        var requested = new CollectDues(
            NewId(),
            DuesPaymentMethod.Transfer,
            LinesOf(await SheetAsync()),
            June.AddDays(4)
        );

        Done(await CollectAsync(requested));
        Done(await CollectAsync(requested));

        var (sheet, balances) = (await SheetAsync(), await _scene.BalancesAsync());
        Assert.True(
            sheet.Collections is [{ Receipts: 120, Standing: 120, Fen: 6_000_00, Way: DuesPaymentMethod.Transfer }]
        );
        Assert.All(sheet.People, static it => Assert.True(it is { Bill: null, Months: [{ State: DuesState.Paid }] }));
        Assert.Equal((6_000_00, 0), (balances.On(FundAccount.Bank), balances.On(FundAccount.Cash)));
        var receipt = Assert.Single((await _scene.Dues.Own(members[77])).Receipts);
        Assert.Equal(
            (50_00, DuesPaymentMethod.Transfer, June.AddDays(4)),
            (receipt.Fen, receipt.Way, receipt.ReceivedOn)
        );
        Assert.NotNull(receipt.DisputeUntil);
    }

    [Fact]
    public async Task A_collection_with_one_wrong_line_books_nothing_and_names_the_cause()
    {
        await _scene.MemberAsync(name: "何静");
        var (raised, stranger) = (await _scene.MemberAsync(name: "罗健"), await _scene.MemberAsync(at: _scene.Root));
        var lines = LinesOf(await SheetAsync());
        await _scene.BaseAsync(raised, 6_000_00, June);

        var refusal = await CollectAsync(new(NewId(), DuesPaymentMethod.Cash, lines));

        Assert.Equal(("dues.line-changed", "罗健"), (refusal!.Rule, refusal.Zh[..2]));
        Assert.Equal(CollectionRefusals.Way, await CollectAsync(new(NewId(), null, lines)));
        Assert.Equal(
            CollectionRefusals.People,
            await CollectAsync(new(NewId(), DuesPaymentMethod.Cash, [lines[0], lines[0]]))
        );
        Assert.Equal(
            CollectionRefusals.Day,
            await CollectAsync(new(NewId(), DuesPaymentMethod.Cash, lines, June.AddDays(10)))
        );
        Assert.Equal(
            CommonRefusals.NotFound,
            await CollectAsync(new(NewId(), DuesPaymentMethod.Cash, [new(stranger.Member, June, 50_00)]))
        );
        Assert.Empty((await SheetAsync()).Collections);
        Assert.Equal(0, (await _scene.BalancesAsync()).On(FundAccount.Cash));
    }

    [Fact]
    public async Task Only_the_finance_officer_reads_the_sheet_and_each_look_is_audited_and_told_once_a_day()
    {
        var member = await _scene.MemberAsync(name: "张三");
        await _scene.MemberAsync(name: "安宁");
        await _scene.MemberAsync(name: "张三");
        Assert.Equal(
            CommonRefusals.NotFound,
            (await _scene.Get<DuesSheets>().Open(Branch.Secretary, Branch.Id, new())).Item1
        );

        var sheet = await SheetAsync();
        _scene.SetClock("2026-06-10 15:00");
        await SheetAsync();
        _scene.SetClock("2026-06-11");
        await SheetAsync();

        Assert.Equal(
            [("安宁", null), ("张三", 1), ("张三", 2)],
            sheet.People.Select(static it => (it.Name, it.Namesake?.Number))
        );
        Assert.Equal(2, (await _scene.Dues.Own(member)).Notices.Count(static it => it.Kind == DuesNoticeKind.Look));
        Assert.Equal(
            3,
            await hub.Database.First<int>(
                $"select count(*) from audit where actor = {Branch.Finance.Member} and action = {DuesActions.Sheet}"
            )
        );
    }

    [Fact]
    public async Task The_officers_own_line_waits_for_the_secretary_and_blocks_nobody()
    {
        var (officer, member) = (await _scene.MemberAsync(roles: Role.Finance), await _scene.MemberAsync());

        Done(await CollectAsync(new(NewId(), DuesPaymentMethod.Transfer, LinesOf(await SheetAsync(officer))), officer));

        Assert.Equal(DuesState.Paid, (await _scene.MonthAsync(member)).State);
        Assert.Equal(DuesState.Due, (await _scene.MonthAsync(officer)).State);
        Assert.True((await SheetAsync(officer)).People.Single(static it => it.Own).Waits);
        var request = Assert.Single((await _scene.WorklistAsync(Branch.Secretary)).Requests);
        Assert.Equal(CommonRefusals.NotFound, await DecideAsync(officer, request.Id));
        Done(await DecideAsync(Branch.Secretary, request.Id));
        Assert.Equal(DuesPaymentMethod.Transfer, Assert.Single((await _scene.Dues.Own(officer)).Receipts).Way);
        Assert.Equal(100_00, (await _scene.BalancesAsync()).On(FundAccount.Bank));
    }

    [Theory]
    [InlineData(DuesPaymentMethod.Cash, FundAccount.Cash)]
    [InlineData(DuesPaymentMethod.Transfer, FundAccount.Bank)]
    public async Task A_wrong_collection_is_reversed_by_counter_entries_once_a_second_officer_signs(
        DuesPaymentMethod way,
        FundAccount account
    )
    {
        var members = await MembersAsync(3);
        Done(await CollectAsync(new(NewId(), way, LinesOf(await SheetAsync()))));
        var single = (await _scene.MonthAsync(members[0])).Receipt;
        await _scene.EnterAsync(Branch, new(NewId(), FundKind.Void, Subject: single));
        var collection = Assert.Single((await SheetAsync()).Collections);

        var (refusal, entry) = await _scene.MakeAsync(
            Branch,
            new(NewId(), FundKind.Void, Memo: "勾错了", Subject: collection.Id)
        );
        Done(refusal);
        Assert.True((await SheetAsync()).Collections is [{ Standing: 2, Reversals: 1 }]);
        Assert.Equal(100_00, (await _scene.BalancesAsync()).On(account));
        Assert.Equal(FundsRefusals.Signer, await _scene.SignAsync(Branch.Finance, entry));
        Done(await _scene.SignAsync(Branch.Secretary, entry));

        var sheet = await SheetAsync();
        Assert.True(sheet.Collections is [{ Receipts: 3, Standing: 0, Fen: 0 }]);
        Assert.All(sheet.People, static it => Assert.Equal(50_00, it.Bill!.Fen));
        Assert.Equal(0, (await _scene.BalancesAsync()).On(account));
        Assert.Equal(6, await hub.Database.First<int>($"select count(*) from voucher where books = {Committee.Id}"));
    }

    [Fact]
    public async Task Reversing_a_deposit_leaves_a_transfer_in_the_bank()
    {
        await _scene.CashAsync(await _scene.MemberAsync());
        var member = await _scene.MemberAsync();
        Done(await CollectAsync(new(NewId(), DuesPaymentMethod.Transfer, LinesOf(await SheetAsync()))));
        var deposit = await _scene.EnterAsync(Branch, new(NewId(), FundKind.Deposit));

        await _scene.EnterAsync(Branch, new(NewId(), FundKind.Reverse, Subject: deposit));
        await _scene.EnterAsync(
            Branch,
            new(NewId(), FundKind.Void, Subject: (await _scene.MonthAsync(member)).Receipt)
        );

        var balances = await _scene.BalancesAsync();
        Assert.Equal((50_00, 0), (balances.On(FundAccount.Cash), balances.On(FundAccount.Bank)));
    }

    [Fact]
    public async Task A_reminder_leaves_the_inbox_once_it_is_paid()
    {
        var (paying, owing) = (await _scene.MemberAsync(), await _scene.MemberAsync());
        await _scene.OnAsync("2026-07-01");
        Assert.Equal((true, 1), await RemindedAsync(paying));

        _scene.SetClock("2026-07-02");
        Done(await CollectAsync(new(NewId(), DuesPaymentMethod.Cash, [new(paying.Member, June, 50_00)])));

        Assert.Equal((false, 0), await RemindedAsync(paying));
        Assert.Equal((true, 1), await RemindedAsync(owing));

        async Task<(bool, int)> RemindedAsync(Actor member) =>
            (
                (await _scene.Dues.Own(member)).Notices.Any(static it => it.Kind == DuesNoticeKind.Reminder),
                await hub.Database.First<int>(
                    $"""
                    select count(*) from inbox i join dues_notice n on n.member = i.member and n.at = i.at
                    where i.member = {member.Member} and n.kind = 'Reminder' and i.read_at is null
                    """
                )
            );
    }

    [Fact]
    public async Task Locked_accounts_are_confirmed_many_at_once_but_not_by_who_issued_a_code()
    {
        var members = await MembersAsync(3);
        foreach (var member in members)
        {
            await TakeOverAsync(member, member == members[2] ? Branch.Finance : Branch.Secretary);
        }

        var requests = _scene.Get<DuesRequests>();
        string[] mine = [.. (await _scene.WorklistAsync(Branch.Finance)).Requests.Select(static it => it.Id)];
        var barred = Assert.Single((await _scene.WorklistAsync(Branch.Secretary)).Requests).Id;

        Assert.Equal(CommonRefusals.NotFound, await requests.Confirm(Branch.Finance, new(NewId(), [.. mine, barred])));
        Assert.Equal([true, true, true], await LockedAsync());
        Done(await requests.Confirm(Branch.Finance, new(NewId(), mine)));
        Assert.Equal([false, false, true], await LockedAsync());
        var relief = await AskAsync(members[0], new(NewId(), DuesRequestKind.Quarterly));
        Assert.Equal(CommonRefusals.NotFound, await requests.Confirm(Branch.Secretary, new(NewId(), [relief])));

        async Task<IEnumerable<bool>> LockedAsync() =>
            (await Task.WhenAll(members.Select(_scene.Dues.Own))).Select(static it => it.Locked);
    }

    private static CollectedLine[] LinesOf(DuesSheet sheet) =>
        [
            .. sheet
                .People.Where(static it => it.Bill is not null)
                .Select(static it => new CollectedLine(it.Member, it.Bill!.UpTo, it.Bill.Fen)),
        ];

    private async Task<DuesSheet> SheetAsync(Actor? actor = null)
    {
        var (refusal, sheet) = await _scene.Get<DuesSheets>().Open(actor ?? Branch.Finance, Branch.Id, new());
        Done(refusal);
        return sheet!;
    }

    private Task<Refusal?> CollectAsync(CollectDues request, Actor? actor = null) =>
        _scene.Get<DuesCollections>().Collect(actor ?? Branch.Finance, Branch.Id, request);
}
