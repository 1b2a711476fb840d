namespace Grains.Gatherings;

/// <summary>
/// The errors about signing and publishing minutes, reading a finished meeting's log, and catching up on a missed
/// meeting. Each refusal has a stable code, a Chinese and an English message for the user, and optionally an HTTP
/// status.
/// </summary>
public static class MinutesRefusals
{
    public static readonly Refusal Quotes = new(
        "minutes.quotes",
        "纪要最多摘录 5 条没有隐藏的文字消息，生活会的纪要不摘录。",
        "Minutes can quote up to 5 text messages that are not hidden. Those of a life meeting quote none.",
        400
    );

    public static readonly Refusal Publish = new(
        "minutes.publish",
        "只能公开委员会已签署纪要中的决定。",
        "Only a decision from a committee's signed minutes can be published."
    );

    public static readonly Refusal CatchUpClosed = new(
        "catch-up.closed",
        "应到未到的党员可以在会后 30 天内补学一次。委员会会议和生活会不能补学。",
        "You can catch up once, within 30 days, on a meeting you were expected at and missed. Committee and life meetings are excluded."
    );

    public static readonly Refusal CatchUpUnread = new(
        "catch-up.unread",
        "请先打开已签署的纪要，以及每份材料和录音录像。",
        "First open the signed minutes and every paper and recording."
    );

    public static readonly Refusal CatchUpText = new(
        "catch-up.text",
        "体会至少要有 20 个不同的字，也不能太长。",
        "Write at least 20 different characters, and not too many.",
        400
    );

    public static readonly Refusal LogPrivate = new(
        "log.private",
        "生活会的发言记录只有到会的人可以看。",
        "Only the people who attended can read the log of a life meeting.",
        403
    );

    public static readonly Refusal LogErased = new(
        "log.erased",
        "发言记录已过保存期限并已删除，纪要仍然保留。",
        "The log was erased at the end of its retention period. The minutes are kept."
    );

    public static readonly Refusal NotClosed = new(
        "minutes.not-closed",
        "闪聚结束后才能签署纪要。",
        "Minutes can be signed once the gathering is closed."
    );

    public static readonly Refusal Version = new(
        "minutes.version",
        "纪要已有更新的版本，请刷新后再试。",
        "There is a newer version of the minutes; please reload."
    );

    public static readonly Refusal Reason = new(
        "minutes.reason",
        "纪要已签署，修改须写明理由。",
        "The minutes are signed: an amendment needs a reason.",
        400
    );

    public static readonly Refusal Remarks = new("minutes.remarks", "备注太长。", "The remarks are too long.", 400);

    public static readonly Refusal DecisionSigned = new(
        "minutes.decision-signed",
        "会议记录已经签字，其中的决定不能再撤回。请在新版本的备注里写明更正。",
        "The minutes are signed, so a decision can't be taken out. Correct it in the remarks of a new version."
    );
}
