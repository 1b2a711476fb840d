using Dapper;
using Storage;

namespace Grains.Media;

/// <summary>What a round took away.</summary>
/// <param name="Uploads">Pictures and recordings, with their thumbnails, that nothing refers to.</param>
/// <param name="Files">Files or rows of bytes that no upload names.</param>
public sealed record Cleaned(int Sessions, int Uploads, int Files);

/// <summary>
/// Takes away what nobody can reach any more: sessions that have expired, old lines of inboxes, and uploads that went into no message and no
/// dossier within <see cref="Age"/>. Safe to run anywhere at any time.
/// </summary>
public sealed class CleanUp(HubDatabase database, MediaStore media, TimeProvider time) : IFeature
{
    public static readonly TimeSpan Age = TimeSpan.FromDays(1);
    /// <summary>How long the hub remembers what it told people.</summary>
    private static readonly TimeSpan Told = TimeSpan.FromDays(90);
    private const int ReadingMonths = 13;
    /// <summary>Uploads deleted in one go: a SQLite database has one writer.</summary>
    private const int Some = 200;

    private const string SessionsSql = "delete from session where expires_at < @Now";

    /// <summary>Up to here uploads have been looked at. What is referred to mostly stays so; the first round after a start looks at all.</summary>
    private DateTimeOffset _seen = DateTimeOffset.UnixEpoch;

    public async Task<Cleaned> RunAsync(CancellationToken cancellation = default)
    {
        var now = time.GetUtcNow();
        var sessions = await database.WriteAsync(
            (connection, transaction) => connection.ExecuteAsync(
                new CommandDefinition(SessionsSql, new { Now = now }, transaction, cancellationToken: cancellation)),
            cancellation);
        await database.Execute($"delete from reach where at < {now - Told}", cancellation);
        await database.Execute($"delete from channel_minute where at < {now - Told}", cancellation);
        await database.Execute($"delete from inbox where at < {now - Told}", cancellation);
        var oldest = DateOnly.FromDateTime(now.UtcDateTime).AddMonths(-ReadingMonths);
        await database.Execute($"delete from reading where day < {oldest}", cancellation);
        await database.Execute($"delete from study_opened where at < {now.AddMonths(-ReadingMonths)}", cancellation);
        await database.Execute($"update reading set cleared_item = null where cleared_item is not null and day < {DateOnly.FromDateTime((now - Age).UtcDateTime)}", cancellation);
        await database.Execute($"delete from quiz_answer where day < {oldest}", cancellation);
        await database.Execute($"delete from address_code where at < {now - Age}", cancellation);
        var (before, uploads) = (now - Age, 0);
        while (await media.OrphansAsync(_seen, before, Some, cancellation) is { Count: > 0 } orphans)
        {
            uploads += await media.DeleteAsync(orphans, cancellation);
        }

        _seen = before;
        return new Cleaned(sessions, uploads, await media.SweepAsync(before, cancellation));
    }
}
