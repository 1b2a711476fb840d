using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Live;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>The chat of a branch or group: a room that never closes, for those alone who take part.</summary>
public sealed partial class ChatTests : IClassFixture<HubServer>
{
    private static readonly string Branch = RoomId.OfChat(Tenant.Branch);
    private readonly HubServer _hub;

    public ChatTests(HubServer hub)
    {
        _hub = hub;
        hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value.MemberRate = 0;
    }

    [Fact]
    public async Task Everyone_sees_the_same_order_and_who_comes_back_gets_what_was_said_meanwhile()
    {
        await using var one = await RoomClient.EnterAsync(_hub, Tenant.Member, Branch);
        await using var two = await RoomClient.EnterAsync(_hub, Tenant.Activist, Branch);
        var first = await one.PostAsync(Id(), "今天冷库那边到了三车货");
        var again = await two.PostAsync(Id(), "我下午过去搭把手");
        await Task.WhenAll(one.FollowToAsync(Seq(again)), two.FollowToAsync(Seq(again)));
        Assert.Equal(
            one.Entries.Select(Key),
            two.Entries.Select(Key).SkipWhile(seq => seq < one.Entries.Select(Key).First())
        );
        await two.Hub.Ask("Leave", Branch);

        var missed = await one.PostAsync(Id(), "带上手套");

        var joined = await two.JoinAsync();
        Assert.True(joined.GetProperty("recovered").GetBoolean());
        Assert.Equal("带上手套", two.Entries[^1].GetProperty("text").GetString());
        Assert.Equal(Seq(missed), two.Log.Last);
        Assert.True(Seq(first) < Seq(again));
    }

