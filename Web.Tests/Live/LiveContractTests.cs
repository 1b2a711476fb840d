using System.Text.Json;
using System.Text.Json.Nodes;
using Web.Live;

namespace Web.Tests.Live;

/// <summary>
/// Compares the golden messages with the schemas of their records in openapi.json. <see cref="GoldenTests"/> holds the messages to
/// the hand-written JSON, and <c>ApiDocumentTests</c> holds the schemas to the records, so the two cannot drift apart.
/// </summary>
public sealed class LiveContractTests
{
    private static readonly string Golden = Path.Combine(AppContext.BaseDirectory, "Live", "golden");

    private static readonly JsonNode Schemas = JsonNode.Parse(
        File.ReadAllText(Path.Combine(Repository.Root(), "Web", "ClientApp", "openapi.json"))
    )!["components"]!["schemas"]!;

    /// <summary>Leaves out an HTTP answer, and the answer that has no properties.</summary>
    public static TheoryData<string> Names => [.. AllNames().Except(["hall", "answer-done"])];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_golden_message_agrees_with_its_record(string name)
    {
        var messages = Read(name);

        Assert.NotEmpty(messages);
        Assert.Empty(
            messages.SelectMany(message =>
                (string?)message["target"] is { } target
                    ? Differences(message["arguments"]![0], Schemas["ActivityEvents"]!["properties"]![target]!, target)
                    : Differences(message, Schemas[RecordOf(name)]!, name)
            )
        );
    }

    [Fact]
    public void Every_event_has_a_golden_message() =>
        Assert.Equal(
            Events.Names.Order(),
            AllNames().SelectMany(Read).Select(static it => (string?)it["target"]).OfType<string>().Distinct().Order()
        );

    [Theory]
    [InlineData("""{"g":"g-1","e":"e1","h":1,"t":1,"extra":1}""", "frame.extra is not declared")]
    [InlineData("""{"g":"g-1","e":"e1","t":1}""", "frame.h is missing")]
    [InlineData("""{"g":"g-1","e":"e1","h":"1","t":1}""", "frame.h is no integer")]
    [InlineData("""{"g":"g-1","e":"e1","h":1,"t":1,"x":[[1]]}""", "frame.x[0] has another length")]
    [InlineData("""{"g":"g-1","e":"e1","h":1,"t":1,"m":[{"s":1,"k":"odd","at":1}]}""", "frame.m[0].k is not listed")]
    public void A_difference_is_found(string frame, string difference) =>
        Assert.Equal([difference], Differences(JsonNode.Parse(frame), Schemas[nameof(FrameEvent)]!, "frame"));

    private static string RecordOf(string answer) =>
        answer.Split('-')[1] switch
        {
            "ack" or "fault" or "reflection" or "refused" or "repeat" => nameof(AckAnswer),
            "arrived" or "joined" => nameof(JoinAnswer),
            "group" => nameof(GroupFound),
            "hand" => nameof(Dealt),
            "opinion" => nameof(OpinionRead),
            "hello" => nameof(HelloAnswer),
            "highlights" => nameof(HighlightsAnswer),
            "replay" => nameof(ReplayAnswer),
            "watch" => "BranchLive",
            _ => throw new ArgumentException($"Name the record that describes {answer}.", nameof(answer)),
        };

    private static IEnumerable<string> AllNames() =>
        Directory.GetFiles(Golden).Select(static file => Path.GetFileNameWithoutExtension(file));

    private static List<JsonNode> Read(string name)
    {
        var messages = new List<JsonNode>();
        var reader = new Utf8JsonReader(
            File.ReadAllBytes(Path.Combine(Golden, $"{name}.json")),
            new JsonReaderOptions { AllowMultipleValues = true }
        );
        while (reader.Read())
        {
            messages.Add(JsonNode.Parse(ref reader)!);
        }

        return messages;
    }

    /// <summary>Unlike JSON Schema, this also reports a property that is not declared.</summary>
    private static IEnumerable<string> Differences(JsonNode? value, JsonNode schema, string path)
    {
        if ((string?)schema["$ref"] is { } reference)
        {
            return Differences(value, Schemas[reference.Split('/')[^1]]!, path);
        }

        if (schema["enum"] is JsonArray listed)
        {
            return listed.Any(it => JsonNode.DeepEquals(it, value)) ? [] : [$"{path} is not listed"];
        }

        return ((string?)schema["type"], value?.GetValueKind()) switch
        {
            ("object", JsonValueKind.Object) => PropertyDifferences(value!.AsObject(), schema, path),
            ("array", JsonValueKind.Array)
                when schema["prefixItems"]?.AsArray().Count is { } length && length != value!.AsArray().Count =>
            [
                $"{path} has another length",
            ],
            ("array", JsonValueKind.Array) => value!
                .AsArray()
                .SelectMany(
                    (item, i) => Differences(item, schema["items"] ?? schema["prefixItems"]![i]!, $"{path}[{i}]")
                ),


            ("string", JsonValueKind.String)
            or
            ("integer" or "number", JsonValueKind.Number)
            or ("boolean", JsonValueKind.True or JsonValueKind.False) => [],
            var (type, _) => [$"{path} is no {type}"],
        };
    }

    private static IEnumerable<string> PropertyDifferences(JsonObject value, JsonNode schema, string path) =>
        [
            .. from name in schema["required"]?.AsArray().GetValues<string>() ?? []
            where !value.ContainsKey(name)
            select $"{path}.{name} is missing",
            .. value.SelectMany(property =>
                (schema["properties"]?[property.Key] ?? schema["additionalProperties"]) is { } declared
                    ? Differences(property.Value, declared, $"{path}.{property.Key}")
                    : [$"{path}.{property.Key} is not declared"]
            ),
        ];
}
