using System.Net;
using Bench.Voice;
using Web.Tests.Gatherings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>What the call's bar says is true, on every page and device.</summary>
public sealed partial class VoiceStoryTests
{
    private const string Heard = "大家能听到你";

    /// <summary>Keeps the page's sockets, which a test can deafen, and counts the sound that they bring.</summary>
    private const string Sockets = """
        window.line = { sockets: [], frames: 0 }
        window.WebSocket = class extends WebSocket {
          constructor(url) {
            super(url)
            line.sockets.push(this)
            for (const name of ['message', 'close'])
              this.addEventListener(name, (event) => this.isDead && event.stopImmediatePropagation())
            this.addEventListener('message', ({ data }) => typeof data === 'string' || line.frames++)
          }
          send(text) { this.isDead || super.send(text) }
          close() { this.isDead || super.close() }
        }
        """;

    [Fact]
    public async Task A_speaker_is_told_that_they_are_heard_only_while_their_sound_reaches_people()
    {
        var room = await SummonAsync("turns");
        await using var chair = await VisitAsync("truth-chair", Tenant.Officer, phone: false);
        await using var member = await VisitAsync("truth-member", Tenant.Member);
        var status = chair.At("microphone-own");
        await EnterAsync(chair, room);
        await chair.TapAsync("microphone-open");
        await Expect(status).ToContainTextAsync("还没有别人入座");
        await EnterAsync(member, room);
        await Expect(status).ToContainTextAsync(Heard);
        await Expect(member.At("voice-speaker")).ToHaveAttributeAsync("data-sounding", "true");
        await Expect(chair.At("microphone-level")).Not.ToHaveAttributeAsync("data-level", "0.0");

        // A track that is not enabled gives zeros.
        await chair.Page.EvaluateAsync("probe.tracks[0].enabled = false");
        await Expect(status).ToContainTextAsync("没有收到你的声音");
        await Expect(chair.At("microphone-level")).ToHaveAttributeAsync("data-level", "0.0");
        await Expect(member.At("voice-speaker")).ToHaveAttributeAsync("data-sounding", "false");

        await chair.Page.EvaluateAsync(
            "probe.tracks[0].enabled = true; probe.tracks[0].dispatchEvent(new Event('mute'))"
        );
        await Expect(status).ToContainTextAsync("被系统静音");
        await chair.Page.EvaluateAsync("probe.tracks[0].dispatchEvent(new Event('unmute'))");
        await Expect(status).ToContainTextAsync(Heard);

        await using var other = await Live.RoomClient.EnterAsync(hub, Tenant.Spare, room);
        await SplitAsync(room);
        await Expect(chair.At("microphone-fault")).ToContainTextAsync("分组讨论开始了");
        await chair.TapAsync("microphone-open");
        await Expect(status).ToContainTextAsync("大家在各组里，听不到你");
    }

    /// <summary>The seconds that it takes are tested with a fake clock, in <c>watchdog.test.ts</c>.</summary>
    [Fact]
    public async Task A_socket_that_dies_silently_is_reported_and_replaced()
    {
        var room = await SummonAsync("turns");
        await using var speaker = await VisitAsync("dead-speaker", Tenant.Officer);
        await using var listener = await VisitAsync("dead-listener", Tenant.Member);
        await EnterWatchedAsync(room, speaker, listener);
        await speaker.TapAsync("microphone-open");
        await HearsAsync(listener);

        foreach (var person in new[] { listener, speaker })
        {
            await person.Page.EvaluateAsync(
                """
                () => {
                  new MutationObserver(() => (line.wasSaid ||= !!document.querySelector('[data-testid=voice-lost]')))
                    .observe(document.body, { childList: true, subtree: true })
                  for (const socket of line.sockets) socket.isDead = true
                }
                """
            );
            await UntilAsync(person, "line.wasSaid");
            await Expect(person.At("voice-lost")).ToHaveCountAsync(0);
            await HearsAsync(listener);
        }

        Assert.Equal(1, await speaker.Page.EvaluateAsync<int>("probe.tracks.length"));
    }

