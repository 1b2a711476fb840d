using Microsoft.Playwright;
using Platform.Http;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// Every screen as it opens, in every window, by day and by night, in large type and in both languages. One person opens
/// each screen once in a language and changes the window: stories look only at what comes up on the way.
/// </summary>
[Trait("Category", "Browser")]
public sealed class EveryScreenTests(DemoHub hub) : IClassFixture<DemoHub>
{
    /// <summary>Headings and rows name units, and those have Chinese names.</summary>
    private const string Labels = "legend,[role=tab],thead th,.button,.field > label,.field > span";

    private const string Planned = "g-planned000000000000000";

    private static readonly string[] Officers =
    [
        "/org",
        "/org/tree",
        "/org/enterprises",
        "/stats",
        "/census",
        "/org/transfers",
        "/org/dues",
        "/org/dues-sheet",
        "/org/funds",
        "/org/dues-policy",
        "/org/pocket",
        "/org/leavers",
        "/org/safekeeping",
        "/org/cards",
        "/org/unit-transfer",
        "/org/coverage",
        "/org/instructors",
        "/org/visits",
        "/org/coverage-policy",
        "/org/grid-card/b-demogrid00000000000000",
        "/meetings",
        "/org/participation",
        "/org/attendance",
        "/org/year-plan",
        "/org/unseen",
        "/org/settings",
        "/org/policies",
        "/org/identity",
        "/org/ledger",
        "/org/handbook",
        "/org/year-end",
        "/org/year-people",
        "/org/record-form",
        "/org/forms",
        "/org/bulletins",
        "/org/results",
        "/org/figures",
        "/org/assessment",
        "/org/criteria",
        "/org/audits",
        "/org/audits/ba-demo",
        "/org/tasks",
        "/org/tasks/tb-demo",
        "/org/files",
        "/org/contracts",
        "/org/attestations",
        "/org/selections",
        "/org/selections/sl-demo",
        "/org/invite",
        "/org/elections",
        "/org/approvals",
        "/elections/el-demo-above",
        "/org/offices",
        "/org/members",
        "/org/roster-changes",
        "/org/former",
        "/org/birthdays",
        "/org/development",
        "/org/voting",
        "/org/late-entry",
        "/org/backfills",
        "/org/declarations",
        "/org/import",
        "/org/export",
        "/org/corrections",
        "/org/filings",
        "/org/audit",
        "/org/virtual",
        "/org/texts",
        "/operate",
        "/desk",
        "/summon",
        "/org/study",
        "/org/chats",
        "/org/lessons",
        "/org/cases",
        "/org/agencies",
        "/org/desk-duty",
        "/org/case-limits",
        "/org/report-policy",
        "/org/year",
        "/org/duty-policy",
        "/org/hours",
        "/org/classes",
        "/org/classes/edit",
        "/org/volunteering",
        "/org/rota",
        "/activities/all/ac-demo-bid",
        "/activities/all/ac-demo-aid",
    ];

    private static readonly string[] Members =
    [
        "/study/lessons",
        "/study/lessons/new",
        "/study/lessons/y-demo000000000000000000",
        "/services/suggest",
        "/services/forum",
        "/services",
        "/services/requests",
        "/services/appeal",
        "/services/code",
        "/me/work",
        "/me/life",
        "/me/year-end",
        "/me/programs",
        "/",
        "/study",
        "/study/quiz",
        "/study/choices",
        "/study/articles",
        "/study/s-demo000000000000000008",
        "/points",
        "/meetings",
        "/me",
        "/me/profile",
        "/me/requests",
        "/me/settings",
        "/guide/member",
        "/me/rights",
        "/me/sights",
        "/me/changes",
        "/me/privacy",
        "/me/notices",
        "/me/account",
        "/me/reading",
        "/me/month",
        "/me/data",
        "/ask",
        "/transfer",
        "/transfer/new",
        "/card/new",
        "/groups",
        "/me/dues",
        "/branch/funds",
        "/groups/find",
        "/groups/new/virtual",
        "/groups/new/life",
        "/register",
        "/find",
        "/search",
        "/declare",
        "/declare/status",
        "/guest/g-none",
        "/password",
        "/forgot",
        "/accessibility",
        "/join",
        $"/meeting/{Planned}",
        "/decisions",
        $"/check-in/{Planned}",
        "/elections",
        "/elections/el-demo",
        "/posts/pe-demo-vote",
        "/evaluations/ev-demo-grades",
        "/selections",
        "/study/training",
        "/study/classes/tc-demo-running",
        "/study/bases/tb-demo",
        "/activities/all",
        "/activities/all/ac-demo-joint",
        "/activities/projects",
        "/activities/projects/pj-demo-long",
        "/activities/volunteering",
        "/activities/volunteering/st-demo",
        "/activities/venues/vn-demo",
        "/services/appointments/dd-demo",
    ];

