using Microsoft.Extensions.Logging.Abstractions;
using Modules.Dues;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Bench.Past;

/// <summary>Everybody outside the headquarters, which has books of its own, has paid each month. Each month is closed.</summary>
internal static class PastDues
{
    private const long Income = 500_000;
    private const long Fen = 5_000;

    public static async Task AddAsync(PastWriter writer, int years, DateTimeOffset today)
    {
        var current = HubCalendar.Usual.DateOf(today).FirstOfMonth();
        var (first, database) = (current.AddYears(-years), writer.Database);
        var books = (
            await database.First<string>(
                $"select b.node from books b join node n on n.id = b.node where n.parent is null"
            )
        )!;
        await writer.Execute(
            $"""
            delete from past_member where relation <> 'Registered' or id in (select member from dues_base)
                or exists (select 1 from books b join node n on n.id = b.node
                    where n.parent is not null and substr(past_member.path, 1, length(n.path)) = n.path)
            """
        );
        await writer.Execute($"update books set first_month = {first}, open_month = {first} where node = {books}");
        await writer.Execute(
            $"""
            insert into dues_base (member, since, kind, fen, currency, entered_by, at)
            select id, {first}, {IncomeKind.Monthly}, {Income}, {Money.Currency}, '', since from past_member
            """
        );
        await writer.Execute($"delete from dues_month where member in (select id from past_member)");
        await writer.Execute($"delete from dues_account where member in (select id from past_member)");
        await writer.Execute(
            $"""
            insert into dues_account (member, version, billed, step, step_month)
            select id, 1, {current.AddMonths(-1)}, 0, {current.AddMonths(-1)} from past_member
            """
        );
        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        for (var month = first; month < current; month = month.AddMonths(1))
        {
            var at = HubCalendar.Usual.At(month.AddDays(9), new TimeOnly(12, 30));
            await PayAsync(writer, books, month, at);
            var voucher = new Voucher($"past/{month:O}", books, month.AddDays(9), $"收 {month.Month} 月党费（汇总）");
            foreach (
                var (fen, branch) in await database.Query<(long, string)>(
                    $"select count(*) * {Fen}, branch from past_member group by branch"
                )
            )
            {
                voucher.Move(fen, FundAccount.Bank, FundAccount.Dues, creditNode: branch);
            }

            await CommitAsync(voucher.Post());
            await CommitAsync(await Closing.Freeze(database, books, month, "财务", at.AddMonths(1)));
        }

        await CommitAsync(new Changes().Must(Billing.Again(current)));

        async Task CommitAsync(Changes changes)
        {
            if (
                await journal.AppendAsync(new RelationWrites { Writes = changes.Writes })
                is var outcome
                    and not Commit.Done
            )
            {
                throw new InvalidOperationException($"The dues of the past could not be recorded: {outcome}.");
            }
        }
    }

    private static async Task PayAsync(PastWriter writer, string books, DateOnly month, DateTimeOffset at)
    {
        Sql receipt = $"{Guid.NewGuid().ToString("N")[..16]} || nth";
        await writer.Execute(
            $"""
            insert into dues_month (member, month, node, fen, policy, first_due, due, paid, receipt)
            select id, {month}, branch, {Fen}, 0, {month.EndOfMonth()}, {month.EndOfMonth()}, {Fen}, {receipt} from past_member;
            insert into dues_receipt (id, member, books, year, number, node, branch, name, channel, fen, bill, at, banked_at)
            select {receipt}, id, {books}, {month.Year},
                row_number() over (order by nth) + {await writer.Database.First<long>(
                $"select coalesce(max(number), 0) from dues_receipt where books = {books} and year = {month.Year}"
            )},
                branch, branch_name, name, 'Cash', {Fen}, {new DuesBill([new BillLine(month, Fen, null)]).ToJson()}, {at}, {at}
            from past_member;
            insert into dues_batch (id, node, month, fen)
            select {month} || '/' || branch, branch, {month}, count(*) * {Fen} from past_member group by branch
            """
        );
    }
}
