namespace Grains.Gatherings;

/// <summary>
/// The errors about moderation: flagging (reporting) and hiding messages, muting members, and appeals. Each refusal has
/// a stable code, a Chinese and an English message for the user, and optionally an HTTP status.
/// </summary>
public static class ModerationRefusals
{
    public static readonly Refusal HideReason = new(
        "hide.reason",
        $"请填写隐藏理由，最多 {RoomLimits.ReasonCodePoints} 个字。",
        $"Hiding needs a reason of at most {RoomLimits.ReasonCodePoints} characters.",
        400
    );

    public static readonly Refusal HideTarget = new(
        "hide.target",
        "这条消息不存在或已经隐藏。",
        "The message doesn't exist or is already hidden.",
        400
    );

    public static readonly Refusal MuteReason = new(
        "mute.reason",
        $"请填写禁言理由，最多 {RoomLimits.ReasonCodePoints} 个字。",
        $"Muting needs a reason of at most {RoomLimits.ReasonCodePoints} characters.",
        400
    );

    public static readonly Refusal MuteOfficer = new(
        "mute.officer",
        "不能对负责人禁言。",
        "Officers cannot be muted.",
        403
    );

    public static readonly Refusal FlagReason = new(
        "flag.reason",
        $"请填写举报理由，最多 {RoomLimits.ReasonCodePoints} 个字。",
        $"Flagging needs a reason of at most {RoomLimits.ReasonCodePoints} characters.",
        400
    );

    public static readonly Refusal FlagTarget = new(
        "flag.target",
        "这条消息不存在、已经隐藏，或者是你自己的。",
        "The message doesn't exist, is already hidden, or is your own.",
        400
    );

    public static readonly Refusal FlagTooMany = new(
        "flag.too-many",
        "你在本次闪聚中举报的消息已满 20 条。",
        "You have flagged 20 messages in this gathering already."
    );

    public static readonly Refusal HideRestored = new(
        "hide.restored",
        "这条消息经申诉已恢复，不能再隐藏。",
        "The message was restored on appeal and cannot be hidden again."
    );

    public static readonly Refusal AppealTarget = new(
        "appeal.target",
        "没有可以申诉的消息。",
        "There is no message you can appeal for.",
        400
    );

    public static readonly Refusal AppealText = new(
        "appeal.text",
        $"请填写申诉理由，最多 {RoomLimits.AppealCodePoints} 个字。",
        $"An appeal needs a reason of at most {RoomLimits.AppealCodePoints} characters.",
        400
    );

    public static readonly Refusal AppealDecided = new(
        "appeal.decided",
        "这项申诉已经有了结论。",
        "The appeal has already been decided."
    );

    public static readonly Refusal AppealSameOfficer = new(
        "appeal.same-officer",
        "隐藏消息的人不能处理对它的申诉，请由另一位负责人处理。",
        "The officer who hid the message can't decide the appeal; another officer has to.",
        403
    );

    public static readonly Refusal AppealNote = new(
        "appeal.note",
        $"不予恢复须写明理由，最多 {RoomLimits.ReasonCodePoints} 个字。",
        $"Denying an appeal needs a reason of at most {RoomLimits.ReasonCodePoints} characters.",
        400
    );

    public static readonly Refusal AppealLate = new(
        "appeal.late",
        "消息隐藏已超过 30 天，不能再申诉。",
        "The message was hidden more than 30 days ago, so it is too late to appeal."
    );

    public static readonly Refusal AppealAbove = new(
        "appeal.above",
        "申诉超过 3 个工作日没有处理，已转由上级组织决定。",
        "This appeal waited more than 3 working days, so the level above decides it.",
        403
    );
}
