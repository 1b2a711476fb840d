using Microsoft.Playwright;
using Web.Tests.Gatherings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class VoiceStoryTests
{
    private const string Summary = "先补第二条，由当班组长讲。";
    private const string SaidInHall = "第二页请再讲一遍。";
    private const string SaidInGroup = "夜班人少，五分钟就够。";

    [Fact]
    public async Task A_lecture_runs_across_two_web_nodes_with_slides_a_question_groups_signed_minutes_and_a_replay()
    {
        var room = await SummonAsync("turns");
        await using var other = await WebNode.StartAsync(hub);
        await using var chair = await VisitAsync("stage-chair", Tenant.Officer, phone: false);
        await using var writer = await VisitAsync("stage-writer", Tenant.Member);
        await using var member = await VisitAsync("stage-member", Tenant.NonRegistered, origin: other.Origin);
        await chair.GoAsync($"/console/{room}");
        await EnterAsync(writer, room);
        await EnterAsync(member, room);

        await chair.TapAsync("recording-start", "recording-start-send");
        await Expect(member.At("voice")).ToContainTextAsync("正在录音");
        await chair.TapAsync("microphone-open");
        await HearsAsync(member);
        await TurnPagesAsync(chair, member);
        await chair.TapAsync("microphone-close");
        await member.SayAsync(SaidInHall);
        await writer.TapAsync("hand-raise");
        await chair.TapAsync("queue-next");
        await Expect(writer.At("voice")).ToContainTextAsync("你的发言会被录下来");
        await writer.TapAsync("microphone-open");
        await HearsAsync(member);
        await chair.TapAsync("queue-end");
        await DiscussAsync(chair, writer, member);

        await chair.At("console-stage").GetByTestId("summary-show").ClickAsync();
        await Expect(member.At("slide")).ToContainTextAsync(Summary);
        await Expect(member.MessageWith(SaidInGroup)).ToHaveCountAsync(0);
        await UntilAsync(writer, NoOpenTrack);
        await chair.TapAsync("console-close", "ask-confirm");
        await Expect(chair.At("minutes-groups")).ToContainTextAsync(Summary);
        await Expect(chair.At("minutes-text")).Not.ToContainTextAsync(SaidInGroup);
        await chair.TapAsync("minutes-sign", "ask-confirm");
        await chair.At("minutes-amend").WaitForAsync();
        await ReplayAsync(writer);
    }

    [Fact]
    public async Task A_voice_message_is_Opus_and_is_heard_where_the_browser_cannot_play_Ogg()
    {
        var room = await SummonAsync("text");
        await using var speaker = await VisitAsync("clip-speaker", Tenant.Officer);
        await using var listener = await VisitAsync("clip-listener", Tenant.Member);
        await listener.Context.AddInitScriptAsync("delete window.AudioDecoder");
        await listener.Context.RouteAsync("**/api/media/*", static route =>
            route.Request.ResourceType == "media"
                ? route.FulfillAsync(new() { Body = "unknown" })
                : route.ContinueAsync()
        );
        await speaker.GoAsync($"/room/{room}");
        await speaker.TapAsync("composer-record", "record-voice");
        await UntilAsync(speaker, "document.querySelector('[data-seconds]')?.dataset.seconds >= 6");
        await speaker.TapAsync("record-stop", "record-send");
        await listener.GoAsync($"/room/{room}");

        var player = listener.At("clip").Locator("audio");
        await ListenToAsync(player);
        await player.EvaluateAsync("it => { it.loop = true; it.play().catch(() => {}) }");

        await HearsAsync(listener);
        Assert.StartsWith("blob:", await player.GetAttributeAsync("src"), StringComparison.Ordinal);
        await UntilAsync(speaker, NoOpenTrack);
    }

    private static async Task ReplayAsync(Visitor asker)
    {
        await asker.TapAsync("replay-open");
        await asker.At("replay").WaitForAsync();
        // The probe would otherwise mix in the silence of the room.
        await asker.Page.ReloadAsync();
        await ListenToAsync(asker.At("replay").Locator("audio"));
        await Expect(asker.At("replay-speaker")).ToHaveTextAsync(Tenant.Officer.Name);
        await Expect(asker.At("slide").Or(asker.At("replay-message"))).ToHaveCountAsync(0);
        await asker.TapAsync("replay-play");
        await HearsAsync(asker);

        await asker.At("replay-seek").PressAsync("End");
        var question = asker.At("replay-turn").Filter(new() { HasText = Tenant.Member.Name });
        await question.First.ClickAsync();
        await Expect(asker.At("slide")).ToHaveAttributeAsync("data-page", "2");
        await Expect(asker.At("replay-message")).ToContainTextAsync(SaidInHall);
        Assert.Empty(await Look.EverywhereAsync(asker, "replay"));
        await asker.At("replay-speed").SelectOptionAsync("2");
        await asker.TapAsync("replay-play");
        await Expect(asker.At("replay").Locator("audio")).ToHaveJSPropertyAsync("playbackRate", 2);
        await Expect(asker.At("replay")).ToHaveAttributeAsync("data-state", "paused");

        await asker.TapAsync("replay-withdraw", "replay-withdraw-send");
        await Expect(question).ToHaveCountAsync(0);
    }

    /// <summary>Leads an audio element's sound past the probe.</summary>
    private static async Task ListenToAsync(ILocator audio) =>
        await audio.EvaluateAsync(
            """
            it => {
              const context = new AudioContext({ sampleRate: 48000 })
              context.createMediaElementSource(it).connect(context.createGain()).connect(context.destination)
            }
            """
        );

    private static async Task TurnPagesAsync(Visitor chair, Visitor member)
    {
        await chair.TapAsync("stage-decks");
        await chair
            .At("deck-file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "交接班.pdf",
                    MimeType = "application/pdf",
                    Buffer = StageFixture.Pdf(pages: 2),
                }
            );
        await chair.TapAsync("deck-show");
        await Expect(chair.At("slide")).ToHaveAttributeAsync("data-page", "1");
        await Expect(chair.At("deck")).ToHaveCountAsync(0);
        await chair.Page.Keyboard.PressAsync("PageDown");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
        Assert.Equal(
            1080,
            await member.At("slide").Locator("img").EvaluateAsync<int>("it => it.decode().then(() => it.naturalWidth)")
        );
        await member.TapAsync("slide-previous");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "1");
        await member.ShootAsync("slides");
        await chair.ShootAsync("slides");
        await member.TapAsync("slide-follow");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
    }

    private static async Task DiscussAsync(Visitor chair, Visitor writer, Visitor member)
    {
        await chair.TapAsync("groups-split");
        await chair.At("split-question").FillAsync("我们班组的交接班，最该补哪一条？");
        await Expect(chair.At("split-preview")).ToContainTextAsync("2 人，分成 1 个组");
        await chair.TapAsync("split-start");
        await member.At("summary").WaitForAsync();
        await member.SayAsync(SaidInGroup);
        await writer.TapAsync("summary-write", "microphone-open");
        await HearsAsync(member);
        await writer.At("summary-text").FillAsync(Summary);
        await Expect(member.At("summary")).ToContainTextAsync(Summary);
        await Expect(member.At("summary-write")).ToHaveCountAsync(0);
        await member.ShootAsync("group");
        await writer.TapAsync("summary-hand-in");

        await chair.TapAsync("group-card");
        await Expect(member.At("group-visitor")).ToContainTextAsync(Tenant.Officer.Name);
        await member.SayAsync("书记好。");
        await chair.MessageWith("书记好。").WaitForAsync();
        await Expect(chair.MessageWith(SaidInGroup)).ToHaveCountAsync(0);
        await chair.TapAsync("group-back");
        await Expect(chair.At("group-card")).ToContainTextAsync("小结已交");
        await chair.ShootAsync("group");
        await chair.TapAsync("groups-end", "groups-end-send");
    }
}
