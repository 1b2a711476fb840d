namespace Grains.Gatherings;

public static class ChatRefusals
{
    public static readonly Refusal Notice = new(
        "chat.notice",
        "公告由本支部或本小组的负责人发布。",
        "Notices are posted by the officers of the branch or group.",
        403
    );

    public static readonly Refusal Until = new(
        "chat.until",
        "请选择公告置顶到哪一天，最长一年。",
        "Please choose the day until which the notice stays on top, within a year.",
        400
    );
}
