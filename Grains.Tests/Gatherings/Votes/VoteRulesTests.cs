using Grains.Gatherings;

namespace Grains.Tests.Gatherings;

public sealed class VoteRulesTests
{
    [Theory]
    [InlineData(VoteRule.Resolution, 59, 30, 30)]
    [InlineData(VoteRule.Resolution, 60, 30, 31)]
    [InlineData(VoteRule.Personnel, 7, 5, 4)]
    [InlineData(VoteRule.Admission, 60, 31, 31)]
    [InlineData(VoteRule.Election, 50, 40, 26)]
    [InlineData(VoteRule.Election, 13, 11, 7)]
    public void Each_kind_of_vote_has_its_fewest_present_and_fewest_ayes(
        VoteRule rule,
        int voters,
        int present,
        int ayes
    ) => Assert.Equal((present, ayes), (VoteThresholds.Quorum(rule, voters), VoteThresholds.Majority(voters)));

    [Fact]
    public void Policy_can_ask_for_more_than_half_of_60() =>
        Assert.Equal(31, VoteThresholds.Quorum(VoteRule.Resolution, 60, halfIsEnough: false));

    [Theory]
    [InlineData(10, 9, 1, 5, 4, 0, null)]
    [InlineData(10, 9, 1, 2, 7, 3, null)]
    [InlineData(11, 9, 1, 5, 4, 0, "issued")]
    [InlineData(10, 9, 0, 5, 4, 0, "valid")]
    [InlineData(10, 9, 1, 5, 3, 0, "lines.1")]
    [InlineData(10, 9, 1, 6, 3, 0, "lines")]
    [InlineData(10, 9, 1, 5, 4, 1, "lines")]
    [InlineData(10, 9, 1, 5, 4, 5, "writeIns")]
    public void The_paper_desk_names_the_wrong_sum(
        int issued,
        int valid,
        int invalid,
        int ayes,
        int noes,
        int writtenIn,
        string? field
    )
    {
        var count = new PaperCount(
            new PaperSums(issued, 10, valid, invalid),
            [new Marks(4, 0, 5), new Marks(ayes, noes, 0)],
            [new WriteIn("m-9", writtenIn)]
        );
        Assert.Equal(field, PaperCountRules.Check(count, present: 10, seats: 1)?.Field);
    }
}
