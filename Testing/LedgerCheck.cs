using Platform.Storage;

namespace Testing;

/// <summary>
/// What must hold for the money in any database, worked out from the rows without the hub's own sums.
/// </summary>
public static class LedgerCheck
{
    public static Task<IReadOnlyList<string>> FaultsAsync(HubDatabase database) =>
        database.Query<string>(
            $"""
            select 'unbalanced voucher ' || voucher from voucher_line group by voucher, source having sum(fen) <> 0
            union all select 'wrong total of ' || account from (
                select holder, source, account, fen from voucher_line union all select holder, source, account, -fen from ledger_total) t
                group by holder, source, account having sum(fen) <> 0
            union all select 'gap in the vouchers of ' || books from voucher group by books, month having max(number) <> count(*)
            union all select 'gap in the receipts of ' || books from dues_receipt group by books, year having max(number) <> count(*)
            union all select 'month without its receipt: ' || member from dues_month m
                where receipt <> 'before' and not exists (select 1 from dues_receipt r where r.id = m.receipt and r.voided_at is null)
            union all select 'money on a month that was paid before Hub: ' || member from dues_month where receipt = 'before' and paid <> 0
            union all select 'receipts differ from the dues booked' where
                (select coalesce(sum(fen), 0) from dues_receipt where voided_at is null)
                + (select coalesce(sum(fen), 0) from ledger_total where account in ('Dues', 'HeldForCentre') and phase = 'Running')
                <> (select coalesce(sum(fen), 0) from fund_entry where kind = 'Centre' and state <> 'Reversed')
            """
        );
}
