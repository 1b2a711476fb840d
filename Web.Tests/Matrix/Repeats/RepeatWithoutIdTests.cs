namespace Web.Tests.Matrix;

/// <summary>Sends every command that has no id twice. <c>stored-twice.txt</c> says which may add rows again, and why.</summary>
public sealed class RepeatWithoutIdTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    public static TheoryData<string> Rows() =>
        new(
            RowList
                .Read("Repeats/not-compared.txt")["No id"]
                .Except(RowList.Read("Repeats/stored-twice.txt").SelectMany(static it => it))
        );

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task A_command_without_an_id_stores_nothing_twice(string row)
    {
        var (scene, caller) = await hubs.LetThroughAsync(row);
        var on = scene.Setting;
        var sending = scene.Prepare(on.Operation, on.GivenTo(caller));
        var first = await sending.SendAsync(caller);
        Assert.True(first.Reach == Reach.Done, first.Text);
        var before = await RowCounts.ReadAsync(on.Database);

        var again = await sending.SendAsync(caller);

        var grown = await RowCounts.GrownSinceAsync(on.Database, before);
        Assert.True(again.Status < 500 && grown is [], $"More rows in [{string.Join(", ", grown)}] after {again}");
    }
}
