using System.Collections.Concurrent;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Gatherings;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The page 参与, for the secretary of a committee with sixty branches and for the secretary of one of them.</summary>
[Trait("Category", "Browser")]
public sealed class SixtyBranchesStoryTests(SmallHub hub) : IClassFixture<SmallHub>
{
    [Fact]
    public async Task A_secretary_answers_her_four_questions_one_click_from_Today_and_a_branch_disputes_its_cell()
    {
        await ImportBranchesAsync();
        await using var desk = await VisitAsync("sixty-desk", Tenant.OfficerAbove, phone: false, "/org/participation");
        await desk.Page.SetViewportSizeAsync(1440, 900);
        await desk.At("participation-empty").WaitForAsync();
        await Expect(desk.At("participation-row")).ToHaveCountAsync(61);

        // The open page follows a meeting that ends.
        await HoldMeetingWithPromiseAsync();
        await Expect(desk.At("participation-line")).ToContainTextAsync("60 个支部中 1 个自己开了会");
        var running = await hub.OpenAsync("旺季排班怎么办");
        await hub.SubmitAsync(running, new Enter(await hub.ActorAsync(Tenant.Officer), "desk"));

        await Expect(desk.At("participation-meeting")).ToContainTextAsync("旺季排班怎么办");
        await Expect(desk.At("summon-banner")).ToHaveCountAsync(0);

        await using var phone = await VisitAsync("sixty-phone", Tenant.OfficerAbove, phone: true, "/");
        await desk.TapAsync("nav-now");
        await AnswerFourQuestionsAsync(desk);
        await AnswerFourQuestionsAsync(phone);
        await SeeSeatTakenAsync(desk, running);
        await OpenCellAndReloadAsync(desk);
        await DisputeAsync(desk);
    }

    private static ILocator RowOfBranch(Visitor visitor) =>
        visitor.At("participation-row").Filter(new() { HasText = Tenant.BranchName });

    private static async Task AnswerFourQuestionsAsync(Visitor secretary)
    {
        await Expect(secretary.At("now-participation-line")).ToContainTextAsync("1 个支部正在开会");
        await Expect(secretary.At("now-live-card")).ToHaveCountAsync(0);
        await Look.LookAsync(secretary, "participation-today");

        await secretary.TapAsync("now-participation-line");

        (string TestId, string Answer)[] answers =
        [
            ("participation-meeting", "旺季排班怎么办"),
            ("participation-line", "60 个支部中 1 个自己开了会"),
            ("participation-line", "5 人中有 2 人至少参加了一次"),
            ("participation-promises", "已办结 0 件，在办 1 件，逾期 0 件"),
        ];
        foreach (var (testId, answer) in answers)
        {
            await Expect(secretary.At("participation").GetByTestId(testId)).ToContainTextAsync(answer);
            await Expect(secretary.At(testId)).ToBeInViewportAsync();
        }

        await Expect(secretary.At("participation-row")).ToHaveCountAsync(61);
        await Expect(secretary.At("participation").Locator("a[href^='/room'], a[href^='/console']"))
            .ToHaveCountAsync(0);
        await ExpectNoNamesAsync(secretary);
        await Look.LookAsync(secretary, "participation");
    }

    private async Task SeeSeatTakenAsync(Visitor secretary, string gathering)
    {
        var seats = RowOfBranch(secretary).GetByTestId("participation-seats");
        await Expect(seats).ToContainTextAsync("1/5");
        var requests = new ConcurrentQueue<string>();
        secretary.Page.Request += (_, request) => requests.Enqueue(request.Url);

        await hub.SubmitAsync(gathering, new Enter(await hub.ActorAsync(Tenant.Member), "phone"));

        await Expect(seats).ToContainTextAsync("2/5");
        Assert.DoesNotContain(requests, static it => it.Contains("/participation", StringComparison.Ordinal));
    }

