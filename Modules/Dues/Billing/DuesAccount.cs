using System.Text.Json;

namespace Modules.Dues;

public enum DuesState
{
    /// <summary>待核定.</summary>
    Unpriced,
    Due,
    Overdue,

    /// <summary>So late that paying it needs the secretary's consent.</summary>
    NeedsConsent,
    Paid,
    Waived,
    ReliefPending,

    /// <summary>The member is abroad.</summary>
    Resting,

    /// <summary>It has not begun, and can be paid ahead.</summary>
    Ahead,
}

/// <summary>A member's month. Once it has a receipt it stays paid, whatever a correction does to its price.</summary>
[method: ExplicitConstructor]
internal sealed record DuesMonth(
    string Member,
    DateOnly Month,
    string Node,
    long? Fen = null,
    int Policy = 0,
    DateOnly? FirstDue = null,
    DateOnly? Due = null,
    long Paid = 0,
    string? Receipt = null
)
{
    /// <summary>The branch that it was owed to, if that has ended since. <see cref="Node"/> is then its successor.</summary>
    public string? FirstNode { get; init; }

    /// <summary>Stands in place of the receipt of a month that was paid before Hub. Nothing is paid on it. It is stored.</summary>
    public const string BeforeHub = "before";

    public bool IsBeforeHub => Receipt == BeforeHub;

    public bool HasReceipt => Receipt is not (null or BeforeHub);
}

/// <summary>A month on a bill or a receipt.</summary>
/// <param name="PaidBefore">Set where the line is the difference on a month that was already paid.</param>
public sealed record BillLine(DateOnly Month, long Fen, long? PaidBefore);

/// <summary>What one payment is for.</summary>
/// <param name="Extra">自愿多交.</param>
/// <param name="Note">About the giver of a large extra payment.</param>
public sealed record DuesBill(BillLine[] Lines, long Extra = 0, string Note = "")
{
    /// <summary>From this amount on, an extra payment is held for the centre (Art. 11).</summary>
    public const long MinCentre = 100_000;

    public long Total() => Lines.Sum(static it => it.Fen) + Extra;

    public string ToJson() => JsonSerializer.Serialize(this);

    public static DuesBill FromJson(string json) => JsonSerializer.Deserialize<DuesBill>(json)!;
}

[method: ExplicitConstructor]
internal sealed record Payer(
    string Id,
    string Name,
    string Node,
    Category Category,
    Relation Relation,
    DateOnly? JoinedOn,
    DateTimeOffset CreatedAt,
    long Version,
    DateOnly? Billed,
    int Step,
    DateOnly? StepMonth
)
{
    public DateOnly? ArrivedOn { get; init; }

    public DateOnly? PaidBefore { get; init; }
}

/// <summary>What a member was until a change.</summary>
[method: ExplicitConstructor]
internal sealed record PastStanding(
    string Member,
    DateTimeOffset Until,
    string Node,
    Category Category,
    Relation Relation
);

/// <summary>The day of the branch's meeting, and the moment of the approval.</summary>
[method: ExplicitConstructor]
internal sealed record AdmissionDates(string Member, DateOnly Day, DateTimeOffset At);

/// <summary>
/// One member's dues, in memory. <see cref="Reprice"/> derives the months from standing, bases and requests, so a reader sees
/// a new month before it is stored. <see cref="DuesAccounts.Save"/> writes the difference.
/// </summary>
internal sealed class DuesAccount(Payer payer, BooksMap map, HubCalendar calendar, DateTimeOffset now)
{
    /// <summary>With the current month, a quarter.</summary>
    private const int MonthsAhead = 2;
    private const int LateMonths = 6;

    /// <summary>What an officer has entered as paid before Hub and is not stored yet.</summary>
    private (bool IsEntered, DateOnly? Month) _paidUntil;

    public Payer Payer => payer;
    public BooksMap Map => map;
    public DateTimeOffset Now => now;
    public DateOnly Today { get; } = calendar.DateOf(now);
    public DateOnly ThisMonth => Today.FirstOfMonth();

    /// <summary>Paid months before this one were not loaded.</summary>
    public DateOnly LoadedFrom { get; init; }
    public required Dictionary<DateOnly, DuesMonth> Stored { get; init; }
    public required List<DuesBase> Bases { get; init; }
    public required List<DuesRequest> Requests { get; init; }
    public required IEnumerable<PastStanding> Past { get; init; }
    public AdmissionDates? Admission { get; init; }

