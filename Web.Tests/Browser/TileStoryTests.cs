using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Gatherings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A session of sixty organisations: the chair's tiles on a desk, and a branch secretary's own on a phone.</summary>
[Trait("Category", "Browser")]
public sealed class TileStoryTests(SmallHub hub) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task Sixty_tiles_fit_a_desk_and_a_branch_secretary_reminds_excuses_and_undoes_on_a_phone()
    {
        var session = new CommitteeSession(hub);
        var branch = session.AddUnit("仓储党支部");
        var (own, late, ill) = (
            session.AddPerson(branch, Role.Secretary),
            session.AddPerson(branch),
            session.AddPerson(branch, isActivated: false)
        );
        List<Person> crowd = [];
        foreach (var other in Enumerable.Range(1, 58).Select(n => session.AddUnit($"华北配送中心第{n}党支部")))
        {
            crowd.AddRange([session.AddPerson(other), session.AddPerson(other), session.AddPerson(other)]);
        }

        await using var chair = await DemoHub.VisitAsync(
            hub.Origin,
            "tiles-chair",
            phone: false,
            english: false,
            clock: hub.Clock
        );
        await using var phone = await DemoHub.VisitAsync(
            hub.Origin,
            "tiles-own",
            phone: true,
            english: false,
            clock: hub.Clock
        );
        await session.OpenAsync();
        await chair.ReturnAsync((session.Chair.Number, Person.Password));
        await chair.Page.GotoAsync($"/console/{session.Id}");
        await chair.At("console-arriving").WaitForAsync();
        await Expect(chair.At("console-again").Or(chair.At("roster-remind"))).ToHaveCountAsync(0);
        foreach (var person in crowd.Where(static (_, n) => n % 4 > 0))
        {
            await hub.SubmitAsync(session.Id, new Enter(await hub.ActorAsync(person), "phone"));
        }

        hub.Clock.Elapse(ArrivingCrowd.Span * 3);
        await phone.ReturnAsync((own.Number, Person.Password));

        await chair.At("console-part-units").ClickAsync();
        await chair.At("units-remind").WaitForAsync();
        await Expect(chair.At("unit-tile")).ToHaveCountAsync(60);
        await Expect(chair.At("unit-tile").Last).ToBeInViewportAsync(new() { Ratio = 1 });
        await chair.ShootAsync("tiles");

        await phone.Page.GotoAsync($"/room/{session.Id}");
        await Expect(phone.At("own-unit")).ToContainTextAsync("1/3");
        await phone.ShootAsync("tiles-line");
        await phone.At("own-unit").ClickAsync();
        var (lateRow, illRow) = (
            phone.Page.Locator($"li[data-member='{late.Id}']"),
            phone.Page.Locator($"li[data-member='{ill.Id}']")
        );
        await Expect(illRow).ToContainTextAsync("未激活");
        await Expect(lateRow).ToContainTextAsync("还没提醒 · 没有开通手机提醒");
        await phone.ShootAsync("tiles-names");
        await lateRow.GetByTestId("unit-remind").ClickAsync();
        await Expect(lateRow).ToContainTextAsync("已提醒");
        await illRow.GetByTestId("unit-excuse").ClickAsync();
        await phone.AnswerAsync("出差");
        await phone.At("unit-excused").Locator("summary").ClickAsync();
        await Expect(illRow).ToContainTextAsync("出差");
        await phone.CheckAccessAsync("tiles-names");
        await phone.TapAsync("amend-excuse");
        await phone.At("amend-reason").FillAsync("点错了");
        await phone.TapAsync("amend-excuse-send");
        await illRow.GetByTestId("unit-on-site").ClickAsync();

        var tile = chair.Page.Locator($"[data-node='{branch}']");
        await Expect(tile).ToContainTextAsync("2/3");
        await tile.ClickAsync();
        await Expect(chair.At("unit-absent")).ToContainTextAsync("已提醒");
        await Expect(chair.At("unit-remind")).ToHaveCountAsync(0);
        await phone.At("unit-inside").Locator("summary").ClickAsync();
        await phone.ShootAsync("tiles-marked");
        await illRow.GetByTestId("unit-mistaken").ClickAsync();
        await Expect(chair.At("unit-absent")).ToContainTextAsync(ill.Name);
        await chair.ShootAsync("tiles-names");

        await chair.At("unit-close").ClickAsync();
        await chair.Page.SetViewportSizeAsync(360, 740);
        await chair.At("console-tab-units").ClickAsync();
        await Expect(tile).ToContainTextAsync("1/3");
        await chair.ShootAsync("tiles-narrow");
    }
}
