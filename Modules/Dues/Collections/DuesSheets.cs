using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Dues;

/// <param name="Month">The last month shown, and the one up to which bills run. Absent: this month.</param>
internal sealed record OpenDuesSheet(DateOnly? Month = null);

/// <param name="Fen">What the month costs; absent without a base.</param>
/// <param name="BeforeHub">It was paid before Hub, so the books hold nothing for it.</param>
internal sealed record SheetMonth(DateOnly Month, DuesState State, long? Fen, long Paid, bool BeforeHub)
{
    /// <summary>The branch, which may have been merged since.</summary>
    internal string OwedTo { get; init; } = "";
}

/// <param name="Months">Those that belong to this sheet's organisations.</param>
/// <param name="Bill">What is open up to the sheet's month; absent where nothing can be taken.</param>
/// <param name="Own">The reader's own line, which a second officer confirms.</param>
/// <param name="Waits">Their own payment has been sent to that officer.</param>
/// <param name="Here">False for somebody who has left.</param>
internal sealed record SheetPerson(
    string Member,
    string Name,
    string Branch,
    SheetMonth[] Months,
    BillChoice? Bill,
    DateOnly? PaidUntil,
    bool Own,
    bool Waits,
    bool Here,
    NamesakeHint? Namesake,
    [property: JsonIgnore] DuesBase? Base
)
{
    /// <summary>The 党小组 of a namesake, because a finance officer sees no phone numbers to tell them apart by.</summary>
    public string? Group { get; init; }
}

internal sealed record SheetBranch(string Id, string Name);

/// <summary>Dues that were taken at once.</summary>
/// <param name="Standing">How many of its receipts are not void.</param>
/// <param name="Fen">Of those receipts.</param>
/// <param name="Reversals">1 while its reversal waits to be signed, and afterwards.</param>
[method: ExplicitConstructor]
internal sealed record CollectedDues(
    string Id,
    string Node,
    DuesPaymentMethod Way,
    string MadeName,
    DateTimeOffset At,
    int Receipts,
    int Standing,
    long Fen,
    int Reversals
);

/// <summary>People by months, in the order of their names.</summary>
/// <param name="Months">The twelve that end with <paramref name="Month"/>.</param>
/// <param name="TooMany">Nobody is listed: one of <paramref name="Branches"/> has to be chosen.</param>
internal sealed record DuesSheet(
    string Name,
    DateOnly Month,
    DateOnly[] Months,
    SheetPerson[] People,
    bool TooMany,
    SheetBranch[] Branches,
    IReadOnlyList<CollectedDues> Collections
);

