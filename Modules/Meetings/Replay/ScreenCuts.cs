using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// Cuts a recorded screen to the frame. A frame holds only what has changed since the one before, so those between the cut
/// and the next key frame are encoded again.
/// </summary>
public sealed class ScreenCuts(ScreenRecordings screens, LogQueries log, IScreenEncoder? encoder = null) : IFeature
{
    /// <summary>People cut by whole seconds, so a picture that outlasts the cut by less was meant to go with it.</summary>
    private const long SlackMilliseconds = 1_000;

    /// <summary>Adds the cut to the changes.</summary>
    /// <param name="sound">The recording's takes. The replay leaves out the time without any.</param>
    public async Task<ScreenCut> Cut(string gathering, long from, long to, StoredTake[] sound, Changes changes)
    {
        var all = await screens.GetAll(gathering);
        var first = Array.FindIndex(all, it => it.Touches(from, to));
        if (first < 0)
        {
            return ScreenCut.Nothing;
        }

        var last = Array.FindLastIndex(all, it => it.Touches(from, to));
        var key = Math.Max(0, Array.FindLastIndex(all, last, static it => it.HasKey));
        var end = last + 1 + all.Skip(last + 1).TakeWhile(static it => !it.HasKey).Count();
        var before = (await screens.Frames([all[first]])).Where(it => FrameHeader.From(it).At < from);
        var chain = await screens.Frames(all[key..end]);
        var after = await After(gathering, chain, to, all.ElementAtOrDefault(end)?.From, sound);
        await screens.Replace(
            gathering,
            all[first..end],
            [.. TakesOf(all[first].Member, before), .. TakesOf(all[last].Member, after ?? [])],
            changes
        );
        return after is null ? ScreenCut.LosesRest : ScreenCut.Exact;
    }

    /// <summary>What stays of a key frame and its followers after a cut that ends among them. Null: it is lost.</summary>
    private async Task<byte[][]?> After(string gathering, byte[][] chain, long to, long? nextKeyAt, StoredTake[] sound)
    {
        var next = chain.Count(it => FrameHeader.From(it).At < to);
        if (next == 0 || !FrameHeader.From(chain[0]).IsKey)
        {
            return [];
        }

        // A screen at rest sends nothing, so the page that is shown after the cut may have come during it.
        var standing = FrameHeader.From(chain[next - 1]);
        var replacedAt = next < chain.Length ? FrameHeader.From(chain[next]).At : nextKeyAt;
        var until = Math.Min(replacedAt ?? long.MaxValue, await RecordedUntil(gathering, standing));
        if (to < until - SlackMilliseconds && IsReplayed(sound, to + SlackMilliseconds, until))
        {
            (standing with { At = to }).WriteTo(chain[--next]);
        }

        if (next == 0 || next == chain.Length)
        {
            return chain[next..];
        }

        // Frames that cannot be encoded again have to go: they carry traces of what was cut.
        return encoder is null ? null : await encoder.EncodeFrom(chain, next);
    }

    /// <summary>When the sharing or the recording stopped after this frame.</summary>
    private async Task<long> RecordedUntil(string gathering, FrameHeader frame)
    {
        var entries = await log.Entries(
            $"gathering = {gathering} and kind = 'Proceedings' order by seq",
            CancellationToken.None
        );
        return entries
            .Where(it =>
                it.Proceedings is not { Recording: RecordingState.On, Screen: { } screen } || screen.Feed != frame.Feed
            )
            .Select(static it => it.At.ToUnixTimeMilliseconds())
            .FirstOrDefault(at => at >= frame.At, long.MaxValue);
    }

    private static bool IsReplayed(StoredTake[] sound, long from, long until) =>
        Array.Exists(sound, it =>
            it.Start * SoundPackets.PacketMilliseconds < until
            && (it.Start + it.Length) * SoundPackets.PacketMilliseconds > from
        );

    /// <summary>Each is small enough for one upload.</summary>
    private static IEnumerable<ScreenTake> TakesOf(string member, IEnumerable<byte[]> frames) =>
        frames
            .Chunk(MediaStore.MaxBytes / FeedLimits.MaxFrameBytes)
            .Select(part =>
            {
                var (first, last) = (FrameHeader.From(part[0]), FrameHeader.From(part[^1]));
                return new ScreenTake(member, first.At, last.At, first.IsKey, [.. part.SelectMany(static it => it)]);
            });
}

public enum ScreenCut
{
    Nothing,
    Exact,

    /// <summary>The frames up to the next key frame could not be encoded again, and go too.</summary>
    LosesRest,
}
