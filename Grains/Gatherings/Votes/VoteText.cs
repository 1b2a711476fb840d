using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Unicode;

namespace Grains.Gatherings;

/// <summary>Typed text and stored JSON of votes.</summary>
internal static class VoteText
{
    private static readonly JsonSerializerOptions Stored = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
        Converters = { new JsonStringEnumConverter() },
    };

    public static string Write<T>(T value) => JsonSerializer.Serialize(value, Stored);

    public static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, Stored)!;

    /// <summary>The cleaned text, or null if it is empty or too long.</summary>
    public static string? Line(string? typed, int max = RoomLimits.ReasonCodePoints) =>
        PlainText.Clean(typed) is { Length: > 0 } text && PlainText.CodePoints(text) <= max ? text : null;
}
