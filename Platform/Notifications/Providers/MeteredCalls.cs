using System.Data.Common;
using System.Globalization;
using Microsoft.Extensions.Logging;

namespace Platform.Notifications;

/// <summary>Counts the calls that use up a provider's monthly quota. Counting never fails the call.</summary>
/// <param name="database">Absent in <c>hub check</c>, which stores nothing.</param>
public sealed class MeteredCalls(
    TimeProvider clock,
    HubCalendar calendar,
    ILogger<MeteredCalls> log,
    HubDatabase? database = null
) : IFeature
{
    private string Month => calendar.DateOf(clock.Now()).ToString("yyyy-MM", CultureInfo.InvariantCulture);

    internal async Task Count(DeliveryChannel way)
    {
        Sql count = $"""
            insert into metered_calls (channel, month, calls) values ({way}, {Month}, 1)
            on conflict (channel, month) do update set calls = metered_calls.calls + 1
            """;
        try
        {
            await (database?.Execute(count) ?? Task.CompletedTask);
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            log.Fault(fault, "Counting a provider's call", LogLevel.Warning);
        }
    }

    /// <summary>Null for a channel whose calls are not counted.</summary>
    internal async Task<long?> ThisMonth(DeliveryChannel way, CancellationToken cancellation) =>
        way != DeliveryChannel.DingTalk || database is null
            ? null
            : await database.First<long>(
                $"select calls from metered_calls where channel = {way} and month = {Month}",
                cancellation
            );
}
