using System.Security.Cryptography;
using System.Text;
using Modules.Registry;

namespace Modules.Dues;

/// <summary>Pays the open months up to <paramref name="UpTo"/>. Sent again, it returns the same order.</summary>
/// <param name="Fen">The total that the payer was shown. It is checked, never used.</param>
/// <param name="Host">A branch for which the member holds an activity card.</param>
/// <param name="Device">It picks the provider's product. Without it, the answer is a page for a phone's browser.</param>
/// <param name="WeChatCode">The <c>code</c> with which 微信 sent the payer back from <c>authorize</c>.</param>
public sealed record PayDues(
    PayChannel? Channel = null,
    DateOnly? UpTo = null,
    long? Fen = null,
    long? Extra = null,
    [Text(DuesService.MaxNote)] string? Note = null,
    string? Host = null,
    PayDevice? Device = null,
    string? WeChatCode = null
);

public sealed record TakeCash(
    string? RequestId,
    DateOnly? UpTo = null,
    long? Fen = null,
    long? Extra = null,
    [Text(DuesService.MaxNote)] string? Note = null
);

public sealed record MakePayLink(DateOnly? UpTo);

public sealed record PayLink(string Token, DateTimeOffset ExpiresAt);

public sealed record UsePayLink(
    string? Token,
    PayChannel? Channel = null,
    long? Fen = null,
    PayDevice? Device = null,
    string? WeChatCode = null
);

/// <summary>All that a relative sees.</summary>
public sealed record PayLinkView(string Surname, long Fen, PayChannel[] Channels, bool Simulated);

/// <summary>A month, named by its first day.</summary>
/// <param name="Quarters">Set under relief: so many quarters of the normal dues.</param>
public sealed record DuesMonthView(
    DateOnly Month,
    DuesState State,
    string Branch,
    long? Fen,
    long Paid,
    DateOnly? Due,
    int Policy,
    int? Quarters,
    string? Receipt
)
{
    /// <summary>True where it was paid before Hub, and so has no receipt; absent otherwise.</summary>
    public bool? BeforeHub { get; init; }
}

/// <summary>What it costs to pay everything up to a month.</summary>
public sealed record BillChoice(DateOnly UpTo, long Fen, BillLine[] Lines);

/// <summary>A branch that takes the member's money. Without channels it takes cash only.</summary>
public sealed record Payee(string Id, string Name, bool Host, PayChannel[] Channels, bool Simulated);

/// <summary>A member's dues, without the base.</summary>
/// <param name="Elsewhere">The member pays at the branch that holds their relation.</param>
/// <param name="Confirming">An order waits for the provider's word, or for the finance officer.</param>
/// <param name="Locked">Amounts are left out: see DuesLock.</param>
public sealed record DuesView(
    string Name,
    DateOnly Month,
    bool Elsewhere,
    bool Confirming,
    PayChannel? LastChannel,
    Payee[] Payees,
    DuesMonthView[] Months,
    BillChoice[] Bills,
    IReadOnlyList<DuesReceipt> Receipts,
    IReadOnlyList<DuesRefund> Refunds,
    DuesRequest[] Requests,
    IReadOnlyList<DuesNotice> Notices,
    bool Locked = false
)
{
    /// <summary>The last month that was paid before Hub.</summary>
    public DateOnly? PaidUntil { get; init; }

    /// <summary>For a page that has a place for dues while they are switched off.</summary>
    public static DuesView None(string name, DateOnly today) =>
        new(name, today.FirstOfMonth(), false, false, null, [], [], [], [], [], [], []);
}

public sealed record PriceView(DuesPrice? Price, DuesPolicy Policy);

/// <summary>A member's dues as the finance officer sees them. The host of a guest from other books gets no bases.</summary>
/// <param name="Proposed">The base that the member asks to have confirmed.</param>
public sealed record PayerView(DuesView Dues, bool Own, IReadOnlyList<DuesBase> Bases, DuesBase? Proposed);

/// <summary>A large voluntary payment that is held for the centre, with its note on the giver.</summary>
public sealed record Gift(string Name, long Fen, string Note, DateTimeOffset At);

public sealed record GiftsView(Gift[] Gifts);

