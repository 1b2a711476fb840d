using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Organisation;
using Web.Tests.Services;
using Web.Tests.Study;
using Web.Tests.Supervision;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The committee's secretary puts mistakes right on the pages where they show.</summary>
[Trait("Category", "Browser")]
public sealed class WayBackTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private Visitor _phone = null!;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync()
    {
        _phone = await DemoHub.VisitAsync(hub.Origin, "way-back", phone: true, english: false);
        await _phone.ReturnAsync((Tenant.OfficerAbove.Number, Person.Password));
    }

    public async Task DisposeAsync() => await _phone.DisposeAsync();

    [Fact]
    public async Task A_class_an_activity_an_award_and_a_selection_are_taken_back()
    {
        var (training, activity) = (
            await TrainingFixture.SetAsync(hub),
            await ActivityFixture.SetAsync(hub, static _ => true)
        );
        await OrganisationFixture.SetAsync(hub);
        await ContactFixture.SetAsync(hub);
        await Database.Execute($"update training_class set state = 'Cancelled', cancel_reason = '下雨'");
        await Database.Execute($"update activity set state = 'Cancelled', way = 'Bid', reason = '下雨'");
        await Database.Execute($"update selection set state = 'Closed', ended_at = {hub.Clock.Now()}");

        await TakeBackAsync($"/org/classes/{training.Id}", "classRestored");
        await TakeBackAsync($"/activities/all/{activity.Id}", "activityRestored");
        await TakeBackAsync($"/activities/all/{activity.Id}", "awardWithdrawn");
        await TakeBackAsync($"/org/selections/{ContactFixture.Id}", "selectionReopened");
        await Expect(_phone.At("amendment").Last).ToContainTextAsync("无人入选");

        using var member = await hub.SignInAsync(Tenant.Member);
        var notices = (await member.GetAsync("/api/me/notices")).Text;
        Assert.All(["ClassRestored", "ActivityRestored", "AwardWithdrawn", "SelectionReopened"], kind =>
            Assert.Contains(kind, notices, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_corrected_title_keeps_the_earlier_one_from_other_readers()
    {
        var topic = await hub
            .Services.GetRequiredService<Topics>()
            .Open(
                await hub.ActorAsync(Tenant.Officer),
                new(Moves.Request(), Tenant.Branch, "班车改到七点", "大家觉得呢？")
            );
        await _phone.Page.GotoAsync($"/services/forum/{topic.Result}");
        await _phone.TapAsync("amend-topicTitle");
        await _phone.At("topic-title").FillAsync("班车改到八点");
        await _phone.At("amend-reason").FillAsync("写错了");
        await _phone.TapAsync("amend-topicTitle-send");

        await Expect(_phone.At("amendment")).ToContainTextAsync("七点");
        using var reader = await hub.SignInAsync(Tenant.Member);
        var seen = (await reader.GetAsync($"/api/topics/{topic.Result}")).Json;
        Assert.Equal("班车改到八点", seen.GetProperty("title").GetString());
        Assert.False(seen.TryGetProperty("amendments", out _));
    }

    [Fact]
    public async Task A_wrong_branch_is_corrected_after_a_question_about_a_namesake()
    {
        var (member, namesake) = (await hub.AddMemberAsync(), await hub.AddMemberAsync(Tenant.Elsewhere));
        await Database.Execute($"update member set name = {member.Name} where id = {namesake.Id}");
        await Database.Execute(
            $"""
            insert into node (id, parent, kind, name, path, created_at)
            select 'b-group', id, 'Group', '一组', path || 'b-group/', created_at from node where id = {Tenant.Branch}
            """
        );
        await Database.Execute($"update member set node = 'b-group' where id = {member.Id}");
        await _phone.Page.GotoAsync($"/org/members?node={Tenant.Branch}&member={member.Id}");
        await _phone.TapAsync("roster-branch");
        await _phone.At("target-search").FillAsync("支部");
        await Expect(_phone.At("target")).ToContainTextAsync(["第二支部"]);
        await Expect(_phone.At("target").Filter(new() { HasText = Tenant.BranchName })).ToHaveCountAsync(0);
        await _phone.At("target").Filter(new() { HasText = "第二支部" }).ClickAsync();
        await _phone.At("branch-reason").FillAsync("录错了支部");
        await _phone.TapAsync("roster-branch-send", "branch-namesake");
        await Look.LookAsync(_phone, "wrong-branch");
        await _phone.TapAsync("roster-branch-send");

        await _phone.At("roster-outcome").WaitForAsync();
        Assert.Equal(Tenant.Elsewhere, await Database.First<string>($"select node from member where id = {member.Id}"));
    }

    private async Task TakeBackAsync(string page, string kind)
    {
        await _phone.Page.GotoAsync(page);
        await _phone.TapAsync($"amend-{kind}");
        await _phone.At("amend-reason").FillAsync($"点错了 {kind}");
        await _phone.TapAsync($"amend-{kind}-send");
        await Expect(_phone.At("amendment").Filter(new() { HasText = kind }).Last).ToBeVisibleAsync();
        await Expect(_phone.At($"amend-{kind}")).ToHaveCountAsync(0);
        await Look.LookAsync(_phone, kind);
    }
}
