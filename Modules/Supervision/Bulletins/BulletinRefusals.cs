namespace Modules.Supervision;

internal static class BulletinRefusals
{
    public static readonly Refusal Title = new(
        "bulletin.title",
        "请写一个不含人名的标题。",
        "Write a title that names nobody.",
        400
    );

    public static readonly Refusal Changed = new(
        "bulletin.changed",
        "别人刚改过这份草稿。请先复制你的文字，再重新打开。",
        "Somebody has just changed this draft. Copy your words, then open it again."
    );

    public static readonly Refusal Published = new(
        "bulletin.published",
        "已经发布，不能再改。可以撤回后重新起草。",
        "It has been published and cannot be changed. You can withdraw it and draft another."
    );

    public static readonly Refusal PostedOn = new(
        "bulletin.posted-on",
        "补录的公开日期要在启用系统之前，且不早于这一期的第一天。",
        "The day has to be before you began to use Hub, and no earlier than the period's first day.",
        400
    );
}
