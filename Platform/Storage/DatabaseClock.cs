namespace Platform.Storage;

/// <summary>The database's clock, which is the one that all nodes can read.</summary>
public static class DatabaseClock
{
    /// <returns>Its time, and how far the given clock is ahead of it at least. A slow answer never counts as a difference.</returns>
    public static async Task<(DateTimeOffset Now, TimeSpan Ahead)> CompareAsync(
        HubDatabase database,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var requested = clock.GetUtcNow();
        var now = await NowAsync(database, cancellation);
        var answered = clock.GetUtcNow();
        return (
            now,
            now < requested ? requested - now
            : now > answered ? answered - now
            : TimeSpan.Zero
        );
    }

    public static async Task<DateTimeOffset> NowAsync(HubDatabase database, CancellationToken cancellation) =>
        DateTimeOffset.FromUnixTimeMilliseconds(
            await database.FirstAsync<long>(
                database.Product == "sqlite"
                    ? "select cast(unixepoch('subsec') * 1000 as bigint)"
                    : "select (extract(epoch from clock_timestamp()) * 1000)::bigint",
                null,
                cancellation
            )
        );
}
