namespace Bench.Rush;

internal sealed record Person(string Id, string Token);

/// <summary>One person who repeats a <see cref="Visit"/>, and then stays to listen.</summary>
internal sealed class Visitor(Crowd crowd, Device device, Person person)
{
    /// <summary>As in <c>refusal.ts</c>.</summary>
    private static readonly string[] Transient =
    [
        "room.busy",
        "hub.unavailable",
        "hub.busy",
        "hub.overtaken",
        "hub.uncertain",
    ];
    private readonly Visit _visit = crowd.Visit;
    private readonly Requests _requests = new(crowd, device, person);
    private readonly TaskCompletionSource<bool>[] _done =
    [
        .. crowd.Visit.Steps.Select(static _ => Loop.Promise<bool>()),
    ];
    private readonly TaskCompletionSource<double> _tapped = Loop.Promise<double>(),
        _heard = Loop.Promise<double>();
    private bool _hasNewSound;
    private int _silentSeconds;
    private int _attempt;

    public Device Device => device;
    public double TappedAt { get; private set; }

    /// <summary>When they had heard the first sound and finished every step recorded before it.</summary>
    public double? SeatedAt { get; private set; }

    /// <summary>How long the slowest step after the first sound took.</summary>
    public double LaterMs { get; private set; }
    public bool IsFinished { get; private set; }
    public string? Failure { get; private set; }

    /// <summary>Ends when the page has done all that comes before the tap.</summary>
    public async Task PrepareAsync()
    {
        _ = GuardAsync(StayConnectedAsync());
        await DoneAsync(static step => step.Began < 0);
    }

    public void Tap(double due)
    {
        _tapped.SetResult(TappedAt = due);
        foreach (var (nth, _) in _visit.Steps.Index().Where(static it => it.Item is Dial or Fetch))
        {
            _ = GuardAsync(RequestAsync(nth));
        }

        _ = FinishAsync();
        device.Loop.After(Crowd.PatienceMs, () => Failure ??= IsFinished ? null : "ran out of patience");
    }

    private async Task FinishAsync()
    {
        await _heard.Task;
        await DoneAsync(step => (step is Call ? step.Began : step.Ended) < _visit.SoundAt);
        SeatedAt = Failure is null ? Loop.Now : null;
        await DoneAsync(static _ => true);
        IsFinished = true;
    }

    private async Task DoneAsync(Func<Step, bool> which)
    {
        foreach (var (nth, _) in _visit.Steps.Index().Where(it => which(it.Item)))
        {
            await _done[nth].Task;
        }
    }

