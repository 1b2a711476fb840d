namespace Grains.Gatherings;

/// <summary>
/// The errors about posting, editing and reacting to messages. Each refusal has a stable code, a Chinese and an English
/// message for the user, and optionally an HTTP status.
/// </summary>
public static class PostRefusals
{
    public static readonly Refusal Empty = new("post.empty", "请输入内容。", "There is nothing to send.", 400);

    public static readonly Refusal ClientId = new(
        "post.client-id",
        "消息编号格式有误。",
        "The client id is malformed.",
        400
    );

    public static readonly Refusal Muted = new(
        "post.muted",
        "你已被禁言，可以继续观看。",
        "You are muted. You can still follow the discussion.",
        403
    );

    public static readonly Refusal Slow = new(
        "post.slow-mode",
        "慢速模式中，请稍候再发。",
        "Slow mode is on; please wait before the next message.",
        429
    );

    public static readonly Refusal TooFast = new(
        "post.too-fast",
        "发送过快，请稍候一秒。",
        "You're sending too fast. Please wait a second.",
        429
    );

    public static readonly Refusal RoomBusy = new(
        "room.busy",
        "房间发言过于密集，请稍候再发。",
        "The room is very busy; please try again in a moment.",
        429
    );

    public static readonly Refusal Target = new(
        "post.target",
        "引用的消息不存在。",
        "The message referred to does not exist.",
        400
    );

    public static readonly Refusal Picture = new(
        "post.picture",
        "图片不存在、不属于你，或者已被隐藏。",
        "The picture does not exist, is not yours, or was hidden.",
        400
    );

    public static readonly Refusal Clip = new(
        "post.clip",
        "录音或录像不存在、不属于你，或者已被隐藏。",
        "The recording does not exist, is not yours, or was hidden.",
        400
    );

    public static readonly Refusal File = new(
        "post.file",
        "文件不存在、不属于你，或者已被隐藏。",
        "The file does not exist, is not yours, or was hidden.",
        400
    );

    public static readonly Refusal EditOther = new(
        "edit.other",
        "只能修改自己发的消息。",
        "You can only change your own messages.",
        403
    );

    public static readonly Refusal EditLate = new(
        "edit.late",
        "发出超过 10 分钟，不能再修改。",
        "Messages can only be changed within 10 minutes."
    );

    public static readonly Refusal ReactEmoji = new(
        "react.emoji",
        "不支持这个表情。",
        "This reaction isn't available.",
        400
    );

    public static readonly Refusal DecisionEmpty = new(
        "decision.text",
        $"请填写决定内容，最多 {RoomLimits.DecisionCodePoints} 个字。",
        $"A decision needs text, at most {RoomLimits.DecisionCodePoints} characters.",
        400
    );

    public static readonly Refusal Rules = new(
        "post.rules",
        "请先阅读并同意发言规则。",
        "Please read and accept the posting rules first.",
        403
    );

    public static readonly Refusal RulesText = new(
        "rules.text",
        $"请填写发言规则，最多 {RoomLimits.RulesCodePoints} 个字。",
        $"Posting rules need text, at most {RoomLimits.RulesCodePoints} characters.",
        400
    );

    public static readonly Refusal RulesVersion = new(
        "rules.version",
        "发言规则已有变化，请重新阅读。",
        "The posting rules have changed; please read them again."
    );
}