    public SortedDictionary<DateOnly, DuesMonth> Months { get; } = [];
    public (int Step, DateOnly? Month) Reminder { get; set; } = (payer.Step, payer.StepMonth);

    /// <summary>Money paid ahead for months that now belong to another branch.</summary>
    public List<(string From, DuesMonth Month)> Moved { get; } = [];

    public bool HasEnded => !Rights.IsPartyMember(payer.Category) || map.Branch(payer.Node) is null;

    public IEnumerable<DuesMonth> Overdue => Months.Values.Where(it => it.Receipt is null && it.Due < Today);

    /// <summary>A reminder stands while a month that was overdue at its time is still open.</summary>
    public bool Stands(DuesNotice notice) =>
        notice.Kind != DuesNoticeKind.Reminder || Overdue.Any(it => it.Due < calendar.DateOf(notice.At));

    /// <summary>The branch that takes the member's money: their own, or the last one that keeps books.</summary>
    public BooksNode? Home =>
        HasEnded
            ? null
            : map.Branch(
                Months
                    .Values.Reverse()
                    .Select(static it => it.Node)
                    .Prepend(payer.Node)
                    .FirstOrDefault(it => map.Books(it) is not null)
            );

    public DuesPrice? PriceOf(DateOnly month) => Pricing.Find(month, Bases, map.PolicyOf, map.Rates);

    /// <summary>
    /// A later stay abroad replaces an earlier one from its first month, so a member can come back early.
    /// </summary>
    public DuesRequest? Granted(DuesRequestKind kind, DateOnly month) =>
        Requests.FindLast(it =>
            it.State == DuesRequestState.Granted
            && (kind == DuesRequestKind.Abroad ? it.Kind == kind && it.Since <= month : it.Covers(kind, month))
        )
            is { } last
        && last.Covers(kind, month)
            ? last
            : null;

    public DuesState StateOf(DuesMonth it) =>
        it.Receipt is not null ? DuesState.Paid
        : it.Fen == 0 ? DuesState.Waived
        : Rests(it.Month) ? DuesState.Resting
        : it.Fen is null ? DuesState.Unpriced
        : it.Month > ThisMonth ? DuesState.Ahead
        : AwaitsRelief(it.Month) ? DuesState.ReliefPending
        : !(it.Due < Today) ? DuesState.Due
        : Today > it.Month.EndOfMonth(LateMonths) && Granted(DuesRequestKind.Late, it.Month) is null
            ? DuesState.NeedsConsent
        : DuesState.Overdue;

    public IEnumerable<DuesMonth> Payable() =>
        Months.Values.Where(it =>
            StateOf(it) is DuesState.Due or DuesState.Overdue or DuesState.ReliefPending or DuesState.Ahead
        );

    /// <summary>
    /// The open months up to this one, oldest first, with the differences on paid months. A credit larger than the bill
    /// waits for the next.
    /// </summary>
    public DuesBill BillUpTo(DateOnly? last)
    {
        var lines = Payable()
            .Where(it => it.Month <= last)
            .Select(static it => new BillLine(it.Month, it.Fen!.Value - it.Paid, null))
            .ToList();
        foreach (
            var month in Months
                .Values.Where(it => lines.Count > 0 && it is { HasReceipt: true, Fen: not null })
                .OrderBy(static it => it.Fen < it.Paid)
        )
        {
            if (Math.Max(month.Fen!.Value - month.Paid, -lines.Sum(static it => it.Fen)) is not 0 and var difference)
            {
                lines.Add(new BillLine(month.Month, difference, month.Paid));
            }
        }

        return new DuesBill([.. lines]);
    }

    /// <summary>The part of an ordered bill that is still owed when its money arrives; null if none is.</summary>
    public DuesBill? StillOwed(DuesBill ordered)
    {
        var owed = ordered with
        {
            Lines =
            [
                .. ordered.Lines.Where(line =>
                    Months.GetValueOrDefault(line.Month) is { } month
                    && (
                        line.PaidBefore is null
                            ? month is { Receipt: null, Fen: not 0 }
                            : month.Receipt is not null && month.Paid == line.PaidBefore
                    )
                ),
            ],
        };
        return
            (ordered.Lines.Length > 0 && owed.Lines.All(static it => it.PaidBefore is not null))
            || owed.Total() <= 0
            || owed.Total() > ordered.Total()
            ? null
            : owed;
    }

