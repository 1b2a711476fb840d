using System.Text.Json;
using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// Writes the JSON for the floor (the right to speak) in a gathering's snapshot: the raised hands, the current speaker
/// and the speaking rules. It is <c>Floor</c> in docs/api/protocol.md.
/// </summary>
public static class FloorJson
{
    public static void Write(Utf8JsonWriter writer, FloorState floor)
    {
        writer.WriteStartObject();
        writer.WriteStartArray("hands"u8);
        foreach (var hand in floor.Hands)
        {
            writer.WriteStartObject();
            writer.WriteNumber("s"u8, hand.Seq);
            writer.WriteString("member"u8, hand.Member);
            writer.WriteString("name"u8, hand.Name);
            writer.WriteBoolean("order"u8, hand.Order); // Whether it is a point of order.
            writer.WriteNumber("spoke"u8, hand.Spoke); // The seconds for which the member has had the floor.
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
        if (floor.Speaker is { } speaker)
        {
            writer.WriteStartObject("speaker"u8);
            writer.WriteString("member"u8, speaker.Member);
            writer.WriteString("name"u8, speaker.Name);
            writer.WriteNumber("since"u8, speaker.Since.ToUnixTimeMilliseconds());
            WriteOptional(writer, "endsAt"u8, speaker.EndsAt);
            WriteOptional(writer, "left"u8, speaker.Left); // The milliseconds that remain, while paused.
            writer.WriteBoolean("paused"u8, speaker.Paused);
            writer.WriteEndObject();
        }

        writer.WriteBoolean("fair"u8, floor.Fair); // Whether those who have spoken least go first.
        writer.WriteNumber("seconds"u8, floor.Seconds); // The time for each speaker, or 0 for no limit.
        writer.WriteEndObject();
    }

    private static void WriteOptional(Utf8JsonWriter writer, ReadOnlySpan<byte> name, long? value)
    {
        if (value is { } number)
        {
            writer.WriteNumber(name, number);
        }
    }
}
