using Web.Live;

namespace Web.Tests.Live;

/// <summary>The pace of a node whose rooms send as it tells them to, and pay for it.</summary>
public sealed class PaceTests
{
    private const int Step = 10,
        Turn = 250;

    private readonly FakeClock _clock = new();
    private TimeSpan _processor;

    [Theory]
    [InlineData(2_000, 10, 0)]
    [InlineData(2_000, 60, 50)]
    [InlineData(2_000, 200, 50)]
    [InlineData(100, 100, 0)]
    [InlineData(12_500, 1, 0)]
    [InlineData(50_000, 10, 500)]
    public void A_room_is_sent_to_at_once_until_that_would_fill_the_node(int members, int rate, long interval) =>
        Assert.Equal(interval, Run(new Pace(_clock), members, rate)[^1]);

    [Fact]
    public void Rooms_that_are_each_easy_to_serve_slow_down_when_they_fill_the_node_together()
    {
        Assert.All(Run(new Pace(_clock), 2_000, 10, rooms: 5)[^20..], static it => Assert.InRange(it, 135, 165));
        Assert.Equal(220, Run(new Pace(_clock), 2_000, 10, rooms: 10)[^1]);
        Assert.Equal(0, Run(new Pace(_clock, cores: 8), 2_000, 10, rooms: 5)[^1]);
    }

    [Theory]
    [InlineData(0, 52)]
    [InlineData(0.5, 59)]
    [InlineData(1, 65)]
    public void A_node_that_encrypts_sends_fewer_frames_to_a_busy_room(double encrypted, long interval) =>
        Assert.Equal(interval, new Pace(_clock) { Encrypted = encrypted }.Interval(2_000, rate: 60));

    [Theory]
    [InlineData(200, 83)]
    [InlineData(1_000, 100)]
    public void Storing_many_messages_leaves_less_for_frames(int rate, long interval) =>
        Assert.Equal(interval, new Pace(_clock) { Encrypted = 1 }.Interval(2_000, rate));

    [Theory]
    [InlineData(0.5, 4_000, 0)]
    [InlineData(1, 100, 100)]
    [InlineData(1, 4_000, 4_000)]
    [InlineData(1, 50_000, 5_000)]
    public void Reflections_wait_only_on_a_busy_node_and_longer_for_more_readers(
        double load,
        int readers,
        long interval
    )
    {
        var pace = new Pace(_clock);
        Run(pace, members: 0, rate: 0, otherWork: load);

        Assert.Equal(interval, pace.ReflectionInterval(readers));
    }

    [Fact]
    public void A_busy_room_gets_the_longest_interval_while_a_crowd_waits_to_come_in()
    {
        var pace = new Pace(_clock);
        pace.Adjust(TimeSpan.Zero, waiting: 100);

        Assert.Equal(220, pace.Interval(2_000, rate: 60));
    }

    [Fact]
    public void More_cores_do_not_speed_up_one_busy_room() =>
        Assert.Equal(52, new Pace(_clock, cores: 8).Interval(2_000, rate: 60));

    [Theory]
    [InlineData(0.8, 213)]
    [InlineData(0.85, 220)]
    public void Other_work_that_fills_the_node_slows_the_rooms_down(double otherWork, long interval) =>
        Assert.Equal(interval, Run(new Pace(_clock), 2_000, 10, otherWork: otherWork)[^1]);

    [Theory]
    [InlineData(25, 0, 10)]
    [InlineData(60, 0.55, 10)]
    [InlineData(10, 0.55, 10)]
    [InlineData(10, 0.45, 25)]
    public void Under_a_steady_load_the_pace_settles_also_where_sends_cost_more_than_it_thinks(
        int rate,
        double otherWork,
        int sendMicroseconds
    )
    {
        var settled = Run(new Pace(_clock), 2_000, rate, otherWork: otherWork, sendMicroseconds: sendMicroseconds)[
            ^20..
        ];

        Assert.All(settled, static interval => Assert.InRange(interval, 1, 219));
        Assert.InRange(settled.Max() - settled.Min(), 0, 30);
    }

    [Fact]
    public void It_follows_a_rush_within_three_seconds_and_is_back_within_eight()
    {
        var pace = new Pace(_clock);

        Assert.Equal(50, Run(pace, 2_000, 60, seconds: 3)[^1]);
        Assert.Equal(0, Run(pace, 2_000, 10, seconds: 8)[^1]);
    }

    // The interval after each turn of the node.
    private List<long> Run(
        Pace pace,
        int members,
        int rate,
        int rooms = 1,
        double otherWork = 0,
        int sendMicroseconds = 10,
        int seconds = 20
    )
    {
        var (intervals, told, nextAt) = (new List<long>(), 0L, 0L);
        for (var elapsed = Step; elapsed <= seconds * 1_000; elapsed += Step)
        {
            _clock.Advance(TimeSpan.FromMilliseconds(Step));
            _processor += TimeSpan.FromMilliseconds(Step * otherWork);
            var said = (long)elapsed * rate / 1_000;
            if (said > told && _clock.Milliseconds() >= nextAt)
            {
                pace.RecordRound(said - told, members * rooms, members * rooms);
                _processor += TimeSpan.FromMicroseconds(members * rooms * sendMicroseconds);
                (told, nextAt) = (said, _clock.Milliseconds() + pace.Interval(members, rate: 0));
            }

            if (elapsed % Turn == 0)
            {
                pace.Adjust(_processor);
                intervals.Add(pace.Interval(members, rate: 0));
            }
        }

        return intervals;
    }
}
