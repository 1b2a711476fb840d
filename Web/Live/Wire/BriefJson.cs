using System.Text.Json;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// Writes the JSON summary of a gathering (<c>Brief</c> in docs/api/protocol.md) for the hub's events and answers: its
/// topic, times and attendance counts, and optionally the reader's own relation to it.
/// </summary>
public static class BriefJson
{
    public static void Write(Utf8JsonWriter writer, GatheringInfo info, GatheringTerms terms, Counts counts, Mine? mine)
    {
        writer.WriteStartObject();
        writer.WriteString("id"u8, info.Id);
        writer.WriteString("node"u8, info.Node);
        writer.WriteString("nodeName"u8, info.NodeName);
        writer.WriteBoolean("subtree"u8, info.Subtree);
        writer.WriteString("type"u8, EnumNames.Get(info.Type));
        writer.WriteString("topic"u8, info.Topic);
        writer.WriteString("state"u8, EnumNames.Get(terms.State));
        writer.WriteString("summoner"u8, info.SummonerName);
        writer.WriteNumber("opensAt"u8, info.OpensAt.ToUnixTimeMilliseconds());
        WriteTime(writer, "openedAt"u8, terms.OpenedAt);
        writer.WriteNumber("closesAt"u8, terms.ClosesAt.ToUnixTimeMilliseconds());
        WriteTime(writer, "closedAt"u8, terms.ClosedAt);
        if (info.Place.Length > 0)
        {
            writer.WriteString("place"u8, info.Place);
        }

        if (info.Guests)
        {
            writer.WriteBoolean("guests"u8, true);
        }

        if (info.Trial)
        {
            writer.WriteBoolean("trial"u8, true);
        }

        if (terms.Voided)
        {
            writer.WriteBoolean("voided"u8, true);
        }

        if (info.RepliesClosed(terms))
        {
            writer.WriteBoolean("repliesClosed"u8, true);
        }

        Write(writer, counts);
        if (mine is not null)
        {
            writer.WriteStartObject("mine"u8);
            writer.WriteBoolean("expected"u8, mine.Expected);
            if (mine.Presence is { } presence)
            {
                writer.WriteString("presence"u8, EnumNames.Get(presence));
            }

            writer.WriteBoolean("officer"u8, mine.Officer);
            EntryJson.WriteNumbers(writer, "appealed"u8, mine.Appealed);
            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }

    /// <summary>Writes the property <c>counts</c>.</summary>
    public static void Write(Utf8JsonWriter writer, Counts counts)
    {
        writer.WriteStartObject("counts"u8);
        writer.WriteNumber("expected"u8, counts.Expected);
        writer.WriteNumber("present"u8, counts.Present);
        writer.WriteNumber("excused"u8, counts.Excused);
        writer.WriteNumber("absent"u8, counts.Absent);
        writer.WriteNumber("inside"u8, counts.Inside);
        writer.WriteNumber("eligible"u8, counts.Eligible);
        writer.WriteNumber("eligibleInside"u8, counts.EligibleInside);
        WriteVoting(writer, counts);
        writer.WriteEndObject();
    }

    /// <summary>Writes the property <c>voting</c>, if the meeting votes.</summary>
    public static void WriteVoting(Utf8JsonWriter writer, Counts counts)
    {
        if (counts.Voting is { } voting)
        {
            writer.WritePropertyName("voting"u8);
            JsonSerializer.Serialize(writer, voting, ApiJson.Options);
        }
    }

    private static void WriteTime(Utf8JsonWriter writer, ReadOnlySpan<byte> name, DateTimeOffset? at)
    {
        if (at is { } time)
        {
            writer.WriteNumber(name, time.ToUnixTimeMilliseconds());
        }
    }
}
