using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>The daily backups as operators see them.</summary>
/// <param name="NextAt">Absent unless they are on. In the past: it is being made, or waits for gatherings to calm down.</param>
/// <param name="KeyIsSetting">The key is <c>Backups:Secret</c>, not the hub's own.</param>
/// <param name="Failure">Absent once a later backup has succeeded.</param>
/// <param name="SelfContained">Each file holds all media. Otherwise the files share them, in a folder beside them.</param>
/// <param name="Offsite">Where encrypted copies go; absent where none is set.</param>
/// <param name="OffsiteAt">The moment of the newest backup that was read back from there.</param>
public sealed record DailyBackupView(
    DailyState State,
    string Folder,
    int Keep,
    DateTimeOffset? NextAt,
    bool KeyIsSetting,
    BackupFailure? Failure,
    bool SelfContained,
    string? Offsite,
    DateTimeOffset? OffsiteAt
);

/// <summary>The last try, and why it failed.</summary>
[method: ExplicitConstructor]
public sealed record BackupFailure(DateTimeOffset At, string Zh, string En);

/// <summary>
/// Decides when a <see cref="BackupRun"/> is due, and records how it went. Every silo may ask; a row in the database gives the
/// turn to one.
/// </summary>
public sealed partial class DailyBackups(
    HubDatabase database,
    RestoreHold hold,
    IOptions<BackupOptions> settings,
    IOptions<OffsiteOptions> offsite,
    BackupRun run,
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
        var plan = await Plan();
        if (plan.State is DailyState.Off or DailyState.Held)
        {
            return false;
        }

        await run.PinObjects(cancellation);
        if (now < await Next(row, now, cancellation) || (now - row.Since < Overdue && await load.IsPeak(cancellation)))
        {
            return false;
        }

        return await TakeTurn(plan, row, now < NextNight(row, now) ? Work.Resend : Work.Nightly, cancellation) is true;
    }

    /// <summary>Runs at once, for an operator. Null: daily backups are off or held, or another process has the turn.</summary>
    public async Task<bool?> RunNow(CancellationToken cancellation = default)
    {
        var row = await Row(cancellation);
        var plan = await Plan();
        var isTaken = row.Writing is not null && row.IsTaken(clock.Now());
        return isTaken || plan.State is DailyState.Off or DailyState.Held
            ? null
            : await TakeTurn(plan, row, Work.Thorough, cancellation);
    }

    private async Task<bool?> TakeTurn(BackupPlan plan, DailyRow row, Work work, CancellationToken cancellation)
    {
        var now = clock.Now();
        var file = await new BackupFiles(database, plan.Folder).FreeName(now.ToOffset(calendar.Offset), cancellation);
        // Every turn leaves another value, so of all who have read this row one finds it unchanged.
        if (
            await database.Execute(
                $"update daily_backup set writing = {file}, taken_until = {now + Turn} where taken_until = {row.TakenUntil}",
                cancellation
            ) == 0
        )
        {
            return null;
        }

        var cause = await Try(plan, file, work, cancellation);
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
        var plan = await Plan();
        var place = offsite.Value.IsOn ? offsite.Value.Place : null;
        var copies = await BackupCopy.All(database, cancellation);
        return new DailyBackupView(
            plan.State,
            plan.Folder,
            Options.Keep,
            plan.State == DailyState.On ? await Next(row, clock.Now(), cancellation) : null,
            Options.Secret.Length > 0,
            plan.State == DailyState.On ? await LastFailure(database, cancellation) : null,
            plan.IsSelfContained,
            place,
            copies.FirstOrDefault(it => it.Kind == CopyKind.Offsite && it.Place == place)?.At
        );
    }

    /// <summary>Stops counting on a place whose newest backup has failed a check, raises the alarm, and makes a run due.</summary>
    public static async Task Distrust(
        HubDatabase database,
        string place,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var cause = BackupCause.FailedVerification(place);
        if (await database.Execute($"delete from backup_copy where place = {place}", cancellation) > 0)
        {
            await database.Execute(
                $"update daily_backup set failed_at = {now}, failure_zh = {cause.Zh}, failure_en = {cause.En}",
                cancellation
            );
        }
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
        return view.Failure is { } cause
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

    private async Task<DailyRow> Row(CancellationToken cancellation) =>
        (
            await database.First<DailyRow>(
                $"""
                select writing, case when failed_at is null then 0 else 1 end as has_failed, taken_until,
                    coalesce((select f.at {BackupFiles.Noted} {BackupFiles.NewestFirst} limit 1),
                        (select applied_at from schema_version where version = 1)) as since
                from daily_backup
                """,
                cancellation
            )
        )!;

    private async Task<BackupPlan> Plan() =>
        BackupPlan.From(Options, database.Folder, new(IsDemo, offsite.Value.IsOn), await hold.IsOn());

    /// <summary>The first set time after the last backup, so a day that was missed is due at once. So is one after a backup dated ahead.</summary>
    private DateTimeOffset NextNight(DailyRow row, DateTimeOffset now)
    {
        var since = row.Since > now + Turn ? now - Overdue : row.Since;
        return calendar.At(calendar.DateOf(since - Options.At.ToTimeSpan()).AddDays(1), Options.At);
    }

    private async Task<DateTimeOffset> Next(DailyRow row, DateTimeOffset now, CancellationToken cancellation)
    {
        var next = NextNight(row, now);
        if (next > now && (row.HasFailed || await run.OwesOffsite(cancellation)))
        {
            next = now;
        }

        return row.IsTaken(now) && row.TakenUntil > next ? row.TakenUntil : next;
    }

    private async Task<BackupCause?> Try(BackupPlan plan, string file, Work work, CancellationToken cancellation)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        // In the pool, because the backup keeps its own thread for minutes.
        var keeping = Task.Run(() => KeepTurn(file, ended.Token), CancellationToken.None);
        try
        {
            var sendable = work == Work.Resend ? await run.Sendable(plan, cancellation) : null;
            var cause = sendable is null
                ? await Attempt(plan.Folder, () => run.Make(plan, file, cancellation), cancellation)
                : null;
            if (cause is not null || !offsite.Value.IsOn)
            {
                return cause;
            }

            var path = Path.Combine(plan.Folder, sendable ?? file);
            cause = await Attempt(
                offsite.Value.Place,
                () => run.Send(path, work == Work.Thorough, cancellation),
                cancellation
            );
            return cause is null ? null : BackupCause.NotSent(cause);
        }
        finally
        {
            await ended.CancelAsync();
            await keeping;
        }
    }

    private async Task<BackupCause?> Attempt(string place, Func<Task> step, CancellationToken cancellation)
    {
        try
        {
            await step();
            return null;
        }
        catch (Exception fault) when (!cancellation.IsCancellationRequested)
        {
            return fault switch
            {
                BackupRefusedException refused => refused.Cause,
                _ when DatabaseDamage.In(fault) is { } damage => BackupCause.DatabaseDamaged(damage),
                BackupException { Fault: BackupFault.Damaged } => BackupCause.Damaged(place),
                BucketException away => BackupCause.BucketAway(place, away),
                BackupException or IOException or UnauthorizedAccessException => BackupCause.Unwritable(
                    place,
                    (fault.InnerException ?? fault).Message
                ),
                _ => BackupCause.Fault(log.Fault(fault, "Making the daily backup")),
            };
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

    [LoggerMessage(Level = LogLevel.Error, Message = "The daily backup failed. {Cause}")]
    private partial void Failed(string cause);

    private enum Work
    {
        Nightly,

        /// <summary>Today's backup exists, but has not reached the off-site place, or a later step failed.</summary>
        Resend,

        /// <summary>Also reads every off-site medium again.</summary>
        Thorough,
    }

    /// <param name="Since">The last daily backup or, before the first, the installation.</param>
    [method: ExplicitConstructor]
    private sealed record DailyRow(string? Writing, bool HasFailed, DateTimeOffset TakenUntil, DateTimeOffset Since)
    {
        // A clock that was once ahead must not put backups off until then.
        public bool IsTaken(DateTimeOffset now) => TakenUntil > now && TakenUntil <= now + Retry + Turn;
    }
}
