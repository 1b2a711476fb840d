using System.Diagnostics.Metrics;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Http;
using Platform.Sockets;
using Web.Live;

namespace Web.Tests.Live;

/// <summary>One node's fan of pictures and its budget for traffic, on a clock that the test moves.</summary>
public sealed class FeedFanTests : IDisposable
{
    private const int Screen = 1;
    private const int Camera = 2;
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(10);

    private readonly FakeClock _clock = new();
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly LiveOptions _options = new();
    private readonly LiveMeter _meter;
    private readonly TrafficBudget _budget;
    private readonly FeedFan _fan;
    private readonly uint[] _numbers = new uint[3];

    public FeedFanTests()
    {
        _meter = new LiveMeter(_services.GetRequiredService<IMeterFactory>());
        _budget = new TrafficBudget(_options, _meter, _clock);
        _fan = new FeedFan("g-1", _budget, _clock);
        _fan.Take(
            new OpenFeeds(1, [new(Screen, FeedKind.Screen, "m-1", "甲"), new(Camera, FeedKind.Camera, "m-1", "甲")])
        );
        _clock.Advance(TimeSpan.FromSeconds(1));
    }

    [Fact]
    public void A_slow_viewer_skips_to_the_present_and_holds_nobody_up()
    {
        var (quick, slow) = (Add("m-2"), Add("m-3"));
        Show(Screen, 1_000, isKey: true);
        Round();
        slow.Reads = false;
        for (var nth = 0; nth < 100; nth++)
        {
            Show(Screen, 10_000);
            _clock.Advance(TimeSpan.FromMilliseconds(200));
            Round();
        }

        Assert.DoesNotContain(Screen, _fan.FeedsNeedingKeyFrame);
        slow.Reads = true;
        Round();
        Assert.Contains(Screen, _fan.FeedsNeedingKeyFrame);
        Show(Screen, 1_000, isKey: true);
        Round();

        Assert.Equal([1u, 102], slow.Got.Select(static it => it.Number));
        Assert.Equal(102, quick.Got.Count);
    }

    [Fact]
    public void After_a_lost_frame_nothing_is_sent_until_a_key_frame()
    {
        var viewer = Add("m-2");
        Show(Screen, 100, isKey: true);
        Round();
        _numbers[Screen]++;
        Show(Screen, 100);
        Show(Screen, 100);
        Round();

        Assert.Equal([1u], viewer.Got.Select(static it => it.Number));
        Assert.Contains(Screen, _fan.FeedsNeedingKeyFrame);
    }

    [Fact]
    public void Pictures_and_voice_stay_within_the_budget_and_cameras_give_way_first()
    {
        const int VoiceBytesPerStep = 62_500;
        var viewers = Enumerable.Range(0, 2_000).Select(nth => Add($"v-{nth}")).ToArray();
        var sent = new List<long>();
        Show(Screen, 190_000, isKey: true);
        Show(Camera, 5_000, isKey: true);
        _fan.BeginRound();
        for (var step = 0; step < 2_500; step++)
        {
            _meter.Round(0, VoiceBytesPerStep, 0, 0);
            while (_fan.SendPart() == RoundStep.More) { }
            sent.Add(viewers.Sum(static it => it.Bytes) + (step * (long)VoiceBytesPerStep));
            _clock.Advance(Step);
            _ = step % 100 == 0 ? _fan.MeasureAudience() : null;
        }

        var peakMbit = sent.Zip(sent.Skip(500), static (first, last) => last - first).Max() * 8 / 5e6;
        Assert.InRange(peakMbit, 170, _options.UplinkMegabits);
        Assert.All(viewers, static viewer => Assert.Contains(viewer.Got, static it => it.Feed == Screen));
        Assert.InRange(viewers.Count(static viewer => viewer.Got.Exists(static it => it.Feed == Camera)), 0, 200);
        Assert.InRange(_fan.MeasureAudience().ScreenRate, 8_000, 8_300);
    }

    [Fact]
    public void A_crowd_that_comes_late_gets_a_new_key_frame_and_the_sender_waits_until_all_have_it()
    {
        Show(Screen, 190_000, isKey: true);
        Show(Screen, 900_000);
        var crowd = Enumerable.Range(0, 2_000).Select(nth => Add($"v-{nth}")).ToArray();
        Assert.Contains(Screen, _fan.MeasureAudience().WantedKeys);

        Show(Screen, 190_000, isKey: true);

        var audience = _fan.MeasureAudience();
        Assert.DoesNotContain(Screen, audience.WantedKeys);
        Assert.InRange(audience.Backlog.TotalSeconds, 16, 18);
        Round();
        var late = Add("m-late");
        _clock.Advance(TimeSpan.FromMilliseconds(100));
        Round();
        Assert.Equal([3u], late.Got.Select(static it => it.Number));
        Assert.Contains(crowd, static it => it.Got.Count == 0);
    }

    [Fact]
    public void Cameras_come_back_once_the_screen_leaves_room_for_them()
    {
        _options.UplinkMegabits = 1;
        Add("m-2");
        Show(Screen, 900_000, isKey: true);
        Assert.Equal(0, _fan.MeasureAudience().CameraRate);

        _clock.Advance(TimeSpan.FromSeconds(20));

        Assert.InRange(_fan.MeasureAudience().CameraRate, 100_000, 112_500);
    }

    [Fact]
    public void What_was_not_sent_of_a_closed_feed_is_never_sent()
    {
        var viewer = Add("m-2");
        Show(Screen, 100, isKey: true);

        _fan.Take(new OpenFeeds(2, []));
        Round();

        Assert.Empty(viewer.Got);
    }

