using Platform.Core;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class YearlyStepsStoryTests(SmallHub hub) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task On_10_January_a_secretary_records_last_years_debrief_and_talks_and_plans_the_new_year()
    {
        var calendar = new HubCalendar();
        var last = calendar.DateOf(hub.Clock.Now()).Year;
        hub.Clock.Advance(calendar.At(new DateOnly(last + 1, 1, 10), new TimeOnly(9, 0)) - hub.Clock.Now());
        var secretary = await hub.AddSecretaryAsync();
        await hub.AddMemberAsync(secretary.Node);
        await hub.AddMemberAsync(secretary.Node);
        await using var desk = await DemoHub.VisitAsync(hub.Origin, "yearly", phone: false, english: false);
        await BrowserClock.SetAsync(desk.Context, hub.Clock);
        await desk.ReturnAsync((secretary.Number, Person.Password));
        var faults = new List<string>();

        await desk.Page.GotoAsync("/org/year");
        await desk.At($"duty-debrief-{last}").ClickAsync();
        await desk.At("late-start").FillAsync($"{last + 1}-01-08T14:00");
        await desk.At("late-minutes").FillAsync("60");
        await ExpectLastYearAsync();
        await desk.At("late-save").ClickAsync();
        await desk.At("minutes-duties").WaitForAsync();
        await ExpectLastYearAsync();
        await desk.At("minutes-sign").ClickAsync();
        await desk.AnswerAsync();
        await desk.At("minutes-amend").WaitForAsync();
        await Expect(desk.At("for-year-tag")).ToContainTextAsync($"{last}");

        await desk.Page.GotoAsync("/org/year");
        await Expect(desk.At($"duty-debrief-{last}")).ToHaveAttributeAsync("data-state", "done");
        await desk.At($"duty-talks-{last}").ClickAsync();
        await desk.At("talk-add").First.ClickAsync();
        await desk.At("talk-day").FillAsync($"{last}-11-20");
        await desk.At("talk-note-text").FillAsync("希望多安排夜班同志参加学习");
        await desk.At("talk-add-send").ClickAsync();
        await Expect(desk.At("talk-line")).ToContainTextAsync("夜班同志");
        faults.AddRange(await Look.EverywhereAsync(desk, "talks"));
        await desk.At("person-record").ClickAsync();
        await Expect(desk.At("people-count")).ToContainTextAsync($"{last} 年度已谈 3 人，共 3 人");

        await desk.Page.GotoAsync($"/summon?planned&node={secretary.Node}&type=organisationalLife&forYear={last}");
        await ExpectLastYearAsync();
        await desk.TapAsync("summon-submit", "arrange-move");
        await desk.At("new-time-topic").FillAsync("专题组织生活会");
        await desk.At("new-time-save").ClickAsync();
        await Expect(desk.At("meeting").Locator("header")).ToContainTextAsync($"专题组织生活会计入 {last} 年度");
        await desk.At("arrange-repeat").ClickAsync();
        await Expect(desk.At("repeat-meeting")).ToHaveCountAsync(5);
        await desk.At("repeat-save").ClickAsync();
        await Expect(desk.At("meeting-series")).ToContainTextAsync("共 6 次");

        await desk.Page.GotoAsync("/org/year-plan");
        await desk.At("plan-topic").First.FillAsync("走访慰问老党员");
        await desk.At("rule-weekday").SelectOptionAsync("3");
        await Expect(desk.At("plan-proposed").Last).ToContainTextAsync("周三");

        faults.AddRange(await Look.EverywhereAsync(desk, "year-plan"));
        await desk.At("plan-accept").ClickAsync();
        await Expect(desk.At("plan-meeting")).ToHaveCountAsync(12 + 5);
        await Expect(desk.At("plan-meeting").First).ToContainTextAsync("走访慰问老党员");
        await desk.At("plan-withdraw").ClickAsync();
        await desk.At("plan-reason").FillAsync("改到周五");
        await desk.At("plan-withdraw-send").ClickAsync();
        await Expect(desk.At("plan-proposed")).ToHaveCountAsync(12);
        Assert.Empty(faults);

        Task ExpectLastYearAsync() => Expect(desk.At("for-year").Locator("input:checked")).ToHaveValueAsync($"{last}");
    }
}
