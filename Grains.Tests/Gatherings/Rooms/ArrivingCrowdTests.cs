using Grains.Gatherings;

namespace Grains.Tests.Gatherings;

public sealed class ArrivingCrowdTests
{
    [Fact]
    public void A_small_meeting_is_never_held_up() => Assert.False(IsArriving(ArrivingCrowd.MaxSmallRoom, second: 0));

    [Fact]
    public void A_large_room_is_arriving_while_its_number_climbs_and_never_again_after_a_lull()
    {
        int[] byHalfMinute = [0, 500, 100, 10, 900];

        Assert.All([0, 59, 60, 119], second => Assert.True(IsArriving(2_000, second, byHalfMinute)));
        Assert.All([120, 150, 200], second => Assert.False(IsArriving(2_000, second, byHalfMinute)));
    }

    [Fact]
    public void Arriving_ends_after_a_minute_if_nobody_comes_and_after_five_whatever_happens()
    {
        int[] steady = [.. Enumerable.Repeat(100, 20)];

        Assert.False(IsArriving(2_000, second: 60));
        Assert.True(IsArriving(2_000, second: 299, steady));
        Assert.False(IsArriving(2_000, second: 300, steady));
    }

    private static bool IsArriving(int expected, int second, params int[] byHalfMinute) =>
        ArrivingCrowd.IsArriving(
            Counts.None with
            {
                Expected = expected,
            },
            TimeSpan.FromSeconds(second),
            byHalfMinute.SelectMany(static (people, span) => Enumerable.Repeat(ArrivingCrowd.Span * span, people))
        );
}
