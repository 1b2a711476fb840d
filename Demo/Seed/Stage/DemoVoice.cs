using System.Diagnostics;
using Grains.Gatherings;
using Platform.Core;

namespace Demo.Seed;

/// <summary>
/// Lets somebody of the demo speak through a microphone. The recordings beside this file are eSpeak NG's Mandarin voice, as
/// Ogg Opus with packets of 20 ms and under 255 bytes.
/// </summary>
internal static class DemoVoice
{
    private const int PageHeaderBytes = 26;
    private const int HeaderPackets = 2;

    /// <summary>Takes as long as the recording. If the room gives no microphone, nothing is heard meanwhile.</summary>
    public static async Task SpeakAsync(
        IRoomGrain room,
        Func<string, byte[], Task> sound,
        Actor speaker,
        string recording,
        CancellationToken stopping
    )
    {
        var open = new OpenMicrophone(speaker, DemoMeetings.Device, $"{Guid.NewGuid():N}", Resume: false);
        var microphone = (int)(await room.Submit(DemoMeetings.Device, [open]))[0].Seq;
        await PaceAsync(Packets(recording, microphone), packet => sound(speaker.Member, packet), stopping);
        await room.Submit(DemoMeetings.Device, [new CloseMicrophone(speaker, microphone)]);
    }

    /// <summary>Sends one packet every 20 ms.</summary>
    public static async Task PaceAsync(IEnumerable<byte[]> packets, Func<byte[], Task> send, CancellationToken stopping)
    {
        var spoken = Stopwatch.StartNew();
        foreach (var (nth, packet) in packets.Index())
        {
            await Task.Delay(
                (int)Math.Max(0, (nth * SoundPackets.PacketMilliseconds) - spoken.ElapsedMilliseconds),
                stopping
            );
            await send(packet);
        }
    }

    /// <summary>The recording as <see cref="SoundPackets"/>.</summary>
    public static IEnumerable<byte[]> Packets(string recording, int microphone) =>
        Opus(recording)
            .Skip(HeaderPackets)
            .Select(
                byte[] (opus, nth) =>
                    [(byte)(microphone >> 8), (byte)microphone, (byte)(nth >> 8), (byte)nth, (byte)opus.Length, .. opus]
            );

    private static IEnumerable<byte[]> Opus(string recording)
    {
        using var file = new BinaryReader(typeof(DemoVoice).Assembly.GetManifestResourceStream($"Stage.{recording}")!);
        while (file.ReadBytes(PageHeaderBytes).Length > 0)
        {
            foreach (var length in file.ReadBytes(file.ReadByte()))
            {
                yield return file.ReadBytes(length);
            }
        }
    }
}
