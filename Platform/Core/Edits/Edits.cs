using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Platform.Core;

/// <summary>A request that writes back values which its sender has read before.</summary>
public interface IEdit
{
    FieldValues? Was { get; }
}

/// <summary>
/// Lays an edit over what is stored now (docs/api/edits.md). Call it after the check of rights, because a clash tells stored
/// values. The write has to fail if they have changed since they were read, so that the command is decided again.
/// </summary>
public static class Edits
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <param name="stored">The request with the stored values in place of the sent ones.</param>
    /// <param name="merged">What is to be checked and written.</param>
    public static Refusal? Merge<T>(T sent, T stored, out T merged)
        where T : IEdit => Merge(sent.Was, sent, stored, out merged);

    /// <summary>For a room's command, whose fields are not those of the request.</summary>
    public static Refusal? Merge<T>(FieldValues? was, T sent, T stored, out T merged)
    {
        merged = sent;
        var (mine, theirs, starts) = (FieldsOf(sent), FieldsOf(stored), was?.Parse() ?? []);
        var clashes = new JsonObject();
        foreach (var name in theirs.Concat(starts).Select(static it => it.Key).Distinct())
        {
            if (AreEqual(theirs[name], starts[name]) || AreEqual(theirs[name], mine[name]))
            {
                continue;
            }

            // A sender who does not say what they read may not have seen the stored value at all.
            var target = starts.ContainsKey(name) && AreEqual(mine[name], starts[name]) ? mine : clashes;
            target[name] = theirs[name]?.DeepClone();
        }

        if (clashes.Count > 0)
        {
            return CommonRefusals.EditClash with { Stored = new FieldValues(clashes.ToJsonString()) };
        }

        merged = was is null ? sent : mine.Deserialize<T>(Options)!;
        return null;
    }

    /// <summary>The <c>was</c> of a caller inside the hub that has just read these values.</summary>
    public static FieldValues Was<T>(T values) => new(FieldsOf(values).ToJsonString());

    private static JsonObject FieldsOf<T>(T request) => JsonSerializer.SerializeToNode(request, Options)!.AsObject();

    private static bool AreEqual(JsonNode? one, JsonNode? other) => JsonNode.DeepEquals(Plain(one), Plain(other));

    /// <summary>A value as it would be stored: texts are cleaned, and what is empty or false is absent.</summary>
    private static JsonNode? Plain(JsonNode? value)
    {
        JsonNode? plain = value switch
        {
            JsonObject fields => new JsonObject(
                fields
                    .Select(static it => KeyValuePair.Create(it.Key, Plain(it.Value)))
                    .Where(static it => it.Value is not null)
            ),
            JsonArray items => new JsonArray([.. items.Select(Plain).OfType<JsonNode>()]),
            _ when value?.GetValueKind() == JsonValueKind.String => JsonValue.Create(
                PlainText.Clean((string?)value, lines: true)
            ),
            _ => value?.DeepClone(),
        };
        return plain?.ToJsonString() is "{}" or "[]" or "\"\"" or "false" ? null : plain;
    }
}
