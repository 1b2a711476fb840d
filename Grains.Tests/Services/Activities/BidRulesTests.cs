using Modules.Services;

namespace Grains.Tests.Services;

public sealed class BidRulesTests
{
    private static readonly BidCriterion[] Criteria = [new("经费", 20), new("内容", 50), new("组织", 30)];

    [Fact]
    public void Criteria_are_3_to_6_and_their_weights_add_up_to_100()
    {
        int[][] sound =
        [
            [50, 30, 20],
            [10, 10, 20, 20, 20, 20],
        ];
        int[][] unsound =
        [
            [50, 50],
            [10, 10, 10, 10, 20, 20, 20],
            [50, 30, 19],
            [110, -30, 20],
            [100, 0, 0],
        ];
        Assert.All(sound, static weights =>
            Assert.True(BidRules.AreSound([.. weights.Select(static it => new BidCriterion("项", it))]))
        );
        Assert.All(unsound, static weights =>
            Assert.False(BidRules.AreSound([.. weights.Select(static it => new BidCriterion("项", it))]))
        );
    }

    [Fact]
    public void Criteria_that_are_equally_heaviest_break_a_tie_together_whichever_is_named_first()
    {
        BidCriterion[] criteria = [new("内容", 40), new("组织", 40), new("经费", 20)];
        // All three total 70.
        BidMarks[] marks = [new("a", "j", [9, 5, 7]), new("b", "j", [6, 9, 5]), new("c", "j", [5, 9, 7])];
        Assert.Equal(
            [new("b", 1, null), new("c", 2, 1), new BidStanding("a", 3, 2)],
            BidRules.Rank(criteria, marks, Array.Reverse)
        );
    }

    [Fact]
    public void A_tie_goes_to_the_heaviest_criterion_and_then_to_a_draw()
    {
        // All three total 70.
        BidMarks[] marks = [new("a", "j", [7, 7, 7]), new("b", "j", [6, 8, 6]), new("c", "j", [7, 7, 7])];
        Assert.Equal(
            [new("b", 1, null), new("c", 2, 1), new BidStanding("a", 3, 2)],
            BidRules.Rank(Criteria, marks, Array.Reverse)
        );
    }
}