    public DuesAccount Reprice()
    {
        Months.Clear();
        Moved.Clear();
        foreach (var stored in Stored.Values)
        {
            // A month that had not begun when it was stored follows the member.
            var owner = stored.Month > payer.Billed ? OwnerOf(stored.Month) : null;
            if (stored.Receipt is not null || !(HasEnded || (stored.Month > payer.Billed && owner is null)))
            {
                var month = Months[stored.Month] = Priced(stored with { Node = owner ?? stored.Node });
                if (month.Node != stored.Node && month.Paid != 0)
                {
                    Moved.Add((stored.Node, month));
                }
            }
        }

        var first = map.FirstMonth > LoadedFrom ? map.FirstMonth.Value : LoadedFrom;
        for (
            var month = first;
            map.FirstMonth is not null && !HasEnded && month <= ThisMonth.AddMonths(MonthsAhead);
            month = month.AddMonths(1)
        )
        {
            // A branch that moves into older books does not come to owe their earlier months.
            var isNew = !(month <= payer.Billed) || IsBeforeApproval(month) || payer.Relation == Relation.ActivityCard;
            if (isNew && !Stored.ContainsKey(month) && OwnerOf(month) is { } owner)
            {
                Months[month] = Priced(new DuesMonth(payer.Id, month, owner));
            }
        }

        if (_paidUntil.IsEntered)
        {
            SettleUntil(_paidUntil.Month);
        }

        return this;
    }

    /// <summary>The last month that was paid before Hub.</summary>
    public DateOnly? PaidUntil => Months.Values.LastOrDefault(static it => it.IsBeforeHub)?.Month ?? PaidBefore;

    /// <summary>"Paid until", where it lies before all months in Hub and so settles none.</summary>
    public DateOnly? PaidBefore { get; private set; } = payer.PaidBefore;

    /// <summary>The months up to this one that are open in the member's present books, also those far ahead.</summary>
    public IEnumerable<DateOnly> WouldSettle(DateOnly last)
    {
        foreach (var it in Months.Values.Where(it => it.Month <= last && it is { Receipt: null, Fen: not 0 }))
        {
            if (map.Books(it.Node) == map.Books(payer.Node))
            {
                yield return it.Month;
            }
        }

        for (var month = ThisMonth.AddMonths(MonthsAhead + 1); month <= last; month = month.AddMonths(1))
        {
            if (!Months.ContainsKey(month) && OwnerOf(month) is not null)
            {
                yield return month;
            }
        }
    }

    /// <summary>False where it changes nothing.</summary>
    public bool EnterPaidUntil(DateOnly? month)
    {
        var changes = (month is { } last && WouldSettle(last).Any()) || (PaidUntil is { } until && !(until <= month));
        _paidUntil = (true, month);
        Reprice();
        PaidBefore = Months.Keys.Any(it => it <= month) ? null : month;
        return changes || PaidBefore != payer.PaidBefore;
    }

    /// <summary>Pays a line of a bill, or with the sign -1 and no receipt takes it back.</summary>
    public void Settle(BillLine line, string? receipt, int sign)
    {
        var month = Months[line.Month];
        Months[line.Month] = month with
        {
            Paid = month.Paid + (sign * line.Fen),
            Receipt = line.PaidBefore is null ? receipt : month.Receipt,
        };
    }

    /// <summary>A finance officer's own payment, or with <see cref="DuesMonth.BeforeHub"/> their own "paid until".</summary>
    public DuesRequest? OwnPending(string? receipt) =>
        Requests.Find(it => it is { Kind: DuesRequestKind.OwnCash, DecidedAt: null } && it.Receipt == receipt);

    /// <summary>See <see cref="IdentityLock"/>.</summary>
    public bool IsLocked =>
        Requests.Exists(static request =>
            request is { Kind: DuesRequestKind.Identity, State: DuesRequestState.Pending or DuesRequestState.Refused }
        );

    // A month that a correction opens again is not overdue by it.
    private void SettleUntil(DateOnly? last)
    {
        foreach (var it in Months.Values.Where(it => it.IsBeforeHub && !(it.Month <= last)).ToList())
        {
            Months.Remove(it.Month);
            if (it.Month <= ThisMonth.AddMonths(MonthsAhead))
            {
                var due = it.Fen is null ? null : new[] { it.FirstDue, Today.EndOfMonth(1) }.Max();
                Months[it.Month] = Priced(it with { Receipt = null, FirstDue = due });
            }
        }

        foreach (var month in last is null ? [] : WouldSettle(last.Value).ToList())
        {
            var open = Months.GetValueOrDefault(month) ?? Priced(new DuesMonth(payer.Id, month, OwnerOf(month)!));
            Months[month] = open with { Receipt = DuesMonth.BeforeHub };
        }
    }

