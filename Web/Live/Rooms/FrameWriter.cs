using System.Buffers;
using System.Text.Json;
using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// An encoded frame for all readers of a room, with the sequence number of its last entry and its size. The other
/// parameters say which readers need a personal frame instead.
/// </summary>
/// <param name="PersonalFor">
/// Members who need a personal frame, because this one lacks what they wrote or what only they may know.
/// </param>
/// <param name="Officers">Whether officers need a personal frame.</param>
/// <param name="EarliestRepeatedSeq">
/// The earliest entry whose text the frame repeats, or <c>long.MaxValue</c>. Readers who joined the chat after it need a personal frame.
/// </param>
/// <param name="NamesRoleHolders">
/// Whether it may name the minute-taker or the lecturer. Readers who may not see those names need a personal frame.
/// </param>
public readonly record struct EncodedFrame(
    ReadyMessage Message,
    long Last,
    int Bytes,
    HashSet<string>? PersonalFor = null,
    bool Officers = false,
    long EarliestRepeatedSeq = long.MaxValue,
    bool NamesRoleHolders = false
)
{
    /// <summary>
    /// Whether this shared frame suits the reader, who otherwise needs a personal one. <c>From</c> is the last entry
    /// before they joined the chat, and <c>Unnamed</c> holds the names that they may not see.
    /// </summary>
    public bool IsFor(Reader reader) =>
        !(Officers && reader.Officer)
        && PersonalFor?.Contains(reader.Member) != true
        && reader.From < EarliestRepeatedSeq
        && !(NamesRoleHolders && reader.Unnamed is not null);
}

/// <summary>
/// Encodes the <c>frame</c> event, which carries a room's new log entries to its clients, from the JSON fragments in a
/// <see cref="RelayRing"/>. It reuses one buffer, so a frame costs its own bytes and three small objects however many
/// connections get it. Not thread-safe: the lock of its <see cref="RelayRoom"/> guards it.
/// </summary>
public sealed class FrameWriter(string gathering)
{
    private readonly ArrayBufferWriter<byte> _buffer = new(4 * 1024);

    /// <summary>
    /// Encodes the entries after <paramref name="after"/> up to <paramref name="last"/>, or a heartbeat if the two are
    /// equal. With a <paramref name="reader"/>, the frame is personal: it includes what that reader wrote or alone may
    /// know. A large room leaves some messages out (<see cref="DisplayCap"/>). The epoch is the version of the log.
    /// </summary>
    public EncodedFrame Encode(
        RelayRing ring,
        string epoch,
        long after,
        long last,
        Counts? counts,
        DateTimeOffset at,
        Reader? reader = null
    )
    {
        HashSet<string>? needPersonalFrame = null;
        var (leftOut, officers, repeats, namesParts) = (false, false, long.MaxValue, false);
        _buffer.ResetWrittenCount();
        using var writer = new Utf8JsonWriter(_buffer, HubJson.Writer);
        HubJson.Begin(writer, Events.FrameName);
        writer.WriteStartObject();
        // FrameEvent describes these one-letter properties.
        writer.WriteString("g"u8, gathering);
        writer.WriteString("e"u8, epoch);
        writer.WriteNumber("h"u8, last);
        if (counts is not null)
        {
            writer.WriteStartArray("n"u8);
            writer.WriteNumberValue(counts.Expected);
            writer.WriteNumberValue(counts.Present);
            writer.WriteNumberValue(counts.Excused);
            writer.WriteNumberValue(counts.Inside);
            writer.WriteEndArray();
            BriefJson.WriteVoting(writer, counts);
        }

        if (last > after)
        {
            writer.WriteStartArray("m"u8);
            for (var seq = after + 1; seq <= last; seq++)
            {
                var entry = ring.EntryAt(seq);
                // The meeting's state (Proceedings) names the minute-taker and the lecturer.
                namesParts |= entry.Proceedings is not null;
                // Members whom the message answers or mentions get it with a mark, in a personal frame.
                if (entry.Called is { } called)
                {
                    (needPersonalFrame ??= new HashSet<string>(StringComparer.Ordinal)).UnionWith(called);
                }

                if (ring.IsLeftOut(seq, reader?.Member))
                {
                    (needPersonalFrame ??= new HashSet<string>(StringComparer.Ordinal)).Add(entry.Author!);
                    leftOut = true;
                    continue;
                }

                if (reader is null && ring.GetPrivateSubject(seq) is { } subject)
                {
                    (needPersonalFrame ??= new HashSet<string>(StringComparer.Ordinal)).Add(subject);
                    officers = true;
                }

                if (ring.Repeats(seq) is > 0 and var earlier)
                {
                    repeats = Math.Min(repeats, earlier);
                }

                writer.WriteRawValue(
                    reader is { } person ? ring.Json(seq, person) : ring.Json(seq),
                    skipInputValidation: true
                );
            }

            writer.WriteEndArray();
            if (leftOut)
            {
                WriteLeftOutRanges(writer, ring, after, last, reader?.Member);
                WriteLeftOutReplies(writer, ring, after, last, reader?.Member);
            }
        }

        writer.WriteNumber("t"u8, at.ToUnixTimeMilliseconds());
        writer.WriteEndObject();
        HubJson.Finish(writer);
        var message = HubJson.Seal(_buffer);
        return new EncodedFrame(message, last, _buffer.WrittenCount, needPersonalFrame, officers, repeats, namesParts);
    }

    // Writes [[reply, the entry that it answers], …], so that clients count replies that they are not shown.
    private static void WriteLeftOutReplies(
        Utf8JsonWriter writer,
        RelayRing ring,
        long after,
        long last,
        string? reader
    )
    {
        var hasStartedArray = false;
        for (var seq = after + 1; seq <= last; seq++)
        {
            if (ring.EntryAt(seq).Target is not { } target || !ring.IsLeftOut(seq, reader))
            {
                continue;
            }

            if (!hasStartedArray)
            {
                writer.WriteStartArray("xr"u8);
                hasStartedArray = true;
            }

            writer.WriteStartArray();
            writer.WriteNumberValue(seq);
            writer.WriteNumberValue(target);
            writer.WriteEndArray();
        }

        if (hasStartedArray)
        {
            writer.WriteEndArray();
        }
    }

    // Writes [[first, last], …], the ranges of entries that the display cap left out.
    private static void WriteLeftOutRanges(Utf8JsonWriter writer, RelayRing ring, long after, long last, string? reader)
    {
        writer.WriteStartArray("x"u8);
        for (var seq = after + 1; seq <= last; seq++)
        {
            var first = seq;
            while (seq <= last && ring.IsLeftOut(seq, reader))
            {
                seq++;
            }

            if (seq > first)
            {
                writer.WriteStartArray();
                writer.WriteNumberValue(first);
                writer.WriteNumberValue(seq - 1);
                writer.WriteEndArray();
            }
        }

        writer.WriteEndArray();
    }
}
