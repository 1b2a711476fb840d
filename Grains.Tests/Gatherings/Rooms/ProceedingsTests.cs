using Grains.Gatherings;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Gatherings;

/// <summary>
/// How a room runs by its kind. A room decides without a grain or a database, so these tests need neither.
/// </summary>
public sealed class ProceedingsTests
{
    private static readonly RosterNode Branch = new("b-1", "b-0", NodeKind.Branch, "一支部", "/b-0/b-1/");
    private static readonly Actor Secretary = HubFixture.Actor(
        "m-1",
        new Office(Role.Secretary, Branch.Id, Branch.Path)
    );
    private static readonly Actor Named = HubFixture.Actor(
        "m-2",
        new Office(Role.CommitteeMember, Branch.Id, Branch.Path) { StandsIn = true }
    );
    private static readonly Actor Deputy = HubFixture.Actor("m-3", new Office(Role.Deputy, Branch.Id, Branch.Path));
    private static readonly Actor Member = HubFixture.Actor("m-4");
    private static readonly Actor Above = HubFixture.Actor("m-above", new Office(Role.Secretary, "b-0", "/b-0/"));
    private static readonly PollForm Poll = new(
        "p",
        "哪天",
        ["周三", "周五"],
        1,
        Anonymous: false,
        Electorate.Everyone
    );

    private readonly List<Award> _awards = [];
    private DateTimeOffset _now = Scene.Noon;
    private Room _room = null!;

    [Fact]
    public void A_named_person_takes_the_chair_after_3_minutes_and_not_before()
    {
        Open(BranchMeeting, inside: 4);
        Pass(600);
        Assert.Equal("chair.only", Try(new GoToItem(Named, 1)));
        Assert.Equal("chair.here", Try(new PassChair(Named, Named)));
        Do(new MarkOnSite(Secretary, Secretary.Member, On: true), new Exit(Secretary, "d", Lost: true));
        Pass(179);
        Assert.Equal("chair.here", Try(new PassChair(Named, Named)));
        Pass(1);
        Assert.Equal("chair.named", Try(new PassChair(Deputy, Deputy)));
        Assert.Equal("chair.named", Try(new PassChair(Above, Above)));

        Do(new PassChair(Named, Named), new GoToItem(Named, 1));

        Assert.Equal("chair.only", Try(new GoToItem(Secretary, 2)));
        Assert.Equal([NamedPerson.From(Secretary)], _room.Proceedings.FormerChairs);
    }

