namespace Modules.Supervision;

internal static class ResultRefusals
{
    public static readonly Refusal Title = new("result.title", "请写成果名称。", "Give the result a title.", 400);

    public static readonly Refusal Day = new(
        "result.day",
        "请填取得成果的日期，不能晚于今天。",
        "Give the day of the result. It cannot be in the future.",
        400
    );

    public static readonly Refusal Link = new(
        "result.link",
        "只能填一个以 https:// 开头的链接。",
        "Give one link that begins with https://.",
        400
    );

    public static readonly Refusal People = new(
        "result.people",
        "只能选本组织的同志，最多 50 人。",
        "Choose at most 50 people, all of this organisation.",
        400
    );

    public static readonly Refusal ResultsWaiting = new(
        "result.waiting",
        "你已有 20 项成果等待确认，请稍后再登记。",
        "You have 20 results waiting to be confirmed. Enter more later."
    );

    public static readonly Refusal Secretary = new(
        "result.secretary",
        "成果由书记或副书记确认。",
        "Results are confirmed by the secretary or a deputy.",
        403
    );

    public static readonly Refusal Decided = new(
        "result.decided",
        "这项成果已经有人处理了。",
        "Somebody has already decided on this result."
    );

    public static readonly Refusal Reason = new("result.reason", "请写明退回的原因。", "Say why you return it.", 400);
}