    [Fact]
    public async Task Who_joins_later_sees_the_notice_and_the_files_but_no_word_from_before()
    {
        var group = await GroupAsync();
        var chat = RoomId.OfChat(group);
        await using var founder = await RoomClient.EnterAsync(_hub, Tenant.NonRegistered, chat);
        using var caller = await _hub.CallAsync(Tenant.NonRegistered);
        var old = await founder.PostAsync(Id(), "旧话");
        var file = (await caller.SendAsync(Upload(chat, "排班表.xlsx", [1, 2, 3]))).Expect(HttpStatusCode.Created).Json;
        Ok(
            await Post(
                founder,
                new
                {
                    clientId = Id(),
                    text = "",
                    file = file.GetProperty("media").GetString(),
                }
            )
        );
        Ok(
            await Post(
                founder,
                new
                {
                    clientId = Id(),
                    text = "周六上午一起打扫站点",
                    until = TestDate.Now.AddDays(3).ToUnixTimeMilliseconds(),
                }
            )
        );

        _hub.Clock.Advance(TimeSpan.FromSeconds(1));
        await DoAsync(group, Tenant.Member, new JoinVirtual(Virtuals.Request(), 1));
        await using var late = await RoomClient.EnterAsync(_hub, Tenant.Member, chat);

        var snapshot = late.Snapshots[^1];
        Assert.Empty(snapshot.GetProperty("messages").EnumerateArray());
        Assert.Equal(
            "周六上午一起打扫站点",
            Assert.Single(snapshot.GetProperty("notices").EnumerateArray()).GetProperty("text").GetString()
        );
        using var newcomer = await _hub.CallAsync(Tenant.Member);
        Assert.DoesNotContain(
            "旧话",
            (await newcomer.GetAsync($"/api/chats/{chat}/log")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
        var files = (await newcomer.GetAsync($"/api/chats/{chat}/files"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("files");
        Assert.Equal("排班表.xlsx", Assert.Single(files.EnumerateArray()).GetProperty("name").GetString());
        var loaded = (await newcomer.GetAsync($"/api/media/{file.GetProperty("media").GetString()}")).Expect(
            HttpStatusCode.OK
        );
        Assert.Equal([1, 2, 3], loaded.Bytes);
        Assert.StartsWith("attachment", loaded.Header("Content-Disposition"), StringComparison.Ordinal);

        // Not in a quote either, live or read anew.
        var reply = Seq(
            await Post(
                founder,
                new
                {
                    clientId = Id(),
                    text = "新话",
                    replyTo = Seq(old),
                }
            )
        );
        var told = await late.EntryAsync(e => Key(e) == reply);
        Assert.Equal("新话", told.GetProperty("text").GetString());
        Assert.False(told.TryGetProperty("q", out _));
        Assert.True((await founder.EntryAsync(e => Key(e) == reply)).TryGetProperty("q", out _));
    }

    [Fact]
    public async Task Who_leaves_is_told_nothing_from_that_moment_on_also_where_the_chat_is_open()
    {
        var group = await GroupAsync();
        var chat = RoomId.OfChat(group);
        await DoAsync(group, Tenant.Member, new JoinVirtual(Virtuals.Request(), 1));
        await using var founder = await RoomClient.EnterAsync(_hub, Tenant.NonRegistered, chat);
        await using var leaving = await RoomClient.EnterAsync(_hub, Tenant.Member, chat);
        var seen = Seq(await founder.PostAsync(Id(), "还在"));
        await leaving.FollowToAsync(seen);

        await DoAsync(group, Tenant.Member, new LeaveVirtual(Virtuals.Request()));
        Ok(await founder.PostAsync(Id(), "走后的话"));

        JsonElement notice;
        do
        {
            notice = await leaving.EventAsync("notice");
        } while (notice.GetProperty("kind").GetString() != "chat");
        Assert.Equal(seen, leaving.Log.Last);
        Assert.Equal("not-inside", Rule(await leaving.PostAsync(Id(), "听得见吗")).Split('.')[^1]);
        Assert.Equal(CommonRefusals.NotFound.Rule, Rule(await leaving.Hub.Ask("Join", chat, null, null)));
        using var caller = await _hub.CallAsync(Tenant.Member);
        (await caller.GetAsync($"/api/chats/{chat}/log")).Expect(HttpStatusCode.NotFound);
        (await caller.GetAsync($"/api/chats/{chat}/files")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Its_officers_keep_order_and_a_notice_counts_who_has_read_it()
    {
        await using var officer = await RoomClient.EnterAsync(_hub, Tenant.Officer, Branch);
        await using var member = await RoomClient.EnterAsync(_hub, Tenant.Member, Branch);
        var tomorrow = TestDate.Now.AddDays(1).ToUnixTimeMilliseconds();
        Assert.Equal(
            ChatRefusals.Notice.Rule,
            Rule(
                await Post(
                    member,
                    new
                    {
                        clientId = Id(),
                        text = "公告",
                        until = tomorrow,
                    }
                )
            )
        );
        var notice = Seq(
            await Post(
                officer,
                new
                {
                    clientId = Id(),
                    text = "明晚七点半组织生活会",
                    until = tomorrow,
                }
            )
        );
        var plain = Seq(await member.PostAsync(Id(), "好的"));

        Ok(await member.Hub.Ask("React", Branch, notice, RoomLimits.Received, true));
        Assert.Equal(
            PostRefusals.ReactEmoji.Rule,
            Rule(await officer.Hub.Ask("React", Branch, plain, RoomLimits.Received, true))
        );
        var counted = await officer.EntryAsync(e =>
            e.TryGetProperty("r", out var r) && r.EnumerateArray().Any(c => c[0].GetInt64() == notice)
        );
        Assert.Equal($"[[{notice},\"收到\",1]]", counted.GetProperty("r").ToString());

        Ok(await officer.Hub.Ask("Mute", Branch, Tenant.Member.Id, "刷屏"));
        Assert.Equal(PostRefusals.Muted.Rule, Rule(await member.PostAsync(Id(), "再说一句")));
        Ok(await officer.Hub.Ask("Mute", Branch, Tenant.Member.Id, null));
        Ok(await member.PostAsync(Id(), "再说一句"));
    }

    [Fact]
    public async Task A_flag_on_the_leaders_message_goes_to_the_organisation_in_charge_with_that_message_alone()
    {
        await using var officer = await RoomClient.EnterAsync(_hub, Tenant.Officer, Branch);
        await using var member = await RoomClient.EnterAsync(_hub, Tenant.Member, Branch);
        var wrong = Seq(await officer.PostAsync(Id(), "不交就别来了"));
        Ok(await member.PostAsync(Id(), "旁边的话"));
        Ok(await member.Hub.Ask("Flag", Branch, wrong, "威胁人"));

        Assert.Equal(ModerationRefusals.FlagTarget.Rule, Rule(await officer.Hub.Ask("DismissFlags", Branch, wrong)));
        using var below = await _hub.CallAsync(Tenant.Officer);
        Assert.Empty(
            (await below.GetAsync($"/api/chats/{Branch}/flags"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("flags")
                .EnumerateArray()
        );
        using var above = await _hub.CallAsync(Tenant.OfficerAbove);
        var matters = (await above.GetAsync("/api/chats/matters")).Expect(HttpStatusCode.OK);
        Assert.Equal(
            "不交就别来了",
            Assert.Single(matters.Json.GetProperty("matters").EnumerateArray()).GetProperty("text").GetString()
        );
        Assert.DoesNotContain("旁边的话", matters.Text, StringComparison.Ordinal);
        var judged = $$"""{"seq":{{wrong}},"stands":false,"reason":"语气不当"}""";
        (await below.PostAsync($"/api/chats/{Branch}/judge", judged)).Expect(HttpStatusCode.NotFound);

        (await above.PostAsync($"/api/chats/{Branch}/judge", judged)).Expect(HttpStatusCode.NoContent);

        Assert.Equal(
            wrong,
            (await member.EntryAsync(static e => e.GetProperty("k").GetString() == "hidden"))
                .GetProperty("to")
                .GetInt64()
        );
        Assert.Empty((await above.GetAsync("/api/chats/matters")).Json.GetProperty("matters").EnumerateArray());
    }

    [Fact]
    public async Task No_level_above_reads_a_word_of_it_by_any_route()
    {
        const string Secret = "柚子茶放在三号柜";
        await using var member = await RoomClient.EnterAsync(_hub, Tenant.Member, Branch);
        Ok(await member.PostAsync(Id(), Secret));
        Assert.Contains(
            Secret,
            (await (await _hub.CallAsync(Tenant.Spare)).GetAsync("/api/chats")).Text,
            StringComparison.Ordinal
        );

        using var above = await _hub.CallAsync(Tenant.OfficerAbove);
        Assert.Equal(
            CommonRefusals.NotFound.Rule,
            Rule(await (await RoomClient.ConnectAsync(_hub, Tenant.OfficerAbove)).Hub.Ask("Join", Branch, null, null))
        );
        (await above.GetAsync($"/api/chats/{Branch}/log")).Expect(HttpStatusCode.NotFound);
        await _hub.Services.GetRequiredService<SearchIndex>().Follow();
        foreach (var (caller, found) in new[] { (await _hub.CallAsync(Tenant.Spare), 1), (above, 0) })
        {
            var reply = (await caller.PostAsync("/api/search", $$"""{"words":"{{Secret}}"}""")).Expect(
                HttpStatusCode.OK
            );
            Assert.Equal(found, reply.Json.GetProperty("items").GetArrayLength());
        }

        var scene = new Scene(Branch, 1, 1, 1, "p-none", "q-none", "v-none");
        foreach (
            var row in AuthorizationMatrix
                .Load()
                .Rows.Where(static row => row.StartsWith("GET /api/", StringComparison.Ordinal))
        )
        {
            var reply = await above.SendAsync(Rehearsals.Request(row, scene, Tenant.OfficerAbove, above.Token));
            Assert.False(reply.Text.Contains(Secret, StringComparison.Ordinal), row);
        }
    }

    [Fact]
    public async Task A_long_log_is_read_from_its_end_and_nothing_before_is_forgotten()
    {
        var group = await GroupAsync();
        var chat = RoomId.OfChat(group);
        await DoAsync(group, Tenant.Member, new JoinVirtual(Virtuals.Request(), 1));
        await using var founder = await RoomClient.EnterAsync(_hub, Tenant.NonRegistered, chat);
        await using var member = await RoomClient.EnterAsync(_hub, Tenant.Member, chat);
        var old = Id();
        var first = Seq(await member.PostAsync(old, "第一句"));
        Ok(
            await Post(
                founder,
                new
                {
                    clientId = Id(),
                    text = "置顶",
                    until = TestDate.Now.AddDays(1).ToUnixTimeMilliseconds(),
                }
            )
        );
        Ok(await founder.Hub.Ask("Mute", chat, Tenant.Member.Id, "刷屏"));
        var actor = await _hub.ActorAsync(Tenant.NonRegistered);
        var grain = _hub.GrainFactory.GetGrain<IChatGrain>(chat);
        _hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value.RoomRate = 0;
        for (var part = 0; part < 6; part++)
        {
            Assert.All(
                await grain.Submit(
                    "test",
                    [
                        .. Enumerable
                            .Range(0, 100)
                            .Select(n => new Post(actor, $"b-{part}-{n}", $"{part}-{n}", null, null)),
                    ]
                ),
                static a => Assert.Null(a.Refusal)
            );
        }

        // Another activation takes over: it has read only the last part.
        await _hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update chat set fence = fence + 1 where id = {chat}");

        Assert.Equal(PostRefusals.Muted.Rule, Rule(await member.PostAsync(Id(), "能说吗")));
        Ok(await founder.Hub.Ask("Mute", chat, Tenant.Member.Id, null));
        Assert.Equal(first, Seq(await member.PostAsync(old, "第一句")));
        var reply = Seq(
            await Post(
                founder,
                new
                {
                    clientId = Id(),
                    text = "回第一句",
                    replyTo = first,
                }
            )
        );
        Assert.Equal(
            "第一句",
            (await founder.EntryAsync(e => Key(e) == reply)).GetProperty("q").GetProperty("text").GetString()
        );
        Ok(await founder.Hub.Ask("Hide", chat, first, "离题"));
        await using var fresh = await RoomClient.EnterAsync(_hub, Tenant.Member, chat);
        Assert.Equal(
            "置顶",
            Assert.Single(fresh.Snapshots[^1].GetProperty("notices").EnumerateArray()).GetProperty("text").GetString()
        );
        Assert.Equal(RoomLimits.SnapshotMessages, fresh.Snapshots[^1].GetProperty("messages").GetArrayLength());
    }

    private static string Id() => Guid.NewGuid().ToString("N");

    private static long Key(JsonElement entry) => entry.GetProperty("s").GetInt64();

    private static string Rule(JsonElement answer) => answer.GetProperty("refusal").GetProperty("rule").GetString()!;

    private static long Seq(JsonElement ack) => Ok(ack).GetProperty("seq").GetInt64();

    private static JsonElement Ok(JsonElement ack)
    {
        Assert.True(ack.GetProperty("ok").GetBoolean(), ack.ToString());
        return ack;
    }

    private static Task<JsonElement> Post(RoomClient client, object message) =>
        client.Hub.Ask("Post", client.Room, message);

    private static HttpRequestMessage Upload(string chat, string name, byte[] bytes)
    {
        var form = new MultipartFormDataContent { { new ByteArrayContent(bytes), "file", name } };
        return new HttpRequestMessage(HttpMethod.Post, $"/api/media?gathering={chat}") { Content = form };
    }

    private async Task<string> GroupAsync()
    {
        var id = Virtuals.NewId("l-");
        using var founder = await _hub.CallAsync(Tenant.NonRegistered);
        (await founder.PostAsync("/api/life-groups", Virtuals.Founding("l-", id, open: true))).Expect(
            HttpStatusCode.Created
        );
        return id;
    }

    private async Task DoAsync(string group, Person who, VirtualCommand command) =>
        Assert.Null(
            (
                await _hub.GrainFactory.GetGrain<IVirtualBranchGrain>(group).Submit(await _hub.ActorAsync(who), command)
            ).Refusal
        );
}
