using Grains.Gatherings;
using Grains.Members;
using Grains.Tests.Support;
using Microsoft.Extensions.Logging.Abstractions;
using Modules.Meetings;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Core;

public sealed class SqliteQueryTests(SqliteFixture fixture) : QuerySuite(fixture), IClassFixture<SqliteFixture>;

[Trait("Tier", "gate")]
public sealed class PostgresQueryTests(PostgresFixture fixture) : QuerySuite(fixture), IClassFixture<PostgresFixture>;

/// <summary>
/// One hand-built evening: a committee with two branches; six members on the roster; a session of thirty minutes.
/// 甲 inside 0–30 (a reconnect between), 乙 inside 10–25 and left, 丙 came and the gathering closed on it, 丁 excused,
/// 戊 absent, 己 is an invited applicant who came.
/// </summary>
public abstract class QuerySuite(DatabaseFixture fixture) : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = Scene.Noon;

    private readonly Scene _scene = new(fixture.Database);
    private readonly Dictionary<string, RosterMember> _people = [];
    private RosterNode _committee = null!;
    private RosterNode _branch = null!;
    private RosterNode _other = null!;
    private string _gathering = "";

    public async Task InitializeAsync()
    {
        _committee = await _scene.NodeAsync(name: "街道党工委", kind: NodeKind.Committee);
        _branch = await _scene.NodeAsync(_committee, "软件园支部");
        _other = await _scene.NodeAsync(_committee, "老街支部");
        foreach (
            var (name, node, category, relation) in new[]
            {
                ("甲", _branch, Category.Full, Relation.Registered),
                ("乙", _branch, Category.Full, Relation.ActivityCard),
                ("丙", _other, Category.Probationary, Relation.Registered),
                ("丁", _other, Category.Full, Relation.Registered),
                ("戊", _branch, Category.Full, Relation.Registered),
                ("己", _branch, Category.Applicant, Relation.Registered),
                ("庚", _branch, Category.Guest, Relation.Unknown),
            }
        )
        {
            _people[name] = await _scene.MemberAsync(node, name, category, relation, hash: name == "甲" ? "h" : null);
        }

        await _scene.OfficeAsync(_people["甲"], _branch, Role.Secretary);
        await _scene.OfficeAsync(_people["甲"], _committee, Role.Organisation);
        await HoldAsync();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Lists_of_keys_are_asked_for_in_one_statement()
    {
        var database = fixture.Database;
        var nodes = await new NodeQueries(database).WithBelow([_committee.Id]);
        Assert.Equal(
            [_committee.Id, _branch.Id, _other.Id],
            nodes.Select(n => n.Id).Order(Comparer<string>.Create((a, b) => Rank(a) - Rank(b)))
        );
        var gatherings = new GatheringQueries(database);
        Assert.Equal(
            [new(_gathering, true, Presence.Present, Inside: false, MayLapse: false)],
            await gatherings.Places(_people["甲"].Id, [_gathering, "g-none"])
        );
        Assert.Equal(
            [new(_gathering, true, Presence.Excused, Inside: false, MayLapse: false)],
            await gatherings.Places(_people["丁"].Id, [_gathering])
        );
        Assert.Equal(
            [new(_gathering, null, Presence.Absent, Inside: false, MayLapse: false)],
            await gatherings.Places(_people["庚"].Id, [_gathering])
        );
        Assert.Equal(3, (await new FigureQueries(database).Get(_gathering)).Eligible);
        Assert.Equal(
            ["甲", "丁"],
            (await new NodeQueries(database).Present(_branch.Id, [_people["甲"].Id, _people["丁"].Id]))
                .Select(static one => one.Name)
                .OrderDescending(StringComparer.Ordinal)
        );
        Assert.Empty(await new AccountService(database).Running(["none", "neither"], Noon));
        Assert.NotEmpty(await new NodeQueries(database).Officers(_branch.Id, Noon.AddYears(10)));
        var summary = await gatherings.Find(_gathering);
        Assert.Contains(
            (await new AttendanceQueries(database, new OpenDisputes(database)).Roster(summary!, 0, 50, null)).Lines,
            line => line.Line.Name == "甲" && line.Seconds > 0
        );
        Assert.Empty((await new LogQueries(database).Edits(_gathering, 1)).Edits);

        int Rank(string id) =>
            id == _committee.Id ? 0
            : id == _branch.Id ? 1
            : 2;
    }

    [Fact]
    public async Task A_summary_knows_by_how_much_the_clock_was_set_during_the_meeting()
    {
        await fixture.Database.Execute($"update gathering set clock_set = 60000 where id = {_gathering}");

        var summary = await new GatheringQueries(fixture.Database).Find(_gathering);

        Assert.Equal(TimeSpan.FromMinutes(1), summary!.Terms.ClockSet);
    }

    [Fact]
    public async Task A_roster_that_is_over_is_read_page_by_page()
    {
        var summary = (await new GatheringQueries(fixture.Database).Find(_gathering))!;
        var rosters = new AttendanceQueries(fixture.Database, new OpenDisputes(fixture.Database));
        var whole = (await rosters.Roster(summary, 0, 50, null))
            .Lines.Select(static line => line.Line.Member)
            .ToArray();
        Assert.InRange(whole.Length, 3, 49);
        var read = new List<string>();
        for (int? next = 0; next is { } after; )
        {
            (var lines, next) = await rosters.Roster(summary, after, 2, null);
            read.AddRange(lines.Select(static line => line.Line.Member));
        }

        Assert.Equal(whole, read);
    }

    [Fact]
    public async Task Attendance_tells_who_came_how_long_and_why_not()
    {
        var summary = (await new GatheringQueries(fixture.Database).Find(_gathering))!;
        var attendance = new AttendanceQueries(fixture.Database, new OpenDisputes(fixture.Database));
        var (rows, _) = await attendance.Roster(summary, 0, 50, null);

        Assert.Equal(6, rows.Length);
        Check("甲", Presence.Present, seconds: 29 * 60, messages: 1, first: 0);
        Check("乙", Presence.Present, seconds: 15 * 60, messages: 3, first: 10);
        Check("丙", Presence.Present, seconds: 10 * 60, messages: 0, first: 20);
        Check("丁", Presence.Excused, reason: "出差");
        Check("戊", Presence.Absent);
        Check("己", Presence.Present, seconds: 30 * 60, first: -5);
        Assert.Equal(["己"], rows.Where(row => !row.Line.Expected).Select(row => row.Line.Name));
        Assert.Equal(
            ["丁", "戊", "甲"],
            rows.Where(row => row.Line.Eligible).Select(row => row.Line.Name).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            ["丁"],
            (await attendance.Roster(summary, 0, 50, Presence.Excused)).Lines.Select(row => row.Line.Name)
        );

        void Check(
            string name,
            Presence presence,
            int seconds = 0,
            int messages = 0,
            int? first = null,
            string? reason = null
        )
        {
            var row = rows.Single(row => row.Line.Name == name);
            Assert.Equal(
                (presence, seconds, messages, reason, Minute(first)),
                (row.Presence, row.Seconds, row.Messages, row.Reason, row.FirstIn)
            );
        }

        static DateTimeOffset? Minute(int? minute) => minute is { } at ? Noon.AddMinutes(at) : null;
    }

    [Fact]
    public async Task The_values_behind_in_may_be_any_sequence()
    {
        var (ids, numbers) = (
            new[] { _branch, _other }.Select(static it => it.Id),
            new[] { 1L, 2L }.Where(static it => it > 1)
        );

        Assert.Equal(2, await fixture.Database.First<int>($"select count(*) from node where id in {ids}"));
        Assert.Equal(
            [2],
            await fixture.Database.Query<int>($"select version from schema_version where version in {numbers}")
        );
    }

    [Fact]
    public async Task A_list_shows_the_counts_of_the_frozen_roster()
    {
        var query = new GatheringQueries(fixture.Database);
        var summary = (await query.Find(_gathering))!;
        var counts = (await new FigureQueries(fixture.Database).Get(_gathering)).Counts();

        Assert.Equal((5, 3, 1, 1), (counts.Expected, counts.Present, counts.Excused, counts.Absent));
        Assert.Equal((7L, GatheringState.Closed), (summary.Head, summary.Terms.State));
        Assert.Equal([_gathering], Ids(await query.ListForMember(_people["乙"].Id, GatheringScope.Recent)));
        Assert.Empty(await query.ListForMember(_people["乙"].Id, GatheringScope.Recent, before: _gathering));
        Assert.Empty(await query.ListForMember(_people["庚"].Id, GatheringScope.Recent));
        Assert.Equal([_gathering], Ids(await query.ListInSubtree(_committee.Path, GatheringScope.Recent)));
        Assert.Empty(await query.ListInSubtree(_branch.Path, GatheringScope.Recent));
    }

    [Fact]
    public async Task Before_the_roster_is_frozen_the_place_in_the_tree_decides()
    {
        var query = new GatheringQueries(fixture.Database);
        var own = Scene.BuildInfo(_committee, subtree: false, opens: Noon.AddDays(1));
        var all = Scene.BuildInfo(_committee, activists: true, opens: Noon.AddDays(2));
        await _scene.Gatherings.Create(own, Scene.Terms(opens: own.OpensAt), "e", Scene.None);
        await _scene.Gatherings.Create(all, Scene.Terms(opens: all.OpensAt), "e", Scene.None);

        Assert.Equal([all.Id], Ids(await query.ListForMember(_people["甲"].Id, GatheringScope.Planned)));
        Assert.Equal([all.Id], Ids(await query.ListForMember(_people["己"].Id, GatheringScope.Planned)));
        Assert.Empty(await query.ListForMember(_people["庚"].Id, GatheringScope.Planned));
        Assert.Equal([own.Id, all.Id], Ids(await query.ListInSubtree(_committee.Path, GatheringScope.Planned)));
        Assert.Equal([all.Id], Ids(await query.ListForMember(_people["乙"].Id, GatheringScope.Planned)));

        await _scene.Gatherings.FreezeRoster(all, Scene.None);
        var late = await _scene.MemberAsync(_branch, "迟");
        Assert.Empty(await query.ListForMember(late.Id, GatheringScope.Planned));
    }

    [Fact]
    public async Task The_timeline_has_every_minute()
    {
        var timeline = (
            await new AttendanceQueries(fixture.Database, new OpenDisputes(fixture.Database)).Timeline(_gathering)
        )!;
        var minutes = timeline.Minutes;

        Assert.Equal((Noon, Noon.AddMinutes(30)), (timeline.From, timeline.To));
        // Hidden messages count for nobody; 己 is on the roster, but not expected.
        Assert.Equal(new Speakers(None: 4, One: 1, More: 1), timeline.Speakers);
        Assert.Equal(
            (5, 3),
            (
                timeline.ByCategory.Sum(one => one.Expected),
                timeline.ByCategory.Where(one => one.Category != Category.Applicant).Sum(one => one.Present)
            )
        );
        Assert.Equal(
            [
                new CategoryAttendance(Category.Full, Relation.Registered, 3, 1),
                new CategoryAttendance(Category.Full, Relation.ActivityCard, 1, 1),
            ],
            timeline.ByCategory.Where(one => one.Category == Category.Full)
        );
        Assert.Equal((1, 1), (minutes[10].Joined, minutes[25].Left));
        Assert.Equal(31, minutes.Length);
        Assert.Equal((Noon, 2), (minutes[0].At, minutes[0].Inside));
        Assert.Equal((1, 3), (minutes[11].Messages, minutes[11].Inside));
        Assert.Equal(4, minutes[20].Inside);
        Assert.Equal(3, minutes[26].Inside);
        Assert.Equal(4, minutes.Sum(minute => minute.Messages));
    }

    [Fact]
    public async Task My_figures_agree_with_the_attendance_list()
    {
        var attendance = new AttendanceQueries(fixture.Database, new OpenDisputes(fixture.Database));

        Assert.Equal(
            new OwnAttendance(_gathering, "学习讨论", Noon, 29 * 60, 0.967, Presence.Present, Disputed: false),
            Assert.Single(await attendance.GetOwnHistory(_people["甲"].Id))
        );
        Assert.Equal(Presence.Excused, Assert.Single(await attendance.GetOwnHistory(_people["丁"].Id)).Presence);
        Assert.Empty(await attendance.GetOwnHistory(_people["庚"].Id));
    }

    [Fact]
    public async Task An_id_with_a_zero_character_names_nothing()
    {
        var tree = new TreeQueries(fixture.Database);
        Assert.NotNull(await tree.One(_committee.Id));
        Assert.Null(await tree.One(_committee.Id + '\0'));
    }

    [Fact]
    public async Task Headcounts_split_by_category_and_relation()
    {
        var nodes = new NodeQueries(fixture.Database);

        var committee = (await nodes.WithBelow([_committee.Id]))[0];
        Assert.Equal((0, 5, NodeKind.Committee), (committee.Members, committee.Subtree, committee.Kind));
        var counts = await nodes.Heads(_committee.Id, _committee.Path);
        Assert.Contains(new Headcount(Category.Full, Relation.Registered, 0, 3), counts);
        Assert.Equal(7, counts.Sum(count => count.Subtree));
        Assert.Contains(
            new Headcount(Category.Full, Relation.Registered, 2, 2),
            await nodes.Heads(_branch.Id, _branch.Path)
        );
        Assert.Equal([2, 3], (await nodes.Below(_committee.Id)).Select(child => child.Subtree).Order());
    }

    [Fact]
    public async Task My_profile_names_the_nodes_from_the_root_and_my_posts()
    {
        var query = new MemberQueries(fixture.Database, new TreeQueries(fixture.Database));
        var person = _people["甲"];

        var profile = (await query.Profile(person.Id))!;
        Assert.Equal(
            (person.Number, "甲", "zh-CN", person.Joined),
            (profile.Number, profile.Name, profile.Locale, profile.JoinedOn)
        );
        Assert.Equal(["街道党工委", "软件园支部"], profile.Line.Select(static step => step.Name));
        Assert.Equal(
            [Role.Organisation, Role.Secretary],
            (
                await new OfficeService(null!, fixture.Database, null!, null!, new HubCalendar()).OfMember(
                    person.Id,
                    TestDate.Now,
                    default
                )
            ).Select(office => office.Role)
        );
        Assert.Null(await query.Profile("m-none"));
    }

    [Fact]
    public async Task Members_are_found_by_a_part_of_the_name_in_pages()
    {
        var query = new MemberQueries(fixture.Database, new TreeQueries(fixture.Database));
        await _scene.MemberAsync(_other, "100%_!真");

        var all = await query.OfSubtree(_committee.Path, count: 200);
        Assert.Equal(8, all.Count);
        var first = await query.OfSubtree(_committee.Path, count: 3);
        var second = await query.OfSubtree(_committee.Path, after: first[^1].Member, count: 200);
        Assert.Equal(all, first.Concat(second));
        Assert.Equal(["100%_!真"], (await query.OfNode(_other.Id, "%_!")).Select(row => row.Name));
        Assert.Equal(["甲"], (await query.OfNode(_branch.Id, "甲")).Select(row => row.Name));
        Assert.Empty(await query.OfNode(_branch.Id, "' or 1=1 --"));
        Assert.Equal("软件园支部", all.Single(row => row.Member == _people["甲"].Id).NodeName);
    }

    [Fact]
    public async Task My_points_add_up_and_open_to_their_source()
    {
        var gatherings = new GatheringHistory(fixture.Database);
        var query = new PointQueries(fixture.Database, [gatherings], gatherings);
        var member = _people["乙"].Id;

        var today = new DateOnly(2026, 3, 10);
        Assert.Equal(new PointTotals(Today: 5, Month: 7, Total: 9), await query.Totals(member, today));
        Assert.Equal(
            [("flash.attended", 5, 10)],
            (await query.Rules(member, today))
                .Where(rule => rule.Today != 0)
                .Select(rule => (rule.Rule, rule.Today, rule.Cap ?? 0))
        );
        var entries = await query.Page(member);
        Assert.Equal([5L, 4L, 3L, 2L, 1L], entries.Select(entry => entry.Seq));
        Assert.Equal([4L, 3L, 1L], (await query.Page(member, "spoke")).Select(entry => entry.Seq));
        Assert.Equal([1L], (await query.Page(member, day: new DateOnly(2026, 2, 28))).Select(entry => entry.Seq));
        Assert.Equal([2L, 1L], (await query.Page(member, before: 3)).Select(entry => entry.Seq));
        Assert.Equal(
            [
                new(null, null, null),
                new(_gathering, "学习讨论", 2),
                new(_gathering, "学习讨论", 2),
                new(_gathering, "学习讨论", null),
                new("g-old", null, 1),
            ],
            entries.Select(entry => entry.Source)
        );
        Assert.Equal([4L], entries.Where(entry => entry.Reversal).Select(entry => entry.Seq));
        Assert.Equal(("参加闪聚（在场≥60%）", today), (entries[3].Zh, entries[3].Date));
        Assert.Empty(await query.Page(_people["甲"].Id));
    }

    [Fact]
    public async Task Awards_are_counted_in_their_group_with_reversals_taken_off()
    {
        var ledger = new LedgerStore(fixture.Database);
        var member = _people["乙"].Id;

        Assert.Equal(0, await ledger.CountInGroup(member, "spoke", _gathering, Scene.None));
        Assert.Equal(1, await ledger.CountInGroup(member, "spoke", "g-old", Scene.None));
        Assert.Equal(0, await ledger.CountInGroup(member, "spoke", "g-ol", Scene.None));
        Assert.Equal(2, (await ledger.BySource(member, "spoke", _gathering + "/2", Scene.None)).Count);
        Assert.Equal(
            [2L, 3L, 4L],
            (await ledger.Day(member, new DateOnly(2026, 3, 10), Scene.None)).Select(entry => entry.Seq)
        );
        Assert.Equal([3L, 4L], (await ledger.After(member, 2, 2, Scene.None)).Select(entry => entry.Seq));
        Assert.Contains(
            new PointRule(
                "flash.attended",
                1,
                5,
                10,
                null,
                new DateOnly(2020, 1, 1),
                null,
                "参加闪聚（在场≥60%）",
                "Gathering attended (≥60 %)"
            ),
            await ledger.Rules(Scene.None)
        );
    }

    private static IEnumerable<string> Ids(IReadOnlyList<GatheringSummary> gatherings) =>
        gatherings.Select(one => one.Info.Id);

    private async Task HoldAsync()
    {
        var info = Scene.BuildInfo(_committee, activists: true);
        await _scene.Gatherings.Create(info, Scene.Terms(GatheringState.Open), "e", Scene.None);
        await _scene.Gatherings.FreezeRoster(info, Scene.None);
        var row = (await _scene.Gatherings.TakeFence(info.Id, Scene.None))!;
        _gathering = info.Id;
        string Member(string name) => _people[name].Id;
        AttendanceMark Mark(string name, bool inside, double minute) =>
            new(Member(name), inside, Noon.AddMinutes(minute));
        Entry Said(long seq, string name, double minute) =>
            new(seq, EntryKind.Message, Noon.AddMinutes(minute), Member(name), name, $"{name}-{seq}", Text: "好");

        await using var journal = new JournalWriter(fixture.Database, NullLogger<JournalWriter>.Instance);
        Assert.Equal(
            Commit.Done,
            await journal.AppendAsync(
                new GatheringWrites(info.Id, row.Fence, 0, Noon.AddMinutes(30))
                {
                    Entries =
                    [
                        new(1, EntryKind.Opened, Noon),
                        Said(2, "乙", 11),
                        Said(3, "乙", 12),
                        Said(4, "乙", 13),
                        Said(5, "甲", 14),
                        new(6, EntryKind.Hidden, Noon.AddMinutes(15), Member("甲"), "甲", Target: 4),
                        new(7, EntryKind.Closed, Noon.AddMinutes(30)),
                    ],
                    Marks =
                    [
                        Mark("甲", true, 0),
                        Mark("己", true, -5),
                        Mark("甲", false, 5),
                        Mark("甲", true, 6),
                        Mark("乙", true, 10),
                        Mark("丙", true, 20),
                        Mark("乙", false, 25),
                        Mark("甲", false, 30),
                        Mark("己", false, 30),
                    ],
                    OtherWrites =
                    [
                        new Excuse(Member("丁"), "出差", Member("丁"), Noon),
                        new GatheringTerms(GatheringState.Closed, Noon, Noon.AddMinutes(30), Noon.AddMinutes(30), 0),
                    ],
                }
            )
        );
        Assert.Equal(
            Commit.Done,
            await journal.AppendAsync(
                new LedgerWrites(Member("乙"), 0)
                {
                    Entries =
                    [
                        Scene.Earned(Member("乙"), 1, "g-old/1", 2, day: new DateOnly(2026, 2, 28)),
                        Scene.Earned(Member("乙"), 2, info.Id, 5, "flash.attended"),
                        Scene.Earned(Member("乙"), 3, info.Id + "/2", 1),
                        Scene.Earned(Member("乙"), 4, info.Id + "/2", -1, reversal: true),
                        Scene.Earned(Member("乙"), 5, "2026-03-12", 2, "visit", day: new DateOnly(2026, 3, 12)),
                    ],
                }
            )
        );
    }
}
