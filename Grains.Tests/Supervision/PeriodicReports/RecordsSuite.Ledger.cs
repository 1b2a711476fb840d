using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Modules.Supervision;
using Platform.Core;

namespace Grains.Tests.Supervision;

public abstract partial class RecordsSuite
{
    [Fact]
    public async Task A_holiday_entered_later_moves_a_deadline_on_the_desk()
    {
        await EnterAsync("分拣提速");
        var days = KnownCalendar.With(HubCalendar.Usual.DateOf(Get<WorkingDays>().EndOf(Now, 1)).AddDays(-1));
        await ActivatorUtilities.CreateInstance<WorklistDeadlines>(hub.Services, days).RecountDeadlines();
        Assert.Equal(
            Get<WorkingDays>().EndOf(Now, 6),
            Assert.Single(await LinesAsync(_secretary, WorkItemKind.Result)).Due
        );
    }

    [Fact]
    public async Task A_result_waits_five_working_days_for_the_secretary_and_earns_no_points()
    {
        var (id, results) = (await EnterAsync("分拣提速"), Get<ResultService>());
        var line = Assert.Single(await LinesAsync(_secretary, WorkItemKind.Result));
        Assert.Equal(("分拣提速", Get<WorkingDays>().EndOf(Now, 5)), (line.Title, line.Due));
        var confirm = new DecideResult(People.Request(), ResultState.Confirmed, null);
        Assert.Equal(ResultRefusals.Secretary, await results.Decide(_people.Officer, id, confirm));
        Assert.Equal(
            ResultRefusals.Reason,
            await results.Decide(_secretary, id, confirm with { State = ResultState.Returned })
        );
        Assert.Null(await results.Decide(_secretary, id, confirm));
        Assert.Equal(
            ResultRefusals.Decided,
            await results.Decide(await HolderAsync(_people.Branch, Role.Deputy), id, confirm)
        );
        Assert.Empty(await LinesAsync(_secretary, WorkItemKind.Result));
        Assert.Equal(
            0,
            await hub.Database.First<int>(
                $"select (select count(*) from ledger where member = {_people.Member.Member}) + (select count(*) from award_due where member = {_people.Member.Member})"
            )
        );

        Assert.Null(await results.Leave(_people.Member, id));
        Assert.Empty(Assert.Single((await LedgerAsync()).Results).People);
        var entry = new EnterResult(People.Request(), null, "专利", Today, null, null);
        Assert.Equal(
            ResultRefusals.Link,
            (await results.Enter(_people.Member, entry with { Link = "javascript:alert(1)" })).Refusal
        );
        Assert.Equal(
            ResultRefusals.People,
            (await results.Enter(_people.Member, entry with { People = [_people.Above.Member] })).Refusal
        );
        Assert.Equal(
            ResultRefusals.Day,
            (await results.Enter(_people.Member, entry with { Day = Today.AddDays(1) })).Refusal
        );
    }

    [Fact]
    public async Task The_ledger_has_the_years_gatherings_and_shows_136_results_as_136()
    {
        await HoldAsync(GatheringType.Lesson, Today.AddDays(-1), "每周三巡查");
        await EnterAsync("还没确认");
        (DateOnly Day, string Id)[] rows =
        [
            .. Enumerable.Repeat(Today, 136).Append(Today.AddYears(-1)).Select(static day => (day, Scene.Id("rs-"))),
        ];
        Assert.Null(
            await Get<CommandRunner>()
                .Run(
                    new Changes().Insert(
                        $"result (id, node, title, day, link, entered_by, at, due_at, state)",
                        rows,
                        it => $"{it.Id}, {_people.Branch.Id}, '成果', {it.Day}, '', '', 0, 0, 'Confirmed'"
                    )
                )
        );
        var ledger = await LedgerAsync();
        var lesson = Assert.Single(ledger.Gatherings);
        Assert.Equal(
            (GatheringType.Lesson, 2, 3, true, "每周三巡查"),
            (lesson.Kind, lesson.Present, lesson.Expected, lesson.Valid, Assert.Single(lesson.Decisions))
        );
        Assert.Equal(lesson, Assert.Single(ledger.Lessons));
        Assert.Equal(136, ledger.Results.Length);
        Assert.Equal(
            new ResultCount(_people.Branch.Id, _people.Branch.Name, 136),
            Assert.Single((await Get<LedgerQueries>().Read(_people.Above, RowOf(_people.Root), Year)).ResultCounts)
        );
    }

    [Fact]
    public async Task A_bulletin_is_drafted_from_facts_names_people_only_with_their_consent_and_does_the_duty()
    {
        GoTo(Period.From(Cycle.Quarter, Today).Next.First.AddDays(9));
        var (bulletins, reading, quarter) = (
            Get<BulletinService>(),
            Get<BulletinQueries>(),
            Period.From(Cycle.Quarter, Today)
        );
        var named = await _people.ActorAsync((await _people.Scene.MemberAsync(_people.Branch, "赵海峰")).Id);
        await HoldAsync(GatheringType.ThemeDay, Today.AddDays(-1));
        var id = (
            await bulletins.Draft(_secretary, _people.Branch.Id, new DraftBulletin(People.Request(), quarter.Id))
        ).Result;
        Assert.Null(await reading.Read(_people.Member, id));
        var words = new WriteBulletin(
            People.Request(),
            1,
            "本季度党务公开",
            "感谢赵海峰同志。" + new string('长', 5_000),
            Publish: true
        );
        Assert.Equal(
            BulletinRefusals.Title,
            await bulletins.Write(_secretary, id, words with { Title = "向赵海峰学习" })
        );
        Assert.Null(await bulletins.Write(_secretary, id, words));

        async Task<string> ReadAsync() => (await reading.Read(_people.Member, id))!.Words.TrimEnd('长');
        Assert.Equal("感谢某同志。", await ReadAsync());
        Assert.Null(await bulletins.Agree(named, id, new AgreeToName(true)));
        Assert.Equal(words.Words, (await reading.Read(_people.Member, id))!.Words);
        Assert.Null(await bulletins.Agree(named, id, new AgreeToName(false)));
        Assert.Equal("感谢某同志。", await ReadAsync());

        await HoldAsync(GatheringType.Lesson, Today);
        Assert.Equal([new HeldKind(GatheringType.ThemeDay, 1)], (await reading.Read(_people.Member, id))!.Facts.Held);
        Assert.Equal(
            "本季度党务公开",
            Assert.Single((await Get<Readership>().Week(_people.Member, null)).Bulletins!).Title
        );
        async Task<DutyState> DutyAsync() =>
            (await LedgerAsync()).Duties.Single(it => it.Duty == DutyIds.Bulletin && it.Period == quarter.Id).State;
        Assert.Equal(DutyState.Done, await DutyAsync());
        Assert.Null(await bulletins.Withdraw(_secretary, id, new WithdrawBulletin(People.Request())));
        Assert.Equal((null, DutyState.Open), (await reading.Read(_people.Member, id), await DutyAsync()));
    }

    private Task<YearLedger> LedgerAsync() => Get<LedgerQueries>().Read(_secretary, RowOf(_people.Branch), Year);

    private async Task<string> EnterAsync(string title)
    {
        var (refusal, id) = await Get<ResultService>()
            .Enter(
                _people.Member,
                new EnterResult(People.Request(), null, title, Today, [_people.Member.Member], "https://example.org/1")
            );
        Assert.Null(refusal);
        return id;
    }
}
