using static Modules.Dues.FundAccount;

namespace Modules.Dues;

/// <summary>The vouchers that each kind of entry comes to once it is signed.</summary>
internal sealed class FundPostings(
    HubDatabase database,
    FundQueries queries,
    Receipts receipts,
    Orders orders,
    Refunds refunds,
    FundReversals reversals,
    HubCalendar calendar
) : IFeature
{
    private const int MaxFeePercent = 1;

    internal async Task<Changes> Post(BooksState books, FundEntry it, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"update fund_entry set state = {(it.Target is null ? FundState.Done : FundState.InTransit)}, sent_at = {now} where id = {it.Id} and state = 'Pending'"
            )
            .Then(await Vouchers(books, it, now));

    /// <summary>The other side confirms. Only now can it spend the money.</summary>
    internal async Task<Changes> Arrive(FundEntry it, DateTimeOffset now)
    {
        // In the books that expect it, even if the branch has moved since.
        var books = (await database.First<string>($"select books from voucher where id = {it.Id + "/sent"}"))!;
        var voucher = new Voucher($"{it.Id}/arrived", books, calendar.DateOf(now), $"到账：{MemoOf(it)}").Move(
            it.Amount,
            Bank,
            InTransit,
            source: it.Source
        );
        if (it.Kind != FundKind.Settle)
        {
            voucher.Move(
                it.Amount,
                Unconfirmed,
                it.Kind == FundKind.Remit ? FromBelow : FromAbove,
                holder: it.Target,
                source: it.Source
            );
        }

        return new Changes()
            .Must($"update fund_entry set state = 'Done' where id = {it.Id} and state = 'InTransit'")
            .Then(it.Guarded ? voucher.PostFor(it.Node, now) : voucher.Post());
    }

    private static string MemoOf(FundEntry it) =>
        it.Kind switch
        {
            FundKind.Deposit => "现金存入银行",
            FundKind.Settle => "结清代收款",
            FundKind.Centre => "自愿多交党费上缴中央",
            FundKind.Return => $"返还 {it.Year} 年党费",
            FundKind.Remit => $"上缴 {it.Year} 年党费",
            FundKind.Reverse => $"冲销：{it.Memo}",
            FundKind.Keep => "待查款转收入",
            FundKind.Adjust => "对账差额",
            _ => it.Memo,
        };

    private async Task<Changes> Vouchers(BooksState books, FundEntry it, DateTimeOffset now)
    {
        var (balances, fen) = (books.Balances, it.Amount);
        switch (it.Kind)
        {
            case FundKind.Income:
                return Move(Bank, it.Account!.Value);
            case FundKind.Spend:
                return await PayOut(it.Account!.Value, it.Subject);
            case FundKind.Allocate
            or FundKind.Return
            or FundKind.Remit when it.Target is not null && books.Map.Books(it.Target) is null:
                return FundsRefusals.NoBooks;
            case FundKind.Allocate or FundKind.Return or FundKind.Remit:
                return (
                    it.Target is null
                        ? new Changes()
                        : Receiver()
                            .Move(
                                fen,
                                InTransit,
                                Unconfirmed,
                                books.Map.Books(it.Target)!.Id,
                                holder: it.Target,
                                source: it.Source
                            )
                            .Post()
                )
                    .May(
                        $"update fund_entry set state = 'Done' where id = {it.Subject ?? ""} and kind = 'Ask' and state = 'Pending' and node = {it.Target ?? ""}"
                    )
                    .Then(await PayOut(it.Kind == FundKind.Remit ? Remitted : Granted));
            case FundKind.Settle:
                var held = books
                    .Amounts(-1, HeldForBooks)
                    .FirstOrDefault(debt => (debt.Node, debt.Source) == (it.Target, it.Source))
                    ?.Fen
                    ?? 0;
                return Own()
                    .Move(held, HeldForBooks, Bank, it.Target, source: it.Source)
                    .Move(fen - held, InTransit, Bank, it.Target, source: it.Source)
                    .Post()
                    .Then(
                        Receiver()
                            .Move(held, InTransit, InTransit, creditNode: books.Id, source: it.Source)
                            .Move(fen - held, InTransit, HeldForBooks, creditNode: books.Id, source: it.Source)
                            .Post()
                    );
            case FundKind.Centre:
                return balances.Unchanged(HeldForCentre, it.Node).Then(Move(HeldForCentre, Bank));
            case FundKind.Deposit:
                return balances
                    .Unchanged(Cash, it.Node)
                    .Then(Move(Bank, Cash))
                    .May(
                        $"update dues_receipt set banked_at = {now} where node = {it.Node} and channel = 'Cash' and banked_at is null and voided_at is null"
                    );
            case FundKind.Reverse:
                var wrong = await queries.Entry(it.Subject);
                return FundReversals.Validate(wrong, it.Node) is { } refusal ? refusal
                    : wrong!.Kind is not (FundKind.Income or FundKind.Spend)
                        ? await reversals.Post(books, it, wrong, now)
                    : new Changes()
                        .Must($"update fund_entry set state = 'Reversed' where id = {wrong.Id} and state = 'Done'")
                        .Then(
                            wrong.Kind == FundKind.Spend
                                ? Move(Bank, it.Account!.Value)
                                : await PayOut(it.Account!.Value)
                        );
            case FundKind.Void:
                return await receipts.Void(it.Subject, now);
            case FundKind.Refund or FundKind.Keep:
                return await orders.Find(it.Subject) is not { State: OrderState.Unmatched } order
                    ? FundsRefusals.State
                    : new Changes()
                        .Must($"update dues_order set state = 'Resolved' where id = {order.Id} and state = 'Unmatched'")
                        .Push(order.Member, DuesAccounts.Place, order.Member)
                        .Then(
                            it.Kind == FundKind.Refund
                                ? Refunds.Queue($"R{order.Id}", order.Id, fen, now)
                                : new Voucher(it.Id, order.Books, calendar.DateOf(now), MemoOf(it))
                                    .Move(fen, HeldForPayer, Other)
                                    .PostFor(order.Member, now)
                        );
            case FundKind.Repay:
                return await refunds.Repay(it.Subject, it.Id, now);
            case FundKind.Adjust when it.Account == Surplus:
                return OpeningBalances.Post(books, it);
            case FundKind.Adjust:
                return
                    await queries.OpenLine(books.Map, books.Id, it.Subject) is not { } line
                    || line.Booked - line.Fen != fen
                    ? FundsRefusals.State
                    : new Changes()
                        .Must(
                            $"update statement_line set state = 'Resolved' where books = {line.Books} and id = {it.Subject} and state = {line.State}"
                        )
                        .Then(
                            it.Account == Fees && fen > 0 && line.Books == books.Id
                                ? await PayOut(Fees, from: Clearing)
                                : new Voucher(it.Id, line.Books, calendar.DateOf(now), MemoOf(it))
                                    .Move(fen, it.Account!.Value, Clearing)
                                    .Post()
                        );
            default:
                return new Changes();
        }

        Voucher Own() => new(it.Id, books.Id, calendar.DateOf(now), MemoOf(it));

        Voucher Receiver() =>
            new($"{it.Id}/sent", books.Map.Books(it.Target)!.Id, calendar.DateOf(now), $"在途：{MemoOf(it)}");

        Changes Move(FundAccount debit, FundAccount credit) =>
            Own().Move(fen, debit, credit, holder: it.Node, source: it.Source).Post();

        // What was allocated for a purpose pays for nothing else.
        async Task<Changes> PayOut(FundAccount use, string? allocation = null, FundAccount from = Bank)
        {
            var earmarked = (await queries.Allocations($"a.target = {it.Node} and a.source = {it.Source}")).ToList();
            // Providers take their fees a day later, and that must not push the balance below zero.
            var fees =
                (it.Node, it.Source, from) == (books.Id, FundSource.Dues, Bank)
                    ? Money.Share(Math.Max(0, balances.On(Clearing)), MaxFeePercent, 100)
                    : 0;
            var (balance, chosen) = (
                balances.Get(it.Node, it.Source) - fees,
                earmarked.Find(one => one.Id == allocation && one.Account == use)
            );
            return fen > balance || fen > chosen?.Left ? FundsRefusals.Short
                : chosen is null && (allocation is not null || fen > balance - earmarked.Sum(static one => one.Left))
                    ? FundsRefusals.Earmarked
                : Move(use, from).Then(balances.StaysCovered(it.Node, it.Source));
        }
    }
}
