using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>Meetings, posts and branches are put right from the page where they show.</summary>
public sealed partial class FirstDayTests
{
    [Fact]
    public async Task A_committee_puts_a_meeting_a_post_and_a_branch_right()
    {
        _looksAtSetup = false;
        await using var secretary = await VisitAsync("righter", phone: false, await RunAsync());
        await NameAsync(secretary, secretary.Page.Url, "远山集团党委");
        var roster = _folder["花名册.csv"];
        await File.WriteAllLinesAsync(
            roster,
            [
                "组织,类别,姓名,党内职务,手机",
                "远山集团党委/机关党支部,正式党员,林望舒,党委书记,13900010001",
                "远山集团党委/车间党支部,正式党员,欧阳知秋,支部书记,13900010002",
                "远山集团党委/车间党支部,正式党员,沈砚,,13900010003",
            ]
        );
        await ImportAsync(secretary, roster);
        await SignInAsync(secretary, people: "3");
        await secretary.TapAsync("invite-finish");

        await StartReopenAndVoidAsync(secretary);
        await ReplaceSecretaryAsync(secretary, "车间党支部", "欧阳知秋", "沈砚");
        await MergeAndReadHistoryAsync(secretary, "车间党支部", "机关党支部", "沈砚");
        Assert.True(_faults.Count == 0, string.Join("\n", _faults));
    }

    private async Task StartReopenAndVoidAsync(Visitor secretary)
    {
        await secretary.GoAsync("/summon?planned");
        await secretary.At("summon-topic").FillAsync("年度学习计划");
        await secretary.At("summon-opens-at").FillAsync($"{TestDate.Now.AddDays(3):yyyy-MM-dd}T10:00");
        await secretary.TapAsync("summon-submit", "meeting-start", "ask-confirm", "console-close");
        await secretary.At("ending-warning").WaitForAsync();
        await LookAsync(secretary, "ending-warning");

        await secretary.TapAsync("ask-confirm");
        await secretary.At("meeting-reopen").WaitForAsync();
        await LookAsync(secretary, "meeting-remedies");
        await secretary.TapAsync(
            "meeting-reopen",
            "remedy-confirm",
            "console-close",
            "ask-confirm",
            "meeting-void-open"
        );
        await secretary.At("void-reason").FillAsync("误点了开始");
        await LookAsync(secretary, "meeting-voiding");
        await secretary.TapAsync("remedy-confirm");
        await Expect(secretary.Page).ToHaveURLAsync(Minutes());
        await Expect(secretary.At("meeting-void")).ToContainTextAsync("误点了开始");
        await LookAsync(secretary, "meeting-void");

        await secretary.TapAsync("meeting-restore-open", "remedy-confirm");
        await secretary.At("minutes-sign").WaitForAsync();
        await Expect(secretary.At("meeting-void")).ToHaveCountAsync(0);
    }

    private async Task ReplaceSecretaryAsync(Visitor secretary, string branch, string old, string next)
    {
        await secretary.GoAsync("/org/offices");
        var choice = secretary.At("desk-node").Locator("option").Filter(new() { HasText = branch });
        await secretary.At("desk-node").SelectOptionAsync((await choice.GetAttributeAsync("value"))!);
        await secretary.At("office-line").Filter(new() { HasText = old }).ClickAsync();
        await secretary.TapAsync("office-replace");
        await Expect(secretary.At("appoint-replaces")).ToContainTextAsync(old);
        await secretary.At("person-words").FillAsync(next);
        await secretary.TapAsync("person-search", "person-found");
        await secretary.At("term-began").FillAsync($"{TestDate.Now.AddYears(-1):yyyy-MM-dd}");
        await secretary.At("note").FillAsync("上级党委指派");
        await LookAsync(secretary, "office-replace");
        await secretary.TapAsync("appoint-confirm");
        await Expect(secretary.At("office-line")).ToContainTextAsync([next]);
        await Expect(secretary.At("office-line")).ToHaveCountAsync(1);
    }

    private async Task MergeAndReadHistoryAsync(Visitor secretary, string branch, string into, string officer)
    {
        await secretary.GoAsync("/org/tree");
        await secretary.At("tree-search").FillAsync(branch);
        await secretary.TapAsync("tree-hit");
        await Expect(secretary.At("tree-name")).ToHaveTextAsync(branch);
        await secretary.TapAsync("node-merge");
        await secretary.At("pick-search").FillAsync(into);
        await secretary.At("pick-hit").Filter(new() { HasText = into }).ClickAsync();
        await Expect(secretary.At("form-posts")).ToContainTextAsync(officer);
        await secretary.At("paper-number").FillAsync("远党〔2026〕12号");
        await LookAsync(secretary, "tree-merge");
        await secretary.TapAsync("form-submit");

        await secretary.At("node-history").GetByRole(AriaRole.Link, new() { Name = branch }).ClickAsync();
        await Expect(secretary.At("node-ended")).ToContainTextAsync(officer);
        await Expect(secretary.At("node-paper")).ToContainTextAsync("12号");
        await LookAsync(secretary, "tree-ended");
        await secretary.TapAsync("ended-attendance");
        await Expect(secretary.At("desk-node").Locator("option:checked")).ToContainTextAsync(branch);
    }

    [GeneratedRegex("/minutes/g-")]
    private static partial Regex Minutes();
}
