using Grains.Gatherings;
using Grains.Tests.Support;
using Modules.Registry;
using Modules.Supervision;
using Platform.Core;
using static Platform.Core.GatheringType;

namespace Grains.Tests.Supervision;

/// <summary>Members who were not seen.</summary>
public abstract partial class DutySuite
{
    [Fact]
    public async Task Seen_on_30_November_a_member_gets_a_line_on_28_February_and_a_case_after_6_months_and_3_absences_if_registered_here()
    {
        var year = await YearFixture.Found(hub, "2025-10-10 10:00", registered: 3, others: 1);
        var (absent, excused, pocket) = (year.Members[1], year.Members[2], year.Members[3]);
        await year.Hold("2025-11-30 16:00", ThemeDay, year.Members);
        year.Go("2026-03-10 10:00");
        Assert.Null(await Unseen(year, absent));

        await year.Hold("2026-01-16 16:00", ThemeDay, [year.Secretary], excused: [excused]);
        Assert.Equal(2, (await year.Line(year.Secretary, WorkItemKind.Absent))?.Count);
        year.Go("2026-02-27 23:59");
        Assert.Null(await Unseen(year, absent));
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Absent));
        year.Go("2026-02-28 00:00");
        Assert.True(await Unseen(year, absent) is { Missed: 1, IsCase: false });
        Assert.Equal(2, (await year.Line(year.Secretary, WorkItemKind.Unseen))?.Count);

        await year.Hold("2026-03-20 16:00", ThemeDay, [year.Secretary], excused: [excused]);
        year.Go("2026-05-30 00:00");
        Assert.False((await Unseen(year, absent))!.IsCase);
        await year.Hold("2026-05-30 16:00", ThemeDay, [year.Secretary], excused: [excused]);
        Assert.Equal(
            (true, false, null),
            ((await Unseen(year, absent))!.IsCase, (await Unseen(year, pocket))!.IsCase, await Unseen(year, excused))
        );
        Assert.Equal(3, (await year.Get<UnseenQueries>().Missed((await Unseen(year, absent))!)).Count);

        var info = year.BuildInfo("2026-06-01 16:00", Flash);
        var open = await year.Plan(info);
        await open.OpenAsync(year.Get<IGatheringStore>());
        await open.SubmitAsync(info.OpensAt, new Enter(absent, "d"));
        Assert.Null(await Unseen(year, absent));
    }

    [Fact]
    public async Task Who_has_never_signed_in_is_not_absent_without_excuse_and_their_time_begins_when_they_join()
    {
        var year = await YearFixture.Found(hub, "2025-10-10 10:00", registered: 2);
        var newcomer = (await year.Add(YearFixture.Node(year.Branch, NodeKind.Group), 1, signedIn: false))[0];
        await year.Hold("2026-01-16 16:00", ThemeDay, year.Members);
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Absent));
        await year.Hold("2026-05-15 16:00", ThemeDay, year.Members);
        Assert.Null(await Unseen(year, newcomer));

        await year.Get<Platform.Storage.HubDatabase>()
            .Execute($"update credential set must_change = 0 where member = {newcomer.Member}");
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Absent));
        await year.Hold("2026-06-12 16:00", ThemeDay, year.Members);

        Assert.Equal(1, (await year.Line(year.Secretary, WorkItemKind.Absent))?.Count);
        Assert.Null(await Unseen(year, newcomer));
        year.Go("2026-08-15 00:00");
        Assert.Equal(1, (await Unseen(year, newcomer))?.Missed);
    }

    [Fact]
    public async Task A_trial_counts_for_no_duty_makes_nobody_absent_and_is_no_presence_even_while_it_runs()
    {
        var year = await YearFixture.Found(hub, "2025-10-10 10:00", registered: 3);
        await year.Hold("2025-11-14 16:00", ThemeDay, [year.Secretary]);
        var info = year.BuildInfo("2026-03-10 16:00", Flash) with { Trial = true };
        var trial = await year.Plan(info, 60, "主题党日");
        year.Go("2026-03-10 16:00");
        await trial.OpenAsync(year.Get<IGatheringStore>());

        await trial.SubmitAsync(info.OpensAt, new Enter(year.Secretary, "d"), new Enter(year.Members[1], "d"));
        Assert.NotNull(await Unseen(year, year.Members[1]));
        await trial.SubmitAsync(info.OpensAt.AddHours(1), new Close(year.Secretary));

        Assert.Equal(1, (await Unseen(year, year.Members[2]))?.Missed);
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Absent));
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Minutes));
    }

    [Fact]
    public async Task A_contact_quiets_the_line_for_30_days_the_member_can_wake_it_a_leave_starts_the_time_anew_and_a_move_opens_a_transfer()
    {
        var year = await YearFixture.Found(hub, Before, registered: 2);
        var (member, service) = (year.Members[1], year.Get<UnseenService>());
        await year.Hold("2026-01-16 16:00", ThemeDay, [year.Secretary]);
        year.Go("2026-03-10 10:00");
        Assert.NotNull(await year.Line(year.Secretary, WorkItemKind.Unseen));

        Assert.Equal(CommonRefusals.NotFound, await Answer(member, UnseenAnswer.Contacted));
        Assert.Equal(
            (null, UnseenRefusals.Answered),
            (await Answer(year.Secretary, UnseenAnswer.Contacted), await Answer(year.Above, UnseenAnswer.Contacted))
        );
        year.Go("2026-04-09 09:59");
        Assert.Null(await year.Line(year.Secretary, WorkItemKind.Unseen));
        year.Go("2026-04-09 10:01");
        Assert.NotNull(await year.Line(year.Secretary, WorkItemKind.Unseen));
        Assert.Null(
            await Answer(year.Secretary, UnseenAnswer.Searching)
                ?? await service.RequestContact(member, new RequestContact(People.Request()))
        );
        Assert.Equal("asks", (await year.Line(year.Secretary, WorkItemKind.Unseen))?.Variant);

        var before = await Unseen(year, member);
        Assert.Null(await Answer(year.Secretary, UnseenAnswer.Leave, new DateOnly(2026, 12, 31)));
        Assert.Null(await Unseen(year, member));
        Assert.Equal(
            member.Member,
            Assert.Single(await year.Get<UnseenQueries>().Leaves(year.Branch.Id, before!.AnsweredAt!.Value)).Member
        );
        Assert.Null(await service.WithdrawLeave(year.Secretary, member.Member, new(People.Request(), "日期填错了")));
        Assert.Equal(before, await Unseen(year, member));

        Assert.Null(await Answer(year.Secretary, UnseenAnswer.Leave, new DateOnly(2026, 5, 31)));
        Assert.Null(await Unseen(year, member));
        await year.Hold("2026-06-19 16:00", ThemeDay, [year.Secretary]);
        year.Go("2026-08-30 10:00");
        Assert.Null(await Unseen(year, member));
        year.Go("2026-08-31 10:00");
        Assert.Null(
            await service.Move(
                year.Secretary,
                member.Member,
                new BeginTransfer(
                    People.Request(),
                    Scene.Id("t-"),
                    null,
                    "外地支部",
                    TransferReason.Work,
                    null,
                    null,
                    null
                )
            )
        );
        Assert.Equal(
            (true, null),
            ((await Unseen(year, member))!.Moving, await year.Line(year.Secretary, WorkItemKind.Unseen))
        );

        Task<Refusal?> Answer(Actor actor, UnseenAnswer answer, DateOnly? until = null) =>
            service.Answer(actor, member.Member, new AnswerUnseen(People.Request(), answer, until));
    }

    [Fact]
    public async Task Presence_in_a_club_and_catching_up_count_as_seen_but_a_club_no_longer_once_the_branch_declines()
    {
        var year = await YearFixture.Found(hub, Before);
        var club = YearFixture.Node(null, NodeKind.LifeGroup, "l-");
        var leader = (await year.Add(club, 1, leader: Role.Secretary))[0];
        var (early, late, caughtUp) = (year.Members[1], year.Members[2], year.Members[3]);
        var missed = await year.Hold("2026-01-16 16:00", ThemeDay, [year.Secretary]);
        await hub.Database.Execute(
            $"insert into catch_up (gathering, member, text, at) values ({missed}, {caughtUp.Member}, '', {hub.Clock.Now()})"
        );
        Assert.Null(
            await year.Get<UnseenService>()
                .Set(
                    year.Secretary,
                    YearFixture.Row(year.Branch),
                    new SetSeenPolicy(People.Request(), 0, Declines: true, "支委会决定")
                )
        );

        await Attend("2026-01-30 16:00", early);
        await Attend("2026-02-02 16:00", late);

        year.Go("2026-03-20 10:00");
        Assert.Equal(
            (false, true, false),
            (
                await Unseen(year, early) is not null,
                await Unseen(year, late) is not null,
                await Unseen(year, caughtUp) is not null
            )
        );

        async Task Attend(string time, Actor member)
        {
            var id = await year.Hold(time, Flash, [leader], sign: false, node: club, actor: leader);
            await hub.Database.Execute(
                $"insert into attendance_mark (gathering, member, inside, at) values ({id}, {member.Member}, 1, {YearFixture.Moment(time)})"
            );
        }
    }

    private async Task<UnseenMember?> Unseen(YearFixture year, Actor member)
    {
        await year.Get<DutyUpdater>().Settle(year.Branch.Id);
        return await year.Get<UnseenQueries>().One(member.Member, hub.Clock.Now());
    }
}
