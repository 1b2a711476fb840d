using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Platform.Core;
using Platform.Storage;
using Web.Live;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The secretary and two members called 张伟 talk on their phones. One of them is on a second web node.</summary>
[Trait("Category", "Browser")]
[Trait("Tier", "gate")]
public sealed class ChatStoryTests(SmallHub hub) : IClassFixture<SmallHub>
{
    private BranchChat _chat = null!;

    private GroupedBranch Branch => _chat.Branch;

    private string ChatPage => $"/chat/{_chat.Id}";

    [Fact]
    public async Task Three_phones_talk_across_two_nodes_and_a_reconnect()
    {
        _chat = await BranchChat.AddAsync(hub);
        for (var nth = 1; nth <= 60; nth++)
        {
            await _chat.SayAsync(nth % 2 == 0 ? Branch.Leader : Branch.Colleague, $"第 {nth} 条");
        }

        await using var node = await WebNode.StartAsync(hub);
        await using var way = new FaultProxy(new Uri(node.Origin).Port);
        await using var secretary = await VisitAsync("chat-secretary", Branch.Secretary, hub.Origin);
        await using var near = await VisitAsync("chat-near", Branch.First, hub.Origin);
        await using var far = await VisitAsync("chat-far", Branch.Second, way.Url);

        await MentionAsync(secretary, near, far);
        await CatchUpAsync(far);
        await MuteAsync(secretary, near);
        await RecallAsync(secretary, near, far, way);
        await KeepSeatAsync(far, way);
        await TalkDuringCallAsync(secretary, near);
        await SearchAsync(secretary);
    }

    private async Task MentionAsync(Visitor secretary, Visitor near, Visitor far)
    {
        await Expect(near.At("nav-branch-count")).ToContainTextAsync("60");
        await hub.Services.GetRequiredService<OnlineReports>().Report(all: true);
        await secretary.GoAsync(ChatPage);
        await secretary.At("composer").FillAsync("@");
        // Those who are online come before those who spoke last.
        await Expect(secretary.At("mention").Nth(1)).ToContainTextAsync("张伟");
        await secretary.At("composer").FillAsync("@zw");
        await Expect(secretary.At("mention")).ToHaveCountAsync(2);
        await secretary.ShootAsync("chat-picker");
        await secretary.At("mention").Filter(new() { HasText = "第二党小组" }).TapAsync();
        await secretary.Page.Keyboard.InsertTextAsync("请带上材料");
        await secretary.TapAsync("composer-send");

        await Expect(far.At("now-unread")).ToContainTextAsync("有人@我 · 61 条");
        await Expect(near.At("nav-branch-count")).ToContainTextAsync("61");
        await Expect(near.At("now-unread")).Not.ToContainTextAsync("@");
        await far.ShootAsync("chat-today");
    }

    private async Task CatchUpAsync(Visitor far)
    {
        await using var otherDevice = await VisitAsync("chat-other", Branch.Second, hub.Origin);
        await Expect(otherDevice.At("nav-branch-count")).ToContainTextAsync("61");

        await far.At("now-unread").GetByRole(AriaRole.Link).ClickAsync();

        await Expect(far.At("room-first-unread")).ToBeInViewportAsync();
        await Expect(far.MessageWith("第 1 条")).ToBeInViewportAsync();
        // Only what fits on the screen has been read.
        await Expect(otherDevice.At("nav-branch-count")).ToContainTextAsync("5");
        await far.ShootAsync("chat-first-unread");
        await far.TapAsync("room-to-mention");
        await Expect(far.MessageWith("请带上材料").Locator(".mention")).ToBeInViewportAsync();
        await Expect(far.At("room-to-mention")).ToHaveCountAsync(0);
        await Expect(otherDevice.At("nav-branch-count")).ToHaveCountAsync(0);
    }

    private async Task MuteAsync(Visitor secretary, Visitor near)
    {
        await near.GoAsync(ChatPage);
        await near.SayAsync("@所有人 我也想喊一声");
        await Expect(near.At("message-not-to-all")).ToContainTextAsync("只有负责人");
        await near.TapAsync("chat-menu", "mute");
        await Expect(near.At("mute")).ToContainTextAsync("关闭");
        await near.ShootAsync("chat-menu");
        await near.Page.Keyboard.PressAsync("Escape");
        await near.TapAsync("chat-back");
        await near.At("chat-row").First.WaitForAsync();

        await secretary.SayAsync("技术分享可以和主题党日一起办。");
        await Expect(near.At("chat-unread")).ToHaveTextAsync("1");
        await Expect(near.At("nav-branch-count")).ToHaveCountAsync(0);
        await secretary.SayAsync("@所有人 三月去社区做电脑义诊，谁有空？");
        await Expect(near.At("nav-branch-count")).ToContainTextAsync("1");
        await near.ShootAsync("chat-list");
    }

