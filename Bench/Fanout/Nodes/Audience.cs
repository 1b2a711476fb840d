using System.Diagnostics;

namespace Bench.Fanout.Nodes;

/// <summary>A member's session, and the web node that it connects to.</summary>
internal sealed record Ticket(string Url, string Token);

/// <param name="Last">The position of the last one that was acknowledged.</param>
internal sealed record Posted(int Acknowledged, long Last);

/// <summary>What the members of one web node got since the counting began.</summary>
/// <param name="Gaps">Entries that were passed over since the members entered, the warm-up included.</param>
/// <param name="Cut">Connections that have ended.</param>
internal sealed record Heard(
    string Url,
    int Members,
    long Delivered,
    long Frames,
    long Gaps,
    long Duplicates,
    int Cut,
    int P50Ms,
    int P99Ms
);

/// <summary>As many members of a room as one process of the load holds.</summary>
internal sealed class Audience(Ticket[] tickets, Uplink uplink) : IDisposable
{
    /// <summary>As many write in a room of any size, so that the same share of posts earns points.</summary>
    public const int Writers = 100;

    private const int Attempts = 5;
    private const string Text = "同志们好，今天我们学习文件精神，谈谈各自的体会。";
    private static readonly ParallelOptions Connecting = new() { MaxDegreeOfParallelism = 96 };

    /// <summary>
    /// Everybody inside is told each second how many have come, so a slow trickle would cost more than a rush.
    /// </summary>
    private static readonly ParallelOptions Entering = new() { MaxDegreeOfParallelism = 500 };
    private static readonly TimeSpan DrainMost = TimeSpan.FromSeconds(30);
    private static readonly Tally Unmeasured = new();

    private readonly LeanClient[] _members = Array.ConvertAll(tickets, _ => new LeanClient(Unmeasured)
    {
        Via = uplink.WebSockets,
    });
    private string _gathering = "";
    private int _posts;

    public Task ConnectAsync() =>
        Parallel.ForAsync(0, tickets.Length, Connecting, async (nth, stop) =>
            await _members[nth].ConnectAsync(tickets[nth].Url, tickets[nth].Token, stop)
        );

    /// <summary>
    /// Who is refused asks again, as a page does when the hub is busy. Returns how often that happened.
    /// </summary>
    public async Task<int> JoinAsync(string gathering)
    {
        (_gathering, var refused) = (gathering, 0);
        await Parallel.ForEachAsync(_members, Entering, async (member, stop) =>
        {
            for (var attempt = 1; ; attempt++)
            {
                try
                {
                    await member.JoinAsync(gathering);
                    return;
                }
                catch (InvalidOperationException) when (attempt < Attempts)
                {
                    Interlocked.Increment(ref refused);
                    await Task.Delay(TimeSpan.FromSeconds(attempt), stop);
                }
            }
        });
        return refused;
    }

    /// <summary>Counts what is posted from now on. All processes of a machine read the same clock.</summary>
    public void Begin()
    {
        foreach (var node in Nodes)
        {
            var tally = new Tally { From = Stopwatch.GetTimestamp() };
            node.ToList().ForEach(member => member.Tally = tally);
        }
    }

    public async Task<Posted> PostAsync(int rate, int seconds)
    {
        var (clock, answers) = (Stopwatch.StartNew(), new List<Task<(bool Ok, long Seq)>>());
        for (var nth = 0; nth < rate * seconds; nth++)
        {
            answers.Add(
                _members[_posts % Math.Min(Writers, _members.Length)].PostAsync(_gathering, $"p-{_posts++}", Text)
            );
            await Task.Delay(TimeSpan.FromSeconds(Math.Max(0, ((nth + 1.0) / rate) - clock.Elapsed.TotalSeconds)));
        }

        // A post without an answer is a figure of the run, not its end.
        await ((Task)Task.WhenAll(answers)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        long[] stored =
        [
            .. answers
                .Where(static it => it.IsCompletedSuccessfully && it.Result.Ok)
                .Select(static it => it.Result.Seq),
        ];
        return new Posted(stored.Length, stored.DefaultIfEmpty().Max());
    }

    /// <summary>Waits until everybody has the entry at <paramref name="last"/>.</summary>
    public async Task<Heard[]> DrainAsync(long last)
    {
        var patience = Stopwatch.StartNew();
        // An entry's text is counted just after its position, so the last look comes after a pause.
        for (var behind = true; behind && patience.Elapsed < DrainMost; )
        {
            behind = _members.Any(it => it.Head < last && !it.Reading.IsCompleted);
            await Task.Delay(50);
        }

        return
        [
            .. Nodes
                .Select(static node => (node.Key, Members: node, node.First().Tally))
                .Select(static it => new Heard(
                    it.Key,
                    it.Members.Count(),
                    it.Tally.Delivered,
                    it.Tally.Frames,
                    it.Members.Sum(static member => member.Gaps),
                    it.Members.Sum(static member => member.Duplicates),
                    it.Members.Count(static member => member.Reading.IsCompleted),
                    it.Tally.Delivery.Percentile(0.5),
                    it.Tally.Delivery.Percentile(0.99)
                )),
        ];
    }

    public void Dispose() => Array.ForEach(_members, static member => member.Dispose());

    private IEnumerable<IGrouping<string, LeanClient>> Nodes =>
        tickets.Zip(_members).GroupBy(static it => it.First.Url, static it => it.Second);
}
