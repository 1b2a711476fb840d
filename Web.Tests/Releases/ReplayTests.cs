using Bench.Releases;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>A call that kept its shape also keeps its meaning: what comes of it, and who can see that.</summary>
[Trait("Database", "Both"), Trait("Category", "Slow")]
[Trait("Tier", "gate")]
public sealed class ReplayTests
{
    [Theory]
    [MemberData(nameof(ContractTests.Releases), MemberType = typeof(ContractTests))]
    public async Task The_story_of_a_release_ends_as_it_did_unless_another_release_overrules_it(string name)
    {
        await using var empty = await ReleasedData.EmptyAsync();
        var release = new Release(name);
        var expected = Expected(release);
        var postgres = empty.Storage.Postgres;
        using var hub = new Installation(Repository.Hub, postgres, data => ServeAsync(data, postgres));

        var today = await Replay.RunAsync(release, hub);

        var changed = expected
            .ChangedIn(today)
            .Select(step => $"{step}\n  was {expected[step]}\n  is  {today[step]}")
            .ToList();
        Assert.True(changed.Count == 0, string.Join('\n', changed));
    }

    [Fact]
    public void Another_reader_and_a_missing_step_are_noticed()
    {
        var recorded = Outcomes.Parse(["summon\tflash", "read\t甲 200; 乙 404", "upload\t201"]);

        Assert.Equal(["read", "upload"], recorded.ChangedIn(Outcomes.Parse(["summon\tflash", "read\t甲乙 200"])));
    }

    /// <summary>The host of <c>hub run</c>, in this process: a new one spends most of the story compiling.</summary>
    private static async Task<RunningHub> ServeAsync(string data, string? postgres)
    {
        var hub = new StartedHub();
        await hub.StartAsync(usual => usual with { Data = data, Database = postgres, Clock = TestDate.Clock });
        return new RunningHub($"http://127.0.0.1:{hub.Port}", hub.DisposeAsync);
    }

    /// <summary>An overruled step takes its outcome from another release's record, so none is written by hand.</summary>
    private static Outcomes Expected(Release release)
    {
        var file = Path.Combine(release.Folder, "overruled.txt");
        var overruled = Outcomes.Parse(
            File.Exists(file) ? File.ReadLines(file).Where(static it => it is not ("" or ['#', ..])) : []
        );
        var (recorded, expected) = (release.ReadOutcomes(), new Outcomes());
        foreach (var step in recorded.Steps)
        {
            var outcome = (overruled[step] is { } by ? new Release(by).ReadOutcomes() : recorded)[step];
            Assert.NotNull(outcome);
            expected.Note(step, outcome);
        }

        Assert.Equal(overruled.Steps.Order(), recorded.ChangedIn(expected).Order());
        return expected;
    }
}
