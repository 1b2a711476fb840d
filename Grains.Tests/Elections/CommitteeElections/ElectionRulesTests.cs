using Grains.Gatherings;
using Modules.Elections;
using Platform.Core;

namespace Grains.Tests.Elections;

public sealed class ElectionRulesTests
{
    [Theory]
    [InlineData("丁 王 牛 毛 方 尹 孔 邓")]
    [InlineData("王富 王大利")]
    [InlineData("王力 王富 王一鸣 王大力 王大利 牛一")]
    [InlineData("欧文 欧鹏飞 欧阳修 欧阳一鸣")]
    [InlineData("于一 于鹏 干一 干鹏")]
    [InlineData("王弦 王弢 王龈 王雌")]
    public void Names_are_ordered_by_the_strokes_of_the_surname_and_then_of_the_given_name(string ordered) =>
        Assert.Equal(ordered, Sorted(string.Join(' ', Enumerable.Reverse(ordered.Split(' ')))));

    [Fact]
    public void A_name_that_the_stroke_table_lacks_stays_where_the_chair_put_it() =>
        Assert.Equal("丁一 𠮷田 王富 邓超", Sorted("邓超 𠮷田 王富 丁一"));

    [Theory]
    [InlineData(3, 4)]
    [InlineData(5, 6)]
    [InlineData(7, 9)]
    public void A_committee_needs_a_fifth_more_candidates_than_seats(int seats, int candidates) =>
        Assert.Equal(candidates, Race.For(Role.CommitteeMember, seats).MinCandidates);

    [Theory]
    [InlineData(new[] { 38, 30, 26, 26 }, "AB", "CD")]
    [InlineData(new[] { 38, 30, 25, 20 }, "AB", "")]
    [InlineData(new[] { 38, 30, 25, 25 }, "AB", "")]
    [InlineData(new[] { 30, 30, 30, 26 }, "ABC", "")]
    [InlineData(new[] { 30, 30, 30, 30 }, "", "ABCD")]
    [InlineData(new[] { 26, 27, 27, 27, 38 }, "E", "BCD")]
    public void The_order_of_the_rows_never_decides_who_is_elected(int[] ayes, string elected, string tied)
    {
        var lines = ayes.Select(static (count, n) => new VoteLine($"{(char)('A' + n)}", "", count, 0, 0, false))
            .ToList();
        foreach (var order in new[] { lines, [.. Enumerable.Reverse(lines)] })
        {
            var race = Race.For(Role.CommitteeMember, 3).After(order, VoteThresholds.Majority(50));
            Assert.Equal((elected, tied), (Letters(race.Elected), Letters(race.Tied)));
        }

        static string Letters(Nominee[] people) => string.Concat(people.Select(static it => it.Member).Order());
    }

    [Theory]
    [InlineData(1, new[] { 2, 1, 9 }, false, new[] { 0 })]
    [InlineData(1, new[] { 2, 2, 0 }, false, new int[0])]
    [InlineData(2, new[] { 0, 0, 5 }, false, new int[0])]
    [InlineData(3, new[] { 2, 4, 3, 9 }, false, new[] { 1 })]
    [InlineData(3, new[] { 2, 4, 3, 0 }, true, new[] { 1, 2 })]
    [InlineData(3, new[] { 1, 5, 3, 9 }, true, new[] { 1 })]
    [InlineData(3, new[] { 4, 1, 4, 0 }, false, new[] { 0, 2 })]
    public void A_post_goes_to_the_most_votes_and_a_single_candidate_needs_more_ayes_than_noes(
        int candidates,
        int[] counts,
        bool majority,
        int[] leaders
    ) => Assert.Equal(leaders, PostRules.Leaders(candidates, counts, majority));

    [Theory]
    [InlineData(10, 3)]
    [InlineData(2, 0)]
    public void At_most_a_third_are_excellent(int graded, int max) =>
        Assert.Equal(max, EvaluationRules.MaxExcellent(graded));

    private static string Sorted(string names) =>
        string.Join(' ', StrokeOrder.Sort(names.Split(' '), static name => name));
}
