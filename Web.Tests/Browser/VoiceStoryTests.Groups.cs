using Microsoft.Playwright;
using Web.Tests.Gatherings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class VoiceStoryTests
{
    [Fact]
    public async Task Groups_with_guests_see_the_slides_call_the_chair_follow_a_move_and_finish_after_the_recall()
    {
        var room = await SummonAsync("turns");
        var longest = string.Concat(Enumerable.Repeat("交接😄\n班", 400));
        await using var chair = await VisitAsync("groups-chair", Tenant.Officer, phone: false);
        await using var writer = await VisitAsync("groups-writer", Tenant.Member);
        await using var member = await VisitAsync("groups-member", Tenant.NonRegistered);
        await member.Context.AddInitScriptAsync("localStorage.setItem('hub.polls', '1'); window.WebSocket = null");
        await using var guest = await EnterAsGuestAsync("groups-guest", room, "周教授", phone: true);
        await using var second = await EnterAsGuestAsync("groups-second", room, "吴经理", phone: false);
        await chair.GoAsync($"/console/{room}");
        await EnterAsync(writer, room);
        await EnterAsync(member, room);
        await StageFixture.ShowAsync(hub, room, Tenant.Officer.Id);
        await SplitAsync(room);
        foreach (var person in new[] { writer, guest })
        {
            await Expect(person.At("group-slides")).ToContainTextAsync("上一班留下了什么");
        }

        var ofMembers = (await writer.At("group").GetAttributeAsync("data-group"))!;
        var ofGuests = (await guest.At("group").GetAttributeAsync("data-group"))!;

        await guest.TapAsync("group-call");
        await Expect(chair.At("group-calling")).ToContainTextAsync("联合小组");
        await Expect(second.At("group-call")).ToContainTextAsync("取消呼叫");
        await ShootAllAsync("groups-calling", chair, writer, guest, second);
        await chair.TapAsync("group-call-visit");
        await Expect(guest.At("group-visitor")).ToContainTextAsync(Tenant.Officer.Name);
        await Expect(guest.At("group-call")).ToContainTextAsync("呼叫主持人");
        await member.TapAsync("group-call");
        await Expect(chair.At("group-calling")).Not.ToContainTextAsync("联合小组");
        await chair.TapAsync("group-call-dismiss");
        await Expect(member.At("group-call")).ToContainTextAsync("呼叫主持人");
        await chair.TapAsync("group-back");

        await member.TapAsync("microphone-open");
        await member.At("microphone-own").WaitForAsync();
        await MoveAsync(chair, Tenant.NonRegistered.Name, ofGuests);
        await Expect(member.At("group")).ToHaveAttributeAsync("data-group", ofGuests);
        await UntilAsync(member, NoOpenTrack);
        await guest.TapAsync("microphone-open");
        await HearsAsync(member);
        await MoveAsync(chair, "周教授", ofMembers);
        await Expect(guest.At("group")).ToHaveAttributeAsync("data-group", ofMembers);
        await UntilAsync(guest, NoOpenTrack);
        await writer.TapAsync("microphone-open");
        await HearsAsync(guest);
        await writer.TapAsync("microphone-close");
        await guest.At("guest-text").FillAsync(SaidInGroup);
        await guest.TapAsync("guest-send");
        await writer.MessageWith(SaidInGroup).WaitForAsync();
        await Expect(guest.At("guest-text")).ToHaveValueAsync("");

        await second.TapAsync("summary-write");
        await second.At("summary-text").FillAsync(longest);
        await Expect(member.At("summary")).ToContainTextAsync(longest);
        await guest.At("guest-text").FillAsync("还没说完");
        await writer.TapAsync("summary-write");
        await writer.At("summary-text").FillAsync(longest + "。");
        await chair.TapAsync("groups-end", "groups-end-send");

        await Expect(writer.At("late-summary-text")).ToHaveValueAsync(longest + "。");
        await Expect(second.At("late-summary-text")).ToHaveValueAsync(longest);
        await Expect(guest.At("unsent-words")).ToContainTextAsync("还没说完");
        await writer.TapAsync("late-summary-hand-in");
        await Expect(writer.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("超出 1 字 · 2001 / 2000");
        await member.At("late-summary").WaitForAsync();
        await ShootAllAsync("groups-late", writer, guest, member);
        await writer.At("late-summary-text").FillAsync(Summary);
        await writer.TapAsync("late-summary-hand-in");
        await Expect(writer.At("late-summary-text")).ToHaveCountAsync(0);
        await Expect(writer.At("unsent-words")).ToHaveCountAsync(0);
        await Expect(chair.At("console-stage")).ToContainTextAsync(Summary);
    }

    private static async Task MoveAsync(Visitor chair, string name, string group)
    {
        await chair.TapAsync("groups-move");
        await chair.At("move-search").FillAsync(name);
        await Expect(chair.At("move-who")).Not.ToHaveValueAsync("");
        await chair.At("move-to").SelectOptionAsync(group);
        await ShootAllAsync("groups-move", chair);
        await chair.TapAsync("move-send");
    }

    private static async Task ShootAllAsync(string screen, params Visitor[] people)
    {
        foreach (var person in people)
        {
            await person.ShootAsync(screen);
            await person.CheckAccessAsync(screen);
        }
    }

    private async Task<Visitor> EnterAsGuestAsync(string visitor, string room, string name, bool phone)
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var code = (await officer.PostAsync($"/api/gatherings/{room}/guest-link")).Json.GetProperty("code");
        var guest = await VisitAsync(visitor, person: null, phone);
        await guest.GoAsync($"/guest/{room}?code={code}");
        await guest.At("guest-name").FillAsync(name);
        await guest.TapAsync("guest-enter");
        await guest.At("voice").WaitForAsync();
        return guest;
    }
}
