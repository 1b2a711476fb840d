using System.Diagnostics;
using System.Text.Json;

namespace Bench.Voice;

/// <summary>The listeners without a browser. They take the sound, confirm it, and write messages.</summary>
internal sealed class Audience : IDisposable
{
    private const int ConnectingAtOnce = 48;

    private readonly LeanClient[] _clients;
    private readonly string _room;
    private long[] _heardBefore = [];
    private int _posts;

    private Audience(int count, string room)
    {
        _room = room;
        _clients = [.. Enumerable.Range(0, count).Select(_ => new LeanClient(Tally))];
    }

    public Tally Tally { get; } = new();

    public static async Task<Audience> EnterAsync(
        string url,
        string[] tokens,
        string room,
        CancellationToken cancellation
    )
    {
        var audience = new Audience(tokens.Length, room);
        await Parallel.ForEachAsync(
            audience._clients.Zip(tokens),
            new ParallelOptions { MaxDegreeOfParallelism = ConnectingAtOnce, CancellationToken = cancellation },
            async (member, stop) =>
            {
                await member.First.ConnectAsync(url, member.Second, stop);
                await member.First.JoinAsync(room);
                await member.First.CallAsync("Listen", $"{JsonSerializer.Serialize(room)},\"binary\"");
            }
        );
        return audience;
    }

    public async Task TalkAsync(int rate, int seconds, CancellationToken cancellation)
    {
        var (clock, answers) = (Stopwatch.StartNew(), new List<Task>());
        while (clock.Elapsed.TotalSeconds < seconds)
        {
            if (answers.Count < clock.Elapsed.TotalSeconds * rate)
            {
                var writer = _clients[Random.Shared.Next(_clients.Length)];
                answers.Add(writer.PostAsync(_room, $"p-{_posts++}", "第二条我们班一直没做，今晚就加上。"));
            }

            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellation);
        }

        await Task.WhenAll(answers);
    }

    public void BeginCounting()
    {
        _heardBefore = Array.ConvertAll(_clients, static client => client.SoundBytes);
        Tally.From = Stopwatch.GetTimestamp();
    }

    public double DeliveredShare()
    {
        long[] heard = [.. _clients.Zip(_heardBefore, static (client, before) => client.SoundBytes - before)];
        return heard.Average() / heard.Max();
    }

    public void Dispose() => Array.ForEach(_clients, static client => client.Dispose());
}
