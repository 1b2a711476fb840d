using Grains.Gatherings;
using Modules.Meetings;
using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    private Topics Topics => Get<Topics>();

    [Fact]
    public async Task A_topic_is_for_a_node_and_below_with_replies_4_levels_deep_and_the_latest_activity_first()
    {
        var outsider = (await PeopleAsync(("陈三", _committee, null)))[0];
        var wide = IdOf(await Topics.Open(outsider, new OpenTopic(NewId, _committee.Id, "班车", "改到七点半好不好")));
        MoveTo(9, 30, 10);
        var narrow = IdOf(await Topics.Open(_member, new OpenTopic(NewId, _branch.Id, "值班表", "谁来排")));
        Assert.Equal(
            CommonRefusals.NotFound,
            (await Topics.Open(outsider, new OpenTopic(NewId, _branch.Id, "值班表", "谁来排"))).Refusal
        );
        Assert.Equal(CommonRefusals.NotFound, await JudgeAsync(narrow, new Post(outsider, NewId, "我来", null, null)));
        Assert.Equal([wide], (await Topics.List(outsider, null)).Items.Select(static it => it.Id));
        Assert.Equal([narrow, wide], (await Topics.List(_member, null)).Items.Select(static it => it.Id));

        for (var to = 1; to <= 5; to++)
        {
            MoveTo(9, 30, 11, to);
            Assert.Null(
                await JudgeAsync(
                    wide,
                    new Post(_member, NewId, "七点半正好赶上送孩子上学，冬天路滑也不用摸黑出门，我们组都赞成", to, null)
                )
            );
        }

        MoveTo(9, 30, 12);
        Assert.Null(await JudgeAsync(narrow, new Flag(_deputy, 1, "不妥")));
        Assert.Equal(
            [(wide, 5), (narrow, 0)],
            (await Topics.List(_member, null)).Items.Select(static it => (it.Id, it.Replies))
        );
        Assert.All((await Get<Reflections>().Page(_member, wide))!.Own, static it =>
            Assert.Equal(Worth.Nothing, it.Worth)
        );
    }

    [Fact]
    public async Task A_topic_is_moderated_as_a_room_is_and_a_late_appeal_goes_to_the_level_above()
    {
        var id = IdOf(await Topics.Open(_member, new OpenTopic(NewId, _branch.Id, "值班表", "谁来排")));
        Assert.Null(await JudgeAsync(id, new Flag(_inspector with { Path = _branch.Path }, 1, "不妥")));
        Assert.True(await WaitsAsync(_secretary));
        Assert.Equal(RightRefusals.OfficerOnly, await JudgeAsync(id, new Hide(_member, 1, "不妥")));
        MoveTo(11, 2);
        Assert.Null(await JudgeAsync(id, new Hide(_secretary, 1, "与支部无关")));
        Assert.Empty((await Topics.List(_deputy, null)).Items);
        Assert.Equal("", (await Topics.One(_member, id))!.Title);
        Assert.Single(await Get<ModerationNoticeSource>().Hidden(_member.Member, Now.AddDays(-1), default));

        Assert.Null(await JudgeAsync(id, new Appeal(_member, 1, "就是支部的事")));
        Assert.Equal(
            ModerationRefusals.AppealSameOfficer,
            await JudgeAsync(id, new DecideAppeal(_secretary, 1, true, ""))
        );
        Assert.True(await WaitsAsync(_deputy));
        MoveTo(11, 6);
        await Get<LateAppeals>().Run(hub.Grains, Now, default);
        Assert.Equal((false, true), (await WaitsAsync(_deputy), await WaitsAsync(_above)));
        Assert.Equal(ModerationRefusals.AppealAbove, await JudgeAsync(id, new DecideAppeal(_deputy, 1, true, "")));
        Assert.Null(await JudgeAsync(id, new DecideAppeal(_above, 1, true, "")));
        Assert.Equal("值班表", Assert.Single((await Topics.List(_deputy, null)).Items).Title);

        async Task<bool> WaitsAsync(Actor officer) =>
            (await ((IWorklistSource)Topics).GetWorkItems(officer, Now, default)).Any(it => it.Id == id);
    }

    private async Task<Refusal?> JudgeAsync(string topic, RoomCommand command) =>
        (await hub.Grains.GetGrain<IReflectionsGrain>(topic).Submit("w-1", [command]))[0].Refusal;
}
