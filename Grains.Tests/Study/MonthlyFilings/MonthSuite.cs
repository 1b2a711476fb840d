using Grains.Gatherings;
using Grains.Members;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Modules.Study;
using Platform.Core;
using Platform.Storage;

namespace Grains.Tests.Study;

public sealed class SqliteMonthTests(SqliteGrains hub) : MonthSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresMonthTests(PostgresGrains hub) : MonthSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// What is counted of members in a month, who sees it, how it is frozen and filed, and how a figure is disputed.
/// </summary>
public abstract class MonthSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static int _requests;
    private readonly StudyFixture _scene = new(hub);
    private readonly HubCalendar _calendar = new();
    private Month _month;

    private MonthClose Closing => hub.Services.GetRequiredService<MonthClose>();

    private MonthLines Lines => hub.Services.GetRequiredService<MonthLines>();

    private CorrectionService Corrections => hub.Services.GetRequiredService<CorrectionService>();

    /// <summary>Each test has a month of its own, and begins at noon on its 8th.</summary>
    public async Task InitializeAsync()
    {
        var (running, closed) = (
            Month.From(_calendar.DateOf(hub.Clock.GetUtcNow())),
            Month.Parse(await hub.Database.First<string>($"select max(month) from month_close"))
        );
        _month = (closed is { } last && last.First > running.First ? last : running).Add(1);
        GoTo(_month.First.AddDays(7), new TimeOnly(12, 0));
        await _scene.SetAsync();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_month_before_the_first_filing_is_not_shown_as_still_to_be_filed()
    {
        await CloseAsync();
        Assert.True(
            await Lines.Get(_scene.Editor(_scene.Branch).Member, Month.From(new DateOnly(2020, 1, 1)))
                is { Filed: true, Figures: [] }
        );
    }

    [Fact]
    public async Task A_file_that_cannot_be_stored_keeps_the_month_open_and_holds_up_no_other()
    {
        await _scene.MemberAsync(_scene.Branch);
        await _scene.MemberAsync(_scene.Village);
        await Closing.Turn(hub.Clock.Now());
        GoTo(_month.Add(1).First.AddDays(1), TimeOnly.MinValue);
        Sql closed = $"select count(*) from month_close where month = {_month.Text}";
        await using (
            await UnwritableRows.InAsync(
                hub.Database,
                "month_file",
                "addressee",
                Addressees.Min(StringComparer.Ordinal)!
            )
        )
        {
            Assert.Equal(JobState.Failing, await hub.TurnAsync(Closing));
            Assert.Equal((2, 0L), ((await FilesAsync()).Count, await CountAsync(closed)));
        }

        hub.Clock.Advance(BadItems.SkipDuration);
        await hub.TurnAsync(Closing);
        Assert.Equal((3, 1L), ((await FilesAsync()).Count, await CountAsync(closed)));
    }

    [Fact]
    public async Task Each_figure_counts_what_the_rule_says_and_opens_to_the_events_behind_it()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        var (basics, theory, news) = (
            await PublishAsync("常识", StudyColumn.Basics),
            await PublishAsync("理论", StudyColumn.Theory),
            await PublishAsync("动态", StudyColumn.News)
        );
        for (var day = 0; day < 2; day++)
        {
            // Several visits on a day are one.
            await hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();
            await hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();
            // A hundred clicks on one item count as 1.
            await ReadAsync(member, basics, TimeSpan.FromSeconds(1), 100);
            // Opened, but for less than 5 s: a column, no item. News belong to no column and are not counted.
            await ReadAsync(member, theory, TimeSpan.FromSeconds(4));
            await ReadAsync(member, news, TimeSpan.FromMinutes(1));
            hub.Clock.Advance(TimeSpan.FromDays(1));
        }

        await ReflectAsync(basics, member, "我们站点九个人三名党员，主题党日总排不开班。");
        var article = Scene.Id("s-");
        Assert.Null(
            await _scene.Readers.Send(
                member,
                new SendArticle(
                    Request(),
                    article,
                    _scene.Branch.Id,
                    StudyColumn.Society,
                    "站点的一天",
                    "早上六点半开门。"
                )
            )
        );
        Assert.Null(await _scene.Study.Release(_scene.Editor(_scene.Branch), article, new StepItem(Request(), 1)));
        await SessionAsync(member, came: true, spoke: true);
        await SessionAsync(member, came: true);
        await SessionAsync(member, came: false);

        var line = (await Lines.Get(member.Member, _month))!;
        Assert.Equal([2, 4, 2, 1, 1, 0, 0, 1, 3, 2], line.Figures.Select(static it => it.Count));
        Assert.False(line.Filed);
        foreach (var (figure, count) in line.Figures.Select(static it => (it.Figure, it.Count)))
        {
            Assert.Equal(
                count,
                (await hub.Services.GetRequiredService<MonthFacts>().Events(member.Member, _month, figure)).Count
            );
        }

        // Titles can be cleared, and what they counted for stays.
        Assert.Null(await hub.Grains.GetGrain<IReadingGrain>(member.Member).Clear());
        Assert.Equal(
            [2L, 4L, 2L],
            (await Lines.Get(member.Member, _month)).Figures.Take(3).Select(static it => it.Count!.Value)
        );
        await CloseAsync();
        Assert.Equal((2, 4, 2, 1, 1, 1, 3, 2), await FiledAsync(member));
    }

    [Fact]
    public async Task Activists_holders_of_seats_and_guests_are_in_no_filing()
    {
        var people = new List<Actor>();
        foreach (var category in Enum.GetValues<Category>())
        {
            people.Add(await _scene.MemberAsync(_scene.Branch, category));
            await hub.Grains.GetGrain<IMemberGrain>(people[^1].Member).Visit();
        }

        await CloseAsync();
        foreach (var person in people)
        {
            var isFiled = Rights.IsPartyMember(person.Category);
            Assert.Equal(
                isFiled ? 1 : 0,
                await CountAsync(
                    $"select count(*) from month_line where member = {person.Member} and month = {_month.Text}"
                )
            );
            Assert.Equal(isFiled, (await Lines.Get(person.Member, _month)).Figures.Length > 0);
        }
    }

    [Fact]
    public async Task On_the_1st_everyone_sees_what_will_be_filed_and_at_midnight_to_the_2nd_it_is_frozen()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        await Closing.Turn(hub.Clock.Now());
        GoTo(_month.Last.AddDays(1), new TimeOnly(23, 59));
        Assert.Equal(_month, Lines.Shown(null));
        await SessionAsync(member, came: true, at: _calendar.At(_month.Last, new TimeOnly(20, 0)));
        await Closing.Turn(hub.Clock.Now());
        var line = await Lines.Get(member.Member, _month);
        Assert.Equal(
            (false, 1, _calendar.At(_month.Last.AddDays(2), TimeOnly.MinValue)),
            (line.Filed, line.Figures[^1].Count, line.FreezesAt)
        );

        GoTo(_month.Last.AddDays(2), TimeOnly.MinValue);
        Assert.Equal(_month.Add(1), Lines.Shown(null));
        await Closing.Turn(hub.Clock.Now());
        await SessionAsync(member, came: true, at: _calendar.At(_month.Last, new TimeOnly(21, 0)));
        line = await Lines.Get(member.Member, _month);
        Assert.Equal((true, 1L), (line.Filed, line.Figures[^1].Count));
    }

    [Fact]
    public async Task Closing_a_month_twice_gives_identical_bytes_and_one_filing_to_each_addressee_also_where_it_was_killed_half_way()
    {
        var members = new List<string>();
        for (var n = 0; n < 5; n++)
        {
            members.Add((await _scene.MemberAsync(n % 2 == 0 ? _scene.Branch : _scene.Village)).Member);
            await hub.Grains.GetGrain<IMemberGrain>(members[n]).Visit();
        }

        // The process dies when all lines are there and nothing is filed yet.
        hub.Commits.BreakBefore();
        await Assert.ThrowsAsync<InvalidOperationException>(CloseAsync);
        await hub.UpAsync();
        Assert.Equal(0, await CountAsync($"select count(*) from month_close where month = {_month.Text}"));
        await CloseAsync();
        var files = await FilesAsync();
        Assert.Equal(3, files.Count);

        // And when only some of the lines are there.
        members.Sort(StringComparer.Ordinal);
        await hub.Database.Execute($"delete from month_line where month = {_month.Text} and member > {members[2]}");
        await hub.Database.Execute($"delete from month_file where month = {_month.Text}");
        await hub.Database.Execute($"delete from month_close where month = {_month.Text}");
        await CloseAsync();
        await CloseAsync();
        Assert.Equal(files, await FilesAsync());
        Assert.Equal(
            3,
            await CountAsync($"select count(*) from filing where matter = {_month.Text} and addressee in {Addressees}")
        );
    }

    [Fact]
    public async Task A_line_goes_to_the_centre_and_where_the_member_takes_part_on_the_last_day_and_each_file_follows_the_one_before()
    {
        var courier = await _scene.MemberAsync(_scene.Village);
        await hub.Database.Execute(
            $"insert into membership (member, node, since, kind) values ({courier.Member}, {_scene.Branch.Id}, {hub.Clock.GetUtcNow()}, 'Card')"
        );
        await CloseAsync();
        Assert.Equal(
            (_scene.Centre.Id, _scene.Beijing.Id),
            Assert.Single(
                await hub.Database.Query<(string, string)>(
                    $"select distinct centre, office from month_line where member = {courier.Member} and month = {_month.Text}"
                )
            )
        );
        Assert.Equal(2, (await Lines.Get(courier.Member, _month)).Periods.Length);
        // The centre's own officers take part there: one body, one filing.
        Assert.Equal(
            1,
            await CountAsync(
                $"select count(*) from filing where matter = {_month.Text} and addressee = {_scene.Centre.Id}"
            )
        );

        var first = await FilesAsync();
        _month = _month.Add(1);
        await CloseAsync();
        var previous = await hub.Database.Query<(string, string)>(
            $"select addressee, previous from month_file where month = {_month.Text} and addressee in {Addressees} order by addressee"
        );
        Assert.Equal(first, previous);
    }

    [Fact]
    public async Task A_filing_is_sent_under_the_same_id_until_every_receipt_is_there()
    {
        await _scene.MemberAsync(_scene.Branch);
        await CloseAsync();
        hub.Filings.Away(2);
        hub.Filings.LoseReceipts(3);
        for (var turn = 0; turn < 12; turn++)
        {
            hub.Clock.Advance(TimeSpan.FromHours(1));
            await Closing.Turn(hub.Clock.Now());
        }

        var ids = await hub.Database.Query<string>(
            $"select id from filing where matter = {_month.Text} and addressee in {Addressees} and receipt is not null order by id"
        );
        Assert.Equal(Addressees.Order(StringComparer.Ordinal).Select(node => $"{_month}/{node}"), ids);
        Assert.Equal(
            ids,
            await hub.Database.Query<string>($"select id from filing_inbox where addressee in {Addressees} order by id")
        );

        var received = await hub
            .Services.GetRequiredService<ReceivedQueries>()
            .Get([_scene.Beijing.Id], hub.Clock.Now());
        var month = Assert.Single(received.Months);
        Assert.Equal(($"{_month}", "北京", 5L), (month.Month, month.Addressee, month.Sums[0].Members));
    }

    [Fact]
    public async Task What_comes_later_stands_in_the_next_filing_as_an_adjustment()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        await SessionAsync(member, came: true);
        await CloseAsync();
        await SessionAsync(member, came: true);
        var (closed, frozen) = (_month, await FilesAsync());
        _month = _month.Add(1);
        await CloseAsync();
        Assert.Equal(
            (1L, 1L, 0L),
            Assert.Single(
                await hub.Database.Query<(long, long, long)>(
                    $"""
                    select expected, attended, days from month_line where month = {_month.Text} and about = {closed.Text} and member = {member.Member}
                    """
                )
            )
        );
        var line = await Lines.Get(member.Member, closed);
        Assert.Equal(2, line.Figures[^1].Count);
        Assert.Equal($"{_month}", Assert.Single(line.Later).Month);

        // Once, and the frozen month is as it was.
        _month = _month.Add(1);
        await CloseAsync();
        Assert.Equal(
            0,
            await CountAsync(
                $"select count(*) from month_line where month = {_month.Text} and about <> month and member = {member.Member}"
            )
        );
        _month = closed;
        Assert.Equal(frozen, await FilesAsync());
    }

    [Fact]
    public async Task A_fact_that_comes_months_late_is_filed_once_without_a_dispute()
    {
        var (member, first) = (await _scene.MemberAsync(_scene.Branch), _month);
        await hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();
        for (var later = 0; later < 5; later++, _month = _month.Add(1))
        {
            if (later == 3)
            {
                await SessionAsync(member, came: true, at: hub.Clock.Now());
            }

            await CloseAsync();
        }

        var adjustment = Assert.Single((await Lines.Get(member.Member, first)).Later);
        Assert.Equal(first.Add(3).Text, adjustment.Month);
        Assert.Equal(
            [new MonthCount(MonthFigure.Expected, 1), new MonthCount(MonthFigure.Attended, 1)],
            adjustment.Figures
        );
    }

    [Fact]
    public async Task A_backfilled_meeting_is_filed_once_even_for_a_month_of_more_than_a_year_ago()
    {
        var (member, first, held) = (await _scene.MemberAsync(_scene.Branch), _month, hub.Clock.Now());
        await hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();
        await CloseAsync();
        await SessionAsync(member, came: true, at: held);
        await hub.Database.Execute(
            $"""
            insert into backfill (gathering, batch, node, type, topic, opens_at, closes_at)
            select gathering, 'bf-old', '', 'Lesson', '', {held}, {held} from roster_line where member = {member.Member}
            """
        );
        for (_month = first.Add(14); _month != first.Add(16); _month = _month.Add(1))
        {
            await CloseAsync();
        }

        var adjustment = Assert.Single((await Lines.Get(member.Member, first)).Later);
        Assert.Equal(first.Add(14).Text, adjustment.Month);
        Assert.Equal(
            [new MonthCount(MonthFigure.Expected, 1), new MonthCount(MonthFigure.Attended, 1)],
            adjustment.Figures
        );
    }

    [Fact]
    public async Task An_item_that_is_read_again_after_clearing_the_titles_still_counts_once_that_day()
    {
        var (member, item) = (await _scene.MemberAsync(_scene.Branch), await PublishAsync("常识", StudyColumn.Basics));
        for (var again = 0; again < 3; again++)
        {
            await ReadAsync(member, item, TimeSpan.FromMinutes(1));
            Assert.Null(await hub.Grains.GetGrain<IReadingGrain>(member.Member).Clear());
        }

        Assert.Equal(1, (await Lines.Get(member.Member, _month)).Figures[(int)MonthFigure.Items].Count);
        Assert.Equal(
            1,
            await CountAsync($"select count(*) from ledger where member = {member.Member} and rule = 'read'")
        );
        hub.Clock.Advance(TimeSpan.FromDays(2));
        await hub.Services.GetRequiredService<RetentionJob>().Delete(DataKind.Reading, hub.Clock.GetUtcNow());
        Assert.Equal(
            0,
            await CountAsync(
                $"select count(*) from reading where member = {member.Member} and coalesce(item, cleared_item) is not null"
            )
        );
    }

    [Fact]
    public async Task A_disputed_figure_is_decided_by_an_officer_who_did_not_enter_it_then_once_one_level_up()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        var (secretary, above) = (_scene.Editor(_scene.Branch), _scene.Editor(_scene.Beijing));
        var session = await SessionAsync(member, came: false);
        await hub.Database.Execute(
            $"insert into excuse (gathering, member, reason, excused_by, at) values ({session}, {member.Member}, 'Work', {secretary.Member}, {hub.Clock.Now()})"
        );
        var about = $"{_month}/attended";
        var (refusal, id) = await Corrections.File(
            member.Member,
            new FileCorrection(Request(), CorrectionField.Figure, null, null, about)
        );
        Assert.Null(refusal);
        var open = Assert.Single(await Corrections.OfMember(member.Member));
        Assert.Equal(
            hub.Services.GetRequiredService<WorkingDays>().EndOf(hub.Clock.GetUtcNow(), 5).ToUnixTimeMilliseconds(),
            open.DueAt
        );
        Assert.Equal(
            CorrectionRefusals.Running,
            (
                await Corrections.File(
                    member.Member,
                    new FileCorrection(Request(), CorrectionField.Figure, null, null, about)
                )
            ).Refusal
        );

        Assert.Equal(
            CorrectionRefusals.Entered,
            (await Corrections.Decide(secretary, id, new DecideCorrection(Request(), true, "到了", 1))).Refusal
        );
        Assert.Equal(
            CorrectionRefusals.Reason,
            (await Corrections.Decide(above, id, new DecideCorrection(Request(), true, " ", 1))).Refusal
        );
        Assert.Null(
            (await Corrections.Decide(above, id, new DecideCorrection(Request(), false, "签到表上没有"))).Refusal
        );

        var up = (
            await Corrections.File(
                member.Member,
                new FileCorrection(Request(), CorrectionField.Figure, null, null, about)
            )
        ).Result;
        Assert.Equal(
            CorrectionRefusals.Entered,
            (await Corrections.Decide(above, up, new DecideCorrection(Request(), true, "到了", 1))).Refusal
        );
        Assert.Equal(
            RightRefusals.CorrectionAbove,
            (await Corrections.Decide(secretary, up, new DecideCorrection(Request(), true, "到了", 1))).Refusal
        );
        Assert.Null(
            (
                await Corrections.Decide(
                    _scene.Editor(_scene.Centre),
                    up,
                    new DecideCorrection(Request(), true, "有照片为证", 1)
                )
            ).Refusal
        );
        Assert.Equal(1, (await Lines.Get(member.Member, _month)).Figures[^1].Count);
        Assert.Equal(
            CorrectionRefusals.Final,
            (
                await Corrections.File(
                    member.Member,
                    new FileCorrection(Request(), CorrectionField.Figure, null, null, about)
                )
            ).Refusal
        );
    }

    [Fact]
    public async Task Attendance_that_was_granted_in_a_dispute_counts_once_when_the_list_arrives_late()
    {
        var (member, held) = (await _scene.MemberAsync(_scene.Branch), hub.Clock.Now());
        hub.Clock.Advance(_month.FreezesAt(_calendar) - held - TimeSpan.FromHours(12));
        var id = (
            await Corrections.File(
                member.Member,
                new FileCorrection(Request(), CorrectionField.Figure, null, null, $"{_month}/attended")
            )
        ).Result;
        Assert.Null(
            (
                await Corrections.Decide(
                    _scene.Editor(_scene.Branch),
                    id,
                    new DecideCorrection(Request(), true, "到了", 1)
                )
            ).Refusal
        );
        await SessionAsync(member, came: true, at: held);
        Assert.Equal(1, (await Lines.Get(member.Member, _month)).Figures[^1].Count);
    }

    [Fact]
    public async Task A_decision_never_gives_more_days_than_the_month_has()
    {
        var (member, officer, days) = (
            await _scene.MemberAsync(_scene.Branch),
            _scene.Editor(_scene.Branch),
            _month.Last.Day
        );
        var id = (
            await Corrections.File(
                member.Member,
                new FileCorrection(Request(), CorrectionField.Figure, null, null, $"{_month}/days")
            )
        ).Result;
        Assert.Equal(
            CorrectionRefusals.Figure,
            (await Corrections.Decide(officer, id, new DecideCorrection(Request(), true, "每天都来", days + 1))).Refusal
        );
        Assert.Null(
            (await Corrections.Decide(officer, id, new DecideCorrection(Request(), true, "每天都来", days))).Refusal
        );
        await hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();
        Assert.Equal(days, (await Lines.Get(member.Member, _month)).Figures[0].Count);
    }

    [Fact]
    public async Task A_dispute_that_nobody_answers_in_5_working_days_can_be_taken_one_level_up()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        var requested = new FileCorrection(Request(), CorrectionField.Figure, null, null, $"{_month}/days");
        var id = (await Corrections.File(member.Member, requested)).Result;
        hub.Clock.Advance(TimeSpan.FromDays(9));
        Assert.Equal(id, (await Corrections.File(member.Member, requested with { RequestId = Request() })).Result);
        Assert.Equal(
            CorrectionRefusals.Running,
            (await Corrections.File(member.Member, requested with { RequestId = Request() })).Refusal
        );
        Assert.Equal(
            RightRefusals.CorrectionAbove,
            (
                await Corrections.Decide(
                    _scene.Editor(_scene.Branch),
                    id,
                    new DecideCorrection(Request(), false, "没有来过")
                )
            ).Refusal
        );
        Assert.Null(
            (
                await Corrections.Decide(
                    _scene.Editor(_scene.Beijing),
                    id,
                    new DecideCorrection(Request(), false, "没有来过")
                )
            ).Refusal
        );
    }

    [Fact]
    public async Task A_figure_that_is_in_dispute_at_the_freeze_is_filed_as_disputed_and_follows_once_it_is_decided()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        await hub.Grains.GetGrain<IMemberGrain>(member.Member).Visit();
        var id = (
            await Corrections.File(
                member.Member,
                new FileCorrection(Request(), CorrectionField.Figure, null, null, $"{_month}/days")
            )
        ).Result;
        await CloseAsync();
        Assert.Null((await FiledAsync(member)).Days);
        Assert.Null((await Lines.Get(member.Member, _month)).Figures[0].Count);
        Assert.Null(
            (
                await Corrections.Decide(
                    _scene.Editor(_scene.Branch),
                    id,
                    new DecideCorrection(Request(), false, "只来过一天")
                )
            ).Refusal
        );
        Assert.Equal(1, (await Lines.Get(member.Member, _month)).Figures[0].Count);
        id = (
            await Corrections.File(
                member.Member,
                new FileCorrection(Request(), CorrectionField.Figure, null, null, $"{_month}/days")
            )
        ).Result;
        Assert.Null(
            (
                await Corrections.Decide(
                    _scene.Editor(_scene.Beijing),
                    id,
                    new DecideCorrection(Request(), true, "手机没有网络的那天也算", 2)
                )
            ).Refusal
        );
        var disputed = _month;
        _month = _month.Add(1);
        await CloseAsync();
        Assert.Equal(
            2,
            await CountAsync(
                $"select days from month_line where month = {_month.Text} and about = {disputed.Text} and member = {member.Member}"
            )
        );
        Assert.Equal(2, (await Lines.Get(member.Member, disputed)).Figures[0].Count);
    }

    private string[] Addressees => [_scene.Centre.Id, _scene.Beijing.Id, _scene.Henan.Id];

    private static string Request() => $"r-month-{Interlocked.Increment(ref _requests)}";

    private void GoTo(DateOnly day, TimeOnly time) =>
        hub.Clock.Advance(_calendar.At(day, time) - hub.Clock.GetUtcNow());

    private Task CloseAsync() => Closing.Close(_month);

    private Task<string> PublishAsync(string title, StudyColumn column) =>
        _scene.PublishAsync(_scene.Branch, StudyFixture.Text(title, column));

    private async Task ReadAsync(Actor member, string item, TimeSpan time, int times = 1)
    {
        for (var n = 0; n < times; n++)
        {
            var from = hub.Clock.Now();
            hub.Clock.Advance(time);
            await hub
                .Grains.GetGrain<IReadingGrain>(member.Member)
                .Add([new ReadingStretch(item, from, from, from + time, IsHeard: false)]);
        }

        Assert.Null(await hub.Grains.GetGrain<IReadingGrain>(member.Member).Finish());
    }

    private async Task ReflectAsync(string item, Actor member, string text)
    {
        RoomAnswer answer;
        do
        {
            answer = (
                await hub
                    .Grains.GetGrain<IReflectionsGrain>(item)
                    .Submit("w-1", [new Post(member, Request(), text, null, null)])
            )[0];
        } while (answer.Refusal == CommonRefusals.Overtaken);
        Assert.Null(answer.Refusal);
    }

    /// <summary>A gathering at which the member was expected.</summary>
    private async Task<string> SessionAsync(Actor member, bool came, bool spoke = false, DateTimeOffset? at = null)
    {
        var (opened, id) = (at ?? _calendar.At(_month.First.AddDays(9), new TimeOnly(19, 0)), Scene.Id("g-"));
        var info = Scene.BuildInfo(_scene.Branch, opens: opened) with { Id = id };
        Assert.True(
            await _scene.Scene.Gatherings.Create(info, Scene.Terms(GatheringState.Open, opened), "e-1", default)
        );
        await hub.Database.Execute(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible) values ({id}, {member.Member}, '王芳', '', 'Full', 'Registered', 1, 1)
            """
        );
        if (came)
        {
            await hub.Database.Execute(
                $"insert into attendance_mark (gathering, member, inside, at) values ({id}, {member.Member}, 1, {opened})"
            );
        }

        if (spoke)
        {
            await hub.Database.Execute(
                $"insert into message (gathering, seq, kind, at, author, client_id, body) values ({id}, 1, 'Message', {opened}, {member.Member}, 'c-1', '')"
            );
        }

        return id;
    }

    private async Task<(long? Days, long?, long?, long?, long?, long?, long?, long?)> FiledAsync(Actor member)
    {
        var row = (
            await hub.Database.First<MonthRow>(
                $"select * from month_line where month = {_month.Text} and about = month and member = {member.Member}"
            )
        )!;
        return (row.Days, row.Columns, row.Items, row.Reflections, row.Articles, row.Spoke, row.Expected, row.Attended);
    }

    private Task<IReadOnlyList<(string Addressee, string Sha256)>> FilesAsync() =>
        hub.Database.Query<(string, string)>(
            $"select addressee, sha256 from month_file where month = {_month.Text} and addressee in {Addressees} order by addressee"
        );

    private Task<long> CountAsync(Sql sql) => hub.Database.First<long>(sql);
}
