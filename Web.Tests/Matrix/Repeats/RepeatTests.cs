using System.Text.Json.Nodes;

namespace Web.Tests.Matrix;

/// <summary>Sends every command that has an id again: as it was, and with each of its values changed.</summary>
public sealed class RepeatTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    private static readonly Operation[] Commands =
    [
        .. Operation.All().Where(static it => it.IsLive || it.Method == "POST"),
    ];

    /// <summary>The rows below each heading of <c>not-compared.txt</c>.</summary>
    private static readonly ILookup<string, string> NotCompared = RowList.Read("Repeats/not-compared.txt");

    public static TheoryData<string> Compared() =>
        new(Commands.Select(static it => it.Row).Except(NotCompared.SelectMany(static it => it)));

    public static TheoryData<string> Secret() => new(NotCompared["Secret"]);

    [Fact]
    public void The_commands_that_are_said_to_have_no_id_have_none() =>
        Assert.Equal(
            NotCompared["No id"].Order(StringComparer.Ordinal),
            Commands.Where(static it => !Variations.HasId(it)).Select(static it => it.Row).Order(StringComparer.Ordinal)
        );

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Compared))]
    public async Task A_repeat_is_recognised_and_no_changed_value_passes_for_saved(string row)
    {
        var sent = await SendOnceAsync(row);
        var isLive = sent.On.Operation.IsLive;
        var same = await sent.AgainAsync(sent.Values);
        Assert.True((sent.First.Status, isLive ? null : "same") == (same.Status, same.Repeat), $"same: {Tell(same)}");

        foreach (var (name, values) in Variations.Of(sent.On, sent.Values))
        {
            var changed = await sent.AgainAsync(values);
            Assert.True(IsRefused(changed), $"{name}: {Tell(changed)}");
            if (changed is { Repeat: "changed", Status: >= 400 })
            {
                Assert.Equal((409, "request.changed"), (changed.Status, changed.Rule));
            }
        }

        var last = await sent.AgainAsync(sent.Values);
        Assert.True((same.Status, same.Repeat) == (last.Status, last.Repeat), $"same again: {Tell(last)}");
    }

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Secret))]
    public async Task A_secret_ballot_leaves_no_fingerprint(string row)
    {
        var sent = await SendOnceAsync(row);
        Assert.Equal(sent.CommandsBefore, await CountCommandsAsync(sent.On));
        var same = await sent.AgainAsync(sent.Values);
        Assert.Equal((sent.First.Status, null), (same.Status, same.Repeat));
        foreach (var (_, values) in Variations.Of(sent.On, sent.Values))
        {
            Assert.Null((await sent.AgainAsync(values)).Repeat);
        }
    }

    [Theory]
    [Trait("Category", "Slow")]
    [InlineData("POST /api/gatherings/{id}/decks")]
    [InlineData("POST /api/gatherings/{id}/films")]
    public async Task Another_file_of_the_same_name_does_not_pass_for_saved(string row)
    {
        var sent = await SendOnceAsync(row);
        using var picture = Sending.Picture();
        sent.On.File = [.. sent.On.File ?? await picture.ReadAsByteArrayAsync(), 0];

        var changed = await sent.AgainAsync(sent.Values);
        await sent.On.Database.Execute($"delete from command");
        var older = await sent.AgainAsync(sent.Values);

        Assert.Equal((409, "request.changed", "changed"), (changed.Status, changed.Rule, changed.Repeat));
        Assert.Equal((200, "unknown"), (older.Status, older.Repeat));
    }

    private async Task<Sent> SendOnceAsync(string row)
    {
        var (scene, caller) = await hubs.LetThroughAsync(row);
        var sending = scene.Prepare(scene.Setting.Operation, scene.Setting.GivenTo(caller));
        var before = await CountCommandsAsync(scene.Setting);
        var first = await sending.SendAsync(caller);
        Assert.True(first is { Reach: Reach.Done, Repeat: null }, $"first: {Tell(first)}");
        return new Sent(scene.Setting, caller, sending.Values, first, before);
    }

    private static Task<long> CountCommandsAsync(Setting on) =>
        on.Database.First<long>($"select count(*) from command");

    // An import's answer is a stream of lines, of which the last one refuses.
    private static bool IsRefused(Verdict answer) =>
        answer.Status is >= 400 and < 500 || answer.Text.Contains("\"kind\":\"refused\"", StringComparison.Ordinal);

    private static string Tell(Verdict answer) => $"{answer.Status} [{answer.Repeat}] {answer.Text}";

    private sealed record Sent(
        Setting On,
        Support.HubCaller Caller,
        JsonObject Values,
        Verdict First,
        long CommandsBefore
    )
    {
        public Task<Verdict> AgainAsync(JsonObject values) => new Sending(On, On.Operation, values).SendAsync(Caller);
    }
}
