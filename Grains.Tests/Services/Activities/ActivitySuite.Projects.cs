using Grains.Tests.Notifications;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Services;

public abstract partial class ActivitySuite
{
    [Fact]
    public async Task Of_50_claims_of_a_project_at_once_one_wins_and_the_others_read_who_has_it()
    {
        var (id, units) = (await OfferAsync(), await FiftyUnitsAsync());
        var answers = await AtOnceAsync(units, it => ClaimAsync(it, id));
        Assert.Equal(49, answers.Count(static it => it == ProjectRefusals.Claimed));
        Assert.Equal($"支部{Array.IndexOf(answers, null)}", (await ProjectAsync(id)).Brief.UnitName);

        answers = await AtOnceAsync(units, it => Get<ProjectService>().Join(it, id, new JoinProject(NewId, true)));
        Assert.Equal((49, 1), (answers.Count(static it => it == ProjectRefusals.Full), (await ProjectAsync(id)).Taken));
    }

    [Fact]
    public async Task A_unit_has_up_to_3_open_projects_and_returns_one_with_a_reason()
    {
        var ids = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => OfferAsync()));
        var answers = await AtOnceAsync(ids, id => ClaimAsync(_a, id));
        Assert.Equal(3, answers.Count(static it => it == ProjectRefusals.ProjectsOpen));

        var (held, other) = (
            ids[Array.IndexOf(answers, null)],
            ids[Array.IndexOf(answers, ProjectRefusals.ProjectsOpen)]
        );
        Assert.Equal(
            ActivityRefusals.Reason,
            await Get<ProjectService>().Return(_a, held, new ReasonedRequest(NewId, ""))
        );
        Assert.Null(
            await Get<ProjectService>().Return(_a, held, new ReasonedRequest(NewId, "人手不够"))
                ?? await ClaimAsync(_a, other)
                ?? await ClaimAsync(_b, held)
        );
        Assert.True(await NoticesAsync(_organiser) is [{ News: ActivityNews.ProjectReturned, Why: "人手不够" }]);
    }

    [Fact]
    public async Task A_project_is_corrected_and_its_withdrawal_and_its_end_are_taken_back()
    {
        var (amendments, id) = (Get<ProjectAmendments>(), await OfferAsync());
        Assert.Null(
            await Get<ProjectService>().Withdraw(_organiser, id, new ReasonedRequest(NewId, "不办了"))
                ?? await ReopenAsync(_organiser)
        );
        Assert.Null(
            await ClaimAsync(_a, id) ?? await Get<ProjectService>().Join(_member, id, new JoinProject(NewId, true))
        );

        var correct = new CorrectProject(NewId, "骑手驿站", "给骑手歇脚", "", "", 5, "名称写错了");
        Assert.Equal(CommonRefusals.NotFound, await amendments.Correct(_a, id, correct));
        Assert.Equal(
            ProjectRefusals.PlacesTaken,
            await Confirming.EditAsync(was =>
                amendments.Correct(_organiser, id, correct with { Places = 0, Was = was })
            )
        );
        Assert.Null(await Confirming.EditAsync(was => amendments.Correct(_organiser, id, correct with { Was = was })));
        var view = await ProjectAsync(id);
        Assert.Equal(("骑手驿站", 5), (view.Brief.Title, view.Places));
        Assert.Contains(view.Amendments, static it => it.Was == "爱心驿站\n1");

        using var bytes = new MemoryStream([1, 2, 3]);
        var picture = await Get<MediaStore>()
            .SaveAsync(new NewMedia(_a.Member, id, MediaPurpose.Original, null, "image/png", 1, 1), bytes);
        Assert.Null(
            await Get<ProjectService>().Report(_a, id, new ReportProgress(NewId, "桌椅到了", [picture.Id], Done: true))
        );
        Assert.Equal(ProjectRefusals.UnitOnly, await ReopenAsync(_organiser));
        Assert.Null(await ReopenAsync(_a));
        var again = await ProjectAsync(id);
        Assert.Equal(
            (ProjectState.Running, view.Brief.UnitName, view.DueAt),
            (again.Brief.State, again.Brief.UnitName, again.DueAt)
        );

        Task<Refusal?> ReopenAsync(Actor actor) => amendments.Reopen(actor, id, new TakeStepBack(NewId, "点错了"));
    }

    [Fact]
    public async Task A_holiday_entered_later_moves_a_project_and_its_end_waits_for_no_tick()
    {
        var (id, monday) = (await OfferAsync(), Today);
        Assert.Null(await ClaimAsync(_a, id));
        await ActivatorUtilities
            .CreateInstance<ProjectClock>(hub.Services, KnownCalendar.With(monday.AddDays(1)))
            .RecountDeadlines();
        Assert.Equal(ProjectState.Running, await StateOnAsync(id, monday.AddDays(15), hour: 23));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, monday.AddDays(16)));

        GoTo(monday.AddDays(23), 1);
        Assert.Equal(ProjectRefusals.Changed, await ReportAsync(id));
    }

    [Fact]
    public async Task After_10_days_without_progress_the_unit_is_asked_and_after_5_more_the_project_is_free()
    {
        var (id, monday) = (await OfferAsync(), Today);
        Assert.Null(await ClaimAsync(_a, id));
        Assert.Equal(ProjectState.Running, await StateOnAsync(id, monday.AddDays(14), hour: 23));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, monday.AddDays(15)));
        Assert.Equal(["report"], await WaitingAsync<ProjectQueries>(_a));

        Assert.Equal(
            ProjectRefusals.Report,
            await Get<ProjectService>().Report(_a, id, new ReportProgress(NewId, "没有照片", []))
        );
        Assert.Equal(1, await hub.StandingAsync(_a.Member, ActivityNoticeTarget.Kind));
        Assert.Null(await ReportAsync(id));
        Assert.Equal(0, await hub.StandingAsync(_a.Member, ActivityNoticeTarget.Kind));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, monday.AddDays(30)));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, monday.AddDays(36), hour: 23));
        Assert.Equal(ProjectState.Free, await StateOnAsync(id, monday.AddDays(37)));
        Assert.Equal(
            [
                ProjectEntryKind.Freed,
                ProjectEntryKind.Asked,
                ProjectEntryKind.Progress,
                ProjectEntryKind.Asked,
                ProjectEntryKind.Claimed,
            ],
            (await ProjectAsync(id)).Entries.Select(static it => it.Kind)
        );
        Assert.True(
            await Get<ProjectQueries>().Shows(_member, id, (await ProjectAsync(id)).Entries[2].Pictures.Single())
        );
    }

    [Fact]
    public async Task After_an_outage_over_both_dates_the_5_days_count_from_the_asking()
    {
        var (id, monday) = (await OfferAsync(), Today);
        Assert.Null(await ClaimAsync(_a, id));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, monday.AddDays(28), hour: 10));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, monday.AddDays(35), hour: 23));
        Assert.Equal(ProjectState.Free, await StateOnAsync(id, monday.AddDays(36)));
    }

    [Fact]
    public async Task A_long_running_project_is_asked_on_its_dates_only_and_the_level_above_decides_5_days_later()
    {
        var tooLong = new ProjectPlan("驿站", "共建", "", "", 0, [new(Today.AddYears(5).AddDays(1), "验收")]);
        Assert.Equal(
            ProjectRefusals.Steps,
            (await Get<ProjectService>().Offer(_organiser, new OfferProject(NewId, _committee.Id, tooLong))).Refusal
        );
        DateOnly[] mondays = [Today.AddDays(70), Today.AddDays(140), Today.AddDays(210)];
        var id = await OfferAsync(mondays);
        Assert.Null(await ClaimAsync(_a, id) ?? await ReportAsync(id, ahead: true));
        Assert.Equal(ProjectState.Running, await StateOnAsync(id, mondays[1].AddDays(-1), hour: 23));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, mondays[1]));
        Assert.Equal(ProjectState.Asked, await StateOnAsync(id, mondays[1].AddDays(7), hour: 23));
        Assert.Equal(ProjectState.Overdue, await StateOnAsync(id, mondays[1].AddDays(8)));
        Assert.Equal(["decide"], await WaitingAsync<ProjectQueries>(_organiser));

        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<ProjectService>().Decide(_a, id, new DecideProject(NewId, false, "再等等"))
        );
        Assert.Null(await Get<ProjectService>().Decide(_organiser, id, new DecideProject(NewId, false, "再等等")));
        Assert.Equal(mondays[2], (await ProjectAsync(id)).Step);
        await StateOnAsync(id, mondays[2]);
        await StateOnAsync(id, mondays[2].AddDays(30));
        Assert.Null(
            await Get<ProjectService>().Decide(_organiser, id, new DecideProject(NewId, true, "没有进展"))
                ?? await ClaimAsync(_b, id)
        );
    }

    private async Task<string> OfferAsync(params DateOnly[] steps) =>
        (
            await Get<ProjectService>()
                .Offer(
                    _organiser,
                    new OfferProject(
                        NewId,
                        _committee.Id,
                        new ProjectPlan(
                            "爱心驿站",
                            "给骑手歇脚",
                            "",
                            "",
                            1,
                            [.. steps.Select(static day => new ProjectStep(day, "节点"))]
                        )
                    )
                )
        ).Result;

    private Task<Refusal?> ClaimAsync(Actor actor, string id) =>
        Get<ProjectService>().Claim(actor, id, new UnitRequest(NewId, actor.Node));

    private async Task<ProjectView> ProjectAsync(string id) => (await Get<ProjectQueries>().View(_member, id))!;

    private async Task<Refusal?> ReportAsync(string id, bool ahead = false)
    {
        using var bytes = new MemoryStream([1, 2, 3]);
        var picture = await Get<MediaStore>()
            .SaveAsync(new NewMedia(_a.Member, id, MediaPurpose.Original, null, "image/png", 1, 1), bytes);
        return await Get<ProjectService>().Report(_a, id, new ReportProgress(NewId, "桌椅到了", [picture.Id], ahead));
    }

    private async Task<ProjectState> StateOnAsync(string id, DateOnly day, int hour = 1)
    {
        GoTo(day, hour);
        await Get<ProjectClock>().Run(hub.Grains, Now, default);
        return (await ProjectAsync(id)).Brief.State;
    }
}
