using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class ChatTests
{
    private const int Megabyte = 1024 * 1024;

    [Fact]
    public async Task Voice_messages_last_60_seconds_and_videos_5_minutes_by_their_content_and_play_on_every_phone()
    {
        using var member = await _hub.CallAsync(Tenant.Member);
        Assert.Equal(60, (await SendAsync("voice", SampleRecordings.Mp3(60))).Json.GetProperty("seconds").GetInt32());
        Assert.Equal(
            300,
            (await SendAsync("video", SampleRecordings.Read("video-300s.mp4"))).Json.GetProperty("seconds").GetInt32()
        );
        Assert.Equal("media.clip-size", (await SendAsync("voice", SampleRecordings.Mp3(61))).Rule);
        Assert.Equal("media.clip-size", (await SendAsync("video", SampleRecordings.Read("video-301s.mp4"))).Rule);
        Assert.Equal("media.recording-type", (await SendAsync("video", SampleRecordings.Read("opus.webm"))).Rule);
        Assert.Equal("media.recording-type", (await SendAsync("video", SampleRecordings.Read("h264-opus.mp4"))).Rule);

        Task<Reply> SendAsync(string kind, byte[] bytes) =>
            member.SendAsync(Clips.Upload(Branch, kind, bytes, seconds: 1));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Files_have_at_most_50_MB_videos_200_MB_and_a_group_5_GB()
    {
        using var member = await _hub.CallAsync(Tenant.OffRoster);
        var chat = RoomId.OfChat(Tenant.Elsewhere);
        (await member.SendAsync(Upload(chat, "old.zip", [1]))).Expect(HttpStatusCode.Created);
        await _hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update media set bytes = {(5L * 1024 * Megabyte) - 10} where gathering = {chat}");

        // An upload of exactly the limit passes that check, and only then finds the chat full: the test stores nothing large.
        Assert.Equal("chat.full", (await member.SendAsync(Upload(chat, "a.zip", new byte[50 * Megabyte]))).Rule);
        Assert.Equal(
            "media.file-size",
            (await member.SendAsync(Upload(chat, "a.zip", new byte[(50 * Megabyte) + 1]))).Rule
        );
        Assert.Equal(
            "chat.full",
            (await member.SendAsync(Clips.Upload(chat, "video", SampleRecordings.Video(200 * Megabyte), 2))).Rule
        );
        Assert.Equal(
            "media.clip-size",
            (await member.SendAsync(Clips.Upload(chat, "video", SampleRecordings.Video((200 * Megabyte) + 1), 2))).Rule
        );

        var atOnce = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => member.SendAsync(Upload(chat, "last.txt", new byte[10])))
        );
        Assert.Equal(
            [HttpStatusCode.Created, HttpStatusCode.Conflict, HttpStatusCode.Conflict],
            atOnce.Select(static it => it.Status).Order()
        );
    }

    [Fact]
    public async Task A_committee_has_no_chat_to_upload_to()
    {
        using var member = await _hub.CallAsync(Tenant.Member);
        (await member.SendAsync(Upload(RoomId.OfChat(Tenant.Root), "a.txt", [1]))).Expect(HttpStatusCode.NotFound);
    }
}
