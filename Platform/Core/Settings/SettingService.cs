namespace Platform.Core;

/// <summary>A new value for a setting.</summary>
/// <param name="Value">Empty: back to the default.</param>
/// <param name="Seen">The setting's version as the operator saw it.</param>
public sealed record SettingEdit(string Key, string Value, long Seen)
{
    /// <summary>Never the value, wherever a request is printed.</summary>
    public override string ToString() => nameof(SettingEdit);
}

/// <summary>Settings that are saved together or not at all.</summary>
public sealed record SaveSettings(string RequestId, IReadOnlyList<SettingEdit> Edits);

/// <summary>Takes a save back, with all its settings.</summary>
public sealed record UndoSettings(string RequestId, long Save);

/// <summary>A setting as the console shows it. Secrets are •••.</summary>
/// <param name="Place">The option, variable or file that sets it.</param>
/// <param name="Least">Bounds of a number, or of a span in seconds.</param>
/// <param name="AwaitsRestart">The node that answers still runs with another value.</param>
/// <param name="Version">Changes with every save of it.</param>
/// <param name="History">The newest first.</param>
public sealed record SettingView(
    string Key,
    string Value,
    string Default,
    SettingSource Source,
    string Place,
    SettingKind Kind,
    double? Least,
    double? Most,
    bool Secret,
    Applies Applies,
    bool AwaitsRestart,
    long Version,
    IReadOnlyList<SettingChangeView> History
);

/// <summary>A change of a setting in the console. An empty value is the default.</summary>
/// <param name="Save">Names what was saved together.</param>
/// <param name="By">The operator's name for signing in.</param>
public sealed record SettingChangeView(long Save, string Before, string After, DateTimeOffset At, string By);

