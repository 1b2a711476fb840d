using System.Text.Json;
using Grains.Gatherings;
using Platform.Http;
using Platform.Sockets;
using Web.Live;

namespace Web.Tests.Live;

/// <summary>The fan of one room: pace, slow readers, what is shared and what it costs.</summary>
public sealed class FanTests : IDisposable
{
    private readonly FakeClock _clock = new();
    private readonly LiveMeter _meter = new();
    private readonly FakeGathering _gathering;
    private readonly RelayRoom _room;
    private readonly Pace _pace;
    private readonly RelayFan _fan;

    public FanTests()
    {
        _gathering = new FakeGathering(_clock);
        _gathering.Add(EntryKind.Opened);
        _room = new RelayRoom(FakeGathering.Id, _clock);
        _room.Start(_gathering.Snapshot());
        _pace = new Pace(_clock);
        _fan = new RelayFan(FakeGathering.Id, _room, _clock, _meter, _pace);
        _clock.Advance(TimeSpan.FromSeconds(10));
    }

    public void Dispose() => _meter.Dispose();

    [Fact]
    public void While_the_node_has_time_to_spare_every_message_goes_out_at_once()
    {
        var outlet = Seat("1");
        foreach (var text in new[] { "一", "二", "三" })
        {
            Publish(text);
            _fan.SendDue();
            Assert.Equal([_room.Head], Seqs(outlet.Frames.Last()));
        }
    }

    [Fact]
    public void What_is_said_during_a_round_goes_along_to_those_whom_it_has_not_reached()
    {
        var outlets = Enumerable.Range(0, RelayFan.MaxPart + 1).Select(nth => Seat($"{nth}")).ToArray();
        Publish("一");
        Assert.Equal(0, _fan.SendDue());
        Publish("二");
        while (_fan.SendDue() == 0) { }

        Assert.Equal(
            [
                [2L],
                [3L],
            ],
            outlets[0].Frames.Select(frame => Seqs(frame).ToArray())
        );
        Assert.Equal([2L, 3L], Seqs(Assert.Single(outlets[^1].Frames)));
    }

    [Fact]
    public void A_reader_who_is_stuck_does_not_set_off_one_round_after_another()
    {
        var slow = Seat("1");
        slow.Hold();
        Publish("一");
        _fan.SendDue();
        Publish("二");

        Assert.Equal(Pace.SmallMilliseconds, _fan.SendDue());
    }

    [Fact]
    public void On_a_full_node_the_first_message_after_a_quiet_spell_goes_at_once_and_what_follows_is_gathered()
    {
        _pace.RecordRound(entries: 1_000, members: 2_000, sends: 0);
        _pace.Adjust(TimeSpan.Zero);
        var outlet = Seat("1");
        Publish("一");
        _fan.SendDue();
        Publish("二");
        _fan.SendDue();
        Publish("三");
        _fan.SendDue();

        Assert.Equal([2L], Seqs(outlet.Frames.Last()));
        _clock.Advance(TimeSpan.FromMilliseconds(Pace.SmallMilliseconds));
        _fan.SendDue();
        Assert.Equal([3L, 4L], Seqs(outlet.Frames.Last()));
    }

    [Fact]
    public void Within_a_second_after_something_was_told_a_beat_tells_the_head_once_more()
    {
        var outlet = Seat("1");
        for (var i = 0; i < 3; i++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            Publish($"{i}");
            _fan.SendDue();
            var before = outlet.Frames.Count();
            Assert.InRange(_fan.SendDue(), 1, RelayFan.HeartbeatMilliseconds);

            _clock.Advance(TimeSpan.FromSeconds(1));
            _fan.SendDue();

            Assert.Equal(before + 1, outlet.Frames.Count());
            Assert.Equal(_room.Head, outlet.Frames.Last().GetProperty("h").GetInt64());
            Assert.False(outlet.Frames.Last().TryGetProperty("m", out _));
        }
    }

    [Fact]
    public void A_silent_room_costs_a_phone_less_than_five_kilobytes_a_minute_and_keeps_its_connection()
    {
        var outlet = Seat("1");
        _fan.SendDue();
        var (before, longest, silent) = (outlet.Bytes, 0, 0);

        for (var second = 0; second < 60; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            var frames = outlet.Frames.Count();
            _fan.SendDue();
            silent = outlet.Frames.Count() > frames ? 0 : silent + 1;
            longest = Math.Max(longest, silent);
        }

        Assert.InRange(outlet.Bytes - before, 1, 1_500);
        Assert.InRange(longest, 0, LiveTransport.KeepAlive.TotalSeconds);
    }

