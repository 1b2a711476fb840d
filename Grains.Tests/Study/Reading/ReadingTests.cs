using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Study;

/// <summary>
/// Reading time by the examples: the clock is the hub's, and devices report through web nodes of their own.
/// </summary>
public sealed class ReadingTests
{
    private static readonly HubCalendar Calendar = new();
    private static readonly DateOnly Day = new(2026, 12, 23);

    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    public void Two_items_on_two_devices_share_the_hour_and_the_one_opened_last_has_the_time_of_both(int late)
    {
        var state = new ReadingState(Calendar);
        var (phone, desk) = (new ReadingHeartbeats(), new ReadingHeartbeats());
        for (var second = 0; second <= 60 * 60; second += 15)
        {
            var now = At(12, 0, second);
            if (second <= 40 * 60)
            {
                Beat(phone, "phone", "a", now);
            }

            if (second >= 20 * 60)
            {
                Beat(desk, "desk", "b", now);
            }

            // Each node reports once a minute, at a second of its own: now the one comes first, now the other.
            Report(state, phone, second % 60 == 0, now);
            Report(state, desk, (second + (late * 15)) % 60 == 0, now);
        }

        Report(state, phone, true, At(13, 1));
        Report(state, desk, true, At(13, 1));

        Assert.Equal((20, 40), (Minutes(state, "a"), Minutes(state, "b")));
    }

    [Fact]
    public void An_item_that_lies_open_untouched_for_an_hour_counts_the_90_seconds_in_which_its_page_beats()
    {
        var beats = new ReadingHeartbeats();
        for (var second = 0; second <= 90; second += 15)
        {
            Beat(beats, "phone", "a", At(12, 0, second));
        }

        Beat(beats, "phone", "a", At(13, 0));

        Assert.Equal(
            90,
            Assert.Single(Assert.Single(beats.Take(At(13, 0))).Stretches) is var one
                ? (one.To - one.From).TotalSeconds
                : 0
        );
    }

    [Fact]
    public void Reading_past_midnight_belongs_to_both_days()
    {
        var state = new ReadingState(Calendar);
        state.Add(new ReadingStretch("a", At(23, 58), At(23, 58), At(24, 3), IsHeard: false));
        Assert.Equal(TimeSpan.FromMinutes(2), state.Times[(Day, "a")].Read);
        Assert.Equal(TimeSpan.FromMinutes(3), state.Times[(Day.AddDays(1), "a")].Read);
    }

    [Fact]
    public void A_flood_of_beats_adds_nothing_and_a_pause_of_a_minute_does_not_count()
    {
        var beats = new ReadingHeartbeats();
        for (var beat = 0; beat < 10_000; beat++)
        {
            Beat(beats, "phone", "a", At(12, 0).AddMilliseconds(beat));
        }

        Beat(beats, "phone", "a", At(12, 1, 10));
        Beat(beats, "phone", "a", At(12, 1, 25));

        var taken = Assert.Single(beats.Take(At(12, 2))).Stretches;
        Assert.Equal(24.999, taken.Sum(static it => (it.To - it.From).TotalSeconds), 0.001);
        Assert.Empty(beats.Take(At(12, 3)));
    }

    /// <summary>
    /// Whatever is open where, and whichever node reports first: the items add up to the time in which any of them was
    /// open.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void In_any_order_each_second_counts_once_for_the_item_opened_last(int seed)
    {
        var random = new Random(seed);
        for (var round = 0; round < 200; round++)
        {
            var stretches = Enumerable
                .Range(0, 6)
                .Select(_ =>
                {
                    var from = random.Next(0, 200);
                    return new ReadingStretch(
                        $"{random.Next(4)}",
                        At(12, 0, random.Next(-50, 0)),
                        At(12, 0, from),
                        At(12, 0, from + random.Next(1, 60)),
                        random.Next(2) == 0
                    );
                })
                .ToArray();
            var state = new ReadingState(Calendar);
            foreach (var one in stretches)
            {
                state.Add(one);
            }

            var seconds = Enumerable
                .Range(0, 300)
                .Select(second => At(12, 0, second))
                .Where(at => stretches.Any(it => it.From <= at && at < it.To))
                .ToList();
            Assert.Equal(seconds.Count, state.Times.Values.Sum(static it => it.All.TotalSeconds));
            // Where two were opened in the same second, either may have it.
            foreach (
                var item in seconds
                    .Select(Latest)
                    .Where(static items => items.Length == 1)
                    .GroupBy(static items => items[0])
            )
            {
                Assert.True(item.Count() <= state.Times[(Day, item.Key)].All.TotalSeconds);
            }

            string[] Latest(DateTimeOffset at)
            {
                var open = stretches.Where(it => it.From <= at && at < it.To).ToList();
                return
                [
                    .. open.Where(it => it.OpenedAt == open.Max(static one => one.OpenedAt))
                        .Select(static it => it.Item)
                        .Distinct(),
                ];
            }
        }
    }

    private static void Beat(ReadingHeartbeats node, string device, string item, DateTimeOffset now)
    {
        if (!node.RecordHeartbeat("m", device, item, isHeard: false, now))
        {
            node.Open("m", device, item, now);
        }
    }

    private static void Report(ReadingState state, ReadingHeartbeats node, bool due, DateTimeOffset now)
    {
        foreach (var stretch in due ? node.Take(now, all: true).SelectMany(static it => it.Stretches) : [])
        {
            state.Add(stretch);
        }
    }

    private static double Minutes(ReadingState state, string item) => state.Times[(Day, item)].Read.TotalMinutes;

    private static DateTimeOffset At(int hour, int minute, int second = 0) =>
        Calendar.At(Day, TimeOnly.MinValue).AddHours(hour).AddMinutes(minute).AddSeconds(second);
}
