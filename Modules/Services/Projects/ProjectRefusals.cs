namespace Modules.Services;

internal static class ProjectRefusals
{
    public static readonly Refusal Places = new(
        "project.places",
        "名额是 0 至 2000 个。",
        "A project has 0 to 2,000 places.",
        400
    );

    public static readonly Refusal Steps = new(
        "project.steps",
        "节点最多 60 个，各有名称，日期不重复，在明天起的 5 年内。",
        "Give up to 60 steps, each with a name and a date of its own, from tomorrow and within 5 years.",
        400
    );

    public static readonly Refusal Claimed = new(
        "project.claimed",
        "别的单位先认领了，页面上写着是哪一个。",
        "Another unit claimed it first; the page says which."
    );

    public static readonly Refusal Changed = new(
        "project.changed",
        "这个项目的情况刚有变化，请看过再操作。",
        "This project has just changed. Look at how it stands now."
    );

    public static readonly Refusal ProjectsOpen = new(
        "project.open",
        "一个单位最多同时有 3 个项目。请先完成或退回一个。",
        "A unit can have 3 projects at a time. Finish or return one first."
    );

    public static readonly Refusal Report = new(
        "project.report",
        "请写明进展，并附 1 至 9 张照片。",
        "Describe the progress, and add 1 to 9 pictures.",
        400
    );

    public static readonly Refusal Full = new("project.full", "名额已满。", "All places are taken.");

    public static readonly Refusal PlacesTaken = new(
        "project.places-taken",
        "已报名的人比这个名额多。",
        "More people have signed up than that."
    );

    public static readonly Refusal UnitOnly = new(
        "project.unit-only",
        "“已完成”要由报告完成的单位自己撤回。",
        "Only the unit that reported it done can take that back.",
        403
    );

    public static readonly Refusal NodeEnded = new(
        "project.node-ended",
        "发布或认领这个项目的组织已经撤销，项目不能恢复。",
        "The organisation that offered or held it has been dissolved, so it can't be reopened."
    );
}
