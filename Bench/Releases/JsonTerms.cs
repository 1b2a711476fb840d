using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Web.Reference;

namespace Bench.Releases;

/// <summary>The terms of a contract in an OpenAPI document, a JSON schema, or a sample of a message.</summary>
internal static partial class JsonTerms
{
    public static IEnumerable<Term> OfApi(JsonNode document) =>
        from path in document["paths"]!.AsObject()
        let route = WithoutNames(path.Key)
        from operation in path.Value!.AsObject()
        where PublicApi.IsMarked(operation.Value!)
        from term in OfOperation($"{operation.Key.ToUpperInvariant()} {route}", operation.Value!, document)
        select term;

    /// <summary>Writes each parameter of a route as <c>{}</c>.</summary>
    public static string WithoutNames(string route) => Hole().Replace(route, "{}");

    /// <param name="document">In which references are looked up.</param>
    /// <param name="within">The schemas that it is a part of: one that holds itself is followed once.</param>
    public static IEnumerable<Term> OfSchema(Term term, JsonNode? node, JsonNode document, params JsonNode[] within)
    {
        if (Resolve(node, document) is not JsonObject schema)
        {
            return [term with { Types = Term.Any }];
        }

        if ((schema["oneOf"] ?? schema["anyOf"]) is JsonArray choices)
        {
            return choices.SelectMany(choice => OfSchema(term, choice, document, within));
        }

        var values = string.Join('|', Words(schema["enum"]));
        var types = Words(schema["type"]).DefaultIfEmpty(values == "" ? Term.Any : "string");
        List<(string Step, bool Always, JsonNode? Schema)> parts =
        [
            ("[]", false, schema["items"]),
            (".*", false, schema["additionalProperties"] as JsonObject),
            .. Members(schema["properties"])
                .Select(it => ($".{it.Key}", Words(schema["required"]).Contains(it.Key), it.Value)),
        ];
        return parts
            .Where(part => part.Schema is not null && !within.Contains(schema))
            .SelectMany(part =>
                OfSchema(
                    new Term(term.Subject, term.Path + part.Step, Always: part.Always),
                    part.Schema,
                    document,
                    [.. within, schema]
                )
            )
            .Prepend(term with { Types = string.Join('|', types), Values = values });
    }

    /// <summary>Entries of a log are told apart by their kind, because each kind has fields of its own.</summary>
    public static IEnumerable<Term> OfSample(string subject, string path, JsonNode? sample) =>
        sample switch
        {
            null => [],
            JsonObject members => members
                .SelectMany(it => OfSample(subject, $"{path}.{it.Key}", it.Value))
                .Prepend(new(subject, path, "object")),
            JsonArray items => items
                .SelectMany(it => OfSample(subject, $"{path}[{(it as JsonObject)?["k"]}]", it))
                .Prepend(new(subject, path, "array")),
            _ =>
            [
                new(
                    subject,
                    path,
                    sample.GetValueKind() switch
                    {
                        JsonValueKind.String => "string",
                        JsonValueKind.Number => "number",
                        _ => "boolean",
                    }
                ),
            ],
        };

    /// <summary>What a reference points to; anything else as it is.</summary>
    public static JsonNode? Resolve(JsonNode? node, JsonNode document) =>
        node is JsonObject && node["$ref"] is { } reference
            ? $"{reference}".Split('/')[1..].Aggregate(document, static (at, step) => at[step]!)
            : node;

    private static List<Term> OfOperation(string subject, JsonNode operation, JsonNode document)
    {
        List<Term> terms = [new(subject, "")];
        foreach (
            var parameter in (operation["parameters"]?.AsArray() ?? []).Where(static it =>
                $"{it!["in"]}" is "query" or "header"
            )
        )
        {
            var term = new Term(
                subject,
                $"{Term.Takes} ?{parameter!["name"]}",
                Always: (bool?)parameter["required"] == true
            );
            // A query is text, so one that takes any string takes a number too.
            terms.AddRange(
                OfSchema(term, parameter["schema"], document)
                    .Select(static it => it is { Types: "string", Values: "" } ? it with { Types = Term.Any } : it)
            );
        }

        var bodies = Members(operation["requestBody"]?["content"]);
        foreach (var (type, body) in bodies)
        {
            var isRequired = bodies.Count == 1 && (bool?)operation["requestBody"]!["required"] == true;
            terms.AddRange(
                OfSchema(
                    new Term(subject, $"{Term.Takes} {Short(type)}", Always: isRequired),
                    body!["schema"],
                    document
                )
            );
        }

        foreach (var (status, response) in Members(operation["responses"]).Where(static it => it.Key[0] is '2' or '3'))
        {
            terms.Add(new Term(subject, $"{Term.Gives} {status}", "status"));
            terms.AddRange(
                Members(response!["content"])
                    .SelectMany(it =>
                        OfSchema(new Term(subject, $"{Term.Gives} {Short(it.Key)}"), it.Value!["schema"], document)
                    )
            );
        }

        return terms;
    }

    private static string Short(string mediaType) => mediaType.Split('/', '.')[^1];

    private static JsonObject Members(JsonNode? node) => node as JsonObject ?? [];

    private static IEnumerable<string> Words(JsonNode? node) =>
        node switch
        {
            null => [],
            JsonArray items => items.OfType<JsonNode>().Select(static it => $"{it}"),
            _ => [$"{node}"],
        };

    [GeneratedRegex(@"{[^}\s]*}")]
    private static partial Regex Hole();
}
