namespace Modules.Dues;

/// <summary>
/// Whose dues a finance officer takes on one sheet: those of an organisation and of all below it in the same books.
/// </summary>
internal sealed class SheetScope
{
    public const int MaxPeople = 1_000;

    private SheetScope(FundRights rights, BooksNode node, BooksNode books)
    {
        (Rights, Node, Books) = (rights, node, books);
        Nodes = [.. rights.ServedBelow(node).Where(it => rights.Map.Books(it) == books)];
    }

    public FundRights Rights { get; }
    public BooksNode Node { get; }
    public BooksNode Books { get; }
    public string[] Nodes { get; }

    public Actor Officer => Rights.Actor;

    public static (Refusal?, SheetScope?) Get(FundRights rights, string id) =>
        rights.Map.Find(id) is not { DissolvedAt: null } || !rights.Serves(id) ? (rights.Denied, null)
        : rights.Map.Books(id) is not { } books ? (FundsRefusals.NoBooks, null)
        : (null, new SheetScope(rights, rights.Map.Branch(id)!, books));

    /// <summary>Today's registered members, and others who owe dues here or were billed here in the sheet's twelve months.</summary>
    public Task<IReadOnlyList<string>> Members(HubDatabase database, DateOnly last) =>
        database.Query<string>(
            $"""
            select id from member where node in {Nodes} and relation = 'Registered'
                and category in ('Full', 'Probationary', 'Disciplined')
            union select member from dues_month where node in {Nodes} and receipt is null
            union select member from dues_month where month in {DuesSums.MonthsBefore(last.AddMonths(1), last.Month)}
                and node in {Nodes}
            """
        );

    public bool Has(string node) => Nodes.Contains(node);

    public bool IsOwn(DuesAccount account) => account.Payer.Id == Officer.Member;

    /// <summary>The branch that takes the member's money: their own, or one that they still owe.</summary>
    public string? Taker(DuesAccount account) =>
        Rights
            .Map.Branch(account.Payable().Select(static it => it.Node).Prepend(account.Payer.Node).FirstOrDefault(Has))
            ?.Id;

    /// <summary>
    /// What can be paid here, the shortest bill first. Months that the officer has entered as paid before Hub are
    /// left out of their own bill while that waits to be confirmed.
    /// </summary>
    public IEnumerable<BillChoice> Bills(DuesAccount account)
    {
        var claimed = account.OwnPending(DuesMonth.BeforeHub)?.Until;
        return from month in account.Payable()
            where !account.HasEnded && !(month.Month <= claimed)
            let lines = Array.FindAll(account.BillUpTo(month.Month).Lines, it => !(it.Month <= claimed))
            where Has(account.Payer.Node) || lines.All(it => Has(account.Months[it.Month].Node))
            select new BillChoice(month.Month, lines.Sum(static it => it.Fen), lines);
    }
}
