using Platform.Storage.Queries;

namespace Modules.Dues;

/// <summary>An organisation whose money the reader looks after.</summary>
/// <param name="Open">Its committee has opened its books.</param>
/// <param name="Merged">It was merged into another committee. Its books can still be read, matched and closed.</param>
public sealed record MoneyDesk(
    string Id,
    string Name,
    bool Committee,
    bool Open,
    bool Finance,
    bool Leads,
    bool Merged
);

/// <param name="Locked">The reader has no desks until another officer confirms them: see DuesLock.</param>
public sealed record MoneyDesksView(MoneyDesk[] Desks, bool Locked);

/// <summary>An organisation's balances.</summary>
/// <param name="OwnBooks">A committee below: its balances are in its own books.</param>
/// <param name="Dues">Absent where it is a sum over fewer than five payers.</param>
/// <param name="Rough">The dues may differ from the ledger until the year is closed: they are batched, or lack a remittance from fewer than five payers.</param>
/// <param name="Batched">The dues are rounded and lack the newest payments: see <see cref="DuesBatches"/>.</param>
public sealed record BalanceLine(
    string Node,
    string Name,
    bool OwnBooks,
    long? Dues,
    long State,
    long PreTax,
    long Company,
    bool Rough,
    bool Batched
);

/// <summary>An entry as one reader sees it.</summary>
/// <param name="Mine">It waits for the reader.</param>
/// <param name="Own">The reader made it.</param>
/// <param name="Late">In transit for more than 30 days.</param>
public sealed record FundEntryView(FundEntry Entry, string NodeName, string TargetName, bool Mine, bool Own, bool Late)
{
    /// <summary>The organisation at which the reader may reverse it.</summary>
    public string? ReverseAt { get; init; }

    /// <summary>The reason that was given for its reversal.</summary>
    public string? ReversedWhy { get; init; }
}

public sealed record Remittance(int Year, long Fen, DateOnly Due);

/// <summary>What only the finance officer of the books sees.</summary>
/// <param name="Obstacle">Why the open month cannot be closed yet.</param>
public sealed record BooksView(
    DateOnly OpenMonth,
    Refusal? Obstacle,
    AccountSum[] Accounts,
    NodeAmount[] Debts,
    Remittance? Remittance,
    IReadOnlyList<ClosedMonth> Closed
)
{
    /// <summary>The opening balances, with their corrections.</summary>
    public NodeAmount[] Opening { get; init; } = [];
}

/// <summary>An organisation's funds.</summary>
/// <param name="PreTaxLimit">1 % of this year's wages, once they are entered.</param>
public sealed record FundsView(
    MoneyDesk Desk,
    BalanceLine[] Balances,
    IReadOnlyList<Allocation> Allocations,
    NodeAmount[] Cash,
    long? PreTaxLimit,
    long PreTaxUsed,
    BooksView? Books
)
{
    /// <summary>There are books one level up, of which it can ask money.</summary>
    public bool HasAbove { get; init; }

    /// <summary>There is an organisation below it to give money to.</summary>
    public bool HasBelow { get; init; }
}

/// <summary>党费公开: one organisation's year, without names.</summary>
/// <param name="Committee">Members' dues are paid into a committee's balance, so a branch's report does not hold them.</param>
/// <param name="Withheld">Dues are left out, because fewer than five people paid them.</param>
/// <param name="Paid">Members with a payment and no month of the year overdue.</param>
/// <param name="Batched">The dues are rounded and lack the newest payments: see <see cref="DuesBatches"/>.</param>
public sealed record FundReport(
    string Node,
    string Name,
    bool Committee,
    SourceReport[] Sources,
    bool Withheld,
    int Members,
    int Paid,
    bool Batched
);

/// <summary>The report of an organisation, and of the committee that holds its dues. Members see closed years only.</summary>
/// <param name="Accounts">The changes to the chart of accounts at the end of the year, or today.</param>
public sealed record FundReportView(
    int[] Years,
    int Year,
    bool Closed,
    DateOnly PresentBy,
    DateTimeOffset? PresentedAt,
    bool MayPresent,
    FundReport[] Reports,
    AccountRule[] Accounts
);

