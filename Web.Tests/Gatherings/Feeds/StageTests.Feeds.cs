using System.Net;
using System.Text;
using System.Text.Json;
using Demo.Seed;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Fact]
    public void A_frame_has_its_documented_form() =>
        Assert.Equal(
            "03" + "0102" + "03040506" + "0780" + "0438" + "0000019000000001" + "00000004" + "00000165",
            Convert.ToHexString(
                new FrameHeader(
                    FrameTraits.Key | FrameTraits.FullRange,
                    258,
                    0x03040506,
                    1920,
                    1080,
                    0x19000000001,
                    0
                ).WithPayload([0, 0, 1, 0x65])
            )
        );

    [Fact]
    public async Task A_screen_reaches_another_node_and_a_latecomer_gets_it_at_rest_also_by_polls()
    {
        var id = await Open("lesson", Member, Other);
        await using var far = await WebNode.StartAsync(hub);
        var feed = await Share(Chair, id);
        using var viewer = await WatchPictures(Member, id, far.Origin);
        await viewer.UntilListOfAsync(1);

        await SendAccepted(Chair, id, feed, Frame(1, isKey: true));
        await SendAccepted(Chair, id, feed, Frame(2));

        Assert.True(await viewer.NextFrameAsync() is { IsKey: true, Number: 1, At: > 0 });
        Assert.True(await viewer.NextFrameAsync() is { IsKey: false, Number: 2 });
        using var late = new HubCaller(far.Origin) { Token = (await hub.CallAsync(Other)).Token };
        var first = FramesIn((await late.GetAsync($"/api/gatherings/{id}/pictures")).Bytes);
        Assert.Equal([0u, 1, 2], first.Select(static it => it.Header.Number));
        var list = JsonElement.Parse(first[0].Payload);
        var tag = list.GetProperty("tag").GetString();
        Assert.Equal(
            $$"""{"tag":"{{tag}}","feeds":[{"number":{{feed}},"kind":"screen","name":"{{Chair.Name}}"}],"camerasPaused":false}""",
            Encoding.UTF8.GetString(first[0].Payload)
        );
        var more = await late.GetAsync($"/api/gatherings/{id}/pictures?after={feed}.1&list={tag}");
        Assert.Equal([2u], FramesIn(more.Bytes).Select(static it => it.Header.Number));
        (await late.GetAsync($"/api/gatherings/{id}/pictures?after=x")).Expect(HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Somebody_outside_the_room_in_a_group_or_whose_seat_has_gone_gets_no_frame()
    {
        var (id, chair) = (await Open("lesson", Member), await hub.ActorAsync(Chair));
        await using var far = await WebNode.StartAsync(hub);
        using (var stranger = await WatchPictures(Tenant.OffRoster, id))
        using (var absent = await WatchPictures(Other, id))
        using (
            var foreign = await PictureSocket.OpenAsync(
                hub.Origin,
                id,
                (await hub.CallAsync(Member)).Token,
                "http://other.test"
            )
        )
        {
            Assert.Equal((404, 409, 403), (stranger.Status, absent.Status, foreign.Status));
        }

        using var seat = await HubSocket.OpenAsync(hub.Origin, (await hub.CallAsync(Other)).Token, hub.Origin);
        await seat.InvokeAsync("Join", $"\"{id}\"", "null", "null");
        var feed = await Share(Chair, id);
        using var near = await WatchPictures(Other, id);
        using var elsewhere = await WatchPictures(Other, id, far.Origin);
        using var staying = await WatchPictures(Member, id);
        await Task.WhenAll(near.UntilListOfAsync(1), elsewhere.UntilListOfAsync(1), staying.UntilListOfAsync(1));

        await seat.InvokeAsync("Leave", $"\"{id}\"");
        // On another node than the seat, the right lasts for up to three seconds more.
        hub.Clock.Elapse(TimeSpan.FromSeconds(3));
        await SendAccepted(Chair, id, feed, Frame(1, isKey: true));

        Assert.NotNull(await staying.NextFrameAsync());
        Assert.Null(await near.NextFrameAsync());
        Assert.Null(await elsewhere.NextFrameAsync());

        await seat.InvokeAsync("Join", $"\"{id}\"", "null", "null");
        var groups = await Hall(id)
            .SplitIntoGroups(chair, new SplitRequest(SplitBy.Branch, null, "先补哪一条？", 10), preview: false);
        Assert.Null(groups.Refusal);
        Assert.Equal("feed.closed", (await SendFrame(Chair, id, feed, Frame(2))).Rule);
        Assert.Equal(0, await staying.UntilListOfAsync(0));
        await Do(Chair, $"{id}/feeds", new { kind = "screen", clientId = "t-2" }, GroupRefusals.Out.Rule);
    }

    [Fact]
    public async Task The_hub_decides_who_is_seen_and_only_a_new_tap_brings_them_back()
    {
        var id = await Open("lesson", Member, Other);
        await Do(Member, $"{id}/feeds", new { kind = "screen", clientId = "t-1" }, "stage.presenter");
        await Do(Chair, $"{id}/lecturer", new { member = Member.Id });
        var (screen, camera) = (await Share(Member, id), await Share(Other, id, "camera"));
        Assert.Equal("feed.closed", (await SendFrame(Other, id, screen, Frame(1, isKey: true))).Rule);
        Assert.True(await ProceedingsOf(id) is { Screen.By: var actorId, Cameras: true } && actorId == Member.Id);

        await Do(Chair, $"{id}/lecturer", new { });
        await Do(Chair, $"{id}/voice", new { mode = "turns" });

        Assert.Equal("feed.closed", (await SendFrame(Member, id, screen, Frame(1, isKey: true))).Rule);
        Assert.Equal("feed.closed", (await SendFrame(Other, id, camera, Frame(1, isKey: true))).Rule);
        Assert.True(await ProceedingsOf(id) is { Screen: null, Cameras: null });
        await Do(Chair, $"{id}/voice", new { mode = "free" });
        await Do(
            Other,
            $"{id}/feeds",
            new
            {
                kind = "camera",
                clientId = "t-1",
                resume = true,
            },
            "feed.closed"
        );
    }

    [Fact]
    public async Task Four_cameras_are_open_at_most_and_the_chair_always_gets_one()
    {
        var chair = await hub.ActorAsync(Chair);
        var guests = Enumerable
            .Range(0, 5)
            .Select(static nth => Guests.CreateGuest($"token-{nth}", $"来宾{nth}")!)
            .ToArray();
        var open = TestGatherings.NewId();
        await Do(
            Chair,
            "/api/gatherings",
            new
            {
                id = open,
                node = Tenant.Branch,
                type = "flash",
                topic = "开放日",
                voice = "free",
                guests = true,
            }
        );
        await hub.SubmitAsync(open, [new Enter(chair, Device), .. guests.Select(static it => new AdmitGuest(it))]);

        var answers = await Hall(open)
            .Submit("test", [.. guests.Append(chair).Select(static it => new OpenFeed(it, FeedKind.Camera, "t-1"))]);

        Assert.Equal([null, null, null, null, "feed.cameras", null], answers.Select(static it => it.Refusal?.Rule));
        var displaced = await hub
            .GrainFactory.GetGrain<IFeedGrain>(open)
            .SendFrame(guests[0].Member, (int)answers[0].Seq, []);
        Assert.Equal(FeedRefusals.Closed, displaced.Refusal);
    }

    [Theory]
    [InlineData("feed.frame-size")]
    [InlineData("feed.frame")]
    [InlineData("feed.too-fast")]
    public async Task Bad_frames_close_only_their_own_feed(string rule)
    {
        var id = await Open("lesson", Member, Other);
        var (screen, camera) = (await Share(Chair, id), await Share(Member, id, "camera"));
        using var viewer = await WatchPictures(Other, id);
        await viewer.UntilListOfAsync(2);

        if (rule == "feed.too-fast")
        {
            var feeds = hub.GrainFactory.GetGrain<IFeedGrain>(id);
            var flood = Enumerable.Range(0, 1_000).Select(_ => feeds.SendFrame(Member.Id, camera, [])).ToArray();
            Assert.Contains(rule, (await Task.WhenAll(flood)).Select(static it => it.Refusal?.Rule));
        }
        else
        {
            var frame =
                rule == "feed.frame"
                    ? Frame(1, isKey: true)[..^1]
                    : Frame(1, isKey: true, 2 * FeedLimits.MaxFrameBytes);
            Assert.Equal(rule, (await SendFrame(Member, id, camera, frame)).Rule);
        }

        Assert.Equal(0, await viewer.UntilListOfAsync(1));
        await SendAccepted(Chair, id, screen, Frame(1, isKey: true));
        Assert.Equal(screen, (await viewer.NextFrameAsync())?.Feed);
        await viewer.SendAsync("99");
        Assert.Null(await viewer.NextFrameAsync());
    }

    [Fact]
    public async Task A_screen_outlives_a_restart_of_its_room_unless_its_page_stays_away()
    {
        var id = await Open("lesson", Member);
        var feed = await Share(Chair, id);
        await Hall(id).Cast<Orleans.Core.Internal.IGrainManagementExtension>().DeactivateOnIdle();
        await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(Chair), Device));
        Assert.Equal("feed.closed", (await SendFrame(Chair, id, feed, Frame(1, isKey: true))).Rule);

        Assert.Equal(feed, await Share(Chair, id, resume: true));
        Assert.True((await SendAccepted(Chair, id, feed, Frame(7))).GetProperty("key").GetBoolean());

        hub.Clock.Elapse(FeedLimits.MaxSilence);
        await Hall(id).Tick();
        Assert.Null((await ProceedingsOf(id)).Screen);
    }

    [Fact]
    public async Task The_replay_keeps_a_recorded_screen_with_its_sound_and_never_a_camera()
    {
        var (id, chair) = (await Open("lesson", Member), await hub.ActorAsync(Chair));
        var (screen, camera) = (await Share(Chair, id, sound: true), await Share(Member, id, "camera"));
        await SendAccepted(Chair, id, screen, Frame(1, isKey: true));
        await Do(Chair, $"{id}/recording", new { on = true });
        var status = await SendAccepted(Chair, id, screen, Frame(2));
        Assert.True(status.GetProperty("key").GetBoolean());
        await SendAccepted(Chair, id, screen, Frame(3, isKey: true));
        await SendAccepted(Chair, id, screen, Frame(4));
        await SendAccepted(Member, id, camera, Frame(1, isKey: true));
        byte[] sound =
        [
            .. DemoVoice
                .Packets("group", status.GetProperty("microphone").GetInt32())
                .Take(20)
                .SelectMany(static it => it),
        ];
        (await Send(Chair, HttpMethod.Post, $"{id}/feeds/sound", new ByteArrayContent(sound))).Expect(
            HttpStatusCode.NoContent
        );
        await hub.SubmitAsync(id, new Close(chair));

        var kept = FramesIn(
            (await Get(Other, $"{id}/replay/screen?at={hub.Clock.GetUtcNow().ToUnixTimeMilliseconds()}")).Bytes
        );
        Assert.Equal([(screen, 3u), (screen, 4u)], kept.Select(static it => (it.Header.Feed, it.Header.Number)));
        Assert.All((await Read(Other, $"{id}/replay", "turns")).EnumerateArray(), static turn =>
            Assert.Equal("screen", turn.GetProperty("shows").GetString())
        );
        var recordings = hub.Services.GetRequiredService<Recordings>();
        Assert.Contains(await recordings.GetAll(id), static take => take is { Source: TakeSource.Screen, Length: 20 });
        Assert.Equal([Chair.Id], (await recordings.Speakers(id)).Keys);

        var screens = hub.Services.GetRequiredService<ScreenRecordings>();
        await Do(Chair, $"{id}/replay/cuts", new { from = kept[0].Header.At, to = kept[1].Header.At + 1 });
        Assert.Empty(await screens.GetAll(id));
    }

    [Fact]
    public async Task A_recording_that_somebody_else_starts_ends_the_screen_and_a_presenter_can_withdraw_theirs()
    {
        var id = await Open("lesson", Member);
        await Do(Chair, $"{id}/lecturer", new { member = Member.Id });
        var before = await Share(Member, id);
        await Do(Chair, $"{id}/recording", new { on = true });
        Assert.Equal("feed.closed", (await SendFrame(Member, id, before, Frame(1, isKey: true))).Rule);
        await SendAccepted(Member, id, await Share(Member, id, tap: "t-2"), Frame(1, isKey: true));
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(Chair)));
        var screens = hub.Services.GetRequiredService<ScreenRecordings>();
        Assert.Single(await screens.GetAll(id));

        (await Send(Member, HttpMethod.Delete, $"{id}/replay/own")).Expect(HttpStatusCode.NoContent);

        Assert.Empty(await screens.GetAll(id));
    }

    private static byte[] Frame(uint number, bool isKey = false, int bytes = 100) =>
        new FrameHeader(isKey ? FrameTraits.Key : FrameTraits.None, 0, number, 1280, 720, 0, 0).WithPayload([
            0,
            0,
            1,
            .. new byte[bytes],
        ]);

    private static List<(FrameHeader Header, byte[] Payload)> FramesIn(byte[] bytes)
    {
        var frames = new List<(FrameHeader Header, byte[] Payload)>();
        for (var at = 0; at < bytes.Length; at += FrameHeader.Bytes + frames[^1].Header.Length)
        {
            var header = FrameHeader.From(bytes.AsSpan(at));
            frames.Add((header, bytes.AsSpan(at + FrameHeader.Bytes, header.Length).ToArray()));
        }

        return frames;
    }

    private async Task<int> Share(
        Person person,
        string id,
        string kind = "screen",
        bool resume = false,
        bool sound = false,
        string tap = "t-1"
    )
    {
        var body = JsonSerializer.Serialize(
            new
            {
                kind,
                clientId = tap,
                resume,
                sound,
            }
        );
        var reply = await Send(person, HttpMethod.Post, $"{id}/feeds", HubCaller.Json(body));
        return reply.Expect(HttpStatusCode.OK).Json.GetProperty("feed").GetInt32();
    }

    private Task<Reply> SendFrame(Person person, string id, int feed, byte[] frame) =>
        Send(person, HttpMethod.Post, $"{id}/feeds/{feed}/frames", new ByteArrayContent(frame));

    private async Task<JsonElement> SendAccepted(Person person, string id, int feed, byte[] frame) =>
        (await SendFrame(person, id, feed, frame)).Expect(HttpStatusCode.OK).Json;

    private async Task<PictureSocket> WatchPictures(Person person, string id, string? origin = null)
    {
        using var caller = await hub.CallAsync(person);
        return await PictureSocket.OpenAsync(origin ?? hub.Origin, id, caller.Token);
    }
}
