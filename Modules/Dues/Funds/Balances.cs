namespace Modules.Dues;

[method: ExplicitConstructor]
public sealed record LedgerTotal(
    string Holder,
    FundSource Source,
    FundAccount Account,
    string Node,
    int Year,
    YearPhase Phase,
    long Fen
);

public sealed record AccountSum(FundAccount Account, long Fen);

/// <summary>Which figures of a report, besides its closing balance, may differ from the ledger until the year is closed.</summary>
public sealed record RoughFigures(bool Opening, bool Income, bool Use, FundAccount[] Accounts);

/// <summary>A source's year: opening + income − use = closing, also where the figures are rough.</summary>
/// <param name="Rough">Absent where every figure equals the ledger.</param>
public sealed record SourceReport(
    FundSource Source,
    long Opening,
    long Income,
    long Use,
    long Closing,
    AccountSum[] Incomes,
    AccountSum[] Uses,
    RoughFigures? Rough
);

/// <summary>The balances of one set of books. Every screen, export and limit gets its figures here.</summary>
/// <param name="rough">The accounts of the committee's dues that are rounded or lack a payment.</param>
public sealed class Balances(
    string books,
    IReadOnlyList<LedgerTotal> totals,
    params (int Year, FundAccount Account)[] rough
)
{
    private readonly ILookup<(string Holder, FundSource Source), LedgerTotal> _funds = totals
        .Where(static it => IsFund(it.Account))
        .ToLookup(static it => (it.Holder, it.Source));

    public IReadOnlyList<LedgerTotal> Totals => totals;

    public static async Task<Balances> Read(HubDatabase database, string books) =>
        new(
            books,
            await database.Query<LedgerTotal>(
                $"select holder, source, account, node, year, phase, fen from ledger_total where books = {books}"
            )
        );

    /// <summary>
    /// The ledger without the payments that wait for their batch. One statement, so that a payment is in both parts or
    /// in neither.
    /// </summary>
    /// <param name="openYear">From this year on, dues and fees are rounded.</param>
    /// <param name="live">
    /// Nothing is rounded, and only a remittance from books with fewer than five payers is left out.
    /// </param>
    public static async Task<Balances> ReadReleased(HubDatabase database, string books, int openYear, bool live)
    {
        var parts = await database.Query<Part>(
            $"""
            select holder, source, account, node, year, phase, fen, cast(0 as bigint) as waiting from ledger_total
                where books = {books}
            union all select books, 'Dues', account, node, year, 'Running', cast(-sum(fen) as bigint), count(*)
                from dues_waiting
            where books = {books}{(live ? (Sql)$" and account = {FundAccount.FromBelow}" : (Sql)$"")}
            group by books, year, account, node
            """
        );
        var rounding = parts
            .Where(it =>
                !live
                && it.Holder == books
                && it.Year >= openYear
                && it
                    is {
                        Source: FundSource.Dues,
                        Phase: YearPhase.Running,
                        Account: FundAccount.Dues or FundAccount.Fees
                    }
            )
            .GroupBy(
                static it => (it.Year, it.Account),
                (key, same) =>
                    new LedgerTotal(
                        books,
                        FundSource.Dues,
                        key.Account,
                        books,
                        key.Year,
                        YearPhase.Running,
                        same.Sum(static it => it.Fen)
                    )
            )
            .Select(static it =>
                it with
                {
                    Fen =
                        Money.Round(
                            it.Fen,
                            it.Account == FundAccount.Dues ? DuesBatches.RoundTo : DuesBatches.RoundFeesTo
                        ) - it.Fen,
                }
            )
            .ToList();
        return new(
            books,
            [
                .. parts.Select(static it => new LedgerTotal(
                    it.Holder,
                    it.Source,
                    it.Account,
                    it.Node,
                    it.Year,
                    it.Phase,
                    it.Fen
                )),
                .. rounding,
            ],
            [
                .. parts
                    .Where(static it => it.Waiting > 0)
                    .Select(static it => (it.Year, it.Account))
                    .Union(rounding.Select(static it => (it.Year, it.Account))),
            ]
        );
    }

    /// <summary>Surplus, income and use make up a balance. What is held for others does not.</summary>
    public static bool IsFund(FundAccount account) => account >= FundAccount.Surplus;

    public static bool IsUse(FundAccount account) => account >= FundAccount.Training;

    /// <summary>What an organisation can spend from a source, now or at the end of a year.</summary>
    public long Get(string holder, FundSource source, int year = int.MaxValue) =>
        -_funds[(holder, source)].Where(it => it.Year <= year).Sum(static it => it.Fen);

    /// <summary>Whether <see cref="Get"/> may differ from the ledger.</summary>
    public bool IsRough(string holder, FundSource source, int year = int.MaxValue) =>
        (holder, source) == (books, FundSource.Dues) && Array.Exists(rough, it => it.Year <= year);

    /// <summary>Debits less credits.</summary>
    public long On(FundAccount account, string? node = null) =>
        totals.Where(it => it.Account == account && (node is null || it.Node == node)).Sum(static it => it.Fen);

    /// <summary>Dues received in a year, less refunds.</summary>
    public long DuesOf(int year, Func<string, bool>? branches = null) =>
        -totals
            .Where(it =>
                it is { Account: FundAccount.Dues, Phase: YearPhase.Running }
                && it.Year == year
                && branches?.Invoke(it.Node) != false
            )
            .Sum(static it => it.Fen);

    /// <summary>
    /// What the committee and its branches spent from a source in a year. Money passed between levels is not spent.
    /// </summary>
    public long Spent(FundSource source, int year) =>
        totals
            .Where(it =>
                (it.Source, it.Year, it.Phase) == (source, year, YearPhase.Running)
                && IsUse(it.Account)
                && it.Account < FundAccount.Remitted
            )
            .Sum(static it => it.Fen);

    public SourceReport Report(string holder, FundSource source, int year)
    {
        var own = _funds[(holder, source)].Where(it => it.Year == year).ToLookup(static it => it.Phase);
        var sums = own[YearPhase.Running]
            .GroupBy(
                static it => it.Account,
                static (account, same) =>
                    new AccountSum(account, same.Sum(static it => it.Fen) * (IsUse(account) ? 1 : -1))
            )
            .Where(static it => it.Fen != 0)
            .OrderBy(static it => it.Account)
            .ToLookup(static it => IsUse(it.Account));
        FundAccount[] accounts = [.. rough.Where(it => it.Year == year).Select(static it => it.Account).Order()];
        return new SourceReport(
            source,
            Get(holder, source, year - 1) - own[YearPhase.Opening].Sum(static it => it.Fen),
            sums[false].Sum(static it => it.Fen),
            sums[true].Sum(static it => it.Fen),
            Get(holder, source, year),
            [.. sums[false]],
            [.. sums[true]],
            IsRough(holder, source, year)
                ? new RoughFigures(
                    IsRough(holder, source, year - 1),
                    !accounts.All(IsUse),
                    accounts.Any(IsUse),
                    accounts
                )
                : null
        );
    }

    /// <summary>Follows a voucher: the commit fails if the balance is then below zero.</summary>
    public Changes StaysCovered(string holder, FundSource source) =>
        Guard(
            $"holder = {holder} and source = {source} and account in ({Enum.GetValues<FundAccount>().Where(IsFund).Select(static it => (Sql)$"{it}").Aggregate(static (a, b) => $"{a}, {b}")})",
            $"<= 0"
        );

    /// <summary>
    /// Precedes a voucher that empties an account: the commit fails if the account has changed since it was read.
    /// </summary>
    public Changes Unchanged(FundAccount account, string node) =>
        Guard($"account = {account} and node = {node}", $"= {On(account, node)}");

    private Changes Guard(Sql which, Sql holds) =>
        new Changes().Must(
            $"""
            update books set open_month = open_month where node = {books} and (select coalesce(sum(fen), 0)
                from ledger_total where books = {books} and {which}) {holds}
            """
        );

    [method: ExplicitConstructor]
    private sealed record Part(
        string Holder,
        FundSource Source,
        FundAccount Account,
        string Node,
        int Year,
        YearPhase Phase,
        long Fen,
        long Waiting
    );
}
