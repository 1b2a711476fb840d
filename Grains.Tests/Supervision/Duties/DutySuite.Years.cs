using Grains.Gatherings;
using Grains.Tests.Support;
using Modules.Meetings;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;
using static Modules.Supervision.DutyState;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Supervision;

public abstract partial class DutySuite
{
    private const string January = "2027-01-10 10:00";

    [Theory]
    [InlineData(Before)]
    [InlineData(January)]
    public async Task Meetings_of_January_count_once_for_the_year_that_they_name(string founded)
    {
        var year = await YearFixture.Found(hub, founded);
        year.Go("2027-01-10 11:00");
        Assert.Equal("year.impossible", (await Enter(OrganisationalLife, "对照检查", 2025)).Refusal?.Rule);
        Assert.Equal("year.impossible", (await Enter(OrganisationalLife, "对照检查", 2028)).Refusal?.Rule);
        Assert.Equal(CountedYearRefusals.NotYearly, (await Enter(ThemeDay, "植树", 2026)).Refusal);
        var life = (await Enter(OrganisationalLife, "对照检查", 2026)).Result;
        var debrief = (await Enter(BranchMeeting, "2026年度书记述职", 2026)).Result;
        Assert.Null(await year.Sign(life) ?? await year.Sign(debrief));

        Assert.Equal((Done, Done), (await year.State(DutyIds.Life, "2026"), await year.State(DutyIds.Debrief, "2026")));
        Assert.Null((await year.Cell(DutyIds.Life, "2027")).Proof ?? (await year.Cell(DutyIds.Debrief, "2027")).Proof);
        Assert.Equal(Done, await year.State(DutyIds.BranchMeeting, "2027-Q1"));
        Assert.Null((await year.Cell(DutyIds.BranchMeeting, "2026-Q4")).Proof);
        Assert.Equal([OrganisationalLife], (await Ledger("2026")).SelectMany(static it => it.CountsAs));
        Assert.Equal(debrief, Assert.Single(await Ledger("2027")).Id);
        Assert.Equal((8, 8), await Figure(year, TurnoutFigures.LifeAttendance, "2026"));
        Assert.Equal((2, 0), (await Attended("2026"), await Attended("2027")));

        Task<CommandOutcome> Enter(GatheringType type, string topic, int forYear) =>
            year.Get<LateEntries>()
                .Enter(
                    year.Secretary,
                    year.Branch.Id,
                    new EnterLate(
                        People.Request(),
                        type,
                        topic,
                        YearFixture.Moment("2027-01-08 14:00").ToUnixTimeMilliseconds(),
                        60,
                        [.. year.Members.Select(static it => it.Member)],
                        ForYear: forYear
                    )
                );

        async Task<LedgerGathering[]> Ledger(string id) =>
            (await year.Get<LedgerQueries>().Read(year.Secretary, YearFixture.Row(year.Branch), Of(id))).Gatherings;

        async Task<int> Attended(string id) =>
            (await year.Get<YearAttendance>().Meetings(YearFixture.Row(year.Branch), Of(id), default)).Count;
    }

    [Fact]
    public async Task A_correction_moves_a_signed_meeting_to_the_other_year_and_back()
    {
        var year = await YearFixture.Found(hub, Before);
        var id = await year.Hold("2027-01-08 14:00", OrganisationalLife, year.Members);
        Assert.Equal(Done, await year.State(DutyIds.Life, "2027"));

        Assert.Equal((Done, Open), await Corrected(2, 2026));
        Assert.Equal((Done, Open), await Corrected(3, null));
        Assert.Equal((Missed, Done), await Corrected(4, 2027));

        async Task<(DutyState, DutyState)> Corrected(int version, int? forYear)
        {
            var meeting = (await year.Get<GatheringQueries>().Find(id))!;
            var request = new SignMinutes(version, "", "年度不对", null, ForYear: forYear);
            Assert.Null((await year.Get<MinutesService>().Sign(year.Secretary, meeting, request)).Refusal);
            return (await year.State(DutyIds.Life, "2026"), await year.State(DutyIds.Life, "2027"));
        }
    }

