using Grains.Gatherings;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class TalkingTests
{
    [Fact]
    public async Task An_officer_notifies_everybody_five_times_a_day_and_each_message_says_what_came_of_it()
    {
        Assert.Equal("officersOnly", await CallAsync(Branch.First));
        Assert.Equal("officersOnly", await CallAsync(Branch.Leader));
        Assert.Equal((2, ""), await _chat.UnreadAsync(Branch.Second));
        for (var call = 0; call < 5; call++)
        {
            Assert.Equal("notified", await CallAsync(Branch.Secretary));
        }

        await _chat.DoAsync(Branch.Secretary, actor => new TakeBack(actor, 3));
        await _chat.ReloadAsync();

        Assert.Equal("overLimit", await CallAsync(Branch.Secretary));
        Assert.Equal((7, "4,5,6,7"), await _chat.UnreadAsync(Branch.Second));
        // Lines of this urgency wait for the end of a member's quiet hours.
        Assert.Equal(
            ["Soon"],
            await Database.Query<string>($"select distinct urgency from inbox where place = {_chat.Id}")
        );
        hub.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal("notified", await CallAsync(Branch.Secretary));

        async Task<string?> CallAsync(Person by) =>
            (await _chat.EntryAsync(await _chat.SayAsync(by, "请＠所有人周六到场"))).GetProperty("all").GetString();
    }

    [Fact]
    public async Task In_a_meeting_everybody_is_notified_but_no_phone_rings_at_a_seat()
    {
        var room = await hub.OpenAsync();
        await using var chair = await RoomClient.EnterAsync(hub, Tenant.Officer, room);
        await using var seated = await RoomClient.EnterAsync(hub, Tenant.NonRegistered, room);

        var line = $"{room}/{(await chair.PostAsync("all", "@所有人 开始了")).GetProperty("seq")}";

        var rings = (
            await Database.Query<(string, bool)>(
                $"select member, case when next_at is null then 0 else 1 end from inbox where event = {line}"
            )
        ).ToDictionary();
        Assert.Equal((true, false), (rings[Tenant.Member.Id], rings[Tenant.NonRegistered.Id]));
        Assert.DoesNotContain(Tenant.Officer.Id, rings.Keys);
        var offered = await hub.ReadAsync(Tenant.Officer, $"/api/gatherings/{room}/mentionable");
        Assert.Equal(Tenant.NonRegistered.Id, offered.Each("people", "member")[0]);
    }

    [Fact]
    public async Task The_picker_tells_namesakes_apart_and_only_the_chosen_one_is_called()
    {
        await _chat.SayAsync(Branch.Second, "我来");

        var first = (await hub.ReadAsync(Branch.Secretary, $"/api/chats/{_chat.Id}/mentionable")).GetProperty("people")[
            0
        ];
        await _chat.DoAsync(Branch.Secretary, actor => new Post(actor, "c", "@张伟（第二党小组） 好", null, null)
        {
            Meant = [Branch.Second.Id],
        });

        Assert.Equal("""[["zhang","wei"]]""", first.GetProperty("pinyin").GetRawText());
        Assert.Equal($"{Branch.Name} · 第二党小组", first.GetProperty("namesake").GetProperty("unit").GetString());
        Assert.False(first.GetProperty("namesake").TryGetProperty("phoneEnd", out _));
        Assert.Equal((1, "2"), await _chat.UnreadAsync(Branch.Second));
        Assert.Equal((2, ""), await _chat.UnreadAsync(Branch.First));
    }

    [Fact]
    public async Task Neither_a_mail_address_in_a_reply_nor_a_mention_that_was_edited_out_is_a_mention()
    {
        var (reader, writer) = (Branch.Leader, Branch.Colleague);
        var requested = await _chat.SayAsync(reader, "材料发到哪里？");
        await _chat.SayAsync(writer, "发到 dang@example.cn", requested);
        await _chat.SayAsync(writer, $"或者 mail@{reader.Name}.cn");
        var edited = await _chat.SayAsync(writer, $"@{reader.Name} 请看");
        var kept = await _chat.SayAsync(writer, $"OK@{reader.Name} 再看");
        Assert.Equal((4, $"{edited},{kept}"), await _chat.UnreadAsync(reader));

        await _chat.DoAsync(writer, actor => new Edit(actor, edited, Moves.Request(), "请大家看"));

        Assert.Equal((4, $"{kept}"), await _chat.UnreadAsync(reader));
    }

    [Fact]
    public async Task The_members_of_a_restored_branch_have_their_chat_as_before_the_merge()
    {
        var (from, into) = (await hub.AddSecretaryAsync(), await hub.AddSecretaryAsync());
        var member = await hub.AddMemberAsync(from.Node);
        var chat = _chat with { Branch = Branch with { Id = from.Node } };
        await chat.SayAsync(from, "合并以前");

        hub.Clock.Advance(TimeSpan.FromSeconds(5));
        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"/api/org/nodes/{from.Node}/merge",
            new { requestId = Moves.Request(), into = into.Node }
        );
        hub.Clock.Advance(TimeSpan.FromSeconds(5));
        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"/api/org/nodes/{from.Node}/restore",
            new { requestId = Moves.Request(), reason = "并错了" }
        );

        Assert.Equal((1, ""), await chat.UnreadAsync(member));
        Assert.Contains(
            "合并以前",
            (await hub.ReadAsync(member, $"/api/chats/{chat.Id}/log?after=0")).Each("entries", "text")
        );
    }
}
