using System.Text.Json.Serialization;

namespace Modules.Dues;

/// <summary>A receipt. It never shows the base.</summary>
[method: ExplicitConstructor]
public sealed record DuesReceipt(
    string Id,
    [property: JsonIgnore] string Member,
    [property: JsonIgnore] string Books,
    string Node,
    int Year,
    long Number,
    string Name,
    string Branch,
    PayChannel Channel,
    long Fen,
    [property: JsonIgnore] string Bill,
    DateTimeOffset At,
    [property: JsonIgnore] string? EnteredBy,
    [property: JsonIgnore] DateTimeOffset? BankedAt,
    DateTimeOffset? VoidedAt
)
{
    /// <summary>The amount in 大写.</summary>
    public string Capitals => Money.Capitals(Fen);

    /// <summary>How a finance officer got money whose channel is cash. Absent: in cash.</summary>
    public DuesPaymentMethod? Way { get; init; }

    /// <summary>The day that the finance officer gave; <see cref="At"/> is when the receipt was issued.</summary>
    public DateOnly? ReceivedOn { get; init; }

    public DuesBill Covers => DuesBill.FromJson(Bill);

    /// <summary>It came after the other receipt, and settles a difference on that month.</summary>
    internal bool Corrects(DuesReceipt other, DateOnly month) =>
        (At, Number).CompareTo((other.At, other.Number)) > 0
        && Covers.Lines.Any(it => it.Month == month && it.PaidBefore is not null);

    /// <summary>Until when the member can object to a cash receipt.</summary>
    public DateTimeOffset? DisputeUntil =>
        Channel == PayChannel.Cash && VoidedAt is null ? HubCalendar.Usual.LastMoment(At, 30) : null;
}

/// <summary>How and when money reached a finance officer.</summary>
/// <param name="Line">Identifies the line of a statement.</param>
internal sealed record TakenMoney(DuesPaymentMethod? Way, DateOnly Day, string? Line = null, string? Collection = null);

/// <summary>
/// Books dues at the branch they belong to. If that is in other books than took the money, both record the debt.
/// </summary>
internal sealed class DuesVouchers(BooksMap map, string id, string books, DateOnly day, string memo)
{
    private readonly Dictionary<string, Voucher> _others = [];

    public Voucher Own { get; } = new(id, books, day, memo);

    public DuesVouchers Credit(string branch, long fen, FundAccount debit, string? debitNode)
    {
        if (map.Books(branch)?.Id is { } home && home != books)
        {
            Own.Move(fen, debit, FundAccount.HeldForBooks, debitNode, home);
            _others.TryAdd(home, new Voucher($"{id}/{home}", home, day, memo));
            _others[home].Move(fen, FundAccount.InTransit, FundAccount.Dues, books, branch);
        }
        else
        {
            Own.Move(fen, debit, FundAccount.Dues, debitNode, branch);
        }

        return this;
    }

    public Changes Post(DuesAccount payer) =>
        _others
            .Values.Prepend(Own)
            .Aggregate(new Changes(), (changes, it) => changes.Then(it.PostFor(payer.Payer.Id, payer.Now)));
}

