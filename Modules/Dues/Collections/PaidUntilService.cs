namespace Modules.Dues;

/// <param name="Month">The last month that was paid before Hub. Absent: none was, which takes an entry back.</param>
internal sealed record EnterPaidUntil(string? RequestId, string[]? Members, DateOnly? Month = null);

/// <summary>
/// Months that were paid before Hub. They are settled without a receipt or a voucher, because their money is in the
/// opening balance or long spent.
/// </summary>
internal sealed class PaidUntilService(
    CommandRunner commands,
    DuesAccounts accounts,
    BooksDirectory directory,
    DuesCollections collections,
    HubCalendar calendar
) : IFeature
{
    /// <summary>Of the notice.</summary>
    private const string Topic = "paidUntil";
    private const int FirstYear = 2000;

    public Task<Refusal?> Enter(Actor actor, string node, EnterPaidUntil request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"paid-until {request.Month:O} {DuesCollections.Digest(request.Members)}",
            async now =>
            {
                var (refusal, scope) = SheetScope.Get(await directory.RightsOf(actor), node);
                if (scope is null || !DuesCollections.AreDifferentPeople(request.Members))
                {
                    return refusal ?? CollectionRefusals.People;
                }

                var loaded = await accounts.Load(request.Members!, now, default);
                if (loaded.Count < request.Members!.Length || !loaded.TrueForAll(it => scope.Has(it.Payer.Node)))
                {
                    return CommonRefusals.NotFound;
                }

                var month = request.Month?.FirstOfMonth();
                if (loaded.Find(it => Obstacle(it, month) is not null) is { } wrong)
                {
                    return Obstacle(wrong, month)!.About(wrong.Payer.Name);
                }

                var entered = await Apply(actor, [.. loaded.Select(it => (it, month))]);
                return DuesAccounts.Save(loaded).Then(entered);
            }
        );

    /// <summary>Money that a member pays once they are in Hub must not vanish as "paid before".</summary>
    internal Refusal? Obstacle(DuesAccount account, DateOnly? month)
    {
        if (month is not { } last)
        {
            return null;
        }

        if (account.HasEnded || account.Map.Books(account.Payer.Node) is not { OpenedAt: { } opened })
        {
            return account.HasEnded ? DuesRefusals.Nothing : FundsRefusals.NoBooks;
        }

        var began = calendar.DateOf(opened > account.Payer.CreatedAt ? opened : account.Payer.CreatedAt);
        var firstReceipt = account.Months.Values.FirstOrDefault(static it => it.HasReceipt)?.Month;
        return last.Year < FirstYear || last > began.AddYears(1) ? CollectionRefusals.UntilMonth
            : last > firstReceipt && account.WouldSettle(last).Any(it => it > firstReceipt)
                ? CollectionRefusals.UntilReceipt
            : null;
    }

    /// <summary>
    /// Changes the accounts, which the caller saves before these changes. More of the officer's own months are only
    /// proposed.
    /// </summary>
    internal async Task<Changes> Apply(Actor actor, IReadOnlyList<(DuesAccount Account, DateOnly? Month)> entries)
    {
        var (changes, changed) = (new Changes(), new List<DuesAccount>());
        foreach (var (account, month) in entries)
        {
            var isOwn = account.Payer.Id == actor.Member;
            if (isOwn && account.OwnPending(DuesMonth.BeforeHub) is { } earlier)
            {
                if (earlier.Until == month)
                {
                    continue;
                }

                changes.Must(
                    $"update dues_request set state = 'Closed', decided_at = {account.Now} where id = {earlier.Id} and decided_at is null"
                );
            }

            if (isOwn && month is { } last && account.WouldSettle(last).ToList() is [var first, ..])
            {
                var request = DuesCollections.OwnRequest(account, account.Home!.Id, first, last);
                changes.Then(await collections.CollectNow(account, request with { Receipt = DuesMonth.BeforeHub }));
            }
            else if (account.EnterPaidUntil(month))
            {
                changed.Add(account);
            }
        }

        return changes.Then(await Record(directory, actor, changed)).Audit(DuesActions.PaidUntil, "");
    }

    /// <summary>Notes who entered it, ends the objections that were upheld, and tells the members.</summary>
    internal static async Task<Changes> Record(
        BooksDirectory directory,
        Actor actor,
        IReadOnlyList<DuesAccount> changed
    )
    {
        var changes = new Changes();
        foreach (var account in changed)
        {
            var member = account.Payer.Id;
            changes.May(
                $"update dues_account set paid_until_by = {actor.Member}, paid_before = {account.PaidBefore} where member = {member}"
            );
            foreach (var it in account.Requests.Where(it => Ends(it, account)))
            {
                changes.May(
                    $"update dues_request set state = 'Closed', decided_at = coalesce(decided_at, {account.Now}) where id = {it.Id}"
                );
            }
        }

        return changed is not [var any, ..]
            ? changes
            : changes
                .Then(
                    DuesAccounts.Notify(
                        [.. changed.Select(static it => it.Payer.Id)],
                        DuesNoticeKind.Amount,
                        any.Now,
                        actor.Name,
                        topic: Topic
                    )
                )
                .Then(await directory.NotifyPaid(any.Map, changed.Select(static it => it.Payer.Node)));
    }

    private static bool Ends(DuesRequest it, DuesAccount account) =>
        it is { Kind: DuesRequestKind.Dispute, State: DuesRequestState.Granted, Receipt: DuesMonth.BeforeHub }
        || (it is { Kind: DuesRequestKind.Case, DecidedAt: null } && it.Since <= account.PaidUntil);
}
