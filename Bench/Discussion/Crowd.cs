using System.Diagnostics;
using System.Text.Json;

namespace Bench.Discussion;

/// <summary>The protocol clients of one room. The first is its chair.</summary>
internal sealed class Crowd : IDisposable
{
    private const int ConnectingAtOnce = 48;

    private int _posts;

    private Crowd(string room, Participant[] people, Tally tally) => (Room, People, Tally) = (room, people, tally);

    public string Room { get; }
    public Participant[] People { get; }
    public Tally Tally { get; private set; }

    /// <param name="urlOf">By member and attempt.</param>
    public static async Task<Crowd> EnterAsync(
        Func<int, int, string> urlOf,
        string[] tokens,
        string room,
        bool listens,
        CancellationToken cancellation
    )
    {
        var tally = new Tally();
        Participant[] people =
        [
            .. tokens.Select((token, n) => new Participant(attempt => urlOf(n, attempt), token, room, tally)),
        ];
        await Parallel.ForEachAsync(
            people,
            new ParallelOptions { MaxDegreeOfParallelism = ConnectingAtOnce, CancellationToken = cancellation },
            async (person, stop) =>
            {
                await person.EnterAsync(stop);
                if (listens)
                {
                    await person.Client.CallAsync("Listen", $"{JsonSerializer.Serialize(room)},\"binary\"");
                }
            }
        );
        return new Crowd(room, people, tally);
    }

    /// <summary>Posts until <paramref name="until"/> is done, and answers the p99 from posting to each reader.</summary>
    public async Task<int> TalkAsync(int rate, Task until, CancellationToken cancellation)
    {
        Tally = new Tally { From = Stopwatch.GetTimestamp() };
        Array.ForEach(People, person => person.Client.Tally = Tally);
        var (clock, answers) = (Stopwatch.StartNew(), new List<Task>());
        while (!until.IsCompleted)
        {
            if (answers.Count < clock.Elapsed.TotalSeconds * rate)
            {
                var writer = People[Random.Shared.Next(People.Length)].Client;
                answers.Add(writer.PostAsync(Room, $"p-{_posts++}", "晚班十点半下班，末班车十点就走了。"));
            }

            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellation);
        }

        await Task.WhenAll([until, .. answers]);
        return Tally.Delivery.Percentile(0.99);
    }

    public void Dispose() => Array.ForEach(People, static person => person.Dispose());
}
