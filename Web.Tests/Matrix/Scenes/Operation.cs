using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Web.Live;

namespace Web.Tests.Matrix;

/// <summary>
/// An operation of the API's document or a method of the live hub, under the name of its row in the matrix.
/// </summary>
/// <param name="Values">
/// All that it takes, as one object: <c>/id</c> is in the path, <c>?q</c> in the query, the rest in the body.
/// </param>
internal sealed record Operation(string Row, Schema Values, string? ContentType = null)
{
    public const string Json = "application/json";
    public const string Form = "multipart/form-data";

    public static readonly AuthorizationMatrix Table = AuthorizationMatrix.Load();

    private static readonly JsonSerializerOptions LiveJson = new(JsonSerializerOptions.Web)
    {
        NumberHandling = JsonNumberHandling.Strict,
    };

    private static readonly Dictionary<string, Operation> ByRow = All().ToDictionary(static it => it.Row);

    public bool IsLive => !Row.Contains(' ', StringComparison.Ordinal);

    public string Method => Row.Split(' ')[0];

    public bool Reads => Method == "GET";

    public bool NeedsEmptyHub => Noun == "setup";

    public string Path { get; } = WithoutConstraints(Row.Split(' ')[^1]);

    /// <summary>The parts of its path after <c>/api</c>.</summary>
    public string[] Words => [.. Path.Split('/').Skip(2)];

    /// <summary>What it is about, such as "dues" for <c>/api/nodes/{id}/dues/bases</c>.</summary>
    public string Noun =>
        IsLive ? "live" : Path.Split('/').Except(["", "api", "me", "nodes", "members", "{id}"]).FirstOrDefault("me");

    public static Operation Of(string row) => ByRow[row];

    public static IEnumerable<Operation> All()
    {
        var rows = Table.Rows.ToDictionary(WithoutConstraints);
        var routes =
            from path in Schema.Document["paths"]!.AsObject()
            from method in path.Value!.AsObject()
            select OfRoute(rows[$"{method.Key.ToUpperInvariant()} {path.Key}"], method.Value!);
        return routes.Concat(
            Table.Rows.Where(static row => !row.Contains(' ', StringComparison.Ordinal)).Select(OfMethod)
        );
    }

    public static bool IsInAddress(string name) => name[0] is '/' or '?';

    private static Operation OfRoute(string row, JsonNode described)
    {
        var address =
            from it in described["parameters"]?.AsArray() ?? []
            let mark = (string?)it["in"] switch
            {
                "path" => "/",
                "query" => "?",
                _ => null,
            }
            where mark is not null
            select ($"{mark}{it["name"]}", it["schema"] ?? new JsonObject(), (bool?)it["required"] == true);
        var content = described["requestBody"]?["content"]?.AsObject().Last();
        var body = content?.Value!["schema"] is { } written ? new Schema(written) : Schema.ObjectOf([]);
        var fields = body
            .Fields.Where(it => body.Field(it)!.Kind != "binary")
            .Select(it => (it, body.Field(it)!.Node, body.Requires(it)));
        return new(row, Schema.ObjectOf(address.Concat(fields)), content?.Key);
    }

    private static Operation OfMethod(string name) =>
        new(
            name,
            Schema.ObjectOf(
                from it in typeof(ActivityHub).GetMethod(name)!.GetParameters()
                select (it.Name!, (JsonNode)(LiveJson.GetJsonSchemaAsNode(it.ParameterType) as JsonObject ?? []), true)
            )
        );

    private static string WithoutConstraints(string route) => Regex.Replace(route, @":\w+}", "}");
}
