using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;

namespace Grains.Tests.Gatherings;

/// <summary>The work of the commonest reads of meetings, in SQLite's steps, at two sizes of the past.</summary>
public sealed class PastWorkTests(MeteredSqliteGrains hub) : IClassFixture<MeteredSqliteGrains>
{
    private const int Page = 20;
    private const int MaxStepsOfOwnMeeting = 40;

    /// <summary>Two walks along an index of attendance, which read no meeting.</summary>
    private const int MaxNoticeStepsOfOwnMeeting = 9;

    private readonly Scene _scene = new(hub.Database);
    private int _meetings;

    private GatheringQueries Gatherings => hub.Services.GetRequiredService<GatheringQueries>();

    [Fact]
    public async Task A_list_and_a_check_of_rights_cost_no_more_with_more_meetings_and_longer_rosters()
    {
        var committee = await _scene.NodeAsync(kind: NodeKind.Committee);
        var branch = await _scene.NodeAsync(committee);
        await HoldAsync(branch, meetings: 250, people: 5);
        var young = await WorkAsync(committee, branch);
        var youngNotices = await NoticeStepsAsync(branch);

        await HoldAsync(branch, meetings: 450, people: 100);
        var old = await WorkAsync(committee, branch);

        Assert.InRange(old.Rights, 1, young.Rights * 1.1);
        Assert.InRange(old.Timeline, 1, young.Timeline * 1.1);
        Assert.InRange(old.Committee, 1, young.Committee * 1.1);
        Assert.InRange(old.Branch, 1, young.Branch * 1.1);
        Assert.InRange(old.Pending, 1, young.Pending * 1.1);
        // A member's list sorts their own meetings, and reads nobody else's line.
        Assert.InRange(old.Member - young.Member, 0, 450 * MaxStepsOfOwnMeeting);
        Assert.InRange(await NoticeStepsAsync(branch) - youngNotices, 0, 450 * MaxNoticeStepsOfOwnMeeting);

        await hub.Database.Execute($"update gathering set state = 'Cancelled' where id = 'g-679'");
        var page = await Gatherings.ListForMember("m-1", GatheringScope.Recent, 3, before: "g-681");
        Assert.Equal(["g-680", "g-678", "g-677"], page.Select(static it => it.Info.Id));
    }

    [Fact]
    public async Task The_participation_page_costs_no_more_after_ten_years_than_after_one()
    {
        var committee = await _scene.NodeAsync(kind: NodeKind.Committee);
        RosterNode[] branches = [await _scene.NodeAsync(committee), await _scene.NodeAsync(committee)];
        var node = new NodeRow(committee.Id, committee.Parent, committee.Kind, committee.Name, committee.Path);
        var year = Period.From(Cycle.Year, HubCalendar.Usual.DateOf(hub.Clock.Now())).Previous;

        await MeetMonthlyAsync(years: 1, skipped: 0);
        var young = await hub.StepsAsync(ReadPageAsync);
        await MeetMonthlyAsync(years: 9, skipped: 1);
        var old = await hub.StepsAsync(ReadPageAsync);

        Assert.InRange(old, 1, young * 1.1);

        async Task MeetMonthlyAsync(int years, int skipped)
        {
            foreach (var monthsBack in Enumerable.Range(skipped * 12 + 1, years * 12))
            {
                foreach (var branch in branches)
                {
                    var day = year.Ends(HubCalendar.Usual).AddDays(14).AddMonths(-monthsBack);
                    await _scene.CountedMeetingAsync(branch, day, expected: 10, present: 8);
                }
            }

            await hub.Services.GetRequiredService<FigureCounting>().CatchUp("/", default);
        }

        async Task ReadPageAsync()
        {
            var table = await hub
                .Services.GetRequiredService<ParticipationTables>()
                .Read(node, year, MeetingFilter.All, isWhole: false, default);
            var summary = await hub
                .Services.GetRequiredService<ParticipationSummaries>()
                .Read(node, Period.From(Cycle.Month, year.First), default);
            Assert.Equal(Enumerable.Repeat(16, 12), table.Top.Present);
            Assert.Equal(2, summary.BranchesMet);
        }
    }

    private async Task<(long Rights, long Timeline, long Committee, long Branch, long Member, long Pending)> WorkAsync(
        RosterNode committee,
        RosterNode branch
    ) =>
        (
            await hub.StepsAsync(async () => Assert.NotNull(await Gatherings.Find($"g-{_meetings}"))),
            await hub.StepsAsync(() => hub.Services.GetRequiredService<AttendanceQueries>().Timeline("g-250")),
            await hub.StepsAsync(() =>
                ShowAsync(Gatherings.ListInSubtree(committee.Path, GatheringScope.Recent, Page))
            ),
            await hub.StepsAsync(() => ShowAsync(Gatherings.ListInSubtree(branch.Path, GatheringScope.Recent, Page))),
            await hub.StepsAsync(() => ShowAsync(Gatherings.ListForMember("m-1", GatheringScope.Recent, Page))),
            await hub.StepsAsync(() =>
                hub.Services.GetRequiredService<IGatheringStore>().Pending(hub.Clock.Now(), default)
            )
        );

    private async Task<long> NoticeStepsAsync(RosterNode branch)
    {
        var member = new Actor("m-1", "", Category.Full, Relation.Registered, branch.Id, branch.Path, []);
        var notices = hub.Services.GetRequiredService<OwnNotices>();
        // The first reading prepares what later ones share.
        await notices.Read(member, default);
        return await hub.StepsAsync(() => notices.Read(member, default));
    }

    private async Task ShowAsync(Task<IReadOnlyList<GatheringSummary>> list)
    {
        string[] ids = [.. (await list).Select(static it => it.Info.Id)];
        Assert.Equal(Page, (await hub.Services.GetRequiredService<FigureQueries>().Get(ids)).Count);
    }

    private async Task HoldAsync(RosterNode branch, int meetings, int people)
    {
        var first = _meetings + 1;
        _meetings += meetings;
        await hub.Database.Execute(
            $"""
            insert into gathering (id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name,
                opens_at, summoned_at, state, opened_at, closes_at, closed_at, slow_seconds, epoch, head, fence, alive_at, frozen)
            with recursive n (nth) as (select {first} union all select nth + 1 from n where nth < {_meetings})
            select 'g-' || nth, {branch.Id}, {branch.Path}, '', 0, 'Flash', '', 0, '', '', nth, nth, 'Signed', nth, nth, nth,
                0, '', 0, 0, nth, 1 from n
            """
        );
        await hub.Database.Execute(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
            with recursive n (nth) as (select 1 union all select nth + 1 from n where nth < {people})
            select g.id, 'm-' || nth, '', '', 'Full', 'Registered', 1, 1 from gathering g, n where g.opens_at >= {first}
            """
        );
        await hub.Database.Execute(
            $"""
            insert into attendance_mark (gathering, member, inside, at)
            select r.gathering, r.member, 1, -g.opens_at from gathering g join roster_line r on r.gathering = g.id
            where g.opens_at >= {first}
            """
        );
        for (var turn = 0; turn < 3; turn++)
        {
            await hub.Services.GetRequiredService<FigureCounting>().Run(hub.Grains, hub.Clock.Now(), default);
        }

        Assert.Null(await hub.Database.First<string>($"select id from gathering where expected_count is null"));
    }
}