    [Fact]
    public async Task Screens_of_a_gathering_and_of_its_members_hold_the_design()
    {
        var (secretary, phone, english) = await OrderTests.GatherAsync(
            hub,
            "旺季夜班，安全先从哪里改起",
            listsAbsent: true
        );
        await using var _ = secretary;
        await using var __ = phone;
        await using var ___ = english;
        await OrderTests.MakeAsync(secretary, "先改哪一项", anonymous: false, "poll-open-now");
        await english.At("hand-raise").ClickAsync();
        await phone.SayAsync("三号门的灯今天就换，叉车分道线周三晚上重新画，大家看看还有什么要补充。");
        await phone.At("poll-pinned").WaitForAsync();
        var gathering = secretary.Page.Url.Split('/')[^1];

        List<string> faults =
        [
            .. await Look.EverywhereAsync(secretary, "console", fills: true),
            .. await Look.EverywhereAsync(phone, "room", fills: true),
        ];
        await AtOnceAsync(secretary, "console-again", "console-queue", "console-polls", "composer");
        await AtOnceAsync(phone, "room-attended", "poll-vote", "question-text", "composer", "hand-raise");
        await secretary.Page.SetViewportSizeAsync(360, 740);
        Assert.Empty(
            await secretary
                .At("roster-row")
                .Locator("p")
                .EvaluateAllAsync<string[]>(
                    "all => all.filter(it => it.scrollWidth > it.clientWidth).map(it => it.innerText)"
                )
        );
        await secretary.At("console-tab-stream").ClickAsync();
        Assert.InRange(
            (await secretary.At("room-message").Locator(".bubble").First.BoundingBoxAsync())!.Width,
            250,
            320
        );
        await ReachAsync(phone);
        await EarnAsync(phone);
        await ReadBackAsync(phone);
        await secretary.GoAsync("/hall/" + gathering);
        await Expect(secretary.At("hall-poll")).ToContainTextAsync("先改哪一项");
        await Expect(secretary.At("nav-now")).ToHaveCountAsync(0);
        faults.AddRange(await Look.EverywhereAsync(secretary, "hall", from: 768, fills: true));
        // The last window is 1920 px wide: what is smaller than 28 px there is not read from the last row.
        Assert.Empty(
            await secretary.Page.EvaluateAsync<string[]>(
                """
                () => [...document.querySelectorAll('.hall *')]
                  .filter(it => [...it.childNodes].some(one => one.nodeType === 3 && one.data.trim()) && parseFloat(getComputedStyle(it).fontSize) < 28)
                  .map(it => `${it.innerText}: ${getComputedStyle(it).fontSize}`)
                """
            )
        );
        // On a wall 3 m wide, seen from 6 m away, a phone has then 4 pixels for each square of the code.
        // It is found and measured in one step, because the next code replaces the element.
        await secretary.At("qr").WaitForAsync();
        Assert.InRange(
            await secretary.Page.EvaluateAsync<double>(
                """
                () => {
                  const code = document.querySelector('[data-testid=qr]')
                  return code.getBoundingClientRect().width / code.viewBox.baseVal.width
                }
                """
            ),
            10,
            20
        );
        await secretary.CheckAccessAsync("hall");
        // Everybody sees the wall: it says who speaks, and not who is here, who leads or who has raised a hand.
        var source = await secretary.Page.ContentAsync();
        Assert.DoesNotContain(new[] { secretary, phone, english }, it =>
            source.Contains(it.Name, StringComparison.Ordinal)
        );
        faults.AddRange(await InterruptAsync(secretary, phone, english));
        await PlanAsync(secretary, gathering);
        faults.AddRange(await WalkAsync(phone, Members));
        faults.AddRange(await WalkAsync(english, Members, again: true));
        Assert.True(faults.Count == 0, string.Join("\n", faults));
    }

