using System.Text;
using Grains.Gatherings;
using Platform.Http;
using Platform.Sockets;
using Web.Live;

namespace Web.Tests.Live;

/// <summary>Sound in the rounds of one room.</summary>
public sealed class VoiceFanTests : IDisposable
{
    private readonly FakeClock _clock = new();
    private readonly LiveMeter _meter = new();
    private readonly FakeGathering _gathering;
    private readonly RelayRoom _room;
    private readonly Pace _pace;
    private readonly RelayFan _fan;
    private long _runs;

    public VoiceFanTests()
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
    public void Sound_goes_to_those_who_asked_for_it_in_the_form_that_they_asked_for()
    {
        var (binary, text, silent, other) = (
            Seat(SoundForm.Binary),
            Seat(SoundForm.Text),
            Seat(SoundForm.Silent),
            Seat(null)
        );
        Settle(binary, text, silent, other);

        Speak(7);

        Assert.Equal([0x82, 6, .. Packet(7)], Assert.Single(binary.Writes));
        Assert.Contains(Convert.ToBase64String(Packet(7)), Text(Assert.Single(text.Writes)), StringComparison.Ordinal);
        Assert.Empty(silent.Writes);
        Assert.Empty(other.Writes);
    }

    [Fact]
    public void A_message_rides_in_the_same_write_which_all_listeners_share()
    {
        var (one, two, other) = (Seat(SoundForm.Binary), Seat(SoundForm.Binary), Seat(null));
        Settle(one, two, other);
        _gathering.Say("听得见");
        _room.Take(_gathering.Frame(1, 2));

        Speak(7);

        Assert.Equal([.. Assert.Single(other.Writes), 0x82, 6, .. Packet(7)], Assert.Single(one.Writes));
        Assert.Same(one.Last, two.Last);
    }

    [Fact]
    public void A_listener_whose_connection_is_stuck_skips_to_the_present_but_misses_no_message()
    {
        var slow = Seat(SoundForm.Binary);
        Settle(slow);
        slow.Stuck = new TaskCompletionSource();
        Speak(1);
        _gathering.Say("别漏了");
        _room.Take(_gathering.Frame(1, 2));
        Speak(2);
        var stuck = slow.Stuck;
        slow.Stuck = null;
        stuck.SetResult();

        Speak(3);

        Assert.Equal([1, 3], slow.Writes.Select(static write => (int)write[^1]));
        Assert.Contains("别漏了", Text(slow.Writes[1]), StringComparison.Ordinal);
    }

    [Fact]
    public void A_listener_who_confirms_nothing_gets_no_more_sound_until_they_do()
    {
        var outlet = Seat(SoundForm.Binary);
        Settle(outlet);
        for (var i = 0; i < 100; i++)
        {
            Speak(1, length: 255);
        }

        var sound = outlet.Writes.Count(static write => write[^1] == 1) * 260;
        Assert.InRange(sound, SoundListener.MaxUnconfirmedBytes, SoundListener.MaxUnconfirmedBytes + 260);
        _fan.GetSeats()[0].Listener!.Confirm(sound);
        Speak(2);
        Assert.Equal(Packet(2), outlet.Writes[^1][^6..]);
    }

    [Fact]
    public void A_large_room_gets_three_packets_in_a_frame()
    {
        var outlets = Enumerable.Range(0, 501).Select(_ => Seat(SoundForm.Binary)).ToArray();
        Settle(outlets);

        for (byte word = 1; word <= 7; word++)
        {
            Speak(word);
        }

        Assert.Equal([6, 18, 18], outlets[^1].Writes.Select(static write => (int)write[1]));
    }

