using System.Buffers.Binary;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Deletes parts of a recording for good: sound to the packet, and a screen to the frame.</summary>
public sealed class RecordingCuts(
    Recordings recordings,
    ScreenCuts screens,
    LogQueries log,
    CommandRunner commands,
    HubDatabase database
) : IFeature
{
    private const int Attempts = 5;

    /// <summary>Cuts what was said between two moments, in Unix milliseconds. Asked again, it changes nothing.</summary>
    /// <param name="exact">Refuses instead of losing any of the screen after the cut.</param>
    public async Task<Refusal?> Cut(string gathering, long from, long to, string actorId, bool exact = false)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (changes, screen) = await Prepare(gathering, from, to);
            if (exact && screen == ScreenCut.LosesRest)
            {
                return RecordingRefusals.CutLosesScreen;
            }

            var refusal = changes is null ? null : await commands.Run(changes, actorId);
            if (refusal != CommonRefusals.Overtaken || attempt == Attempts)
            {
                return refusal;
            }
        }
    }

    /// <summary>Cuts what was recorded during items that were marked as being about a person only later.</summary>
    public async Task<Refusal?> CutItemsAboutPeople(string gathering, AgendaItem[] agenda)
    {
        if (!Array.Exists(agenda, static item => item.AboutPerson == true))
        {
            return null;
        }

        DateTimeOffset? since = null;
        foreach (
            var entry in await log.Entries(
                $"gathering = {gathering} and kind = 'Proceedings' order by seq",
                CancellationToken.None
            )
        )
        {
            if (
                entry.Proceedings is { Recording: RecordingState.On } then
                && (then with { Agenda = agenda }).IsAtItemAboutPerson()
            )
            {
                since ??= entry.At;
            }
            else if (since is { } from)
            {
                since = null;
                // A packet's place can be a little off the room's clock.
                var (first, last) = (from - SoundBuffer.Drift, entry.At + SoundBuffer.Drift);
                if (
                    await Cut(gathering, first.ToUnixTimeMilliseconds(), last.ToUnixTimeMilliseconds(), "hub") is
                    { } failure
                )
                {
                    return failure;
                }
            }
        }

        return null;
    }

    public async Task<bool> WasCut(string gathering) =>
        await database.First<long>(
            $"select 1 from audit where subject = {gathering} and action = {RecordingActions.Cut} limit 1"
        ) > 0;

    /// <summary>No changes if nothing is stored between the two moments.</summary>
    private async Task<(Changes? Changes, ScreenCut Screen)> Prepare(string gathering, long from, long to)
    {
        var (first, end) = (from / SoundPackets.PacketMilliseconds, ((to - 1) / SoundPackets.PacketMilliseconds) + 1);
        var all = await recordings.GetAll(gathering);
        var touched = Array.FindAll(all, take => take.Start < end && take.Start + take.Length > first);
        var rests = new List<Take?>();
        foreach (var take in touched.Where(take => take.Start < first || take.Start + take.Length > end))
        {
            var packets = await recordings.Packets(take, CancellationToken.None);
            rests.Add(Slice(take, packets, long.MinValue, first));
            rests.Add(Slice(take, packets, end, long.MaxValue));
        }

        var changes = new Changes().Audit(RecordingActions.Cut, gathering, $"{from} {to}");
        await recordings.Replace(gathering, touched, rests.OfType<Take>(), changes);
        var screen = await screens.Cut(gathering, from, to, all, changes);
        return (screen != ScreenCut.Nothing || touched.Length > 0 ? changes : null, screen);
    }

    /// <summary>The packets in the range, renumbered from 0; null if there are none.</summary>
    private static Take? Slice(StoredTake take, ReadOnlySpan<byte> packets, long first, long end)
    {
        var (kept, start, last) = (new List<byte>(), 0L, 0L);
        while (!packets.IsEmpty)
        {
            var packet = packets[..(SoundPackets.HeaderBytes + packets[SoundPackets.HeaderBytes - 1])].ToArray();
            packets = packets[packet.Length..];
            var place = take.Start + BinaryPrimitives.ReadUInt16BigEndian(packet.AsSpan(2));
            if (place >= first && place < end)
            {
                (start, last) = (kept.Count == 0 ? place : start, place);
                BinaryPrimitives.WriteUInt16BigEndian(packet.AsSpan(2), (ushort)(place - start));
                kept.AddRange(packet);
            }
        }

        return kept.Count == 0 ? null : new Take(take.Member, start, (int)(last - start) + 1, [.. kept], take.Source);
    }
}