    private DateTimeOffset StartOf(DateOnly month) => calendar.At(month, TimeOnly.MinValue);

    private bool IsBeforeApproval(DateOnly month) =>
        Admission is { } it && month >= it.Day.FirstOfMonth() && StartOf(month) < it.At;

    private bool AwaitsRelief(DateOnly month) =>
        Requests.Exists(it => it.DecidedAt is null && it.Covers(DuesRequestKind.Relief, month));

    private bool Rests(DateOnly month) =>
        Granted(DuesRequestKind.Abroad, month) is { } stay && !(stay.Until < ThisMonth);

    private PastStanding StandingIn(DateOnly month)
    {
        var at = IsBeforeApproval(month) ? Admission!.At : StartOf(month);
        return Past.FirstOrDefault(it => it.Until > at)
            ?? new PastStanding(payer.Id, now, payer.Node, payer.Category, payer.Relation);
    }

    /// <summary>The branch to which the month belongs; null if the member owes nothing for it.</summary>
    private string? OwnerOf(DateOnly month)
    {
        var standing = StandingIn(month);
        if (
            !Rights.IsPartyMember(standing.Category)
            || map.Books(standing.Node) is not { } books
            || month < books.FirstMonth
        )
        {
            return null;
        }

        // Those on the roster when the books were opened are taken to have been there since their first month.
        var wasHere =
            (payer.CreatedAt <= StartOf(month) || payer.CreatedAt <= books.OpenedAt)
            && !(payer.JoinedOn > month.EndOfMonth())
            && !(payer.ArrivedOn > month);
        var owes =
            IsBeforeApproval(month)
            || (standing.Relation == Relation.Registered && wasHere)
            || (standing.Relation == Relation.ActivityCard && Bases.Exists(it => it.Since <= month));
        return owes ? map.Branch(standing.Node)!.Id : null;
    }

    private DuesMonth Priced(DuesMonth it)
    {
        var policy = map.PolicyOf(it.Month);
        var quarters = Granted(DuesRequestKind.Relief, it.Month)?.Quarters ?? 4;
        // Old bases are deleted, so old months keep their price.
        var isRecent = it.Month >= ThisMonth.AddYears(-map.PolicyOf(ThisMonth).BaseYears);
        if ((it.Fen is null || isRecent) && PriceOf(it.Month) is { } price)
        {
            var priced = calendar.DateOf(
                new[] { price.Base.At, price.Rate?.At, IsBeforeApproval(it.Month) ? Admission!.At : null }.Max()!.Value
            );
            var due =
                priced > it.Month.EndOfMonth() || IsBeforeApproval(it.Month)
                    ? priced.EndOfMonth(1)
                    : it.Month.EndOfMonth();
            it = it with
            {
                Fen = Pricing.Relieved(price.Fen, quarters, policy),
                Policy = policy.Version,
                FirstDue = it.FirstDue ?? due,
            };
        }
        else if (isRecent && it.Receipt is null && Bases.Exists(one => one.Since <= it.Month))
        {
            // The new base is in a currency whose rate is missing, and the old base's price no longer holds.
            it = it with { Fen = null, FirstDue = null };
        }

        return quarters == 0 ? it with { Fen = 0, Due = null } : it with { Due = DueOf(it) };
    }

    private DateOnly? DueOf(DuesMonth it)
    {
        // Guests may pay here, but they owe their home branch.
        if (it.FirstDue is null || AwaitsRelief(it.Month) || StandingIn(it.Month).Relation == Relation.ActivityCard)
        {
            return null;
        }

        var refused = Requests.FindLast(request =>
            request.State == DuesRequestState.Refused && request.Covers(DuesRequestKind.Relief, it.Month)
        );
        return new[]
        {
            it.FirstDue,
            Granted(DuesRequestKind.Quarterly, it.Month) is null
                ? null
                : it.Month.EndOfMonth((12 - it.Month.Month) % 3),
            refused is null ? null : calendar.DateOf(refused.DecidedAt!.Value).EndOfMonth(1),
            Granted(DuesRequestKind.Abroad, it.Month)?.Until?.EndOfMonth(1),
        }.Max();
    }
}
