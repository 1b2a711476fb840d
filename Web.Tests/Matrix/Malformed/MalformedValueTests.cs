using Xunit.Abstractions;

namespace Web.Tests.Matrix.Malformed;

/// <summary>
/// Finds for each operation the request that gets furthest, and spoils one of its values at a time. Every run sends a seeded
/// sample; <c>./hub bench faults --only WALK</c> sends all. An operation that stays shut needs a line in <c>hints.txt</c>.
/// </summary>
public sealed class MalformedValueTests(ITestOutputHelper output)
{
    private static readonly int Seed = int.TryParse(Environment.GetEnvironmentVariable("HUB_FAULT_SEED"), out var seed)
        ? seed
        : 1;
    private static readonly int Guesses = Extent.Of(16, inEveryRun: 8);
    private static readonly int Edges = Extent.Of(int.MaxValue, inEveryRun: 8);
    private static readonly int Variants = Extent.Of(4, inEveryRun: 0);
    private static readonly int Others = Extent.Of(int.MaxValue, inEveryRun: 2);

    [Fact]
    [Trait("Category", "Slow"), Trait("Routes", "Each")]
    public async Task No_random_malformed_value_from_an_allowed_caller_makes_an_operation_fail()
    {
        await using var stage = new Stage();
        var shut = new List<string>();
        // A noun is read after it was written, so that what was wrongly stored shows too.
        var operations = Operation
            .All()
            .Where(it => GatePlan.Current.Sweeps(GetType(), it.Row))
            .OrderBy(static it => it.NeedsEmptyHub)
            .ThenBy(static it => it.Noun, StringComparer.Ordinal)
            .ThenBy(static it => it.Reads);
        foreach (var operation in operations)
        {
            var best = await FurthestAsync(stage, operation);
            if (best.Verdict.Reach == Reach.Door)
            {
                // An earlier operation may have taken the caller's right away.
                await stage.ClearAsync();
                best = await FurthestAsync(stage, operation);
                if (best.Verdict.Reach == Reach.Door)
                {
                    shut.Add($"{operation.Row} stays shut to {best.Column}: {best.Verdict}");
                }
            }

            foreach (var spoil in Sample(operation))
            {
                await stage.SendAsync(operation, best.Column, best.Guess, spoil);
                // Other guesses take other branches: another kind, another step.
                foreach (var guess in Enumerable.Range(0, spoil.IsEdge ? Variants : 0).Except([best.Guess]))
                {
                    await stage.SendAsync(operation, best.Column, guess, spoil);
                }
            }
        }

        await stage.ClearAsync();
        output.WriteLine($"{stage.Sent} requests with seed {Seed}");
        Assert.True(stage.Faults.Count + shut.Count == 0, string.Join('\n', stage.Faults.Concat(shut)));
    }

    private static async Task<Attempt> FurthestAsync(Stage stage, Operation operation)
    {
        var attempts = new List<Attempt>();
        foreach (var column in Allowed(operation.Row))
        {
            for (var guess = 0; guess < Guesses; guess++)
            {
                attempts.Add(new(column, guess, await stage.SendAsync(operation, column, guess)));
                if (attempts[^1].Verdict.Reach == Reach.Done)
                {
                    return attempts[^1];
                }
            }

            if (attempts.Exists(static it => it.Verdict.Reach > Reach.Shape))
            {
                break;
            }
        }

        // A wrong shape may be refused before the door, so it proves nothing of a caller who was also turned away.
        var turnedAway = attempts
            .Where(static it => it.Verdict.Reach == Reach.Door)
            .Select(static it => it.Column)
            .ToHashSet();
        return attempts
            .Where(it => it.Verdict.Reach != Reach.Shape || !turnedAway.Contains(it.Column))
            .MaxBy(static it => it.Verdict.Reach)!;
    }

    /// <summary>The columns that the matrix lets in, first those whose rehearsal succeeds.</summary>
    private static IEnumerable<string> Allowed(string row) =>
        Hints.CallerOf(row) is { } named
            ? [named]
            : (
                from column in Operation.Table.Columns
                let cell = Operation.Table.ForPost(row, column)
                where
                    column is not ("must-change" or Callers.KeyHolder) && cell is not (null or "401" or "403" or "404")
                orderby cell is "ok" or ['2', ..] descending, column
                    is "anonymous"
                        or "officer"
                        or "officer-above" descending
                select column
            ).DefaultIfEmpty("anonymous");

    private static IEnumerable<Spoil> Sample(Operation operation)
    {
        var spoils = Spoil.All(operation).ToArray();
        // Seeded by the row too, so that a new operation leaves the samples of the others as they are.
        new Random(Seed + operation.Row.Sum(static letter => letter)).Shuffle(spoils);
        return spoils
            .Where(static it => it.IsEdge)
            .Take(Edges)
            .Concat(spoils.Where(static it => !it.IsEdge).Take(Others));
    }

    private sealed record Attempt(string Column, int Guess, Verdict Verdict);
}
