using Grains.Gatherings;

namespace Grains.Tests.Gatherings;

public sealed class GroupPlannerTests
{
    [Fact]
    public void Everybody_is_in_one_group_of_two_to_fifty_and_a_unit_is_split_evenly()
    {
        var random = new Random(7);
        for (var round = 0; round < 500; round++)
        {
            GroupSeat[] people =
            [
                .. Enumerable.Range(0, random.Next(2, 220)).Select(static nth => new GroupSeat($"m-{nth}", "")),
            ];
            var count = 1 << random.Next(8);
            var units = people.ToDictionary(
                static it => it.Member,
                _ => new SplitUnit($"b-{random.Next(count)}", "支部")
            );

            foreach (
                var groups in new[]
                {
                    GroupPlanner.ByUnit(people, units),
                    GroupPlanner.AtRandom(people, random.Next(2, 51), random),
                }
            )
            {
                Assert.Equal(
                    units.Keys.Order(),
                    groups.SelectMany(static it => it.Seats).Select(static it => it.Member).Order()
                );
                Assert.All(groups, static it => Assert.InRange(it.Seats.Length, 2, 50));
                Assert.All(groups.GroupBy(static it => it.Unit, static it => it.Seats.Length), static sizes =>
                    Assert.InRange(sizes.Max() - sizes.Min(), 0, 1)
                );
            }
        }
    }
}
