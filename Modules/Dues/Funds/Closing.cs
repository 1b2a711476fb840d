using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Modules.Dues;

public sealed record OpeningBalance(string? Node, FundSource? Source, long? Fen);

public sealed record OpenBooks(string? RequestId, DateOnly? FirstMonth, [Optional] OpeningBalance?[]? Balances);

/// <summary>Closing December also closes the year.</summary>
/// <param name="Cash">The cash on hand, as counted now.</param>
public sealed record CloseBooksMonth(string? RequestId, DateOnly? Month, long? Cash);

[method: ExplicitConstructor]
public sealed record ClosedMonth(DateOnly Month, string Sha256, string ClosedBy, DateTimeOffset At);

/// <summary>A closed month with its vouchers.</summary>
public sealed record ClosedBooks(
    string Name,
    ClosedMonth Closed,
    AccountRule[] Accounts,
    IAsyncEnumerable<VoucherLine> Lines
);

/// <summary>A line of a voucher. A debit is positive.</summary>
[method: ExplicitConstructor]
public sealed record VoucherLine(
    DateOnly Month,
    long Number,
    DateOnly Day,
    string Memo,
    string Holder,
    string Node,
    string Name,
    FundSource Source,
    FundAccount Account,
    long Fen
)
{
    internal static Sql Select(Sql which) =>
        $"""
            select v.month, v.number, v.day, v.memo, l.holder, l.node, n.name, l.source, l.account, l.fen
            from voucher v join voucher_line l on l.voucher = v.id join node n on n.id = l.node where {which}
            """;
}

