using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class AppealTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_member_appeals_on_a_phone_the_desk_answers_and_only_the_member_says_that_it_is_solved()
    {
        await using var phone = await hub.VisitAsync("appeal-member", phone: true);
        await using var desk = await hub.VisitAsync("appeal-desk", phone: false);
        await phone.ReturnAsync(hub.SignIns[3]);
        await desk.ReturnAsync(hub.SignIns[0]);
        await desk.GoAsync("/org/cases");

        await phone.GoAsync("/branch");
        await phone.At("tab-services").ClickAsync();
        await Expect(phone.At("to-appeal")).ToBeVisibleAsync();
        await phone.ShootAsync("services");
        await phone.At("to-appeal").ClickAsync();
        await phone.At("appeal-other").ClickAsync();
        await phone.At("appeal-body").SelectOptionAsync(new Microsoft.Playwright.SelectOptionValue { Index = 1 });
        await phone.At("appeal-day").FillAsync("2020-05-04");
        await phone.At("appeal-subject").FillAsync("对延长预备期不服");
        await phone.At("appeal-text").FillAsync("没有告诉我原因。");
        // The 纪检委员 would have it first. Named, they leave it to the desk.
        await Expect(phone.At("case-readers")).ToContainTextAsync(desk.Name);
        await phone.At("appeal-names").FillAsync(Inspector(await phone.At("case-readers").InnerTextAsync()));
        await phone.ShootAsync("appeal-form");
        await phone.At("appeal-send").ClickAsync();

        await desk.At("case-row").Filter(new() { HasText = "对延长预备期不服" }).ClickAsync();
        await desk.At("step-accept").ClickAsync();
        await Expect(phone.At("case")).ToHaveAttributeAsync("data-state", "accepted");
        await desk.ShootAsync("case-desk");
        await desk.At("step-answer").ClickAsync();
        await desk.At("outcome-sentBack").CheckAsync();
        foreach (var field in new[] { "findings", "decision", "rule", "remedy" })
        {
            await desk.At($"answer-{field}").FillAsync("支部重新讨论，并听取本人意见。");
        }

        await desk.At("step-send").ClickAsync();

        await Expect(phone.At("case-answer")).ToContainTextAsync("支部重新讨论");
        await phone.ShootAsync("case-answered");
        await phone.CheckAccessAsync("case");
        await Expect(desk.At("step-solved")).ToHaveCountAsync(0);
        await phone.At("step-solved").ClickAsync();
        await Expect(desk.At("case")).ToHaveAttributeAsync("data-state", "solved");
    }

    private static string Inspector(string readers) =>
        string.Concat(
            readers.Split('：')[^1].Split('、').Where(static it => it.Contains("纪检", StringComparison.Ordinal))
        );
}
