using Grains.Gatherings;
using Modules.Dues;
using Modules.Supervision;
using Platform.Core;
using Platform.Notifications;
using Platform.Organisation;
using static Grains.Tests.Organisation.RosterRoom;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

/// <summary>Old rosters, past days, and steps that follow each other.</summary>
public abstract partial class RosterChangeSuite
{
    [Theory]
    [InlineData("姓名\n乔木")]
    [InlineData("姓名,手机号\n乔木,13900016601")]
    [InlineData("姓名,工号,入党日期\n乔木,A6601,2001-07-01")]
    public async Task An_old_roster_never_brings_back_somebody_who_has_died(string roster)
    {
        var person = Assert.Single(await Import(roster));
        Outcome(await _room.EndAsync(Above, person, EndReason.Deceased));

        var again = await _room.CheckAsync(roster, _room.Branch.Id);

        Assert.Empty(again.Plan!.Members);
        Assert.Empty((await _room.CheckAsync("所在支部,姓名\n原先的支部,乔木")).Plan!.Members);
        Assert.Equal(["乔木：去世"], again.Preview.Notes.Single(static it => it.Kind == "left-since").Items);
        Assert.Single(await Import($"姓名,转入时间\n乔木,{_room.Today:O}"));
    }

    [Fact]
    public async Task An_old_roster_leaves_out_a_merged_duplicate_whose_phone_the_kept_record_has_got()
    {
        const string Twice = "姓名,手机号,入党日期\n乔木,13900016602,2001-07-01\n乔木,,2002-07-01";
        var both = await Import(Twice);
        Outcome(await _room.MergeAsync(Above, both[0], both[1]));

        var again = (await _room.CheckAsync(Twice, _room.Branch.Id)).Plan!;

        Assert.Equal((0, 0), (again.Members.Count, again.Updates.Count));
    }

    [Fact]
    public async Task Messages_stop_when_a_death_is_entered_and_go_on_when_that_is_withdrawn()
    {
        var member = await _room.MemberAsync();

        Assert.Equal(Waits, Outcome(await _room.EndAsync(Secretary, member, EndReason.Deceased)));
        await hub.Database.Execute(
            InboxLines.AddFor(member.Member, "test/1", Urgency.Digest, "test", hub.Clock.GetUtcNow().AddHours(1))
        );

        Assert.Equal(0, await ToRing());
        Assert.Null(await _room.UndoAsync(Secretary, member));
        Assert.NotEqual(0, await ToRing());

        async Task<int> ToRing() =>
            (await Dues.Get<DueLines>().Due(hub.Clock.GetUtcNow().AddHours(2))).Count(it =>
                it.Member == member.Member && !it.Settled
            );
    }

    [Fact]
    public async Task A_past_day_goes_by_the_days_of_joining_coming_and_leaving_and_not_by_when_they_were_entered()
    {
        var first = await Import(
            "姓名,入党日期,转入时间\n岑溪,2001-07-01,\n乔木,2001-07-01,\n沈砚,2001-07-01,2025-07-10\n卫风,2025-05-01,\n误录,2001-07-01,"
        );
        hub.Clock.Advance(TimeSpan.FromDays(3));
        var later = Assert.Single(await Import("姓名\n后来"));
        Outcome(
            await Roster.End(Above, new(NewId(), [first[1].Member], EndReason.TransferredOut, new(2026, 1, 5), null))
        );
        Outcome(await _room.RemoveAsync(Above, first[4]));

        Assert.Equal("乔木 Full, 岑溪 Full", await On(2025, 3, 1));
        Assert.Equal("乔木 Full, 卫风 Probationary, 岑溪 Full, 沈砚 Full", await On(2026, 1, 5));
        Assert.Equal("卫风 Full, 岑溪 Full, 沈砚 Full", await On(2026, 6, 11));

        Assert.Equal(
            RosterChangeRefusals.Arrived,
            (await Roster.Edit(Above, first[0].Member, new(NewId(), Arrived: "2026-06-12"))).Refusal
        );
        Outcome(await Roster.Edit(Above, later.Member, new(NewId(), Arrived: "2026-06-01")));
        Assert.Null(await _room.UndoAsync(Above, first[1]));
        Assert.Equal("乔木 Full, 卫风 Full, 后来 Full, 岑溪 Full, 沈砚 Full", await On(2026, 6, 11));

        async Task<string> On(int year, int month, int day)
        {
            var roster = RosterAsItWas.OnRoster(
                $"{_room.Branch.Id}",
                HubCalendar.Usual.At(new DateOnly(year, month, day), new TimeOnly(15, 0))
            );
            return string.Join(
                ", ",
                await hub.Database.Query<string>(
                    $"select name || ' ' || category from ({roster}) p where id <> {Secretary.Member} order by name"
                )
            );
        }
    }