    private static async Task OpenCellAndReloadAsync(Visitor secretary)
    {
        await secretary.At("participation-kinds").SelectOptionAsync("required");
        await secretary.At("participation-empty").WaitForAsync();
        await secretary.At("participation-kinds").SelectOptionAsync("flash");
        await Expect(RowOfBranch(secretary)).ToContainTextAsync("40%");
        await RowOfBranch(secretary).GetByTestId("participation-cell").Last.ClickAsync();
        await Expect(secretary.At("participation-held")).ToContainTextAsync("应到 5，实到 2");

        await secretary.Page.ReloadAsync();

        await Expect(secretary.At("participation-held")).ToContainTextAsync("班车怎么调");
        await Expect(secretary.At("participation-kinds")).ToHaveValueAsync("flash");
        await Expect(secretary.At("participation-dispute")).ToHaveCountAsync(0);
        await ExpectNoNamesAsync(secretary);
        await Look.LookAsync(secretary, "participation-cell");
        await secretary.TapAsync("participation-close");

        await secretary.GoAsync($"/org/attendance?node={Tenant.Root}");
        await Expect(secretary.At("attendance-above").GetByRole(AriaRole.Link)).ToHaveTextAsync("参与");
    }

    private async Task DisputeAsync(Visitor above)
    {
        await using var branch = await VisitAsync("sixty-branch", Tenant.Officer, phone: true, "/");
        await branch.OpenPlaceAsync("participation");
        await Expect(branch.At("participation-row")).ToContainTextAsync("40%");
        await branch.TapAsync("participation-cell", "participation-dispute", "dispute-write");
        await branch.At("dispute-grounds").FillAsync("有一位同志当天已经转出");
        await Expect(branch.At("case-readers")).ToContainTextAsync(Tenant.OfficerAbove.Name);
        await Look.LookAsync(branch, "participation-dispute");
        await branch.TapAsync("dispute-send");
        await Expect(branch.At("appealed")).ToContainTextAsync("有异议的数字");

        await above.GoAsync(new Uri(branch.Page.Url).AbsolutePath);
        await Expect(above.Page.Locator("main")).ToContainTextAsync("到会率 40%（实到 2，应到 5）");
    }

    private static async Task ExpectNoNamesAsync(Visitor secretary)
    {
        var text = await secretary.At("participation").TextContentAsync();
        Assert.All(Tenant.People, it => Assert.DoesNotContain(it.Name, text, StringComparison.Ordinal));
    }

    /// <summary>Fills the tenant's two branches up to sixty, with a member in each.</summary>
    private Task ImportBranchesAsync()
    {
        Person[] people =
        [
            .. Enumerable
                .Range(3, 58)
                .Select(static n => new Person($"of{n}", 100 + n, $"b-{n}", Category.Full, Relation.Registered)),
        ];
        var branches = people.Select(static it => new RosterNode(
            it.Node,
            Tenant.Root,
            NodeKind.Branch,
            $"第{it.Serial - 100}支部",
            $"/{Tenant.Root}/{it.Node}/"
        ));
        return hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([.. branches], [.. people.Select(Tenant.RowOf)], []));
    }

    /// <summary>Two of the first branch's five come, and its secretary adopts an opinion.</summary>
    private async Task HoldMeetingWithPromiseAsync()
    {
        var member = await hub.ActorAsync(Tenant.Member);
        var round = await HeldRound.OpenAsync(hub, await hub.OpenAsync("班车怎么调"), member);
        var opinion = await round.GiveAsync(member, "末班车推迟半小时。");
        await round.AdvanceAsync(RoundStage.Closed);
        var due = new HubCalendar().DateOf(hub.Clock.Now()).AddDays(20);
        await round.ActAsync(
            Tenant.Officer,
            opinion,
            "reply",
            new
            {
                kind = "adopted",
                text = "调整班车时刻。",
                owner = Tenant.Officer.Id,
                due,
            }
        );
        await hub.SubmitAsync(round.Gathering, new Close(round.Chair));
        await hub.Services.GetRequiredService<FigureCounting>().CatchUp("/", default);
    }

    private async Task<Visitor> VisitAsync(string name, Person person, bool phone, string page)
    {
        var visitor = await DemoHub.VisitAsync(hub.Origin, name, phone, english: false);
        await visitor.ReturnAsync((person.Number, Person.Password));
        await visitor.GoAsync(page);
        return visitor;
    }
}
