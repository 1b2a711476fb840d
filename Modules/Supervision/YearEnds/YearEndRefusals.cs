namespace Modules.Supervision;

internal static class YearEndRefusals
{
    public static readonly Refusal Year = new(
        "year-end.year",
        "请选择今年或此前五年内的年度。",
        "Choose this year or one of the five before it.",
        400
    );

    public static readonly Refusal NoBranch = new(
        "year-end.no-branch",
        "年度收尾以党支部为单位，请选择一个党支部。",
        "A year is closed by a branch. Choose one.",
        400
    );

    public static readonly Refusal Text = new("year-end.text", "这一部分太长。", "This part is too long.", 400);

    public static readonly Refusal Part = new(
        "year-end.part",
        "请指明写的是哪份材料的哪一部分；计划只有一部分。",
        "Say which paper and which part this is. A plan has only the part 'plans'.",
        400
    );

    public static readonly Refusal Secretary = new(
        "year-end.secretary",
        "述职报告由书记本人撰写。",
        "Only the secretary writes the debrief.",
        403
    );

    public static readonly Refusal ReviewText = new(
        "self-review.text",
        "请写下对照检查的内容；太长的请上传文件。",
        "Write your self-review, or upload a long one as a file.",
        400
    );

    public static readonly Refusal ReviewAuthor = new(
        "self-review.author",
        "对照检查材料由编入支部的党员提交。",
        "Self-reviews are handed in by the Party members of a branch.",
        403
    );

    public static readonly Refusal NobodyToRemind = new(
        "self-review.nobody",
        "没有需要提醒的人：其他党员都已提交，或今天已经提醒过。",
        "There is nobody to remind. The others have handed theirs in, or were reminded today."
    );

    public static readonly Refusal Problem = new(
        "rectification.text",
        "请写明问题和整改措施。",
        "Describe the problem and the measure.",
        400
    );

    public static readonly Refusal Owner = new(
        "rectification.owner",
        "请从本支部现有的党员中选一位负责人。",
        "Put one of the branch's current Party members in charge.",
        400
    );

    public static readonly Refusal Due = new(
        "rectification.due",
        "请填整改期限：不早于该年度年初，不晚于两年后的年底。",
        "Give a deadline in that year or one of the next two.",
        400
    );

    public static readonly Refusal Result = new("rectification.result", "请写明整改结果。", "Say what was done.", 400);

    public static readonly Refusal DoneOn = new(
        "rectification.done-on",
        "完成日期不能晚于今天，也不能早于该年度。",
        "The day it was done can't be in the future, or before that year.",
        400
    );

    public static readonly Refusal State = new(
        "rectification.state",
        "这一项的状态已经变了，请看最新的清单。",
        "This item has changed meanwhile. Look at the list again."
    );

    public static readonly Refusal TooMany = new(
        "rectification.too-many",
        "每个年度的整改清单最多 200 项。",
        "A year's list can have up to 200 items."
    );
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class YearEndActions
{
    public const string Look = "year-end.look";
    public const string ReadReviews = "year-end.read-reviews";
    public const string Rectify = "year-end.rectify";
    public const string Remind = "year-end.remind";
    public const string Write = "year-end.write";
}
