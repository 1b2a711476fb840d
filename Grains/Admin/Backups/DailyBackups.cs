using System.Globalization;
using Dapper;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Storage;
using Storage.Backups;

namespace Grains.Admin;

/// <summary>The daily backups as operators see them.</summary>
/// <param name="Folder">Empty where none is known.</param>
/// <param name="NextAt">Absent unless they are on. In the past: it is being made, or waits for gatherings to calm down.</param>
/// <param name="KeyIsSetting">The key is <c>Backups:Secret</c>, not <c>hub.key</c> in the data folder.</param>
/// <param name="Failure">Absent once a later backup has succeeded.</param>
public sealed record DailyBackupView(
    DailyState State,
    string Folder,
    int Keep,
    DateTimeOffset? NextAt,
    bool KeyIsSetting,
    BackupCause? Obstacle,
    BackupFailure? Failure
);

/// <summary>The last try, and why it failed.</summary>
[method: ExplicitConstructor]
public sealed record BackupFailure(DateTimeOffset At, string Zh, string En);

/// <summary>
/// Makes one backup a day, reads it back, and only then rotates. Every silo may ask; a row in the database gives the
/// turn to one.
/// </summary>
public sealed partial class DailyBackups(
    HubDatabase database,
    RestoreHold hold,
    IOptions<BackupOptions> settings,
    IOptions<BucketOptions> bucket,
    IPeakLoad load,
    HubCalendar calendar,
    TimeProvider clock,
    ILogger<DailyBackups> log
) : IFeature, IWatch
{
    /// <summary>A process that has been silent for so long is taken for dead, and another makes the backup.</summary>
    internal static readonly TimeSpan Turn = TimeSpan.FromMinutes(5);

    internal static readonly TimeSpan Retry = TimeSpan.FromHours(1);

    /// <summary>Once the last backup is older, the next no longer gives way to gatherings.</summary>
    private static readonly TimeSpan Overdue = TimeSpan.FromHours(36);

    private long _failures;

    /// <summary>The demo makes none unless it is told to.</summary>
    public bool IsDemo { get; set; }

    /// <summary>Tries that have failed in this process.</summary>
    public long Failures => Interlocked.Read(ref _failures);

    private BackupOptions Options => settings.Value;

    /// <summary>Answers whether it made a backup. A failure is recorded for the operators, and tried again later.</summary>
    public async Task<bool> RunIfDue(CancellationToken cancellation = default)
    {
        var (row, now) = (await Row(cancellation), clock.Now());
        var plan = await Plan(row);
        if (plan.State is DailyState.Off or DailyState.Held)
        {
            return false;
        }

        await PinObjects(cancellation);
        if (now < Next(row, now) || (now - row.Since < Overdue && await load.IsPeak(cancellation)))
        {
            return false;
        }

        var file = string.Create(
            CultureInfo.InvariantCulture,
            $"hub-{now.ToOffset(calendar.Offset):yyyy-MM-dd-HHmmss}.zip"
        );
        // Every turn leaves another value, so of all who have read this row one finds it unchanged.
        if (
            await database.Execute(
                $"update daily_backup set writing = {file}, taken_until = {now + Turn} where taken_until = {row.TakenUntil}",
                cancellation
            ) == 0
        )
        {
            return false;
        }

        var cause = await Try(plan, file, cancellation);
        var end = clock.Now();
        Sql outcome = cause is null
            ? (Sql)$"taken_until = {end}, failed_at = null, failure_zh = null, failure_en = null"
            : (Sql)$"taken_until = {end + Retry}, failed_at = {end}, failure_zh = {cause.Zh}, failure_en = {cause.En}";
        if (cause is not null)
        {
            Interlocked.Increment(ref _failures);
            Failed(cause.En);
        }

        await database.Execute(
            $"update daily_backup set writing = null, {outcome} where writing = {file}",
            cancellation
        );
        return cause is null;
    }

    public async Task<DailyBackupView> Read(CancellationToken cancellation = default)
    {
        var row = await Row(cancellation);
        var plan = await Plan(row);
        return new DailyBackupView(
            plan.State,
            plan.Folder,
            Options.Keep,
            plan.State == DailyState.On ? Next(row, clock.Now()) : null,
            Options.Secret.Length > 0,
            plan.Obstacle,
            plan.State == DailyState.On ? await LastFailure(database, cancellation) : null
        );
    }

    /// <summary>Null where the last try succeeded.</summary>
    public static Task<BackupFailure?> LastFailure(HubDatabase database, CancellationToken cancellation) =>
        database.First<BackupFailure>(
            $"select failed_at as at, failure_zh as zh, failure_en as en from daily_backup where failed_at is not null",
            cancellation
        );

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var view = await Read(cancellation);
        return (view.Obstacle ?? (view.Failure is { } it ? new BackupCause(it.Zh, it.En) : null)) is { } cause
            ?
            [
                new Trouble(
                    "daily backup",
                    $"每日备份没有完成。{cause.Zh}",
                    $"The daily backup is not being made. {cause.En}",
                    BackupQueries.Page
                ),
            ]
            : [];
    }

    // Here and in Next: a clock that was once far ahead must not put backups off until then.
    private async Task<DailyRow> Row(CancellationToken cancellation) =>
        (
            await database.First<DailyRow>(
                $"""
                select by_default, taken_until,
                    coalesce((select max(at) from daily_backup_file where at <= {clock.Now() + Overdue}),
                        (select applied_at from schema_version where version = 1)) as since
                from daily_backup
                """,
                cancellation
            )
        )!;

    private async Task<BackupPlan> Plan(DailyRow row) =>
        BackupPlan.Of(
            Options,
            database.Folder,
            database.Product == "sqlite",
            row.ByDefault && !IsDemo,
            await hold.IsOn()
        );

    /// <summary>The first set time after the last backup, so a day that was missed is due at once.</summary>
    private DateTimeOffset Next(DailyRow row, DateTimeOffset now)
    {
        var since = row.Since > now + Overdue ? now - Overdue : row.Since;
        var next = calendar.At(calendar.DateOf(since - Options.At.ToTimeSpan()).AddDays(1), Options.At);
        return row.TakenUntil > next && row.TakenUntil <= now + Overdue ? row.TakenUntil : next;
    }

    private async Task<BackupCause?> Try(BackupPlan plan, string file, CancellationToken cancellation)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var keeping = KeepTurn(file, ended.Token);
        try
        {
            await Make(plan, file, cancellation);
            return null;
        }
        catch (Exception fault) when (!cancellation.IsCancellationRequested)
        {
            return fault switch
            {
                BackupRefusedException refused => refused.Cause,
                BackupException { Fault: BackupFault.Damaged } => BackupCause.Damaged(plan.Folder),
                BackupException or IOException or UnauthorizedAccessException => BackupCause.Unwritable(
                    plan.Folder,
                    (fault.InnerException ?? fault).Message
                ),
                _ => BackupCause.Fault(log.Fault(fault, "Making the daily backup")),
            };
        }
        finally
        {
            await ended.CancelAsync();
            await keeping;
        }
    }

    private async Task Make(BackupPlan plan, string file, CancellationToken cancellation)
    {
        if (plan.Obstacle is { } obstacle)
        {
            throw new BackupRefusedException(obstacle);
        }

        PrivateFiles.Create(plan.Folder);
        var shelf = new BackupShelf(database, plan.Folder);
        await shelf.Tidy(cancellation);
        // Where Keep has been lowered to make room, the room has to come first.
        await shelf.Rotate(Options.Keep, verified: null, cancellation);
        if (await plan.RoomAsync(Options, database, plan.Folder, cancellation) is { } noRoom)
        {
            throw new BackupRefusedException(noRoom);
        }

        var key = Options.Key() ?? OwnKey();
        await shelf.Begin(file, clock.Now(), cancellation);
        await PinObjects(cancellation);
        var manifest = await Backup.WriteAsync(
            database,
            new BackupOrder(shelf.Place(file), key) { Verifies = true },
            clock,
            cancellation
        );
        await shelf.Keep(file, manifest, cancellation);
        (await shelf.Rotate(Options.Keep, file, cancellation)).ForEach(Spoilt);
        Made(file);
        if (await BackupKeyWatch.Changed(database, cancellation) is { } changed)
        {
            NeedsTwoKeys(changed.En);
        }
    }

    /// <summary>
    /// The bucket keeps what the files refer to until they are rotated away. The pins lapse if daily backups stop, so
    /// that retention is never held up for good.
    /// </summary>
    private async Task PinObjects(CancellationToken cancellation)
    {
        if (bucket.Value is { IsOn: true, BackupDays: > 0 and var days })
        {
            Sql kept = $"""
                select begun_at as at from daily_backup_file
                where file = (select writing from daily_backup)
                    or at in (select at from daily_backup_file where at is not null order by at desc limit {Options.Keep})
                """;
            await database.Execute(BucketPins.Renew(kept, clock.Now().AddDays(days)), cancellation);
        }
    }

    // On SQLite only, where the data folder lasts as long as the database does.
    private BackupKey OwnKey()
    {
        var path = Path.Combine(database.Folder, BackupKey.FileName);
        if (!File.Exists(path))
        {
            BackupKey.New().Save(path);
            MadeKey(path);
        }

        try
        {
            return BackupKey.Read(path);
        }
        catch (BackupException fault)
        {
            throw new BackupRefusedException(BackupCause.KeyFile(path), fault);
        }
    }

    private async Task KeepTurn(string file, CancellationToken ended)
    {
        while (!ended.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(Turn / 5, clock, ended);
                await database.Execute(
                    $"update daily_backup set taken_until = {clock.Now() + Turn} where writing = {file}",
                    ended
                );
            }
            catch (Exception fault)
                when (fault is OperationCanceledException or System.Data.Common.DbException or TimeoutException)
            {
                // The backup has ended, or meets the same fault.
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Made the daily backup {File}")]
    private partial void Made(string file);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The backup {File} no longer reads back, so an older one was kept. Check the disk"
    )]
    private partial void Spoilt(string file);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Cause}")]
    private partial void NeedsTwoKeys(string cause);

    [LoggerMessage(Level = LogLevel.Error, Message = "The daily backup failed. {Cause}")]
    private partial void Failed(string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Made the key {Path}. Keep a copy of it, apart from the backups: without it their secrets are lost"
    )]
    private partial void MadeKey(string path);

    /// <param name="Since">The last daily backup or, before the first, the installation.</param>
    [method: ExplicitConstructor]
    private sealed record DailyRow(bool ByDefault, DateTimeOffset TakenUntil, DateTimeOffset Since);
}
