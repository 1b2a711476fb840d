using Grains.Gatherings;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Modules.Meetings;

/// <summary>
/// A retention rule touches data from before its time only after somebody has seen the amounts and confirmed.
/// </summary>
public sealed class RetentionHolds(HubDatabase database) : IFeature, IWatch, IRetentionHolds
{
    /// <summary>The migration that brought the rules.</summary>
    private const int RulesSince = 76;

    private static readonly DataKind[] Kinds = [DataKind.RoomMedia, DataKind.Attendance, DataKind.RoomText];

    /// <summary>It reads the schema of any release, so that the amounts can be seen before an upgrade.</summary>
    public async Task<HeldData[]> Read(DateTimeOffset now)
    {
        var (version, held) = (await database.VersionAsync(), new List<HeldData>());
        var isMarked = await database.HasTableAsync("retention_confirmed", default);
        var confirmed = isMarked ? await database.Query<string>($"select kind from retention_confirmed") : [];
        foreach (var kind in Kinds.Where(it => version > 0 && !confirmed.Contains($"{it}")))
        {
            var kept = await KeptOf(kind, now, hasRules: version >= RulesSince);
            var (rows, expired) = Rows(kind, kept.Before(now), now);
            var (count, due) = await database.First<(long, long)>(
                $"select count(*), count(case when {expired} then 1 end) from {rows} and {Predates(kind, version, isMarked)}"
            );
            held.Add(new HeldData(kind, kept, count, due));
        }

        return [.. held.Where(static it => it.Count > 0)];
    }

    public async Task<Refusal?> Confirm(string actorId, ConfirmRetention request, DateTimeOffset now)
    {
        var unusual = new HeldDeletions(database);
        if (await unusual.Confirm(actorId, request, now))
        {
            return null;
        }

        if (Array.Find(await Read(now), it => it.Kind == request.Kind) is not { } held)
        {
            return (await unusual.Read()).Any(it => it.Kind == request.Kind) ? RetentionRefusals.Amount
                : Kinds.Contains(request.Kind) || await unusual.IsAllowed(request.Kind) ? null
                : CommonRefusals.Invalid;
        }

        return held.Count != request.Count
            ? RetentionRefusals.Amount
            : await database.WriteAsync<Refusal?>(
                async (connection, transaction) =>
                {
                    await transaction.Execute(RetentionConfirmations.Add(held.Kind, now));
                    var write = new AuditWrite(
                        now,
                        actorId,
                        RetentionActions.Confirm,
                        "retention",
                        $"{held.Kind} {held.Count} {held.Due}"
                    );
                    await AuditRows.AppendAsync(database, connection, transaction, [write], default);
                    return null;
                },
                default
            );
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var kind in Kinds)
        {
            Sql waiting = $"""
                select 1
                from {Rows(kind, now, now).Rows} and {Predates(kind, RulesSince, isMarked: true)}
                    and not {IsConfirmed(kind)} limit 1
                """;
            if (await database.First<long>(waiting, cancellation) > 0)
            {
                return
                [
                    new Trouble(
                        "retention held",
                        "有些数据是在有保留期限之前存下的，确认之前不会删除。请查看数量后确认。",
                        "Some data is older than the retention rules and is kept until you have seen the amounts and confirmed.",
                        "/admin/retention"
                    ),
                ];
            }
        }

        return [];
    }

    /// <summary>A condition on a row of <c>gathering</c> or <c>media</c>: the rule of this kind may touch it.</summary>
    internal static Sql Allows(DataKind kind, string row) =>
        $"({Sql.Names(row)}.predates_retention = 0 or {IsConfirmed(kind)})";

    private static Sql IsConfirmed(DataKind kind) => $"exists (select 1 from retention_confirmed where kind = {kind})";

    private static (Sql Rows, Sql Expired) Rows(DataKind kind, DateTimeOffset before, DateTimeOffset now)
    {
        Sql old = $"g.closed_at < {before}";
        return kind switch
        {
            DataKind.RoomMedia => (
                (Sql)$"media x join gathering g on g.id = x.gathering where x.original is null",
                old
            ),
            DataKind.Attendance => ((Sql)$"gathering g cross join attendance_mark x where x.gathering = g.id", old),
            _ => (
                (Sql)
                    $"""
                    gathering g cross join message x
                    where x.gathering = g.id and x.kind in ('Message', 'Question') and x.body <> {LogPrivacy.Blank}
                    """,
                (Sql)$"{old} or {MeetingLogs.LifeLogIsOld(now)}"
            ),
        };
    }

    // Before the rows are marked, it is what the migration will mark.
    private static Sql Predates(DataKind kind, long version, bool isMarked)
    {
        var (row, stored) = kind == DataKind.RoomMedia ? ("x", "created_at") : ("g", "summoned_at");
        if (isMarked)
        {
            return $"{Sql.Names(row)}.predates_retention = 1";
        }

        Sql earlier = $"""
            {Sql.Names(row)}.{Sql.Names(stored)} < (
                select applied_at from schema_version where version = {RulesSince} and not exists (select 1
                    from schema_floor where version = 1))
            """;
        return version < RulesSince ? (Sql)$"1 = 1" : earlier;
    }

    private async Task<Kept> KeptOf(DataKind kind, DateTimeOffset now, bool hasRules)
    {
        if (kind != DataKind.RoomText)
        {
            return hasRules ? await RetentionPolicies.Get(database, kind) : RetentionPolicies.UsualOf(kind);
        }

        var policy = hasRules ? await MeetingPolicies.On(database, HubCalendar.Usual.DateOf(now)) : new MeetingPolicy();
        return new Kept(policy.LogYears, KeptUnit.Years);
    }
}
