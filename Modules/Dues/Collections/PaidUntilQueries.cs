namespace Modules.Dues;

/// <param name="IsOwnEntry">It rests on what a finance officer has entered about themselves.</param>
public sealed record PaidUntilLine(DateOnly Month, bool IsOwnEntry);

/// <summary>Up to which month people have paid without a gap. It tells no amount, and nothing about the running month.</summary>
public sealed class PaidUntilQueries(
    HubDatabase database,
    BooksDirectory directory,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>Null for a reader who may not see who has paid. Somebody of whom nothing is known has no line.</summary>
    public async Task<Dictionary<string, PaidUntilLine>?> Find(
        Actor actor,
        string branch,
        string[] members,
        DateOnly upTo
    )
    {
        var rights = await directory.RightsOf(actor);
        return rights.Leads(branch) || rights.Serves(branch) ? await Read(members, upTo) : null;
    }

    /// <summary>How many are known to have paid that month, once it is over.</summary>
    public async Task<int> CountPaid(string[] members, DateOnly month) =>
        (await Read(members, month)).Values.Count(it => it.Month == month.FirstOfMonth());

    private async Task<Dictionary<string, PaidUntilLine>> Read(string[] members, DateOnly upTo)
    {
        var last = new[] { upTo, calendar.DateOf(clock.Now()).AddMonths(-1) }.Min().FirstOfMonth();
        var rows = await database.Query<(string Member, DateOnly Month, bool IsOwnEntry)>(
            $"""
            select d.member, max(d.month), 0 from dues_month d
            where d.member in {members} and (d.month <= {last} or d.receipt = {DuesMonth.BeforeHub})
                and not exists (select 1 from dues_month gap where gap.member = d.member and gap.month <= d.month
                    and gap.receipt is null and coalesce(gap.fen, 1) <> 0)
            group by d.member
            union all
            select member, paid_before, case when paid_until_by = member then 1 else 0 end from dues_account
            where member in {members} and paid_before is not null
            """
        );
        return rows.OrderByDescending(static it => it.Month)
            .DistinctBy(static it => it.Member)
            .ToDictionary(
                static it => it.Member,
                it => new PaidUntilLine(it.Month < last ? it.Month : last, it.IsOwnEntry)
            );
    }
}
