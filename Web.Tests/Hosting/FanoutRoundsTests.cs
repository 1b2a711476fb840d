using Bench.Fanout;

namespace Web.Tests.Hosting;

/// <summary>The arithmetic of <c>fanout --rounds</c>.</summary>
public sealed class FanoutRoundsTests
{
    [Fact]
    public void The_share_is_taken_within_each_round() =>
        Assert.Equal(
            new MedianRange(0.5, 0.1, 0.6),
            FanoutRounds.Beside([Round(1), Round(2), Round(3)], [Round(10), Round(4), Round(5)]).HubCpuRatio
        );

    [Fact]
    public void Times_are_medians_and_a_loss_in_one_round_shows()
    {
        var all = new FanoutRounds([Round(9), Round(1) with { Gaps = 7 }, Round(2), Round(3)], null).Together();

        Assert.Equal((2.5, 7), (all.ServerCpuUsPerDelivery, all.Gaps));
    }

    private static FanoutFigures Round(double cpu) => new(1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, cpu, 1, 1, 1, 1);
}
