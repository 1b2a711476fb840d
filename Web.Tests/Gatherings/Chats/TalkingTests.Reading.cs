using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class TalkingTests
{
    [Fact]
    public async Task Following_a_chat_writes_nothing_and_is_told_to_the_readers_devices_alone()
    {
        await using var device = await RoomClient.ConnectAsync(hub, Branch.First);
        await using var author = await RoomClient.ConnectAsync(hub, Branch.Second);
        await using var outsider = await RoomClient.ConnectAsync(hub, Tenant.Member);
        var seq = await _chat.SayAsync(Branch.Second, "第一句");
        var posted = await device.EventAsync("posted");
        Assert.Equal([$"{seq}"], posted.Each("posts", "seq"));
        Assert.Equal((1, ""), await _chat.UnreadAsync(Branch.First));
        Assert.Equal((0, ""), await _chat.UnreadAsync(Branch.Second));
        var before = await RowsAsync();

        await hub.DoAsync(
            Branch.First,
            "/api/me/own/read",
            new
            {
                place = _chat.Id,
                seq,
                following = true,
            }
        );

        Assert.Equal($"{_chat.Id}/{seq}", (await device.EventAsync("notice")).GetProperty("id").GetString());
        Assert.Equal((0, ""), await _chat.UnreadAsync(Branch.First));
        Assert.Equal(before, await RowsAsync());
        await hub.DoAsync(Branch.First, "/api/me/own/read", new { place = _chat.Id, seq });
        Assert.Equal(before + 1, await RowsAsync());
        await hub.DoAsync(Branch.Second, "/api/me/own/muted", new { place = _chat.Id, muted = true });
        Assert.Equal("muted", (await author.EventAsync("notice")).GetProperty("id").GetString());
        await hub.OpenAsync();
        Assert.DoesNotContain("posted", await outsider.BeforeAsync("news"));

        Task<int> RowsAsync() =>
            Database.First<int>(
                $"select (select count(*) from orleans_state) + count(*) from inbox where place = {_chat.Id}"
            );
    }

    [Fact]
    public async Task A_chat_is_searched_by_word_author_and_day_and_lists_its_pictures()
    {
        await _chat.SayAsync(Branch.First, "昨天的茶");
        var calendar = HubCalendar.Usual;
        var day = calendar.DateOf(hub.Clock.Now()).AddDays(1);
        hub.Clock.Advance(calendar.At(day, TimeOnly.MinValue) - hub.Clock.Now());
        await _chat.SayAsync(Branch.First, "今天的茶");
        await _chat.SayAsync(Branch.Second, "合影", picture: await _chat.UploadAsync(Branch.Second));
        var hidden = await _chat.SayAsync(Branch.Second, "茶叶广告", picture: await _chat.UploadAsync(Branch.Second));
        await _chat.DoAsync(Branch.Secretary, actor => new Hide(actor, hidden, "广告"));
        var chat = _chat.Id;

        Assert.Equal(["今天的茶", "昨天的茶"], await FindAsync(new { chat, words = "茶" }));
        Assert.Equal(["合影"], await FindAsync(new { chat, author = Branch.Second.Id }));
        Assert.Equal(
            ["今天的茶"],
            await FindAsync(
                new
                {
                    chat,
                    author = Branch.First.Id,
                    day,
                }
            )
        );
        Assert.Equal(["昨天的茶"], await FindAsync(new { chat, day = day.AddDays(-1) }));
        Assert.Equal(["合影"], await FindAsync(new { chat, pictures = true }));
        Assert.Empty(await FindAsync(new { chat, words = "%" }));

        async Task<string[]> FindAsync(object request) =>
            (await hub.DoAsync(Branch.Leader, "/api/search/chat", request)).Json.Each("items", "text");
    }

    [Fact]
    public async Task A_newcomer_neither_finds_nor_counts_what_was_said_before_and_pages_through_the_rest()
    {
        var old = await _chat.SayAsync(Branch.First, "EARLIER");
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        var newcomer = await hub.AddMemberAsync(Branch.First.Node);
        for (var nth = 1; nth <= 31; nth++)
        {
            await _chat.SayAsync(Branch.Second, $"{nth}", old);
        }

        var first = await hub.DoAsync(newcomer, "/api/search/chat", new { chat = _chat.Id });
        var rest = await hub.DoAsync(
            newcomer,
            "/api/search/chat",
            new { chat = _chat.Id, before = first.Json.GetProperty("next") }
        );

        Assert.DoesNotContain("EARLIER", first.Text, StringComparison.Ordinal);
        Assert.Equal(["1"], rest.Json.Each("items", "text"));
        Assert.Equal((31, ""), await _chat.UnreadAsync(newcomer));
        var authors = await hub.ReadAsync(newcomer, $"/api/chats/{_chat.Id}/authors");
        Assert.Equal(Branch.Second.Id, Assert.Single(authors.EnumerateArray()).GetProperty("member").GetString());
    }
}
