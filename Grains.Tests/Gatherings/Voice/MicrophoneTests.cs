using Grains.Gatherings;
using Platform.Core;

namespace Grains.Tests.Gatherings;

/// <summary>Who is heard. Each test ends its silence with the chair's sound, which is then the first to arrive.</summary>
public sealed class MicrophoneTests(HubFixture hub) : IClassFixture<HubFixture>
{
    private static readonly string Chair = HubFixture.Secretary.Member;
    private readonly TestRelay _relay = new();
    private readonly TestGathering _gathering = new(hub);

    public static TheoryData<string> Endings =>
        ["floor ends", "floor moves on", "muted", "chair closes it", "leaves", "device lost", "signed out"];

    [Fact]
    public async Task A_gathering_that_says_nothing_of_voice_has_none()
    {
        await OpenAsync(VoiceMode.Text);

        Assert.Equal(VoiceRefusals.TextOnly, (await Open(Chair)).Refusal);
        Assert.All(_relay.Delivered(), static frame => Assert.Null(frame.Microphones));
    }

    [Fact]
    public async Task In_turn_only_the_chair_the_lecturer_and_who_has_the_floor_may_speak()
    {
        await OpenAsync(VoiceMode.Turns);
        await _gathering.Do(new NameLecturer(HubFixture.Secretary, "m-1", null));
        await GiveFloor("m-2");

        Assert.Equal(VoiceRefusals.NotYourTurn, (await Open("m-3")).Refusal);
        foreach (var member in new[] { Chair, "m-1", "m-2" })
        {
            await AssertHeard(member, (await Open(member)).Seq);
        }
    }

    [Fact]
    public async Task Getting_the_floor_opens_no_microphone()
    {
        await OpenAsync(VoiceMode.Turns);
        await GiveFloor("m-1");
        var chairs = (await Open(Chair)).Seq;

        Assert.Equal([HubFixture.Secretary.Name], (await Shown()).Select(static it => it.Name));
        await AssertSilent("m-1", chairs + 1);
        await AssertSilent("m-1", chairs);
    }

    [Theory]
    [MemberData(nameof(Endings))]
    public async Task A_speaker_is_silent_from_the_turn_on_that_ends_their_right(string ending)
    {
        await OpenAsync(VoiceMode.Turns);
        await GiveFloor("m-1");
        var number = (await Open("m-1")).Seq;
        await AssertHeard("m-1", number);

        var signOut = new Exit(HubFixture.Actor("m-1"), "", Lost: false)
        {
            Departure = new(["s-m-1"], SignedOut: true),
        };
        var answer = await (
            ending switch
            {
                "floor ends" => _gathering.Do(new EndFloor(HubFixture.Secretary)),
                "floor moves on" => GiveFloor("m-2"),
                "muted" => _gathering.Do(new Mute(HubFixture.Secretary, "m-1", "离题")),
                "chair closes it" => _gathering.Do(new CloseMicrophone(HubFixture.Secretary, (int)number)),
                "leaves" => _gathering.Exit("m-1"),
                "device lost" => _gathering.Exit("m-1", lost: true),
                _ => _gathering.Do(signOut),
            }
        );

        Assert.Null(answer.Refusal);
        await AssertSilent("m-1", number);
        Assert.DoesNotContain(await Shown(), it => it.Number == number);
    }

    [Fact]
    public async Task A_page_resumes_a_microphone_that_was_lost_but_none_that_was_closed()
    {
        await OpenAsync(VoiceMode.Free);
        await Open("m-1");
        await _gathering.Exit("m-1", lost: true);
        await _gathering.Enter("m-1", "d-2");
        var resumed = await Open("m-1", "d-2", resume: true);
        await AssertHeard("m-1", resumed.Seq);

        await _gathering.Do(new CloseMicrophone(HubFixture.Secretary, (int)resumed.Seq));

        Assert.Equal(VoiceRefusals.Closed, (await Open("m-1", "d-2", resume: true)).Refusal);
        Assert.Null((await Open("m-1", "d-2", tap: "t-2")).Refusal);
    }

    [Fact]
    public async Task With_two_devices_one_microphone_is_open()
    {
        await OpenAsync(VoiceMode.Free);
        await _gathering.Enter("m-1", "d-2");
        var first = (await Open("m-1")).Seq;

        var second = (await Open("m-1", "d-2", tap: "t-2")).Seq;

        await AssertSilent("m-1", first);
        await AssertHeard("m-1", second);
        Assert.Equal(VoiceRefusals.Closed, (await Open("m-1", resume: true)).Refusal);
    }

