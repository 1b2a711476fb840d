using Platform.Core;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A branch that begins at the end of its year.</summary>
public sealed partial class FirstDayTests
{
    private const int Payers = 120;
    private const int MaxDuesClicks = 9;

    [Fact]
    public async Task A_branch_brings_in_eleven_months_holds_a_meeting_takes_its_dues_and_downloads_the_handbook()
    {
        var today = HubCalendar.Usual.DateOf(TestDate.Now);
        var first = new DateOnly(today.Year, today.Month, 1).AddMonths(-11);
        _looksAtSetup = false;
        await using var secretary = await VisitAsync("year", phone: false, await RunAsync());
        await NameAsync(secretary, secretary.Page.Url, "青禾党支部");
        await ImportAsync(
            secretary,
            await WriteRosterAsync([
                "林望舒,书记,13900010001",
                "欧阳知秋,财务委员,13900010002",
                .. Enumerable.Range(0, Payers).Select(static nth => $"{NameOf(nth)},,{PhoneOf(nth)}"),
            ])
        );
        await SignInAsync(secretary, people: "122");
        await secretary.TapAsync("slips-print");
        var slip = secretary.At("slip").Filter(new() { HasText = "欧阳知秋" }).GetByTestId("qr");
        await using var finance = await VisitAsync(
            "finance",
            phone: false,
            await slip.GetAttributeAsync("data-address")
        );
        await secretary.TapAsync("invite-finish");
        await finance.At("first-password").FillAsync(Password);
        await finance.TapAsync("join-submit");
        await finance.At("nav-now").WaitForAsync();

        await BringInMeetingsAsync(secretary, first);
        await HoldOneLiveAsync(secretary);
        await TakeDuesAsync(finance, today);

        await secretary.GoAsync($"/org/handbook?from={first:O}&to={today:O}");
        await Expect(secretary.At("handbook-records")).ToContainTextAsync("11");
        await LookAsync(secretary, "handbook");
        var download = await secretary.Page.RunAndWaitForDownloadAsync(() => secretary.TapAsync("handbook-download"));
        using var book = new WordFile(await File.ReadAllBytesAsync(await download.PathAsync()));
        Assert.Equal(
            11,
            book.Styled("Mark").Count(static it => it.StartsWith("补录（林望舒", StringComparison.Ordinal))
        );
        Assert.Equal(12, book.Rows.Count(static it => it.StartsWith("主　题|", StringComparison.Ordinal)));
        Assert.Contains("地　点|三楼会议室", book.Rows);
        Assert.True(_faults.Count == 0, string.Join("\n", _faults));
    }

    private async Task BringInMeetingsAsync(Visitor secretary, DateOnly first)
    {
        await secretary.GoAsync("/org/backfills");
        await ImportTableAsync(
            secretary,
            "会议时间,会议类型,会议主题,地点,参加人员,主要内容",
            Enumerable
                .Range(0, 11)
                .Select(nth => $"{first.AddMonths(nth):O} 14:00,主题党日,第{nth + 1}期学习,活动室,全体,学习党章")
        );
        await Expect(secretary.At("backfill-meeting")).ToHaveCountAsync(11);
        await LookAsync(secretary, "backfill-batch");
        await secretary.TapAsync("backfill-sign-all", "ask-confirm");
        await Expect(secretary.At("backfill-state")).ToHaveAttributeAsync("data-drafts", "0");
    }

    private static async Task HoldOneLiveAsync(Visitor secretary)
    {
        await secretary.TapAsync("nav-summon", "summon-quick", "ask-confirm");
        await Expect(secretary.Page).ToHaveURLAsync(Gathering());
        await secretary.TapAsync("console-close", "ask-confirm");
        await secretary.At("record-place").FillAsync("三楼会议室");
        await secretary.TapAsync("minutes-sign", "ask-confirm");
        await secretary.At("minutes-amend").WaitForAsync();
    }

    private async Task TakeDuesAsync(Visitor finance, DateOnly today)
    {
        await finance.GoAsync("/org/dues?tab=import");
        await ImportTableAsync(
            finance,
            "姓名,基数,起始月份",
            Enumerable.Range(0, Payers).Select(nth => $"{NameOf(nth)},4000,{today.Year}年{today.Month}月")
        );
        await finance.At("import-done").WaitForAsync();
        await finance.GoAsync("/");

        _clicks = 0;
        await PressAsync(finance.At("nav-dues"));
        await PressAsync(finance.At("tab-dues-sheet"));
        await PressAsync(finance.At("sheet-all"));
        await Expect(finance.At("sheet-total")).ToContainTextAsync("4,800");
        await LookAsync(finance, "dues-sheet");
        await PressAsync(finance.At("sheet-confirm"));
        await Expect(finance.At("sheet-done")).ToContainTextAsync($"{Payers}");
        Assert.InRange(_clicks, 1, MaxDuesClicks);
    }

    private async Task ImportTableAsync(Visitor visitor, string heads, IEnumerable<string> rows)
    {
        var path = _folder[$"{visitor.Name}-table.csv"];
        await File.WriteAllLinesAsync(path, rows.Prepend(heads));
        await visitor.At("import-file").SetInputFilesAsync(path);
        await visitor.TapAsync("import-confirm");
    }
}
