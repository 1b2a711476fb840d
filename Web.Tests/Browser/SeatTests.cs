using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Modules.Meetings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A seat belongs to the meeting, and its line leaves the screen to the page.</summary>
[Trait("Category", "Browser")]
[Trait("Tier", "gate")]
public sealed class SeatTests(SmallHub hub) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task A_text_meeting_keeps_the_seat_across_pages_reloads_and_reconnects_and_marks_only_who_left()
    {
        Person[] people = [await hub.AddMemberAsync(), await hub.AddMemberAsync()];
        var room = await hub.OpenAsync();
        await using var stays = await SeatAsync("stays", people[0], $"/room/{room}");
        await using var goes = await SeatAsync("goes", people[1], $"/room/{room}");

        await stays.TapAsync("room-back", "nav-study");
        await Expect(stays.At("call-says")).ToContainTextAsync("在座");

        await goes.TapAsync("room-back");
        await Expect(goes.At("call-says")).ToContainTextAsync("在座");
        await goes.Page.ReloadAsync();
        await Expect(goes.At("call-says")).ToContainTextAsync("在座");
        await goes.LeaveSeatAsync();
        var enter = goes.Page.Locator($"[data-gathering={room}]").GetByTestId("now-live-enter");
        await Expect(enter).ToHaveTextAsync("入座");
        await goes.Page.ReloadAsync();
        await Expect(enter).ToHaveTextAsync("入座");
        await Expect(goes.At("call")).ToHaveCountAsync(0);

        hub.Clock.Elapse(RoomLimits.OnTimeWithin + TimeSpan.FromMinutes(1));
        await stays.Page.GotoAsync("/points");
        await Expect(stays.At("call-says")).ToContainTextAsync("在座");
        await stays.At("hours-total").WaitForAsync();
        await stays.GoOfflineAsync();
        await Expect(stays.At("call-says")).ToContainTextAsync("重新连接");
        await stays.Context.SetOfflineAsync(false);
        await Expect(stays.At("call-says")).ToContainTextAsync("在座");
        await stays.CheckAccessAsync("seat-away");
        Assert.Empty(await Look.EverywhereAsync(stays, "seat-away"));

        await hub.SubmitAsync(room, new Close(await hub.ActorAsync(Tenant.Officer)));
        await Expect(stays.At("call")).ToHaveCountAsync(0);
        var meeting = await hub.Services.GetRequiredService<GatheringQueries>().Find(room);
        var roll = await hub.Services.GetRequiredService<MinutesRoll>().GetAll(meeting!);
        Assert.Equal(
            [(Presence.Present, false), (Presence.Present, true)],
            people
                .Select(person => roll.Single(it => it.Member == person.Id))
                .Select(static it => (it.Presence, it.LeftEarly))
        );
    }

    [Fact]
    public async Task The_banner_repeats_no_card_and_leaves_once_one_is_seated()
    {
        await using var phone = await DemoHub.VisitAsync(hub.Origin, "summoned", phone: true, english: false);
        await phone.ReturnAsync(((await hub.AddMemberAsync()).Number, Person.Password));
        await phone.GoAsync("/points");
        await Expect(phone.At("connection")).ToHaveAttributeAsync("data-state", "live");
        var room = await hub.OpenAsync();
        await phone.At("summon-banner").WaitForAsync();

        await phone.TapAsync("nav-now");
        await Expect(phone.At("summon-banner")).ToHaveCountAsync(0);
        await phone.Page.Locator($"[data-gathering={room}]").GetByTestId("now-live-enter").ClickAsync();
        await phone.At("call-leave").WaitForAsync();
        await phone.GoAsync("/points");

        await phone.At("call-return").WaitForAsync();
        await Expect(phone.At("summon-banner")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task With_a_call_an_agenda_and_a_speaker_the_room_and_the_console_give_messages_60_percent()
    {
        var (member, id) = (await hub.AddMemberAsync(), Moves.NewId("g-"));
        const string topic = "把安全责任落到班组：从三起未遂事故看我们的交接班制度还缺什么";
        await hub.DoAsync(
            Tenant.Officer,
            "/api/gatherings",
            new
            {
                id,
                node = Tenant.Branch,
                subtree = false,
                type = "lesson",
                topic,
                voice = "free",
                agenda = new[] { new { title = topic } },
            }
        );
        await using var phone = await SeatAsync("tidy", member, $"/room/{id}");
        await using var chair = await SeatAsync("tidy-chair", Tenant.Officer, $"/console/{id}");
        await phone.TapAsync("hand-raise");
        await chair.TapAsync("console-tab-order", "queue-next", "console-tab-stream");
        await phone.At("floor-speaker").WaitForAsync();
        await phone.At("agenda-open").WaitForAsync();

        foreach (var person in new[] { phone, chair })
        {
            await person.ShootAsync("one-line");
            Assert.InRange((await person.At("call").BoundingBoxAsync())!.Height, 44, 46);
            Assert.InRange((await person.Page.Locator(".holder").BoundingBoxAsync())!.Height, 0.6 * 740, 740);
        }

        await chair.TapAsync("console-more", "call-more");
        await Expect(chair.At("console-extend")).ToBeVisibleAsync();
        await chair.ShootAsync("unfolded");
        Assert.Empty(await Look.EverywhereAsync(chair, "unfolded", fills: true));
    }

    private async Task<Visitor> SeatAsync(string name, Person person, string page)
    {
        var phone = await DemoHub.VisitAsync(hub.Origin, name, phone: true, english: false);
        await phone.ReturnAsync((person.Number, Person.Password));
        await phone.GoAsync(page);
        await phone.At("call-leave").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        return phone;
    }
}
