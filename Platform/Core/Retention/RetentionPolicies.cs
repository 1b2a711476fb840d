namespace Platform.Core;

/// <summary>Within which days an operator may set a kind's time.</summary>
public sealed record DayRange(int Least, int Most);

/// <summary>Changes how long a kind is kept.</summary>
/// <param name="Reason">The decision or rule that it follows.</param>
public sealed record SetRetention(DataKind Kind, int Days, [Text(200)] string? Reason, FieldValues? Was = null) : IEdit;

[method: ExplicitConstructor]
public sealed record RetentionPolicy(DataKind Kind, int Days, string Reason, DateTimeOffset At);

/// <summary>
/// The times that operators may change. Those of logs, vouchers and bases belong to the policies of meetings and dues.
/// </summary>
public sealed class RetentionPolicies(HubDatabase database, CommandRunner commands, TimeProvider clock) : IFeature
{
    private const int DaysOfYear = 365;

    // Attendance can be disputed and counted again for a year, so it is never reduced earlier.
    private static readonly Dictionary<DataKind, (Kept Usual, DayRange Range)> Kinds = new()
    {
        [DataKind.Sessions] = (new(30, KeptUnit.Days), new(1, 365)),
        [DataKind.RoomMedia] = (new(1, KeptUnit.Years), new(30, 3_650)),
        [DataKind.Attendance] = (new(1, KeptUnit.Years), new(365, 3_650)),
    };

    /// <summary>Null: operators cannot change it.</summary>
    public static DayRange? RangeOf(DataKind kind) => Kinds.TryGetValue(kind, out var it) ? it.Range : null;

    public Task<IReadOnlyList<RetentionPolicy>> Changed() =>
        database.Query<RetentionPolicy>($"select kind, days, reason, at from retention_policy");

    public Task<Kept> Get(DataKind kind) => Get(database, kind);

    public static Kept UsualOf(DataKind kind) => Kinds[kind].Usual;

    public static async Task<Kept> Get(HubDatabase database, DataKind kind) =>
        await database.First<int?>($"select days from retention_policy where kind = {kind}") is { } days
            ? new(days, KeptUnit.Days)
            : UsualOf(kind);

    public async Task<Refusal?> Set(Operator caller, SetRetention request)
    {
        var refusal = await commands.Run(await Decide(request), caller.Id);
        // The runner decides again only what has a request id.
        return refusal == CommonRefusals.Overtaken ? await commands.Run(await Decide(request), caller.Id) : refusal;
    }

    private async Task<Changes> Decide(SetRetention request)
    {
        if (RangeOf(request.Kind) is not { } range)
        {
            return RetentionRefusals.Policy;
        }

        var (stored, usual) = ((await Changed()).FirstOrDefault(it => it.Kind == request.Kind), UsualOf(request.Kind));
        var days = stored?.Days ?? (usual.Unit == KeptUnit.Years ? usual.Count * DaysOfYear : usual.Count);
        if (Edits.Merge(request, request with { Days = days, Reason = stored?.Reason }, out var edit) is { } clash)
        {
            return clash;
        }

        var reason = Texts.Required(() => edit.Reason);
        return edit.Days < range.Least || edit.Days > range.Most || reason is null
            ? RetentionRefusals.Policy
            : new Changes()
                .Audit(RetentionActions.Policy, "retention", $"{request.Kind} {edit.Days}")
                .Must(
                    $"""
                    insert into retention_policy (kind, days, reason, at)
                        values ({request.Kind}, {edit.Days}, {reason}, {clock.Now()})
                    on conflict (kind) do update set days = excluded.days, reason = excluded.reason,
                        at = excluded.at
                    where retention_policy.days = {days} and retention_policy.reason = {stored?.Reason ?? ""}
                    """
                );
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class RetentionActions
{
    public const string Allow = "retention.allow";
    public const string Confirm = "retention.confirm";
    public const string Policy = "retention.policy";
    public const string Withdraw = "retention.withdraw";
}
