using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// What a month costs a secretary. Each test has a new branch with a committee of three, and a February of its own.
/// </summary>
[Trait("Category", "Browser")]
public sealed class SecretarysMonthTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private const string Counting = """
        const count = (what, n) => (sessionStorage[what] = Number(sessionStorage[what] ?? 0) + n)
        addEventListener('pointerdown', () => count('taps', 1), true)
        addEventListener('input', (it) => count('digits', it.data?.match(/\d/g)?.length ?? 0), true)
        """;

    private static readonly HubCalendar Calendar = new();
    private readonly List<Actor> _committee = [];
    private Person _secretary = null!;
    private Period _month;
    private string _form = "";

    public async Task InitializeAsync()
    {
        _secretary = await hub.AddSecretaryAsync();
        _month = Period.From(Cycle.Month, new DateOnly(Calendar.DateOf(hub.Clock.Now()).Year + 1, 2, 1));
        RosterMember[] others =
        [
            .. Enumerable
                .Range(1, 2)
                .Select(n => new RosterMember(
                    Moves.NewId("m-"),
                    RegistrationNumber.Mint(110_108, 2021, n, _secretary.Serial),
                    $"委员{n}",
                    Category.Full,
                    Relation.Registered,
                    _secretary.Node,
                    null,
                    null,
                    null,
                    false
                )),
        ];
        await Get<RosterWriter>()
            .ImportAsync(
                new RosterPlan(
                    [],
                    [.. others],
                    [.. others.Select(static it => new RosterOffice(it.Id, Role.CommitteeMember, it.Node))]
                )
            );
        GoTo(Calendar.At(_month.First.AddDays(2), new TimeOnly(8, 30)));
        _committee.AddRange(
            (
                await Get<IOrganisationStore>().Actors([_secretary.Id, .. others.Select(static it => it.Id)], default)
            ).Values
        );
        await Get<DutyUpdater>().Settle(_secretary.Node);
        (var refusal, _form) = await Get<FormService>()
            .Issue(
                await hub.ActorAsync(Tenant.OfficerAbove),
                Tenant.Root,
                new IssueForm(
                    Moves.Request(),
                    "月度报告",
                    "党委会决定",
                    "掌握组织生活",
                    _month.Id,
                    _month.Next.First.AddDays(2),
                    ["duties", "attendance"],
                    null,
                    Repeats: true
                )
            );
        Assert.Null(refusal);
    }

    public async Task DisposeAsync() =>
        Assert.Null(
            await Get<FormService>()
                .Withdraw(await hub.ActorAsync(Tenant.OfficerAbove), _form, new WithdrawForm(Moves.Request()))
        );

    [Fact]
    public async Task A_theme_day_with_a_lesson_a_committee_meeting_and_the_report_take_at_most_12_taps_and_no_digit()
    {
        await using var desk = await DemoHub.VisitAsync(hub.Origin, "month", phone: false, english: false);
        await desk.Context.AddInitScriptAsync(Counting);
        await OpenDeskAsync();
        await TakeUpAsync("duty", "主题党日");
        await desk.At("duty-with-lesson").Locator("..").ClickAsync();
        await desk.At("duty-summon").ClickAsync();
        await TakeUpAsync("duty", "支委会");
        await desk.At("duty-summon").ClickAsync();
        await desk.At("to-cases").WaitForAsync();

        await HoldAsync();
        await OpenDeskAsync();
        foreach (var line in new[] { "2 份纪要", "的纪要没签" })
        {
            await TakeUpAsync("minutes", line);
            await desk.At("minutes-duties")
                .Locator("input:checked")
                .First.WaitForAsync(new LocatorWaitForOptions { State = WaitForSelectorState.Attached });
            await desk.At("minutes-sign").ClickAsync();
            await desk.At("to-cases").WaitForAsync();
        }

        GoTo(Calendar.At(_month.Next.First, new TimeOnly(8, 30)));
        await OpenDeskAsync();
        await TakeUpAsync("form", "月度报告");
        await Expect(desk.At("ratio-duties")).ToContainTextAsync("2/2");
        await Expect(desk.At("ratio-attendance")).ToContainTextAsync("3/3");
        Assert.Empty(await Look.EverywhereAsync(desk, "report"));
        await desk.At("report-send").ClickAsync();
        await desk.At("report-sent").WaitForAsync();

        var counted = await desk.Page.EvaluateAsync<int[]>(
            "[Number(sessionStorage.taps), Number(sessionStorage.digits ?? 0)]"
        );
        Assert.InRange(counted[0], 1, 12);
        Assert.Equal(0, counted[1]);
        Assert.Equal([DutyIds.CommitteeMeeting, DutyIds.Lesson, DutyIds.ThemeDay], await DoneAsync());

        // Days have passed, and the session with them.
        async Task OpenDeskAsync()
        {
            await BrowserClock.SetAsync(desk.Context, hub.Clock);
            await desk.ReturnAsync((_secretary.Number, Person.Password));
            await desk.Page.GotoAsync("/org");
        }

        Task TakeUpAsync(string kind, string words) =>
            desk.At($"matter-{kind}")
                .Filter(new LocatorFilterOptions { HasText = words })
                .GetByRole(AriaRole.Link)
                .ClickAsync();
    }

    [Fact]
    public async Task When_the_kind_of_a_signed_gathering_is_amended_the_duty_the_ledger_and_the_next_report_agree()
    {
        using var secretary = await hub.CallAsync(_secretary);
        var present = string.Join(',', _committee.Select(static it => $"\"{it.Member}\""));
        var id = (
            await secretary.PostAsync(
                $"/api/nodes/{_secretary.Node}/backfills",
                $$"""
                {"requestId":"{{Moves.Request()}}","type":"themeDay","topic":"植树","heldAt":{{hub.Clock.Now().AddDays(
                    -1
                ).ToUnixTimeMilliseconds()}},"minutes":60,"present":[{{present}}]}
                """
            )
        )
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("meeting")
            .GetString();
        (await secretary.PostAsync($"/api/gatherings/{id}/minutes", """{"version":1,"remarks":""}""")).Expect(
            HttpStatusCode.OK
        );
        Assert.Equal([DutyIds.ThemeDay], await DoneAsync());
        Assert.Equal(1, (await ReportAsync(_form)).Figures[0].Numerator);
        (
            await secretary.PostAsync(
                $"/api/forms/{_form}/reports/{_secretary.Node}",
                $$"""{"requestId":"{{Moves.Request()}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);

        (
            await secretary.PostAsync(
                $"/api/gatherings/{id}/minutes",
                """{"version":2,"remarks":"","reason":"是党课","type":"lesson"}"""
            )
        ).Expect(HttpStatusCode.OK);
        var sent = await ReportAsync(_form);
        Assert.Equal((1, 0), (sent.Figures[0].Numerator, Assert.Single(sent.Changed).Now.Numerator));
        Assert.Equal([DutyIds.Lesson], await DoneAsync());
        Assert.Equal(
            (id, GatheringType.Lesson),
            (await LedgerAsync()).Lessons.Select(static it => (it.Id, it.Kind)).Single()
        );

        // The lesson is the quarter's, which ends in March.
        GoTo(Calendar.At(_month.Next.First.AddDays(3), new TimeOnly(8, 30)));
        await Get<FormClock>().Turn();
        var next = await ReportAsync(
            (
                await Get<HubDatabase>()
                    .First<string>($"select id from report_form where series = {_form} and period = {_month.Next.Id}")
            )!
        );
        Assert.Equal(
            (1, 1, 0),
            (
                next.Figures[0].Numerator,
                Assert.Single(next.Adjustments).Was.Numerator,
                next.Adjustments[0].Now.Numerator
            )
        );
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private void GoTo(DateTimeOffset moment) => hub.Clock.Advance(moment - hub.Clock.Now());

    private async Task<ReportView> ReportAsync(string form) =>
        (await Get<ReportService>().Read(await hub.ActorAsync(_secretary), form, _secretary.Node))!;

    private async Task<YearLedger> LedgerAsync() =>
        await Get<LedgerQueries>()
            .Read(
                await hub.ActorAsync(_secretary),
                (await Get<IOrganisationStore>().Node(_secretary.Node, default))!,
                Period.From(Cycle.Year, _month.First)
            );

    private async Task<string[]> DoneAsync() =>
        [
            .. (await LedgerAsync())
                .Duties.Where(static it => it.State == DutyState.Done)
                .Select(static it => it.Duty)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>What happens in the gatherings themselves does not count.</summary>
    private async Task HoldAsync()
    {
        var planned = await Get<HubDatabase>()
            .Query<(string Id, DateTimeOffset At)>(
                $"select id, opens_at from gathering where node = {_secretary.Node} order by opens_at"
            );
        Assert.Equal(2, planned.Count);
        foreach (var together in planned.GroupBy(static it => it.At, static it => it.Id))
        {
            GoTo(together.Key.AddSeconds(1));
            foreach (var id in together)
            {
                await hub.GrainFactory.GetGrain<IGatheringGrain>(id).Tick();
                await hub.SubmitAsync(id, [.. _committee.Select(static it => new Enter(it, "d"))]);
            }

            hub.Clock.Elapse(TimeSpan.FromMinutes(25));
            foreach (var id in together)
            {
                await hub.SubmitAsync(id, new Close(await hub.ActorAsync(_secretary)));
            }
        }
    }
}
