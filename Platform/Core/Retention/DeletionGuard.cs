using Microsoft.Extensions.Logging;

namespace Platform.Core;

/// <summary>Something that the hub is about to delete by itself.</summary>
/// <param name="Due">How much; 0 where it is not counted beforehand.</param>
/// <param name="Delete">Answers how much has gone. It may stop early.</param>
public sealed record Deletion(DataKind Kind, long Due, Func<Task<long>> Delete)
{
    /// <summary>Counts all that there is of the kind. Null: only the amount that is due matters.</summary>
    public Func<Task<long>>? CountAll { get; init; }

    /// <summary>For the log, so never a person's or an upload's.</summary>
    public IEnumerable<string> Names { get; init; } = [];
}

/// <summary>
/// The one door for retention, unused uploads and the rotation of backups. It logs what goes. It lets nothing through while the
/// clock is doubted, and holds an amount that is far above the usual until an operator confirms it. Promised erasures pass it by.
/// </summary>
public sealed partial class DeletionGuard(HubDatabase database, ClockGuard clock, ILogger<DeletionGuard> log) : IFeature
{
    private const int TimesUsual = 5;

    /// <summary>An ordinary day takes less than one part in so many of a kind.</summary>
    private const int Parts = 4;

    /// <summary>After so long, the earlier clock is as likely to have been wrong as the hub to have been off.</summary>
    private const int MaxDaysAway = 366;

    /// <summary>Tells the kinds that have never had a run for how long nothing has been deleted.</summary>
    internal static IEnumerable<Sql> StandingSince(DateTimeOffset at)
    {
        return Enum.GetValues<DataKind>().Select(Row);

        Sql Row(DataKind kind) => $"insert into deletion (kind, at) values ({kind}, {at}) on conflict do nothing";
    }

    /// <returns>How much has gone. Null: it was held.</returns>
    public async Task<long?> Pass(Deletion deletion, DateTimeOffset now)
    {
        if (!await clock.Trust(now))
        {
            return null;
        }

        var (kind, due) = (deletion.Kind, deletion.Due);
        var last = await database.First<LastRun>($"select at, most, held, allowed from deletion where kind = {kind}")
            ?? new LastRun(now, 0, 0, 0);
        var days = Math.Max(1, (long)(now - last.At).TotalDays);
        var allowed = Math.Min(last.Allowed, due);
        if ((last.Held > 0 && due >= last.Held) || await IsUnusual(deletion, due - allowed, last.Max, days))
        {
            await Save(kind, last with { At = now, Held = due }, last);
            Held(due, kind);
            return null;
        }

        var gone = await deletion.Delete();
        var max = allowed > 0 ? last.Max : Math.Max(last.Max, gone / days);
        // What has given way to a gathering was let through already.
        await Save(kind, new LastRun(now, max, 0, Math.Max(0, due - gone)), last);
        if (gone > 0)
        {
            var names = string.Concat(deletion.Names.Select(static it => $", {it}"));
            Deleted(gone, kind, names);
        }

        return gone;
    }

    /// <summary>So much may always go in a day. Null: any amount may, because it has no worth or an operator has chosen it.</summary>
    private static long? FloorOf(DataKind kind) =>
        kind switch
        {
            DataKind.Sessions or DataKind.Commands or DataKind.Files or DataKind.Audit => null,
            DataKind.StrayFiles => 2,
            DataKind.Backups or DataKind.OffsiteBackups => 5,
            DataKind.RoomText or DataKind.Attendance => 20,
            DataKind.Uploads => 200,
            DataKind.Inbox or DataKind.Reading => 10_000,
            _ => 50,
        };

    private static async Task<bool> IsUnusual(Deletion deletion, long amount, long max, long days)
    {
        if (amount == 0 || FloorOf(deletion.Kind) is not { } floor)
        {
            return false;
        }

        if (deletion.CountAll is not { } countAll)
        {
            return amount > floor;
        }

        var daily = amount / days;
        return days > MaxDaysAway || (daily > floor && daily > TimesUsual * max && daily * Parts > await countAll());
    }

    // A confirmation that came during the run stays.
    private Task<int> Save(DataKind kind, LastRun run, LastRun read) =>
        database.Execute(
            $"""
            insert into deletion (kind, at, most, held, allowed) values ({kind}, {run.At}, {run.Max}, {run.Held}, {run.Allowed})
            on conflict (kind) do update set at = excluded.at, most = excluded.most, held = excluded.held, allowed = excluded.allowed
            where deletion.allowed = {read.Allowed}
            """
        );

    [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Count} of the kind {Kind}{Names}")]
    private partial void Deleted(long count, DataKind kind, string names);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Kept {Count} of the kind {Kind}, because far more would have been deleted than usual. Run hub retention"
    )]
    private partial void Held(long count, DataKind kind);

    [method: ExplicitConstructor]
    private sealed record LastRun(DateTimeOffset At, long Max, long Held, long Allowed);
}
