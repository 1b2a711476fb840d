using Platform.Core;
using static Web.Tests.Matrix.AuthorizationMatrix;

namespace Web.Tests.Matrix;

/// <summary>The rows that have a <see cref="Script"/>, in all their columns (S4).</summary>
[Trait("Tier", "gate")]
public sealed class ScriptedMatrixTests(ScriptedHubs hubs) : IClassFixture<ScriptedHubs>
{
    private const string TurnedAway = "turned away";

    private static readonly AuthorizationMatrix Table = Operation.Table;

    public static TheoryData<string> Rows() => new(Script.Scripted);

    [Fact]
    public void No_script_is_left_over() =>
        Assert.All(Script.All.SelectMany(static it => it.Rows), static pattern =>
            Assert.Contains(Table.Rows, row => Script.Matches(pattern, row))
        );

    [Fact]
    public void Only_a_row_with_a_script_has_a_holder() =>
        Assert.All(Table.Rows.Except(Script.Scripted), static row =>
            Assert.Null(Table.ForPost(row, Callers.KeyHolder))
        );

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task Every_cell_of_the_row_holds(string row)
    {
        var (operation, wrong) = (Operation.Of(row), new List<string>());
        var hub = await hubs.ForAsync(operation);
        // Refusals come first, so they are about the very object on which the next caller gets through.
        var cells =
            from column in operation.NeedsEmptyHub ? ["anonymous", Callers.KeyHolder] : Table.Columns
            let expected = Table.ForPost(row, column) ?? Implied(operation, column)
            where expected is not null
            orderby GetsThrough(expected)
            select (column, expected);
        Steps? scene = null;
        foreach (var (column, expected) in cells)
        {
            scene ??= await hub.SetAsync(operation);
            var verdict = await SendAsync(hub, scene, column);
            var outcome = (operation.IsLive ? verdict.Rule : null) ?? $"{verdict.Status}";
            AuthorizationMatrixTests.AssertNoForeignNumber(row, Callers.PersonOf(column), verdict.Text);
            if (expected == TurnedAway ? !TurnsAway(outcome) : outcome != expected)
            {
                wrong.Add($"{column}: {verdict} instead of {expected}");
            }

            if (GetsThrough(outcome) && !operation.Reads)
            {
                scene = null;
            }
        }

        Assert.True(wrong.Count == 0, $"{row}\n{string.Join('\n', wrong)}");
    }

    /// <summary>What an empty cell means; null where it is not tried.</summary>
    private static string? Implied(Operation operation, string column) =>
        column switch
        {
            Callers.KeyHolder => null,
            _ when PostOf(column) is not null => TurnsAway(Table.Expected(operation.Row, "member")) ? TurnedAway : null,
            _ => Table.Expected(operation.Row, "anonymous") == "401" ? "401" : null,
        };

    private static async Task<Verdict> SendAsync(ScriptedHub hub, Steps scene, string column)
    {
        if (PostOf(column) is not { } post)
        {
            return await scene.SendAsync(column);
        }

        await Standings.GivePostAsync(hub.Server, post);
        var verdict = await scene.SendAsync("member");
        await Standings.GivePostAsync(hub.Server, null);
        return verdict;
    }

    private static Role? PostOf(string column) =>
        Enum.TryParse<Role>(column, ignoreCase: true, out var post) ? post : null;
}
