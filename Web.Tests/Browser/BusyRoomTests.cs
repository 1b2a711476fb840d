using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A hub that thins out every room to a few messages a second, as it does for thousands.</summary>
public sealed class BusyRoomHub : DemoHub
{
    protected override void Adjust(IServiceCollection services) =>
        base.Adjust(
            services
                .Configure<LiveOptions>(static live => (live.WholeRoomMost, live.ShownASecond) = (1, 4))
                .Configure<RoomOptions>(static room => (room.MemberRate, room.RoomRate) = (0, 0))
        );
}

[Trait("Category", "Browser")]
[Trait("Tier", "gate")]
public sealed class BusyRoomTests(BusyRoomHub hub) : IClassFixture<BusyRoomHub>
{
    private const string Pin = "先谈班车，再谈食堂。请说具体的时间和地点。";
    private const string Hers = "晚班十点半下班，末班车十点就走了。";
    private static readonly string[] Chatter =
    [
        "食堂十二点一刻以后只剩素菜。",
        "宿舍的热水能不能晚一点停？",
        "暑假想有个托管班。",
        "地铁口到园区没有路灯。",
    ];

    private string _room = "";
    private Actor[] _crowd = [];

    [Fact]
    public async Task In_a_busy_room_a_member_finds_both_replies_to_her_message_and_reads_the_chairs_pin()
    {
        await using var chair = await hub.VisitAsync("busy-chair", phone: false);
        await using var phone = await hub.VisitAsync("busy-member", phone: true);
        await chair.ReturnAsync(hub.SignIns[0]);
        await phone.ReturnAsync(hub.SignIns[1]);
        _room = await chair.OpenGatheringAsync("今年先办哪一件");
        await SeatCrowdAsync(phone);
        await ChatterAsync();
        await chair.GoAsync($"/console/{_room}");
        await phone.GoAsync($"/room/{_room}");
        await Expect(phone.At("view-top")).ToHaveAttributeAsync("aria-selected", "true");

        await WriteAsync(phone, Hers);
        await phone.At("view-sent").WaitForAsync();
        await WriteAsync(chair, Pin);
        await CardWith(chair, Pin).GetByTestId("card-pin").ClickAsync();
        await Expect(CardWith(phone, Pin)).ToContainTextAsync("置顶");
        await Expect(CardWith(phone, Pin)).ToContainTextAsync("书记");

        var hers = await Database.First<long>(
            $"select seq from message where gathering = {_room} and body like {$"%{Hers}%"}"
        );
        await ChatterAsync();
        await SubmitAsync(
            Say(_crowd[0], "我也是，只能打车回去。", hers),
            Say(_crowd[1], "加到十点四十五就够了。", hers)
        );
        var question = (await SubmitAsync(new AskQuestion(_crowd[2], "q-1", "外包同事能不能坐班车？")))[0].Seq;
        await SubmitAsync([
            .. _crowd.SelectMany(it =>
                new RoomCommand[] { new React(it, hers, "👍", true), new React(it, question, "👍", true) }
            ),
        ]);
        await ChatterAsync();
        await Expect(phone.At("view-count")).ToHaveTextAsync("2");

        // All of it lies before what a snapshot carries.
        await phone.GoAsync($"/room/{_room}");
        await Expect(phone.At("view-count")).ToHaveTextAsync("2");
        await Expect(phone.At("view-card").First).ToContainTextAsync(Pin);
        await Expect(CardWith(phone, Hers).GetByTestId("card-like")).ToContainTextAsync($"{_crowd.Length}");
        await Look.LookAsync(phone, "busy-highlights");
        await chair.GoAsync($"/console/{_room}");
        await CardWith(chair, Hers).GetByTestId("card-invite").WaitForAsync();
        await Look.LookAsync(chair, "busy-console");

        await CardWith(phone, Hers).GetByTestId("message-replies").ClickAsync();
        await Expect(phone.At("thread").GetByTestId("room-message")).ToHaveCountAsync(3);
        await Look.LookAsync(phone, "busy-thread");
        await phone.At("thread-close").ClickAsync();
        await phone.At("view-mine").ClickAsync();
        await phone.MessageWith("只能打车回去").WaitForAsync();
        await Expect(phone.At("room-message")).ToHaveCountAsync(3);
        await Expect(phone.At("view-count")).ToHaveCountAsync(0);
        await Look.LookAsync(phone, "busy-mine");

        await chair.At("console-pause").ClickAsync();
        await phone.At("room-paused").WaitForAsync();
        await WriteAsync(phone, "周末也请加一趟。");
        await phone.At("outbox-re-edit").ClickAsync();
        await Expect(phone.At("composer")).ToHaveValueAsync("周末也请加一趟。");
        await chair.At("console-pause").ClickAsync();
        await Expect(phone.At("room-paused")).ToHaveCountAsync(0);

        await phone.MessageWith("十点四十五").GetByTestId("message-quote").ClickAsync();
        await Expect(phone.At("room-log").Locator("[data-found]")).ToContainTextAsync(Hers);
        await Expect(phone.At("room-pin")).ToContainTextAsync(Pin);
        await chair.At("poll-make").ClickAsync();
        await chair.At("poll-title").FillAsync("末班车改到几点");
        await chair.At("poll-option-text").Nth(0).FillAsync("十点半");
        await chair.At("poll-option-text").Nth(1).FillAsync("十点四十五");
        await chair.At("poll-open-now").ClickAsync();
        await phone.At("poll-pinned").WaitForAsync();
        Assert.InRange((await phone.At("room-log").BoundingBoxAsync())!.Height, 400, 740);
        await Look.LookAsync(phone, "busy-stream");
    }

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    private static ILocator CardWith(Visitor visitor, string text) =>
        visitor.At("view-card").Filter(new LocatorFilterOptions { HasText = text });

    private static async Task WriteAsync(Visitor visitor, string text)
    {
        await visitor.At("composer").FillAsync(text);
        await visitor.At("composer-send").ClickAsync();
    }

    private static Post Say(Actor who, string text, long? replyTo = null) =>
        new(who, $"c-{Guid.NewGuid():N}", text, replyTo, null);

    private async Task SeatCrowdAsync(Visitor except)
    {
        var own = (await (await except.Context.APIRequest.GetAsync("/api/me")).JsonAsync())!
            .Value.GetProperty("member")
            .GetString();
        var members = await Database.Query<string>(
            $"""
            select member from roster_line where gathering = {_room} and member <> {own}
                and member not in (select member from office) order by member limit 20
            """
        );
        var organisation = hub.Services.GetRequiredService<IOrganisationStore>();
        _crowd = await Task.WhenAll(members.Select(async it => (await organisation.Actor(it, default))!));
        await SubmitAsync([.. _crowd.Select(static it => new Enter(it, "d-1"))]);
    }

    private Task<RoomAnswer[]> ChatterAsync() =>
        SubmitAsync([
            .. Enumerable.Range(0, 60).Select(nth => Say(_crowd[nth % _crowd.Length], Chatter[nth % Chatter.Length])),
        ]);

    private async Task<RoomAnswer[]> SubmitAsync(params RoomCommand[] commands)
    {
        var answers = await hub
            .Services.GetRequiredService<IGrainFactory>()
            .GetGrain<IGatheringGrain>(_room)
            .Submit("test", commands);
        Assert.All(answers, static it => Assert.Null(it.Refusal));
        return answers;
    }
}
