using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>One key of one save in the console.</summary>
/// <param name="Value">Null: back to the default.</param>
public sealed record SettingChange(
    long Position,
    long Save,
    string Name,
    string? Value,
    DateTimeOffset At,
    string Actor
);

/// <summary>
/// Everything that was ever saved in the console, the oldest first. People save by hand, so it stays small.
/// </summary>
public sealed class SettingHistory(IReadOnlyList<SettingChange> changes)
{
    public static SettingHistory Empty { get; } = new([]);

    public IReadOnlyList<SettingChange> Changes => changes;

    public long Position => changes.Count == 0 ? 0 : changes[^1].Position;

    /// <summary>What holds now, by key.</summary>
    public Dictionary<string, string> Values() =>
        changes
            .GroupBy(static change => change.Name, static (_, all) => all.Last())
            .Where(static last => last.Value is not null)
            .ToDictionary(static last => last.Name, static last => last.Value!);

    /// <summary>The position of a key's last change; 0 where it has none.</summary>
    public long PositionOf(string key) => changes.LastOrDefault(change => change.Name == key)?.Position ?? 0;

    /// <summary>For display: with the actors' names in place of their ids.</summary>
    public SettingHistory WithNames(IReadOnlyDictionary<string, string> names) =>
        new([.. changes.Select(change => change with { Actor = names.GetValueOrDefault(change.Actor, change.Actor) })]);

    public static async Task<SettingHistory> Read(HubDatabase database, CancellationToken cancellation = default) =>
        new(
            await database.Query<SettingChange>(
                $"""
                select position, save, name, coalesce(secret, value) as value, at, actor
                from setting_change order by position
                """,
                cancellation
            )
        );

    /// <summary>
    /// Takes back what is set of a key or of a whole section, without a hub that runs. Answers the keys.
    /// </summary>
    public static async Task<IReadOnlyList<string>> Reset(
        HubDatabase database,
        IEnumerable<Section> sections,
        string key,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        const string Actor = "hub";
        var history = await Read(database, cancellation);
        var set = sections
            .SelectMany(static section => section.Settings)
            .IntersectBy(history.Values().Keys, static setting => setting.Key)
            .Where(setting => $"{setting.Key}:".StartsWith($"{key}:", StringComparison.OrdinalIgnoreCase))
            .ToList();
        return await database.WriteAsync<IReadOnlyList<string>>(
            async (connection, transaction) =>
            {
                await database.OrderAsync(connection, transaction, cancellation);
                foreach (var (nth, setting) in set.Index())
                {
                    await transaction.Execute(history.Insert(nth, setting, null, Actor, now));
                    await AuditRows.AppendAsync(
                        database,
                        connection,
                        transaction,
                        [new AuditWrite(now, Actor, SettingActions.Change, setting.Key, "")],
                        cancellation
                    );
                }

                return [.. set.Select(static setting => setting.Key)];
            },
            cancellation
        );
    }

    /// <summary>
    /// Adds a save to this history. It is not committed where somebody else has added one since this was read.
    /// </summary>
    /// <param name="values">Null: back to the default.</param>
    internal Changes Add(IEnumerable<(Setting Setting, string? Value)> values, string actor, DateTimeOffset now) =>
        values
            .Index()
            .Aggregate(new Changes(), (saved, it) =>
                saved
                    .Must(Insert(it.Index, it.Item.Setting, it.Item.Value, actor, now))
                    .Audit(SettingActions.Change, it.Item.Setting.Key)
            );

    private Sql Insert(int nth, Setting setting, string? value, string actor, DateTimeOffset now) =>
        $"""
            insert into setting_change (position, save, name, value, secret, at, actor)
            values ({Position + 1 + nth}, {Position + 1}, {setting.Key}, {(setting.IsSecret ? null : value)},
                {(setting.IsSecret ? value : null)}, {now}, {actor})
            """;
}

/// <summary>What the audit records of settings.</summary>
public static class SettingActions
{
    public const string Change = "setting.change";
}
