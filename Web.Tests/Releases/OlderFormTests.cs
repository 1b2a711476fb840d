using System.Net;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>Calls as the first release took them, beside today's forms.</summary>
[Trait("Database", "Both")]
public sealed class OlderFormTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Mute_takes_true_and_false_as_well_as_a_reason()
    {
        var id = await hub.OpenAsync();
        await using var officer = await RoomClient.EnterAsync(hub, Tenant.Officer, id);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, id);

        foreach (
            var (form, outcome) in new (object?, string)[]
            {
                (true, "post.muted"),
                (false, "ok"),
                ("离题", "post.muted"),
                (null, "ok"),
            }
        )
        {
            Assert.Equal("ok", HubSocket.OutcomeOf(await officer.Hub.Ask("Mute", id, Tenant.Member.Id, form)));
            Assert.Equal(
                outcome,
                HubSocket.OutcomeOf(
                    await member.Hub.Ask("Post", id, new { clientId = Moves.Request(), text = $"在 {form}" })
                )
            );
        }

        Assert.Equal("request.invalid", HubSocket.OutcomeOf(await officer.Hub.Ask("Mute", id, Tenant.Member.Id, 1)));
    }

    [Fact]
    public async Task A_voice_message_may_be_WebM_and_lasts_as_long_as_its_form_says()
    {
        var (id, bytes) = (await hub.OpenAsync(), SampleRecordings.Read("opus.webm"));
        using var caller = await hub.CallAsync(Tenant.Member);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, id);

        var clip = (await caller.SendAsync(Clips.Upload(id, "voice", bytes, 2))).Expect(HttpStatusCode.Created).Json;

        Assert.Equal(
            "ok",
            HubSocket.OutcomeOf(
                await member.Hub.Ask(
                    "Post",
                    id,
                    new
                    {
                        clientId = "c-1",
                        text = "",
                        clip,
                    }
                )
            )
        );
        var served = await caller.GetAsync($"/api/media/{clip.GetProperty("media")}");
        Assert.Equal((2, "audio/webm"), (clip.GetProperty("seconds").GetInt32(), served.Header("Content-Type")));
        Assert.Equal(bytes, served.Bytes);
        Assert.Equal("media.clip-size", (await caller.SendAsync(Clips.Upload(id, "voice", bytes, 61))).Rule);
    }

    [Fact]
    public async Task Minutes_tell_decisions_top_posts_messages_and_speakers_and_nothing_that_was_hidden()
    {
        var id = await hub.OpenAsync();
        await using var officer = await RoomClient.EnterAsync(hub, Tenant.Officer, id);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, id);
        var kept = (await member.Hub.Ask("Post", id, new { clientId = "c-1", text = "通道要清" }))
            .GetProperty("seq")
            .GetInt64();
        var hidden = (await member.Hub.Ask("Post", id, new { clientId = "c-2", text = "离题的话" }))
            .GetProperty("seq")
            .GetInt64();
        await officer.Hub.Ask(
            "Post",
            id,
            new
            {
                clientId = "c-3",
                text = "同意",
                replyTo = kept,
            }
        );
        await officer.Hub.Ask("React", id, kept, "👍", true);
        await officer.Hub.Ask("React", id, hidden, "👍", true);
        await officer.Hub.Ask("Hide", id, hidden, "离题");
        await officer.Hub.Ask("Decide", id, "c-4", "今天清理");
        await officer.Hub.Ask("Close", id);

        using var caller = await hub.CallAsync(Tenant.Officer);
        var minutes = (await caller.PostAsync($"/api/gatherings/{id}/minutes", """{"version":1,"remarks":""}"""))
            .Expect(HttpStatusCode.OK)
            .Json;

        Assert.Equal(
            [
                """["今天清理"]""",
                $$"""[{"seq":{{kept}},"author":"党员member","text":"通道要清","weight":2}]""",
                "3",
                "2",
            ],
            "decisions topPosts messages speakers".Split(' ').Select(it => minutes.GetProperty(it).GetRawText())
        );
    }
}
