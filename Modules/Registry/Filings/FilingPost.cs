using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Modules.Registry;

/// <summary>
/// Tries once to deliver a filing. The caller stores the result, in one transaction with everything that depends on it.
/// </summary>
public sealed class FilingPost(
    IFilingPort port,
    RestoreHold hold,
    IOptions<TransferOptions> options,
    ILogger<FilingPost> log
) : IFeature
{
    private static readonly TimeSpan LongestRetry = TimeSpan.FromHours(1);

    /// <summary>Whether there is a receipt now, and what is to be written down: that, or when to try again.</summary>
    // A filing that was delivered and whose receipt was not written down is delivered again, under the same id.
    public async Task<(bool IsReceipted, Changes Noted)> Send(
        Filing filing,
        DateTimeOffset now,
        CancellationToken cancellation = default
    )
    {
        if (await hold.IsOn())
        {
            return (
                false,
                new Changes().Must(
                    $"update filing set next_at = {now + options.Value.FilingRetry} where id = {filing.Id} and receipt is null"
                )
            );
        }

        string? receipt = null;
        try
        {
            receipt = await port.Deliver(filing, cancellation);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            log.Fault(fault, $"Delivering filing {filing.Id}", LogLevel.Warning);
        }

        var wait = TimeSpan.FromTicks(
            Math.Min(LongestRetry.Ticks, options.Value.FilingRetry.Ticks << Math.Min(filing.Attempts, 16))
        );
        DateTimeOffset? next = receipt is null ? now + wait : null,
            receiptAt = receipt is null ? null : now;
        return (
            receipt is not null,
            new Changes().Must(
                $"""
                update filing set attempts = {filing.Attempts + 1}, next_at = {next}, receipt = {receipt},
                    receipt_at = {receiptAt}
                where id = {filing.Id} and receipt is null
                """
            )
        );
    }

    /// <summary>Puts a filing into the queue, once.</summary>
    public static Sql Queue(string id, string matter, FilingTo to, string addressee, string body, DateTimeOffset at) =>
        $"""
            insert into filing (id, matter, sent_to, addressee, body, queued_at, next_at, attempts)
            values ({id}, {matter}, {to}, {addressee}, {body}, {at}, {at}, 0) on conflict do nothing
            """;
}
