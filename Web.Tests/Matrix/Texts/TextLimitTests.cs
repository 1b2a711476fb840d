using System.Text.Json.Nodes;
using Web.Tests.Matrix.Malformed;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Tries each limit of the API's document, and those of the live hub that <c>texts.txt</c> lists.</summary>
public sealed class TextLimitTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    private static readonly ILookup<string, string> Listed = RowList.Read("Texts/texts.txt");

    private static readonly (string Row, string Field, int? MaxLength)[] Strings =
    [
        .. from operation in Operation.All()
        where operation.ContentType == Operation.Json
        from name in operation.Values.Fields
        where !Operation.IsInAddress(name)
        from found in StringsIn(name, operation.Values.Field(name)!)
        select (operation.Row, found.Field, found.MaxLength),
    ];

    public static TheoryData<string, string, int> Limits()
    {
        var limits = new TheoryData<string, string, int>();
        foreach (var (row, field, maxLength) in Strings.Where(static it => it.MaxLength is not null))
        {
            if (!IsListed("Not checked", row, field))
            {
                limits.Add(row, field, maxLength!.Value);
            }
        }

        foreach (var words in Listed["Live"].Select(static line => line.Split(' ')))
        {
            limits.Add(words[0], words[1], int.Parse(words[2], null));
        }

        return limits;
    }

    [Fact]
    public void Each_string_of_a_request_declares_its_limit_or_is_known_to_be_no_free_text()
    {
        var names = Listed["No free text"].SelectMany(static line => line.Split(' ')).ToHashSet();
        var undeclared = Strings
            .Where(it => it.MaxLength is null && !names.Contains(it.Field.Replace(".0", "").Split('.')[^1]))
            .Where(static it => !IsListed("No limit of its own", it.Row, it.Field))
            .Select(static it => $"{it.Row} {it.Field}");

        Assert.True(!undeclared.Any(), $"Declare [Text], or list in texts.txt:\n{string.Join('\n', undeclared)}");
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Limits))]
    public async Task A_text_is_taken_at_its_limit_and_refused_by_name_one_above(
        string row,
        string field,
        int maxLength
    )
    {
        var (scene, caller) = await hubs.LetThroughAsync(row);
        var (on, operation) = (scene.Setting, scene.Setting.Operation);
        var steps = StepsBefore(row, field).ToLookup(static step => step.StartsWith("by ", StringComparison.Ordinal));
        await scene.PlayAsync(steps[false]);
        caller = steps[true].SingleOrDefault() is { } actorId
            ? await scene.CallerAsync(actorId["by ".Length..])
            : caller;
        var values = scene.Prepare(operation, on.GivenTo(caller)).Values;
        new Spoil(field.Split('.'), "", IsEdge: false).MarkIn(values, operation.Values, new(on.Now, 1, on.Given));
        var above = await new Sending(on, operation, values, Quoted(maxLength + 1)).SendAsync(caller);
        var atLimit = await new Sending(on, operation, values, Quoted(maxLength)).SendAsync(caller);

        Assert.True(above.Status == 400, $"one above: {above.Status} {above.Text}");
        Assert.True(atLimit.Reach == Reach.Done, $"at the limit: {atLimit.Status} {atLimit.Text}");
        var answer = JsonNode.Parse(above.Bytes)!;
        var refusal = answer["refusal"] ?? answer;
        Assert.Contains($" {maxLength} ", (string?)refusal["zh"], StringComparison.Ordinal);
        Assert.True(operation.IsLive || refusal["fields"]?[field.Replace(".0", "[0]")] is not null, above.Text);
    }

    /// <summary>All different, and the first takes two UTF-16 units.</summary>
    private static string Quoted(int codePoints) =>
        $"\"𠮷{string.Concat(Enumerable.Range('丁', codePoints - 1).Select(char.ConvertFromUtf32))}\"";

    private static IEnumerable<(string Field, int? MaxLength)> StringsIn(string path, Schema schema) =>
        schema.Kind switch
        {
            "string" => [(path, (int?)schema.Node["maxLength"])],
            "array" => StringsIn($"{path}.0", schema.Item),
            "object" when schema.Node["additionalProperties"] is JsonObject { Count: > 0 } entry => StringsIn(
                $"{path}.{Tenant.Member.Id}",
                new(entry)
            ),
            _ => schema.Fields.SelectMany(name => StringsIn($"{path}.{name}", schema.Field(name)!)),
        };

    private static bool IsListed(string heading, string row, string field) =>
        Listed[heading].Any(pattern => Script.Matches(pattern, $"{row} {field}"));

    private static IEnumerable<string> StepsBefore(string row, string field) =>
        from line in Listed["Needs"]
        let parts = line.Split(" | ")
        where Script.Matches(parts[0], $"{row} {field}")
        from step in parts[1..]
        select step;
}