/// <summary>Opens a committee's books and closes their months and years.</summary>
public sealed class Closing(
    CommandRunner commands,
    HubDatabase database,
    BooksDirectory directory,
    HubCalendar calendar
) : IFeature
{
    private const int MaxMonthsBack = 24;

    public Task<Refusal?> Open(Actor actor, string node, OpenBooks request) =>
        commands.Run(actor.Member, request.RequestId, $"books {node}", async now =>
        {
            var rights = await directory.RightsOf(actor);
            var (map, month, balances) = (rights.Map, calendar.DateOf(now).FirstOfMonth(), request.Balances ?? []);
            return !rights.Serves(node) ? rights.Denied
                : map.Find(node) is not { MayKeepBooks: true, DissolvedAt: null } committee ? FundsRefusals.Level
                : committee.FirstMonth is not null ? FundsRefusals.Twice
                : request.FirstMonth?.FirstOfMonth() is not { } first
                || first < month.AddMonths(-MaxMonthsBack)
                || first > month.AddYears(1)
                    ? FundsRefusals.FirstMonth
                : !balances.All(it =>
                    it is { Source: not null, Fen: >= 0 and <= Money.Max } && map.Committee(it.Node) == committee
                )
                    ? DuesRefusals.Amount
                : Opening(node, first, balances.Select(it => it! with { Node = map.Branch(it.Node)!.Id }), now)
                    .Must(Billing.Again(first < month ? first : month))
                    .Then(await directory.NotifyDesks(map, node))
                    .Audit(FundActions.Open, "");
        });

    public Task<Refusal?> Close(Actor actor, string node, CloseBooksMonth request) =>
        commands.Run(actor.Member, request.RequestId, $"close {node} {request.Month:O}", async now =>
        {
            var rights = await directory.RightsOf(actor);
            if (!rights.Serves(node) || rights.Map.Find(node)?.FirstMonth is null)
            {
                return rights.Denied;
            }

            var books = await BooksState.ReadOwn(database, rights.Map, node);
            return request is not { Month: { } day, Cash: { } cash } ? CommonRefusals.Invalid
                : day >= books.FirstMonth && day < books.OpenMonth ? new Changes()
                : day.FirstOfMonth() != books.OpenMonth ? FundsRefusals.Month
                : await Obstacle(books, now) is { } obstacle ? obstacle
                : cash != books.Balances.On(FundAccount.Cash) ? FundsRefusals.Cash
                : books
                    .Claim()
                    .Then(await Freeze(database, node, books.OpenMonth, actor.Name, now))
                    .Then(await directory.NotifyDesks(rights.Map, node))
                    .Audit(FundActions.Close, "", $"{day:yyyy-MM}");
        });

    /// <summary>The bytes whose hash a closed month has. For the finance officer only.</summary>
    public async Task<byte[]?> File(Actor actor, string node, DateOnly month) =>
        (await directory.RightsOf(actor)).Serves(node) && await HashOf(database, node, month) is not null
            ? (await Write(database, node, month)).Bytes
            : null;

    /// <summary>The same month for people to read.</summary>
    public async Task<ClosedBooks?> Read(Actor actor, string node, DateOnly month)
    {
        var rights = await directory.RightsOf(actor);
        return
            rights.Serves(node)
            && await database.First<ClosedMonth>(
                $"select month, sha256, closed_by, at from books_month where books = {node} and month = {month}"
            )
                is { } closed
            ? new ClosedBooks(
                rights.Map.NameOf(node),
                closed,
                rights.Map.PolicyOf(month).Accounts ?? [],
                LinesOf(database, node, month)
            )
            : null;
    }

    public static Changes Opening(
        string books,
        DateOnly first,
        IEnumerable<OpeningBalance> balances,
        DateTimeOffset now
    ) =>
        new Changes()
            .Must(
                $"insert into books (node, first_month, open_month, opened_at) values ({books}, {first}, {first}, {now})"
            )
            .Then(
                balances
                    .Aggregate(
                        new Voucher($"{books}/opening", books, first, "期初余额", YearPhase.Opening),
                        static (voucher, it) =>
                            voucher.Move(
                                it.Fen!.Value,
                                FundAccount.Bank,
                                FundAccount.Surplus,
                                holder: it.Node,
                                source: it.Source!.Value
                            )
                    )
                    .Post()
            );

    /// <summary>
    /// Hashes a month and moves on to the next. If a voucher slips in first, this commit fails; the payment never does.
    /// </summary>
    public static async Task<Changes> Freeze(
        HubDatabase database,
        string books,
        DateOnly month,
        string officer,
        DateTimeOffset now
    )
    {
        var (bytes, last) = await Write(database, books, month);
        var changes = new Changes()
            .Must(
                $"""
                update books set open_month = {month.AddMonths(1)}
                where node = {books} and open_month = {month} and not exists (select 1 from voucher
                    where books = {books} and month = {month} and number > {last})
                """
            )
            .Must(
                $"insert into books_month (books, month, sha256, closed_by, at) values ({books}, {month}, {Convert.ToHexStringLower(SHA256.HashData(bytes))}, {officer}, {now})"
            );
        return month.Month < 12
            ? changes
            : changes
                .Then(DuesBatches.ReleaseYear(books, month))
                .Then(
                    new Voucher(
                        $"{books}/{month.Year}",
                        books,
                        month.EndOfMonth(),
                        $"结转 {month.Year} 年收支",
                        YearPhase.CarryOver
                    )
                        .Add(
                            (await Balances.Read(database, books))
                                .Totals.Where(it => it.Year == month.Year && it.Account > FundAccount.Surplus)
                                .SelectMany(static it =>
                                    (Posting[])
                                        [
                                            new(it.Holder, it.Node, it.Source, it.Account, -it.Fen),
                                            new(it.Holder, it.Holder, it.Source, FundAccount.Surplus, it.Fen),
                                        ]
                                )
                        )
                        .Post()
                );
    }

    /// <summary>Why the first open month cannot be closed yet.</summary>
    internal async Task<Refusal?> Obstacle(BooksState books, DateTimeOffset now)
    {
        var next = books.OpenMonth.AddMonths(1);
        var end = calendar.At(next, TimeOnly.MinValue);
        return now < end ? FundsRefusals.Month
            : await database.First<string>(
                $"select id from dues_order where books = {books.Id} and state in ('Open', 'Unmatched') and at < {end} limit 1"
            )
                is not null
                ? FundsRefusals.Unclear
            : await database.First<string>(
                $"""
                select channel from statement_due where books = {books.Id} and day < {next}
                union all select channel from statement_line where books = {books.Id}
                    and state in ('OnlyHub', 'Differs') and day < {next} limit 1
                """
            )
                is not null
                ? FundsRefusals.Statements
            : await OwesOtherBooks(books) ? FundsRefusals.Unsettled
            : null;
    }

    /// <summary>
    /// Whether money held at the month's end has not been sent yet. Sending is enough: closing waits for nobody's
    /// confirmation.
    /// </summary>
    private async Task<bool> OwesOtherBooks(BooksState books)
    {
        var held = Array.FindAll(books.Amounts(-1, FundAccount.HeldForBooks), it =>
            books.Map.Books(it.Node) is not null
        );
        var later =
            held.Length == 0
                ? []
                : await database.Query<VoucherLine>(
                    VoucherLine.Select(
                        $"v.books = {books.Id} and v.month > {books.OpenMonth} and l.account = {FundAccount.HeldForBooks} and l.fen < 0"
                    )
                );
        return held.Any(debt =>
            debt.Fen > -later.Where(it => (it.Node, it.Source) == (debt.Node, debt.Source)).Sum(static it => it.Fen)
        );
    }

    private static IAsyncEnumerable<VoucherLine> LinesOf(HubDatabase database, string books, DateOnly month) =>
        database.Stream<VoucherLine>(
            VoucherLine.Select($"v.books = {books} and v.month = {month} order by v.number, l.nth")
        );

    private static Task<string?> HashOf(HubDatabase database, string books, DateOnly month) =>
        database.First<string>($"select sha256 from books_month where books = {books} and month = {month}");

    /// <summary>
    /// JSON lines, headed by the hash of the month before. They hold ids, not names, because names change.
    /// </summary>
    private static async Task<(byte[] Bytes, long LastNumber)> Write(HubDatabase database, string books, DateOnly month)
    {
        var text = new StringBuilder(
            $"[\"{books}\",\"{month:yyyy-MM}\",\"{await HashOf(database, books, month.AddMonths(-1))}\"]\n"
        );
        var last = 0L;
        await foreach (var it in LinesOf(database, books, month))
        {
            last = it.Number;
            text.Append(
                CultureInfo.InvariantCulture,
                $"[{it.Number},\"{it.Day:O}\",\"{JsonEncodedText.Encode(it.Memo)}\",\"{it.Holder}\",\"{it.Node}\",\"{it.Source}\",\"{it.Account}\",{it.Fen}]\n"
            );
        }

        return (Encoding.UTF8.GetBytes(text.ToString()), last);
    }
}
