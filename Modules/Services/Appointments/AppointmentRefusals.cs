namespace Modules.Services;

internal static class AppointmentRefusals
{
    public static readonly Refusal DutyOver = new(
        "appointment.over",
        "这个时间已经过去或已取消，请另选一个。",
        "This time has passed or was cancelled. Choose another."
    );

    public static readonly Refusal SlotTaken = new(
        "appointment.taken",
        "这个时段刚被别人约走了，请另选一个，或等空位通知。",
        "Somebody has just taken this slot. Choose another, or ask to be told when one is free."
    );

    public static readonly Refusal AppointmentsOpen = new(
        "appointment.open-most",
        "最多同时有 2 个预约，请先办完或取消一个。",
        "You can have up to 2 open appointments. Keep or cancel one first."
    );

    public static readonly Refusal AppointmentsLimited = new(
        "appointment.limited",
        "你在 90 天内有 2 次没有到场，暂时只能有 1 个预约。",
        "After 2 no-shows within 90 days, you can have only 1 open appointment for now."
    );

    public static readonly Refusal Overlaps = new(
        "appointment.overlaps",
        "你在这个时间已有别的预约。",
        "You have another appointment at this time."
    );

    public static readonly Refusal Service = new(
        "appointment.service",
        "这个部门不办这项业务，请重新选择。",
        "This agency does not offer that service. Choose again.",
        400
    );

    public static readonly Refusal Begun = new(
        "appointment.begun",
        "预约已经开始，不能取消了。",
        "The appointment has begun, and can no longer be cancelled."
    );

    public static readonly Refusal NoShowDay = new(
        "appointment.no-show-day",
        "未到场只能在预约开始后的当天登记，且只能登记一次。",
        "A no-show is entered once, on the same day, after the appointment has begun."
    );

    public static readonly Refusal NoShowNone = new(
        "appointment.no-show-none",
        "这个预约没有未到场记录，或记录已经撤销。",
        "This appointment has no no-show, or it has been lifted."
    );
}
