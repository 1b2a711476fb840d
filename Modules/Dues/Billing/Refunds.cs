namespace Modules.Dues;

/// <summary>The names are stored.</summary>
public enum RefundState
{
    /// <summary>The provider has accepted it.</summary>
    Processing,

    /// <summary>Hub has stopped trying. It waits for the finance officer.</summary>
    Failed,

    /// <summary>The payer got the money another way.</summary>
    Repaid,
}

/// <summary>Money on its way back to the payer.</summary>
/// <param name="State">Absent while Hub is sending it, and once the provider has paid it.</param>
/// <param name="Code">On the worklist: the provider's last error.</param>
/// <param name="Books">On the worklist: the books that hold the money.</param>
[method: ExplicitConstructor]
public sealed record DuesRefund(
    string Id,
    PayChannel Channel,
    long Fen,
    DateTimeOffset At,
    DateTimeOffset? DoneAt,
    RefundState? State = null,
    string? Code = null,
    string? Books = null
);

[method: ExplicitConstructor]
internal sealed record StoredRefund(
    string Id,
    string Payment,
    long Fen,
    DateTimeOffset At,
    int Tries,
    int Renewals,
    RefundState? State,
    string Member,
    string Books,
    PayChannel Channel,
    long Paid
);

/// <summary>
/// Sends refunds until the provider confirms or finally refuses them. Each keeps its id, so the provider pays it once.
/// One whose outcome is unknown is never given up.
/// </summary>
internal sealed class Refunds(
    CommandRunner commands,
    HubDatabase database,
    BooksDirectory directory,
    Merchants merchants,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>After so many tries a refund is on the worklist. Hub keeps trying.</summary>
    private const int StuckAfter = 3;
    private const int MaxRenewals = 2;
    private static readonly int[] PauseSeconds = [3, 6, 15, 60, 600];

    /// <summary>微信支付 may take three working days, and a weekend may lie between them.</summary>
    private static readonly TimeSpan ProcessingTime = TimeSpan.FromDays(5);

    /// <summary>Time to top up the merchant's balance or to correct a key.</summary>
    private static readonly TimeSpan RefusedTime = TimeSpan.FromDays(7);

    /// <summary>For a failed refund whose cause has been removed.</summary>
    public async Task<Refusal?> Retry(Actor actor, string id)
    {
        var rights = await directory.RightsOf(actor);
        return await Find(id) is not { } refund || !rights.Serves(rights.Map.Branch(refund.Books)?.Id) ? rights.Denied
            : refund.State != RefundState.Failed ? FundsRefusals.State
            : await commands.Run(
                (await Notify(refund)).Must(
                    $"""
                    update dues_refund set state = null, code = null, tries = 0, renewals = 0, next_at = {clock.Now()}
                    where id = {id} and state = 'Failed'
                    """
                ),
                actor.Member
            );
    }

    internal static Changes Queue(string id, string order, long fen, DateTimeOffset now) =>
        new Changes().Must(
            $"insert into dues_refund (id, payment, fen, at, next_at) values ({id}, {order}, {fen}, {now}, {now})"
        );

    /// <summary>The refunds <c>r</c> that stand on the worklist.</summary>
    internal static Sql NeedsAttention(DateTimeOffset now) =>
        $"""
            r.done_at is null and (r.state = 'Failed' or r.state is null and r.tries >= {StuckAfter}
                or r.state = 'Processing' and r.at < {now - ProcessingTime})
            """;

    internal Task<StoredRefund?> Find(string? id) => database.First<StoredRefund>(Select($"r.id = {id ?? ""}"));

    internal async Task SendDue(PayChannel channel) =>
        await JobTurn.All(
            await database.Query<StoredRefund>(Select($"r.next_at <= {clock.Now()} and o.channel = {channel}")),
            atOnce: 8,
            Send
        );

    /// <summary>Ends a failed refund whose money went back by transfer, or through the provider's own console.</summary>
    internal async Task<Changes> Repay(string? id, string voucher, DateTimeOffset now)
    {
        if (await Find(id) is not { State: RefundState.Failed } refund)
        {
            return FundsRefusals.State;
        }

        // If a statement has shown it, the money has left the bank already.
        var isBanked =
            await database.First<string>(
                $"select id from statement_line where books = {refund.Books} and id = {id} and state = 'Matched'"
            )
            is not null;
        return new Changes()
            .Must($"update dues_refund set state = 'Repaid', done_at = {now} where id = {id} and state = 'Failed'")
            .Then(isBanked ? new Changes() : Unmatch(refund))
            .Then(
                new Voucher(voucher, refund.Books, calendar.DateOf(now), "退款（另行退还）")
                    .Move(refund.Fen, FundAccount.HeldForPayer, isBanked ? FundAccount.Clearing : FundAccount.Bank)
                    .Post()
            )
            .Push(refund.Member, DuesAccounts.Place, refund.Member);
    }

    private static Sql Select(Sql which) =>
        $"""
            select r.id, r.payment, r.fen, r.at, r.tries, r.renewals, r.state, o.member, o.books, o.channel, o.paid
            from dues_refund r cross join dues_order o where o.id = r.payment and {which}
            """;

    /// <summary>A statement line for a refund that the provider did not pay goes to a person.</summary>
    private static Changes Unmatch(StoredRefund refund) =>
        new Changes().May(
            $"""
            update statement_line set booked = 0, state = 'Differs'
            where books = {refund.Books} and id = {refund.Id} and state = 'Matched'
            """
        );

    /// <summary>Changes a refund unless somebody else has ended it meanwhile.</summary>
    private static Changes Update(StoredRefund refund, Sql values) =>
        new Changes().May($"update dues_refund set {values} where id = {refund.Id} and next_at is not null");

    private async Task Send(StoredRefund refund)
    {
        var (isDone, error) = await merchants.Call(refund.Books, refund.Channel, Purpose.Refund, provider =>
            provider.Refund(refund.Payment, refund.Id, refund.Fen, refund.Paid)
        );
        var now = clock.Now();
        var next = now.AddSeconds(PauseSeconds[Math.Min(refund.Tries, PauseSeconds.Length - 1)]);
        var isClosed = error?.Code == PaymentErrors.RefundClosed.Code;
        var changes = error switch
        {
            null when isDone => Done(refund, now),
            null => Update(refund, $"state = 'Processing', code = null, tries = tries + 1, next_at = {next}"),
            // The new id follows from the old, so that a hub restored from a backup arrives at the same one.
            _ when isClosed && refund.Renewals < MaxRenewals => Update(
                refund,
                $"id = {refund.Id + "N"}, state = null, code = null, renewals = renewals + 1, next_at = {now.AddMinutes(10)}"
            ),
            _ when error.Kind == ProviderErrorKind.Individual
                    || (error.Kind == ProviderErrorKind.Lasting && now >= refund.At + RefusedTime) => Update(
                refund,
                $"state = 'Failed', code = {error.Code}, next_at = null"
            ),
            _ => Update(refund, $"code = {error.Code}, tries = tries + 1, next_at = {next}"),
        };
        await commands.Run(changes.Then(isClosed ? Unmatch(refund) : new Changes()).Then(await Notify(refund)));
    }

    private Changes Done(StoredRefund refund, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"""
                update dues_refund set done_at = {now}, next_at = null, state = null, code = null
                where id = {refund.Id} and done_at is null
                """
            )
            .Then(
                new Voucher(refund.Id, refund.Books, calendar.DateOf(now), "退款")
                    .Move(refund.Fen, FundAccount.HeldForPayer, FundAccount.Clearing)
                    .Post()
            )
            .Then(
                DuesAccounts.Notify(
                    refund.Member.Length > 0 ? [refund.Member] : [],
                    DuesNoticeKind.Refund,
                    now,
                    urgency: Urgency.Soon
                )
            );

    private async Task<Changes> Notify(StoredRefund refund) =>
        (await directory.NotifyDesks(await directory.Map(), refund.Books)).Push(
            refund.Member,
            DuesAccounts.Place,
            refund.Member
        );
}
