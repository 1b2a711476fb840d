using System.Diagnostics;
using Grains.Gatherings;
using Platform.Core;

namespace Demo.Seed;

/// <summary>
/// Lets somebody of the demo share a screen. The file beside this one is a table that is filled in, as H.264 Baseline: a key
/// frame and four more, each behind an access unit delimiter.
/// </summary>
internal static class DemoScreen
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1.5);

    private static ReadOnlySpan<byte> Delimiter => [0, 0, 0, 1, 9];

    /// <summary>Takes as long as its frames last. If the room takes no screen, it ends at once.</summary>
    public static async Task ShareAsync(
        IGrainFactory grains,
        string gathering,
        Actor presenter,
        CancellationToken stopping
    )
    {
        var (room, feeds) = (grains.GetGrain<IGatheringGrain>(gathering), grains.GetGrain<IFeedGrain>(gathering));
        var open = new OpenFeed(presenter, FeedKind.Screen, $"{Guid.NewGuid():N}");
        var feed = (int)(await room.Submit(DemoMeetings.Device, [open]))[0].Seq;
        var (pictures, shown, next, number) = (Pictures(), Stopwatch.StartNew(), 0, 0u);
        FeedStatus? status = null;
        while (shown.Elapsed < Step * pictures.Length)
        {
            stopping.ThrowIfCancellationRequested();
            next = status is { Key: true } ? 0 : next;
            var isDue = status is not { Ready: false } && next < pictures.Length && Step * next <= shown.Elapsed;
            var frame = isDue ? Frame(pictures, next++, ++number) : [];
            if ((status = (await feeds.SendFrame(presenter.Member, feed, frame)).Status) is null)
            {
                return;
            }
        }

        await room.Submit(DemoMeetings.Device, [new CloseFeed(presenter, feed)]);
    }

    public static byte[] Frame(byte[][] pictures, int nth, uint number) =>
        new FrameHeader(nth == 0 ? FrameTraits.Key : FrameTraits.None, 0, number, 1280, 720, 0, 0).WithPayload(
            pictures[nth]
        );

    public static byte[][] Pictures()
    {
        using var file = new BinaryReader(typeof(DemoScreen).Assembly.GetManifestResourceStream("Stage.screen")!);
        ReadOnlySpan<byte> stream = file.ReadBytes((int)file.BaseStream.Length);
        var pictures = new List<byte[]>();
        foreach (var picture in stream[Delimiter.Length..].Split(Delimiter))
        {
            pictures.Add([.. Delimiter, .. stream[Delimiter.Length..][picture]]);
        }

        return [.. pictures];
    }
}
