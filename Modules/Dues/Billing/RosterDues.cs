namespace Modules.Dues;

/// <summary>
/// Dues follow the roster. Billing drops the open months of somebody who has left, so they are kept here for the case that the
/// change is undone. A merge hands over receipts and paid months, and never a base or a request. No voucher changes.
/// </summary>
internal sealed class RosterDues(HubDatabase database, HubCalendar calendar) : IFeature, IRosterFollower, INodeEnds
{
    private const string Receipt = "receipt";

    internal static Sql Columns => $"month, node, fen, policy, first_due, due, paid, receipt, first_node";

    public Sql TookPart(Sql member) => $"exists (select 1 from dues_receipt paid where paid.member = {member})";

    public async Task<Changes> Apply(RosterStep step)
    {
        var changes = new Changes().May(
            $"""
            insert into dues_month_kept (change, member, {Columns})
            select c.id, d.member, d.month, d.node, d.fen, d.policy, d.first_due, d.due, d.paid, d.receipt, d.first_node
            from roster_change c join dues_month d on d.member = c.member
            where {step.Holds} and (d.receipt is null or c.other is not null)
            """
        );
        changes.Then(await BillOpenMonthsAgain(step.First));
        return step.First.Other is { } kept ? changes.Then(await Merge(step.First, kept)) : changes;
    }

    public async Task<Changes> Undo(RosterChange change, DateTimeOffset now)
    {
        var changes = change.Other is { } kept ? await Part(change, kept) : new Changes();
        return changes
            .Then(GiveBack(change.Id, change.Member, calendar.DateOf(change.DecidedAt!.Value).FirstOfMonth()))
            .Then(await BillOpenMonthsAgain(change));
    }

    /// <summary>Puts back the months that were kept for a change. Those since its month are billed again.</summary>
    internal static Changes GiveBack(string change, string member, DateOnly month)
    {
        var before = month.AddMonths(-1);
        return new Changes()
            .May(
                $"""
                insert into dues_month (member, {Columns})
                select member, {Columns} from dues_month_kept where change = {change} on conflict do nothing
                """
            )
            .May($"delete from dues_month_kept where change = {change}")
            .May($"update dues_account set billed = {before} where member = {member} and billed > {before}")
            .May(Raise(member));
    }

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May(
            $"""
            update dues_month_kept set node = (select case when kind = 'Group' then parent else id end from node
                where id = {into}),
                first_node = coalesce(first_node, case when month < {calendar.DateOf(
                change.At
            ).FirstOfMonth()} then node end)
            where node = {node}
            """
        );

    Task<Changes> INodeEnds.Returns(NodeRow node, string? successor) =>
        Task.FromResult(
            new Changes().May(
                $"update dues_month_kept set node = first_node, first_node = null where first_node = {node.Id}"
            )
        );

    /// <summary>A month that is not billed yet follows the member, so the open ones go to the corrected branch.</summary>
    private async Task<Changes> BillOpenMonthsAgain(RosterChange change)
    {
        if (!change.IsBranchCorrection)
        {
            return new Changes();
        }

        var stored = await Months($"dues_month where member = {change.Member}");
        var kept = await Months($"dues_month_kept where change = {change.Id}");
        var changes = new Changes().May(Raise(change.Member));
        if (
            stored
                .UnionBy(kept, static it => it.Month)
                .Where(static it => it.Receipt is null)
                .MinBy(static it => it.Month)
            is not { } first
        )
        {
            return changes;
        }

        var before = first.Month.AddMonths(-1);
        return changes.May(
            $"update dues_account set billed = {before} where member = {change.Member} and billed > {before}"
        );
    }

    /// <summary>A month that both records have paid becomes a credit, which the next bill uses.</summary>
    private async Task<Changes> Merge(RosterChange merge, string kept)
    {
        var (own, theirs) = (await Months($"dues_month where member = {kept}"), await PaidMonths(merge.Member));
        var changes = new Changes();
        foreach (var paid in theirs)
        {
            var before = own.FirstOrDefault(it => it.Month == paid.Month);
            if (before is { HasReceipt: true } && paid.HasReceipt && before.Node != paid.Node)
            {
                return DuesRefusals.MergePaidTwice;
            }

            var after = before is not { HasReceipt: true }
                ? paid with
                {
                    Member = kept,
                }
                : before with
                {
                    Paid = before.Paid + paid.Paid,
                };
            Sql row = $"dues_month where member = {kept} and month = {paid.Month}";
            changes
                .May(
                    $"insert into dues_month_kept (change, member, {Columns}) select {merge.Id}, member, {Columns} from {row}"
                )
                .May($"delete from {row} and paid = {before?.Paid ?? 0}")
                .Must(
                    $"delete from dues_month where member = {merge.Member} and month = {paid.Month} and paid = {paid.Paid}"
                )
                .Must(
                    $"""
                    insert into dues_month (member, {Columns}) values ({kept}, {after.Month}, {after.Node}, {after.Fen},
                        {after.Policy}, {after.FirstDue}, {after.Due}, {after.Paid}, {after.Receipt}, {after.FirstNode})
                    """
                )
                .TouchDuties(paid.Node, paid.Month.Year);
        }

        Sql receipts = $"select {merge.Id} as change, id as key from dues_receipt where member = {merge.Member}";
        return changes
            .May(TouchedRows.Note(Receipt, receipts))
            .May($"update dues_receipt set member = {kept} where member = {merge.Member}")
            .May(Raise(merge.Member))
            .May(Raise(kept))
            .Push(kept, DuesAccounts.Place, kept);
    }

    /// <summary>Gives back what a merge has handed over, unless money has moved on those months since.</summary>
    private async Task<Changes> Part(RosterChange merge, string kept)
    {
        var before = await Months($"dues_month_kept where change = {merge.Id}");
        var now = await Months($"dues_month where member = {kept}");
        if (
            await database.First<string>(
                $"select r.id from dues_month_kept k join dues_receipt r on r.id = k.receipt where k.change = {merge.Id} and r.voided_at is not null"
            )
            is not null
        )
        {
            return DuesRefusals.MergeBooked;
        }

        var changes = new Changes();
        foreach (var handed in before.Where(it => it.Member == merge.Member && it.Receipt is not null))
        {
            var paid = before.Where(it => it.Month == handed.Month).Sum(static it => it.Paid);
            if (now.FirstOrDefault(it => it.Month == handed.Month)?.Paid != paid)
            {
                return DuesRefusals.MergeBooked;
            }

            changes.Must($"delete from dues_month where member = {kept} and month = {handed.Month} and paid = {paid}");
        }

        return changes
            .May(
                $"update dues_receipt set member = {merge.Member} where member = {kept} and id in ({TouchedRows.Keys(merge.Id, Receipt)})"
            )
            .May(Raise(kept))
            .Push(kept, DuesAccounts.Place, kept);
    }

    private Task<IReadOnlyList<DuesMonth>> PaidMonths(string member) =>
        Months($"dues_month where member = {member} and receipt is not null");

    private Task<IReadOnlyList<DuesMonth>> Months(Sql which) =>
        database.Query<DuesMonth>($"select member, {Columns} from {which}");

    /// <summary>Whatever was decided on the account before this commit is decided again.</summary>
    private static Sql Raise(string member) =>
        $"""
            insert into dues_account (member, version, step) values ({member}, 1, 0)
            on conflict (member) do update set version = dues_account.version + 1
            """;
}
