namespace Modules.Dues;

/// <summary>How many members owe an organisation one month, have paid it, and are settled.</summary>
/// <param name="Settled">Paid, waived, relief pending, not priced or not yet due.</param>
[method: ExplicitConstructor]
public sealed record DuesCount(string Node, int Members, int Paid, int Settled);

/// <summary>A month of an organisation and everything below it. The counts are live.</summary>
/// <param name="Fen">Absent where it would be a sum over fewer than five payers.</param>
/// <param name="Rounded">To 100 yuan: the amount is batched, or the reader knows who has relief in this month.</param>
/// <param name="Batched">All or part of the amount is what was released in the month (<see cref="DuesBatches"/>), not what was paid for it.</param>
public sealed record DuesSum(
    string Node,
    string Name,
    int Depth,
    int Members,
    int Paid,
    int Settled,
    long? Fen,
    bool Rounded,
    bool Batched
);

/// <summary>Counts and sums of a month, without names.</summary>
public sealed class DuesSums(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>Of a row of <c>dues_month</c>. Any month that is not overdue is settled.</summary>
    internal static Sql Overdue(DateOnly today) => $"receipt is null and due < {today}";

    /// <summary>Each organisation's own members. One that is missing has no dues in Hub for the month.</summary>
    public Task<IReadOnlyList<DuesCount>> Counts(string[] nodes, DateOnly month, DateOnly today) =>
        database.Query<DuesCount>(
            $"""
            select node, count(*) as members, count(receipt) as paid,
                count(*) - count(case when {Overdue(today)} then 1 end) as settled
            from dues_month where month = {month} and node in {nodes} group by node
            """
        );

    internal static string[] MonthsBefore(DateOnly month, int count) =>
        month.Year == 1 ? [] : [.. Enumerable.Range(1, count).Select(it => $"{month.AddMonths(-it):O}")];

    /// <summary>
    /// In tree order. In books of which the reader can name a payer, each sum is made of whole batches; in all others
    /// it is live.
    /// </summary>
    internal async Task<List<DuesSum>> GetAll(FundRights rights, BooksNode top, DateOnly month, DateOnly today)
    {
        var map = rights.Map;
        var nodes = Below(top);
        var guarded = nodes.Where(it => !rights.Serves(it)).ToHashSet();
        // The whole books, because their balance and fees less the live sums of the other branches would leave the named payer's amount.
        var named = (await DuesBatches.NamedTo(database, rights, today, clock.Now()))
            .Where(it => map.Upwards(it).Contains(top) || rights.Oversees(map.Books(it)?.Id))
            .Select(map.Books)
            .OfType<BooksNode>()
            .ToList();
        var batched = guarded.Where(it => named.Contains(map.Books(it)!)).ToHashSet();
        var rough = guarded.Intersect(await RelievedBy(rights, month)).Union(batched).ToHashSet();
        var counts = (await Counts(nodes, month, today)).ToLookup(static it => it.Node);
        var amounts = (
            await database.Query<Amount>(
                $"""
                select node, count(nullif(receipt, {DuesMonth.BeforeHub})) as payers, cast(sum(paid) as bigint) as fen from dues_month
                where month = {month} and node in {nodes.Except(batched).ToArray()} group by node
                union all select node, {DuesBatches.MinPayers}, cast(sum(fen) as bigint) from dues_batch
                    where month = {month} and node in {batched.ToArray()} group by node
                """
            )
        ).ToLookup(static it => it.Node);
        var withheld = new HashSet<string>();
        Withhold(top);
        return Rows(top, 0);

        string[] Below(BooksNode node) => [.. map.Downwards(node).Select(static it => it.Id)];

        int Payers(BooksNode node) => Below(node).SelectMany(it => amounts[it]).Sum(static it => it.Payers);

        long Sum(IEnumerable<string> some) => some.SelectMany(it => amounts[it]).Sum(static it => it.Fen);

        void Withhold(BooksNode node)
        {
            foreach (var child in map.Children(node.Id))
            {
                Withhold(child);
            }

            if (Payers(node) < DuesBatches.MinPayers || ShowsFew(Below(node)))
            {
                withheld.Add(node.Id);
                return;
            }

            // The total less the sums shown is a sum too. If it must not be known, the smallest ones shown cover it.
            while (ShowsFew(Rest(node)) && Shown(node).MinBy(Payers) is { } smallest)
            {
                withheld.Add(smallest.Id);
            }
        }

        IEnumerable<string> Rest(BooksNode node) =>
            map.Children(node.Id).Where(it => withheld.Contains(it.Id)).SelectMany(Rest).Prepend(node.Id);

        IEnumerable<BooksNode> Shown(BooksNode node) =>
            map.Children(node.Id).SelectMany(it => withheld.Contains(it.Id) ? Shown(it) : [it]);

        bool ShowsFew(IEnumerable<string> some) =>
            some.Where(it => guarded.Contains(it) && !batched.Contains(it))
                .SelectMany(it => counts[it])
                .Sum(static it => it.Paid)
                is > 0
                    and < DuesBatches.MinPayers;

        List<DuesSum> Rows(BooksNode node, int depth)
        {
            var below = Below(node);
            var people = below.SelectMany(it => counts[it]).ToList();
            var paying = Array.FindAll(below, it => counts.Contains(it) || amounts.Contains(it));
            var (isRough, isBatched) = (paying.Any(rough.Contains), paying.Any(batched.Contains));
            // The rough part is rounded on its own first. Otherwise the moment at which the exact rest tips the total over would give it away.
            var fen =
                Sum(paying.Where(it => !rough.Contains(it)))
                + Money.Round(Sum(paying.Where(rough.Contains)), DuesBatches.RoundTo);
            return
            [
                new DuesSum(
                    node.Id,
                    node.Name,
                    depth,
                    people.Sum(static it => it.Members),
                    people.Sum(static it => it.Paid),
                    people.Sum(static it => it.Settled),
                    withheld.Contains(node.Id) && (isBatched || Payers(node) > 0) ? null
                        : isRough ? Money.Round(fen, DuesBatches.RoundTo)
                        : fen,
                    isRough,
                    isBatched
                ),
                .. map.Children(node.Id)
                    .Select(it => Rows(it, depth + 1))
                    .Where(static it => it[0].Members > 0)
                    .SelectMany(static rows => rows),
            ];
        }
    }

    /// <summary>
    /// The branches with a member whose relief for this month came to the reader, by name and as a fraction. Their exact sum would be
    /// short of any other month's by that fraction of the member's dues.
    /// </summary>
    private Task<IReadOnlyList<string>> RelievedBy(FundRights reader, DateOnly month) =>
        database.Query<string>(
            $"""
            select m.node from dues_request r cross join dues_month m
            where r.desk in {reader.Desks.Select(static it => it.Id).Where(reader.Leads).ToArray()}
                and r.kind = 'Relief' and r.state <> 'Refused'
                and r.since <= {month} and r.until >= {month} and m.member = r.member and m.month = {month}
            """
        );

    [method: ExplicitConstructor]
    private sealed record Amount(string Node, int Payers, long Fen);
}
