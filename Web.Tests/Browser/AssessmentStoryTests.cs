using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The level above scores and confirms, and a secretary answers a finding and finds their file.</summary>
[Trait("Category", "Browser")]
public sealed class AssessmentStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task Rises_are_confirmed_in_one_step_and_a_finding_gets_its_plan()
    {
        await using var above = await hub.VisitAsync("assessment-above", phone: false);
        await above.ReturnAsync(hub.SignIns[6]);
        await above.GoAsync("/org/assessment");
        await above.At("assessed-line").First.GetByRole(Microsoft.Playwright.AriaRole.Link).ClickAsync();
        await above.At("judge").First.ClickAsync();
        await above.At("judge-score").FillAsync("70");
        await above.At("step-text").FillAsync("建成骑手驿站");
        await above.At("step-confirm").ClickAsync();
        await Expect(above.At("criterion").First).ToContainTextAsync("70.0");
        await above.ShootAsync("assessment");
        await above.At("tab-assessment").ClickAsync();
        await Expect(above.At("assessed-line")).ToHaveCountAsync(7);
        await above.At("confirm-all").ClickAsync();
        await above.At("step-confirm").ClickAsync();
        await Expect(above.At("assessed-line").GetByTestId("stars")).ToHaveCountAsync(7);

        await using var secretary = await hub.VisitAsync("assessment-secretary", phone: true);
        await secretary.ReturnAsync(hub.SignIns[4]);
        await secretary.GoAsync("/org/audits");
        await secretary.At("audit-line").GetByRole(Microsoft.Playwright.AriaRole.Link).ClickAsync();
        await secretary.At("finding-plan").ClickAsync();
        await secretary.At("finding-cause").FillAsync("时间只排在中午");
        await secretary.At("step-text").FillAsync("每季度一次安排在交接班时");
        await secretary.At("finding-day").FillAsync($"{TestDate.Now.AddDays(30):yyyy-MM-dd}");
        await secretary.ShootAsync("finding-plan");
        await secretary.At("step-confirm").ClickAsync();
        await Expect(secretary.At("finding-state").Last).ToContainTextAsync(secretary.Says("认可", "agree"));
        await secretary.TapAsync("place-back");
        await secretary.At("audit-line").WaitForAsync();
        await secretary.TapAsync("place-back", "to-files");
        await secretary.At("file").ClickAsync();
        await Expect(secretary.At("goal")).ToHaveCountAsync(2);
        await Look.LookAsync(secretary, "secretary-file", ".button");
    }
}
