using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// A hub that takes every room for a large one and shows no message of others live: what a big room does in a busy
/// second.
/// </summary>
public sealed class LargeRoomHub : DemoHub
{
    protected override void Adjust(IServiceCollection services) =>
        base.Adjust(
            services
                .Configure<LiveOptions>(static live => (live.WholeRoomMost, live.ShownASecond) = (1, 0))
                .Configure<RoomOptions>(static room => (room.MemberRate, room.RoomRate) = (0, 0))
        );
}

/// <summary>
/// What a large room does not show live stands as a row that opens it, in both languages at both widths.
/// </summary>
[Trait("Category", "Browser")]
[Trait("Tier", "gate")]
public sealed class LargeRoomTests(LargeRoomHub hub) : IClassFixture<LargeRoomHub>
{
    [Theory]
    [InlineData("zh", true)]
    [InlineData("zh", false)]
    [InlineData("en", true)]
    [InlineData("en", false)]
    public async Task What_is_not_shown_live_is_one_tap_away_and_the_author_sees_it_at_once(string language, bool phone)
    {
        var width = phone ? 360 : 1440;
        await using var author = await hub.VisitAsync($"large-author-{language}-{width}", phone: true);
        await using var reader = await hub.VisitAsync(
            $"large-{language}-{width}",
            phone,
            language == "en" ? "en-GB" : "zh-CN"
        );
        // The chair's own words always arrive.
        await using var chair = await hub.VisitAsync($"large-chair-{language}-{width}", phone: false);
        await chair.ReturnAsync(hub.SignIns[0]);
        await author.ReturnAsync(hub.SignIns[2]);
        await reader.ReturnAsync(hub.SignIns[1]);
        var room = "/room/" + await chair.OpenGatheringAsync("Large room");
        await author.GoAsync(room);
        await reader.GoAsync(room);
        await reader.At("composer").WaitForAsync();
        await Expect(author.At("room-inside")).ToContainTextAsync("2");

        await author.SayAsync("first point");
        await author.SayAsync("second point");
        await reader.At("room-gap").First.WaitForAsync();
        await Expect(reader.At("room-message")).ToHaveCountAsync(0);
        await Look.LookAsync(reader, "large-room-gap");
        await reader.At("room-gap").First.ClickAsync();
        await reader.MessageWith("first point").WaitForAsync();
        await Look.LookAsync(reader, "large-room-read");
    }

    [Fact]
    public async Task Scrolling_back_through_tall_messages_moves_the_text_exactly_as_far_as_the_finger()
    {
        const string readBack = """
            async log => {
              const frame = () => new Promise(requestAnimationFrame)
              const top = () => log.getBoundingClientRect().top
              const moves = []
              for (let step = 0; step < 40; step++) {
                const row = [...log.querySelectorAll('[data-seq]')].find(it => it.getBoundingClientRect().bottom > top())
                const before = row.getBoundingClientRect().top
                log.scrollTop -= 400
                for (let frames = 0; frames < 4; frames++) await frame()
                moves.push(Math.round(row.getBoundingClientRect().top - before))
              }
              return moves
            }
            """;
        await using var phone = await hub.VisitAsync("large-scroll", phone: true);
        await phone.ReturnAsync(hub.SignIns[0]);
        var room = await phone.OpenGatheringAsync("Long room");
        using var writer = new LeanClient(new Tally());
        await writer.ConnectAsync(
            hub.Origin,
            (await phone.Context.CookiesAsync()).Single(static it => it.Name == "hub-session").Value,
            default
        );
        await writer.JoinAsync(room);
        await phone.GoAsync($"/room/{room}");
        await phone.At("composer").WaitForAsync();
        for (var nth = 1; nth <= 95; nth++)
        {
            Assert.True(
                (await writer.PostAsync(room, $"c-{nth}", string.Join(@"\n", Enumerable.Repeat($"No. {nth}", 6)))).Ok
            );
        }

        await phone.MessageWith("No. 95").WaitForAsync();

        Assert.All(await phone.At("room-log").EvaluateAsync<int[]>(readBack), static moved =>
            Assert.InRange(moved, 398, 402)
        );
    }
}
