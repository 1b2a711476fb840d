namespace Modules.Supervision;

internal static class UnseenRefusals
{
    public static readonly Refusal Over = new(
        "unseen.over",
        "这条记录已经结束，不用再处理。",
        "This line has ended. Nothing needs doing."
    );

    public static readonly Refusal Answered = new(
        "unseen.answered",
        "已经有人先答复了，页面上写着是谁。",
        "Somebody has answered first. The page says who."
    );

    public static readonly Refusal Leave = new(
        "unseen.leave",
        "请选一个从今天起两年以内的日期。",
        "Choose a day from today, within two years.",
        400
    );

    public static readonly Refusal SeenPolicyOwn = new(
        "unseen.policy-own",
        "这由本支部的书记或副书记决定。",
        "The branch’s own secretary or deputy decides this.",
        403
    );
}