    [Fact]
    public void The_room_is_told_once_when_a_microphone_begins_to_make_sound_and_once_when_it_stops()
    {
        var outlet = Seat(SoundForm.Silent);
        var frame = _gathering.Frame(0, 1) with
        {
            Microphones = new OpenMicrophones(1, [new(1, "张三", OnSite: false)]),
        };
        _fan.Voice.Take(frame);
        Settle(outlet);

        Speak(0xF8, length: 3);
        Assert.Empty(outlet.Writes);
        Speak(0xF8, length: 50);
        Speak(0xF8, length: 50);
        Assert.Contains("\"sounding\":true", Text(Assert.Single(outlet.Writes)), StringComparison.Ordinal);

        _clock.Advance(TimeSpan.FromMilliseconds(RelayVoice.SoundingMilliseconds + 1));
        _fan.Voice.Take(frame);
        Round();
        var told = Assert.Single(outlet.Writes.Skip(1).Select(Text), static it =>
            it.Contains("microphones", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("sounding", told, StringComparison.Ordinal);
    }

    [Fact]
    public void Frames_get_longer_on_a_full_node()
    {
        Assert.Equal([20, 60, 300], [_pace.SoundInterval(30), _pace.SoundInterval(2_000), _pace.SoundInterval(10_000)]);

        _pace.RecordSound(members: 50, milliseconds: 1_000_000);
        _clock.Advance(TimeSpan.FromSeconds(1));
        _pace.Adjust(TimeSpan.Zero);

        Assert.Equal([80, 120], [_pace.SoundInterval(30), _pace.SoundInterval(2_000)]);
    }

    [Fact]
    public void A_large_room_gets_longer_frames_while_a_crowd_streams_in()
    {
        Assert.Equal((20, 60), IntervalsAt(newcomers: 20));
        Assert.Equal((20, 200), IntervalsAt(newcomers: 200));
        Assert.Equal((20, 200), IntervalsAt(newcomers: 20));
        Assert.Equal((20, 60), IntervalsAt(newcomers: 0));
        Assert.Equal((20, 200), IntervalsAt(newcomers: 0, waiting: 1_000));

        (long, long) IntervalsAt(int newcomers, int waiting = 0)
        {
            for (var nth = 0; nth < 10 * newcomers; nth++)
            {
                _pace.RecordArrival();
            }

            _clock.Advance(TimeSpan.FromSeconds(10));
            _pace.Adjust(TimeSpan.Zero, waiting);
            return (_pace.SoundInterval(30), _pace.SoundInterval(2_000));
        }
    }

    [Fact]
    public void Sound_is_late_while_its_round_drags_on()
    {
        Settle([.. Enumerable.Range(0, 3 * RelayFan.MaxPart).Select(_ => Seat(SoundForm.Binary))]);
        _fan.Voice.Add(new SoundRun(++_runs, Packet(7)));

        _fan.SendDue();
        Assert.False(_pace.IsSoundLate);

        _clock.Advance(TimeSpan.FromMilliseconds(100));
        _fan.SendDue();
        Assert.True(_pace.IsSoundLate);

        Settle();
        Assert.False(_pace.IsSoundLate);
    }

    private static byte[] Packet(byte word, byte length = 1) =>
        [0, 1, 0, word, length, .. Enumerable.Repeat(word, length)];

    private static string Text(byte[] write) => Encoding.UTF8.GetString(write);

    private void Speak(byte word, byte length = 1)
    {
        _clock.Advance(TimeSpan.FromMilliseconds(SoundPackets.PacketMilliseconds));
        _fan.Voice.Add(new SoundRun(++_runs, Packet(word, length)));
        Round();
    }

    private void Round()
    {
        while (_fan.SendDue() == 0) { }
    }

    private void Settle(params RawOutlet[] outlets)
    {
        Round();
        _clock.Advance(TimeSpan.FromMilliseconds(300));
        Array.ForEach(outlets, static outlet => outlet.Writes.Clear());
    }

    private RawOutlet Seat(SoundForm? form)
    {
        var outlet = new RawOutlet();
        var (snapshot, generation) = _room.Snapshot();
        var seat = new RelaySeat(Someone.Connection(outlet, _clock), FakeGathering.Id, officer: false)
        {
            Cursor = snapshot.State.Head,
            Generation = generation,
            Ready = true,
        };
        _fan.Add(seat);
        if (form is { } wanted)
        {
            _fan.Listen(seat, wanted);
        }

        return outlet;
    }

    private sealed class RawOutlet : Outlet
    {
        public override string Id { get; } = $"{Guid.NewGuid():N}";
        public List<byte[]> Writes { get; } = [];
        public ReadyMessage? Last { get; private set; }
        public TaskCompletionSource? Stuck { get; set; }

        public override ValueTask WriteAsync(ReadyMessage message)
        {
            Writes.Add((Last = message).Frame.ToArray());
            return Stuck is null ? default : new ValueTask(Stuck.Task);
        }

        public override void Abort() { }
    }
}
