using Platform.Storage.Queries;

namespace Modules.Dues;

/// <summary>What a member is notified of. The names are stored.</summary>
public enum DuesNoticeKind
{
    Receipt,
    Refund,
    Void,
    Base,
    Amount,
    Look,
    Decision,
    Reminder,
}

/// <summary>It never holds an amount.</summary>
/// <param name="Officer">The name of the person who did it; empty if Hub did.</param>
[method: ExplicitConstructor]
public sealed record DuesNotice(DateTimeOffset At, DuesNoticeKind Kind, string Officer)
{
    /// <summary>Says more than the kind: <c>paidUntil</c>.</summary>
    public string? Topic { get; init; }
}

/// <summary>Loads and saves members' dues: one member or a thousand, with the same statements.</summary>
public sealed class DuesAccounts(HubDatabase database, BooksDirectory directory, HubCalendar calendar) : IFeature
{
    /// <summary>The kind of live notice, and the place in the inbox.</summary>
    public const string Place = "dues";
    public const string Path = "/me/dues";

    /// <summary>A larger change reaches devices when they next read.</summary>
    private const int MaxTold = 200;

    internal async Task<DuesAccount?> Load(string? member, DateTimeOffset now) =>
        member is null ? null : (await Load([member], now, default)).FirstOrDefault();

    /// <param name="from">Paid months before this one are left out.</param>
    internal async Task<List<DuesAccount>> Load(string[] members, DateTimeOffset now, DateOnly from)
    {
        // The versions come first: anything that changes after this reading makes the commit fail.
        var payers = await database.Query<Payer>(
            $"""
            select m.id, m.name, m.node, m.category, m.relation, m.joined_on, m.arrived_on, m.created_at,
                coalesce(a.version, 0) as version, a.billed, coalesce(a.step, 0) as step, a.step_month, a.paid_before
            from member m left join dues_account a on a.member = m.id where m.id in {members}
            """
        );
        from = payers.Select(it => it.Billed ?? from).Append(from).Min();
        return await Reads.Together(() => Load(payers, members, now, from));
    }

    private async Task<List<DuesAccount>> Load(
        IReadOnlyList<Payer> payers,
        string[] members,
        DateTimeOffset now,
        DateOnly from
    )
    {
        var books = directory.Map();
        var months = database.Query<DuesMonth>(
            $"""
            select * from dues_month where member in {members} and month >= {from}
            union all select * from dues_month where member in {members} and month < {from} and receipt is null
            """
        );
        var bases = database.Query<DuesBase>($"select * from dues_base where member in {members} order by since");
        var requests = database.Query<DuesRequest>(
            $"select * from dues_request where member in {members} order by at, id"
        );
        var past = database.Query<PastStanding>(RosterAsItWas.EarlierStandings(members));
        var admissions = database.Query<AdmissionDates>(
            $"select member, day, at from development_step where member in {members} and step = 'Admitted' order by version"
        );
        var map = await books;
        var monthsOf = (await months).ToLookup(static it => it.Member);
        var basesOf = (await bases).ToLookup(static it => it.Member);
        var requestsOf = (await requests).ToLookup(static it => it.Member);
        var pastOf = (await past).ToLookup(static it => it.Member);
        var admissionsOf = (await admissions).ToLookup(static it => it.Member);
        return
        [
            .. payers.Select(it =>
                new DuesAccount(it, map, calendar, now)
                {
                    LoadedFrom = it.Billed is null ? default : from,
                    Stored = monthsOf[it.Id].ToDictionary(static month => month.Month),
                    Bases = [.. basesOf[it.Id]],
                    Requests = [.. requestsOf[it.Id]],
                    Past = pastOf[it.Id],
                    Admission = admissionsOf[it.Id].LastOrDefault(),
                }.Reprice()
            ),
        ];
    }

    /// <summary>Months ahead are stored only once they are paid.</summary>
    internal static IEnumerable<DuesMonth> Changed(DuesAccount account) =>
        account.Months.Values.Where(it =>
            account.Stored.TryGetValue(it.Month, out var stored)
                ? stored != it
                : it.Month <= account.ThisMonth || it.Receipt is not null
        );

    internal static IEnumerable<DateOnly> Removed(DuesAccount account) =>
        account.Stored.Keys.Where(it => !account.Months.ContainsKey(it));

