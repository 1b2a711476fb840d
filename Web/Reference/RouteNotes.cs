using System.Reflection;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Web.Hosting;

namespace Web.Reference;

/// <summary>
/// Reads the <c>routes.md</c> beside each feature's routes for the API reference. The notes stay out of
/// <c>openapi.json</c>, so rewording one changes no contract.
/// </summary>
/// <remarks>
/// A note is one or more headings such as <c>## GET /api/me</c>, then Markdown that begins with
/// <c>**Who may call:**</c>.
/// </remarks>
internal static partial class RouteNotes
{
    public static IEnumerable<(string Route, string Text)> All() =>
        from assembly in WebHosting.Assemblies
        from name in assembly.GetManifestResourceNames()
        where name.EndsWith("routes.md", StringComparison.Ordinal)
        from note in Note().Matches(ReadResource(assembly, name))
        from route in note.Groups["route"].Captures
        select (route.Value.Trim(), note.Groups["text"].Value.Trim());

    /// <summary>
    /// The API document, with each note at the start of its operation's description, and a badge that says whether it is public.
    /// </summary>
    public static byte[] AnnotateDocument()
    {
        var document = JsonNode.Parse(ReadResource(typeof(RouteNotes).Assembly, "openapi.json"))!;
        var operations = Operations(document);
        foreach (var (route, text) in All())
        {
            if (operations.TryGetValue(route, out var operation))
            {
                operation["description"] = operation["description"] is { } own ? $"{text}\n\n{own}" : text;
            }
        }

        foreach (var operation in operations.Values)
        {
            var name = PublicApi.IsMarked(operation) ? "Public API" : "The app's own";
            operation["x-badges"] = new JsonArray(new JsonObject { ["name"] = name });
        }

        return Encoding.UTF8.GetBytes(document.ToJsonString());
    }

    /// <summary>A document's operations by method and path, such as <c>GET /api/me</c>.</summary>
    public static Dictionary<string, JsonNode> Operations(JsonNode document) =>
        new(
            from path in document["paths"]!.AsObject()
            from method in path.Value!.AsObject()
            select KeyValuePair.Create($"{method.Key.ToUpperInvariant()} {path.Key}", method.Value!)
        );

    private static string ReadResource(Assembly assembly, string name)
    {
        using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }

    [GeneratedRegex(@"(?:^## (?<route>.+)\s+)+(?<text>[\s\S]*?)(?=^## |\z)", RegexOptions.Multiline)]
    private static partial Regex Note();
}
