using System.Globalization;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// Keeps a wrong system clock from deleting data too early. As a background job it stores the current time each minute,
/// as the trusted time. A jump of the clock and a long downtime look alike, so after either, deletions wait until
/// somebody confirms the time or the clock returns. All other work goes on.
/// </summary>
public sealed partial class ClockGuard(
    HubDatabase database,
    IOptions<ClockOptions> settings,
    TimeProvider clock,
    ILogger<ClockGuard> log
) : IFeature, IJob, IWatch
{
    public static readonly Bilingual Advice = new(
        "如果时间没错，请在书记的待办或“后台任务”里确认，或运行 hub clock confirm；否则请校准时钟。",
        "If that time is right, confirm it in the top secretary's to-do list or under Background jobs, or run hub clock confirm. Otherwise set the clock right."
    );

    /// <summary>
    /// A smaller change of the clock is only a correction. After a larger one, the new time is not trusted for this
    /// long, in case the change is undone.
    /// </summary>
    private static readonly TimeSpan MaxCorrection = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan SpanMargin = TimeSpan.FromMinutes(5);

    /// <summary>The time that this process stored last, and its monotonic timestamp at that moment.</summary>
    private (DateTimeOffset At, long Timestamp)? _stored;
    private bool _hasWarned;

    public JobInfo Info { get; } =
        new("trusted-time", "记录当前时间", "Record the time") { Every = TimeSpan.FromMinutes(1) };

    private TimeSpan MaxGap => TimeSpan.FromHours(settings.Value.MaxGapHours);

    /// <summary>
    /// Returns an SQL condition that keeps a row from expiring early. The table <c>misdated_span</c> lists the hours
    /// that a slow clock showed, each with the true time. A <paramref name="moment"/> in such an hour passes only if
    /// that true time is before <paramref name="before"/>, and any other moment always passes.
    /// </summary>
    public static Sql IsTrulyBefore(Sql moment, DateTimeOffset before) =>
        $"not exists (select 1 from misdated_span span where {moment} between span.since and span.until and span.true_at >= {before})";

    /// <summary>
    /// Returns the SQL that accepts a downtime of up to <paramref name="longest"/>, for a caller that knows its cause,
    /// such as a restore.
    /// </summary>
    public static Sql CatchUp(DateTimeOffset now, TimeSpan longest) =>
        $"update trusted_time set at = {now} where at between {now - longest} and {now}";

    /// <summary>
    /// Returns the time to use for erasures that were promised for a date. It is <paramref name="now"/>, except after a
    /// jump: then it advances only by the time that Hub has seen pass.
    /// </summary>
    public async Task<DateTimeOffset> TrustedTime(DateTimeOffset now, CancellationToken cancellation = default) =>
        await Read(cancellation) is { } trusted && (IsJump(trusted, now) || WasJustSet(trusted, now)) ? trusted : now;

    /// <summary>Returns why deletions are waiting for a confirmation, or null if they are not.</summary>
    public async Task<Bilingual?> DescribeDoubt(DateTimeOffset now, CancellationToken cancellation = default) =>
        await Read(cancellation) is { } trusted && IsJump(trusted, now) ? Describe(trusted, now) : null;

    /// <summary>Accepts the clock's time, so that deletions go on. Returns false if they were not waiting.</summary>
    public async Task<bool> Confirm(string actorId, CancellationToken cancellation = default)
    {
        var now = clock.Now();
        return await Read(cancellation) is { } trusted
            && IsJump(trusted, now)
            && await database.WriteAsync(
                async (connection, transaction) =>
                {
                    await transaction.Execute($"update trusted_time set at = {now}");
                    // Each kind of data that has never been cleaned up learns since when nothing was deleted.
                    foreach (var statement in DeletionGuard.StandingSince(trusted))
                    {
                        await transaction.Execute(statement);
                    }

                    // The clock is confirmed, so a "true" time far ahead of it was itself wrong.
                    await transaction.Execute($"delete from misdated_span where true_at > {now + MaxGap}");
                    AuditWrite write = new(now, actorId, ClockActions.Confirm, "clock", $"{trusted:u}");
                    await AuditRows.AppendAsync(database, connection, transaction, [write], cancellation);
                    return true;
                },
                cancellation
            );
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        await DescribeDoubt(now, cancellation) is { } doubt
            ? [new Trouble("clock jump", doubt.Zh + Advice.Zh, $"{doubt.En} {Advice.En}", JobMonitor.Page)]
            : [];

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Observe(cancellation);

    /// <summary>
    /// Returns false after a jump. Otherwise it advances a trusted time that is over <see cref="MaxCorrection"/> old,
    /// because a command-line run must do that itself while Hub is off.
    /// </summary>
    internal async Task<bool> Trust(DateTimeOffset now)
    {
        if (await TrustedTime(now) != now)
        {
            return false;
        }

        await database.Execute(
            $"update trusted_time set at = {now} where at between {now - MaxGap} and {now - MaxCorrection}"
        );
        return true;
    }

    /// <summary>
    /// Advances the trusted time to the clock's time or, after a jump, by the time that has passed since the last call.
    /// </summary>
    internal async Task Observe(CancellationToken cancellation)
    {
        var stored = await Read(cancellation);
        var (now, timestamp) = (clock.Now(), clock.GetTimestamp());
        var trusted = stored ?? now;
        if (IsJump(trusted, now))
        {
            // On some machines even the monotonic clock jumps, so an implausible elapsed time is ignored.
            trusted += SinceStored(trusted) is { } elapsed && elapsed <= MaxGap ? elapsed : default;
            if (!_hasWarned)
            {
                LogJump(Describe(trusted, now).En, Advice.En);
            }
        }
        else if (!WasJustSet(trusted, now))
        {
            trusted = now;
        }

        var isStillJump = IsJump(trusted, now);
        _hasWarned = isStillJump;
        // Nothing is stored if the clock was just set, because that may yet be undone.
        if (isStillJump || trusted == now)
        {
            // Update only the value that was read, because somebody may have confirmed the clock meanwhile.
            await database.Execute(
                $"update trusted_time set at = {trusted} where at is null or at = {stored ?? now}",
                cancellation
            );
            // Round to milliseconds, as the database does, so that the next read compares equal.
            _stored = (trusted.Ms().Moment(), timestamp);
        }

        if (now < trusted)
        {
            // Record this hour as misdated: what is stored in it will look older than it is once the clock is right
            // again.
            var hour = now.AddTicks(-(now.UtcTicks % TimeSpan.TicksPerHour));
            var (since, until) = (hour - SpanMargin, hour.AddHours(1) + SpanMargin);
            await database.Execute(
                $"""
                insert into misdated_span (since, until, true_at) values ({since}, {until}, {trusted})
                on conflict (since) do update set true_at = excluded.true_at
                """,
                cancellation
            );
        }
    }

    private static Bilingual Describe(DateTimeOffset trusted, DateTimeOffset now)
    {
        var shown = now.ToOffset(HubCalendar.Usual.Offset).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        var days = (long)Math.Round((now - trusted).Duration().TotalDays);
        var (zh, en) =
            now > trusted
                ? (
                    $"Hub 停机了 {days} 天，或者时钟跳快了",
                    $"The hub was off for {days} days, or the clock has jumped ahead"
                )
                : ($"时钟倒退了 {days} 天", $"The clock has gone back by {days} days");
        return new(
            $"{zh}：现在显示北京时间 {shown}。到期数据和旧备份暂不删除，其他工作照常进行。",
            $"{en}: it says {shown} Beijing time. Expired data and old backups are kept for now. All other work goes on."
        );
    }

    private bool IsJump(DateTimeOffset trusted, DateTimeOffset now) =>
        MaxGap > TimeSpan.Zero && (now - trusted).Duration() > MaxGap;

    /// <summary>Whether the clock was changed by more than a correction just after this process stored the trusted time.</summary>
    private bool WasJustSet(DateTimeOffset trusted, DateTimeOffset now) =>
        MaxGap > TimeSpan.Zero
        && SinceStored(trusted) is { } elapsed
        && elapsed < MaxCorrection
        && (now - trusted - elapsed).Duration() > MaxCorrection;

    /// <summary>Returns how long ago this process stored that time, or null if another process stored it.</summary>
    private TimeSpan? SinceStored(DateTimeOffset trusted) =>
        _stored is { } own && own.At == trusted ? clock.GetElapsedTime(own.Timestamp) : null;

    private Task<DateTimeOffset?> Read(CancellationToken cancellation) =>
        database.First<DateTimeOffset?>($"select at from trusted_time", cancellation);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Doubt} {Advice}")]
    private partial void LogJump(string doubt, string advice);
}

/// <summary>The audit action for confirming the clock. The name is stored, so never change it.</summary>
public static class ClockActions
{
    public const string Confirm = "retention.clock";
}