    [Fact]
    public async Task Last_years_duty_is_not_missed_while_its_meeting_is_planned()
    {
        var year = await YearFixture.Found(hub, Before);
        year.Go(January);
        var missed = await MissedInTable();
        var info = year.BuildInfo("2027-02-19 14:00", OrganisationalLife) with { ForYear = 2026 };
        await year.Plan(info);
        Assert.Equal((Planned, Open), (await year.State(DutyIds.Life, "2026"), await year.State(DutyIds.Life, "2027")));
        Assert.Equal(missed - 1, await MissedInTable());

        Assert.Null(await year.Get<PlanService>().Cancel(year.Secretary, info, "不开了", following: false));
        Assert.Equal(Missed, await year.State(DutyIds.Life, "2026"));

        async Task<int> MissedInTable() =>
            (await year.Get<BranchTable>().Below(YearFixture.Row(year.Root), help: false, null, Of("2026")))
                .Items[0]
                .Missed;
    }

    [Fact]
    public async Task An_evaluation_counts_only_for_the_year_that_it_names()
    {
        var year = await YearFixture.Found(hub, Before);
        year.Go(January);
        await Store(
            year,
            new Changes()
                .TouchDuties(year.Branch.Id, 2026)
                .Must(
                    $"insert into evaluation (id, node, year, on_paper, stage, at) values ({Scene.Id("ev-")}, {year.Branch.Id}, 2026, 0, 'Announced', {YearFixture.Moment(January)})"
                )
        );

        Assert.Equal(
            (Done, Open),
            (await year.State(DutyIds.Evaluation, "2026"), await year.State(DutyIds.Evaluation, "2027"))
        );
    }

    [Fact]
    public async Task A_talk_takes_a_past_day_or_last_year_and_only_its_two_people_read_its_note()
    {
        var year = await YearFixture.Found(hub, January, registered: 3);
        var (branch, notes) = (YearFixture.Row(year.Branch), year.Get<TalkNotes>());
        Assert.Equal(DutyRefusals.TalkDay, await Talk(year.Members[1], new(2027, 1, 11)));
        Assert.Equal(DutyRefusals.TalkPerson, await Talk(year.Above, new(2026, 6, 1)));
        Assert.Null(await Talk(year.Members[1], new(2026, 6, 1), "家里有困难"));
        Assert.Equal(DutyRefusals.TalkTwice, await Talk(year.Members[1], new(2026, 6, 1), "别的"));
        var found = await year.Get<YearTalks>().Get(branch, 2026);
        Assert.Equal(year.Members[2].Member, Assert.Single(found.Lacking).Member);

        Assert.Null(await Talk(year.Members[2], new(2027, 1, 10)));
        Assert.Equal(
            (Done, 0),
            (await year.State(DutyIds.Talks, "2026"), (await year.Cell(DutyIds.Talks, "2027")).Have)
        );

        var id = Assert.Single(found.Talks).Id;
        Assert.Equal(
            ["家里有困难", "家里有困难", "", ""],
            await Task.WhenAll(year.Members.Append(year.Above).Select(NoteFor))
        );
        Assert.Equal(CommonRefusals.NotFound, await notes.Correct(year.Above, id, new(People.Request(), "改")));
        Assert.Null(
            await notes.Correct(year.Secretary, id, new(People.Request(), "", Edits.Was(new { Note = "家里有困难" })))
        );
        Assert.Equal("", await NoteFor(year.Members[1]));

        Task<Refusal?> Talk(Actor other, DateOnly day, string? note = null) =>
            year.Get<PersonalDuties>()
                .Talk(year.Secretary, branch, new RecordTalk(People.Request(), other.Member, day, note, 2026));

        async Task<string> NoteFor(Actor reader) => (await notes.Get(reader, [id])).GetValueOrDefault(id).Note ?? "";
    }

    [Fact]
    public async Task Somebody_who_left_needs_no_talk_but_one_from_before_can_be_recorded()
    {
        var year = await YearFixture.Found(hub, January);
        var (branch, leaver) = (YearFixture.Row(year.Branch), year.Members[1].Member);
        var end = new EndMemberships(
            People.Request(),
            [leaver],
            EndReason.TransferredOut,
            new DateOnly(2026, 8, 20),
            "调走"
        );
        Assert.Null((await year.Get<RosterChangeService>().End(year.Above, end)).Refusal);

        Assert.Equal((null, DutyRefusals.TalkPerson), (await TalkOn(20), await TalkOn(21)));
        Assert.True(
            await year.Get<YearTalks>().Get(branch, 2026) is { Talks.Length: 1, People.Length: 3, Lacking.Length: 2 }
        );
        Assert.Contains(await year.Get<YearTalks>().MembersDuring(branch, Of("2026")), it => it.Member == leaver);

        Task<Refusal?> TalkOn(int day) =>
            year.Get<PersonalDuties>()
                .Talk(year.Secretary, branch, new RecordTalk(People.Request(), leaver, new DateOnly(2026, 8, day)));
    }
}
