using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// The refusals that any feature may give. A feature keeps its own in a public class of its folder.
/// </summary>
public static class CommonRefusals
{
    public static readonly Refusal Invalid = new(
        "request.invalid",
        "请求内容不完整或格式有误。",
        "The request is incomplete or malformed.",
        400
    );

    public static readonly Refusal NoSuchChoice = new(
        "request.choice",
        "请从可选项中选择一项。",
        "Please choose one of the options.",
        400
    );

    public static readonly Refusal Origin = new(
        "request.origin",
        "请求不是从本系统的页面发出的。",
        "The request did not come from the hub's own pages.",
        403
    );

    public static readonly Refusal NotSignedIn = new(
        "request.not-signed-in",
        "请先登录。",
        "Please sign in first.",
        401
    );

    public static readonly Refusal NotFound = new(
        "request.not-found",
        "没有找到，或者你无权查看。",
        "Not found, or you don't have access.",
        404
    );

    public static readonly Refusal TooLarge = new(
        "request.too-large",
        "内容超过了允许的大小。",
        "The content is larger than allowed.",
        413
    );

    public static readonly Refusal TooMany = new(
        "request.too-many",
        "请求过于频繁，请稍后再试。",
        "Too many requests; please try again shortly.",
        429
    );

    public static readonly Refusal Busy = new(
        "hub.busy",
        "系统正忙，请稍后再试；刚才的操作没有生效。",
        "The hub is busy. Nothing was changed; please try again.",
        503
    );

    /// <summary>
    /// Another change was committed first. Whoever hands on commands sends this one again: a person hardly ever reads
    /// it.
    /// </summary>
    public static readonly Refusal Overtaken = new(
        "hub.overtaken",
        "刚才有人同时在修改，操作没有生效，请再试一次。",
        "Someone else changed this at the same moment. Nothing was saved; please try again.",
        503
    );

    public static readonly Refusal Unavailable = new(
        "hub.unavailable",
        "暂时无法保存，操作没有生效，请稍后再试。",
        "The hub can't save anything right now. Nothing was changed; please try again later.",
        503
    );

    public static readonly Refusal DiskFull = new(
        "hub.disk-full",
        "服务器磁盘已满，暂时无法保存。请告知运维人员。",
        "The server's disk is full, so nothing can be saved for now. Please tell an operator.",
        503
    );

    public static readonly Refusal Uncertain = new(
        "hub.uncertain",
        "暂时无法确认是否已保存，请重试；重试不会重复。",
        "We can't tell whether this was saved. Please try again; it won't be saved twice.",
        503
    );

    public static readonly Refusal Conflict = new(
        "request.conflict",
        "这个编号已经用于另一项内容。",
        "This ID is already in use for something else."
    );

    public static readonly Refusal ContentChanged = new(
        "request.changed",
        "先前的内容已保存，这次的修改没有保存。",
        "The earlier version was saved. This change was not."
    );

    public static readonly Refusal EditClash = new(
        "edit.clash",
        "别人刚修改过同一项内容，你的修改还没有保存。",
        "Someone else has changed the same field. Your changes have not been saved."
    );

    public static readonly Refusal PhoneShape = new(
        "phone.shape",
        "请输入 11 位手机号。",
        "Enter a phone number with 11 digits.",
        400
    );

    /// <summary>Said of one field. The request is refused under its command's own rule.</summary>
    public static readonly Refusal TextTooLong = new("text.too-long", "文字太长。", "The text is too long.", 400);

    public static readonly Refusal PostTooLong = new(
        "post.too-long",
        $"内容不能超过 {PlainText.MaxMessage} 个字。",
        $"A message has at most {PlainText.MaxMessage} characters.",
        400
    );

    public static readonly Refusal PolicyReason = new(
        "policy.reason",
        "请填写理由和依据。",
        "A reason and a source are needed.",
        400
    );

    public static readonly Refusal AppealUndo = new(
        "appeal.undo",
        "情况已经变化，原状无法恢复，比如职务已另有人担任，或已有新的申请在办。请改为退回重新处理。",
        "Things have changed, so the decision cannot be undone: somebody else may hold the post, or a new request may be running. Send it back instead."
    );

    public static Refusal TextTooLongIn(string field, int maxLength, int excess) =>
        TextTooLong with
        {
            Zh = $"“{field}”最多 {maxLength} 个字，现在多了 {excess} 个。",
            En = $"“{field}” takes at most {maxLength} characters, and has {excess} too many.",
        };

    /// <summary>What is said where a commit is not known to be done.</summary>
    public static Refusal Get(Commit outcome) =>
        outcome switch
        {
            Commit.Unavailable => Unavailable,
            Commit.Unknown => Uncertain,
            Commit.DiskFull => DiskFull,
            _ => Overtaken,
        };

    /// <summary>A live call that an exception broke off, before or after its commit. Programs know it as "busy".</summary>
    public static Refusal BrokenOff(string? faultId) =>
        Busy with
        {
            Zh = "系统正忙，暂时无法确认刚才的操作是否生效，请稍后再试。",
            En = "The hub is busy, and we can't tell whether this took effect. Please try again.",
            FaultId = faultId,
        };

    /// <summary>A look that has to be on record, while the disk is full.</summary>
    public static Refusal Unrecordable =>
        DiskFull with
        {
            Zh = "服务器磁盘已满，无法记录这次查看，所以暂时不能显示。请告知运维人员。",
            En =
                "The server's disk is full, so this look cannot be recorded and nothing is shown. Please tell an operator.",
        };

    /// <summary>A request that only reads and has failed. Programs know it as "unavailable".</summary>
    public static Refusal Unreadable(string? faultId) =>
        Unavailable with
        {
            Zh = "暂时无法读取，请稍后再试。",
            En = "The hub can't read this right now. Please try again later.",
            FaultId = faultId,
        };
}
