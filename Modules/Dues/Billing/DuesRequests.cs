using System.Text.Json.Serialization;

namespace Modules.Dues;

/// <summary>The names are stored; never rename one.</summary>
public enum DuesRequestKind
{
    /// <summary>A base that the member worked out, or a correction of one (有误).</summary>
    Base,
    Quarterly,
    Relief,

    /// <summary>Consent to pay months that are more than six months late.</summary>
    Late,
    Abroad,

    /// <summary>「不对」 on a cash receipt, or on the months that were entered as paid before Hub.</summary>
    Dispute,

    /// <summary>Opened by Hub after six months in a row without payment.</summary>
    Case,

    /// <summary>Opened by Hub with a new sign-in code: see <see cref="IdentityLock"/>.</summary>
    Identity,

    /// <summary>
    /// The base of a finance officer who has no colleague to confirm it. The secretary countersigns without seeing it.
    /// </summary>
    OwnBase,

    /// <summary>
    /// A finance officer's own cash, for the open months up to the one named. It is booked when the secretary countersigns.
    /// </summary>
    OwnCash,
}

/// <summary>The names are stored; never rename one.</summary>
public enum DuesRequestState
{
    Pending,
    AtCommittee,
    Granted,
    Refused,
    Closed,
}

/// <summary>Something about a member's dues that an officer decides. A proposed base is never sent with it.</summary>
[method: ExplicitConstructor]
public sealed record DuesRequest(
    string Id,
    string Member,
    DuesRequestKind Kind,
    DuesRequestState State,
    [property: JsonIgnore] string Desk,
    DateOnly Since,
    DateOnly? Until,
    int Quarters,
    string Note,
    string Answer,
    DateTimeOffset At,
    DateTimeOffset? DecidedAt = null,
    string? Receipt = null,
    [property: JsonIgnore] string? Barred = null,
    [property: JsonIgnore] IncomeKind? Income = null,
    [property: JsonIgnore] long? Fen = null,
    [property: JsonIgnore] string? Currency = null
)
{
    /// <summary>The member's name, in officers' lists.</summary>
    public string? Name { get; init; }

    /// <summary>How a finance officer's own payment was made. Absent: in cash.</summary>
    public DuesPaymentMethod? Way { get; init; }

    [JsonIgnore]
    public DateOnly? ReceivedOn { get; init; }

    /// <summary>Identifies the line of a statement that showed that payment.</summary>
    [JsonIgnore]
    public string? Line { get; init; }

    internal bool Covers(DuesRequestKind kind, DateOnly month) => Kind == kind && Since <= month && !(Until < month);

    internal DuesBase ToBase(string officer, DateTimeOffset at) =>
        new(Member, Since, Income!.Value, Fen ?? -1, Currency!, officer, at);
}

/// <summary>A member's request.</summary>
/// <param name="Quarters">Relief: 0 to waive, or 1 to 3 quarters of the normal dues.</param>
internal sealed record RequestDues(
    string? RequestId,
    DuesRequestKind? Kind,
    DateOnly? Since = null,
    int? Months = null,
    int? Quarters = null,
    [Text(DuesService.MaxNote)] string? Note = null,
    IncomeKind? Income = null,
    long? Fen = null,
    string? Currency = null,
    string? Receipt = null
);

internal sealed record DecideDues(string? RequestId, bool? Grant, [Text(200)] string? Answer = null);

/// <summary>Confirms that reset accounts are in their owners' hands.</summary>
/// <param name="Ids">Of the checks.</param>
internal sealed record ConfirmIdentities(string? RequestId, string[]? Ids);