    [Fact]
    public void A_busy_connection_is_skipped_and_then_gets_one_merged_frame()
    {
        var slow = Seat("1");
        var quick = Seat("2");
        _fan.SendDue();
        slow.Hold();
        Publish("0");
        Turn();
        var before = slow.Frames.Count();
        for (var i = 1; i <= 150; i++)
        {
            Publish($"{i}");
            Turn();
        }

        Assert.Equal(before, slow.Frames.Count());
        Assert.Equal(_room.Head, quick.Frames.Last().GetProperty("h").GetInt64());

        slow.Release();
        Turn();
        // It was more than two seconds behind: counters first, then everything at once.
        Assert.False(slow.Frames.Last().TryGetProperty("m", out _));
        Assert.True(slow.Frames.Last().GetProperty("h").GetInt64() < _room.Head);
        Turn();
        Assert.Equal(before + 2, slow.Frames.Count());
        Assert.Equal(150, Seqs(slow.Frames.Last()).Length);
        Assert.Equal(_room.Head, slow.Frames.Last().GetProperty("h").GetInt64());
    }

    [Fact]
    public void Who_is_past_the_ring_gets_a_snapshot_and_goes_on_from_it()
    {
        var slow = Seat("1");
        _fan.SendDue();
        slow.Hold();
        Publish("0");
        Turn();
        for (var i = 0; i <= RelayRing.MaxEntries; i++)
        {
            _gathering.Say("x");
        }

        _room.Take(_gathering.Frame(2, _gathering.Log.Count));
        Turn();
        slow.Release();
        Turn();

        var resync = Assert.Single(slow.Written, static w => w.GetProperty("target").GetString() == "resync");
        Assert.Equal(_room.Head, FakeOutlet.Argument(resync).GetProperty("snapshot").GetProperty("head").GetInt64());
        Publish("danach");
        Turn();
        Assert.Equal([_room.Head], Seqs(slow.Frames.Last()));
    }

