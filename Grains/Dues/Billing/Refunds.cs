using Dapper;
using Storage;

namespace Grains.Dues;

/// <summary>Money on its way back to the payer.</summary>
[method: ExplicitConstructor]
public sealed record DuesRefund(string Id, PayChannel Channel, long Fen, DateTimeOffset At, DateTimeOffset? DoneAt);

/// <summary>Sends refunds until the provider confirms them. Each keeps its id, so the provider pays it once.</summary>
public sealed class Refunds(
    CommandRunner commands,
    HubDatabase database,
    BooksDirectory directory,
    Merchants merchants,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>After so many tries a refund is on the worklist. Hub keeps trying.</summary>
    internal const int StuckAfter = 3;
    private static readonly int[] PauseSeconds = [3, 6, 15, 60, 600];

    internal static Changes Queue(string id, string order, long fen, DateTimeOffset now) =>
        new Changes().Must(
            $"insert into dues_refund (id, payment, fen, at, next_at) values ({id}, {order}, {fen}, {now}, {now})"
        );

    internal async Task SendDue()
    {
        var due = await database.Query<DueRefund>(
            $"""
            select r.id, r.payment, r.fen, r.tries, o.member, o.books, o.channel, o.paid from dues_refund r
                join dues_order o on o.id = r.payment where r.next_at <= {clock.Now()}
            """
        );
        await Parallel.ForEachAsync(due, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (it, _) =>
        {
            var done = await merchants.Call(it.Books, it.Channel, provider =>
                provider.Refund(it.Payment, it.Id, it.Fen, it.Paid)
            );
            var now = clock.Now();
            var changes = await directory.TellDesks(await directory.Map(), it.Books);
            await commands.Run(
                done
                    ? changes
                        .Must(
                            $"update dues_refund set done_at = {now}, next_at = null where id = {it.Id} and done_at is null"
                        )
                        .Then(
                            new Voucher(it.Id, it.Books, calendar.DateOf(now), "退款")
                                .Move(it.Fen, FundAccount.HeldForPayer, FundAccount.Clearing)
                                .Post()
                        )
                        .Then(
                            DuesAccounts.Notify(
                                it.Member.Length > 0 ? [it.Member] : [],
                                DuesNoticeKind.Refund,
                                now,
                                urgency: Urgency.Soon
                            )
                        )
                        .Tell(it.Member, DuesAccounts.Place, it.Member)
                    : changes.May(
                        $"""
                        update dues_refund set tries = tries + 1, next_at = {now.AddSeconds(
                            PauseSeconds[Math.Min(it.Tries, PauseSeconds.Length - 1)]
                        )}
                        where id = {it.Id} and done_at is null
                        """
                    )
            );
        });
    }

    [method: ExplicitConstructor]
    private sealed record DueRefund(
        string Id,
        string Payment,
        long Fen,
        int Tries,
        string Member,
        string Books,
        PayChannel Channel,
        long Paid
    );
}
