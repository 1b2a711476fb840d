using Bench.Dues;
using Demo.Simulate;
using Modules.Dues;

namespace Bench.Faults;

/// <summary>
/// R23: a thousand members pay through misbehaving providers, some of them twice, while the hub is killed at random. Afterwards
/// each payment that the providers took has a receipt or exactly one refund, and the books balance.
/// </summary>
internal static class PaymentsKilled
{
    private const int Members = 1_000;
    private const int Kills = 2;
    private const int MaxRounds = 10;

    private static readonly PaymentFault[] Faults =
    [
        PaymentFault.CallbackLost,
        PaymentFault.CallbackLate,
        PaymentFault.CallbackTenTimes,
        PaymentFault.CallbackEarly,
        PaymentFault.CallbackBadlySigned,
        PaymentFault.CallbackOtherOrder,
        PaymentFault.CallbackAfterRefund,
        PaymentFault.CreateUnanswered,
        PaymentFault.Cancelled,
        PaymentFault.NoBalance,
        PaymentFault.RefundSlow,
    ];

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var rounds = new List<Round>();
        for (var round = 0; round < Math.Min(plan.Rounds, MaxRounds); round++)
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            patience.CancelAfter(TimeSpan.FromMinutes(5));
            await using var crowd = await PayingCrowd.StartAsync(Members, plan.Hub, patience.Token);
            await PayAsync(crowd, new Random(plan.Seed + round), patience.Token);
            await SettleAsync(crowd, patience.Token);
            rounds.Add(await CountAsync(crowd));
            say($"round {round + 1}: {rounds[^1]}");
        }

        return new Finding(
            "R23",
            $"{rounds.Count} rounds of {Members} members and {Kills} kills, seed {plan.Seed}",
            rounds.Sum(static it => it.Paid),
            rounds.Sum(static it => it.Lost),
            rounds.Sum(static it => it.Doubled),
            rounds.Sum(static it => it.BookFaults),
            null,
            $"{rounds.Sum(static it => it.Receipts)} receipts, {rounds.Sum(static it => it.Refunds)} refunds",
            rounds.TrueForAll(static it =>
                it is { Lost: 0, Doubled: 0, BookFaults: 0, Receipts: Members, Refunds: > 0 }
                && it.Paid == it.Receipts + it.Refunds
            )
        );
    }

    private static async Task PayAsync(PayingCrowd crowd, Random random, CancellationToken cancellation)
    {
        // One kill in each part of the crowd, while the others are in the middle of paying.
        var kills = Enumerable
            .Range(0, Kills)
            .Select(part => (part * Members / Kills) + random.Next(50, Members / Kills))
            .ToHashSet();
        crowd.Bank.Draw = () => [PaymentFault.PaidAfterClose, .. Faults.Where(_ => random.Next(16) == 0)];
        await Parallel.ForAsync(
            0,
            Members,
            new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = cancellation },
            async (member, _) =>
            {
                await (kills.Contains(member) ? crowd.Hub.CrashAsync() : Task.CompletedTask);
                for (
                    var channel = member;
                    await crowd.OrderAsync(member, channel, cancellation) is { } order;
                    channel++
                )
                {
                    // One in ten also pays on a second phone.
                    string?[] orders =
                    [
                        order,
                        member % 10 == 0 ? await crowd.OrderAsync(member, ++channel, cancellation) : null,
                    ];
                    if (
                        (await Task.WhenAll(orders.OfType<string>().Select(crowd.Bank.Pay))).Any(static it =>
                            it.State == TradeState.Paid
                        )
                    )
                    {
                        break;
                    }
                }
            }
        );
    }

    /// <summary>
    /// Open orders have to be found by the hub's own queries. Only then come the statements, which find money for
    /// closed ones.
    /// </summary>
    private static async Task SettleAsync(PayingCrowd crowd, CancellationToken cancellation)
    {
        while (
            (await crowd.Database.Query<string>($"select id from dues_order where state = 'Open'", cancellation)).Any(
                id => crowd.Bank.Orders.GetValueOrDefault(id)?.State == TradeState.Paid
            )
        )
        {
            await Task.Delay(500, cancellation);
        }

        await FetchAsync();
        while (
            await crowd.Database.First<long>($"select count(*) from dues_refund where done_at is null", cancellation)
            > 0
        )
        {
            await Task.Delay(500, cancellation);
        }

        await FetchAsync();

        Task FetchAsync() => crowd.PostAsync(0, $"/api/books/{Provision.Node}/statements", new { }, cancellation);
    }

    private static async Task<Round> CountAsync(PayingCrowd crowd)
    {
        var paid = crowd.Bank.Orders.Values.Where(static it => it.State == TradeState.Paid).ToList();
        var receipts = (await crowd.Database.Query<string>($"select id from dues_receipt")).ToHashSet();
        var accounted = paid.ConvertAll(it =>
            (receipts.Contains(it.Id) ? it.Fen : 0) + it.Refunds.Values.Sum(static refund => refund.Fen)
        );
        var books = await Balances.Read(crowd.Database, Provision.Node);
        long[] zeroes =
        [
            books.On(FundAccount.Clearing),
            books.On(FundAccount.HeldForPayer),
            books.On(FundAccount.Bank) + books.On(FundAccount.Fees) - (Members * PayingCrowd.Fen),
            await crowd.Database.First<long>($"select count(*) from dues_month where paid <> fen"),
        ];
        return new Round(
            paid.Count,
            receipts.Count,
            paid.Sum(static it => it.Refunds.Count),
            accounted.Count(static it => it < PayingCrowd.Fen),
            accounted.Count(static it => it > PayingCrowd.Fen),
            zeroes.Count(static it => it != 0) + (await LedgerCheck.FaultsAsync(crowd.Database)).Count
        );
    }

    private sealed record Round(int Paid, int Receipts, int Refunds, int Lost, int Doubled, int BookFaults);
}