    [Fact]
    public async Task A_call_lasts_across_pages_and_over_an_enlarged_slide_until_one_leaves()
    {
        var room = await SummonAsync("free");
        await using var chair = await VisitAsync("call-chair", Tenant.Officer, phone: false);
        await using var member = await VisitAsync("call-member", Tenant.Member);
        await EnterAsync(chair, room);
        await EnterAsync(member, room);
        await chair.TapAsync("microphone-open");

        await chair.GoAsync($"/console/{room}");
        await member.TapAsync("room-back", "nav-study");

        await Expect(chair.At("microphone-own")).ToContainTextAsync(Heard);
        await HearsAsync(member);
        Assert.Equal(1, await chair.Page.EvaluateAsync<int>("probe.tracks.length"));
        await member.CheckAccessAsync("call-away");
        await member.ShootAsync("call-away");
        await chair.ShootAsync("call-console");

        await StageFixture.ShowAsync(hub, room, Tenant.Officer.Id);
        await member.TapAsync("call-return", "slide");
        await member.At("slide-enlarged").GetByTestId("microphone-open").ClickAsync();
        await Expect(member.At("slide-enlarged")).ToContainTextAsync(Heard);
        await member.ShootAsync("call-enlarged");
        await member.Page.Keyboard.PressAsync("Escape");
        await Expect(member.At("call")).ToContainTextAsync(Heard);
        Assert.Empty(await Look.EverywhereAsync(member, "call"));

        await member.LeaveSeatAsync();
        await UntilAsync(member, NoOpenTrack);
        await Expect(member.At("call")).ToHaveCountAsync(0);
        await Expect(chair.At("microphone-own")).ToContainTextAsync("还没有别人入座");

        // A seat in another meeting ends this call.
        await chair.GoAsync($"/room/{await SummonAsync("text")}");
        await UntilAsync(chair, NoOpenTrack);
        await Expect(chair.At("call")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Nobody_is_played_their_own_voice_and_one_tab_plays()
    {
        var room = await SummonAsync("free");
        await using var chair = await VisitAsync("own-chair", Tenant.Officer, phone: false);
        await using var phone = await VisitAsync("own-phone", Tenant.Officer);
        await EnterWatchedAsync(room, chair, phone);
        var hall = await chair.Context.NewPageAsync();
        await hall.GotoAsync($"/hall/{room}");
        await hall.GetByTestId("hall-voice").WaitForAsync();
        await hall.Locator("h1").ClickAsync();
        await hall.GetByTestId("sound-off").WaitForAsync();

        await chair.TapAsync("microphone-open");

        await Expect(hall.GetByTestId("hall-voice")).ToContainTextAsync(Tenant.Officer.Name);
        await PlaysNothingAsync(phone);
        Assert.Empty((await Recording.TakeAsync(hall)).Speech);
        await Expect(chair.At("sound-hint")).ToContainTextAsync("另一个标签页");
        await hall.CloseAsync();
        await chair.At("sound-off").WaitForAsync();
    }

    [Fact]
    public async Task A_phone_in_the_hall_plays_nobody_who_is_there_too_as_places_change_and_in_groups()
    {
        var room = await SummonAsync("free");
        await using var speaker = await VisitAsync("place-speaker", Tenant.NonRegistered);
        await using var listener = await VisitAsync("place-listener", Tenant.Member);
        await EnterWatchedAsync(room, speaker, listener);
        await speaker.TapAsync("microphone-open");
        await MarkAsync(Tenant.NonRegistered, onSite: true);
        await HearsAsync(listener);

        await MarkAsync(Tenant.Member, onSite: true);
        await listener.TapAsync("sound-on");
        await PlaysNothingAsync(listener);

        // The call follows into the group from any page.
        await listener.GoAsync("/me");
        await SplitAsync(room);
        await speaker.At("group").WaitForAsync();
        await speaker.TapAsync("microphone-open");
        await Expect(speaker.At("microphone-own")).ToContainTextAsync("本组的人能听到你");
        await PlaysNothingAsync(listener);
        await MarkAsync(Tenant.NonRegistered, onSite: false);
        await HearsAsync(listener);

        async Task MarkAsync(Person person, bool onSite) =>
            await hub.SubmitAsync(
                room,
                new Grains.Gatherings.MarkOnSite(await hub.ActorAsync(Tenant.Officer), person.Id, onSite)
            );
    }

    [Fact]
    public async Task The_microphone_and_the_loudspeaker_are_named_chosen_and_remembered()
    {
        const string microphone = "Fake Audio Input 2";
        var room = await SummonAsync("free");
        await using var speaker = await VisitAsync("devices-speaker", Tenant.Officer, phone: false);
        await using var listener = await VisitAsync("devices-listener", Tenant.Member);
        await speaker.Context.GrantPermissionsAsync(["microphone"]);
        await speaker.Context.AddInitScriptAsync(
            "window.AudioContext = class extends AudioContext { constructor(options) { super(options); if (options) window.played = this } }"
        );
        await EnterAsync(speaker, room);
        await EnterAsync(listener, room);
        await speaker.TapAsync("microphone-open", "microphone-change");

        await speaker.At("device-audioinput").SelectOptionAsync(microphone);
        var loudspeaker = (await speaker.At("device-audiooutput").SelectOptionAsync("Fake Audio Output 2"))[0];

        await speaker.CheckAccessAsync("devices");
        await speaker.ShootAsync("devices");
        await Expect(speaker.At("microphone-change")).ToContainTextAsync(microphone);
        await UntilAsync(speaker, $"played.sinkId === '{loudspeaker}' && probe.tracks[0].readyState === 'ended'");
        await HearsAsync(listener);
        await EnterAsync(speaker, room);
        await speaker.TapAsync("microphone-open");
        await Expect(speaker.At("microphone-change")).ToContainTextAsync(microphone);
        await UntilAsync(speaker, "played.sinkId !== ''");
    }

    [Fact]
    public async Task A_microphone_that_hangs_while_it_opens_is_released_when_it_is_closed()
    {
        await using var member = await VisitAsync("hanging", Tenant.Member);
        await member.Context.AddInitScriptAsync(
            "delete window.MediaStreamTrackProcessor; Worklet.prototype.addModule = () => new Promise(() => {})"
        );
        await EnterAsync(member, await SummonAsync("free"));
        await member.TapAsync("microphone-open");
        await UntilAsync(member, "probe.tracks.length");

        await member.TapAsync("microphone-close");

        await UntilAsync(member, NoOpenTrack);
    }

    [Fact]
    public async Task Without_Web_Audio_a_member_takes_part_in_writing()
    {
        await using var member = await VisitAsync("lockdown", Tenant.Member);
        await member.Context.AddInitScriptAsync("window.GestureEvent = class {}; delete window.AudioContext");

        await EnterAsync(member, await SummonAsync("free"));

        await Expect(member.At("sound-fault")).ToContainTextAsync("锁定模式");
        await member.SayAsync(SaidInHall);
        await member.MessageWith(SaidInHall).WaitForAsync();
    }

    /// <summary>Two seconds of sound arrive, after one in which the last of what was played before dies away.</summary>
    private static async Task PlaysNothingAsync(Visitor listener)
    {
        await Expect(listener.At("voice-speaker")).ToHaveAttributeAsync("data-sounding", "true");
        await listener.Page.EvaluateAsync("line.frames = 0");
        await UntilAsync(listener, "line.frames >= 50");
        await Recording.TakeAsync(listener.Page);
        await UntilAsync(listener, "line.frames >= 150 && probe.pieces.length >= 12");
        Assert.Empty((await Recording.TakeAsync(listener.Page)).Speech);
    }

    private static async Task EnterWatchedAsync(string room, params Visitor[] people)
    {
        foreach (var person in people)
        {
            await person.Context.AddInitScriptAsync(Sockets);
            await EnterAsync(person, room);
        }
    }

    private async Task SplitAsync(string room)
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        const string split = """{"by":"branch","question":"先补哪一条？","minutes":5}""";
        (await officer.PostAsync($"/api/gatherings/{room}/breakouts", split)).Expect(HttpStatusCode.OK);
    }
}