/// <summary>The finance officer's sheet. It has names with amounts, so reading it is a look at everybody on it.</summary>
internal sealed class DuesSheets(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    BooksDirectory directory,
    NamesakeHints namesakes,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int YearMonths = 12;
    private const int FirstYear = 2000;

    public Task<(Refusal?, DuesSheet?)> Open(Actor actor, string node, OpenDuesSheet request) =>
        Read(actor, node, request.Month, DuesActions.Sheet);

    /// <summary>January to December, for the 党费收缴登记表. A month stands with the branch that it was owed to, also one that has ended.</summary>
    public async Task<(Refusal?, DuesSheet?)> Register(Actor actor, string node, int? year)
    {
        var december = new DateOnly(Math.Clamp(year ?? calendar.DateOf(clock.Now()).Year, 1, 9999), YearMonths, 1);
        var map = await directory.Map();
        var own = map.Find(node) is { Kind: NodeKind.Branch or NodeKind.JointBranch } branch ? branch : null;
        var (refusal, sheet) = await Read(
            actor,
            own is null ? node : map.Branch(node)?.Id ?? node,
            december,
            DuesActions.Register
        );
        sheet = sheet is null ? null : await AsItWas(sheet, own, map);
        return sheet is { TooMany: true } ? (CollectionRefusals.TooMany, null) : (refusal, sheet);
    }

    /// <summary>Every look is audited. Each person hears of it once a day, however often the sheet is read again.</summary>
    internal async Task<Refusal?> RecordLook(
        Actor actor,
        IEnumerable<string> members,
        string action,
        DateTimeOffset now
    )
    {
        string[] others = [.. members.Except([actor.Member])];
        var told = await database.Query<string>(
            $"""
            select member from dues_notice where member in {others} and kind = 'Look' and officer = {actor.Name}
                and at >= {calendar.At(calendar.DateOf(now), TimeOnly.MinValue)}
            """
        );
        return await commands.Run(
            DuesAccounts.Notify([.. others.Except(told)], DuesNoticeKind.Look, now, actor.Name).Audit(action, ""),
            actor.Member
        );
    }

    private async Task<(Refusal?, DuesSheet?)> Read(Actor actor, string node, DateOnly? requested, string action)
    {
        var (refusal, scope) = SheetScope.Get(await directory.RightsOf(actor), node);
        if (scope is null)
        {
            return (refusal, null);
        }

        var now = clock.Now();
        var month = (requested ?? calendar.DateOf(now)).FirstOfMonth();
        if (month.Year < FirstYear || month.Year > calendar.DateOf(now).Year + 1)
        {
            return (CommonRefusals.Invalid, null);
        }

        var members = await scope.Members(database, month);
        var tooMany = members.Count > SheetScope.MaxPeople;
        var people = tooMany ? [] : await accounts.Load([.. members], now, default);
        if (await RecordLook(actor, people.Select(static it => it.Payer.Id), action, now) is { } unrecorded)
        {
            return (unrecorded, null);
        }

        var hints = await namesakes.Among(
            new ListReader(actor, scope.Node.Path),
            people.Select(static it => it.Payer.Id)
        );
        DateOnly[] months = [.. Enumerable.Range(1 - YearMonths, YearMonths).Select(month.AddMonths)];
        return (
            null,
            new DuesSheet(
                scope.Node.Name,
                month,
                months,
                [
                    .. people
                        .Select(it => PersonOf(scope, it, months, hints.GetValueOrDefault(it.Payer.Id)))
                        .OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal)
                        .ThenBy(static it => it.Name, StringComparer.Ordinal)
                        .ThenBy(static it => it.Namesake?.Number),
                ],
                tooMany,
                [
                    .. scope
                        .Nodes.Where(it => scope.Rights.Map.Branch(it)!.Id == it)
                        .Select(it => new SheetBranch(it, scope.Rights.Map.NameOf(it))),
                ],
                await CollectionsOf(scope)
            )
        );
    }

    /// <param name="own">Null for the register of a committee.</param>
    private async Task<DuesSheet> AsItWas(DuesSheet sheet, BooksNode? own, BooksMap map)
    {
        var last = calendar.At(sheet.Month.AddMonths(1), TimeOnly.MinValue).AddMilliseconds(-1);
        string[] branches = own is null ? [.. sheet.Branches.Select(static it => it.Id)] : [own.Id];
        var there = (
            await database.Query<string>(
                $"select id from ({RosterAsItWas.OnRoster(TreeAsItWas.IdsOfPartsAt(branches, last), last)}) listed"
            )
        ).ToHashSet();
        var people =
            from person in sheet.People
            let months = Array.FindAll(person.Months, it => own is null || it.OwedTo == own.Id)
            where months.Length > 0 || there.Contains(person.Member)
            select person with
            {
                Months = months,
                Branch = months is [.., var latest] ? map.Find(latest.OwedTo)!.Name : own?.Name ?? person.Branch,
            };
        return sheet with { Name = own?.Name ?? sheet.Name, People = [.. people] };
    }

    private static SheetPerson PersonOf(SheetScope scope, DuesAccount account, DateOnly[] months, NamesakeHint? hint)
    {
        var here = scope.Has(account.Payer.Node) && !account.HasEnded;
        var own = account.Months.Values.Where(it => scope.Has(it.Node)).ToList();
        return new SheetPerson(
            account.Payer.Id,
            account.Payer.Name,
            account.Map.Branch(scope.Has(account.Payer.Node) ? account.Payer.Node : own.LastOrDefault()?.Node)?.Name
                ?? "",
            [
                .. own.Where(it => months.Contains(it.Month))
                    .Select(it => new SheetMonth(it.Month, account.StateOf(it), it.Fen, it.Paid, it.IsBeforeHub)
                    {
                        OwedTo = it.FirstNode ?? it.Node,
                    }),
            ],
            scope.Bills(account).LastOrDefault(it => it.UpTo <= months[^1]),
            account.PaidUntil,
            scope.IsOwn(account),
            scope.IsOwn(account) && account.OwnPending(null) is not null,
            here,
            hint,
            here ? account.PriceOf(months[^1] < account.ThisMonth ? months[^1] : account.ThisMonth)?.Base : null
        )
        {
            Group =
                here && hint is not null && account.Map.Find(account.Payer.Node) is { Kind: NodeKind.Group } group
                    ? group.Name
                    : null,
        };
    }

    private Task<IReadOnlyList<CollectedDues>> CollectionsOf(SheetScope scope) =>
        database.Query<CollectedDues>(
            $"""
            select c.id, c.node, c.way, c.made_name, c.at, count(*) as receipts,
                count(*) - count(r.voided_at) as standing,
                cast(sum(case when r.voided_at is null then r.fen else 0 end) as bigint) as fen,
                (select count(*) from fund_entry e where e.once = 'Void/' || c.id) as reversals
            from dues_collection c join dues_receipt r on r.collection = c.id
            where c.node in {scope.Nodes}
            group by c.id, c.node, c.way, c.made_name, c.at order by c.at desc, c.id limit {Paging.Default}
            """
        );
}