    [Fact]
    public async Task Four_talk_freely_and_only_officers_close_the_microphones_of_others()
    {
        await OpenAsync(VoiceMode.Free);
        var first = (int)(await Open("m-1")).Seq;
        await Task.WhenAll(Open("m-2"), Open("m-3"), Open("m-4"));

        Assert.Equal(VoiceRefusals.AllInUse, (await Open("m-5")).Refusal);
        Assert.Equal(
            RightRefusals.OfficerOnly,
            (await _gathering.Do(new CloseMicrophone(HubFixture.Actor("m-5"), first))).Refusal
        );
        await _gathering.Do(new CloseMicrophone(HubFixture.Actor("m-1"), first));
        Assert.Null((await Open("m-5")).Refusal);
    }

    [Fact]
    public async Task The_chair_the_lecturer_and_the_floor_get_a_microphone_while_four_others_talk()
    {
        await OpenAsync(VoiceMode.Free, members: 6);
        await _gathering.Do(new NameLecturer(HubFixture.Secretary, "m-5", null));
        await GiveFloor("m-6");
        foreach (var member in new[] { "m-1", "m-2", "m-3", "m-4", Chair, "m-5", "m-6" })
        {
            var opened = await Open(member);
            Assert.Null(opened.Refusal);
            await _gathering.Grain.PlaySound(member, Speech(opened.Seq));
        }

        Assert.Equal(["m-4", Chair, "m-5", "m-6"], (await Shown()).Select(static it => it.Member));
        Assert.Equal(VoiceRefusals.Yielded, (await Open("m-1", resume: true)).Refusal);
    }

    [Fact]
    public async Task A_silent_microphone_yields_but_not_the_chairs_and_none_that_makes_sound()
    {
        await OpenAsync(VoiceMode.Free);
        await Open(Chair);
        var (first, silent, third) = ((await Open("m-1")).Seq, (await Open("m-2")).Seq, (await Open("m-3")).Seq);
        await _gathering.Pass(VoiceLimits.YieldsAfter);
        await _gathering.Grain.PlaySound("m-1", Speech(first));
        await _gathering.Grain.PlaySound("m-2", Packet(silent, 0xF8, 0xFF, 0xFE));
        await _gathering.Grain.PlaySound("m-3", Speech(third));

        Assert.Null((await Open("m-4")).Refusal);

        Assert.Equal(VoiceRefusals.AllInUse, (await Open("m-5")).Refusal);
        Assert.Equal([Chair, "m-1", "m-3", "m-4"], (await Shown()).Select(static it => it.Member));
    }

    [Fact]
    public async Task An_open_microphone_follows_its_owner_into_the_hall_and_out_of_it()
    {
        await OpenAsync(VoiceMode.Free);
        await Open("m-1");

        foreach (var onSite in new[] { true, false })
        {
            await _gathering.Do(new MarkOnSite(HubFixture.Secretary, "m-1", onSite));
            Assert.Equal(onSite, Assert.Single(await Shown()).OnSite);
        }
    }

    [Theory]
    [InlineData("f8fffe", 3, false)] // The shortest silence.
    [InlineData("7807", 20, false)] // Zeros, encoded for speech.
    [InlineData("0887", 14, true)] // Voice at a low rate.
    [InlineData("7807", 40, true)] // A tone, which is no voice.
    [InlineData("f900", 50, false)] // Two frames of 20 ms.
    [InlineData("f100", 50, true)] // Two frames of 10 ms.
    [InlineData("fb03", 150, false)] // The 60 ms of Chromium 102.
    public void Only_a_packet_of_20_ms_with_more_than_silence_is_sound(string start, int length, bool isSound)
    {
        var opus = new byte[length];
        Convert.FromHexString(start).CopyTo(opus, 0);

        Assert.Equal(isSound, SoundPackets.HaveSound(Packet(7, opus), out _));
    }

    [Fact]
    public async Task Above_fifty_people_nobody_speaks_out_of_turn()
    {
        await OpenAsync(VoiceMode.Free, members: VoiceLimits.MaxFreeRoom);

        Assert.Equal(VoiceRefusals.TooFullForFreeTalk, (await Open("m-1")).Refusal);
        await _gathering.Exit("m-2");
        Assert.Null((await Open("m-1")).Refusal);
    }

