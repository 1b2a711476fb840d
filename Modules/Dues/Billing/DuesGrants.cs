using Platform.Storage.Queries;

namespace Modules.Dues;

/// <summary>Ends relief, quarterly payment or a stay abroad that was granted.</summary>
/// <param name="From">The first month without it. If it is absent, the grant is taken back altogether.</param>
internal sealed record EndDuesGrant(string? RequestId, [Text(200)] string? Reason, DateOnly? From = null);

/// <summary>An officer who may grant a request about dues may also end the grant.</summary>
internal sealed class DuesGrants(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    BooksDirectory directory
) : IFeature
{
    /// <summary>A grant that has run out stays in the list for so many months.</summary>
    private const int ListedMonths = 2;

    private static readonly string[] Kinds =
    [
        nameof(DuesRequestKind.Relief),
        nameof(DuesRequestKind.Quarterly),
        nameof(DuesRequestKind.Abroad),
    ];

    public Task<Refusal?> End(Actor actor, string id, EndDuesGrant request) =>
        commands.Run(actor.Member, request.RequestId, $"end {id} {request.From:O}", async now =>
        {
            var rights = await directory.RightsOf(actor);
            var member = await database.First<string>(
                $"select member from dues_request where id = {id} and kind in {Kinds}"
            );
            if (
                await accounts.Load(member, now) is not { } account
                || account.Requests.Find(it => it.Id == id) is not { } grant
            )
            {
                return rights.Denied;
            }

            if (DuesRequests.Check(rights, grant) is { } barred)
            {
                return barred;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return DuesRefusals.Note;
            }

            var from = request.From?.FirstOfMonth() ?? grant.Since;
            if (grant.State != DuesRequestState.Granted || from > grant.Until)
            {
                return DuesRefusals.GrantOver;
            }

            var ended =
                from <= grant.Since
                    ? grant with
                    {
                        State = DuesRequestState.Closed,
                    }
                    : grant with
                    {
                        Until = from.AddMonths(-1),
                    };
            account.Requests[account.Requests.IndexOf(grant)] = ended;
            return DuesAccounts
                .Save(RepriceWithGrace(account))
                .Must(
                    $"update dues_request set state = {ended.State}, until = {ended.Until}, answer = {reason} where id = {id} and state = {grant.State}"
                )
                .Then(DuesAccounts.Notify([grant.Member], DuesNoticeKind.Decision, now, actor.Name, Urgency.Never))
                .Then(
                    new DecisionRecord(RemedyKind.Dues, id)
                    {
                        Word = $"{grant.Kind} {grant.Since:yyyy-MM} {grant.Until:yyyy-MM}",
                        Members = [grant.Member],
                    }.Store(actor, reason, now)
                )
                .Then(await directory.NotifyDesks(account.Map, grant.Desk))
                .Audit(DuesActions.End, id);
        });

    /// <summary>The grants of this desk that the reader may end, without what the members wrote.</summary>
    internal static async Task<DuesRequest[]> At(
        HubDatabase database,
        FundRights rights,
        string node,
        DateOnly today
    ) => !rights.Leads(node) ? [] : [.. (
                    await database.Query<DuesRequest>(
                        $"""
                        select r.*, m.name from dues_request r join member m on m.id = r.member
                        where r.state = 'Granted' and r.kind in {Kinds}
                            and r.desk in (select {node} union select node from node_successor where successor = {node})
                            and (r.until is null or r.until >= {today.FirstOfMonth().AddMonths(-ListedMonths)})
                        order by r.decided_at desc, r.id limit {Paging.Max}
                        """
                    )
                ).Where(it => DuesRequests.MayDecide(rights, it)).Select(static it => it with { Note = "", Answer = "" })];

    /// <summary>Nobody falls into arrears by having relied on a grant: what it had put off is due at the end of next month.</summary>
    private static DuesAccount RepriceWithGrace(DuesAccount account)
    {
        var (before, grace) = (account.Months.ToDictionary(), account.Today.EndOfMonth(1));
        foreach (
            var month in account
                .Reprice()
                .Months.Values.Where(it => it.Receipt is null && it.Month <= account.ThisMonth)
                .ToList()
        )
        {
            var granted = before.GetValueOrDefault(month.Month)?.Due;
            var due = granted < grace ? granted : grace;
            if (month.Due < due)
            {
                account.Months[month.Month] = month with { FirstDue = due, Due = due };
            }
        }

        return account;
    }
}