    private async Task RecallAsync(Visitor secretary, Visitor near, Visitor far, FaultProxy way)
    {
        await near.GoAsync(ChatPage);
        await near.SayAsync("我周日可以");
        await HoldAsync(secretary, "我周日可以");
        await secretary.TapAsync("action-reply");
        await secretary.SayAsync("记下了");
        await Expect(far.MessageWith("记下了")).ToContainTextAsync("周日");
        await far.GoOfflineAsync();
        way.ResetAll();

        await HoldAsync(near, "我周日可以");
        await near.TapAsync("action-take-back", "message-re-edit");
        await Expect(near.At("composer")).ToHaveValueAsync("我周日可以");
        await near.SayAsync("我周六上午可以。");
        await far.Context.SetOfflineAsync(false);

        foreach (var reader in new[] { secretary, far })
        {
            await Expect(reader.At("message-taken-back")).ToContainTextAsync("撤回了一条消息");
            await Expect(reader.At("room-log")).Not.ToContainTextAsync("周日");
        }
    }

    private async Task KeepSeatAsync(Visitor far, FaultProxy way)
    {
        var room = await SitDownAsync(far, "text");
        var again = far.Page.WaitForWebSocketAsync();
        way.ResetAll();
        await again;
        await far.SayAsync("算我一个。");
        await far.TapAsync("call-return");
        await far.SayAsync("我还在会上");

        var database = hub.Services.GetRequiredService<HubDatabase>();
        Assert.Equal(
            [true],
            await database.Query<bool>(
                $"select inside from attendance_mark where gathering = {room} and member = {Branch.Second.Id}"
            )
        );
        await hub.SubmitAsync(room, new Close(await hub.ActorAsync(Branch.Secretary)));
    }

    private async Task TalkDuringCallAsync(Visitor secretary, Visitor near)
    {
        await secretary.TapAsync("composer-tools", "chat-announce");
        await secretary.ShootAsync("chat-tools");
        await secretary.SayAsync("1 月 15 日下午开组织生活会，请提前交材料");
        await SitDownAsync(near, "free");
        await HoldAsync(near, "我周六上午可以");
        await near.At("action-more").WaitForAsync();
        await near.ShootAsync("chat-call");
        await near.TapAsync("action-reply", "chat-received");
        var photo = new FilePayload
        {
            Name = "photo.png",
            MimeType = "image/png",
            Buffer = await near.Page.ScreenshotAsync(),
        };
        await near.At("composer-picture").SetInputFilesAsync(photo);
        await near.Page.Locator(".composer img").WaitForAsync();

        Assert.InRange((await near.At("room-log").BoundingBoxAsync())!.Height, 0.6 * 740, 740);
        await near.ShootAsync("chat-attached");
        await near.CheckAccessAsync("chat-attached");
        await near.SayAsync("上次的合影");
    }

    private async Task SearchAsync(Visitor secretary)
    {
        await secretary.TapAsync("chat-menu", "chat-pictures");
        await Expect(secretary.At("chat-picture")).ToHaveCountAsync(1);
        await secretary.ShootAsync("chat-pictures");
        await secretary.TapAsync("chat-picture", "chat-search");
        await secretary.At("chat-search-author").SelectOptionAsync(Branch.Second.Id);
        await Expect(secretary.At("chat-hit")).ToHaveCountAsync(1);
        await secretary.ShootAsync("chat-search");
        await secretary.CheckAccessAsync("chat-search");
        await secretary.At("chat-search-day").FillAsync($"{HubCalendar.Usual.DateOf(hub.Clock.Now()).AddDays(-2):O}");
        await secretary.Page.GetByText("没有符合条件的消息").WaitForAsync();
        await secretary.At("chat-search-day").FillAsync("");
        await secretary.TapAsync("chat-hit");
        await Expect(secretary.Page.Locator("[data-found]")).ToContainTextAsync("算我一个");
    }

    /// <summary>Takes a seat in a new meeting, and goes on to the chat.</summary>
    private async Task<string> SitDownAsync(Visitor member, string voice)
    {
        var id = TestGatherings.NewId();
        await hub.DoAsync(
            Branch.Secretary,
            "/api/gatherings",
            new
            {
                id,
                node = Branch.Id,
                subtree = true,
                type = "flash",
                topic = "新年第一议",
                voice,
            }
        );
        await member.GoAsync($"/room/{id}");
        await member.SayAsync("到了");
        await member.GoAsync(ChatPage);
        await member.At("call-return").WaitForAsync();
        return id;
    }

    private static Task HoldAsync(Visitor phone, string text) =>
        phone
            .MessageWith(text)
            .First.Locator(".bubble")
            .DispatchEventAsync("pointerdown", new { pointerType = "touch" });

    private static async Task<Visitor> VisitAsync(string name, Person person, string origin)
    {
        var phone = await DemoHub.VisitAsync(origin, name, phone: true, english: false);
        await phone.SignInAsync((person.Number, Person.Password));
        return phone;
    }
}
