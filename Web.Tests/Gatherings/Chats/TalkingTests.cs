using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Storage;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Recalling, mentions, unread counts and search, in a branch with 党小组 and namesakes.</summary>
[Trait("Database", "Both")]
public sealed partial class TalkingTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private BranchChat _chat = null!;

    private GroupedBranch Branch => _chat.Branch;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync() => _chat = await BranchChat.AddAsync(hub);

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData(0, "recalled")]
    [InlineData(121, "deleted")]
    public async Task A_message_that_is_taken_back_leaves_a_marker_and_neither_text_quote_nor_file(
        int seconds,
        string how
    )
    {
        await using var staying = await RoomClient.EnterAsync(hub, Branch.Leader, _chat.Id);
        await using var away = await RoomClient.EnterAsync(hub, Branch.Second, _chat.Id);
        await away.Hub.Ask("Leave", _chat.Id);
        var picture = await _chat.UploadAsync(Branch.First);
        var seq = await _chat.SayAsync(
            Branch.First,
            $"@{Branch.Colleague.Name} SECRET \"一\"\\%😀\n",
            picture: picture
        );
        var reply = await _chat.SayAsync(Branch.Leader, "收到", seq);
        await _chat.DoAsync(Branch.First, actor => new Edit(actor, seq, "edit", $"SECRET{new string('长', 200)}"));
        await _chat.SayAsync(Branch.Leader, "又收到", seq);
        Assert.Contains("mention", (await hub.ReadAsync(Branch.Colleague, "/api/me/notices")).Each("notices", "kind"));
        hub.Clock.Advance(TimeSpan.FromSeconds(seconds));
        await _chat.ReloadAsync();

        var head = await _chat.DoAsync(Branch.First, actor => new TakeBack(actor, seq));
        await _chat.DoAsync(Branch.First, actor => new TakeBack(actor, seq));

        await staying.FollowToAsync(head);
        await using var fresh = await RoomClient.ConnectAsync(hub, Branch.Secretary, _chat.Id);
        foreach (var device in new[] { away, fresh })
        {
            var joined = (await device.JoinAsync()).GetRawText();
            Assert.DoesNotContain("SECRET", joined, StringComparison.Ordinal);
            Assert.Contains($"\"back\":\"{how}\"", joined, StringComparison.Ordinal);
        }

        var stored = await Database.Query<string>($"select body from message where gathering = {_chat.Id}");
        Assert.Equal(head, stored.Count);
        Assert.DoesNotContain("SECRET", string.Concat(stored), StringComparison.Ordinal);
        Assert.Equal("hidden", (await _chat.EntryAsync(head)).GetProperty("k").GetString());
        Assert.Equal("收到", (await _chat.EntryAsync(reply)).GetProperty("text").GetString());
        Assert.Equal(0, await Database.First<int>($"select count(*) from media where gathering = {_chat.Id}"));
        (await hub.GetAsync(Branch.Secretary, $"/api/media/{picture.Media}")).Expect(HttpStatusCode.NotFound);
        Assert.DoesNotContain(
            "mention",
            (await hub.ReadAsync(Branch.Colleague, "/api/me/notices")).Each("notices", "kind")
        );
        Assert.Equal((2, ""), await _chat.UnreadAsync(Branch.Colleague));
    }

    [Fact]
    public async Task Only_its_author_takes_a_message_back_and_not_once_an_officer_has_hidden_it()
    {
        var seq = await _chat.SayAsync(Branch.First, "离题的话");
        Assert.Equal(
            TakeBackRefusals.Other,
            (await _chat.TryAsync(Branch.Second, actor => new TakeBack(actor, seq))).Refusal
        );
        Assert.Equal(
            TakeBackRefusals.Other,
            (await _chat.TryAsync(Branch.Secretary, actor => new TakeBack(actor, seq))).Refusal
        );

        await _chat.DoAsync(Branch.Secretary, actor => new Hide(actor, seq, "离题"));

        Assert.Equal(
            TakeBackRefusals.Judged,
            (await _chat.TryAsync(Branch.First, actor => new TakeBack(actor, seq))).Refusal
        );
    }

    [Fact]
    public async Task A_late_retry_does_not_bring_a_recalled_message_back()
    {
        var seq = await _chat.DoAsync(Branch.First, actor => new Post(actor, "once", "发错了", null, null));
        await _chat.DoAsync(Branch.First, actor => new TakeBack(actor, seq));
        await _chat.ReloadAsync();

        Assert.Equal(seq, await _chat.DoAsync(Branch.First, actor => new Post(actor, "once", "发错了", null, null)));
        Assert.Equal((0, ""), await _chat.UnreadAsync(Branch.Second));
    }

    [Fact]
    public async Task A_meeting_allows_recalling_for_two_minutes_and_never_after_its_end()
    {
        var (room, chair) = (await hub.OpenAsync(), await hub.ActorAsync(Tenant.Officer));
        var screens = hub.Services.GetRequiredService<HallScreens>();
        await using var seat = await RoomClient.EnterAsync(hub, Tenant.Officer, room);
        var (pinned, old) = (await SayAsync("上大屏"), await SayAsync("说过了"));
        Assert.Null(await screens.Pin(chair, room, pinned));

        Assert.Equal("ok", await TakeBackAsync(pinned));
        Assert.Null(await screens.Pinned(room, null));
        hub.Clock.Elapse(TimeSpan.FromSeconds(121));
        Assert.Equal(TakeBackRefusals.Late.Rule, await TakeBackAsync(old));
        var last = await SayAsync("最后一句");
        await hub.SubmitAsync(room, new Close(chair));
        Assert.Equal(GatheringRefusals.NotOpen.Rule, await TakeBackAsync(last));

        async Task<long> SayAsync(string text) =>
            (await seat.PostAsync(Moves.Request(), text)).GetProperty("seq").GetInt64();

        async Task<string> TakeBackAsync(long seq) => HubSocket.OutcomeOf(await seat.Hub.Ask("TakeBack", room, seq));
    }
}
