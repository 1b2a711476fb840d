using System.Runtime.CompilerServices;
using System.Text.Json;
using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

/// <summary>The answer to Highlights.</summary>
public sealed record Highlighted(byte[] Json) : IHandWrittenAnswer
{
    public Refusal? Refusal => null;

    public static Highlighted From(HighlightsView view) =>
        new(JsonSerializer.SerializeToUtf8Bytes(view, ApiJson.Options));

    public void WriteTo(Utf8JsonWriter writer)
    {
        writer.WriteBoolean("ok"u8, true);
        writer.WritePropertyName("highlights"u8);
        writer.WriteRawValue(Json, skipInputValidation: true);
    }
}

/// <summary>
/// Caches a room's highlights (重点, the digest of its key messages) briefly, so that one database read serves
/// everybody on this node who asks at about the same time.
/// </summary>
public sealed class SharedHighlights(HighlightsReader reader, TimeProvider time) : IWebFeature
{
    private const long KeptMilliseconds = 2_000;

    private readonly Lock _gate = new();
    private readonly ConditionalWeakTable<RelayRoom, Reading> _readings = [];

    public Task<Highlighted> Get(RelayRoom room)
    {
        lock (_gate)
        {
            if (!_readings.TryGetValue(room, out var reading) || !IsCurrent(reading, room))
            {
                var state = room.State();
                var pins = state.Proceedings.Pins ?? [];
                var answer = Task.Run(async () =>
                    Highlighted.From(await reader.Read(room.Info!, state.Head, pins, state.Questions, default))
                );
                reading = new Reading(state.Head, pins, time.Milliseconds(), answer);
                _readings.AddOrUpdate(room, reading);
            }

            return reading.Answer;
        }
    }

    // Counts may be slightly out of date, but a message that was hidden, edited or pinned must show at once.
    private bool IsCurrent(Reading reading, RelayRoom room) =>
        !reading.Answer.IsFaulted
        && reading.Head >= room.LastRetraction
        && reading.Pins.AsSpan().SequenceEqual(room.Proceedings?.Pins)
        && (reading.Head == room.Head || time.Milliseconds() - reading.At < KeptMilliseconds);

    private sealed record Reading(long Head, long[] Pins, long At, Task<Highlighted> Answer);
}