    [Fact]
    public async Task Screens_of_officers_hold_the_design()
    {
        await using var officer = await hub.VisitAsync("officer", phone: false);
        await officer.Page.GotoAsync("/");
        await officer.At("sign-in-number").WaitForAsync();
        List<string> faults = [.. await Look.EverywhereAsync(officer, "/sign-in")];
        await officer.SignInAsync(hub.SignIns[6]);
        faults.AddRange(await WalkAsync(officer, Officers));
        await officer.Page.EvaluateAsync("localStorage.setItem('hub.locale', 'en')");
        await officer.Page.GotoAsync("/");
        await officer.Page.Locator("main h1").First.WaitForAsync();
        faults.AddRange(await WalkAsync(officer, Officers, again: true));
        Assert.True(faults.Count == 0, string.Join("\n", faults));
    }

    /// <summary>Plans a meeting for the people of the running one.</summary>
    private static async Task PlanAsync(Visitor secretary, string running)
    {
        var api = secretary.Context.APIRequest;
        var brief = (await (await api.GetAsync($"/api/gatherings/{running}")).JsonAsync())!.Value;
        var (node, opensAt) = (
            brief.GetProperty("node").GetString(),
            brief.GetProperty("opensAt").GetInt64() + TimeSpan.MillisecondsPerDay
        );
        var answer = await api.PostAsync(
            "/api/gatherings",
            new APIRequestContextOptions
            {
                DataObject = new
                {
                    id = Planned,
                    node,
                    subtree = true,
                    type = "branchMeeting",
                    topic = "Next year",
                    opensAt,
                    place = "二楼活动室",
                    agenda = new[] { new { title = "讨论工作计划" } },
                },
                Headers = new Dictionary<string, string> { [OwnOrigin.Header] = "1" },
            }
        );
        Assert.True(answer.Ok, await answer.TextAsync());
    }

    /// <summary>
    /// Whoever holds the phone in one hand speaks, votes and raises a hand with its thumb: nothing of it stands in the
    /// upper third.
    /// </summary>
    private static async Task ReachAsync(Visitor phone)
    {
        await phone.Page.SetViewportSizeAsync(360, 740);
        await phone.At("poll-pinned").GetByTestId("poll-vote").WaitForAsync();
        Assert.Empty(
            await phone.Page.EvaluateAsync<string[]>(
                """
                () => [false, true].flatMap(large => {
                  document.documentElement.classList.toggle('large-type', large)
                  return ['poll-option', 'poll-vote', 'composer', 'hand-raise']
                    .filter(it => document.querySelector(`[data-testid=${it}]`).getBoundingClientRect().top < innerHeight / 3)
                })
                """
            )
        );
    }

    /// <summary>On a desktop a meeting is followed without scrolling.</summary>
    private static async Task AtOnceAsync(Visitor visitor, params string[] parts)
    {
        await visitor.Page.SetViewportSizeAsync(1440, 900);
        await visitor.Page.EvaluateAsync("document.documentElement.classList.remove('large-type')");
        foreach (var part in parts)
        {
            var box = await visitor.At(part).First.BoundingBoxAsync();
            Assert.True(box is { Height: > 0 } && box.Y + box.Height <= 900, $"{part} is out of sight.");
        }
    }

