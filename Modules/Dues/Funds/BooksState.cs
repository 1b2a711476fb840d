namespace Modules.Dues;

/// <summary>An amount under an organisation's name.</summary>
public sealed record NodeAmount(string Node, string Name, FundSource Source, long Fen);

/// <summary>One set of books as a command or a page reads it.</summary>
internal sealed record BooksState(
    BooksMap Map,
    string Id,
    DateOnly FirstMonth,
    DateOnly OpenMonth,
    long Version,
    Balances Balances,
    bool Batched
)
{
    public int[] ClosedYears => [.. Enumerable.Range(FirstMonth.Year, OpenMonth.Year - FirstMonth.Year)];

    /// <summary>The books that hold this organisation's balances; null if they are not open.</summary>
    public static async Task<BooksState?> Read(HubDatabase database, BooksMap map, string node) =>
        map.Books(node) is { } books ? await ReadOwn(database, map, books.Id) : null;

    /// <summary>
    /// For a page or an export. A reader who can name payers of these books gets their money in batches.
    /// </summary>
    /// <param name="named">See <see cref="DuesBatches.NamedTo"/>.</param>
    public static async Task<BooksState?> ReadFor(HubDatabase database, FundRights reader, string[] named, string node)
    {
        if (reader.Map.Books(node) is not { } books)
        {
            return null;
        }

        var batched = named.Any(it => reader.Map.Books(it) == books);
        return reader.Serves(books.Id)
            ? await ReadOwn(database, reader.Map, books.Id)
            : await With(
                database,
                reader.Map,
                books.Id,
                open => Balances.ReadReleased(database, books.Id, open.Year, live: !batched),
                batched
            );
    }

    public static Task<BooksState> ReadOwn(HubDatabase database, BooksMap map, string books) =>
        With(database, map, books, _ => Balances.Read(database, books), batched: false);

    private static async Task<BooksState> With(
        HubDatabase database,
        BooksMap map,
        string books,
        Func<DateOnly, Task<Balances>> balances,
        bool batched
    )
    {
        var row = (
            await database.First<Row>($"select first_month, open_month, version from books where node = {books}")
        )!;
        return new BooksState(
            map,
            books,
            row.FirstMonth,
            row.OpenMonth,
            row.Version,
            await balances(row.OpenMonth),
            batched
        );
    }

    /// <summary>
    /// Puts officers' changes in order: of two decided on the same state, the second is decided again.
    /// </summary>
    public Changes Claim() =>
        new Changes().Must($"update books set version = version + 1 where node = {Id} and version = {Version}");

    /// <summary>What goes up for a year. Returns to branches do not reduce it.</summary>
    public async Task<long> Remittance(HubDatabase database, int year) =>
        Money.Share(await DuesOf(database, year), Map.PolicyOf(new DateOnly(year + 1, 1, 1)).RemitPercent, 100);

    /// <summary>
    /// A year's dues, including those of committees that were merged into this one before they had remitted for it.
    /// </summary>
    private async Task<long> DuesOf(HubDatabase database, int year)
    {
        var fen = 0L;
        foreach (var id in Map.BooksKeptBy([Id]))
        {
            var remitted = await database.First<string>($"select id from fund_entry where once = {RemitKey(id, year)}");
            fen += id == Id || remitted is null ? (await Balances.Read(database, id)).DuesOf(year) : 0;
        }

        return fen;
    }

    /// <summary>What a branch paid in a year, into these books and those that were merged into them.</summary>
    public async Task<long> PaidInBy(HubDatabase database, string branch, int year) =>
        (await Task.WhenAll(Map.BooksKeptBy([Id]).Select(id => Balances.Read(database, id)))).Sum(it =>
            it.DuesOf(year, node => Map.Branch(node)?.Id == branch)
        );

    public static string RemitKey(string books, int year) => $"{FundKind.Remit}/{books}/{year}";

    /// <summary>Cash that is not banked yet, by branch.</summary>
    public NodeAmount[] Cash() => Amounts(1, FundAccount.Cash);

    /// <summary>
    /// What these books owe other books. A receipt voided after its money was settled turns the debt around.
    /// </summary>
    public NodeAmount[] Debts() =>
        [
            .. Amounts(-1, FundAccount.HeldForBooks)
                .Concat(Amounts(-1, FundAccount.InTransit))
                .GroupBy(
                    static it => it with { Fen = 0 },
                    static (key, same) => key with { Fen = same.Sum(static it => it.Fen) }
                ),
        ];

    public NodeAmount[] Amounts(int sign, FundAccount account) =>
        [.. Positions(account).Select(it => it with { Fen = sign * it.Fen }).Where(static it => it.Fen > 0)];

    /// <summary>Debits less credits on an account, by organisation and source.</summary>
    public IEnumerable<NodeAmount> Positions(FundAccount account) =>
        Balances
            .Totals.Where(it => it.Account == account)
            .GroupBy(
                static it => (it.Node, it.Source),
                (key, same) => new NodeAmount(key.Node, Map.NameOf(key.Node), key.Source, same.Sum(static it => it.Fen))
            )
            .Where(static it => it.Fen != 0);

    [method: ExplicitConstructor]
    private sealed record Row(DateOnly FirstMonth, DateOnly OpenMonth, long Version);
}
