using System.Buffers;
using System.Text.Json;
using Grains.Gatherings;

namespace Web.Live;

/// <summary>
/// The JSON snapshot of a room that a client gets when it joins or has fallen behind. The common part is encoded once
/// for all readers, without its closing brace. <see cref="WriteTo"/> appends what differs: the list of muted members
/// for officers, and whether the reader is muted.
/// </summary>
/// <param name="Open">UTF-8 JSON of the object without its last brace.</param>
/// <param name="Muted">The property <c>muted</c> with a leading comma, for officers.</param>
public sealed record SharedSnapshot(byte[] Open, byte[] Muted, RoomState State)
{
    public static SharedSnapshot From(GatheringInfo info, GatheringTerms terms, RoomState state, Counts counts)
    {
        var whole = HubJson.Encode((info, terms, state, counts), static (writer, room) =>
        {
            writer.WriteStartObject();
            writer.WritePropertyName("gathering"u8);
            BriefJson.Write(writer, room.info, room.terms, room.counts, mine: null);
            writer.WriteNumber("slowSeconds"u8, room.state.SlowSeconds);
            writer.WriteStartArray("decisions"u8);
            foreach (var decision in room.state.Decisions)
            {
                EntryJson.Write(writer, decision, hidden: false);
            }

            writer.WriteEndArray();
            writer.WriteStartArray("messages"u8);
            foreach (var message in room.state.Messages)
            {
                EntryJson.Write(writer, message);
            }

            writer.WriteEndArray();
            writer.WriteStartArray("polls"u8);
            foreach (var poll in room.state.Polls)
            {
                EntryJson.Write(writer, poll);
            }

            writer.WriteEndArray();
            writer.WritePropertyName("floor"u8);
            FloorJson.Write(writer, room.state.Floor);
            EntryJson.Write(writer, room.state.Proceedings);
            if (room.state.Rules is { } rules)
            {
                writer.WriteStartObject("rules"u8);
                writer.WriteNumber("version"u8, rules.Version);
                writer.WriteString("text"u8, rules.Text);
                writer.WriteEndObject();
            }

            writer.WriteStartArray("questions"u8);
            var questions = QuestionsState.ForSnapshot(room.state.Questions);
            foreach (var question in questions)
            {
                EntryJson.Write(writer, question);
            }

            writer.WriteEndArray();
            if (questions.Length < room.state.Questions.Length)
            {
                writer.WriteBoolean("moreQuestions"u8, true);
            }

            if (room.state.Notices.Length > 0)
            {
                writer.WriteStartArray("notices"u8);
                foreach (var notice in room.state.Notices)
                {
                    EntryJson.Write(writer, notice);
                }

                writer.WriteEndArray();
            }

            writer.WriteNumber("head"u8, room.state.Head);
            BriefJson.Write(writer, room.counts);
            writer.WriteEndObject();
        });
        var muted = HubJson.Encode(state.Muted, static (writer, members) =>
        {
            writer.WriteStartArray();
            foreach (var member in members)
            {
                writer.WriteStringValue(member.Member);
            }

            writer.WriteEndArray();
        });
        return new SharedSnapshot(whole[..^1], [.. ",\"muted\":"u8, .. muted], state);
    }

    /// <summary>Writes the snapshot as <paramref name="member"/> may see it.</summary>
    public void WriteTo(Utf8JsonWriter writer, string member, bool officer)
    {
        var closing = Array.Exists(State.Muted, m => m.Member == member)
            ? ",\"meMuted\":true}"u8
            : ",\"meMuted\":false}"u8;
        var length = Open.Length + (officer ? Muted.Length : 0) + closing.Length;
        var bytes = ArrayPool<byte>.Shared.Rent(length);
        Open.CopyTo(bytes, 0);
        if (officer)
        {
            Muted.CopyTo(bytes, Open.Length);
        }

        closing.CopyTo(bytes.AsSpan(length - closing.Length));
        writer.WriteRawValue(bytes.AsSpan(0, length), skipInputValidation: true);
        ArrayPool<byte>.Shared.Return(bytes);
    }
}