/// <summary>The console's part of the settings: operators save them here, and every node follows.</summary>
public sealed class SettingService(
    IEnumerable<Section> sections,
    ServerSettings server,
    HubDatabase database,
    CommandRunner commands,
    IServiceProvider services,
    IOperatorDirectory operators
) : IFeature
{
    private const int MaxEdits = 50,
        MaxHistory = 20;

    private readonly Lock _following = new();
    private long _followed;

    public async Task<IReadOnlyList<SettingView>> List(CancellationToken cancellation = default)
    {
        var history = (await SettingHistory.Read(database, cancellation)).WithNames(
            await operators.Names(cancellation)
        );
        return
        [
            .. server.Resolve(sections, history.Values()).Select(it => View(it.Key, it.Setting, it.Value, history)),
        ];
    }

    /// <summary>Refused where somebody else has changed one of them since the operator saw it.</summary>
    public Task<Refusal?> Save(string actorId, SaveSettings request) =>
        request.Edits is not { Count: > 0 and <= MaxEdits }
        || request.Edits.Any(static edit => edit is not { Key: not null, Value: not null })
        || request.Edits.DistinctBy(static edit => edit.Key).Count() < request.Edits.Count
            ? Task.FromResult<Refusal?>(CommonRefusals.Invalid)
            : Run(
                actorId,
                request.RequestId,
                $"settings {string.Join(' ', request.Edits.Select(static edit => $"{edit.Key}@{edit.Seen}"))}",
                _ => request.Edits
            );

    /// <summary>
    /// Gives each setting of a save the value that it had before. Refused where one of them was changed again since.
    /// </summary>
    public Task<Refusal?> Undo(string actorId, UndoSettings request) =>
        Run(actorId, request.RequestId, $"undo settings {request.Save}", history =>
            [
                .. history
                    .Changes.Where(change => change.Save == request.Save)
                    .Select(change => new SettingEdit(
                        change.Name,
                        history
                            .Changes.LastOrDefault(before =>
                                before.Name == change.Name && before.Position < request.Save
                            )
                            ?.Value
                            ?? "",
                        change.Position
                    )),
            ]
        );

    /// <summary>
    /// Takes over what was saved on any node since the last call. Each node calls it every two seconds.
    /// </summary>
    public async Task Follow()
    {
        if (
            await database.First<long>($"select coalesce(max(position), 0) from setting_change")
            <= Volatile.Read(ref _followed)
        )
        {
            return;
        }

        var history = await SettingHistory.Read(database);
        lock (_following)
        {
            foreach (var (key, setting, value) in server.Resolve(sections, history.Values()))
            {
                if (
                    setting.Applies == Applies.AtOnce
                    && value.Source >= SettingSource.Console
                    && history.PositionOf(key) > _followed
                )
                {
                    setting.Write(SectionOf(setting).Running(services), value.Text);
                }
            }

            _followed = Math.Max(_followed, history.Position);
        }
    }

    private async Task<Refusal?> Run(
        string actorId,
        string request,
        string subject,
        Func<SettingHistory, IReadOnlyList<SettingEdit>> edits
    )
    {
        var refusal = await commands.Run(actorId, request, subject, async now =>
        {
            var history = await SettingHistory.Read(database);
            return Decide(history, edits(history), actorId, now);
        });
        if (refusal is null)
        {
            await Follow();
        }

        return refusal;
    }

    private Changes Decide(SettingHistory history, IReadOnlyList<SettingEdit> edits, string actorId, DateTimeOffset now)
    {
        var (console, saved) = (history.Values(), new List<(Setting Setting, string? Value)>());
        var known = server.Resolve(sections, console).ToDictionary(static it => it.Key);
        foreach (var edit in edits)
        {
            if (!known.TryGetValue(edit.Key, out var it))
            {
                return CommonRefusals.NotFound;
            }

            if (it.Setting.IsSecret)
            {
                SentContent.Withhold();
            }

            var typed = edit.Value.Trim();
            var value = typed.Length == 0 ? null : it.Setting.Check(typed);
            if (
                (
                    it.Setting.Applies == Applies.OnServer || it.Value.Source < SettingSource.Console
                        ? SettingRefusals.Locked
                    : edit.Seen != history.PositionOf(edit.Key) ? SettingRefusals.Changed
                    : typed.Length > 0 && value is (null or Setting.Hidden) ? it.Setting.RefuseValue()
                    : null
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            saved.Add((it.Setting, value));
            console.Remove(edit.Key);
            if (value is not null)
            {
                console[edit.Key] = value;
            }
        }

        // What is saved here must never keep a hub from starting.
        return saved.Count == 0 ? CommonRefusals.NotFound
            : saved
                .Select(it => SectionOf(it.Setting))
                .Distinct()
                .Select(section => CheckStart(section, console))
                .FirstOrDefault(static it => it is not null)
                is { } incomplete
                ? incomplete
            : history.Add(saved, actorId, now);
    }

    private Refusal? CheckStart(Section section, Dictionary<string, string> console) =>
        section.Check(
            services,
            from it in server.Resolve([section], console)
            where
                it.Value.Source != SettingSource.Default
                && it.Key == it.Setting.Key
                && section.Settings.Contains(it.Setting)
            select (it.Setting, it.Value.Text)
        );

    private SettingView View(string key, Setting setting, SettingValue value, SettingHistory history)
    {
        var changes = history.Changes.Where(change => change.Name == key).ToList();
        var waits =
            setting.Applies == Applies.AfterRestart
            && changes.Count > 0
            && value.Source >= SettingSource.Console
            && setting.ValueIn(SectionOf(setting).Running(services)) != value.Text;
        return new SettingView(
            key,
            setting.Shown(value.Text),
            setting.Default,
            value.Source,
            value.Place,
            setting.Kind,
            setting.Bounds?.Min,
            setting.Bounds?.Max,
            setting.IsSecret,
            setting.Applies,
            waits,
            history.PositionOf(key),
            [
                .. changes
                    .Select(
                        (change, nth) =>
                            new SettingChangeView(
                                change.Save,
                                setting.Shown(nth == 0 ? "" : changes[nth - 1].Value ?? ""),
                                setting.Shown(change.Value ?? ""),
                                change.At,
                                change.Actor
                            )
                    )
                    .Reverse()
                    .Take(MaxHistory),
            ]
        );
    }

    private Section SectionOf(Setting setting) => sections.First(section => section.Settings.Contains(setting));
}
