namespace Modules.Dues;

/// <summary>
/// Stores everybody's new month, sends reminders and opens cases; in between it follows changes of standing. It writes only
/// what differs, so a run that was cut off simply starts again.
/// </summary>
internal sealed class Billing(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    Receipts receipts,
    BooksDirectory directory,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IExpiring
{
    private const int Some = 500;
    private const int VouchersAtOnce = 100;
    private const int Attempts = 10;
    private const int CaseMonths = 6;
    internal const int FinanceStep = 3;
    private const int SecretaryStep = 5;

    private readonly BadItems _bad = new(clock);
    private Backlog? _backlog;

    /// <summary>
    /// For a command that changes books, policies or rates: everybody's months from this one on are worked out again.
    /// </summary>
    public static Sql Again(DateOnly from) =>
        $"""
            update dues_run set settings = settings + 1,
                billed = case when billed < {from} then billed else {from.AddMonths(-1)} end,
                seq = case when billed is null then (select coalesce(max(seq), 0) from organisation_change) else seq end
            """;

    internal async Task Run()
    {
        if (
            await database.First<Progress>($"select settings, billed, seq from dues_run")
            is not { Billed: { } billed } run
        )
        {
            return;
        }

        var month = calendar.DateOf(clock.Now()).FirstOfMonth();
        var backlog = _backlog is { } kept && kept.Stored == run && kept.Month == month ? kept : null;
        string[] unbilled = [];
        if (billed < month)
        {
            unbilled = backlog is { Unbilled.Length: > 0 }
                ? await BillMonth(backlog.Unbilled, billed)
                : await BillEverybody(billed);
            if (unbilled.Length == 0)
            {
                await commands.Run(
                    new Changes().May($"update dues_run set billed = {month} where settings = {run.Settings}")
                );
                run = run with { Billed = month };
            }
        }

        var (seq, unfollowed) = (backlog?.Seq ?? run.Seq, await Follow(backlog?.Unfollowed ?? []));
        while (true)
        {
            if (unfollowed.Length == 0 && seq != run.Seq)
            {
                await commands.Run(new Changes().May($"update dues_run set seq = {seq}"));
                run = run with { Seq = seq };
            }

            _backlog =
                unbilled.Length + unfollowed.Length == 0 ? null : new Backlog(run, month, unbilled, seq, unfollowed);
            var changes = await database.Query<(long Seq, string Subject)>(
                $"select seq, subject from organisation_change where seq > {seq} order by seq limit {Some}"
            );
            if (changes.Count == 0)
            {
                return;
            }

            unfollowed = [.. unfollowed.Union(await Follow([.. changes.Select(static it => it.Subject)]))];
            seq = changes[^1].Seq;
        }
    }

    /// <summary>A base counts from when it was replaced or last used. Totals stay, so balances do not change.</summary>
    public async Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        var (map, month) = (await directory.Map(), calendar.DateOf(now).FirstOfMonth());
        var policy = map.PolicyOf(month);
        var (bases, basesKept) = (month.AddYears(-policy.BaseYears), new Kept(policy.BaseYears, KeptUnit.Years));
        // Where a rise waits for January, the old base is in use until then.
        var replaced = map.PolicyOf(bases).Yearly ? new DateOnly(bases.Year, 1, 1) : bases;
        Sql unused = $"""
            since < {bases} and (
                exists (select 1 from dues_base n where n.member = dues_base.member and n.since > dues_base.since
                    and n.since <= {replaced})
                or not exists (select 1 from dues_month m where m.member = dues_base.member and m.month >= {bases}))
            """;
        Sql old =
            $"from books b cross join voucher v where v.books = b.node and v.month < {month.AddYears(-policy.VoucherYears)} and v.month < b.open_month";
        Sql oldest = $"select min(month) from voucher";
        Sql due = $"select count(*) {old}";
        return
        [
            Expiry.Rows(database, DataKind.DuesBases, basesKept, "dues_base", "since", unused),
            Expiry.Rows(
                database,
                DataKind.DuesBases,
                basesKept,
                "dues_request",
                "since",
                $"kind in ('Base', 'OwnBase') and since < {bases}"
            ) with
            {
                Oldest = $"null",
            },
            new Expiry(DataKind.Vouchers, new Kept(policy.VoucherYears, KeptUnit.Years), oldest, due, async () =>
            {
                var ids = await database.Query<string>($"select v.id {old} limit {VouchersAtOnce}");
                return
                    ids.Count > 0
                    && await commands.Run(
                        ids.Aggregate(new Changes(), static (changes, id) =>
                            changes
                                .May($"update fund_entry set attachment = null where id = {id}")
                                .May($"delete from voucher_line where voucher = {id}")
                                .May($"delete from voucher where id = {id}")
                        )
                    )
                        is null
                    ? ids.Count
                    : 0;
            }),
        ];
    }

    /// <summary>The first month of six in a row that are overdue, unless that run has had its case.</summary>
    private static DateOnly? NewCase(DuesAccount account)
    {
        if (account.Reminder.Step < SecretaryStep || account.Reminder.Month >= account.ThisMonth)
        {
            return null;
        }

        var overdue = account.Overdue.Select(static it => it.Month).ToList();
        return overdue
            .Where(first =>
                !overdue.Contains(first.AddMonths(-1))
                && Enumerable.Range(1, CaseMonths - 1).All(it => overdue.Contains(first.AddMonths(it)))
                && !account.Requests.Exists(it =>
                    it.Kind == DuesRequestKind.Case && (it.DecidedAt is null || it.Since == first)
                )
            )
            .Cast<DateOnly?>()
            .FirstOrDefault();
    }

    /// <summary>A policy, an exchange rate or the end of relief has changed the amount.</summary>
    private static bool HasNewAmount(DuesAccount it) =>
        it.Months.GetValueOrDefault(it.ThisMonth)?.Fen is { } fen
        && (it.Stored.GetValueOrDefault(it.ThisMonth) ?? it.Stored.GetValueOrDefault(it.ThisMonth.AddMonths(-1)))
            is { } before
        && before.Fen != fen;

    /// <summary>Returns the members who could not be billed.</summary>
    private async Task<string[]> BillEverybody(DateOnly from)
    {
        var unbilled = new List<string>();
        for (
            var last = "";
            await database.Query<string>(
                $"""
                select id from member m where id > {last} and (relation = 'Registered' or exists (select 1
                    from dues_account a where a.member = m.id)) order by id limit {Some}
                """
            )
                is { Count: > 0 } members;
            last = members[^1]
        )
        {
            unbilled.AddRange(await BillMonth(members, from));
        }

        return [.. unbilled];
    }

    private Task<string[]> BillMonth(IReadOnlyList<string> members, DateOnly from) => _bad.Run(members, async some =>
        {
            await UseCredits(some);
            await Bill(some, from);
        });

    private Task<string[]> Follow(string[] members) => _bad.Run(members, some => Bill(some, default));

    /// <summary>
    /// Pays the months that an overpayment covers in full, so that nobody falls into arrears over a bill of 0.00.
    /// </summary>
    private async Task UseCredits(string[] among)
    {
        string[] members =
        [
            .. await database.Query<string>(
                $"select distinct member from dues_month where member in {among} and paid > fen"
            ),
        ];
        if (members.Length > 0)
        {
            await Parallel.ForEachAsync(
                await accounts.Load(members, clock.Now(), default),
                new ParallelOptions { MaxDegreeOfParallelism = 8 },
                async (account, _) =>
                {
                    var covered = account
                        .Payable()
                        .Where(it => it.Month <= account.ThisMonth)
                        .Select(it => account.BillUpTo(it.Month))
                        .LastOrDefault(static it => it.Total() == 0);
                    if (covered is not null && account.Home is { } home)
                    {
                        // If the account changed meanwhile, the credit stays on the member's bill.
                        await commands.Run(
                            await receipts.Issue(
                                account,
                                Orders.NewId(),
                                account.Map.Books(home.Id)!.Id,
                                home.Id,
                                PayChannel.Credit,
                                covered,
                                account.Now
                            )
                        );
                    }
                }
            );
        }
    }

    private async Task Bill(string[] members, DateOnly from)
    {
        var refusal = CommonRefusals.Overtaken;
        for (var attempt = 0; attempt < Attempts && refusal == CommonRefusals.Overtaken; attempt++)
        {
            var now = clock.Now();
            var (changes, changed, reminded) = (new Changes(), new List<DuesAccount>(), new List<string>());
            foreach (var account in await accounts.Load(members, now, from))
            {
                var step = account.Overdue.Count() switch
                {
                    >= SecretaryStep => SecretaryStep,
                    >= FinanceStep => FinanceStep,
                    >= 1 => 1,
                    _ => 0,
                };
                var (reminds, first) = (step > account.Reminder.Step, NewCase(account));
                if (reminds)
                {
                    account.Reminder = (step, account.ThisMonth);
                    reminded.Add(account.Payer.Id);
                }

                if ((reminds && step >= FinanceStep) || first is not null)
                {
                    changes.Then(await Escalate(account, reminds ? step : 0, first));
                }

                if (
                    reminds
                    || first is not null
                    || DuesAccounts.Changed(account).Any()
                    || DuesAccounts.Removed(account).Any()
                    || (account.HasEnded && account.Requests.Exists(static it => it.DecidedAt is null))
                )
                {
                    changed.Add(account);
                }
            }

            refusal =
                changed.Count == 0
                    ? null
                    : await commands.Run(
                        DuesAccounts
                            .Save(changed)
                            .Then(changes)
                            .Then(DuesAccounts.Notify(reminded, DuesNoticeKind.Reminder, now))
                            .Then(
                                DuesAccounts.Notify(
                                    [.. changed.Where(HasNewAmount).Select(static it => it.Payer.Id)],
                                    DuesNoticeKind.Amount,
                                    now
                                )
                            )
                    );
        }

        if (refusal is not null)
        {
            throw new InvalidOperationException($"Dues could not be billed: {refusal.Rule}");
        }
    }

    private async Task<Changes> Escalate(DuesAccount account, int step, DateOnly? caseFrom)
    {
        var branch = account.Overdue.Last().Node;
        var officers = await directory.Officers(account.Map, branch);
        FundOfficer?[] told =
        [
            officers.Find(it => step >= FinanceStep && it.Role == Role.Finance),
            officers.Find(it => step >= SecretaryStep && it.Role != Role.Finance && it.Member != account.Payer.Id),
        ];
        var changes = DuesAccounts.Ring(
            told.OfType<FundOfficer>().Select(static it => it.Member),
            DuesOverviews.Place,
            $"{DuesOverviews.Place}/{account.ThisMonth:O}",
            Urgency.Digest,
            account.Now
        );
        return caseFrom is not { } since
            ? changes
            : changes.Must(
                DuesRequests.Insert(
                    DuesRequests.Route(
                        new DuesRequest(
                            Ids.New("d-"),
                            account.Payer.Id,
                            DuesRequestKind.Case,
                            DuesRequestState.Pending,
                            branch,
                            since,
                            since.AddMonths(CaseMonths - 1),
                            0,
                            "",
                            "",
                            account.Now
                        ),
                        officers
                    )
                )
            );
    }

    [method: ExplicitConstructor]
    private sealed record Progress(long Settings, DateOnly? Billed, long Seq);

    /// <summary>
    /// The stored progress never passes a member who could not be billed. This remembers who they are, so that only a restart
    /// goes through the others again.
    /// </summary>
    private sealed record Backlog(Progress Stored, DateOnly Month, string[] Unbilled, long Seq, string[] Unfollowed);
}
