using System.Text.RegularExpressions;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class FirstDayTests
{
    private bool _studies = true;

    [Fact]
    public async Task With_every_optional_part_off_a_gathering_runs_to_signed_minutes_and_no_page_mentions_them()
    {
        _looksAtSetup = false;
        await using var secretary = await VisitAsync("plain", phone: false, link: await RunAsync());
        await NameAsync(secretary, secretary.Page.Url, "青禾党支部");
        await FoundBranchAsync(secretary);
        var invitations = new Uri(secretary.Page.Url).PathAndQuery;

        await secretary.OpenPlaceAsync("settings");
        foreach (var part in (string[])["study", "dues", "elections", "records"])
        {
            await secretary.At($"part-{part}").ClickAsync();
            await Expect(secretary.At($"part-{part}")).ToHaveAttributeAsync("aria-checked", "false");
            await Expect(secretary.Page.Locator("[role=switch][aria-busy=true]")).ToHaveCountAsync(0);
        }

        await Expect(secretary.Page.Locator("[role=switch][aria-checked=true]")).ToHaveCountAsync(0);
        _studies = false;
        var refused = new List<string>();
        secretary.Page.Response += (_, it) => refused.AddRange(it.Status == 403 ? [it.Url] : []);
        await secretary.GoAsync(invitations);
        await InviteAndMeetAsync(
            secretary,
            slips: 2,
            bySlip: "欧阳知秋",
            byCode: ("沈砚", "139 0001 0003"),
            expected: 3
        );

        var pages = await Navigation.ReadEveryPageAsync(secretary);
        Assert.InRange(pages.Count, 40, 100);
        string[] mentions =
        [
            .. pages
                .Where(static it => it.Key != "/org/settings")
                .SelectMany(static page => OptionalWords().Matches(page.Value).Select(it => $"{page.Key}: {it.Value}"))
                // The test's own poll is about studying.
                .Where(static it => !it.Contains("下次学习", StringComparison.Ordinal)),
        ];
        Assert.Empty(mentions);
        Assert.Empty(refused);
        await secretary.GoAsync("/me/dues");
        await secretary.At("switched-off").WaitForAsync();
    }

    [GeneratedRegex(
        @".{0,8}(学习|学时|微党课|培训|党费|经费|选举|评议|台账|报表|考核|任务书|覆盖|选聘|办事|预约|志愿服务|场地|\b([Dd]ues|[Ll]edger|[Qq]uiz|[Aa]ssessment|[Vv]enues|[Vv]olunteering)\b).{0,8}"
    )]
    private static partial Regex OptionalWords();
}