/// <summary>Members ask and officers decide. Nobody decides on their own request.</summary>
internal sealed class DuesRequests(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    BooksDirectory directory,
    Receipts receipts,
    PaidUntilService paidUntil,
    OwnerChecks owners
) : IFeature
{
    private const int MaxReliefMonths = 12;
    private const int MaxAbroadMonths = 60;

    public Task<Refusal?> Request(Actor actor, RequestDues input) =>
        commands.Run(actor.Member, input.RequestId, $"dues {input.Kind}", async now =>
        {
            if (
                input.Kind is not { } kind
                || kind is DuesRequestKind.Case or DuesRequestKind.Identity or DuesRequestKind.OwnBase
            )
            {
                return CommonRefusals.Invalid;
            }

            if (await IdentityLock.IsOn(database, actor.Member))
            {
                return DuesRefusals.Locked;
            }

            if (
                await accounts.Load(actor.Member, now) is not { Home: { } home } account
                || (account.Months.Count == 0 && actor.Relation != Relation.ActivityCard)
            )
            {
                return DuesRefusals.Nothing;
            }

            if (kind == DuesRequestKind.OwnCash && !(await directory.RightsOf(actor)).Serves(home.Id))
            {
                return CommonRefusals.Invalid;
            }

            var (refusal, request) = await Complete(
                account,
                input,
                new DuesRequest(
                    Ids.New("d-"),
                    actor.Member,
                    kind,
                    DuesRequestState.Pending,
                    home.Id,
                    account.ThisMonth,
                    null,
                    0,
                    PlainText.Clean(input.Note),
                    "",
                    now
                )
            );
            if (kind == DuesRequestKind.Base && await IsOnlyFinanceOfficer(actor, home.Id))
            {
                kind = DuesRequestKind.OwnBase;
                request = request with { Kind = kind, Note = "" };
            }

            refusal ??=
                PlainText.CodePoints(request.Note) > DuesService.MaxNote
                || (kind == DuesRequestKind.Relief && request.Note.Length == 0)
                    ? DuesRefusals.Note
                : account.Requests.Exists(it =>
                    it.Kind == kind && it.DecidedAt is null && it.Receipt == request.Receipt
                )
                    ? DuesRefusals.Asked
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            request =
                kind == DuesRequestKind.Base
                    ? request
                    : Route(request, await directory.Officers(account.Map, request.Desk));
            account.Requests.Add(request);
            return DuesAccounts
                .Save(account.Reprice())
                .Must(Insert(request))
                .Then(await directory.NotifyDesks(account.Map, request.Desk));
        });

    public Task<Refusal?> Decide(Actor actor, string id, DecideDues request) =>
        commands.Run(actor.Member, request.RequestId, $"{id} {request.Grant}", async now =>
            await Decide(await directory.RightsOf(actor), id, request, now)
        );

    /// <summary>All of them in one commit, or none.</summary>
    public Task<Refusal?> Confirm(Actor actor, ConfirmIdentities request) =>
        commands.Run(actor.Member, request.RequestId, $"identities {DuesCollections.Digest(request.Ids)}", async now =>
        {
            if (!DuesCollections.AreDifferentPeople(request.Ids))
            {
                return CollectionRefusals.People;
            }

            var (rights, changes) = (await directory.RightsOf(actor), new Changes());
            var people = await database.First<int>(
                $"select count(distinct member) from dues_request where id in {request.Ids!} and kind = 'Identity'"
            );
            if (people < request.Ids!.Length)
            {
                return rights.Denied;
            }

            foreach (var id in request.Ids)
            {
                var decided = await Decide(rights, id, new DecideDues(request.RequestId, true), now);
                if (decided.Refusal is not null)
                {
                    return decided;
                }

                changes.Then(decided);
            }

            return changes;
        });

    private async Task<Changes> Decide(FundRights rights, string id, DecideDues input, DateTimeOffset now)
    {
        var actor = rights.Actor;
        if (
            await accounts.Load(await database.First<string>($"select member from dues_request where id = {id}"), now)
                is not { } account
            || account.Requests.Find(it => it.Id == id) is not { } request
            || (request.Kind == DuesRequestKind.Base && input.Grant == true && !rights.Serves(account.Payer.Node))
        )
        {
            return rights.Denied;
        }

        if (Check(rights, request) is { } barred)
        {
            return barred;
        }

        var needsAnswer = input.Grant == false || request.Kind is DuesRequestKind.Case or DuesRequestKind.Dispute;
        var answer = Texts.Read(() => input.Answer, required: needsAnswer);
        var refusal =
            input.Grant is null ? CommonRefusals.Invalid
            : request.DecidedAt is not null ? FundsRefusals.State
            : answer is null ? DuesRefusals.Note
            : null;
        if (refusal is not null)
        {
            return refusal;
        }

        var next =
            input.Grant == true && NextCommittee(account, request) is { } committee
                ? Route(
                    request with
                    {
                        State = DuesRequestState.AtCommittee,
                        Desk = committee,
                        Barred = actor.Member,
                    },
                    await directory.Officers(account.Map, committee)
                )
                : request with
                {
                    State = input.Grant == true ? DuesRequestState.Granted : DuesRequestState.Refused,
                    DecidedAt = now,
                };
        account.Requests[account.Requests.IndexOf(request)] = next;
        var notice =
            request.Kind == DuesRequestKind.Identity
                ? new FlowNotice(Flow.Identity, input.Grant == true, "", "/me")
                : new FlowNotice(Flow.DuesRequest, FlowEvent.Answered, "", "/me/dues");
        return new Changes()
            .Must(
                $"""
                update dues_request set state = {next.State}, desk = {next.Desk}, barred = {next.Barred},
                    answer = {answer}, decided_at = {next.DecidedAt}, fen = null
                where id = {id} and state = {request.State}
                """
            )
            .Then(await Apply(account, next, actor))
            .Then(
                DuesAccounts.Notify(
                    request.Kind == DuesRequestKind.Case ? [] : [request.Member],
                    DuesNoticeKind.Decision,
                    now,
                    actor.Name,
                    Urgency.Soon
                )
            )
            .Then(await directory.NotifyDesks(account.Map, request.Desk))
            .Then(request.Kind == DuesRequestKind.Identity ? await owners.Notify(request.Member) : new Changes())
            .Then(notice.Send(request.Kind == DuesRequestKind.Case ? [] : [request.Member], actor.Member, now))
            .Audit(DuesActions.Decide, id);
    }

    /// <summary>Whether the officer gets its line and its buttons.</summary>
    internal static bool MayDecide(FundRights rights, DuesRequest it) => Check(rights, it).LeavesOpen();

    // No paper can say who has an account, and whoever gave out its code must not vouch for it.
    internal static Refusal? Check(FundRights rights, DuesRequest request) =>
        request.Kind != DuesRequestKind.Identity ? rights.Check(Flow.DuesRequest, it => Rule(it, request))
        : Rule(rights, request) ? null
        : rights.Denied;

    private static bool Rule(FundRights rights, DuesRequest it) =>
        !Approval.Bars(rights.Actor, it.Member, it.Barred)
        && it.Kind switch
        {
            DuesRequestKind.Base => rights.Serves(it.Desk),
            DuesRequestKind.Identity => rights.Oversees(it.Desk),
            _ => rights.Leads(it.Desk),
        };

    /// <summary>Sends it to the nearest organisation with a secretary or deputy who may decide it.</summary>
    internal static DuesRequest Route(DuesRequest request, List<FundOfficer> officers) =>
        request with
        {
            Desk = officers
                .Find(it => it.Role != Role.Finance && it.Member != request.Member && it.Member != request.Barred)
                ?.Node
                ?? request.Desk,
        };

    internal static Sql Insert(DuesRequest it) =>
        $"""
            insert into dues_request (id, member, kind, state, desk, since, until, quarters, income, fen, currency,
                receipt, barred, note, answer, at, way, received_on, line)
            values ({it.Id}, {it.Member}, {it.Kind}, {it.State}, {it.Desk}, {it.Since}, {it.Until}, {it.Quarters},
                {it.Income}, {it.Fen}, {it.Currency}, {it.Receipt}, {it.Barred}, {it.Note}, '', {it.At},
                {it.Way}, {it.ReceivedOn}, {it.Line})
            """;

    private static string? NextCommittee(DuesAccount account, DuesRequest request) =>
        request is { Kind: DuesRequestKind.Relief, State: DuesRequestState.Pending }
        && !(
            account.Map.PolicyOf(account.ThisMonth).RetiredByBranch
            && account.PriceOf(request.Since)?.Base.Kind == IncomeKind.Retired
        )
        && account.Map.Committee(request.Desk) is { } committee
        && committee.Id != request.Desk
            ? committee.Id
            : null;

    private async Task<Changes> Apply(DuesAccount account, DuesRequest decided, Actor actor) =>
        (decided.State, decided.Kind) switch
        {
            (DuesRequestState.Granted, DuesRequestKind.Base or DuesRequestKind.OwnBase) => BaseService.Enter(
                [account],
                [decided.ToBase(actor.Name, account.Now)]
            ),
            (DuesRequestState.Granted, DuesRequestKind.OwnCash) when decided.Receipt == DuesMonth.BeforeHub =>
                await SettleOwn(account, decided, actor),
            (DuesRequestState.Granted, DuesRequestKind.OwnCash) => await BookCash(account, decided, actor),
            _ => DuesAccounts.Save(account.Reprice()),
        };

    private async Task<Changes> SettleOwn(DuesAccount account, DuesRequest request, Actor actor)
    {
        if (paidUntil.Obstacle(account, request.Until) is { } refusal)
        {
            return refusal;
        }

        account.EnterPaidUntil(request.Until);
        return DuesAccounts.Save(account).Then(await PaidUntilService.Record(directory, actor, [account]));
    }

    private async Task<Changes> BookCash(DuesAccount account, DuesRequest request, Actor actor)
    {
        if (account.OwnPending(DuesMonth.BeforeHub)?.Until < request.Since)
        {
            return CollectionRefusals.UntilFirst;
        }

        var (refusal, bill) = DuesService.Bill(account, request.Until, request.Fen, 0, "");
        if (refusal is not null || account.Home is not { } home || account.Map.Books(home.Id) is not { } books)
        {
            return refusal ?? DuesRefusals.Nothing;
        }

        var channel = bill.Total() == 0 ? PayChannel.Credit : PayChannel.Cash;
        var taken = new TakenMoney(request.Way, request.ReceivedOn ?? account.Today, request.Line);
        return await receipts.Issue(
            account,
            Orders.NewId(),
            books.Id,
            home.Id,
            channel,
            bill,
            account.Now,
            actor,
            taken
        );
    }

    private async Task<bool> IsOnlyFinanceOfficer(Actor member, string branch)
    {
        var rights = await directory.RightsOf(member);
        var officers = (await directory.Officers(rights.Map, branch)).FindAll(static it => it.Role == Role.Finance);
        return rights.Serves(branch)
            && !officers.Exists(it =>
                it.Member != member.Member
                && (it.Node == officers[0].Node || rights.Map.Committee(it.Node) == rights.Map.Committee(branch))
            );
    }

    private async Task<(Refusal?, DuesRequest)> Complete(DuesAccount account, RequestDues request, DuesRequest it)
    {
        var (since, policy) = (
            request.Since?.FirstOfMonth() ?? account.ThisMonth,
            account.Map.PolicyOf(account.ThisMonth)
        );
        switch (it.Kind)
        {
            case DuesRequestKind.Base:
                it = it with
                {
                    Since = since,
                    Income = request.Income,
                    Fen = request.Income is { } kind && Pricing.IsFlat(kind) ? 0 : request.Fen,
                    Currency = request.Currency ?? Money.Currency,
                };
                return (
                    it.Income is not null && Pricing.IsValid(it.ToBase("", it.At), policy, account.Today)
                        ? null
                        : DuesRefusals.Base,
                    it
                );
            case DuesRequestKind.OwnCash:
                var (unpayable, bill) = DuesService.Bill(account, since, request.Fen, 0, "");
                return unpayable is not null
                    ? (unpayable, it)
                    : (null, it with { Since = bill.Lines[0].Month, Until = since, Fen = request.Fen, Note = "" });
            case DuesRequestKind.Abroad when !policy.AbroadRests:
                return (DuesRefusals.Abroad, it);
            case DuesRequestKind.Relief or DuesRequestKind.Abroad:
                var relief = it.Kind == DuesRequestKind.Relief;
                return
                    request.Months is not { } months
                    || months < 1
                    || months > (relief ? MaxReliefMonths : MaxAbroadMonths)
                    || (relief && request.Quarters is not (>= 0 and <= 3))
                    || since < account.ThisMonth.AddYears(-1)
                    || since > account.ThisMonth.AddYears(1)
                    ? (DuesRefusals.Period, it)
                    : (
                        null,
                        it with
                        {
                            Since = since,
                            Until = since.AddMonths(months - 1),
                            Quarters = relief ? request.Quarters!.Value : 0,
                        }
                    );
            case DuesRequestKind.Late:
                return account.Overdue.Any(month => account.StateOf(month) == DuesState.NeedsConsent)
                    ? (null, it with { Since = account.Overdue.First().Month, Until = account.Overdue.Last().Month })
                    : (DuesRefusals.Nothing, it);
            case DuesRequestKind.Dispute when request.Receipt == DuesMonth.BeforeHub:
                return account.PaidUntil is not { } until
                    ? (CollectionRefusals.UntilNone, it)
                    : (
                        null,
                        it with
                        {
                            Receipt = DuesMonth.BeforeHub,
                            Since = account.Months.Values.FirstOrDefault(static month => month.IsBeforeHub)?.Month
                                ?? until,
                            Until = until,
                            Barred = await database.First<string>(
                                $"select paid_until_by from dues_account where member = {it.Member} and paid_until_by is not null"
                            ),
                        }
                    );
            case DuesRequestKind.Dispute:
                return await receipts.Find(request.Receipt) is not { } receipt || receipt.Member != it.Member
                    ? (CommonRefusals.NotFound, it)
                    : (
                        receipt.DisputeUntil >= it.At ? null : DuesRefusals.Dispute,
                        it with
                        {
                            Receipt = receipt.Id,
                            Barred = receipt.EnteredBy,
                            Desk = receipt.Node,
                        }
                    );
            default:
                return (account.Granted(it.Kind, account.ThisMonth) is null ? null : DuesRefusals.Asked, it);
        }
    }
}