[method: ExplicitConstructor]
internal sealed record PayerCount(int Members, int Paid, int Any);

/// <summary>
/// Reads funds. Vouchers and statement lines show single payments, so only the finance officer gets them.
/// </summary>
[PartOf(OptionalPart.Dues)]
public sealed class FundQueries(
    HubDatabase database,
    BooksDirectory directory,
    Closing closing,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    private const int TransitDays = 30;

    private DateOnly Today => calendar.DateOf(clock.Now());

    public async Task<MoneyDesksView> Desks(Actor actor)
    {
        var rights = await directory.RightsOf(actor);
        var operated = rights
            .Actor.Offices.Select(it => rights.Map.Find(it.Node))
            .OfType<BooksNode>()
            .Where(it => it.Parent is null && Rights.AuthorizeOperator(rights.Actor) is null);
        // Books without a finance officer of their own are kept from above.
        var kept = rights
            .Map.BooksKeptBy([.. rights.Desks.SelectMany(rights.ServedBelow)])
            .Select(it => rights.Map.Find(it)!);
        return new(
            [
                .. rights
                    .Desks.Union(operated)
                    .Union(kept)
                    .Select(it => DeskOf(rights, it))
                    .OrderByDescending(static it => it.Finance),
            ],
            rights.Locked
        );
    }

    public async Task<FundsView?> Read(Actor actor, string id)
    {
        var rights = await directory.RightsOf(actor);
        if (!rights.Oversees(id))
        {
            return null;
        }

        if (await MergedBooks(rights, id) is { } merged)
        {
            return new FundsView(DeskOf(rights, rights.Map.Find(id)!), [], [], [], null, 0, await Details(merged));
        }

        var (map, node) = (rights.Map, rights.Map.Branch(id)!);
        var named = await DuesBatches.NamedTo(database, rights, Today, clock.Now());
        var books = await BooksState.ReadFor(database, rights, named, id);
        var lines = new List<BalanceLine>();
        foreach (
            var it in map.Downwards(node)
                .Where(it => it == node || (it.Kind != NodeKind.Group && map.Committee(it.Parent) == map.Committee(id)))
        )
        {
            var ownBooks = it != node && it.Kind == NodeKind.Committee;
            var held = ownBooks ? await BooksState.ReadFor(database, rights, named, it.Id) : books;
            long[] fen = [.. Enum.GetValues<FundSource>().Select(source => held?.Balances.Get(it.Id, source) ?? 0)];
            var withheld = IsGuarded(rights, held, it.Id) && await HasFewPayers(held!, Today.Year);
            var rough = !withheld && held?.Balances.IsRough(it.Id, FundSource.Dues) == true;
            lines.Add(
                new BalanceLine(
                    it.Id,
                    it.Name,
                    ownBooks,
                    withheld ? null : fen[0],
                    fen[1],
                    fen[2],
                    fen[3],
                    rough,
                    rough && held!.Batched
                )
            );
        }

        var wages = await database.First<long?>(
            $"select fen from fund_entry where node = {books?.Id ?? ""} and kind = 'Wages' and state = 'Done' and year = {Today.Year} order by at desc limit 1"
        );
        return new FundsView(
            DeskOf(rights, node),
            [.. lines],
            await Allocations($"(a.node = {node.Id} or a.target = {node.Id})"),
            [.. books?.Cash().Where(it => rights.Serves(it.Node) && map.Upwards(it.Node).Contains(node)) ?? []],
            wages is null ? null : Money.Share(wages.Value, 1, 100),
            books?.Balances.Spent(FundSource.PreTax, Today.Year) ?? 0,
            books?.Id == node.Id && rights.Serves(id) ? await Details(books) : null
        )
        {
            HasAbove = map.Above(node.Id) is not null,
            HasBelow = lines.Count > 1,
        };
    }

    /// <summary>What waits comes first, then the newest.</summary>
    public async Task<MoneyPage<FundEntryView>?> Entries(Actor actor, string id, int page)
    {
        var rights = await directory.RightsOf(actor);
        if (!rights.Oversees(id))
        {
            return null;
        }

        var entries = await database.Query<FundEntry>(
            $"""
            select * from fund_entry where {Concerns(rights, id)}
            order by case when state in ('Pending', 'InTransit') then 0 else 1 end, at desc, id {MoneyPages.Limit(page)}
            """
        );
        string[] reversed = [.. entries.Where(static it => it.State == FundState.Reversed).Select(static it => it.Id)];
        var reasons = (
            await database.Query<(string, string)>(
                $"select subject, memo from fund_entry where subject in {reversed} and kind = 'Reverse' and state = 'Done'"
            )
        ).ToDictionary();
        return entries
            .Select(it => ViewOf(rights, it) with { ReversedWhy = reasons.GetValueOrDefault(it.Id) })
            .ToList()
            .ToPage(page);
    }

    public async Task<MoneyPage<VoucherLine>?> Vouchers(Actor actor, string id, DateOnly? month, int page) =>
        !await Keeps(actor, id)
            ? null
            : (
                await database.Query<VoucherLine>(
                    VoucherLine.Select(
                        $"v.books = {id} and v.month = {(month ?? Today).FirstOfMonth()} order by v.number desc, l.nth {MoneyPages.Limit(page)}"
                    )
                )
            ).ToPage(page);

    /// <summary>Null for anybody but the finance officer of the books.</summary>
    public async Task<IAsyncEnumerable<VoucherLine>?> VouchersOfYear(Actor actor, string id, int year) =>
        !await Keeps(actor, id)
            ? null
            : database.Stream<VoucherLine>(
                VoucherLine.Select($"v.books = {id} and v.month in {MonthsOf(year)} order by v.month, v.number, l.nth")
            );

    public async Task<MoneyPage<StatementLine>?> StatementLines(Actor actor, string id, int page) =>
        !await Keeps(actor, id)
            ? null
            : (
                await database.Query<StatementLine>(
                    $"select * from statement_line where books = {id} order by day desc, id {MoneyPages.Limit(page)}"
                )
            ).ToPage(page);

    public async Task<FundReportView?> Report(Actor actor, string id, int? requested)
    {
        var rights = await directory.RightsOf(actor);
        if (
            rights.Map.Branch(id) is not { } node
            || !(
                rights.Oversees(id)
                || (Rights.IsPartyMember(actor.Category) && rights.Map.Upwards(actor.Node).Contains(node))
            )
        )
        {
            return null;
        }

        var merged = await MergedBooks(rights, id);
        var books = merged
            ?? await BooksState.ReadFor(
                database,
                rights,
                await DuesBatches.NamedTo(database, rights, Today, clock.Now()),
                id
            );
        var closed = books?.ClosedYears ?? [];
        int[] years =
            books is not null && rights.Oversees(id)
                ? [.. Enumerable.Range(books.FirstMonth.Year, Math.Max(1, Today.Year - books.FirstMonth.Year + 1))]
                : closed;
        var year = years.Contains(requested ?? 0)
            ? requested!.Value
            : closed.LastOrDefault(years.LastOrDefault(Today.Year));
        var reports = new List<FundReport>();
        // A branch's secretary gets the committee's figures only once the year is closed, like any member.
        foreach (
            var holder in years.Length == 0
                ? []
                : new[] { merged?.Id ?? node.Id, books!.Id }
                    .Distinct()
                    .Where(it => closed.Contains(year) || rights.Oversees(it))
        )
        {
            var (withheld, count) = (
                IsGuarded(rights, books, holder) && await HasFewPayers(books!, year),
                await Payers(SameBooks(rights.Map, holder), year)
            );
            reports.Add(
                new FundReport(
                    holder,
                    rights.Map.NameOf(holder),
                    holder == books!.Id,
                    [
                        .. Enum.GetValues<FundSource>()
                            .Where(it => it != FundSource.Dues || !withheld)
                            .Select(it => books.Balances.Report(holder, it, year)),
                    ],
                    withheld,
                    count.Members,
                    count.Paid,
                    !withheld && books.Batched && books.Balances.IsRough(holder, FundSource.Dues, year)
                )
            );
        }

        var presented = await database.First<DateTimeOffset?>(
            $"select at from fund_entry where node = {node.Id} and kind = 'Present' and state = 'Done' and year = {year}"
        );
        return new FundReportView(
            years,
            year,
            closed.Contains(year),
            PresentBy(rights.Map, year),
            presented,
            presented is null && closed.Contains(year) && rights.Leads(id),
            [.. reports],
            rights.Map.PolicyOf(year < Today.Year ? new DateOnly(year, 12, 1) : Today).Accounts ?? []
        );
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (rights, items) = (await directory.RightsOf(officer), new List<WorkItem>());
        foreach (var node in rights.Desks.Where(_ => rights.Map.FirstMonth is not null))
        {
            var waiting = await database.Query<FundEntry>(
                $"select * from fund_entry where state in ('Pending', 'InTransit') and {Concerns(rights, node.Id)} limit {Paging.Max}",
                cancellation
            );
            items.AddRange(
                waiting
                    .Where(it => it.WaitsFor(rights))
                    .Select(it => new WorkItem(
                        WorkItemKind.Funds,
                        node.Id,
                        null,
                        it.At,
                        it.SentAt?.AddDays(TransitDays)
                    ))
            );
            var year = Today.Year - 1;
            if (
                rights.Leads(node.Id)
                && rights.Map.Books(node.Id) is { } books
                && await database.First<DateTimeOffset?>(
                    $"""
                    select at from books_month where books = {books.Id} and month = {new DateOnly(year, 12, 1)}
                        and not exists (select 1 from fund_entry where node = {node.Id} and kind = 'Present'
                            and year = {year})
                    """,
                    cancellation
                )
                    is { } closedAt
            )
            {
                items.Add(
                    new WorkItem(
                        WorkItemKind.FundReport,
                        node.Id,
                        null,
                        closedAt,
                        calendar.At(PresentBy(rights.Map, year), TimeOnly.MaxValue)
                    )
                );
            }
        }

        return items.Distinct();
    }

    internal Task<FundEntry?> Entry(string? id) =>
        database.First<FundEntry>($"select * from fund_entry where id = {id ?? ""}");

    internal Task<StatementLine?> OpenLine(BooksMap map, string keeper, string? id) =>
        database.First<StatementLine>(
            $"select * from statement_line where books in {map.BooksKeptBy([keeper])} and id = {id ?? ""} and state in ('OnlyHub', 'Differs')"
        );

    internal Task<IReadOnlyList<Allocation>> Allocations(Sql which) =>
        database.Query<Allocation>(
            $"""
            select a.id, a.target, n.name, a.memo, a.source, a.account, a.fen,
                (select cast(coalesce(sum(s.fen), 0) as bigint) from fund_entry s where s.subject = a.id
                    and s.kind = 'Spend' and s.state = 'Done') as spent
            from fund_entry a join node n on n.id = a.target where a.kind = 'Allocate' and a.state = 'Done' and {which}
                order by a.at desc
            """
        );

    internal async Task<PayerCount> Payers(string[] nodes, int year) =>
        (
            await database.First<PayerCount>(
                $"""
                select count(*) as members, count(case when receipts > 0 and overdue = 0 then 1 end) as paid,
                    count(case when booked > 0 then 1 end) as "any" from (
                    select count(receipt) as receipts, count(nullif(receipt, {DuesMonth.BeforeHub})) as booked,
                        count(case when {DuesSums.Overdue(Today)} then 1 end) as overdue
                    from dues_month where month in {MonthsOf(year)} and node in {nodes} group by member) m
                """
            )
        )!;

    /// <summary>
    /// Whether the last dues that the books received up to this year came from fewer than five people.
    /// </summary>
    internal async Task<bool> HasFewPayers(BooksState books, int year) =>
        books
            .Balances.Totals.Where(it => it is { Account: FundAccount.Dues, Fen: not 0 } && it.Year <= year)
            .Max(static it => (int?)it.Year)
            is { } last
        && (
            await database.Query<string>(
                $"select distinct member from dues_receipt where books = {books.Id} and year = {last} and voided_at is null limit {DuesBatches.MinPayers}"
            )
        ).Count < DuesBatches.MinPayers;

    private static DateOnly PresentBy(BooksMap map, int year) =>
        new DateOnly(year + 1, map.PolicyOf(new DateOnly(year + 1, 1, 1)).ReportMonth, 1).EndOfMonth();

    private static string[] MonthsOf(int year) => [.. Enumerable.Range(1, 12).Select(month => $"{year}-{month:D2}-01")];

    private static string[] SameBooks(BooksMap map, string id) =>
        [
            .. map.Downwards(map.Branch(id)!)
                .Select(static it => it.Id)
                .Where(it => map.Committee(it) == map.Committee(id)),
        ];

    private static Sql Concerns(FundRights rights, string id)
    {
        string[] nodes = [.. SameBooks(rights.Map, id).Union(rights.ServedBelow(rights.Map.Branch(id)!))];
        return $"(node in {nodes} or target in {nodes})";
    }

    /// <summary>Dues are paid into the committee's balance, never into a branch's.</summary>
    private static bool IsGuarded(FundRights rights, BooksState? books, string holder) =>
        holder == books?.Id && !rights.Serves(holder);

    private static MoneyDesk DeskOf(FundRights rights, BooksNode node) =>
        new(
            node.Id,
            node.Name,
            node.MayKeepBooks,
            rights.Map.Books(node.Id) is not null,
            rights.Serves(node.Id),
            rights.Leads(node.Id),
            node.DissolvedAt is not null
        );

    private FundEntryView ViewOf(FundRights rights, FundEntry it)
    {
        var seesAmount =
            !it.Guarded
            || rights.Serves(it.Node)
            || (rights.Serves(it.Target) && (it.Kind == FundKind.Settle || it.State == FundState.InTransit));
        var place = FundReversals.PlaceOf(it);
        return new FundEntryView(
            seesAmount ? it : it with { Fen = null },
            rights.Map.NameOf(it.Node),
            rights.Map.NameOf(it.Target),
            it.WaitsFor(rights),
            it.MadeBy == rights.Actor.Member,
            it.State == FundState.InTransit && it.SentAt < clock.Now().AddDays(-TransitDays)
        )
        {
            ReverseAt = (it.Kind == FundKind.Present ? rights.Leads(place) : rights.Serves(place)) ? place : null,
        };
    }

    private async Task<bool> Keeps(Actor actor, string id) =>
        await directory.RightsOf(actor) is var rights
        && rights.Serves(id)
        && rights.Map.Find(id)?.FirstMonth is not null;

    private async Task<BooksState?> MergedBooks(FundRights rights, string id) =>
        rights.Map.MergedBooks(id) is not null && rights.Serves(id)
            ? await BooksState.ReadOwn(database, rights.Map, id)
            : null;

    private async Task<BooksView> Details(BooksState books)
    {
        var year = Today.Year - 1;
        var remitted = await database.First<string>(
            $"select id from fund_entry where once = {BooksState.RemitKey(books.Id, year)}"
        );
        return new BooksView(
            books.OpenMonth,
            await closing.Obstacle(books, clock.Now()),
            [
                .. Enum.GetValues<FundAccount>()
                    .Where(static it => !Balances.IsFund(it))
                    .Select(it => new AccountSum(it, books.Balances.On(it) * (it > FundAccount.InTransit ? -1 : 1))),
            ],
            books.Debts(),
            remitted is null && await books.Remittance(database, year) is > 0 and var fen
                ? new Remittance(year, fen, new DateOnly(year + 1, 3, 31))
                : null,
            await database.Query<ClosedMonth>(
                $"select month, sha256, closed_by, at from books_month where books = {books.Id} order by month desc limit {Paging.Default}"
            )
        )
        {
            Opening = OpeningBalances.GetAll(books),
        };
    }
}