/// <summary>Issues and voids receipts. The months, the receipt and the voucher always change in one commit.</summary>
public sealed class Receipts(
    HubDatabase database,
    DuesAccounts accounts,
    BooksDirectory directory,
    HubCalendar calendar
) : IFeature
{
    public Task<DuesReceipt?> Find(string? id) =>
        database.First<DuesReceipt>($"select * from dues_receipt where id = {id ?? ""}");

    /// <summary>Those of a collection that are not void, the latest first.</summary>
    internal Task<IReadOnlyList<DuesReceipt>> OfCollection(string? id) =>
        database.Query<DuesReceipt>(
            $"select * from dues_receipt where collection = {id ?? ""} and voided_at is null order by year desc, number desc"
        );

    internal async Task<Changes> Issue(
        DuesAccount account,
        string id,
        string books,
        string node,
        PayChannel channel,
        DuesBill bill,
        DateTimeOffset at,
        Actor? officer = null,
        TakenMoney? taken = null
    )
    {
        var booked = Book(
            account,
            id,
            books,
            node,
            channel,
            bill,
            at,
            taken ?? new(null, calendar.DateOf(at)),
            officer
        );
        return DuesAccounts
            .Save(account)
            .Then(booked)
            .Then(
                DuesAccounts.Notify(
                    [account.Payer.Id],
                    DuesNoticeKind.Receipt,
                    account.Now,
                    officer?.Name ?? "",
                    officer is null ? Urgency.Never : Urgency.Soon
                )
            )
            .Then(
                await directory.NotifyPaid(
                    account.Map,
                    bill.Lines.Select(it => account.Months[it.Month].Node).Append(node)
                )
            );
    }

    /// <summary>The receipt and its voucher. It pays the months in the account, which the caller saves.</summary>
    internal static Changes Book(
        DuesAccount account,
        string id,
        string books,
        string node,
        PayChannel channel,
        DuesBill bill,
        DateTimeOffset at,
        TakenMoney taken,
        Actor? officer
    )
    {
        var (member, day, way) = (account.Payer.Id, taken.Day, channel == PayChannel.Cash ? taken.Way : null);
        var vouchers = new DuesVouchers(account.Map, id, books, day, "收党费");
        var money =
            channel != PayChannel.Cash ? FundAccount.Clearing
            : way == DuesPaymentMethod.Transfer ? FundAccount.Bank
            : FundAccount.Cash;
        Apply(account, vouchers, id, node, bill, 1, money);
        DateTimeOffset? bankedAt = money == FundAccount.Bank ? at : null;
        DateOnly? receivedOn = way is null ? null : day;
        var changes = new Changes()
            .Must(
                $"""
                insert into dues_receipt (id, member, books, year, number, node, branch, name, channel, fen, bill, at,
                    entered_by, banked_at, way, received_on, collection, line)
                values ({id}, {member}, {books}, {day.Year}, coalesce((select max(number) from dues_receipt
                    where books = {books} and year = {day.Year}), 0) + 1,
                    {node}, {account.Map.NameOf(node)}, {account.Payer.Name}, {channel}, {bill.Total()},
                    {bill.ToJson()}, {at}, {officer?.Member}, {bankedAt}, {way}, {receivedOn}, {taken.Collection},
                    {taken.Line})
                """
            )
            .Then(vouchers.Post(account));
        return bill.Lines.Length == 0
            ? changes
            : changes
                .May($"delete from dues_link where member = {member}")
                .May(
                    $"update dues_request set state = 'Closed', decided_at = {account.Now} where member = {member} and kind = 'Case' and decided_at is null"
                );
    }

    /// <summary>
    /// Reopens the months, reverses the vouchers and sends the money back. A receipt keeps its number.
    /// </summary>
    /// <param name="id">Of a receipt, or of a collection.</param>
    internal async Task<Changes> Void(string? id, DateTimeOffset now)
    {
        IReadOnlyList<DuesReceipt> wrong = await Find(id) is { VoidedAt: null } one ? [one] : await OfCollection(id);
        string[] members = [.. wrong.Select(static it => it.Member).Distinct()];
        var loaded = await accounts.Load(members, now, default);
        if (wrong.Count == 0 || loaded.Count < members.Length)
        {
            return FundsRefusals.State;
        }

        var (map, byMember) = (loaded[0].Map, loaded.ToDictionary(static it => it.Payer.Id));
        var (changes, income, forCentre) = (new Changes(), new List<(string Node, long Fen)>(), 0L);
        List<DuesReceipt> standing =
        [
            .. await database.Query<DuesReceipt>(
                $"select * from dues_receipt where member in {members} and voided_at is null"
            ),
        ];
        foreach (var receipt in wrong)
        {
            var (account, bill) = (byMember[receipt.Member], receipt.Covers);
            standing.RemoveAll(it => it.Id == receipt.Id);
            var others = standing.FindAll(it => it.Member == receipt.Member);
            if (
                bill.Lines.Any(it =>
                    !account.Months.ContainsKey(it.Month) || others.Exists(other => other.Corrects(receipt, it.Month))
                )
            )
            {
                return wrong.Count == 1 ? DuesRefusals.VoidOrder : DuesRefusals.VoidOrder.About(receipt.Name);
            }

            var isGift = bill.Extra >= DuesBill.MinCentre;
            income.AddRange(bill.Lines.Select(it => (account.Months[it.Month].Node, it.Fen)));
            income.Add((receipt.Node, isGift ? 0 : bill.Extra));
            forCentre += isGift ? bill.Extra : 0;
            changes.Then(TakeBack(account, receipt));
            KeepPaid(account, bill, others);
        }

        foreach (var part in income.GroupBy(it => map.Books(it.Node)?.Id ?? wrong[0].Books))
        {
            var balances = await Balances.Read(database, part.Key);
            if (
                balances.Get(part.Key, FundSource.Dues) < part.Sum(static it => it.Fen)
                || (part.Key == wrong[0].Books && forCentre > 0 && -balances.On(FundAccount.HeldForCentre) < forCentre)
            )
            {
                return FundsRefusals.Short;
            }

            changes.Then(balances.StaysCovered(part.Key, FundSource.Dues));
        }

        return DuesAccounts
            .Save(loaded)
            .Then(changes)
            .Then(await directory.NotifyPaid(map, income.Select(static it => it.Node)))
            .Then(DuesAccounts.Notify(members, DuesNoticeKind.Void, now, urgency: Urgency.Soon));
    }

    /// <summary>Two records that were merged may each have paid a month. It then stays paid by the other receipt.</summary>
    private static void KeepPaid(DuesAccount account, DuesBill voided, List<DuesReceipt> others)
    {
        foreach (
            var month in voided.Lines.Select(it => account.Months[it.Month]).Where(static it => it.Receipt is null)
        )
        {
            account.Months[month.Month] = month with
            {
                Receipt = others.Find(other => other.Covers.Lines.Any(it => it.Month == month.Month))?.Id,
            };
        }
    }

    private static Changes TakeBack(DuesAccount account, DuesReceipt receipt)
    {
        var (id, online) = (receipt.Id, receipt.Channel < PayChannel.Cash);
        var vouchers = new DuesVouchers(account.Map, $"{id}/void", receipt.Books, account.Today, "作废收据，冲销党费");
        Apply(
            account,
            vouchers,
            null,
            receipt.Node,
            receipt.Covers,
            -1,
            online ? FundAccount.HeldForPayer
                : receipt.BankedAt is null ? FundAccount.Cash
                : FundAccount.Bank
        );
        return new Changes()
            .Must(
                $"update dues_receipt set voided_at = {account.Now} where id = {id} and voided_at is null and coalesce(banked_at, 0) = {receipt.BankedAt ?? DateTimeOffset.UnixEpoch}"
            )
            .Then(vouchers.Post(account))
            .Then(online ? Refunds.Queue($"V{id}", id, receipt.Fen, account.Now) : new Changes());
    }

    private static void Apply(
        DuesAccount account,
        DuesVouchers vouchers,
        string? receipt,
        string node,
        DuesBill bill,
        int sign,
        FundAccount money
    )
    {
        var keptAt = money == FundAccount.Cash ? node : null;
        foreach (var line in bill.Lines)
        {
            account.Settle(line, receipt, sign);
            vouchers.Credit(account.Months[line.Month].Node, sign * line.Fen, money, keptAt);
        }

        if (bill.Extra >= DuesBill.MinCentre)
        {
            vouchers.Own.Move(sign * bill.Extra, money, FundAccount.HeldForCentre, keptAt);
        }
        else
        {
            vouchers.Credit(node, sign * bill.Extra, money, keptAt);
        }
    }
}