    /// <summary>
    /// The months that have changed, as they were and as they are: a month can move to another branch.
    /// </summary>
    private static IEnumerable<DuesMonth> Touched(DuesAccount account) =>
        Changed(account).Concat(account.Stored.Values.Where(it => account.Months.GetValueOrDefault(it.Month) != it));

    /// <summary>
    /// Writes what has changed, and fails if any of the accounts was changed by someone else meanwhile.
    /// </summary>
    internal static Changes Save(params IReadOnlyList<DuesAccount> accounts)
    {
        var changes = new Changes()
            .Insert($"dues_account (member, version, billed, step, step_month)", accounts, AccountRow, NextVersion)
            .Insert(
                $"dues_month (member, month, node, fen, policy, first_due, due, paid, receipt)",
                accounts.SelectMany(Changed),
                static it =>
                    $"{it.Member}, {it.Month}, {it.Node}, {it.Fen}, {it.Policy}, {it.FirstDue}, {it.Due}, {it.Paid}, {it.Receipt}",
                $"""
                on conflict (member, month) do update set node = excluded.node, fen = excluded.fen, policy = excluded.policy,
                    first_due = excluded.first_due, due = excluded.due, paid = excluded.paid, receipt = excluded.receipt
                """
            )
            .TouchDuties([
                .. accounts.SelectMany(Touched).Select(static it => (it.Node, (int?)it.Month.Year)).Distinct(),
            ]);
        foreach (var account in accounts)
        {
            var member = account.Payer.Id;
            foreach (var month in Removed(account))
            {
                changes.May($"delete from dues_month where member = {member} and month = {month}");
            }

            foreach (var (from, month) in account.Moved)
            {
                if (account.Map.Books(from) is { } books)
                {
                    changes.Then(
                        new DuesVouchers(account.Map, Ids.New("v-"), books.Id, account.Today, "预交党费随组织关系划转")
                            .Credit(month.Node, month.Paid, FundAccount.Dues, from)
                            .Post(account)
                    );
                }
            }

            if (account.HasEnded)
            {
                changes
                    .May(
                        $"update dues_request set state = 'Closed', decided_at = {account.Now} where member = {member} and decided_at is null and kind <> 'Identity'"
                    )
                    .May(Notification.Seen(member, Place, account.Now));
            }

            if (account.Payer.Step > 0 && !account.Overdue.Any())
            {
                changes.May(DropReminders(member, account.Now));
            }

            if (accounts.Count <= MaxTold)
            {
                changes.Push(member, Place, member);
            }
        }

        return changes;
    }

    /// <summary>A line in the members' notices, and a message to their phones if it stays unread.</summary>
    internal static Changes Notify(
        IReadOnlyList<string> members,
        DuesNoticeKind kind,
        DateTimeOffset now,
        string officer = "",
        Urgency urgency = Urgency.Digest,
        string? topic = null
    )
    {
        var changes = new Changes().Insert(
            $"dues_notice (member, at, kind, officer, topic)",
            members,
            it => $"{it}, {now}, {kind}, {officer}, {topic}",
            $"on conflict do nothing"
        );
        return urgency == Urgency.Never
            ? changes
            : changes.Then(Ring(members, Place, $"{Place}/{now.ToUnixTimeMilliseconds()}", urgency, now));
    }

    internal static Changes Ring(
        IEnumerable<string> members,
        string place,
        string line,
        Urgency urgency,
        DateTimeOffset now
    ) => InboxLines.AddForEach(members, line, urgency, place, now);

    /// <summary>A line of the inbox stays unread if it also stands for another notice of the same moment.</summary>
    private static Sql DropReminders(string member, DateTimeOffset now)
    {
        Sql reminders = $"""
            member = {member} and place = {Place} and not exists (select 1 from dues_notice n
                where n.member = inbox.member and n.at = inbox.at and n.kind <> 'Reminder')
            """;
        return InboxLines.MarkRead(reminders, now);
    }

    // A version that is not the next one becomes null, which the table refuses.
    private static Sql NextVersion =>
        $"""
            on conflict (member) do update set version = case when dues_account.version + 1 = excluded.version then excluded.version end,
                billed = excluded.billed, step = excluded.step, step_month = excluded.step_month
            """;

    private static Sql AccountRow(DuesAccount it) =>
        $"{it.Payer.Id}, {it.Payer.Version + 1}, {(it.Months.Count > 0 ? it.ThisMonth : it.Payer.Billed)}, {(it.Overdue.Any() ? it.Reminder.Step : 0)}, {it.Reminder.Month}";
}
