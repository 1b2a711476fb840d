using System.Text.RegularExpressions;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The small tenant behind the real client.</summary>
public sealed class SmallHub : HubServer
{
    protected override bool ServesClient => true;
}

/// <summary>A branch's seven voters and the secretary above them, each on a device of their own.</summary>
[Trait("Category", "Browser")]
public sealed class MembersMeetingStoryTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private const string Branch = "b-story";

    /// <summary>
    /// The four candidates in stroke order, the two scrutineers, the secretary, and the person to be admitted.
    /// </summary>
    private static readonly string[] Names = ["丁宁", "王富", "王大利", "邓超", "孔亮", "尹青", "方敏", "毛遂"];

    private readonly List<Visitor> _people = [];

    private Visitor Chair => _people[6];

    private Visitor Above => _people[7];

    private List<Visitor> Phones => _people[..6];

    [Fact]
    public async Task Eight_people_admit_a_member_elect_a_committee_on_paper_and_on_phones_and_print_the_minutes()
    {
        await NominateAsync(suggests: Phones[4]);
        var console = await OpenMeetingAsync();
        await AdmitAsync();
        await ElectOnPaperAsync();

        // The level above doesn't confirm that result, so the branch elects again.
        await Above.At("election-cancel").ClickAsync();
        await Above.AnswerAsync("选票印制有误，请重新选举");
        await NominateAsync();
        await Chair.GoAsync(console);
        await ElectOnPhonesAsync();

        await Chair.At("console-close").ClickAsync();
        await Chair.AnswerAsync();
        await Chair.At("minutes-sign").ClickAsync();
        await Chair.AnswerAsync();
        await Chair.At("minutes-amend").WaitForAsync();
        var printed = await PrintedMinutes.ReadAsync(Chair);
        // The font shares some glyphs with Kangxi radicals, which is how the reader returns them.
        const string Votes =
            "[毛⽑]遂.*应到7.到会7.赞成6.反对1.弃权0.通过.*选举委员.*丁宁当选赞成7.*第2轮.*邓超当选赞成4.*选举书记.*王[大⼤]利当选赞成7.*选举书记.*丁宁当选赞成3";
        Assert.True(Regex.IsMatch(printed, Votes), printed);

        await Above.ShootAsync("election-confirm");
        await Above.At("election-confirm").ClickAsync();
        await StageAsync(Above, "confirmed");
        var committee = await hub.Services.GetRequiredService<OfficeService>().Running(Branch, hub.Clock.GetUtcNow());
        Assert.Equal(
            [("丁宁", Role.Secretary), ("王大利", Role.CommitteeMember), ("王富", Role.CommitteeMember)],
            committee.Select(static it => (it.Name, it.Role))
        );
    }

    public async Task InitializeAsync()
    {
        RosterMember[] members =
        [
            .. Names.Select(
                static (name, n) =>
                    new RosterMember(
                        $"m-story{n}",
                        RegistrationNumber.Mint(110_108, 2020, 7, n + 1),
                        name,
                        n < 7 ? Category.Full : Category.Candidate,
                        Relation.Registered,
                        Branch,
                        new DateOnly(2020, 7, 1),
                        null,
                        InitialCode.Hash(Person.Password),
                        false
                    )
            ),
        ];
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(
                new RosterPlan(
                    [new RosterNode(Branch, Tenant.Root, NodeKind.Branch, "望江站党支部", $"/{Tenant.Root}/{Branch}/")],
                    members,
                    [new RosterOffice(members[6].Id, Role.Secretary, Branch)]
                )
            );

        var (above, today) = (
            await hub.ActorAsync(Tenant.OfficerAbove),
            new HubCalendar().DateOf(hub.Clock.GetUtcNow())
        );
        var reviews = hub.Services.GetRequiredService<AdmissionReviews>();
        Assert.Null(
            await reviews.Introduce(
                above,
                members[7].Id,
                new NameIntroducers(Moves.Request(), [members[0].Id, members[1].Id])
            )
        );
        Assert.Null(await reviews.Record(above, members[7].Id, new RecordReview(Moves.Request(), today, "预审合格")));
        Assert.Null(
            await hub
                .Services.GetRequiredService<PhonePermissions>()
                .Set(above, Branch, new AllowPhones(Moves.Request(), "试点", today.AddDays(30)))
        );

        foreach (
            var (n, number) in members[..7].Select(static it => it.Number).Append(Tenant.OfficerAbove.Number).Index()
        )
        {
            _people.Add(await DemoHub.VisitAsync(hub.Origin, $"meeting-{n}", phone: n < 6, english: false));
            await _people[n].ReturnAsync((number, Person.Password));
        }
    }

    public Task DisposeAsync() => Task.WhenAll(_people.Select(static it => it.DisposeAsync().AsTask()));

    private async Task NominateAsync(Visitor? suggests = null)
    {
        await Task.WhenAll(Chair.GoAsync("/elections"), Above.GoAsync("/org/approvals"));
        await Chair.At("elections").GetByRole(AriaRole.Button).ClickAsync();
        await Chair.At("election-call").ClickAsync();
        if (suggests is not null)
        {
            await suggests.GoAsync("/");
            await suggests.At("notice-election").GetByRole(AriaRole.Link).ClickAsync();
            await TickAsync(suggests.At("suggest-people"), "邓超");
            await suggests.At("election-suggest").ClickAsync();
            await Expect(Chair.At("suggested")).ToContainTextAsync("邓超");
        }

        await TickAsync(Chair.At("pick-committeeMember"), "邓超", "王大利", "丁宁", "王富");
        await TickAsync(Chair.At("pick-secretary"), "丁宁");
        await Chair.ShootAsync("election-candidates");
        await Chair.At("election-order").ClickAsync();
        await Chair.At("election-propose").ClickAsync();
        await Above.At("matter-candidates").GetByRole(AriaRole.Link).ClickAsync();
        await Expect(Above.At("race-committeeMember")).ToContainTextAsync("丁宁、王富、王大利、邓超");
        await Above.At("election-consent").ClickAsync();
        await StageAsync(Chair, "voting");
    }

    private async Task<string> OpenMeetingAsync()
    {
        await Chair.GoAsync("/summon");
        await Chair.At("summon-kind-branchMeeting").CheckAsync();
        await Chair.At("summon-topic").FillAsync("接收预备党员和换届选举");
        await Chair.At("summon-submit").ClickAsync();
        await Chair.At("vote-panel").WaitForAsync();
        var console = new Uri(Chair.Page.Url).AbsolutePath;
        await Task.WhenAll(
            Phones.Select(phone => phone.GoAsync(console.Replace("console", "room", StringComparison.Ordinal)))
        );
        await Task.WhenAll(Phones.Select(static phone => phone.At("vote-standing").WaitForAsync()));
        await Chair.At("roster-filter").SelectOptionAsync("present");
        foreach (var name in Names[..7])
        {
            var mark = Chair.At("roster-row").Filter(new() { HasText = name }).GetByTestId("roster-on-site");
            await mark.ClickAsync();
            await Expect(mark).ToHaveTextAsync("离场");
        }

        return console;
    }

    private async Task AdmitAsync()
    {
        await Chair.At("vote-offer-admission").ClickAsync();
        await Chair.At("vote-note").FillAsync("工作踏实，群众反映好。");
        await Chair.At("vote-method-phone").CheckAsync();
        await Chair.At("vote-open").ClickAsync();
        await VoteAsync(voter => [voter == Phones[3] ? "no" : "aye"]);
        await Expect(Phones[0].At("vote-result")).ToContainTextAsync("通过：赞成 6，需 4");
    }

    private async Task ElectOnPaperAsync()
    {
        await AdoptAsync("纸质选票");
        await CountAsync(7, [7, 6, 4, 4]);
        await Expect(Chair.At("election-next")).ToContainTextAsync("王大利、邓超票数相等");
        await Chair.ShootAsync("election-tie");
        await CountAsync(7, [3, 4]);
        await CountAsync(3, [3]);
        await StageAsync(Above, "elected");
    }

    private async Task ElectOnPhonesAsync()
    {
        await AdoptAsync("手机投票");
        await Chair.At("election-phones").ClickAsync();
        await Expect(Phones[0].At("vote-row")).ToContainTextAsync(Names[..4]);
        await Phones[0].ShootAsync("election-ballot");
        await VoteAsync(static _ => ["aye", "aye", "aye", "no"]);
        // Three are too few for a secret vote on phones.
        await CountAsync(3, [3]);
        await StageAsync(Above, "elected");
    }

    private async Task AdoptAsync(string method)
    {
        await Chair.At("election-method").ClickAsync();
        await TickAsync(Chair.Page.GetByRole(AriaRole.Dialog), method, "孔亮", "尹青");
        await Chair.At("method-save").ClickAsync();
        await Chair.At("election-adopt").ClickAsync();
        await VoteAsync(static _ => ["aye"]);
    }

    private async Task VoteAsync(Func<Visitor, string[]> choices)
    {
        await Task.WhenAll(
            Phones
                .Append(Chair)
                .Select(async voter =>
                {
                    foreach (var (row, choice) in choices(voter).Index())
                    {
                        await voter.At($"vote-{choice}").Nth(row).CheckAsync();
                    }

                    await voter.At("vote-send").ClickAsync();
                    await voter.At("vote-done").WaitForAsync();
                })
        );
        await Expect(Chair.At("vote-ballots")).ToContainTextAsync("7");
        await Chair.At("vote-close").ClickAsync();
        await Chair.At("vote-close-confirm").ClickAsync();
        await Expect(Chair.At("vote-card")).ToHaveCountAsync(0);
    }

    private async Task CountAsync(int papers, int[] ayes)
    {
        await Chair.At("election-paper").ClickAsync();
        await Chair.At("count-enter").ClickAsync();
        (string Field, int Count)[] figures =
        [
            ("issued", papers),
            ("returned", papers),
            ("valid", papers),
            ("invalid", 0),
            .. ayes.SelectMany(
                (count, row) =>
                    new[] { ($"{row}-ayes", count), ($"{row}-noes", papers - count), ($"{row}-abstentions", 0) }
            ),
        ];
        foreach (var (field, count) in figures)
        {
            await Chair.At($"count-{field}").FillAsync($"{count}");
        }

        await Chair.At("count-save").ClickAsync();
        await Task.WhenAll(Phones[4..].Select(static scrutineer => scrutineer.At("count-confirm").ClickAsync()));
        await Expect(Chair.At("vote-card")).ToHaveCountAsync(0);
    }

    private static async Task TickAsync(ILocator within, params string[] labels)
    {
        foreach (var label in labels)
        {
            await within.GetByLabel(label, new() { Exact = true }).CheckAsync();
        }
    }

    private static Task StageAsync(Visitor person, string stage) =>
        Expect(person.At("election")).ToHaveAttributeAsync("data-stage", stage);
}