/// <summary>One member's dues: reading them, and paying them by phone, through a relative or in cash.</summary>
public sealed class DuesService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    DuesAccounts accounts,
    BooksDirectory directory,
    Checkouts checkouts,
    Receipts receipts,
    Merchants merchants,
    TimeProvider clock
) : IFeature
{
    internal const int MaxNote = 200;
    private const long MaxExtra = 100_000_000;
    private static readonly string[] DoubleSurnames =
    [
        "欧阳",
        "司马",
        "上官",
        "诸葛",
        "东方",
        "皇甫",
        "尉迟",
        "公孙",
        "慕容",
        "司徒",
        "夏侯",
        "令狐",
    ];

    public async Task<DuesView> Own(Actor actor)
    {
        var history = DuesHistory.Read(database, actor.Member);
        var account = (await accounts.Load(actor.Member, clock.Now()))!;
        var view = View(account, actor, await history);
        // Somebody who has no dues here is not asked to get confirmed.
        return !account.IsLocked
            ? view
            : view with
            {
                Locked = view is not { Payees: [], Months: [], Receipts: [] },
                Months = [],
                Bills = [],
                Receipts = [],
                Refunds = [],
                Requests = [],
            };
    }

    public async Task<DuesReceipt?> Receipt(Actor actor, string id) =>
        await receipts.Find(id) is { } receipt && receipt.Member == actor.Member && !await IsLocked(actor)
            ? receipt
            : null;

    public async Task<PriceView> Price(Actor actor, DateOnly? month)
    {
        var account = (await accounts.Load(actor.Member, clock.Now()))!;
        var first = month?.FirstOfMonth() ?? account.ThisMonth;
        return new PriceView(account.IsLocked ? null : account.PriceOf(first), account.Map.PolicyOf(first));
    }

    /// <param name="origin">Where the member is signed in, which is where they have to come back to.</param>
    public async Task<(Refusal?, Checkout?)> Pay(
        Actor actor,
        PayDues request,
        string payerAddress,
        string origin = ""
    ) =>
        request.Host is not null && !HostsOf(actor).Contains(request.Host) ? (CommonRefusals.NotFound, null)
        : await IsLocked(actor) ? (DuesRefusals.Locked, null)
        : await checkouts.Place(
            actor.Member,
            request.Channel,
            request.Host,
            it => Bill(it, request.UpTo, request.Fen, request.Extra, request.Note),
            new PayerVisit(origin, DuesAccounts.Path, payerAddress, request.Device, request.WeChatCode)
        );

    /// <summary>A new link replaces the old one. Any payment of a month ends it.</summary>
    public async Task<(Refusal?, PayLink?)> MakeLink(Actor actor, MakePayLink request)
    {
        if (await IsLocked(actor))
        {
            return (DuesRefusals.Locked, null);
        }

        var link = new PayLink(Ids.New(""), clock.Now().AddHours(24));
        return (await accounts.Load(actor.Member, clock.Now()))!.BillUpTo(request.UpTo).Total() == 0
            ? (DuesRefusals.Nothing, null)
            : (
                await commands.Run(
                    new Changes().Must(
                        $"""
                        insert into dues_link (member, sha256, last_month, expires_at)
                        values ({actor.Member}, {Hash(link.Token)}, {request.UpTo}, {link.ExpiresAt})
                        on conflict (member) do update set sha256 = excluded.sha256, last_month = excluded.last_month,
                            expires_at = excluded.expires_at
                        """
                    ),
                    actor.Member
                ),
                link
            );
    }

    public async Task<(Refusal?, PayLinkView?)> OpenLink(UsePayLink request)
    {
        if (
            await LinkOf(request) is not { } link
            || await accounts.Load(link.Member, clock.Now()) is not { Home: { } home } account
            || account.BillUpTo(link.LastMonth).Total() is not (> 0 and var fen)
        )
        {
            return (DuesRefusals.Link, null);
        }

        var (name, payee) = (account.Payer.Name, PayeeOf(account.Map, home.Id, host: false)!);
        var surname = Array.Find(DoubleSurnames, it => name.Length > 2 && name.StartsWith(it, StringComparison.Ordinal))
            ?? name.EnumerateRunes().First().ToString();
        return (null, new PayLinkView(surname, fen, payee.Channels, payee.Simulated));
    }

    public async Task<(Refusal?, Checkout?)> PayByLink(UsePayLink request, string payerAddress, string origin) =>
        await LinkOf(request) is { } link
            ? await checkouts.Place(
                link.Member,
                request.Channel,
                null,
                it => Bill(it, link.LastMonth, request.Fen, 0, ""),
                new PayerVisit(origin, "/pay", payerAddress, request.Device, request.WeChatCode)
            )
            : (DuesRefusals.Link, null);

    /// <summary>
    /// With <see cref="LookAtGifts"/> and <see cref="DuesSheets"/>, the only way for an officer to see a base or a named amount. Nothing is shown
    /// unless the look is on record.
    /// </summary>
    public async Task<(Refusal?, PayerView?)> Look(Actor actor, string member)
    {
        var (now, rights) = (clock.Now(), await directory.RightsOf(actor));
        if (await Served(rights, member, now) is not var (account, payer, _))
        {
            return (rights.Denied, null);
        }

        if (await RecordLook(actor, [member], now) is { } refusal)
        {
            return (refusal, null);
        }

        var (view, own) = (
            View(account, payer, await DuesHistory.Read(database, payer.Member)),
            rights.Serves(payer.Node)
        );
        var takesAll = own || HostsOf(payer).Any(rights.Serves);
        var proposal = account.Requests.Find(it => own && it is { Kind: DuesRequestKind.Base, DecidedAt: null });
        return (
            null,
            new PayerView(
                view with
                {
                    Months = [.. view.Months.Where(it => rights.Serves(account.Months[it.Month].Node))],
                    Bills =
                    [
                        .. view.Bills.Where(it =>
                            takesAll || it.Lines.All(line => rights.Serves(account.Months[line.Month].Node))
                        ),
                    ],
                    Receipts = [.. view.Receipts.Where(it => rights.Serves(it.Node))],
                    Requests = proposal is null ? [] : [proposal],
                    Refunds = [],
                    Notices = [],
                },
                own,
                own ? account.Bases : [],
                proposal?.ToBase("", proposal.At)
            )
        );
    }

    /// <summary>The payments that have not been sent to the centre yet. It is a look at each giver.</summary>
    public async Task<(Refusal?, GiftsView?)> LookAtGifts(Actor actor, string books)
    {
        var rights = await directory.RightsOf(actor);
        if (!rights.Serves(books) || rights.Map.Find(books)?.FirstMonth is null)
        {
            return (rights.Denied, null);
        }

        var large = (
            await database.Query<DuesReceipt>(
                $"""
                select * from dues_receipt
                where books in {rights.Map.BooksKeptBy([books])} and fen >= {DuesBill.MinCentre}
                    and voided_at is null
                    and at > (select coalesce(max(at), 0) from fund_entry
                        where node = {books} and kind = 'Centre' and state = 'Done')
                        order by at
                """
            )
        ).Where(static it => it.Covers.Extra >= DuesBill.MinCentre).ToList();
        return await RecordLook(actor, large.Select(static it => it.Member), clock.Now()) is { } refusal
            ? (refusal, null)
            : (
                null,
                new GiftsView([.. large.Select(static it => new Gift(it.Name, it.Covers.Extra, it.Covers.Note, it.At))])
            );
    }

    public Task<Refusal?> TakeCash(Actor actor, string member, TakeCash request) =>
        commands.Run(actor.Member, request.RequestId, $"cash {member} {request.UpTo:O}", async now =>
        {
            var rights = await directory.RightsOf(actor);
            if (await Served(rights, member, now) is not var (account, _, node))
            {
                return rights.Denied;
            }

            if (Approval.Bars(actor, member))
            {
                return CardRefusals.DuesOwnCash;
            }

            var (id, (refusal, bill)) = (
                Orders.NewId(),
                Bill(account, request.UpTo, request.Fen, request.Extra, request.Note)
            );
            return refusal
                ?? (
                    await receipts.Issue(
                        account,
                        id,
                        account.Map.Books(node)!.Id,
                        node,
                        bill.Total() == 0 ? PayChannel.Credit : PayChannel.Cash,
                        bill,
                        now,
                        actor
                    )
                ).Audit(DuesActions.Cash, "");
        });

    private static IEnumerable<string> HostsOf(Actor member) =>
        member.Memberships.Where(static it => it.Kind == MembershipKind.Card).Select(static it => it.Node);

    private static string Hash(string? token) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token ?? "")));

    internal static (Refusal?, DuesBill) Bill(
        DuesAccount account,
        DateOnly? upTo,
        long? shown,
        long? extra,
        string? note
    )
    {
        var bill = account.BillUpTo(upTo) with { Extra = extra ?? 0, Note = PlainText.Clean(note) };
        var refusal =
            shown is null || bill.Extra is < 0 or > MaxExtra ? DuesRefusals.Amount
            : PlainText.CodePoints(bill.Note) > MaxNote || bill is { Extra: >= DuesBill.MinCentre, Note: "" }
                ? DuesRefusals.Note
            : bill is { Lines: [], Extra: 0 } && account.Overdue.Any(it => it.Month <= upTo) ? DuesRefusals.Consent
            : bill is { Lines: [], Extra: 0 } || account.HasEnded ? DuesRefusals.Nothing
            : bill.Total() != shown ? DuesRefusals.Changed
            : null;
        return (refusal, bill);
    }

    private async Task<Refusal?> RecordLook(Actor actor, IEnumerable<string> members, DateTimeOffset now)
    {
        string[] others = [.. members.Except([actor.Member])];
        return others.Length == 0
            ? null
            : await commands.Run(
                others.Aggregate(
                    DuesAccounts.Notify(others, DuesNoticeKind.Look, now, actor.Name),
                    static (changes, it) => changes.Audit(DuesActions.Look, "").Push(it, DuesAccounts.Place, it)
                ),
                actor.Member
            );
    }

    private Task<bool> IsLocked(Actor member) => IdentityLock.IsOn(database, member.Member);

    private Task<StoredLink?> LinkOf(UsePayLink request) =>
        database.First<StoredLink>(
            $"select member, last_month from dues_link where sha256 = {Hash(request.Token)} and expires_at > {clock.Now()}"
        );

    /// <summary>
    /// The branch through which a finance officer serves a member: their own, a host, or one that they still owe.
    /// </summary>
    private async Task<(DuesAccount Account, Actor Payer, string Node)?> Served(
        FundRights rights,
        string member,
        DateTimeOffset now
    ) =>
        await organisation.Actor(member, default) is { } payer
        && await accounts.Load(member, now) is { } account
        && HostsOf(payer)
            .Prepend(payer.Node)
            .Concat(account.Months.Values.Where(static it => it.Receipt is null).Select(static it => it.Node))
            .FirstOrDefault(it => rights.Serves(it) && account.Map.Books(it) is not null)
            is { } node
            ? (account, payer, account.Map.Branch(node)!.Id)
            : null;

    private Payee? PayeeOf(BooksMap map, string? node, bool host) =>
        map.Books(node) is { } books
            ? new Payee(node!, map.NameOf(node), host, merchants.ChannelsOf(books.Id), merchants.IsSimulated(books.Id))
            : null;

    private DuesView View(DuesAccount account, Actor payer, DuesHistory history)
    {
        var (last, map) = (history.LastOrder, account.Map);
        return new DuesView(
            payer.Name,
            account.ThisMonth,
            !account.HasEnded && payer.Relation is not (Relation.Registered or Relation.ActivityCard),
            last is { State: OrderState.Open, Url: not null } or { State: OrderState.Unmatched, Member.Length: > 0 }
                && account.StillOwed(DuesBill.FromJson(last.Bill)) is not null,
            last?.Channel,
            [
                .. HostsOf(payer)
                    .Select(it => PayeeOf(map, it, host: true))
                    .Prepend(PayeeOf(map, account.Home?.Id, host: false))
                    .OfType<Payee>(),
            ],
            [
                .. account.Months.Values.Select(it => new DuesMonthView(
                    it.Month,
                    account.StateOf(it),
                    map.NameOf(it.FirstNode ?? it.Node),
                    it.Fen,
                    it.Paid,
                    it.Due,
                    it.Policy,
                    account.Granted(DuesRequestKind.Relief, it.Month)?.Quarters,
                    it.HasReceipt ? it.Receipt : null
                )
                {
                    BeforeHub = it.IsBeforeHub ? true : null,
                }),
            ],
            [
                .. from month in account.Payable()
                let bill = account.BillUpTo(month.Month)
                select new BillChoice(month.Month, bill.Total(), bill.Lines),
            ],
            history.Receipts,
            history.Refunds,
            [.. account.Requests.Where(static it => it.Kind != DuesRequestKind.Case).Reverse()],
            [.. history.Notices.Where(account.Stands)]
        )
        {
            PaidUntil = account.PaidUntil,
        };
    }

    [method: ExplicitConstructor]
    private sealed record StoredLink(string Member, DateOnly LastMonth);
}

/// <summary>
/// The audit's names for what is done here. No entry names the member, a branch or an amount. The names are stored:
/// never rename one.
/// </summary>
internal static class DuesActions
{
    public const string PayersLook = "members.payers.look";
    public const string Base = "dues.base";
    public const string Cash = "dues.cash";
    public const string Collect = "dues.collect";
    public const string Decide = "dues.decide";
    public const string End = "dues.end";
    public const string Look = "dues.look";
    public const string PaidUntil = "dues.paid-until";
    public const string Policy = "dues.policy";
    public const string Register = "dues.register";
    public const string Sheet = "dues.sheet";
    public const string Template = "dues.template";
}
