using System.Globalization;
using System.Text.Json.Nodes;

namespace Web.Tests.Matrix;

/// <summary>Corrects a command as a person might: one value at a time, under the same id.</summary>
internal static class Variations
{
    private static readonly string[] Ids = ["requestId", "?requestId", "clientId", "id", "?deck", "?film"];

    /// <summary>These make a preview, accept the posting rules, or name the card that led to a form.</summary>
    private static readonly string[] NoContent = ["?check", "?write", "rules", "grid"];

    /// <summary>A report's id is its receipt.</summary>
    public static bool HasId(Operation operation) =>
        operation.Path == "/api/box/send" || HasId(operation.Values, depth: 1);

    public static IEnumerable<(string Name, JsonObject Values)> Of(Setting on, JsonObject values) =>
        Of(on.Operation.Values, values, new Plausible(on.Now, guess: 0, []))
            // A scene's own file is sent without a form around it.
            .Where(it => on.File is null || !it.Item1.StartsWith("choices", StringComparison.Ordinal));

    private static bool HasId(Schema schema, int depth) =>
        schema.Fields.Any(name => Ids.Contains(name) || (depth > 0 && HasId(schema.Field(name)!, depth - 1)));

    private static IEnumerable<(string, JsonObject)> Of(Schema schema, JsonObject values, Plausible guess)
    {
        foreach (var name in schema.Fields.Except([.. Ids, .. NoContent]).Where(static it => it[0] != '/'))
        {
            var field = schema.Field(name)!;
            var others = values[name] is JsonObject inner
                ? Of(field, inner, guess).Select(it => ($"{name}.{it.Item1}", (JsonNode)it.Item2))
                : [(name, Other(name, field, values[name], guess))];
            foreach (var (path, other) in others)
            {
                var changed = values.DeepClone().AsObject();
                changed[name] = other;
                yield return (path, changed);
            }
        }
    }

    private static JsonNode Other(string name, Schema field, JsonNode? value, Plausible guess) =>
        (field.Kind, value) switch
        {
            ("boolean", _) => (JsonNode)($"{value}" != "true"),
            ("enum", _) => (JsonNode)field.Choices.LastOrDefault(it => it != $"{value}", "other"),
            ("int32" or "int64" or "integer" or "double" or "number", _) => (JsonNode)(
                decimal.Parse($"{value ?? guess.Value(name, field)}", CultureInfo.InvariantCulture) + 1
            ),
            (_, null or JsonArray { Count: 0 }) => guess.Value(name, field),
            (_, JsonArray items) => new JsonArray([.. items.Skip(1).Select(static it => it?.DeepClone())]),
            ("date", _) => (JsonNode)$"{DateOnly.Parse($"{value}", CultureInfo.InvariantCulture).AddDays(-1):O}",
            _ => (JsonNode)$"{value}改",
        };
}
