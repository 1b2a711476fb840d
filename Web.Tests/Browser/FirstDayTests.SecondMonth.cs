using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The mistakes of a second month, each mended from the page where it shows.</summary>
public sealed partial class FirstDayTests
{
    private const int MaxMendingClicks = 6;

    [Fact]
    public async Task A_secretary_mends_each_mistake_on_the_roster_in_a_few_steps()
    {
        _looksAtSetup = false;
        await using var secretary = await VisitAsync("mender", phone: false, await RunAsync());
        await NameAsync(secretary, secretary.Page.Url, "青禾党支部");
        await ImportAsync(
            secretary,
            await WriteRosterAsync(
                "林望舒,书记,13900010001",
                "欧阳知秋,纪检委员,13900010002",
                "沈研,,13900010003",
                "何永军,,13900010004",
                "何永君,,",
                "乔木,,13900010005",
                "卫长风,,13900010006"
            )
        );
        await SignInAsync(secretary, people: "7");
        await PressAsync(secretary.At("slips-print"));
        var slip = await secretary
            .At("slip")
            .Filter(new() { HasText = "欧阳知秋" })
            .GetByTestId("qr")
            .GetAttributeAsync("data-address");
        await using var second = await VisitAsync("second", phone: true, slip);
        await second.At("first-password").FillAsync(Password);
        await second.At("join-submit").ClickAsync();
        await second.At("nav-now").WaitForAsync();

        await secretary.Page.GotoAsync("/org/import");
        await secretary
            .At("import-file")
            .SetInputFilesAsync(await WriteRosterAsync("外人甲,,13900019001", "外人乙,,13900019002"));
        await secretary.At("import-confirm").ClickAsync();
        await secretary.At("import-done").WaitForAsync();
        await secretary.Page.RunAndWaitForDownloadAsync(() => secretary.At("import-codes").ClickAsync());
        await secretary.GoAsync("/org/members");
        await Expect(secretary.At("roster-row")).ToHaveCountAsync(9);

        await MendAsync(rows: 7, async () =>
        {
            await PressAsync(secretary.At("import-undo"));
            await Expect(secretary.At("undo-going")).ToContainTextAsync("外人甲");
            await LookAsync(secretary, "import-undo");
            await PressAsync(secretary.At("import-undo-send"));
        });
        await MendAsync(rows: 6, async () =>
        {
            await ChooseAsync("何永军", "何永君");
            await LookAsync(secretary, "roster");
            await PressAsync(secretary.At("roster-merge"));
            await TypeAsync(secretary.At("merge-reason"), "导入时写错了名字");
            await LookAsync(secretary, "roster-merge");
            await PressAsync(secretary.At("roster-merge-send"));
        });
        await MendAsync(rows: 5, async () =>
        {
            await ChooseAsync("乔木");
            await PressAsync(secretary.At("roster-remove"));
            await TypeAsync(secretary.At("remove-reason"), "不是本支部的人");
            await PressAsync(secretary.At("roster-remove-send"));
        });
        await MendAsync(rows: 5, async () =>
        {
            await ChooseAsync("何永军", "沈研");
            await PressAsync(secretary.At("roster-group"));
            await TypeAsync(secretary.At("group-name"), "第一党小组");
            await PressAsync(secretary.At("roster-group-send"));
            await Expect(RowOf("第一党小组")).ToHaveCountAsync(2);
        });
        await MendAsync(rows: 5, async () =>
        {
            await PressAsync(RowOf("沈研").GetByTestId("file-line"));
            await PressAsync(secretary.At("file-change"));
            await TypeAsync(secretary.At("edit-name"), "沈砚");
            await LookAsync(secretary, "member-edit");
            await PressAsync(secretary.At("file-change-send"));
            await Expect(RowOf("沈砚")).ToHaveCountAsync(1);
            await Expect(secretary.At("change").First).ToContainTextAsync("沈研");
        });

        await secretary.GoAsync("/org/former");
        await secretary.GoAsync("/org/members");
        await MendAsync(rows: 5, async () =>
        {
            await ChooseAsync("卫长风");
            await PressAsync(secretary.At("roster-end"));
            await LookAsync(secretary, "roster-end");
            await PressAsync(secretary.At("roster-end-send"));
            await PressAsync(secretary.At("outcome-changes"));
            await Expect(secretary.At("change").First).ToContainTextAsync("欧阳知秋");
            await LookAsync(secretary, "roster-changes");
            await secretary.GoAsync("/org/members");
        });
        await second.GoAsync("/org/roster-changes");
        await second.TapAsync("change-confirm", "change-confirm-send");
        await Expect(second.At("change")).ToHaveCountAsync(0);

        await secretary.TapAsync("to-former");
        await Expect(secretary.At("former")).ToContainTextAsync("卫长风");
        await LookAsync(secretary, "former");
        await secretary.TapAsync("former-restore", "former-restore-send");
        await Expect(secretary.At("former")).ToHaveCountAsync(0);
        await secretary.GoAsync("/org/members");
        await Expect(RowOf("卫长风")).ToHaveCountAsync(1);
        Assert.True(_faults.Count == 0, string.Join("\n", _faults));

        ILocator RowOf(string text) => secretary.At("roster-row").Filter(new() { HasText = text });

        async Task ChooseAsync(params string[] names)
        {
            foreach (var name in names)
            {
                await PressAsync(RowOf(name).GetByRole(AriaRole.Checkbox));
            }
        }

        async Task MendAsync(int rows, Func<Task> steps)
        {
            _clicks = 0;
            await steps();
            await Expect(secretary.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
            await Expect(secretary.At("roster-row")).ToHaveCountAsync(rows);
            Assert.InRange(_clicks, 1, MaxMendingClicks);
        }
    }

    private async Task<string> WriteRosterAsync(params string[] people)
    {
        var path = _folder[$"花名册{people.Length}.csv"];
        await File.WriteAllLinesAsync(
            path,
            ["组织,类别,姓名,党内职务,手机", .. people.Select(static it => $"青禾党支部,正式党员,{it}")]
        );
        return path;
    }
}
