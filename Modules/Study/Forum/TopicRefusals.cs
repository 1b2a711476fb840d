namespace Modules.Study;

internal static class TopicRefusals
{
    public static readonly Refusal Text = new("topic.text", "请填写标题和内容。", "Write a title and a text.", 400);

    public static readonly Refusal TopicsToday = new(
        "topic.too-many",
        "24 小时内最多发起 5 个话题，请稍后再发。",
        "You can open 5 topics in 24 hours. Please try again later."
    );

    public static readonly Refusal TitleOwner = new(
        "topic.title-owner",
        "只有发起人和管理这个话题的干部可以更正标题。",
        "Only its author and its moderators can correct the title.",
        403
    );
}
