using System.Text.Json;
using Platform.Storage.Queries;

namespace Modules.Dues;

public enum PayerFilter
{
    All,
    Unpaid,
    Paid,
    Unpriced,
    Arrears,
}

/// <summary>A name in a list. Lists never hold amounts.</summary>
/// <param name="Overdue">How many months are overdue.</param>
[method: ExplicitConstructor]
public sealed record PayerLine(string Member, [property: NameOf("Member")] string Name, string Branch, int Overdue)
{
    public NamesakeHint? Namesake { get; init; }
}

/// <summary>Fifty lines.</summary>
/// <param name="Next">The number of the next page, if there is one.</param>
public sealed record MoneyPage<T>(IReadOnlyList<T> Items, int? Next);

internal static class MoneyPages
{
    public static Sql Limit(int page) => $"limit {Paging.Default + 1} offset {Math.Max(0L, page) * Paging.Default}";

    public static MoneyPage<T> ToPage<T>(this IReadOnlyList<T> rows, int page) =>
        new([.. rows.Take(Paging.Default)], rows.Count > Paging.Default ? Math.Max(0, page) + 1 : null);
}

/// <summary>Money that arrived with another amount than was ordered, or without an order.</summary>
[method: ExplicitConstructor]
public sealed record UnmatchedPayment(
    string Id,
    string Books,
    PayChannel Channel,
    long Fen,
    long Paid,
    DateTimeOffset PaidAt
);

[method: ExplicitConstructor]
public sealed record UnbankedCash(string Node, string Name, DateTimeOffset Since);

/// <summary>A cash receipt that the secretary found to be wrong and that has not been voided yet.</summary>
[method: ExplicitConstructor]
public sealed record WrongReceipt(string Member, string Name, int Year, long Number, DateTimeOffset Since);

/// <summary>What waits for an officer. A secretary gets only the requests and the wrong receipts.</summary>
public sealed record DuesWorklist(
    IReadOnlyList<DuesRequest> Requests,
    IReadOnlyList<WrongReceipt> WrongReceipts,
    int MissingBases,
    IReadOnlyList<UnmatchedPayment> Unmatched,
    IReadOnlyList<StatementLine> Lines,
    IReadOnlyList<UnbankedCash> Cash,
    IReadOnlyList<DuesRefund> Refunds
)
{
    /// <summary>Upheld objections to "paid until", until the finance officer has corrected it.</summary>
    public IReadOnlyList<DuesRequest> WrongPaidUntil { get; init; } = [];
}

public sealed record DuesDeskView(DateOnly Month, DuesWorklist Worklist, IReadOnlyList<DuesSum> Sums)
{
    /// <summary>Relief, quarterly payment and stays abroad that the reader may end.</summary>
    public DuesRequest[] Granted { get; init; } = [];
}

