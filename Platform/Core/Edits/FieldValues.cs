using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Platform.Core;

/// <summary>
/// Some fields of a request, spelled as in the request. As <c>was</c> they are the values that an edit began from: a field
/// that still has that value keeps what is stored, and one that somebody else has changed too is refused with <c>edit.clash</c>.
/// So is a field that holds another value and is not named here.
/// </summary>
[GenerateSerializer, Immutable, Alias("field-values"), JsonConverter(typeof(FieldValuesConverter))]
public sealed record FieldValues([property: Id(0)] string Json)
{
    internal JsonObject Parse() => JsonNode.Parse(Json)!.AsObject();
}

/// <summary>Reads and writes <see cref="FieldValues"/> as a plain object.</summary>
public sealed class FieldValuesConverter : JsonConverter<FieldValues>
{
    private static readonly JsonSerializerOptions Strict = new() { AllowDuplicateProperties = false, MaxDepth = 8 };

    public override FieldValues Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        try
        {
            return new FieldValues(JsonSerializer.Deserialize<JsonObject>(ref reader, Strict)!.ToJsonString(Strict));
        }
        catch (Exception fault) when (fault is InvalidOperationException or ArgumentException)
        {
            throw new JsonException("The values cannot be read.", fault);
        }
    }

    public override void Write(Utf8JsonWriter writer, FieldValues value, JsonSerializerOptions options) =>
        value.Parse().WriteTo(writer);
}
