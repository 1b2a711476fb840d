using System.Globalization;
using Microsoft.Extensions.Logging;
using Platform.Storage.Audit;

namespace Platform.Core;

/// <summary>One kind of data as operators see it.</summary>
/// <param name="Since">The day of the oldest that is kept; absent if there is none.</param>
/// <param name="Due">What the next run will delete.</param>
/// <param name="Range">Absent: operators cannot change the time.</param>
/// <param name="Changed">Absent: it has the default, or follows another policy.</param>
public sealed record KeptLine(
    DataKind Kind,
    Kept Kept,
    DateOnly? Since,
    long Due,
    DayRange? Range,
    RetentionPolicy? Changed
);

[method: ExplicitConstructor]
public sealed record RetentionRun(DateTimeOffset EndedAt, long Deleted);

/// <summary>数据保留.</summary>
/// <param name="NextAt">In the past: the run is under way, or waits for gatherings to calm down.</param>
/// <param name="Audit">Kinds of audit entries that lose their content; the chain itself stays.</param>
/// <param name="Unusual">Amounts that are far above the usual, and wait for a confirmation.</param>
public sealed record RetentionView(
    KeptLine[] Kinds,
    RetentionRun? Last,
    DateTimeOffset NextAt,
    IReadOnlyList<AuditPolicy> Audit,
    HeldData[] Held,
    IReadOnlyList<HeldDeletion> Unusual
);

