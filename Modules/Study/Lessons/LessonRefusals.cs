namespace Modules.Study;

internal static class LessonRefusals
{
    public static readonly Refusal Incomplete = new(
        "lesson.incomplete",
        "还没有上传完，请再发送一次。",
        "The upload isn't complete. Please send it again."
    );

    public static readonly Refusal Script = new(
        "lesson.script",
        "只能为标有“可配音”的文章配音。",
        "You can only voice a text that is marked for voicing."
    );

    public static readonly Refusal Reviewer = new(
        "lesson.reviewer",
        "本支部以外，由各组织的宣传委员、书记或副书记发布给自己的成员。",
        "Outside its own branch, a lesson is released by each organisation's publicity officer, secretary or deputy.",
        403
    );

    public static readonly Refusal Own = new(
        "lesson.own",
        "自己的微党课须由另一个人审核发布。",
        "Somebody else has to release your own lesson.",
        403
    );

    public static readonly Refusal Call = new(
        "lesson.call",
        "请填写主题，并选择一年以内的截止日期。",
        "Enter a topic and a last day within the next year.",
        400
    );

    public static readonly Refusal Calls = new(
        "lesson.calls",
        "同时最多进行 5 次征集，请先取消一次。",
        "Five calls are open already. Cancel one first."
    );

    public static readonly Refusal CallOver = new(
        "lesson.call-over",
        "这次征集已经结束。不参加征集，也可以发送这节课。",
        "This call has ended. You can still send your lesson without it."
    );
}
