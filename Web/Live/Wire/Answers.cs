using System.Text.Json;
using System.Text.Json.Serialization;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// What a method of <see cref="ActivityHub"/> returns. All refusals are written in the same shape, with <c>ok:
/// false</c>. Any other answer is a success.
/// </summary>
public interface IHubAnswer
{
    Refusal? Refusal { get; }
}

/// <summary>
/// An answer that writes its own JSON, for speed and so that bytes encoded once can be part of many answers. A record
/// in AnswerRecords.cs describes that JSON.
/// </summary>
public interface IHandWrittenAnswer : IHubAnswer
{
    void WriteTo(Utf8JsonWriter writer);
}

/// <summary>Lets SignalR write an <see cref="IHubAnswer"/>.</summary>
public sealed class HubAnswerConverter : JsonConverter<IHubAnswer>
{
    public override bool CanConvert(Type typeToConvert) => typeof(IHubAnswer).IsAssignableFrom(typeToConvert);

    public override IHubAnswer Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        throw new NotSupportedException("Answers are only written.");

    public override void Write(Utf8JsonWriter writer, IHubAnswer value, JsonSerializerOptions options)
    {
        if (value is SerializedAnswer { Ok: true })
        {
            JsonSerializer.Serialize(writer, value, value.GetType(), ApiJson.Options);
            return;
        }

        writer.WriteStartObject();
        if (value.Refusal is not { } refusal)
        {
            ((IHandWrittenAnswer)value).WriteTo(writer);
        }
        else
        {
            writer.WriteBoolean("ok"u8, false);
            if (value is Ack { ClientId: { } clientId })
            {
                writer.WriteString("clientId"u8, clientId);
            }

            writer.WriteStartObject("refusal"u8);
            writer.WriteString("rule"u8, refusal.Rule);
            writer.WriteString("zh"u8, refusal.Zh);
            writer.WriteString("en"u8, refusal.En);
            if (refusal.FaultId is { } faultId)
            {
                writer.WriteString("faultId"u8, faultId);
            }

            writer.WriteEndObject();
        }

        writer.WriteEndObject();
    }
}

/// <summary>The answer to a command: committed, or refused.</summary>
/// <param name="Worth">For a reflection (a comment on a study item), whether it earns a point, or why not.</param>
/// <param name="Repeat">For a retry, whether its content matched. Changed content is refused.</param>
public sealed record Ack(
    Refusal? Refusal,
    long Seq = 0,
    DateTimeOffset At = default,
    string? ClientId = null,
    Worth? Worth = null,
    Repeat? Repeat = null
) : IHandWrittenAnswer
{
    public static Ack From(RoomAnswer answer, string? clientId) =>
        answer.Repeat == Platform.Core.Repeat.Changed
            ? new(answer.Refusal ?? CommonRefusals.ContentChanged, ClientId: answer.ClientId ?? clientId)
            : new(answer.Refusal, answer.Seq, answer.At, answer.ClientId ?? clientId, answer.Worth, answer.Repeat);

    public void WriteTo(Utf8JsonWriter writer)
    {
        writer.WriteBoolean("ok"u8, true);
        if (Seq > 0)
        {
            writer.WriteNumber("seq"u8, Seq);
        }

        if (At != default)
        {
            writer.WriteNumber("at"u8, At.ToUnixTimeMilliseconds());
        }

        if (ClientId is not null)
        {
            writer.WriteString("clientId"u8, ClientId);
        }

        if (Worth is { } worth)
        {
            writer.WriteString("worth"u8, EnumNames.Get(worth));
        }

        if (Repeat is { } repeat and not Platform.Core.Repeat.Same)
        {
            writer.WriteString("repeat"u8, EnumNames.Get(repeat));
        }
    }
}

/// <summary>
/// The answer to Join: the entries after the client's last position, or a snapshot of the room.
/// <see cref="JoinAnswer"/> and <see cref="LiveSeat"/> explain its fields. The seat and <c>You</c> are null only in a
/// refusal.
/// </summary>
public sealed record Joined : IHandWrittenAnswer
{
    /// <summary>The seat that may get frames once this answer is written.</summary>
    public RelaySeat? Seat { get; init; }
    public Refusal? Refusal { get; init; }
    public EntranceView? You { get; init; }

    /// <summary>Whether the client can resume with <see cref="Entries"/> instead of a snapshot.</summary>
    public bool Recovered { get; init; }
    public string Epoch { get; init; } = "";
    public long Head { get; init; }
    public SharedSnapshot? Snapshot { get; init; }
    public byte[]? Entries { get; init; }

    /// <summary>Set only in the answer to Arrive, as is <see cref="IsListening"/>.</summary>
    public Welcome? Welcome { get; init; }
    public bool IsListening { get; init; }

