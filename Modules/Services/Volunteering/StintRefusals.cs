namespace Modules.Services;

internal static class StintRefusals
{
    public static readonly Refusal Facts = new(
        "stint.facts",
        "请写明做了什么、过去一年内的日期，以及不含路途的时长（最多 16 小时）。",
        "Say what was done, on a day of the past year, and for how long without travel (16 hours at most).",
        400
    );

    public static readonly Refusal Host = new(
        "stint.host",
        "请选择组织这次服务的单位。",
        "Choose the unit that hosted it.",
        400
    );

    public static readonly Refusal Twice = new(
        "stint.twice",
        "这次服务已经登记过了。",
        "This stint has been entered already."
    );

    public static readonly Refusal StintsOpen = new(
        "stint.open",
        "你已有 5 次服务在等确认，请等确认后再登记。",
        "Five of your stints are waiting to be confirmed. Please wait for those first."
    );

    public static readonly Refusal Own = new(
        "stint.own",
        "自己的服务要由别的负责人确认。",
        "Another officer has to confirm your own stint.",
        403
    );

    public static readonly Refusal People = new(
        "stint.people",
        "请从有名额的人里选择。",
        "Choose among the people who had a place.",
        400
    );

    public static readonly Refusal Decided = new(
        "stint.decided",
        "这次服务刚有人处理过，请看最新情况。",
        "Somebody has just dealt with this stint. Look at how it stands now."
    );

    public static readonly Refusal QuotaFigures = new(
        "quota.figures",
        "每年 0 至 24 次，每次至少 0.5 至 8 小时，并写明依据。",
        "Choose 0 to 24 stints a year and a least length of 0.5 to 8 hours, and name the source.",
        400
    );

    public static readonly Refusal QuotaYear = new(
        "quota.year",
        "修改从明年起生效。只有还没有定额的单位，可以从今年算起。",
        "A change applies from next year. Only a unit without a quota can begin with this one.",
        400
    );

    public static readonly Refusal QuotaChanged = new(
        "quota.changed",
        "别人刚改过这项规定，请看过新的一版再改。",
        "Somebody has just changed this. Look at the new version first."
    );
}
