using Modules.Supervision;

namespace Grains.Tests.Supervision;

public sealed class ScoreTests
{
    [Fact]
    public void A_criterion_that_cannot_be_measured_leaves_the_base_so_76_of_90_is_84_4()
    {
        var score = Merit.ScoreOf(70, 100, 80, 90, null, 60);
        Assert.Equal((76.0, 90, 844), (score.Earned, score.Base, score.Tenths));
        Assert.Null(Merit.ScoreOf(null, null, null, null, null, null).Tenths);
    }

    [Theory]
    [InlineData(8_995, 5)]
    [InlineData(8_994, 4)]
    [InlineData(8_000, 4)]
    [InlineData(7_000, 3)]
    [InlineData(6_000, 2)]
    [InlineData(5_994, 1)]
    [InlineData(0, 1)]
    public void Stars_follow_the_value_that_is_shown(int done, int stars) =>
        Assert.Equal(
            stars,
            Scheme.Default.StarsFor(
                new Score([new CriterionScore("运转", 100, [new Counted("duties", done, 10_000)], null)]).Tenths!.Value
            )
        );

    [Theory]
    [InlineData(60, 40, null)]
    [InlineData(60, 39, "assessment.weights")]
    [InlineData(101, -1, "assessment.weights")]
    [InlineData(59, 41, "assessment.measured")]
    public void Weights_sum_to_100_of_which_60_are_measured(int measured, int judged, string? rule) =>
        Assert.Equal(
            rule,
            SchemeRules
                .Validate(
                    [new("运转", measured, ["duties"]), new("口碑", judged, [])],
                    SchemeRules.MaxSector,
                    static _ => true
                )
                ?.Rule
        );

    [Fact]
    public void The_sector_line_has_at_most_6_criteria() =>
        Assert.Equal(
            AssessmentRefusals.SchemeTooMany,
            SchemeRules.Validate(
                [
                    .. Enumerable
                        .Range(0, 7)
                        .Select(static nth => new Criterion($"{nth}", nth == 0 ? 40 : 10, ["duties"])),
                ],
                SchemeRules.MaxSector,
                static _ => true
            )
        );

    [Theory]
    [InlineData(400, 0)]
    [InlineData(300, 0)]
    [InlineData(600, 500)]
    [InlineData(799, 997)]
    [InlineData(950, 1_000)]
    public void A_ratio_counts_by_how_far_it_has_come_towards_its_target(int now, int share) =>
        Assert.Equal(share, new Proof(ProofKind.Ratio, "covered", 400, 800).Share(now));
}
