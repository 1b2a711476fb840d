namespace Grains.Gatherings;

/// <summary>
/// The errors about voiding (作废) a meeting that was held, so that it no longer counts, and about restoring it. Each
/// has a stable code, a Chinese and an English message, and optionally an HTTP status.
/// </summary>
public static class VoidRefusals
{
    public static readonly Refusal Reason = new("void.reason", "请填写作废原因。", "Please say why it is void.", 400);

    public static readonly Refusal NotHeld = new(
        "void.not-held",
        "只有开完的会议才能作废。正在开的请先结束，还没开的请取消。",
        "Only a meeting that has been held can be voided. End one that is running, and cancel one that is planned."
    );

    public static readonly Refusal IsVoid = new(
        "void.is-void",
        "这次会议已作废。要继续办理，请先撤回作废。",
        "This meeting is void. To go on, take the voiding back first."
    );

    public static readonly Refusal NotVoid = new("void.not-void", "这次会议没有作废。", "This meeting is not void.");

    public static readonly Refusal HasResult = new(
        "void.has-result",
        "这次会议有表决结果，须由上级组织的书记、副书记或组织委员办理。",
        "This meeting has the result of a vote, so this is for the secretary, deputy or organisation officer of the level above.",
        403
    );

    public static readonly Refusal SecondOfficer = new(
        "void.second-officer",
        "这次会议有表决结果，须由主持人以外的书记、副书记或组织委员办理。",
        "This meeting has the result of a vote, so this is for a secretary, deputy or organisation officer who did not chair it.",
        403
    );

    public static readonly Refusal FromAbove = new(
        "void.from-above",
        "这次会议是上级组织作废的，须由上级组织撤回。",
        "The level above voided this meeting, so only they can take that back.",
        403
    );

    public static readonly Refusal EnteredAgain = new(
        "void.entered-again",
        "同一时间的会议已经重新录入。要恢复这一次，请先作废重新录入的那一次。",
        "This meeting has been entered again since. To restore this one, void the other first."
    );
}
