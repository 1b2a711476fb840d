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

        // Background work adds rows too, but not to the same table at every repeat.
        var grown = await RepeatAsync();
        for (var more = 0; more < 2 && grown.Length > 0; more++)
        {
            grown = [.. grown.Intersect(await RepeatAsync())];
        }

        Assert.Empty(grown);

        async Task<string[]> RepeatAsync()
        {
            var before = await RowCounts.ReadAsync(on.Database);
            var again = await sending.SendAsync(caller);
            Assert.True(again.Status < 500, again.Text);
            return await RowCounts.GrownSinceAsync(on.Database, before);
        }
    }
}