/// <summary>What officers see of dues: the worklist, names without amounts, and sums without names.</summary>
[PartOf(OptionalPart.Dues)]
public sealed class DuesOverviews(
    HubDatabase database,
    BooksDirectory directory,
    DuesSums sums,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    public const string Place = "arrears";
    public const string Path = "/org/dues?tab=arrears";
    private const int CashDays = 7;

    private DateOnly Today => calendar.DateOf(clock.Now());

    /// <summary>A secretary reads it only at their own organisation; the sums include those below.</summary>
    public async Task<DuesDeskView?> Read(Actor actor, string id, DateOnly? month)
    {
        var rights = await directory.RightsOf(actor);
        if (Opens(rights, id) is not { } node)
        {
            return null;
        }

        var first = (month ?? Today).FirstOfMonth();
        return new DuesDeskView(first, await Worklist(rights, node), await sums.GetAll(rights, node, first, Today))
        {
            Granted = await DuesGrants.At(database, rights, node.Id, Today),
        };
    }

    /// <summary>The first of the sums that <see cref="Read"/> gives, for the same readers.</summary>
    public async Task<DuesSum?> Sum(Actor actor, string id, DateOnly month) =>
        await directory.RightsOf(actor) is { Map.FirstMonth: not null } rights && Opens(rights, id) is { } node
            ? (await sums.GetAll(rights, node, month, Today))[0]
            : null;

    private static BooksNode? Opens(FundRights rights, string id) =>
        rights.Map.Find(id) is { DissolvedAt: null } node
        && (
            rights.Leads(id)
            || rights.Serves(id)
            || (
                Rights.AuthorizeOperator(rights.Actor) is null
                && node.Parent is null
                && Rights.IsOfficerOf(rights.Actor, node.Path)
            )
        )
            ? node
            : null;

    /// <summary>A secretary sees only who is overdue in their own branch.</summary>
    public async Task<MoneyPage<PayerLine>?> Payers(
        Actor actor,
        string id,
        PayerFilter filter,
        DateOnly? month,
        string? name,
        int page
    )
    {
        var rights = await directory.RightsOf(actor);
        if (!rights.Serves(id) && !(rights.Leads(id) && filter == PayerFilter.Arrears))
        {
            return null;
        }

        var nodes = rights.Serves(id) ? rights.ServedBelow(rights.Map.Branch(id)!) : [id];
        var first = (month ?? Today).FirstOfMonth();
        var overdue = DuesSums.Overdue(Today);
        Sql which = filter switch
        {
            PayerFilter.Paid => (Sql)$"month = {first} and receipt is not null",
            PayerFilter.Unpaid => (Sql)$"month = {first} and receipt is null and fen > 0",
            PayerFilter.Unpriced => (Sql)$"receipt is null and due is null and fen is null",
            _ => overdue,
        };
        Sql everybody = $"""
            select id from member where node in {nodes} and relation in ('Registered', 'ActivityCard')
            union select member from membership where node in {nodes} and kind = {MembershipKind.Card} and until is null
            """;
        Sql some = $"select member from dues_month where node in {nodes} and {which}";
        var word = name?.Trim() ?? "";
        return (
            await database.Query<PayerLine>(
                $"""
                select m.id as member, m.name,
                    {BranchOfGroup.PlaceName($"n")} as branch, (select count(*) from dues_month where member = m.id
                    and node || '' in {nodes} and {overdue}) as overdue
                from member m join node n on n.id = m.node
                where m.id in ({(filter == PayerFilter.All ? everybody : some)})
                    and m.category in ('Full', 'Probationary', 'Disciplined')
                    and ({word} = '' or replace(m.name, {word}, '') <> m.name)
                order by n.name, m.name, m.id {MoneyPages.Limit(page)}
                """
            )
        ).ToPage(page);
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var (rights, items) = (await directory.RightsOf(officer), new List<WorkItem>());
        foreach (var node in rights.Desks)
        {
            if (rights.Map.FirstMonth is null)
            {
                var checks = (
                    await database.Query<DuesRequest>(IdentityLock.Checks(node.Id, node.Path, []), cancellation)
                ).Where(it => DuesRequests.MayDecide(rights, it));
                items.AddRange(checks.Select(it => MatterOf(node.Id, it)));
                continue;
            }

            var list = await Worklist(rights, node);
            DateTimeOffset[] since =
            [
                .. list.Unmatched.Select(static it => it.PaidAt),
                .. list.Cash.Select(static it => it.Since),
                .. list.Refunds.Select(static it => it.At),
                .. list.Lines.Select(it => calendar.At(it.Day, TimeOnly.MinValue)),
                .. list.WrongReceipts.Select(static it => it.Since),
                .. list.WrongPaidUntil.Select(static it => it.DecidedAt!.Value),
                .. Enumerable.Repeat(BasesMissingSince(rights.Map, node), Math.Min(1, list.MissingBases)),
            ];
            items.AddRange(list.Requests.Select(it => MatterOf(node.Id, it)));
            items.AddRange(await Unserved(rights, node));
            items.AddRange(since.Select(at => new WorkItem(WorkItemKind.Dues, node.Id, null, at, null)));
        }

        return items;
    }

    /// <summary>Nobody could enter a base before the books were opened.</summary>
    private DateTimeOffset BasesMissingSince(BooksMap map, BooksNode node)
    {
        var month = calendar.At(Today.FirstOfMonth(), TimeOnly.MinValue);
        return map.Books(node.Id)?.OpenedAt is { } opened && opened > month ? opened : month;
    }

    /// <summary>Only a finance officer confirms a base. Where there is none, it waits for an appointment.</summary>
    private async Task<IEnumerable<WorkItem>> Unserved(FundRights rights, BooksNode node)
    {
        if (node.FirstMonth is null || !rights.Leads(node.Id) || rights.HasFinance(node.Id))
        {
            return [];
        }

        string[] desks =
        [
            .. rights
                .Map.Downwards(node)
                .Select(static it => it.Id)
                .Where(it => rights.Map.Books(it) == node && !rights.HasFinance(it)),
        ];
        var waiting = await database.Query<string>(
            $"select id from dues_request where decided_at is null and desk in {desks} and kind = 'Base' limit 1"
        );
        // Without a time it comes last, and hides no request that the secretary can decide.
        return waiting.Select(_ => new WorkItem(WorkItemKind.Dues, node.Id, null, null, null)
        {
            Variant = "noFinance",
            To = $"/org/offices?node={node.Id}&appoint=finance",
        });
    }

    private static WorkItem MatterOf(string node, DuesRequest request) =>
        new(WorkItemKind.Dues, node, null, request.At, null)
        {
            Variant = JsonNamingPolicy.CamelCase.ConvertName($"{request.Kind}"),
            Name = new WorkItemName(request.Name ?? "", request.Member),
        };

    private async Task<DuesWorklist> Worklist(FundRights rights, BooksNode node)
    {
        var served = rights.Serves(node.Id) ? rights.ServedBelow(node) : [];
        var books = rights.Map.BooksKeptBy(served);
        string[] paying = [.. served.Append(node.Id).Where(it => rights.Map.Books(it) is not null)];
        var requests = (
            await database.Query<DuesRequest>(
                $"""
                select r.*, m.name from dues_request r join member m on m.id = r.member
                where r.decided_at is null and (r.desk = {node.Id} and r.kind not in ('Base', 'Identity')
                    or r.desk in {served} and r.kind = 'Base') order by r.at limit {Paging.Max}
                """
            )
        )
            .Concat(await database.Query<DuesRequest>(IdentityLock.Checks(node.Id, node.Path, paying)))
            .Where(it => DuesRequests.MayDecide(rights, it))
            // What a member writes about a base is shown only with a recorded look.
            .Select(static it => it.Kind == DuesRequestKind.Base ? it with { Note = "" } : it)
            .ToList();
        // It stays with the secretary too, because the finance officer who has to void it may be the one who got it wrong.
        var wrong = await database.Query<WrongReceipt>(
            $"""
            select c.member, c.name, c.year, c.number, min(r.decided_at) as since from dues_request r
                cross join dues_receipt c
            where r.kind = 'Dispute' and r.state = 'Granted' and c.id = r.receipt and c.voided_at is null
                and (r.desk = {(rights.Leads(node.Id) ? node.Id : "")} or c.node in {served})
            group by c.member, c.name, c.year, c.number order by since limit {Paging.Default}
            """
        );
        var wrongUntil = await database.Query<DuesRequest>(
            $"""
            select r.*, m.name from dues_request r cross join member m
            where r.kind = 'Dispute' and r.state = 'Granted' and r.receipt = {DuesMonth.BeforeHub} and m.id = r.member
                and (r.desk = {(rights.Leads(node.Id) ? node.Id : "")} or m.node in {served})
            order by r.at limit {Paging.Default}
            """
        );
        var list =
            served.Length == 0
                ? new DuesWorklist(requests, wrong, 0, [], [], [], [])
                : new DuesWorklist(
                    requests,
                    wrong,
                    await database.First<int>(
                        $"select count(distinct member) from dues_month where node in {served} and receipt is null and due is null and fen is null"
                    ),
                    await database.Query<UnmatchedPayment>(
                        $"""
                        select id, books, channel, fen, paid, paid_at from dues_order
                        where books in {books} and state in ('Open', 'Unmatched') and state <> 'Open'
                            order by paid_at limit {Paging.Default}
                        """
                    ),
                    await database.Query<StatementLine>(
                        $"select * from statement_line where books in {books} and state in ('OnlyHub', 'Differs') limit {Paging.Default}"
                    ),
                    await database.Query<UnbankedCash>(
                        $"""
                        select node, max(branch) as name, min(at) as since from dues_receipt
                        where node in {served} and channel = 'Cash' and banked_at is null and voided_at is null
                        group by node having min(at) <= {clock.Now().AddDays(-CashDays)}
                        """
                    ),
                    await database.Query<DuesRefund>(
                        $"""
                        select r.id, o.channel, r.fen, r.at, r.state, r.code, o.books from dues_refund r
                            cross join dues_order o
                        where o.id = r.payment and {Refunds.NeedsAttention(clock.Now())}
                            and o.books in {books} order by r.at limit {Paging.Default}
                        """
                    )
                );
        return list with { WrongPaidUntil = wrongUntil };
    }
}