    private async Task GuardAsync(Task work)
    {
        await work.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
        );
        Failure ??= work.Exception?.GetBaseException().Message;
    }

    /// <summary>The way in is taken as fast as the server allows. What follows keeps its recorded distance from the first sound.</summary>
    private async Task<double> TurnAsync(int nth)
    {
        var step = _visit.Steps[nth];
        if (_visit.PhaseOf(step) == Phase.WayIn)
        {
            await _tapped.Task;
        }
        else if (_visit.PhaseOf(step) == Phase.Later)
        {
            await device.Loop.DelayAsync(await _heard.Task + step.Began - _visit.SoundAt - Loop.Now);
        }

        for (var left = _visit.Needs[nth].Length; left > 0; left--)
        {
            await _done[_visit.Needs[nth][left - 1]].Task;
        }

        return Loop.Now;
    }

    private void Done(int nth, double began)
    {
        if (_done[nth].TrySetResult(true) && _visit.PhaseOf(_visit.Steps[nth]) == Phase.Later)
        {
            LaterMs = Math.Max(LaterMs, Loop.Now - began);
        }
    }

    private async Task RequestAsync(int nth)
    {
        var began = await TurnAsync(nth);
        if (_visit.Steps[nth] is Fetch fetch)
        {
            await _requests.FetchAsync(fetch);
        }
        else
        {
            _requests.Open((Dial)_visit.Steps[nth]);
        }

        Done(nth, began);
    }

    /// <summary>As <c>connection.ts</c> and <c>backoff.ts</c>, but it never falls back to polling.</summary>
    private async Task StayConnectedAsync()
    {
        var nth = Array.IndexOf(_visit.Steps, _visit.Socket);
        var began = await TurnAsync(nth);
        for (var resumes = _visit.Socket.Resumed; Failure is null; resumes = true)
        {
            var socket = new LiveSocket(device, _visit.Socket.Request, resumes) { OnSound = Hear };
            if (await socket.Started)
            {
                Done(nth, began);
                _ = GuardAsync(TalkAsync(socket));
                await socket.Ended;
            }

            crowd.Retried(socket.Failure!);
            if (++_attempt > 1 || !_done[nth].Task.IsCompleted)
            {
                _requests.Doubt();
            }

            var ceiling = Math.Min(_attempt > 49 ? 30_000 : 3_000, 500 * Math.Pow(2, _attempt));
            await device.Loop.DelayAsync(ceiling * (1 + Random.Shared.NextDouble()) / 2);
        }
    }

    /// <summary>A new socket repeats the calls of the one that was lost.</summary>
    private async Task TalkAsync(LiveSocket socket)
    {
        var calls = new Dictionary<int, Task>();
        foreach (var (nth, _) in _visit.Steps.Index().Where(static it => it.Item is Call))
        {
            var began = await TurnAsync(nth);
            foreach (var earlier in _visit.Needs[nth].Where(calls.ContainsKey))
            {
                await calls[earlier];
            }

            calls[nth] = GuardAsync(CallAsync(socket, nth, began));
        }

        foreach (var call in calls.Values)
        {
            await call;
        }

        socket.Skim();
        var since = Loop.Now;
        socket.OnTick = () => Listen(socket, Loop.Now - since);
        await _heard.Task;
        socket.Dawdles = !socket.IsAsking;
    }

    private async Task CallAsync(LiveSocket socket, int nth, double began)
    {
        var call = (Call)_visit.Steps[nth];
        if (call.Result is null)
        {
            socket.Tell(call.Target, call.Arguments);
        }

        while (call.Result is not null && (await socket.CallAsync(call.Target, call.Arguments)).Refusal is { } rule)
        {
            // A refused greeting costs the socket. A room is asked again.
            if (socket.Failure is not null || !_visit.NamesRoom(call))
            {
                socket.Close($"{call.Target}: {rule}");
                return;
            }

            crowd.Retried(
                Transient.Contains(rule)
                    ? $"{call.Target}: {rule}"
                    : throw new IOException($"{call.Target} was refused: {rule}")
            );
            await device.Loop.DelayAsync(Random.Shared.Next(1_000, 2_000));
        }

        _attempt = 0;
        Done(nth, began);
        if (crowd.IsQuiet && _visit.NamesRoom(call))
        {
            _heard.TrySetResult(Loop.Now);
        }
    }

    private void Hear(ReadOnlySpan<byte> packets)
    {
        _hasNewSound = true;
        if (!_heard.Task.IsCompleted)
        {
            crowd.Listeners++;
            _heard.SetResult(Loop.Now);
        }
    }

    private void Listen(LiveSocket socket, double listenedMs)
    {
        _silentSeconds = _hasNewSound || socket.IsAsking ? 0 : _silentSeconds + 1;
        if (crowd.HasSpeaker && _silentSeconds >= (int)crowd.Patience && listenedMs >= 1_000)
        {
            _ = Watchdog.AskAsync(crowd, device, socket);
        }

        (_hasNewSound, socket.Dawdles) = (false, _heard.Task.IsCompleted && !socket.IsAsking);
        if (IsFinished && device.Loop.Connections.Count > Crowd.MaxConnections)
        {
            _requests.Close();
        }
    }
}
