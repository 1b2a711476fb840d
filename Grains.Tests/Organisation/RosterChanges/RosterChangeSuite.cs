using Grains.Gatherings;
using Grains.Tests.Support;
using Modules.Dues;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Organisation.RosterRoom;
using static Testing.DuesFixture;

namespace Grains.Tests.Organisation;

public sealed class SqliteRosterChangeTests(SqliteGrains hub) : RosterChangeSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresRosterChangeTests(PostgresGrains hub)
    : RosterChangeSuite(hub),
        IClassFixture<PostgresGrains>;

/// <summary>Officers correct the roster. This part: edits, groups and endings.</summary>
public abstract partial class RosterChangeSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static readonly RosterOutcome AtOnce = new(1, 0);
    private static readonly RosterOutcome Waits = new(0, 1);

    private readonly RosterRoom _room = new(hub);

    private DuesFixture Dues => _room.Dues;

    private RosterChangeService Roster => _room.Roster;

    private Actor Secretary => _room.Secretary;

    private Actor Above => _room.Above;

    public Task InitializeAsync() => Dues.SetAsync();

    public async Task DisposeAsync() => Assert.Empty(await LedgerCheck.FaultsAsync(hub.Database));

    [Fact]
    public async Task An_edit_holds_at_once_and_is_undone_only_while_nobody_has_changed_it_again()
    {
        var member = await _room.MemberAsync(name: "何永君");
        var phone = NewPhone();
        Assert.Equal(AtOnce, Outcome(await _room.EditAsync(Secretary, member.Member, Edit(name: " 何永军 "))));
        var first = await _room.LastAsync(member);
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(new(2, 0), Outcome(await _room.EditAsync(Secretary, member.Member, Edit("何勇军", phone))));

        var undone = await Dues.Get<RosterDecisions>().Undo(Secretary, first.Id, new(NewId(), null));

        Assert.Equal(RosterChangeRefusals.Stale, undone.Refusal);
        Assert.Equal(("何永君", "何永军"), (first.Was, first.Wanted));
        Assert.Equal(
            ("何勇军", phone),
            ((await _room.ProfileAsync(member)).Name, (await _room.ProfileAsync(member)).Phone)
        );
        Assert.Equal(3, (await Dues.Get<RosterChangeQueries>().Own(member)).Length);
    }

    [Fact]
    public async Task No_edit_undoing_or_merge_puts_the_day_of_joining_after_that_of_confirmation()
    {
        var (member, duplicate) = (await _room.MemberAsync(), await _room.MemberAsync());
        await hub.Database.Execute(
            $"update member set joined_on = '2020-03-01', confirmed_on = null where id = {member.Member}"
        );
        Outcome(await _room.EditAsync(Secretary, member.Member, Edit() with { Joined = "2015-03-01" }));
        await hub.Database.Execute($"update member set confirmed_on = '2016-03-01' where id = {member.Member}");

        Assert.Equal(
            RosterChangeRefusals.DayOrder,
            (await _room.EditAsync(Secretary, member.Member, Edit() with { Joined = "2016-03-02" })).Refusal
        );
        Assert.Equal(RosterChangeRefusals.DayOrder, await _room.UndoAsync(Secretary, member));

        await hub.Database.Execute($"update member set joined_on = null where id = {member.Member}");
        await hub.Database.Execute($"update member set joined_on = '2019-01-01' where id = {duplicate.Member}");
        Assert.Equal(0, Outcome(await _room.MergeAsync(Above, duplicate, member)).Waiting);
        Assert.Null((await _room.ProfileAsync(member)).JoinedOn);
    }

    [Fact]
    public async Task An_import_keeps_the_days_in_order_and_a_month_of_arrival_is_asked_about()
    {
        var member = await _room.MemberAsync(name: "先后有序");
        var phone = NewPhone();
        await hub.Database.Execute(
            $"update member set phone = {phone}, joined_on = '2015-03-01', confirmed_on = '2016-03-01' where id = {member.Member}"
        );

        var later = await _room.CheckAsync($"姓名,手机,入党日期\n先后有序,{phone},2018-01-05", _room.Branch.Id);
        var month = await _room.CheckAsync(
            $"姓名,类别,入党日期,转入日期\n只有月份,正式党员,2015-01-05,{_room.Today.Year}年1月",
            _room.Branch.Id
        );

        Assert.Empty(later.Plan!.Updates);
        Assert.Empty(month.Plan?.Members ?? []);
        var typed = Edit() with { Arrived = "2024年5月", Was = Edits.Was(Edit() with { Arrived = "" }) };
        Assert.Equal(RosterChangeRefusals.Arrived, (await Roster.Edit(Secretary, member.Member, typed)).Refusal);
    }

    [Fact]
    public async Task A_malformed_edit_names_its_field_and_changes_no_other()
    {
        var (member, other) = (await _room.MemberAsync(), await _room.MemberAsync());
        var taken = NewPhone();
        Outcome(await _room.EditAsync(Secretary, other.Member, Edit(phone: taken)));

        foreach (
            var (edit, refusal) in new[]
            {
                (Edit(name: " "), RosterChangeRefusals.Name),
                (Edit("新名", "1381"), RosterChangeRefusals.Phone),
                (Edit("新名", taken), RosterChangeRefusals.PhoneTaken),
                (Edit("新名") with { Joined = "2099-01-01" }, RosterChangeRefusals.Day),
                (Edit("新名") with { Department = "车间 11010519491231002X" }, RosterChangeRefusals.Department),
                (Edit("新名", category: Category.Probationary) with { Reason = "" }, RosterChangeRefusals.Reason),
                (Edit(member.Name), RosterChangeRefusals.Same),
            }
        )
        {
            Assert.Equal(refusal, (await _room.EditAsync(Secretary, member.Member, edit)).Refusal);
        }

        Assert.Equal(member.Name, (await _room.ProfileAsync(member)).Name);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_phone_of_an_account_in_use_changes_only_with_the_member_or_a_second_officer(bool byMember)
    {
        var (member, second, phone) = (
            await _room.MemberAsync(),
            await Dues.OfficerAsync(_room.Branch.Id, Role.Publicity),
            NewPhone()
        );
        await _room.SignInAsync(member);

        Assert.Equal(Waits, Outcome(await _room.EditAsync(Above, member.Member, Edit(phone: phone))));
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(Above, member));
        Assert.Null((await _room.ProfileAsync(member)).Phone);

        Assert.Null(await _room.DecideAsync(byMember ? member : second, member));
        Assert.Equal(phone, (await _room.ProfileAsync(member)).Phone);
        Assert.Equal(RosterChangeRefusals.UndoConfirmed, await _room.UndoAsync(Above, member));
    }

    [Fact]
    public async Task A_change_of_voting_rights_is_confirmed_above_and_touches_no_running_meeting()
    {
        var member = await _room.MemberAsync();
        await _room.MemberAsync();
        var meeting = await _room.OpenAsync(member);

        Assert.Equal(
            Waits,
            Outcome(await _room.EditAsync(Secretary, member.Member, Edit(category: Category.Probationary)))
        );
        Assert.Equal(
            [WorkItemKind.Roster],
            (
                await ((IWorklistSource)Dues.Get<RosterChangeQueries>()).GetWorkItems(
                    Above,
                    hub.Clock.GetUtcNow(),
                    default
                )
            ).Select(static it => it.Kind)
        );
        Assert.Null(await _room.DecideAsync(Above, member));

        Assert.Equal(1, (await _room.PreviewAsync()).Vote!.Base);
        Assert.Empty(await Dues.Get<IVoteStore>().Lost(meeting));
    }

    [Fact]
    public async Task The_branch_groups_its_own_people_at_any_time_and_a_leader_who_moves_stops_leading()
    {
        var (first, second) = (await _room.GroupAsync("第一党小组"), await _room.GroupAsync("第二党小组"));
        var (leader, member) = (await _room.MemberAsync(), await _room.MemberAsync());
        hub.Clock.Advance(TimeSpan.FromDays(60));
        Assert.Equal(
            new(2, 0),
            Outcome(await Roster.Group(Secretary, new(NewId(), [leader.Member, member.Member], first)))
        );
        Assert.Null(
            await Dues.Get<OfficeService>()
                .Appoint(Secretary, first, new(NewId(), leader.Member, Role.GroupLeader, 3, null))
        );
        hub.Clock.Advance(TimeSpan.FromSeconds(1));

        Outcome(await Roster.Group(Secretary, new(NewId(), [leader.Member], second)));
        Assert.Equal((second, 0), await PlaceAsync());
        Assert.Null(await _room.UndoAsync(Secretary, leader));
        Assert.Equal((first, 1), await PlaceAsync());

        var elsewhere = await Dues.UnitAsync(Dues.Committee, name: "二支部");
        Assert.Equal(
            RosterChangeRefusals.Group,
            (await Roster.Group(Above, new(NewId(), [member.Member], elsewhere.Id))).Refusal
        );

        async Task<(string, int)> PlaceAsync() =>
            await Dues.ActorAsync(leader.Member) is var it ? (it.Node, it.Offices.Length) : default;
    }

    [Fact]
    public async Task Somebody_who_withholds_their_name_stays_visible_to_their_own_branch_in_a_group()
    {
        var (member, group, privacy) = (
            await _room.MemberAsync(),
            await _room.GroupAsync("第一党小组"),
            Dues.Get<PrivacyService>()
        );
        Assert.Null(await privacy.Set(member.Member, new(NewId(), Audience.Nobody, [])));

        Outcome(await Roster.Group(Secretary, new(NewId(), [member.Member], group)));

        Assert.True(await Dues.Get<NameRule>().Shows(Secretary, member.Member));
        Assert.False(await Dues.Get<NameRule>().Shows(Above, member.Member));
    }

    [Fact]
    public async Task An_ending_is_confirmed_above_stops_dues_and_posts_and_is_reversed_with_both()
    {
        var member = await _room.MemberAsync(roles: Role.Publicity);
        var second = await Dues.OfficerAsync(_room.Branch.Id, Role.Organisation);
        await Dues.OnAsync("2026-07-10");

        Assert.Equal(Waits, Outcome(await _room.EndAsync(Secretary, member)));
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(second, member));
        Assert.Null(await _room.DecideAsync(Above, member));
        await Dues.OnAsync("2026-09-10");

        var gone = await Dues.ActorAsync(member.Member);
        Assert.Equal((OutsideTree.NoBranch, Category.Guest, 0), (gone.Node, gone.Category, gone.Offices.Length));
        Assert.Empty(await OwedAsync());
        Assert.Equal(
            [EndReason.Resigned],
            (await Dues.Get<RosterChangeQueries>().Former(_room.Branch.Node.Path, 0, default)).Select(static it =>
                it.Why
            )
        );

        Assert.Equal(RosterChangeRefusals.UndoAbove, await _room.UndoAsync(Secretary, member));
        Assert.Null(await _room.UndoAsync(Above, member));
        await _room.BillAsync();

        Assert.True(member.HasRightsOf(await Dues.ActorAsync(member.Member)));
        Assert.Equal([6, 7, 8, 9], (await OwedAsync()).Select(static it => it.Month));

        Task<IReadOnlyList<DateOnly>> OwedAsync() =>
            hub.Database.Query<DateOnly>(
                $"select month from dues_month where member = {member.Member} and fen = 5000 order by month"
            );
    }

    [Fact]
    public async Task Where_no_level_is_above_a_second_officer_confirms_and_the_person_cannot()
    {
        var root = Dues.Root;
        var member = await Dues.MemberAsync(null, root, roles: Role.CommitteeMember);
        Assert.Equal(Waits, Outcome(await _room.EndAsync(root.Secretary, member, EndReason.TransferredOut)));
        // Alone, the secretary may record what the level above has decided outside Hub.
        Assert.Equal([root.Secretary.Name], (await Dues.Get<RosterChangeQueries>().Own(member))[0].Confirmers);
        Assert.Equal(RosterChangeRefusals.Confirmer, await _room.DecideAsync(member, member));

        Assert.Null(await _room.DecideAsync(await Dues.OfficerAsync(root.Id, Role.Discipline), member));

        var gone = await Dues.ActorAsync(member.Member);
        Assert.Equal((OutsideTree.NoBranch, Category.Full), (gone.Node, gone.Category));
    }

    [Theory]
    [InlineData(EndReason.Deceased, true)]
    [InlineData(EndReason.Expelled, false)]
    public async Task Only_a_death_locks_the_account_and_a_living_person_can_appeal(EndReason why, bool isLocked)
    {
        var member = await _room.MemberAsync();
        await _room.SignInAsync(member);
        Assert.Equal(AtOnce, Outcome(await _room.EndAsync(Above, member, why)));
        Assert.Equal(isLocked, await Dues.Get<AccountService>().IsLocked(member.Member));

        IAppealable appeals = Dues.Get<RosterDecisions>();
        var decision = Assert.Single(await appeals.Against(member.Member));
        var annulled = await appeals.Undo(decision, member, Dues.Root.Secretary, hub.Clock.GetUtcNow());
        Assert.Null(await Dues.Get<CommandRunner>().Run(annulled));

        Assert.Equal(_room.Branch.Id, (await _room.ProfileAsync(member)).Node);
        Assert.False(await Dues.Get<AccountService>().IsLocked(member.Member));
    }

    [Fact]
    public async Task An_officer_sends_off_the_transfer_of_somebody_who_has_left_and_an_ending_closes_it()
    {
        var (member, target) = (await _room.MemberAsync(), await Dues.UnitAsync(Dues.Committee, name: "二支部"));
        var (id, transfers) = (Scene.Id("t-"), Dues.Get<TransferQueries>());
        var requested = new BeginTransfer(NewId(), id, target.Id, null, TransferReason.Other, null, null, null);
        Assert.Equal(
            CommonRefusals.NotFound,
            await Dues.Get<TransferService>().BeginFor(target.Secretary, member.Member, requested)
        );

        Assert.Null(await Dues.Get<TransferService>().BeginFor(Secretary, member.Member, requested));
        Assert.Equal(TransferState.Submitted, (await transfers.Find(id))!.State);

        Outcome(await _room.EndAsync(Above, member, EndReason.Deceased));
        Assert.Equal(TransferState.Withdrawn, (await transfers.Find(id))!.State);
    }

    [Fact]
    public async Task Somebody_who_left_a_branch_that_was_merged_since_returns_to_its_successor()
    {
        var (member, successor) = (await _room.MemberAsync(), await Dues.UnitAsync(Dues.Committee, name: "二支部"));
        Outcome(await _room.EndAsync(Above, member));
        await _room.BillAsync();
        Assert.Null((await Dues.Get<TreeService>().Merge(Above, _room.Branch.Id, new(NewId(), successor.Id))).Refusal);

        Assert.Null(await _room.UndoAsync(Above, member));

        Assert.Equal(successor.Id, (await _room.ProfileAsync(member)).Node);
        Assert.Equal(DuesState.Due, (await Dues.MonthAsync(await Dues.ActorAsync(member.Member))).State);
    }
}
