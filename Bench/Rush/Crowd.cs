namespace Bench.Rush;

/// <summary>People who tap at an even pace, however the server is doing.</summary>
internal sealed class Crowd(Loop loop, Visit visit)
{
    public const int PatienceMs = 300_000;

    /// <summary>Idle connections stay until the server closes them, unless this process would run short of ports and handles.</summary>
    public const int MaxConnections = 13_000;
    private const int LookMs = 20,
        OpenEveryMs = 4;

    public Visit Visit => visit;
    public Company? Company { get; init; }
    public bool HasSpeaker { get; init; }

    /// <summary>No sound comes, so a person is through with their seat.</summary>
    public bool IsQuiet { get; init; }
    public List<Visitor> Visitors { get; } = [];
    public Dictionary<string, int> Retries { get; } = [];
    public int RetriesByHand { get; private set; }

    public int Listeners { get; set; }

    /// <summary>As in <c>watchdog.ts</c>: in a large room a page waits so many times longer for sound.</summary>
    public double Patience => Math.Max(1, Listeners / 500.0);

    public void Retried(string cause, bool byHand = false)
    {
        Retries[cause] = Retries.GetValueOrDefault(cause) + 1;
        RetriesByHand += byHand ? 1 : 0;
    }

    /// <summary>Pages that are open already connect now, which is no part of the rush.</summary>
    public async Task GatherAsync(IEnumerable<Person> people)
    {
        var (ready, began) = (new List<Task>(), Loop.Now);
        foreach (var person in people)
        {
            Visitors.Add(
                new Visitor(this, new Device(loop, visit.Url.Port, Company is null ? person.Token : null), person)
            );
            ready.Add(Visitors[^1].PrepareAsync());
            await loop.DelayAsync(ready[^1].IsCompleted ? 0 : began + (ready.Count * OpenEveryMs) - Loop.Now);
        }

        await Task.WhenAll(ready).WaitAsync(TimeSpan.FromMilliseconds(PatienceMs));
        Retries.Clear();
        Visitors.ForEach(static it => (it.Device.Handshakes, it.Device.Resumed) = (0, 0));
    }

    /// <summary>Ends when each is seated and hearing, or has given up.</summary>
    public async Task TapAsync(double everyMs)
    {
        var began = Loop.Now;
        foreach (var (nth, visitor) in Visitors.Index())
        {
            // A tap that this process is late for still counts from when it was due.
            var due = began + (nth * everyMs);
            await loop.DelayAsync(due - Loop.Now);
            visitor.Tap(due);
        }

        await UntilAsync(static it => it.SeatedAt is not null);
    }

    public Task FinishAsync() => UntilAsync(static it => it.IsFinished);

    private async Task UntilAsync(Func<Visitor, bool> holds)
    {
        foreach (var visitor in Visitors)
        {
            while (visitor.Failure is null && !holds(visitor))
            {
                await loop.DelayAsync(LookMs);
            }
        }
    }
}
