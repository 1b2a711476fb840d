namespace Modules.Services;

internal static class RotaRefusals
{
    public static readonly Refusal Hours = new(
        "rota.hours",
        "请填写地点和今后 90 天内的时间；每个时段至少 5 分钟，且不长于值班时间。",
        "Fill in the place and a time within the next 90 days. A slot has at least 5 minutes, and fits into the hours.",
        400
    );

    public static readonly Refusal Empty = new(
        "rota.empty",
        "办事目录里还没有部门，请先添加。",
        "The directory has no agencies yet. Add them first."
    );

    public static readonly Refusal Twice = new(
        "rota.twice",
        "这个部门那时已经在值班。",
        "This agency is on duty then already."
    );

    public static readonly Refusal Swap = new(
        "rota.swap",
        "只能和别的部门对调还没开始的值班。",
        "Only days of two different agencies can be swapped, and only before they begin."
    );

    public static readonly Refusal Who = new(
        "rota.who",
        "请写明部门里是谁同意的。",
        "Say who at the agency agreed.",
        400
    );
}
