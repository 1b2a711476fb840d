namespace Modules.Dues;

/// <summary>
/// A wrong opening balance is put right by an entry over the difference, which a second officer signs. It is an adjustment
/// of the surplus, and counts to the opening balance of the first year that is still open.
/// </summary>
internal static class OpeningBalances
{
    public static bool IsCorrection(FundKind? kind, FundAccount? account) =>
        (kind, account) == (FundKind.Adjust, FundAccount.Surplus);

    /// <summary>As they stand after all corrections.</summary>
    public static NodeAmount[] GetAll(BooksState books) =>
        [
            .. books
                .Balances.Totals.Where(static it => it is { Phase: YearPhase.Opening, Account: FundAccount.Surplus })
                .GroupBy(
                    static it => (it.Holder, it.Source),
                    (key, same) =>
                        new NodeAmount(
                            key.Holder,
                            books.Map.NameOf(key.Holder),
                            key.Source,
                            -same.Sum(static it => it.Fen)
                        )
                ),
        ];

    /// <param name="right">What the opening balance should have been.</param>
    public static (Refusal?, FundEntry) Complete(BooksState books, FundEntry it, long? right)
    {
        var booked = Array.Find(GetAll(books), one => (one.Node, one.Source) == (it.Node, it.Source))?.Fen ?? 0;
        return (
            right is not (>= 0 and <= Money.Max) ? DuesRefusals.Amount
            : right == booked ? FundsRefusals.SameOpening
            : null,
            // Two that waited at once would both add their difference.
            it with
            {
                Fen = right - booked,
                Account = FundAccount.Surplus,
                Once = $"Opening/{it.Node}/{it.Source}",
            }
        );
    }

    public static Changes Post(BooksState books, FundEntry it) =>
        it.Amount < 0 && books.Balances.Get(it.Node, it.Source) + it.Amount < 0
            ? FundsRefusals.Short
            : new Voucher(it.Id, books.Id, books.OpenMonth, $"更正期初余额：{it.Memo}", YearPhase.Opening)
                .Move(it.Amount, FundAccount.Bank, FundAccount.Surplus, holder: it.Node, source: it.Source)
                .Post()
                .Must($"update fund_entry set once = null where id = {it.Id}")
                .Then(it.Amount < 0 ? books.Balances.StaysCovered(it.Node, it.Source) : new Changes());
}
