using System.Buffers.Binary;
using System.Diagnostics;
using Demo.Seed;
using Grains.Gatherings;

namespace Bench.Beside;

/// <param name="VoiceP95Ms">From the speaker's socket to the listeners', without a page's buffer.</param>
/// <param name="Lost">Deliveries that are missing, and posts that were refused.</param>
internal sealed record RoomFigures(double Seconds, int P50Ms, int P99Ms, int? VoiceP95Ms, int? VoiceP99Ms, long Lost);

/// <summary>A room that posts ten messages a second, and in which the first member may speak.</summary>
internal sealed class BusyRoom(string room, LeanClient[] members) : IDisposable
{
    private const int Rate = 10;
    private const int ConnectingAtOnce = 48;
    private const int PacketHead = 5;

    /// <summary>One member in so many times the sound.</summary>
    private const int TimingEvery = 40;
    private static readonly TimeSpan MaxDrain = TimeSpan.FromSeconds(10);

    private readonly long[] _spokenAt = new long[ushort.MaxValue + 1];
    private readonly CancellationTokenSource _silence = new();
    private Latency? _voice;
    private int _posts;

    public static async Task<BusyRoom> EnterAsync(
        string url,
        string[] tokens,
        bool speaks,
        CancellationToken cancellation
    )
    {
        var room = await Summons.OpenAsync(url, tokens[0], cancellation, voice: "turns");
        var members = Array.ConvertAll(tokens, static _ => new LeanClient(new Tally()));
        await Parallel.ForEachAsync(
            members.Zip(tokens),
            new ParallelOptions { MaxDegreeOfParallelism = ConnectingAtOnce, CancellationToken = cancellation },
            async (member, stop) =>
            {
                await member.First.ConnectAsync(url, member.Second, stop);
                await member.First.JoinAsync(room);
            }
        );
        var entered = new BusyRoom(room, members);
        await (speaks ? entered.BeginSpeakingAsync() : Task.CompletedTask);
        return entered;
    }

    /// <summary>Measures the posts and the sound from now until the work has ended.</summary>
    public async Task<RoomFigures> TalkAsync(Task work, CancellationToken cancellation)
    {
        var (tally, clock) = (new Tally { From = Stopwatch.GetTimestamp() }, Stopwatch.StartNew());
        var (voice, answers) = (_voice is null ? null : _voice = new Latency(), new List<Task<(bool Ok, long Seq)>>());
        Array.ForEach(members, it => it.Tally = tally);
        while (!work.IsCompleted)
        {
            while (answers.Count < clock.Elapsed.TotalSeconds * Rate)
            {
                var writer = members[Random.Shared.Next(members.Length)];
                answers.Add(writer.PostAsync(room, $"p-{_posts++}", "第二条我们班一直没做，今晚就加上。"));
            }

            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellation);
        }

        var seconds = Math.Round(clock.Elapsed.TotalSeconds, 1);
        await work;
        await Task.WhenAll(answers);
        var expected = (long)answers.Count * members.Length;
        for (clock.Restart(); tally.Delivered < expected && clock.Elapsed < MaxDrain; )
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellation);
        }

        return new RoomFigures(
            seconds,
            tally.Delivery.Percentile(0.5),
            tally.Delivery.Percentile(0.99),
            voice?.Percentile(0.95),
            voice?.Percentile(0.99),
            expected - tally.Delivered
        );
    }

    public void Dispose()
    {
        _silence.Cancel();
        _silence.Dispose();
        Array.ForEach(members, static it => it.Dispose());
    }

    private async Task BeginSpeakingAsync()
    {
        _voice = new Latency();
        foreach (var (nth, listener) in members.Index().Skip(1))
        {
            listener.OnSound = nth % TimingEvery == 0 ? Hear : null;
            await listener.CallAsync("Listen", $"\"{room}\",\"binary\"");
        }

        var (isOpen, microphone) = await members[0]
            .CallAsync("OpenMicrophone", $"\"{room}\",\"{Guid.NewGuid():N}\",false");
        _ = isOpen
            ? SpeakAsync((ushort)microphone, _silence.Token)
            : throw new InvalidOperationException("The microphone stayed closed.");
    }

    private async Task SpeakAsync(ushort microphone, CancellationToken silence)
    {
        var (packets, clock) = (DemoVoice.Packets("page-1", microphone).ToArray(), Stopwatch.StartNew());
        for (var nth = 0; !silence.IsCancellationRequested; nth++)
        {
            await Task.Delay(
                (int)Math.Max(0, ((long)nth * SoundPackets.PacketMilliseconds) - clock.ElapsedMilliseconds),
                silence
            );
            var packet = packets[nth % packets.Length];
            BinaryPrimitives.WriteUInt16BigEndian(packet.AsSpan(2), (ushort)nth);
            _spokenAt[(ushort)nth] = Stopwatch.GetTimestamp();
            await members[0].TellAsync("Sound", $"\"{Convert.ToBase64String(packet)}\"");
        }
    }

    private void Hear(ReadOnlySpan<byte> packets)
    {
        for (
            ;
            packets.Length >= PacketHead;
            packets = packets[Math.Min(packets.Length, PacketHead + packets[PacketHead - 1])..]
        )
        {
            _voice!.Add(Stopwatch.GetElapsedTime(_spokenAt[BinaryPrimitives.ReadUInt16BigEndian(packets[2..])]));
        }
    }
}
