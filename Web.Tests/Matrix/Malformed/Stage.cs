using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Web.Tests.Support;
using Xunit.Sdk;

namespace Web.Tests.Matrix.Malformed;

/// <summary>Sends requests to a hub, sets the scene again after each that changed it, and notes every fault.</summary>
internal sealed class Stage : IAsyncDisposable
{
    private FaultLog _log = new();
    private HubServer? _hub;
    private Setting? _setting;
    private Callers? _callers;

    public List<string> Faults { get; } = [];

    public int Sent { get; private set; }

    public async Task<Verdict> SendAsync(Operation operation, string column, int guess, Spoil? spoil = null)
    {
        if (_setting?.Operation != operation)
        {
            DropSetting();
            _setting = await SetAsync(operation);
            _setting.Give(Hints.ValuesOf(operation.Row));
        }

        var verdict = await TryAsync(_setting, column, guess, spoil);
        if (verdict.Status == 401 && !_setting.HasHolder)
        {
            // An earlier request has ended the session.
            _callers!.Forget(column);
            verdict = await TryAsync(_setting, column, guess, spoil);
        }

        Sent++;
        if (string.Join("; ", _log.Take()) is var logged && (logged.Length > 0 || verdict.Status >= 500))
        {
            Faults.Add($"{operation.Row} as {column}, guess {guess}, {spoil}: {verdict} {logged}");
        }

        if (verdict.Status == 401 || (verdict.Reach == Reach.Done && !operation.Reads))
        {
            DropSetting();
        }

        return verdict;
    }

    /// <summary>The next request goes to a new hub.</summary>
    public async Task ClearAsync()
    {
        DropSetting();
        await (_hub is { Restore: null } ? ReadBackAsync(_hub) : Task.CompletedTask);
        Faults.AddRange(_log.Take());
        await (_hub?.DisposeAsync() ?? Task.CompletedTask);
        _hub = null;
        _callers?.Dispose();
        // What the stop has cut off is no fault of a request.
        _log = new FaultLog();
    }

    public async ValueTask DisposeAsync()
    {
        await ClearAsync();
        _log.Dispose();
    }

    private async Task<Verdict> TryAsync(Setting setting, string column, int guess, Spoil? spoil)
    {
        var caller = setting.HasHolder ? setting.Holder : await _callers!.OfAsync(column);
        var rehearsed = Rehearsed.ValuesOf(setting.Operation, setting.Scene, Callers.PersonOf(column), caller.Token);
        var values = new Plausible(setting.Now, guess, setting.Given).Fill(setting.Operation.Values, rehearsed);
        spoil?.MarkIn(values, setting.Operation.Values, new Plausible(setting.Now, guess: 0, setting.Given));
        return await new Sending(setting, setting.Operation, values, spoil?.Text).SendAsync(caller);
    }

    private async Task<Setting> SetAsync(Operation operation)
    {
        var needsEmpty = operation.NeedsEmptyHub;
        if (_hub is not null && _hub.Restore is not null == needsEmpty)
        {
            try
            {
                return await Setting.MakeAsync(_hub, operation);
            }
            catch (XunitException)
            {
                // Earlier requests have ended a post or used up a quota that the scene needs.
            }
        }

        await ClearAsync();
        _hub = await SceneHub.StartAsync(needsEmpty, it => it.AddSingleton<ILoggerProvider>(_log));
        _callers = new Callers(_hub);
        return await Setting.MakeAsync(_hub, operation);
    }

    // What one noun has wrongly stored may break the lists of another.
    private async Task ReadBackAsync(HubServer hub)
    {
        Person[] readers = [Tenant.Officer, Tenant.OfficerAbove, Tenant.Member];
        var paths = Operation.All().Where(static it => it.Reads).Select(static it => it.Path).ToArray();
        foreach (var reader in readers.Take(Extent.Of(readers.Length, inEveryRun: 1)))
        {
            using var caller = await hub.CallAsync(reader);
            foreach (
                var path in paths.Select(it =>
                    it.Replace("/nodes/{id}", $"/nodes/{reader.Node}", StringComparison.Ordinal)
                )
            )
            {
                if (!path.Contains('{', StringComparison.Ordinal) && (int)(await caller.GetAsync(path)).Status >= 500)
                {
                    Faults.Add($"GET {path} fails for {reader.Key} on what was stored");
                }
            }
        }
    }

    private void DropSetting()
    {
        _setting?.Dispose();
        _setting = null;
    }
}