    [Fact]
    public async Task Going_back_to_text_closes_every_microphone_and_so_does_silence()
    {
        await OpenAsync(VoiceMode.Free);
        await Open("m-1");
        await _gathering.Pass(VoiceLimits.MaxSilence);
        Assert.Empty(await Shown(version: 2));

        await Open("m-2");
        await _gathering.Do(new SetVoice(HubFixture.Secretary, VoiceMode.Text));
        Assert.Empty(await Shown(version: 4));
    }

    [Fact]
    public async Task Neither_sound_nor_a_microphone_is_written_to_the_log()
    {
        await OpenAsync(VoiceMode.Free);
        var head = await Head();

        var number = (await Open("m-1")).Seq;
        await AssertHeard("m-1", number);
        await _gathering.Do(new CloseMicrophone(HubFixture.Actor("m-1"), (int)number));

        Assert.Equal(head, await Head());
    }

    [Theory]
    [InlineData("0007 0001 02 aabb", 1)]
    [InlineData("0007 0001 01 aa 0007 0002 02 aabb", 2)]
    [InlineData("", 0)]
    [InlineData("0007 0001 00", 0)]
    [InlineData("0007 0001 03 aabb", 0)]
    [InlineData("0007 0001 01 aa 00", 0)]
    [InlineData("0007 0001 01 aa 0008 0002 01 aa", 0)]
    public void Only_whole_packets_of_one_microphone_count(string hex, int count) =>
        Assert.Equal(count, SoundPackets.Count(Convert.FromHexString(hex.Replace(" ", "")), out _));

    [Fact]
    public void Speech_passes_for_an_hour_and_twice_as_many_packets_do_not()
    {
        var (speech, flood) = (new SoundAllowance(), new SoundAllowance());
        var times = Enumerable.Range(0, 180_000).Select(static nth => nth * 20L).ToArray();

        Assert.All(times, now => Assert.True(speech.TrySpend(1, 100, now)));
        Assert.Contains(times[..1_000], now => !flood.TrySpend(2, 20, now));
    }

    private async Task OpenAsync(VoiceMode mode, int members = 5)
    {
        await _gathering.Opened(members);
        await Head();
        Assert.Null((await _gathering.Do(new SetVoice(HubFixture.Secretary, mode))).Refusal);
        await _gathering.Do(new Enter(HubFixture.Secretary, "d-1"));
        for (var n = 1; n <= members; n++)
        {
            await _gathering.Do(new Enter(HubFixture.Actor($"m-{n}"), "d-1") { Session = $"s-m-{n}" });
        }
    }

    private async Task<long> Head() =>
        (await _gathering.Grain.Subscribe("n-1", hub.Grains.Listen<IRelayObserver>(_relay)))!.State.Head;

    private Task<RoomAnswer> Open(string member, string device = "d-1", string tap = "t-1", bool resume = false) =>
        _gathering.Do(
            new OpenMicrophone(member == Chair ? HubFixture.Secretary : HubFixture.Actor(member), device, tap, resume)
        );

    private async Task<RoomAnswer> GiveFloor(string member)
    {
        await _gathering.Do(new RaiseHand(HubFixture.Actor(member), Order: false));
        return await _gathering.Do(new GiveFloor(HubFixture.Secretary, member));
    }

    /// <summary>The open microphones, as the frame of a decision made now tells them.</summary>
    private async Task<Microphone[]> Shown(long? version = null)
    {
        var seq = (await _gathering.Do(new Decide(HubFixture.Secretary, $"{Guid.NewGuid():N}", "照常"))).Seq;
        var frame = await _relay.Entries();
        while (frame.Head < seq)
        {
            frame = await _relay.Entries();
        }

        Assert.Equal(version ?? frame.Microphones!.Version, frame.Microphones!.Version);
        return frame.Microphones.All;
    }

    private static byte[] Packet(long microphone, params byte[] opus) =>
        [(byte)(microphone >> 8), (byte)microphone, 0, 1, (byte)opus.Length, .. opus];

    private static byte[] Speech(long microphone) => Packet(microphone, [0x78, 0x80, .. new byte[48]]);

    private async Task AssertHeard(string member, long microphone)
    {
        await _gathering.Grain.PlaySound(member, Packet(microphone, 1));
        Assert.Equal(Packet(microphone, 1), (await _relay.Heard()).Packets);
    }

    private async Task AssertSilent(string member, long microphone)
    {
        await _gathering.Grain.PlaySound(member, Packet(microphone, 2));
        await AssertHeard(Chair, (await Open(Chair)).Seq);
    }
}
