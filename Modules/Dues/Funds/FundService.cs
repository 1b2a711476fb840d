namespace Modules.Dues;

/// <summary>
/// Makes and signs fund entries. Nothing reaches the ledger before the last signature, and everything is checked again
/// then.
/// </summary>
internal sealed class FundService(
    CommandRunner commands,
    HubDatabase database,
    BooksDirectory directory,
    FundQueries queries,
    FundPostings postings,
    FundReversals reversals,
    SpendingEvidence evidence,
    Receipts receipts,
    Orders orders,
    Refunds refunds,
    HubCalendar calendar
) : IFeature
{
    /// <summary>Answers the entry's id.</summary>
    public Task<CommandOutcome> Make(Actor actor, string node, MakeFundEntry request) =>
        commands.RunFor(actor.Member, request.RequestId, $"funds {node} {request.Kind} {request.Fen}", async now =>
        {
            var rights = await directory.RightsOf(actor);
            var (finance, leads) = (rights.Serves(node), rights.Leads(node));
            var wrong = request.Kind == FundKind.Reverse ? await queries.Entry(request.Subject) : null;
            var isPresentation = (wrong?.Kind ?? request.Kind) == FundKind.Present;
            var mayMake =
                isPresentation ? leads
                : OpeningBalances.IsCorrection(request.Kind, request.Account)
                    ? finance && rights.Serves(rights.Map.Committee(node)?.Id)
                : finance || (leads && request.Kind is null or FundKind.Spend or FundKind.Ask or FundKind.Allocate);
            if (!mayMake)
            {
                return rights.Denied;
            }

            if (request.Kind is not { } kind || await BooksState.Read(database, rights.Map, node) is not { } books)
            {
                return request.Kind is null ? CommonRefusals.Invalid : FundsRefusals.NoBooks;
            }

            var needs =
                isPresentation
                || kind is FundKind.Income or FundKind.Deposit or FundKind.Wages or FundKind.Settle or FundKind.Centre
                    ? FundSigner.Nobody
                : kind == FundKind.Handover || !finance ? FundSigner.Finance
                : leads ? FundSigner.Another
                : FundSigner.Secretary;
            var (refusal, it) = await Complete(
                books,
                request,
                new FundEntry(
                    Ids.New("e-"),
                    kind,
                    FundState.Pending,
                    rights.Map.Branch(node)!.Id,
                    request.Source ?? FundSource.Dues,
                    0,
                    PlainText.Clean(request.Memo),
                    PlainText.Clean(request.Document),
                    actor.Member,
                    actor.Name,
                    now,
                    needs
                )
            );
            var needsMemo =
                kind is FundKind.Income or FundKind.Reverse
                || (needs != FundSigner.Nobody && kind is not (FundKind.Return or FundKind.Remit or FundKind.Handover));
            refusal ??=
                Texts.Read(() => request.Memo, required: needsMemo) is null
                || Texts.Optional(() => request.Document) is null
                    ? DuesRefusals.Note
                : UsesClosedAccount(rights.Map, it) ? FundsRefusals.AccountClosed
                : it.Once is not null
                && await database.First<string>($"select id from fund_entry where once = {it.Once}") is not null
                    ? FundsRefusals.Twice
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            // An entry that could not be posted is refused at once, unless trying amounts would tell a secretary a withheld balance.
            var posted = await postings.Post(books, it, now);
            return posted.Refusal is not null && (finance || it.Node != books.Id || it.Source != FundSource.Dues)
                ? posted
                : books
                    .Claim()
                    .Must(
                        $"""
                        insert into fund_entry (id, kind, state, node, target, source, account, fen, guarded, memo,
                            document, decided_on,
                            attachment, minutes, subject, year, once, needs, made_by, made_name, at)
                        values ({it.Id}, {kind}, {it.State}, {it.Node}, {it.Target}, {it.Source}, {it.Account},
                            {it.Fen}, {it.Guarded}, {it.Memo}, {it.Document}, {it.DecidedOn},
                            {it.Attachment}, {it.Minutes}, {it.Subject}, {it.Year}, {it.Once}, {needs}, {actor.Member},
                                {actor.Name}, {now})
                        """
                    )
                    .Then(needs == FundSigner.Nobody ? posted : new Changes())
                    .Then(await directory.NotifyDesks(rights.Map, it.Node, it.Target))
                    .Audit(FundActions.Enter, it.Id)
                    .Answer(it.Id);
        });

    public Task<Refusal?> Sign(Actor actor, string id, SignFundEntry request) =>
        commands.Run(actor.Member, request.RequestId, $"{id} {request.From} {request.Agree}", async now =>
        {
            var rights = await directory.RightsOf(actor);
            if (
                await queries.Entry(id) is not { } it
                || !(rights.Oversees(it.Node) || rights.Oversees(it.Target))
                || await BooksState.Read(database, rights.Map, it.State == FundState.InTransit ? it.Target! : it.Node)
                    is not { } books
            )
            {
                return rights.Denied;
            }

            var barred = it.Check(rights);
            var mine = barred is null;
            Changes signed = (it.State, request.Agree) switch
            {
                (_, null) => CommonRefusals.Invalid,
                _ when request.From != it.State => FundsRefusals.State,
                (FundState.Pending, false) when mine || it.MadeBy == actor.Member => new Changes().Must(
                    $"update fund_entry set state = 'Refused', once = null, signed_name = {actor.Name} where id = {id} and state = 'Pending'"
                ),
                (FundState.Pending or FundState.InTransit, _) when !mine => FundsRefusals.Signer with
                {
                    GoesOutside = barred!.GoesOutside,
                },
                (FundState.Pending, true) when it.Kind != FundKind.Ask => new Changes()
                    .Must($"update fund_entry set signed_name = {actor.Name} where id = {id}")
                    .Then(await postings.Post(books, it, now)),
                (FundState.InTransit, true) => await postings.Arrive(it, now),
                (FundState.InTransit, false) when request.Reason is not null => Texts.Required(() => request.Reason)
                    is { } reason
                    ? await reversals.Refuse(books, it, actor, reason, now)
                    : DuesRefusals.Note,
                _ => FundsRefusals.State,
            };
            var notice = new FlowNotice(
                Flow.FundEntry,
                request.Agree == true,
                rights.Map.NameOf(it.Node),
                $"/org/funds?node={it.Node}"
            );
            return signed.Refusal
                ?? books
                    .Claim()
                    .Then(signed)
                    .Then(notice.Send([it.MadeBy], actor.Member, now))
                    .Then(await directory.NotifyDesks(rights.Map, it.Node, it.Target))
                    .Audit(FundActions.Sign, id);
        });

    /// <summary>Art. 19 lists what dues may pay for.</summary>
    private static Refusal? ValidatePurpose(FundEntry it) =>
        it.Account is not (>= FundAccount.Training and < FundAccount.Remitted) ? CommonRefusals.Invalid
        : it is { Source: FundSource.Dues, Account: >= FundAccount.Activities } ? FundsRefusals.Purpose
        : null;

    private static (Refusal?, FundEntry) IfAny(FundEntry it) => (it.Fen > 0 ? null : FundsRefusals.Nothing, it);

    /// <summary>Money that was allocated before its account was closed can still be spent.</summary>
    private bool UsesClosedAccount(BooksMap map, FundEntry it) =>
        it is { Kind: FundKind.Income or FundKind.Ask or FundKind.Allocate } or { Kind: FundKind.Spend, Subject: null }
        && map.PolicyOf(calendar.DateOf(it.At)).IsClosed(it.Account);

    /// <summary>The standing receipts of a collection, if it was taken at this organisation.</summary>
    private async Task<IReadOnlyList<DuesReceipt>> CollectionAt(BooksMap map, string node, string? id) =>
        map.Branch(await database.First<string>($"select node from dues_collection where id = {id ?? ""}"))?.Id == node
            ? await receipts.OfCollection(id)
            : [];

    /// <summary>Takes from the request what the kind needs, and works out the amounts that nobody types.</summary>
    private async Task<(Refusal?, FundEntry)> Complete(BooksState books, MakeFundEntry request, FundEntry it)
    {
        var (map, balances, today, isCommittee) = (
            books.Map,
            books.Balances,
            calendar.DateOf(it.At),
            it.Node == books.Id
        );
        var typed = it with { Fen = request.Fen, Account = request.Account };
        var amount = request.Fen is > 0 and <= Money.Max ? null : DuesRefusals.Amount;
        var below =
            map.Branch(request.Target) is { } target
            && map.Above(target.Id)?.Id == it.Node
            && map.Books(target.Id) is not null
                ? target.Id
                : null;
        var year = request.Year ?? today.Year - 1;
        var yearly = it with
        {
            Source = FundSource.Dues,
            Year = year,
            Once = $"{it.Kind}/{(it.Kind == FundKind.Return ? below : it.Node)}/{year}",
        };
        var correction = it with
        {
            Source = FundSource.Dues,
            Subject = request.Subject,
            Once = $"{it.Kind}/{request.Subject}",
            Guarded = true,
        };
        switch (it.Kind)
        {
            case FundKind.Income:
                // Dues reach a branch only as a return or an allocation.
                return (
                    amount
                        ?? (
                            request.Account
                                is not (FundAccount.FromAbove or (>= FundAccount.Interest and < FundAccount.Training))
                                ? CommonRefusals.Invalid
                            : !isCommittee && it.Source == FundSource.Dues ? FundsRefusals.Level
                            : null
                        ),
                    typed
                );
            case FundKind.Spend:
                return (amount ?? ValidatePurpose(typed)) is { } invalid
                    ? (invalid, it)
                    : await evidence.Attach(map, request, typed with { Subject = request.Subject });
            case FundKind.Ask:
                var above = map.Above(it.Node)?.Id;
                return (
                    amount
                        ?? ValidatePurpose(typed)
                        ?? (above is null || (request.Target ?? above) != above ? FundsRefusals.Level : null),
                    typed with
                    {
                        Target = above,
                    }
                );
            case FundKind.Allocate when below is not null:
                return (
                    amount ?? ValidatePurpose(typed),
                    typed with
                    {
                        Target = below,
                        Subject = request.Subject,
                        Once = request.Subject is null ? null : correction.Once,
                    }
                );
            case FundKind.Return or FundKind.Remit or FundKind.Present when year < 2000 || year >= today.Year:
                return (FundsRefusals.Year, it);
            case FundKind.Return when below is not null:
                var paidIn = map.Books(below)!.Id == books.Id ? await books.PaidInBy(database, below, year) : 0;
                var returned = await database.First<string>(
                    $"select id from fund_entry where target = {below} and kind = 'Return' and year = {year} and state not in ('Refused', 'Reversed')"
                );
                return request.Percent is not (> 0 and <= 100) ? (FundsRefusals.Year, it)
                    : returned is not null ? (FundsRefusals.Twice, it)
                    : paidIn > 0 && (await queries.Payers([below], year)).Any < DuesBatches.MinPayers
                        ? (FundsRefusals.Few, it)
                    : IfAny(yearly with { Target = below, Fen = Money.Share(paidIn, request.Percent.Value, 100) });
            case FundKind.Remit
                when isCommittee && (map.Above(it.Node) is not null || map.Find(it.Node)!.Parent is null):
                return IfAny(
                    yearly with
                    {
                        Target = map.Above(it.Node)?.Id,
                        Fen = await books.Remittance(database, year),
                        Guarded = await queries.HasFewPayers(books, year),
                    }
                );
            case FundKind.Present:
                return (books.ClosedYears.Contains(year) ? null : FundsRefusals.YearOpen, yearly);
            case FundKind.Wages when isCommittee:
                return (
                    amount,
                    it with
                    {
                        Fen = request.Fen,
                        Source = FundSource.PreTax,
                        Year = request.Year ?? today.Year,
                    }
                );
            case FundKind.Deposit:
                return IfAny(
                    it with
                    {
                        Fen = balances.On(FundAccount.Cash, it.Node),
                        Source = FundSource.Dues,
                        Guarded = true,
                    }
                );
            case FundKind.Settle when isCommittee && map.Books(request.Target) is not null:
                return IfAny(
                    it with
                    {
                        Fen = books
                            .Debts()
                            .FirstOrDefault(debt => (debt.Node, debt.Source) == (request.Target, it.Source))
                            ?.Fen,
                        Target = request.Target,
                        Guarded = true,
                    }
                );
            case FundKind.Centre when isCommittee:
                return IfAny(
                    it with
                    {
                        Fen = -balances.On(FundAccount.HeldForCentre),
                        Source = FundSource.Dues,
                        Guarded = true,
                    }
                );
            case FundKind.Handover:
                return (
                    null,
                    it with
                    {
                        Fen = Enum.GetValues<FundSource>().Sum(source => balances.Get(it.Node, source)),
                        Guarded = isCommittee,
                    }
                );
            case FundKind.Reverse:
                var wrong = await queries.Entry(request.Subject);
                return FundReversals.Validate(wrong, it.Node) is { } refusal
                    ? (refusal, it)
                    : (
                        null,
                        correction with
                        {
                            Fen = wrong!.Fen,
                            Source = wrong.Source,
                            Account = wrong.Account,
                            Guarded = wrong.Guarded,
                        }
                    );
            case FundKind.Void when await CollectionAt(map, it.Node, request.Subject) is [var last, ..] all:
                return (
                    null,
                    correction with
                    {
                        Fen = all.Sum(static one => one.Fen),
                        Document = $"{all[^1].Year}-{all[^1].Number:D6} ~ {last.Year}-{last.Number:D6}",
                    }
                );
            case FundKind.Void:
                return await receipts.Find(request.Subject) is { } receipt && map.Branch(receipt.Node)?.Id == it.Node
                    ? (null, correction with { Fen = receipt.Fen, Document = $"{receipt.Year}-{receipt.Number:D6}" })
                    : (CommonRefusals.NotFound, it);
            case FundKind.Refund or FundKind.Keep:
                // The money is either sent back or kept, so the two share a key.
                return await orders.Find(request.Subject) is { } order && map.Branch(order.Books)?.Id == it.Node
                    ? (null, correction with { Fen = order.Paid, Once = $"{OrderState.Unmatched}/{order.Id}" })
                    : (CommonRefusals.NotFound, it);
            case FundKind.Repay:
                return await refunds.Find(request.Subject) is { } refund && map.Branch(refund.Books)?.Id == it.Node
                    ? (null, correction with { Fen = refund.Fen })
                    : (CommonRefusals.NotFound, it);
            case FundKind.Adjust when request.Account == FundAccount.Surplus:
                return OpeningBalances.Complete(books, it, request.Fen);
            case FundKind.Adjust:
                return await queries.OpenLine(map, it.Node, request.Subject) is not { } line
                    ? (CommonRefusals.NotFound, it)
                    : (
                        request.Account is FundAccount.Bank or FundAccount.Fees ? null : CommonRefusals.Invalid,
                        correction with
                        {
                            Fen = line.Booked - line.Fen,
                            Account = request.Account,
                        }
                    );
            default:
                return (FundsRefusals.Level, it);
        }
    }
}