    /// <summary>Points come later than the words that earned them: nothing has to move for them.</summary>
    private static async Task EarnAsync(Visitor phone)
    {
        await phone.At("message-points").First.WaitForAsync();
        foreach (var width in new[] { 360, 768, 1440 })
        {
            await phone.Page.SetViewportSizeAsync(width, 900);
            Assert.Empty(
                await phone.Page.EvaluateAsync<string[]>(
                    """
                    () => {
                      const places = () => [...document.querySelectorAll('.bubble, .bubble p, [data-testid=composer]')].map(it => JSON.stringify(it.getBoundingClientRect()))
                      const after = places()
                      document.querySelectorAll('[data-testid=message-points]').forEach(it => { it.hidden = true })
                      const before = places()
                      document.querySelectorAll('[data-testid=message-points]').forEach(it => { it.hidden = false })
                      return after.filter((it, at) => it !== before[at])
                    }
                    """
                )
            );
        }

        await phone.Page.SetViewportSizeAsync(360, 740);
    }

    /// <summary>
    /// Another summons comes into the room while the network is away: both take a place of their own.
    /// </summary>
    private static async Task<IReadOnlyList<string>> InterruptAsync(Visitor secretary, Visitor phone, Visitor english)
    {
        await secretary.GoAsync("/summon");
        // In Latin letters: buttons of Today name it, and the English ones are searched for Chinese.
        await secretary.At("summon-topic").FillAsync("Roll call");
        await secretary.SummonAsync();
        await phone.At("summon-banner").WaitForAsync();
        await phone.GoOfflineAsync();
        await Expect(phone.At("connection")).ToHaveAttributeAsync("data-state", "offline");
        var faults = await Look.EverywhereAsync(phone, "room, summoned and offline", fills: true);
        await phone.Context.SetOfflineAsync(false);
        await Expect(phone.At("connection")).ToHaveAttributeAsync("data-state", "live");
        await phone.At("summon-banner").GetByRole(AriaRole.Button).ClickAsync();
        await english.At("summon-banner").GetByRole(AriaRole.Button).ClickAsync();
        return faults;
    }

    /// <summary>The way back to the latest message has a place of its own.</summary>
    private static async Task ReadBackAsync(Visitor phone)
    {
        await phone.SayAsync(string.Join('\n', Enumerable.Repeat("三号门的灯今天就换。", 80)));
        await phone.At("room-log").EvaluateAsync("log => { log.scrollTop = -500 }");
        await phone.At("room-latest").WaitForAsync();
        var (log, latest) = (
            await phone.At("room-log").BoundingBoxAsync(),
            await phone.At("room-latest").BoundingBoxAsync()
        );
        Assert.True(latest!.Y >= log!.Y + log.Height, "The way back to the latest message covers what is read.");
        await phone.At("room-latest").ClickAsync();
        await Expect(phone.At("room-latest")).ToHaveCountAsync(0);
    }

    /// <summary>One look at all of them tells more than the first that is wrong.</summary>
    private static async Task<IReadOnlyList<string>> WalkAsync(Visitor visitor, string[] screens, bool again = false)
    {
        var faults = new List<string>();
        // What a reader's machine meets does not hang on the language.
        visitor.Judged &= !again;
        foreach (var path in screens)
        {
            await visitor.GoAsync(path);
            await Expect(visitor.Page.Locator("main h1").First, $"{path} has no heading").ToBeAttachedAsync();
            await visitor.LoadedAsync();
            Assert.Equal(path, new Uri(visitor.Page.Url).AbsolutePath);
            faults.AddRange(await Look.EverywhereAsync(visitor, path, again: again));
            faults.AddRange((await Look.ReadAsync(visitor, Labels)).Select(fault => $"{path}: {fault}"));
            try
            {
                await visitor.CheckAccessAsync(path, contrast: false);
            }
            catch (Xunit.Sdk.XunitException wrong)
            {
                faults.Add(wrong.Message);
            }
        }

        return faults;
    }
}
