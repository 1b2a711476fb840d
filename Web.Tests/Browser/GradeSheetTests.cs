using Platform.Core;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A secretary enters last December's evaluation on a phone.</summary>
[Trait("Category", "Browser")]
public sealed class GradeSheetTests(SmallHub hub) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task Thirteen_people_are_graded_on_one_sheet_and_the_secretary_by_the_level_above()
    {
        var secretary = await hub.AddSecretaryAsync();
        for (var added = 0; added < 12; added++)
        {
            await hub.AddMemberAsync(secretary.Node);
        }

        var year = new HubCalendar().DateOf(hub.Clock.GetUtcNow()).Year - 1;
        await using var phone = await DemoHub.VisitAsync(hub.Origin, "grades", phone: true, english: false);
        await phone.ReturnAsync((secretary.Number, Person.Password));
        await phone.GoAsync($"/org/elections?node={secretary.Node}&year={year}");
        await phone.TapAsync("evaluations-start");
        await phone.Page.GetByLabel("纸质").CheckAsync();
        await phone.At("evaluation-day").FillAsync($"{year}-12-18");
        await phone.ShootAsync("evaluation-start");
        await phone.TapAsync("evaluation-start", "evaluation-uncounted");

        await Expect(phone.At("grade-line")).ToHaveCountAsync(13);
        await Expect(phone.At("grade-sheet").Locator("input:checked")).ToHaveCountAsync(0);
        await phone.TapAsync("grade-excellent");
        await phone.ShootAsync("grade-sheet");
        await phone.TapAsync("rest-qualified");
        await phone.At("note").FillAsync("经支委会研究评定");
        await phone.ShootAsync("grade-sheet-rest");
        await phone.CheckAccessAsync("grade-sheet");

        // The level above grades the same person meanwhile, and the secretary keeps their own choice.
        var path = $"/api{new Uri(phone.Page.Url).AbsolutePath}";
        var best = (await phone.At("grade-excellent").First.GetAttributeAsync("name"))!;
        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"{path}/grade",
            new
            {
                requestId = Moves.Request(),
                member = best,
                grade = "qualified",
                reason = "党委评定",
            }
        );
        await phone.TapAsync("sheet-save", "clash-mine", "clash-save");
        await Expect(phone.At("sheet-undecided")).ToContainTextAsync("只差你本人");

        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"{path}/sheet",
            new
            {
                requestId = Moves.Request(),
                restQualified = true,
                reason = "党委评定",
            }
        );
        await phone.TapAsync("evaluation-release");
        await phone.AnswerAsync();
        await Expect(phone.At("own-grade")).ToHaveTextAsync("你的等次：合格");
        await phone.ShootAsync("grades-released");

        using var summary = await WordFile.GetAsync(
            hub,
            secretary,
            (await phone.At("evaluation-summary").GetAttributeAsync("href"))!
        );
        Assert.Equal([$"{year}年度民主评议党员汇总表"], summary.Styled("Title"));
        Assert.Contains("评定结果|优秀1人，合格12人，基本合格0人，不合格0人。", summary.Rows);
    }
}
