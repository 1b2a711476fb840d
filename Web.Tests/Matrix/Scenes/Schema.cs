using System.Text.Json.Nodes;

namespace Web.Tests.Matrix;

/// <summary>A JSON schema, with its references into the API's document followed.</summary>
internal sealed class Schema(JsonNode written)
{
    public static readonly JsonNode Document = JsonNode.Parse(
        File.ReadAllText(Path.Combine(Repository.Root(), "Web", "ClientApp", "openapi.json"))
    )!;

    public JsonNode Node { get; } =
        (string?)written["$ref"] is { } reference
            ? Document["components"]!["schemas"]![reference.Split('/')[^1]]!
            : written;

    /// <summary>"enum", or else the format, or else the type.</summary>
    public string Kind =>
        Node["enum"] is not null
            ? "enum"
            : (string?)(Node["format"] ?? (Node["type"] is JsonArray types ? types[0] : Node["type"])) ?? "string";

    public string[] Choices => [.. Node["enum"]!.AsArray().OfType<JsonNode>().Select(static it => it.ToString())];

    public Schema Item => new(Node["items"]!);

    public IEnumerable<string> Fields => (Node["properties"]?.AsObject() ?? []).Select(static it => it.Key);

    public Schema? Field(string name) =>
        (Node["properties"]?[name] ?? Node["additionalProperties"]) is { } found ? new(found) : null;

    public bool Requires(string name) => Node["required"]?.AsArray().Any(it => (string?)it == name) == true;

    public static Schema ObjectOf(IEnumerable<(string Name, JsonNode Schema, bool IsRequired)> fields)
    {
        var (properties, required) = (new JsonObject(), new JsonArray());
        foreach (var (name, schema, isRequired) in fields)
        {
            properties[name] = schema.DeepClone();
            if (isRequired)
            {
                required.Add((JsonNode)name);
            }
        }

        return new(
            new JsonObject
            {
                ["type"] = "object",
                ["properties"] = properties,
                ["required"] = required,
            }
        );
    }
}
