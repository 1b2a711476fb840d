namespace Grains.Gatherings;

/// <summary>
/// The errors specific to the permanent chat of a branch or group. Each refusal has a stable code, a Chinese and an
/// English message for the user, and optionally an HTTP status.
/// </summary>
public static class ChatRefusals
{
    public static readonly Refusal Notice = new(
        "chat.notice",
        "公告由本支部或本小组的负责人发布。",
        "Notices are posted by the officers of the branch or group.",
        403
    );

    public static readonly Refusal NoJudge = new(
        "chat.no-judge",
        "这条消息是系统里唯一的负责人发的，没有别人能处理举报。请直接向上一级党委或纪委反映，或拨打 12388。",
        "Hub's only officer wrote this, so nobody here could decide a report. Turn to the Party committee or the discipline inspection commission above, or call 12388."
    );

    public static readonly Refusal Until = new(
        "chat.until",
        "请选择公告置顶到哪一天，最长一年。",
        "Please choose the day until which the notice stays on top, within a year.",
        400
    );
}
