using Bench.Fanout;
using Bench.Fanout.Nodes;
using Bench.Sizing;

namespace Web.Tests.Commands;

/// <summary>The arithmetic of <c>bench sizing</c>, and what <c>fanout --nodes</c> refuses.</summary>
public sealed class SizingTests
{
    [Fact]
    public void The_model_finds_the_constants_of_its_breaks_and_learns_nothing_from_those_that_check_it()
    {
        MeasuredBreak[] breaks = [Break(1_000, 60, fits: true), Break(3_000, 150, fits: true), Break(5_000, 300, fits: false, dearer: 2)];
        var model = new SizingModel(breaks);

        // (0.1 × 600 + 100,000 × (0.02 + 0.0001 × 600)) ÷ 600 s, and half as much again at the peak.
        Assert.True(model.NeedOf(100_000) is { WebCores: 20.15, Cores: 87, WebNodes: 15, Silos: 15, MemoryMb: >= 16_000 and <= 16_001 });
        Assert.All(SizingCommand.Checks(model, breaks[2]), static check => Assert.Equal(-50, check.ErrorPercent));
    }

    [Fact]
    public void A_larger_break_that_happened_to_be_cheaper_makes_no_cost_negative()
    {
        var model = new SizingModel([Break(1_000, 60, fits: true, dearer: 3), Break(3_000, 150, fits: true)]);
        Assert.All(model.Flows.Values, static it => Assert.True(it is { PerMember: > 0, PerMemberSecond: 0 }));
        Assert.All(model.Memory.Values, static it => Assert.True(it is { BaseMb: > 0, PerMemberKb: 0 }));
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(2, true)]
    public void Fifty_thousand_members_are_refused_where_a_node_would_run_out_of_files(int nodes, bool refused) => Assert.Equal(
        refused, NodesRun.Objection(new FanoutPlan(50_000, 1, 30, 5, null, [], null, null, null, null), [nodes], smaller: 0, sockets: 19_200) is not null);

    private static MeasuredBreak Break(int members, int seconds, bool fits, double dearer = 1)
    {
        var used = dearer * ((0.1 * seconds) + (members * (0.02 + (0.0001 * seconds))));
        return new MeasuredBreak(members, seconds, fits, All<Flow>(0.1), All<Flow>(used), All<Flow>(1.5 * used / seconds), All<Tier>(dearer * (200 + (members * 0.05))), 4, 50, 0);

        static Dictionary<T, double> All<T>(double figure)
            where T : struct, Enum => Enum.GetValues<T>().ToDictionary(static it => it, _ => figure);
    }
}
