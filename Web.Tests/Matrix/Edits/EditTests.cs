using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Sends every route that takes <c>was</c> from several forms that were opened on the same values.</summary>
public sealed class EditTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    private const string EditingNames = "/(Amend|Change|Correct|Edit|Rename|Revise|Save|Set|Update|Write)[A-Z]";

    /// <summary>It shares its request with the route that edits.</summary>
    private const string OnlyMakes = "POST /api/nodes/{id}/training/bases";

    private static readonly ILookup<string, string> Scripts = RowList.Read("Edits/edits.txt");

    /// <summary>A look at these values is audited, so a clash does not tell them.</summary>
    private static readonly string[] Audited = ["POST /api/members/{id}/edit", "POST /api/members/{id}/columns"];

    public static TheoryData<string> Rows() =>
        new(
            Operation
                .All()
                .Where(static it => it.Values.Field("was")?.Kind == "object")
                .Select(static it => it.Row)
                .Where(static it => it != OnlyMakes)
        );

    [Fact]
    public void A_request_that_is_named_like_an_edit_says_what_it_began_from()
    {
        var unguarded =
            from path in Schema.Document["paths"]!.AsObject()
            let body = path.Value!["post"]?["requestBody"]?["content"]?[Operation.Json]?["schema"]
            where Regex.IsMatch($"{body?["$ref"]}", EditingNames)
            where !new Schema(body!).Fields.Any(static it => it is "was" or "version" or "revision")
            select $"POST {path.Key}";

        Assert.Equal(
            RowList.Read("Edits/without-was.txt").SelectMany(static it => it).Order(StringComparer.Ordinal),
            unguarded.Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task Edits_of_different_fields_are_all_kept(string row)
    {
        var form = await OpenAsync(row);

        var answers = await Task.WhenAll(form.Fields.Select(it => form.SendAsync(form.Changing(it, 1))));
        var untouched = await form.SendAsync(form.Changing(form.Fields[0], 0));

        Assert.All(answers, AssertDone);
        Assert.NotEqual("edit.clash", untouched.Rule);
        foreach (var field in form.Fields)
        {
            await AssertStoredAsync(form, field, 1);
        }
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task Of_two_edits_of_one_field_one_is_refused_and_the_other_can_be_repeated(string row)
    {
        var form = await OpenAsync(row);
        JsonObject[] edits = [form.Changing(form.Fields[0], 1), form.Changing(form.Fields[0], 2)];

        var answers = await Task.WhenAll(edits.Select(form.SendAsync));

        Assert.Equal([null, "edit.clash"], answers.Select(static it => it.Rule).Order(StringComparer.Ordinal));
        var winner = Array.FindIndex(answers, static it => it.Rule is null);
        await AssertStoredAsync(form, form.Fields[0], winner + 1);
        AssertDone(await form.SendAsync(edits[winner]));
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task An_edit_that_does_not_say_what_it_began_from_overwrites_nothing(string row)
    {
        var form = await OpenAsync(row);
        AssertDone(await form.SendAsync(form.Changing(form.Fields[0], 1)));
        var (on, blind) = (form.Scene.Setting, form.Changing(form.Fields[0], 2));
        blind.Remove("was");

        var answer = await new Sending(on, on.Operation, blind) { Confirms = false }.SendAsync(form.Caller);

        Assert.Equal((409, "edit.clash"), (answer.Status, answer.Rule));
        await AssertStoredAsync(form, form.Fields[0], 1);
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task A_clash_tells_nothing_to_somebody_who_may_not_edit(string row)
    {
        var form = await OpenAsync(row);
        var edit = form.Changing(form.Fields[0], 1);
        edit["was"]![form.Fields[0]] = "never stored";

        foreach (
            var column in Standings
                .All.Select(static it => it.Name)
                .Where(it => !AuthorizationMatrix.GetsThrough(Operation.Table.ForPost(row, it)))
        )
        {
            var other = form with { Caller = await form.Scene.CallerAsync(column) };
            Assert.NotEqual((column, "edit.clash"), (column, (await other.SendAsync(edit)).Rule));
        }
    }

    [Theory]
    [InlineData("""{"name":"a","name":"b"}""")]
    [InlineData("""{"name":"\ud800"}""")]
    [InlineData("""{"name":[[[[[[[[[[1]]]]]]]]]]}""")]
    [InlineData("[]")]
    public async Task Starting_values_that_cannot_be_read_are_refused(string was)
    {
        var form = await OpenAsync("POST /api/agencies/{id}");
        var (on, edit) = (form.Scene.Setting, form.Changing("name", 1));
        edit["was"] = Sending.Mark;

        Assert.Equal(400, (await new Sending(on, on.Operation, edit, was).SendAsync(form.Caller)).Status);
    }

    /// <summary>From a value that was never stored, only the stored value can be sent without a clash.</summary>
    private static async Task AssertStoredAsync(Form form, string field, int nth)
    {
        var (other, same) = (form.Changing(field, 0), form.Changing(field, nth));
        other["was"]![field] = "never stored";
        same["was"]![field] = "never stored";
        var clash = await form.SendAsync(other);

        Assert.Equal((field, 409, "edit.clash"), (field, clash.Status, clash.Rule));
        var told = Audited.Contains(form.Scene.Setting.Operation.Row) ? null : same[field];
        Assert.True(JsonNode.DeepEquals(told, JsonNode.Parse(clash.Bytes)!["stored"]?[field]), clash.Text);
        Assert.NotEqual("edit.clash", (await form.SendAsync(same)).Rule);
    }

    private static void AssertDone(Verdict answer) => Assert.True(answer.Reach == Reach.Done, answer.Text);

    private async Task<Form> OpenAsync(string row)
    {
        Assert.True(Scripts.Contains(row), "Give the route's values in edits.txt.");
        var (scene, caller) = await hubs.LetThroughAsync(row);
        await scene.PlayAsync(Scripts[row].SkipLast(1));
        var form = new Form(scene, caller, JsonNode.Parse(scene.Expand(Scripts[row].Last()))!.AsObject());
        var first = form.Changing(form.Fields[0], 0);
        // An audited clash does not say what is stored, so the scene's own values stand in.
        first["was"] = Audited.Contains(row) ? scene.Setting.Given["was"]?.DeepClone() : null;
        AssertDone(await form.SendAsync(first));
        return form;
    }

    private sealed record Form(Steps Scene, HubCaller Caller, JsonObject Values)
    {
        public string[] Fields => [.. Values.Select(static it => it.Key)];

        public JsonObject Changing(string field, int nth)
        {
            var request = Scene.Prepare(Scene.Setting.Operation, Scene.Setting.GivenTo(Caller)).Values;
            request["requestId"] = Moves.Request();
            request["was"] = new JsonObject();
            foreach (var (name, values) in Values)
            {
                request[name] = values![name == field ? nth : 0]!.DeepClone();
                request["was"]![name] = values[0]!.DeepClone();
            }

            return request;
        }

        public Task<Verdict> SendAsync(JsonObject request) =>
            new Sending(Scene.Setting, Scene.Setting.Operation, request).SendAsync(Caller);
    }
}