/// <summary>
/// Deletes what has expired, once a day and in small steps. It keeps no place: whatever stops it, the next try finds what is left.
/// So several processes may run it at once.
/// </summary>
public sealed partial class RetentionJob(
    HubDatabase database,
    IEnumerable<IExpiring> features,
    RetentionPolicies policies,
    IRetentionHolds holds,
    HeldDeletions unusual,
    DeletionGuard deletions,
    ClockGuard guard,
    CleanUp cleanUp,
    CommandStore commands,
    AuditRetention audit,
    HubCalendar calendar,
    TimeProvider clock,
    IPeakLoad load,
    ILogger<RetentionJob> log
) : IFeature, IJob
{
    private static readonly TimeOnly Hour = new(3, 0);

    /// <summary>After so long everything has expired that ever will.</summary>
    private static readonly TimeSpan Ever = TimeSpan.FromDays(200 * 365);

    public JobInfo Info { get; } =
        new("retention", "检查并清理到期数据", "Delete expired data when it is due")
        {
            Every = TimeSpan.FromMinutes(5),
            StartsAfter = TimeSpan.FromMinutes(5),
            IsHeavy = true,
        };

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        if (await RunIfDue(cancellation) is { } deleted)
        {
            Done(deleted);
        }
    }

    /// <summary>
    /// Answers how much today's run deleted. Null: it is done already, or is still due because it has given way to a
    /// gathering or the clock is doubted.
    /// </summary>
    public async Task<long?> RunIfDue(CancellationToken cancellation = default)
    {
        var now = clock.Now();
        var day = DayOf(now);
        if (
            await HasRun(day)
            || await guard.TrustedTime(now, cancellation) != now
            || await Run(now, cancellation) is not { } deleted
        )
        {
            return null;
        }

        await database.Execute(
            $"insert into retention_run (day, ended_at, deleted) values ({day}, {clock.Now()}, {deleted}) on conflict do nothing",
            cancellation
        );
        return deleted;
    }

    public async Task<RetentionView> Read(CancellationToken cancellation = default)
    {
        var (now, day) = (clock.Now(), DayOf(clock.Now()));
        var next = calendar.At(await HasRun(day) ? day.AddDays(1) : day, Hour);
        var (changed, lines) = (await policies.Changed(), new List<KeptLine>());
        foreach (var kind in (await Expiries(next > now ? next : now)).GroupBy(static it => it.Kind))
        {
            var days = new List<DateOnly?>();
            foreach (var part in kind)
            {
                var oldest = await database.First<string>($"select cast(({part.Oldest}) as text)", cancellation);
                days.Add(
                    long.TryParse(oldest, out var moment) ? calendar.DateOf(moment.Moment())
                    : DateOnly.TryParse(oldest, CultureInfo.InvariantCulture, out var date) ? date
                    : null
                );
            }

            lines.Add(
                new KeptLine(
                    kind.Key,
                    kind.First().Kept,
                    days.Min(),
                    await CountDue(kind, cancellation),
                    RetentionPolicies.RangeOf(kind.Key),
                    changed.FirstOrDefault(it => it.Kind == kind.Key)
                )
            );
        }

        var last = await database.First<RetentionRun>(
            $"select ended_at, deleted from retention_run order by day desc limit 1",
            cancellation
        );
        return new RetentionView(
            [.. lines],
            last,
            next,
            await audit.PoliciesAsync(cancellation),
            await holds.Read(now),
            await unusual.Read(cancellation)
        );
    }

    /// <summary>Deletes all of one kind that has expired at that moment, whatever else goes on.</summary>
    internal async Task Delete(DataKind kind, DateTimeOffset now)
    {
        foreach (var part in (await Expiries(now)).Where(it => it.Kind == kind))
        {
            while (await part.Step() > 0)
            {
                // Until nothing is left.
            }
        }
    }

    private async Task<long?> Run(DateTimeOffset now, CancellationToken cancellation)
    {
        var (deleted, isComplete, isPeak) = (0L, true, false);
        Func<Task<long?>>[] kinds =
        [
            .. (await Expiries(now))
                .GroupBy(static it => it.Kind)
                .Select(parts => (Func<Task<long?>>)(() => Expire(parts))),
            () => deletions.Pass(new Deletion(DataKind.Audit, 0, () => audit.ApplyAsync(now, cancellation)), now),
            // Files go last, so that they go on the same day as the rows that named them.
            async () => (await cleanUp.RunAsync(now, cancellation)).Uploads,
        ];
        foreach (var kind in kinds)
        {
            if (isPeak || await load.IsPeak(cancellation))
            {
                return null;
            }

            var hasEnded = await JobTurn.Try(async () => deleted += await kind() ?? 0);
            isComplete &= hasEnded;
        }

        while (await commands.ForgetFingerprints(now))
        {
            if (await load.IsPeak(cancellation))
            {
                return null;
            }
        }

        return isComplete ? deleted : null;

        async Task<long?> Expire(IGrouping<DataKind, Expiry> parts) =>
            await deletions.Pass(
                new Deletion(parts.Key, await CountDue(parts, cancellation), () => Steps(parts))
                {
                    CountAll = async () =>
                        await CountDue((await Expiries(now + Ever)).Where(it => it.Kind == parts.Key), cancellation),
                },
                now
            );

        async Task<long> Steps(IEnumerable<Expiry> parts)
        {
            var gone = 0L;
            foreach (var part in parts)
            {
                for (var some = 1; some > 0 && !(isPeak |= await load.IsPeak(cancellation)); gone += some)
                {
                    some = 0;
                    isComplete &= await JobTurn.Try(async () => some = await part.Step());
                }
            }

            return gone;
        }
    }

    private async Task<long> CountDue(IEnumerable<Expiry> parts, CancellationToken cancellation)
    {
        var due = 0L;
        foreach (var part in parts)
        {
            due += await database.First<long>(part.Due, cancellation);
        }

        return due;
    }

    private async Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now) =>
        (await Task.WhenAll(features.Select(feature => feature.Expiries(now))))
            .SelectMany(static parts => parts)
            .OrderBy(static it => it.Kind);

    private DateOnly DayOf(DateTimeOffset now) => calendar.DateOf(now - Hour.ToTimeSpan());

    private async Task<bool> HasRun(DateOnly day) =>
        await database.First<long>($"select count(*) from retention_run where day = {day}") > 0;

    [LoggerMessage(Level = LogLevel.Information, Message = "Retention took {Count} entries")]
    private partial void Done(long count);
}
