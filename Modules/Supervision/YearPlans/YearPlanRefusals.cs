namespace Modules.Supervision;

internal static class YearPlanRefusals
{
    public static readonly Refusal Year = new(
        "year-plan.year",
        "只能安排今年或明年的会议。",
        "Only this year or the next can be planned.",
        400
    );

    public static readonly Refusal Branch = new(
        "year-plan.branch",
        "全年会议按党支部安排，请选择一个支部。",
        "A year is planned for a branch. Choose one.",
        400
    );

    public static readonly Refusal Hour = new(
        "year-plan.hour",
        "开始时间要在 0:00 到 23:59 之间。",
        "The start has to be between 0:00 and 23:59.",
        400
    );

    public static readonly Refusal Empty = new(
        "year-plan.empty",
        "请至少选择一次会议。",
        "Choose at least one meeting.",
        400
    );

    public static readonly Refusal Past = new(
        "year-plan.past",
        "会议要安排在今后的时间。",
        "A meeting has to be planned for a time that is still to come.",
        400
    );

    public static readonly Refusal Duties = new(
        "year-plan.duties",
        "一次会议对应一至三项任务；支委会、党小组会和组织生活会要单独安排。",
        "A meeting is for one to three duties. Committee, group and life meetings are planned on their own.",
        400
    );

    public static readonly Refusal NotNeeded = new(
        "year-plan.not-needed",
        "这个日期所在的周期已经有这项任务的会议，或者不需要开这个会。",
        "The period of that date already has a meeting for this duty, or needs none."
    );

    public static readonly Refusal NothingToWithdraw = new(
        "year-plan.nothing-to-withdraw",
        "这一年的计划里没有你可以取消的会议。",
        "The plan of that year has no meeting left that you can cancel."
    );
}
