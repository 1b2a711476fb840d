using System.Text.Json.Nodes;
using Web.Tests.Support;

namespace Web.Tests.Matrix.Malformed;

/// <summary>One malformed value at one place of a request.</summary>
/// <param name="Place">
/// The names of fields, from the outside in; <see cref="Item"/> is the first item of a list.
/// </param>
/// <param name="Text">As it is sent, because no JSON writer or URI builder would let all of it through.</param>
/// <param name="IsEdge">
/// Whether it is a number, a day or a hole, on which code trips far more often than on a text.
/// </param>
internal sealed record Spoil(string[] Place, string Text, bool IsEdge)
{
    private const string Item = "0";

    private static readonly string Long = new('9', 3_000);
    private static readonly string[] Days = ["0001-01-01", "9999-12-01", "9999-12-31"];
    private static readonly string[] Small = ["-1", "0", "9999", $"{int.MaxValue}", $"{int.MinValue}"];

    // With the first and the last millisecond that a moment can hold.
    private static readonly string[] Large =
    [
        "-1",
        "0",
        "-62135596800000",
        "253402300799999",
        $"{long.MaxValue}",
        $"{long.MinValue}",
    ];

    // Texts that the hub takes apart: periods and the cursors of pages.
    private static readonly string[] Parsed =
    [
        "0000",
        "9999",
        "0001-01",
        "9999-12",
        "-1",
        $"{int.MaxValue}",
        $"{long.MaxValue}",
        .. Days,
    ];

    public static IEnumerable<Spoil> All(Operation operation) =>
        operation.Values.Fields.SelectMany(name => Within([name], operation.Values.Field(name)!));

    /// <summary>Puts <see cref="Sending.Mark"/> in its place, and makes up what the request lacks on the way there.</summary>
    public void MarkIn(JsonNode values, Schema schema, Plausible plausible)
    {
        foreach (var (depth, name) in Place.Index())
        {
            schema = name == Item ? schema.Item : schema.Field(name)!;
            var present = values is JsonArray items ? items.FirstOrDefault() : values[name];
            var next =
                depth == Place.Length - 1
                    ? (JsonNode)Sending.Mark
                    : present?.DeepClone() ?? plausible.Value(name, schema);
            if (values is JsonArray list)
            {
                list.Remove(present);
                list.Insert(0, next);
            }
            else
            {
                values[name] = next;
            }

            values = next;
        }
    }

    public override string ToString() => $"{string.Join('.', Place)} = {Text[..Math.Min(Text.Length, 30)]}";

    private static IEnumerable<Spoil> Within(string[] place, Schema schema)
    {
        var own = (
            Operation.IsInAddress(place[0]) ? InAddress(place[0], schema) : InJson(place[^1], schema).Append("null")
        ).Select(text => new Spoil(
            place,
            text,
            schema.Kind is not ("string" or "enum" or "boolean") || place[^1] == Item
        ));
        var fields = schema.Node["additionalProperties"] is null ? schema.Fields : [Tenant.Member.Id];
        return own.Concat(
            schema.Kind == "array"
                ? Within([.. place, Item], schema.Item)
                : fields.SelectMany(name => Within([.. place, name], schema.Field(name)!))
        );
    }

    private static string[] InAddress(string name, Schema schema) =>
        schema.Kind switch
        {
            "date" => Days,
            "enum" => ["99", .. schema.Choices],
            "string" when name == "/id" => ["x", "%EF%BF%BE"],
            "string" => ["%20", "a%00b", "%ED%A0%80", "%EF%BF%BE", "%22%27%25%5C*(", Long, .. Parsed],
            _ => Numbers(schema),
        };

    private static string[] InJson(string name, Schema schema) =>
        schema.Kind switch
        {
            "object" => ["{}"],
            "array" => ["[]", "[null,null]"],
            "boolean" => ["true", "false"],
            "date" => Quoted(Days),
            // The binder reads names with commas between them as flags, which may add up to a value without a name.
            "enum" => Quoted([string.Join(',', schema.Choices), .. schema.Choices]),
            "string" when name is "period" or "after" or "joined" or "wanted" or "value" => Quoted([
                "",
                @"a\u0000b",
                .. Parsed,
            ]),
            "string" => Quoted([
                "",
                @"a\u0000b",
                @"\ud800",
                @"\ufffe",
                Long,
                "x" + string.Concat(Enumerable.Repeat("😀", 150)),
            ]),
            _ => Numbers(schema),
        };

    private static string[] Numbers(Schema schema) =>
        schema.Kind switch
        {
            "int32" => Small,
            "int64" => Large,
            "integer" => [.. Small.Union(Large)],
            "double" or "number" => ["-1", "0.5", "79228162514264337593543950335", "1e308", "\"NaN\""],
            _ => ["2"],
        };

    private static string[] Quoted(string[] texts) => [.. texts.Select(static text => $"\"{text}\"")];
}