    [Fact]
    public void A_mark_holds_until_the_person_has_left_and_counts_once_with_a_device()
    {
        Open(BranchMeeting, inside: 0);
        Assert.Equal("right.officer-only", Try(new MarkOnSite(Member, Member.Member, On: true)));
        Do(new MarkOnSite(Secretary, Member.Member, On: true), new Enter(Member, "d"));
        Assert.Equal((1, 1), (_room.Counts.Present, _room.Counts.EligibleInside));
        Do(new Exit(Member, "d", Lost: true));
        _room.Attendance.LoseAll(_now, _now);
        Pass(60);
        Assert.Equal(1, _room.Counts.EligibleInside);

        Do(new MarkOnSite(Secretary, Member.Member, On: false));

        Assert.Equal((1, 0), (_room.Counts.Present, _room.Counts.EligibleInside));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_officer_from_above_is_seen_by_everybody_and_is_in_no_count(bool watching)
    {
        Open(BranchMeeting, inside: 2);
        var before = _room.Counts;
        Do(new Enter(Above, "d", watching), new Enter(Above, "e", watching));
        Assert.Equal([NamedPerson.From(Above)], _room.ToSnapshot().State.Proceedings.Observers);
        Assert.Equal(before, _room.Counts);
    }

    [Fact]
    public void A_democratic_life_meeting_of_7_begins_with_5_and_not_with_4()
    {
        Open(DemocraticLife, inside: 4);
        Do(new Enter(Above, "d"));
        Assert.Equal("gathering.two-thirds", Try(new GoToItem(Secretary, 1)));
        var onCommittee = Member with { Offices = [new(Role.CommitteeMember, Branch.Id, Branch.Path)] };
        Assert.Equal("gathering.two-thirds", Try(new Post(onCommittee, "c", "我先说", null, null)));
        Assert.Equal("request.not-found", Try(new Post(Member with { Offices = [] }, "c", "我先说", null, null)));
        Do(
            new MarkOnSite(Secretary, "m-5", On: true),
            new GoToItem(Secretary, 1),
            new Exit(Member, "d", Lost: false),
            new GoToItem(Secretary, 2)
        );
    }

    [Theory]
    [InlineData(BranchCommittee, "request.not-found")]
    [InlineData(GatheringType.Secretaries, "request.not-found")]
    [InlineData(BranchMeeting, null)]
    public void A_place_on_the_roster_that_came_with_an_office_ends_with_it(GatheringType type, string? refusal)
    {
        Open(type, inside: 1);
        Do(new Enter(Deputy, "d"));

        Assert.Equal(refusal, Try(new Enter(Deputy with { Offices = [] }, "d")));
    }

    [Fact]
    public void An_open_agenda_only_grows_and_its_gists_are_for_the_recorder()
    {
        Open(Lesson, inside: 4);
        var was = Edits.Was(new { Items = Lesson.OfferedAgenda() });
        Assert.Equal("agenda.fixed", Try(new SetAgenda(Secretary, [new("讨论"), new("授课")], was)));
        Assert.Equal(
            "agenda.form",
            Try(new SetAgenda(Secretary, [.. Lesson.OfferedAgenda(), .. Enumerable.Repeat(new AgendaItem("再议"), 19)]))
        );
        Assert.Equal("agenda.item", Try(new GoToItem(Secretary, 3)));
        Assert.False(RosterScope.MayTakeNotes(_room.Info, _room.Proceedings, Member));
        Do(
            new SetAgenda(Secretary, [.. Lesson.OfferedAgenda(), new("分工")], was),
            new GoToItem(Secretary, 3),
            new Decide(Secretary, "c", "周五交")
        );
        Assert.Equal(3, _room.Decisions[0].Value);
        Do(new NameRecorder(Secretary, NamedPerson.From(Member)), new Close(Secretary));
        Assert.True(RosterScope.MayTakeNotes(_room.Info, _room.Proceedings, Member));
    }

    [Fact]
    public void Points_are_given_under_the_name_of_four_kinds_and_for_no_other()
    {
        var attended = new Dictionary<GatheringType, string>
        {
            [Flash] = "flash.attended",
            [Lesson] = "lesson.attended",
            [ThemeDay] = "theme-day.attended",
            [JointActivity] = "joint.attended",
        };
        foreach (var type in Enum.GetValues<GatheringType>())
        {
            _awards.Clear();
            Open(type, inside: 5);
            Do(
                new Post(Member, "c", "同意", null, null),
                new PreparePoll(Secretary, Poll),
                new OpenPoll(Secretary, "p"),
                new Vote(Member, "p", "a", [0]),
                new Vote(Member, "p", "b", [1])
            );
            Pass(600);
            Do(new Close(Secretary));
            string[] expected = attended.TryGetValue(type, out var rule) ? ["spoke", "poll", rule] : [];
            Assert.Equal(expected, _awards.Where(static it => it.Member == Member.Member).Select(static it => it.Rule));
        }
    }

    [Fact]
    public void One_person_in_two_gatherings_of_one_and_a_half_seconds_gets_no_points()
    {
        for (var round = 0; round < 2; round++)
        {
            Open(Flash, inside: 1);
            Do(
                new Post(Secretary, "c", "到", null, null),
                new PreparePoll(Secretary, Poll),
                new OpenPoll(Secretary, "p"),
                new Vote(Secretary, "p", "a", [0])
            );
            Pass(1.5);
            Do(new Close(Secretary));
        }

        Assert.Empty(_awards);
    }

    [Fact]
    public void Activists_and_guests_do_not_make_up_the_three_party_members()
    {
        Open(Flash, inside: 2);
        _room.Attendance.Load([
            new RosterLine(
                "m-activist",
                "积极",
                "",
                Category.Activist,
                Relation.Registered,
                Expected: false,
                Eligible: false
            ),
        ]);
        Do(
            new Enter(HubFixture.Actor("m-activist"), "d"),
            new AdmitGuest(Guests.CreateGuest("token", "客人")!),
            new Post(Secretary, "c", "开始", null, null)
        );
        Pass(600);
        Do(new Close(Secretary));
        Assert.Empty(_awards);
    }

    [Fact]
    public void A_guest_speaks_without_points_or_a_ballot_and_leaves_when_the_page_falls_silent()
    {
        Open(Flash, inside: 3);
        var guest = Guests.CreateGuest("token", "客人")!;
        Do(
            new AdmitGuest(guest),
            new Post(guest, "c", "大家好", null, null),
            new PreparePoll(Secretary, Poll),
            new OpenPoll(Secretary, "p")
        );
        Assert.Equal("poll.not-on-roster", Try(new Vote(guest, "p", "a", [0])));
        Pass(10);
        Do(new GuestHere(guest));
        Pass(10);
        Assert.Equal((7, 3, 4), (_room.Counts.Expected, _room.Counts.Present, _room.Counts.Inside));
        Pass(5);
        Assert.Equal(3, _room.Counts.Inside);
        Assert.Empty(_awards);
    }

    [Fact]
    public void A_guest_keeps_the_seat_for_the_grace_period_too()
    {
        Open(Flash, inside: 3);
        _room.Attendance.Grace = TimeSpan.FromMinutes(3);
        Do(new AdmitGuest(Guests.CreateGuest("token", "客人")!));
        Pass(179);
        Assert.Equal(4, _room.Counts.Inside);
        Pass(1);
        Assert.Equal(3, _room.Counts.Inside);
    }

    [Fact]
    public void The_point_for_an_anonymous_poll_comes_at_its_close()
    {
        Open(Flash, inside: 4);
        Do(
            new PreparePoll(Secretary, Poll with { Anonymous = true }),
            new OpenPoll(Secretary, "p"),
            new Vote(Member, "p", "a", [0])
        );
        Assert.Empty(_awards);
        Do(new ClosePoll(Secretary, "p"));
        Assert.Equal(Member.Member, Assert.Single(_awards).Member);
    }

    [Fact]
    public void All_kinds_share_the_daily_cap_for_attending()
    {
        var lesson = new PointRule(PointRules.LessonAttended, 1, 5, 10, null, default, null, "", "");
        Assert.Equal(
            0,
            Caps.Worth(
                lesson,
                [
                    Scene.Earned("m", 1, "a", 5, PointRules.FlashAttended),
                    Scene.Earned("m", 2, "b", 5, PointRules.JointAttended),
                ],
                0
            )
        );
    }

    [Theory]
    [InlineData(NodeKind.Virtual, new GatheringType[0])]
    [InlineData(NodeKind.LifeGroup, new GatheringType[0])]
    [InlineData(NodeKind.Group, new[] { GroupMeeting, OrganisationalLife })]
    [InlineData(NodeKind.Branch, new[] { BranchMeeting, BranchCommittee, OrganisationalLife, DemocraticLife })]
    [InlineData(
        NodeKind.Committee,
        new[] { BranchMeeting, PartyCommittee, DemocraticLife, GatheringType.Secretaries, JointActivity }
    )]
    [InlineData(NodeKind.Grid, new[] { GatheringType.Secretaries, JointActivity })]
    public void Each_kind_of_organisation_is_offered_its_own_kinds_of_meeting(NodeKind node, GatheringType[] own) =>
        Assert.Equal(
            own.Concat([Flash, Lesson, ThemeDay]).Order(),
            Enum.GetValues<GatheringType>().Where(type => type.ValidateOffered(node, committee: 3) is null)
        );

    /// <summary>Opens a room of seven members, the first of whom come in.</summary>
    private void Open(GatheringType type, int inside)
    {
        var info = Scene.BuildInfo(Branch, opens: _now) with
        {
            Type = type,
            Summoner = Secretary.Member,
            SummonerName = Secretary.Name,
            Guests = true,
        };
        var terms = Scene.Terms(opens: _now) with
        {
            Proceedings = Proceedings.None with { Agenda = type.OfferedAgenda() },
        };
        Office[] offices =
            type.IsCommittee() ? [new(Role.CommitteeMember, Branch.Id, Branch.Path)]
            : type == GatheringType.Secretaries ? [new(Role.Secretary, "b-2", "/b-0/b-2/")]
            : [];
        Actor[] people =
        [
            Secretary,
            Named with
            {
                Offices = [.. Named.Offices, .. offices],
            },
            Deputy,
            .. Enumerable.Range(4, 4).Select(n => HubFixture.Actor($"m-{n}", offices)),
        ];
        _room = new Room(new GatheringRow(info, terms, "e", 0, 1, _now), new RoomOptions());
        _room.Attendance.Load([
            .. people.Select(static it => new RosterLine(
                it.Member,
                it.Name,
                "",
                it.Category,
                it.Relation,
                Expected: true,
                Eligible: true
            )),
        ]);
        _room.Lifecycle.Open(_room.Begin(_now));
        Do([.. people.Take(inside).Select(static it => new Enter(it, "d"))]);
    }

    private void Pass(double seconds) =>
        _room.Lifecycle.OnTick(_room.Begin(_now = _now.AddSeconds(seconds)), TimeSpan.Zero);

    private void Do(params RoomCommand[] commands) => Assert.All(commands, command => Assert.Null(Try(command)));

    private string? Try(RoomCommand command)
    {
        var draft = _room.Begin(_now);
        var answer = _room.Decide(command, draft);
        _awards.AddRange(draft.ToWrites().Awards);
        return answer.Refusal?.Rule;
    }
}
