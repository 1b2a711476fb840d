namespace Modules.Dues;

/// <summary>Bills each month, and follows branches that move. A new month does not hold up the moves.</summary>
[PartOf(OptionalPart.Dues)]
internal sealed class DuesClock(HubDatabase database, Billing billing, BranchMoves moves) : IFeature, IJob
{
    public JobInfo Info { get; } =
        new("dues-billing", "生成党费账单", "Bill dues") { IsHeavy = true, RetriesWithin = BadItems.RetriedWithin };

    public async ValueTask<bool> IsEnabled() =>
        await database.First<string>($"select node from books limit 1") is not null;

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        await JobTurn.RunInBackground(billing.Run, nameof(billing));
        await JobTurn.RunInBackground(moves.Follow, nameof(moves));
    }
}

/// <summary>Asks providers about orders, refunds and statements. A slow provider holds up no other.</summary>
[PartOf(OptionalPart.Dues)]
internal sealed class PaymentClock(DuesClock dues, Orders orders, Refunds refunds, Statements statements)
    : IFeature,
        IJob
{
    private bool _hasRun;

    public JobInfo Info { get; } =
        new("dues-payments", "党费查单、退款和对账", "Check payments, refunds and statements")
        {
            Patience = TimeSpan.FromHours(1),
            SendsOut = true,
        };

    public ValueTask<bool> IsEnabled() => dues.IsEnabled();

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var isFirst = !_hasRun;
        _hasRun = true;
        foreach (var channel in Merchants.Channels)
        {
            await JobTurn.RunInBackground(() => orders.QueryDue(channel, all: isFirst), $"{channel} orders");
            await JobTurn.RunInBackground(() => refunds.SendDue(channel), $"{channel} refunds");
            await JobTurn.RunInBackground(() => statements.FetchDue(channel), $"{channel} statements");
        }
    }
}