    [Fact]
    public async Task Undoing_an_import_asks_about_those_whom_a_later_one_lists_too()
    {
        await Import("姓名\n岑溪\n误录");
        var first = await hub.Database.First<string>($"select id from roster_import where made_by = {Above.Member}");
        await Import("姓名\n岑溪\n沈砚");

        var people = (await Dues.Get<ImportUndo>().Preview(Above, first!)).Preview!.People;

        Assert.Equal(["岑溪 ListedAgain", "误录 "], people.Select(static it => $"{it.Name} {it.Stays}"));
    }

    [Fact]
    public async Task A_branch_is_not_merged_during_its_meeting_and_an_old_roster_does_not_found_it_again()
    {
        var (other, meeting) = (await Dues.UnitAsync(Dues.Committee, name: "二支部"), await _room.OpenAsync());

        Assert.Equal(TreeRefusals.MeetingRuns, await Merge());
        await hub.Grains.GetGrain<IGatheringGrain>(meeting.Id).Submit("test", [new Close(Secretary)]);
        Assert.Null(await Merge());

        var old = await _room.CheckAsync("所在支部,姓名\n一支部,岑溪\n二支部,沈砚");
        Assert.Equal((0, "沈砚"), (old.Plan!.Nodes.Count, Assert.Single(old.Plan.Members).Name));
        Assert.Contains(old.Preview.Notes, static it => it.Kind == "merged-since");

        async Task<Refusal?> Merge() =>
            (await Dues.Get<TreeService>().Merge(Above, _room.Branch.Id, new(NewId(), other.Id))).Refusal;
    }

    [Fact]
    public async Task A_month_stays_in_the_register_of_its_branch_through_merges_and_an_undo_and_a_receipt_can_be_voided()
    {
        var (other, duplicate, kept) = (
            await Dues.UnitAsync(Dues.Committee, name: "二支部"),
            await _room.MemberAsync(),
            await _room.MemberAsync()
        );
        await Dues.CashAsync(duplicate);
        await Dues.CashAsync(kept);
        await Dues.OnAsync("2026-07-10");
        Assert.Null((await Dues.Get<TreeService>().Merge(Above, _room.Branch.Id, new(NewId(), other.Id))).Refusal);
        Outcome(await _room.MergeAsync(Above, duplicate, kept));
        Assert.Null(await _room.UndoAsync(Above, duplicate));

        Assert.Equal((100_00, 0), (await PaidTo(_room.Branch), await PaidTo(other)));

        Outcome(await _room.MergeAsync(Above, duplicate, kept));
        await Dues.EnterAsync(other, new(NewId(), FundKind.Void, Subject: (await Dues.MonthAsync(kept)).Receipt));
        Assert.Equal((50_00, DuesState.Paid), (await PaidTo(_room.Branch), (await Dues.MonthAsync(kept)).State));

        async Task<long> PaidTo(DuesUnit branch) =>
            (await Dues.Get<DuesSheets>().Register(branch.Finance, branch.Id, 2026))
                .Item2!.People.SelectMany(static it => it.Months)
                .Sum(static it => it.Paid);
    }

    [Fact]
    public async Task Dues_without_a_price_are_unrecorded_and_never_done()
    {
        var member = await _room.MemberAsync(pay: null);
        await Dues.OnAsync("2026-07-10");
        Assert.Equal(DutyState.Unrecorded, await OfJune());

        await Dues.BaseAsync(member, 500_000, June);
        Assert.Equal(DutyState.Unrecorded, await OfJune());

        await Dues.CashAsync(member);
        Assert.Equal(DutyState.Done, await OfJune());

        async Task<DutyState> OfJune() =>
            (await Dues.Get<DutyList>().GetAll([_room.Branch.Id], Period.From(Cycle.Year, June)))
                .Single(static it => it is { Duty: DutyIds.Dues, Period: "2026-06" })
                .State;
    }

    private async Task<Actor[]> Import(string roster)
    {
        var plan = (await _room.CheckAsync(roster, _room.Branch.Id)).Plan!;
        await _room.ImportAsync(plan);
        return await Task.WhenAll(plan.Members.Select(it => Dues.ActorAsync(it.Id)));
    }
}
