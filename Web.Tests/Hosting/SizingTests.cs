using Bench.Fanout;
using Bench.Fanout.Nodes;
using Bench.Sizing;

namespace Web.Tests.Hosting;

/// <summary>The arithmetic of <c>bench sizing</c>, and what <c>fanout --nodes</c> refuses.</summary>
public sealed class SizingTests
{
    [Fact]
    public void The_model_finds_the_constants_of_two_breaks_and_says_how_far_a_third_is_off()
    {
        var model = new SizingModel(Break(1_000), Break(3_000));

        // Ten enterprises, each with 0.1 + 10,730 × 0.0001 cores. A process holds 200 MB, and a member 0.05 in each tier.
        Assert.True(
            model.NeedOf(107_300)
                is { WebCores: 11.73, Cores: 51, WebNodes: 9, Silos: 9, MemoryMb: >= 14_330 and <= 14_331 }
        );
        Assert.All(SizingCommand.Checks(model, Break(5_000, dearer: 2)), static check =>
            Assert.Equal(-50, check.ErrorPercent)
        );
    }

    [Fact]
    public void What_grows_faster_than_the_members_does_so_only_within_one_enterprise()
    {
        var traffic = Curve.Through((1_000, 11), (3_000, 39));

        Assert.Equal(24, traffic.At(2_000), 6);
        Assert.Equal(2 * traffic.At(10_730), traffic.At(21_460), 6);
    }

    [Fact]
    public void A_larger_break_that_happened_to_be_cheaper_makes_no_cost_negative() =>
        Assert.Equal(new Curve(30, 0, 0), Curve.Through((1_000, 30), (3_000, 20)));

    [Theory]
    [InlineData(4, false)]
    [InlineData(2, true)]
    public void Fifty_thousand_members_are_refused_where_a_node_would_run_out_of_files(int nodes, bool refused) =>
        Assert.Equal(
            refused,
            NodesRun.Objection(
                new FanoutPlan(50_000, 1, 30, 5, null, [], null, null, null, null),
                [nodes],
                smaller: 0,
                sockets: 19_200
            )
                is not null
        );

    private static MeasuredBreak Break(int members, double dearer = 1)
    {
        var cores = dearer * (0.1 + (members * 0.0001));
        return new MeasuredBreak(
            members,
            All<Flow>(400 * cores),
            All<Flow>(cores),
            All<Tier>(dearer * (200 + (members * 0.05))),
            4,
            50,
            0
        );

        static Dictionary<T, double> All<T>(double figure)
            where T : struct, Enum => Enum.GetValues<T>().ToDictionary(static it => it, _ => figure);
    }
}
