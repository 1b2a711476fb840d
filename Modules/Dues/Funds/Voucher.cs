namespace Modules.Dues;

/// <summary>党费, 财政支持, 税前列支, 企业自筹. The names are stored; never rename one.</summary>
public enum FundSource
{
    Dues,
    State,
    PreTax,
    Company,
}

/// <summary>The chart of accounts: where the money is, what is held for others, then surplus, income and use. The names are stored.</summary>
public enum FundAccount
{
    Cash,
    Bank,
    Clearing,
    InTransit,

    /// <summary>代收款 that goes back to the payer, or that nobody has explained yet.</summary>
    HeldForPayer,

    /// <summary>代收款 that belongs to other books.</summary>
    HeldForBooks,

    /// <summary>代收款: large voluntary payments.</summary>
    HeldForCentre,

    /// <summary>代收款: sent by another level and not confirmed yet.</summary>
    Unconfirmed,
    Surplus,
    Dues,
    FromAbove,
    FromBelow,
    Interest,
    Other,

    /// <summary>Free places, which exist once a policy names them.</summary>
    AddedIncome1,
    AddedIncome2,
    AddedIncome3,
    AddedIncome4,
    Training,
    Materials,
    Awards,
    Hardship,
    Repairs,
    Fees,
    Activities,
    Incentives,

    /// <summary>
    /// Free places, which exist once a policy names them. Art. 19 does not list them, so dues never pay for them.
    /// </summary>
    AddedUse1,
    AddedUse2,
    AddedUse3,
    AddedUse4,
    AddedUse5,
    AddedUse6,
    AddedUse7,
    AddedUse8,
    Remitted,
    Granted,
}

/// <summary>The part of a year to which a voucher counts. The names are stored.</summary>
public enum YearPhase
{
    Opening,
    Running,
    CarryOver,
}

/// <summary>A debit is positive, a credit negative.</summary>
/// <param name="Holder">Whose money it is. Dues are the committee's.</param>
/// <param name="Node">
/// Under whom it is recorded: the branch that paid dues in, or the books to which something is owed.
/// </param>
[method: ExplicitConstructor]
internal sealed record Posting(string Holder, string Node, FundSource Source, FundAccount Account, long Fen);

/// <summary>
/// The only way to write to the ledger. It balances for each source, posts once per id, and is never edited.
/// </summary>
internal sealed class Voucher(string id, string books, DateOnly day, string memo, YearPhase phase = YearPhase.Running)
{
    private readonly List<Posting> _lines = [];

    /// <summary>What is posted: one line for each account and organisation, debits first.</summary>
    private List<Posting> Lines =>
        [
            .. _lines
                .GroupBy(
                    static it => it with { Fen = 0 },
                    static (key, same) => key with { Fen = same.Sum(static it => it.Fen) }
                )
                .Where(static it => it.Fen != 0)
                .OrderBy(static it => it.Fen < 0),
        ];

    public Voucher Add(params IEnumerable<Posting> lines)
    {
        _lines.AddRange(lines);
        return this;
    }

    /// <summary>Moves an amount between two accounts; by default of the committee's dues.</summary>
    public Voucher Move(
        long fen,
        FundAccount debit,
        FundAccount credit,
        string? debitNode = null,
        string? creditNode = null,
        string? holder = null,
        FundSource source = FundSource.Dues
    )
    {
        holder ??= books;
        return Add(
            new Posting(holder, debitNode ?? holder, source, debit, fen),
            new Posting(holder, creditNode ?? holder, source, credit, -fen)
        );
    }

    /// <summary>
    /// Posts one member's money. Its income waits for a batch before others than the finance officer see it.
    /// </summary>
    public Changes PostFor(string member, DateTimeOffset now) =>
        Lines
            .Where(static it => Balances.IsFund(it.Account))
            .Aggregate(Post(), (changes, line) => changes.Then(DuesBatches.Hold(id, books, line, member, now)));

    /// <summary>
    /// The month and the number are chosen inside the commit, so neither closing nor another voucher can collide with
    /// it.
    /// </summary>
    public Changes Post()
    {
        var lines = Lines;
        if (lines.GroupBy(static it => it.Source).Any(static source => source.Sum(static it => it.Fen) != 0))
        {
            throw new InvalidOperationException($"Voucher {id} does not balance.");
        }

        var month = day.FirstOfMonth();
        Sql year = phase == YearPhase.Running ? (Sql)$"cast(substr(v.month, 1, 4) as bigint)" : (Sql)$"{day.Year}";
        return lines.Count == 0
            ? new Changes()
            : new Changes()
                .Must(
                    $"""
                    insert into voucher (id, books, month, number, day, memo)
                    select {id}, {books}, b.month, coalesce((select max(number) from voucher v where v.books = {books}
                        and v.month = b.month), 0) + 1, {day}, {memo}
                    from (select case when open_month > {month} then open_month else {month} end as month from books
                        where node = {books}) b
                    """
                )
                .Insert($"voucher_line (voucher, nth, holder, node, source, account, fen)", lines.Index(), it =>
                    $"{id}, {it.Index}, {it.Item.Holder}, {it.Item.Node}, {it.Item.Source}, {it.Item.Account}, {it.Item.Fen}"
                )
                .Must(
                    $"""
                    insert into ledger_total (books, holder, source, account, node, year, phase, fen)
                    select v.books, l.holder, l.source, l.account, l.node, {year}, {phase}, l.fen from voucher v
                        join voucher_line l on l.voucher = v.id where v.id = {id}
                    on conflict (books, holder, source, account, node, year,
                        phase) do update set fen = ledger_total.fen + excluded.fen
                    """
                );
    }
}