    public void WriteTo(Utf8JsonWriter writer)
    {
        if (Seat is null || You is null)
        {
            return;
        }

        writer.WriteBoolean("ok"u8, true);
        writer.WriteBoolean("recovered"u8, Recovered);
        writer.WriteString("epoch"u8, Epoch);
        writer.WriteNumber("head"u8, Head);
        writer.WriteStartObject("you"u8);
        writer.WriteBoolean("officer"u8, You.Officer);
        writer.WriteBoolean("maySpeak"u8, You.MaySpeak);
        if (You.WhyMuted is { } why)
        {
            writer.WriteString("whyMuted"u8, why);
        }

        if (You.OnSite)
        {
            writer.WriteBoolean("onSite"u8, true);
        }

        writer.WriteBoolean("expected"u8, You.Expected);
        writer.WriteNumber("since"u8, You.Since.ToUnixTimeMilliseconds());
        if (You.From > 0)
        {
            writer.WriteNumber("from"u8, You.From);
        }

        writer.WriteStartArray("voted"u8);
        foreach (var (poll, choices) in You.Voted)
        {
            writer.WriteStartObject();
            writer.WriteString("poll"u8, poll);
            EntryJson.WriteNumbers(writer, "choices"u8, choices);
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
        writer.WriteStartArray("reacted"u8);
        foreach (var (seq, emoji) in You.Reacted)
        {
            writer.WriteStartArray();
            writer.WriteNumberValue(seq);
            writer.WriteStringValue(emoji);
            writer.WriteEndArray();
        }

        writer.WriteEndArray();
        EntryJson.WriteNumbers(writer, "called"u8, You.Called is [] ? null : You.Called);
        EntryJson.WriteNumbers(writer, "denied"u8, You.Denied);
        writer.WriteBoolean("accepted"u8, You.Accepted);
        writer.WriteStartArray("appealed"u8);
        foreach (var seq in You.Appealed)
        {
            writer.WriteNumberValue(seq);
        }

        writer.WriteEndArray();
        writer.WriteEndObject();
        if (Snapshot is not null)
        {
            writer.WritePropertyName("snapshot"u8);
            Snapshot.WriteTo(writer, Seat.Connection.Member, You.Officer);
        }

        if (Entries is not null)
        {
            writer.WritePropertyName("entries"u8);
            writer.WriteRawValue(Entries, skipInputValidation: true);
        }

        if (Welcome is not null)
        {
            writer.WriteStartObject("hello"u8);
            Welcome.WriteTo(writer);
            writer.WriteEndObject();
        }

        if (IsListening)
        {
            writer.WriteBoolean("listening"u8, true);
        }
    }
}

/// <summary>The answer to Replay.</summary>
public sealed record Replayed : IHandWrittenAnswer
{
    public Refusal? Refusal { get; init; }
    public byte[] Entries { get; init; } = "[]"u8.ToArray();
    public long Head { get; init; }
    public string Epoch { get; init; } = "";

    public void WriteTo(Utf8JsonWriter writer)
    {
        writer.WritePropertyName("entries"u8);
        writer.WriteRawValue(Entries, skipInputValidation: true);
        writer.WriteNumber("head"u8, Head);
        writer.WriteString("epoch"u8, Epoch);
    }
}

/// <summary>The answer to Hello: the points that the client missed and the gatherings that are running.</summary>
public sealed record Welcome(Actor? Actor, DateTimeOffset ServerAt, PointsPush[] Points, IReadOnlyList<LiveBrief> Live)
    : IHandWrittenAnswer
{
    public Refusal? Refusal { get; init; }

    /// <summary>
    /// Whether no news of gatherings or study items was sent lately, so that the page need not reload.
    /// </summary>
    public bool Calm { get; init; }

    /// <summary>Whether the node sends something at least every <see cref="LiveTransport.Pulse"/>.</summary>
    public bool HasPulse { get; init; }

    public void WriteTo(Utf8JsonWriter writer)
    {
        if (Actor is null)
        {
            return;
        }

        writer.WriteString("member"u8, Actor.Member);
        writer.WriteString("node"u8, Actor.Node);
        writer.WriteNumber("serverAt"u8, ServerAt.ToUnixTimeMilliseconds());
        if (Calm)
        {
            writer.WriteBoolean("calm"u8, true);
        }

        if (HasPulse)
        {
            writer.WriteNumber("pulseMs"u8, (int)LiveTransport.Pulse.TotalMilliseconds);
        }

        writer.WriteStartArray("points"u8);
        foreach (var push in Points)
        {
            Events.Write(writer, push);
        }

        writer.WriteEndArray();
        writer.WriteStartArray("live"u8);
        foreach (var (brief, mine) in Live)
        {
            BriefJson.Write(writer, brief.Info, brief.Terms, brief.Counts, mine);
        }

        writer.WriteEndArray();
    }
}

/// <summary>A running gathering, and the calling member's relation to it.</summary>
public sealed record LiveBrief(GatheringBrief Brief, Mine Mine);

/// <summary>The answer to WatchBranch. It is empty if the caller may not watch the branch.</summary>
public sealed record BranchWatched(BranchLive? Live) : IHandWrittenAnswer
{
    public Refusal? Refusal { get; init; }

    public void WriteTo(Utf8JsonWriter writer)
    {
        if (Live is not null)
        {
            writer.WriteString("node"u8, Live.Node);
            writer.WriteNumber("online"u8, Live.Online);
            writer.WriteNumber("at"u8, Live.At.ToUnixTimeMilliseconds());
        }
    }
}

/// <summary>An answer without data: success, or a refusal.</summary>
public sealed record Done(Refusal? Refusal = null) : IHandWrittenAnswer
{
    public void WriteTo(Utf8JsonWriter writer) { }
}
