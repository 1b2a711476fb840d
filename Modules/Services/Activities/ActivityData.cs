namespace Modules.Services;

internal sealed class ActivityData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Activities, ProposedActivities, Juries, ActivityNotices];

    private static MyDataPart Activities =>
        MyDataPart.OpenToUnconfirmed(
            "activities",
            "活动报名",
            ["activity_place"],
            """
            select a.title, p.choice + 1 as task, p.placed, p.at from activity_place p
                join activity a on a.id = p.activity where p.member = @Member order by p.at
            """
        );

    private static MyDataPart ProposedActivities =>
        MyDataPart.OpenToUnconfirmed(
            "proposedActivities",
            "提议的活动",
            ["activity"],
            "select title, about, state, reason, at from activity where proposer = @Member order by at"
        );

    private static MyDataPart Juries =>
        MyDataPart.OpenToUnconfirmed(
            "juries",
            "竞办评分",
            ["activity_juror", "activity_mark"],
            """
            select a.title, n.name as organisation, k.marks, k.at
            from activity_juror j join activity a on a.id = j.activity
                left join activity_mark k on k.activity = j.activity and k.member = j.member
                left join node n on n.id = k.node
            where j.member = @Member order by a.at, n.name
            """
        );

    private static MyDataPart ActivityNotices =>
        MyDataPart.OpenToUnconfirmed(
            "activityNotices",
            "活动和项目通知",
            ["activity_notice"],
            "select title, news, at from activity_notice where member = @Member order by at"
        );
}
