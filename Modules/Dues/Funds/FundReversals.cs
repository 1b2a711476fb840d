namespace Modules.Dues;

/// <summary>
/// Takes back entries other than income and spending. Each voucher of the entry gets its mirror image, and what the entry
/// settled is open again.
/// </summary>
internal sealed class FundReversals(HubDatabase database, FundQueries queries, Orders orders, HubCalendar calendar)
    : IFeature
{
    /// <summary>
    /// The organisation whose officers may reverse it: the sender while the money is in transit, then the receiver. Null
    /// where nobody may.
    /// </summary>
    internal static string? PlaceOf(FundEntry it) =>
        IsFinal(it)
            ? null
            : it.State switch
            {
                FundState.InTransit => it.Node,
                FundState.Done => it.Target ?? it.Node,
                _ => null,
            };

    /// <summary>Whether officers of this organisation may reverse the entry.</summary>
    internal static Refusal? Validate(FundEntry? wrong, string node) =>
        wrong is null || (wrong.Node != node && wrong.Target != node) ? CommonRefusals.NotFound
        : IsFinal(wrong) ? FundsRefusals.Final
        : wrong.State == FundState.Reversed ? FundsRefusals.Twice
        : PlaceOf(wrong) == node ? null
        : wrong.State == FundState.Done ? FundsRefusals.Arrived
        : FundsRefusals.State;

    /// <summary>The receiver says that the money did not come, or is not theirs.</summary>
    internal async Task<Changes> Refuse(
        BooksState books,
        FundEntry sent,
        Actor actor,
        string reason,
        DateTimeOffset now
    )
    {
        var reversal = sent with { Id = Ids.New("e-"), Memo = reason };
        return new Changes()
            // The sender may have been about to recall it.
            .May(
                $"update fund_entry set state = 'Refused', once = null where subject = {sent.Id} and kind = 'Reverse' and state = 'Pending'"
            )
            .Must(
                $"""
                insert into fund_entry (id, kind, state, node, source, account, fen, guarded, memo, document, subject, needs,
                    made_by, made_name, at, sent_at)
                values ({reversal.Id}, {FundKind.Reverse}, {FundState.Done}, {sent.Target}, {sent.Source}, {sent.Account},
                    {sent.Fen}, {sent.Guarded}, {reason}, '', {sent.Id}, {FundSigner.Nobody}, {actor.Member}, {actor.Name}, {now}, {now})
                """
            )
            .Then(await Post(books, reversal, sent, now));
    }

    internal async Task<Changes> Post(BooksState books, FundEntry reversal, FundEntry wrong, DateTimeOffset now)
    {
        string[] ids = [wrong.Id, $"{wrong.Id}/sent", $"{wrong.Id}/arrived"];
        var lines = await database.Query<Line>(
            $"""
            select v.id as voucher, v.books, l.holder, l.node, l.source, l.account, l.fen
            from voucher v join voucher_line l on l.voucher = v.id where v.id in {ids} order by v.id, l.nth
            """
        );
        if (lines.Any(it => books.Map.Branch(it.Holder)?.Id != it.Holder || books.Map.Books(it.Holder)?.Id != it.Books))
        {
            return FundsRefusals.PassedOn;
        }

        var changes = new Changes().Must(
            $"update fund_entry set state = 'Reversed', once = null where id = {wrong.Id} and state = {wrong.State}"
        );
        foreach (var voucher in lines.GroupBy(static it => (it.Voucher, it.Books)))
        {
            var part = voucher.Key.Voucher[wrong.Id.Length..];
            var mirror = new Voucher(
                reversal.Id + part,
                voucher.Key.Books,
                calendar.DateOf(now),
                $"冲销：{reversal.Memo}"
            ).Add(voucher.Select(static it => new Posting(it.Holder, it.Node, it.Source, it.Account, -it.Fen)));
            changes.Then(await BatchOf(wrong, part) is { } payer ? mirror.PostFor(payer, now) : mirror.Post());
        }

        var reopened = await Reopen(wrong);
        return reopened.Refusal ?? changes.Then(reopened).Then(await Cover(books, wrong, lines));
    }

    // An opening balance is corrected again instead.
    private static bool IsFinal(FundEntry it) =>
        it.Kind
            is FundKind.Ask
                or FundKind.Reverse
                or FundKind.Void
                or FundKind.Refund
                or FundKind.Repay
                or FundKind.Handover
        || OpeningBalances.IsCorrection(it.Kind, it.Account);

    /// <summary>Income that waited for a batch leaves through one, so that the reversal shows nobody the amount.</summary>
    private async Task<string?> BatchOf(FundEntry wrong, string part) =>
        wrong.Kind == FundKind.Keep ? (await orders.Find(wrong.Subject))?.Member
        : wrong.Guarded && part == "/arrived" ? wrong.Node
        : null;

    /// <summary>Whoever gives money back must still have it.</summary>
    private async Task<Changes> Cover(BooksState books, FundEntry wrong, IReadOnlyList<Line> lines)
    {
        if (lines.FirstOrDefault(static it => Balances.IsFund(it.Account) && it.Fen < 0) is not { } gained)
        {
            return new Changes();
        }

        var allocations = await queries.Allocations($"a.target = {gained.Holder} and a.source = {gained.Source}");
        var earmarked = allocations.Where(it => it.Id != wrong.Id).Sum(static it => it.Left);
        return allocations.Any(it => it.Id == wrong.Id && it.Spent > 0) ? FundsRefusals.Spent
            : -gained.Fen > books.Balances.Get(gained.Holder, gained.Source) - earmarked ? FundsRefusals.Short
            : books.Balances.StaysCovered(gained.Holder, gained.Source);
    }

    private async Task<Changes> Reopen(FundEntry wrong)
    {
        var subject = wrong.Subject ?? "";
        switch (wrong.Kind)
        {
            case FundKind.Allocate:
                return new Changes().May(
                    $"update fund_entry set state = 'Pending' where id = {subject} and kind = 'Ask' and state = 'Done' and node = {wrong.Target}"
                );
            case FundKind.Deposit:
                Sql banked =
                    $"node = {wrong.Node} and channel = 'Cash' and banked_at = {wrong.SentAt} and coalesce(way, '') <> 'Transfer'";
                return
                    await database.First<long>(
                        $"select count(*) from dues_receipt where {banked} and voided_at is not null"
                    ) > 0
                    ? FundsRefusals.VoidedSince
                    : new Changes().May($"update dues_receipt set banked_at = null where {banked}");
            case FundKind.Keep:
                return new Changes().Must(
                    $"update dues_order set state = 'Unmatched' where id = {subject} and state = 'Resolved'"
                );
            case FundKind.Adjust:
                return new Changes().May(
                    $"""
                    update statement_line set state = case when fen = 0 then 'OnlyHub' else 'Differs' end
                    where books = (select books from voucher where id = {wrong.Id}) and id = {subject} and state = 'Resolved'
                    """
                );
            default:
                return new Changes();
        }
    }

    [method: ExplicitConstructor]
    private sealed record Line(
        string Voucher,
        string Books,
        string Holder,
        string Node,
        FundSource Source,
        FundAccount Account,
        long Fen
    );
}