    [Theory]
    [InlineData(Traffic.Hall)]
    [InlineData(Traffic.Sound)]
    [InlineData(Traffic.Stage)]
    public void Another_rooms_film_leaves_a_screen_its_share_and_borrows_it_afterwards(Traffic kind)
    {
        var viewers = Enumerable.Range(0, 200).Select(nth => Add($"v-{nth}")).ToArray();
        var film = 0L;
        Run(2, Download);
        Assert.Equal(56_250, _fan.MeasureAudience().ScreenRate);

        film = 0;
        Show(Screen, 100_000, isKey: true);
        Run(2, Download);

        Assert.All(viewers, static it => Assert.Single(it.Got));
        Assert.InRange(film + viewers.Sum(static it => it.Bytes), 42_000_000, 47_000_000);
        film = 0;
        Run(2, Download);
        Assert.InRange(film, 42_000_000, 47_000_000);

        void Download()
        {
            while (_budget.TrySpend("g-2", 32_000, kind))
            {
                film += 32_000;
            }
        }
    }

    [Fact]
    public void The_hall_gets_each_page_at_once_and_a_newer_page_replaces_the_unfinished_round()
    {
        var hall = Add("wall", isHall: true);
        var crowd = Enumerable.Range(0, 2_000).Select(nth => Add($"v-{nth}")).ToArray();
        Show(Screen, 52_000, isKey: true);
        Run(3, Speak);

        Show(Screen, 52_000, isKey: true);
        Round();
        Assert.Equal([1u, 2], hall.Got.Select(static it => it.Number));
        Run(7, Speak);

        Assert.All(crowd, static it => Assert.Equal(2u, it.Got[^1].Number));
        Assert.InRange(crowd.Count(static it => it.Got.Count == 1), 900, 1_200);

        void Speak() => _meter.Round(0, 62_500, 0, 0);
    }

    [Theory]
    [InlineData(FrameTraits.None, true)]
    [InlineData(FrameTraits.Unchanged, false)]
    public void A_viewer_is_told_while_their_picture_is_behind_but_not_while_it_is_only_less_sharp(
        FrameTraits traits,
        bool isBehind
    )
    {
        _options.UplinkMegabits = 1;
        var viewers = Enumerable.Range(0, 12).Select(nth => Add($"v-{nth}")).ToArray();
        Show(Screen, 100, isKey: true);
        Run(1);

        _fan.Take(new FrameHeader(FrameTraits.Key | traits, Screen, 2, 16, 16, 0, 0).WithPayload(new byte[60_000]));
        Run(3);

        Assert.Contains(viewers, static it => it.Got.Count == 1);
        Assert.All(viewers, it => Assert.Equal(isBehind && it.Got.Count == 1, it.IsToldBehind));
        Run(4);
        Assert.All(viewers, static it => Assert.Equal((2, false), (it.Got.Count, it.IsToldBehind)));
    }

    [Fact]
    public async Task Music_that_is_downloaded_ahead_waits_for_the_screen()
    {
        await using var music = new BudgetedStream(
            new MemoryStream(new byte[1_000_000]),
            _budget,
            "g-1",
            Traffic.Sound,
            rate: 4_000,
            _clock
        );
        while (_budget.TrySpend("g-1", 1_000, Traffic.Stage)) { }

        using var leaving = new CancellationTokenSource();
        using var heard = new MemoryStream();
        var downloading = music.CopyToAsync(heard, leaving.Token);
        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => downloading);
        Assert.InRange(heard.Length, 40_000, 45_000);
    }

    public void Dispose() => _services.Dispose();

    /// <param name="before">What else is sent in each step, ahead of the fan.</param>
    private void Run(int seconds, Action? before = null)
    {
        for (var step = 0; step < seconds * 100; step++)
        {
            _clock.Advance(Step);
            before?.Invoke();
            _ = step % 100 == 0 ? _fan.MeasureAudience() : null;
            Round();
        }
    }

    private CountingViewer Add(string member, bool isHall = false)
    {
        var pass = new FeedPass("g-1", member, static () => null, static () => Task.FromResult<Refusal?>(null))
        {
            IsHall = isHall,
        };
        // Confirmed for as long as any test lasts.
        Assert.True(pass.Renew(_clock.Milliseconds() + 3_600_000).IsCompletedSuccessfully);
        var viewer = new CountingViewer(pass);
        _fan.Add(viewer);
        return viewer;
    }

    private void Show(int feed, int bytes, bool isKey = false) =>
        _fan.Take(
            new FrameHeader(
                isKey ? FrameTraits.Key : FrameTraits.None,
                feed,
                ++_numbers[feed],
                16,
                16,
                0,
                0
            ).WithPayload(new byte[bytes])
        );

    private void Round()
    {
        _fan.BeginRound();
        while (_fan.SendPart() == RoundStep.More) { }
    }

    private sealed class CountingViewer(FeedPass pass) : FeedViewer(pass)
    {
        public bool Reads { get; set; } = true;
        public List<FrameHeader> Got { get; } = [];
        public long Bytes { get; private set; }

        public bool IsToldBehind { get; private set; }

        public override bool IsReady(long now) => Reads;

        public override void Send(ReadyMessage message, long now)
        {
            Bytes += message.Frame.Length;
            if (FrameHeader.From(message.Payload.Span) is { Traits: not FrameTraits.List } header)
            {
                Got.Add(header);
            }
            else
            {
                IsToldBehind = message.Payload.Span.IndexOf("\"behind\":true"u8) >= 0;
            }
        }
    }
}