    [Fact]
    public void Another_history_sends_a_resync_to_everyone()
    {
        var outlet = Seat("1");
        _fan.SendDue();
        _gathering.Epoch = "e2";
        _gathering.Log.RemoveRange(1, _gathering.Log.Count - 1);

        Assert.Equal(FrameOutcome.OtherHistory, _room.Take(_gathering.Beat()));
        _room.Start(_gathering.Snapshot());
        Publish("neu");
        Turn();

        Assert.Equal(
            "e2",
            FakeOutlet
                .Argument(outlet.Written.Last(static w => w.GetProperty("target").GetString() == "resync"))
                .GetProperty("e")
                .GetString()
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_resync_withholds_a_name_from_exactly_those_who_may_not_see_it(bool isObserverFirst)
    {
        var (member, observer) = (new FakeOutlet("1"), new FakeOutlet("2"));
        foreach (var outlet in isObserverFirst ? [observer, member] : new[] { member, observer })
        {
            Seat(_fan, _room, outlet, outlet == observer ? new HashSet<string> { "m-9" } : null);
        }

        _gathering.Epoch = "e2";
        var proceedings = Proceedings.None with { Recorder = new NamedPerson("m-9", "Recorder Zhao") };
        _gathering.Add(EntryKind.Proceedings, entry => entry with { Proceedings = proceedings });
        _room.Start(_gathering.Snapshot());
        Publish("一");
        Turn();

        Assert.Contains("Recorder Zhao", ResyncOf(member), StringComparison.Ordinal);
        Assert.DoesNotContain("Recorder Zhao", ResyncOf(observer), StringComparison.Ordinal);

        static string ResyncOf(FakeOutlet outlet) =>
            outlet.Written.Single(static it => it.GetProperty("target").GetString() == "resync").GetRawText();
    }

    [Fact]
    public void Frames_keep_to_their_size()
    {
        var outlet = Seat("1");
        _fan.SendDue();
        for (var i = 0; i < 200; i++)
        {
            _gathering.Say(new string('字', 100));
        }

        _room.Take(_gathering.Frame(1, _gathering.Log.Count));
        Turn();

        var frames = outlet.Frames.Where(static f => f.TryGetProperty("m", out _)).ToList();
        Assert.All(frames, static f => Assert.InRange(Seqs(f).Length, 1, RelayRoom.FrameEntries));
        Assert.Equal(Enumerable.Range(2, 200).Select(static i => (long)i), frames.SelectMany(Seqs));
    }

    [Fact]
    public void One_snapshot_serves_all_who_come_within_a_tick_and_a_hiding_ends_it_at_once()
    {
        var message = _gathering.Say("geheim");
        _room.Take(_gathering.Frame(1, 2));
        _clock.Advance(TimeSpan.FromSeconds(1));
        var first = _room.Snapshot().Snapshot;
        Publish("noch eins");
        Assert.Same(first, _room.Snapshot().Snapshot);

        _gathering.Add(EntryKind.Hidden, e => e with { Author = "m-1", Target = message.Seq, Text = "weil" });
        _room.Take(_gathering.Frame(_room.Head, _gathering.Log.Count));

        Assert.DoesNotContain(
            "geheim",
            System.Text.Encoding.UTF8.GetString(_room.Snapshot().Snapshot.Open),
            StringComparison.Ordinal
        );
        Assert.Equal(2, _room.SnapshotsEncoded);
    }

    [Fact]
    public void A_round_allocates_nothing_per_connection()
    {
        long Measure(int members)
        {
            var room = new RelayRoom(FakeGathering.Id, _clock);
            room.Start(_gathering.Snapshot());
            var fan = new RelayFan(FakeGathering.Id, room, _clock, _meter, _pace);
            for (var i = 0; i < members; i++)
            {
                Seat(fan, room, new FakeOutlet($"{i}") { Keeps = false });
            }

            var min = long.MaxValue;
            for (var round = 0; round < 50; round++)
            {
                var after = room.Head;
                _gathering.Say("同志们好");
                room.Take(_gathering.Frame(after, _gathering.Log.Count));
                _clock.Advance(TimeSpan.FromMilliseconds(600));
                var before = GC.GetAllocatedBytesForCurrentThread();
                while (fan.SendDue() == 0) { }

                min = Math.Min(min, GC.GetAllocatedBytesForCurrentThread() - before);
            }

            return min;
        }

        // Seqs of as many digits throughout: a longer frame is one larger array.
        while (_gathering.Log.Count < 100)
        {
            _gathering.Say("x");
        }

        Measure(10);
        var (few, many) = (Measure(10), Measure(2_010));

        Assert.True(
            many - few <= 0,
            $"{(many - few) / 2_000.0} bytes per frame and connection ({few} for 10, {many} for 2,010)"
        );
    }

    [Fact]
    public void A_connection_that_is_busy_when_the_counts_go_out_gets_them_afterwards()
    {
        var outlet = Seat("1");
        outlet.Hold();
        Turn();
        CountInside(4);
        _clock.Advance(TimeSpan.FromMilliseconds(RelayFan.CountsMilliseconds));
        _fan.SendDue();

        outlet.Release();
        Assert.True(SpinWait.SpinUntil(() => !_fan.GetSeats()[0].Connection.IsBusy, TimeSpan.FromSeconds(20)));
        Turn();

        Assert.Equal(4, LastInside(outlet));
    }

    [Fact]
    public void A_newcomer_who_saw_a_count_pass_is_told_when_it_is_back_at_what_the_others_know()
    {
        Seat("1");
        Turn();
        CountInside(2);
        var newcomer = Seat("2");
        Turn();
        Assert.Equal(2, LastInside(newcomer));

        CountInside(3);
        _clock.Advance(TimeSpan.FromMilliseconds(RelayFan.CountsMilliseconds));
        _fan.SendDue();

        Assert.Equal(3, LastInside(newcomer));
    }

    private void CountInside(int inside)
    {
        _gathering.Counts = _gathering.Counts with { Inside = inside };
        _room.Take(_gathering.Beat());
    }

    private static int LastInside(FakeOutlet outlet) =>
        outlet.Frames.Last(static it => it.TryGetProperty("n", out _)).GetProperty("n")[3].GetInt32();

    private void Turn()
    {
        _clock.Advance(TimeSpan.FromMilliseconds(Pace.SmallMilliseconds));
        _fan.SendDue();
    }

    private void Publish(string text)
    {
        var after = _gathering.Log.Count;
        _gathering.Say(text);
        _room.Take(_gathering.Frame(after, after + 1));
    }

    private FakeOutlet Seat(string id)
    {
        var outlet = new FakeOutlet(id);
        Seat(_fan, _room, outlet);
        return outlet;
    }

    private void Seat(RelayFan fan, RelayRoom room, Outlet outlet, IReadOnlySet<string>? unnamed = null)
    {
        var (snapshot, generation) = room.Snapshot();
        fan.Add(
            new RelaySeat(Someone.Connection(outlet, _clock), FakeGathering.Id, officer: false)
            {
                Cursor = snapshot.State.Head,
                Generation = generation,
                Ready = true,
                Unnamed = unnamed,
            }
        );
    }

    private static long[] Seqs(JsonElement frame) =>
        frame.TryGetProperty("m", out var entries)
            ? [.. entries.EnumerateArray().Select(static e => e.GetProperty("s").GetInt64())]
            : [];
}
