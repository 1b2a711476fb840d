namespace Grains.Gatherings;

/// <summary>
/// The errors about planned meetings: changes, recurring series, agenda proposals, papers (attachments) and excuses.
/// Each refusal has a stable code, a Chinese and an English message for the user, and optionally an HTTP status.
/// </summary>
public static class PlanRefusals
{
    public static readonly Refusal Over = new(
        "plan.over",
        "会议已经开始或已取消，不能再修改。",
        "The meeting has started or was called off, so its plan can't change."
    );

    public static readonly Refusal Reason = new("plan.reason", "请写明原因。", "Give a reason.", 400);

    public static readonly Refusal Times = new(
        "plan.times",
        "可以每周或每月召开，共 2 到 26 次。",
        "A series has 2 to 26 meetings, weekly or monthly.",
        400
    );

    public static readonly Refusal Repeated = new(
        "plan.repeated",
        "这次会议已经属于一个系列。",
        "This meeting is already part of a series."
    );

    public static readonly Refusal ProposalTitle = new("proposal.title", "请填写议题。", "Name the item.", 400);

    public static readonly Refusal ProposalMembers = new(
        "proposal.members",
        "只有受邀的党员可以建议议题。",
        "Only Party members who are invited can propose an item.",
        403
    );

    public static readonly Refusal ProposalTooMany = new(
        "proposal.too-many",
        "你已有 5 条建议在等答复，请等答复后再提。",
        "Five of your proposals are waiting. Add more once they are answered."
    );

    public static readonly Refusal ProposalDecided = new(
        "proposal.decided",
        "这条建议已经答复过了。",
        "This proposal has already been answered."
    );

    public static readonly Refusal PaperName = new(
        "paper.name",
        "材料要有文件名，最多 120 个字。",
        "A paper needs a file name of up to 120 characters.",
        400
    );

    public static readonly Refusal PaperSize = new(
        "paper.size",
        "每份材料不能超过 20 MB。",
        "A paper can be up to 20 MB.",
        413
    );

    public static readonly Refusal PaperFormat = new(
        "paper.format",
        "只能上传 PDF、DOCX、XLSX、PPTX 或图片，且不能含宏或脚本。",
        "A paper must be a PDF, DOCX, XLSX, PPTX or picture, without macros or scripts.",
        415
    );

    public static readonly Refusal PaperTooMany = new(
        "paper.too-many",
        "一次会议最多 20 份材料，每份最多 50 个版本。",
        "A meeting can have up to 20 papers, each with up to 50 versions."
    );

    public static readonly Refusal PaperFinal = new(
        "paper.final",
        "纪要已签署或会议没有召开，材料不能再改。",
        "Papers can't change once the minutes are signed or the meeting is called off."
    );

    public static readonly Refusal StartOver = new(
        "plan.start-over",
        "这次会议已经结束或取消，不能再开始。",
        "This meeting has ended or was cancelled, so it can't be started."
    );

    public static readonly Refusal OwnExcuse = new(
        "plan.own-excuse",
        "这是本人自己请的假，只有本人可以撤回。",
        "They excused themselves, so only they can take it back."
    );

    public static readonly Refusal ExcuseOver = new(
        "plan.excuse-over",
        "会议已经结束。请在会议记录页更正出席情况。",
        "The meeting is over. Correct the attendance on the page of its minutes."
    );

    public static readonly Refusal Weekday = new(
        "plan.weekday",
        "请选择每月第几个（或最后一个）星期几；每周的会议不用选。",
        "Choose the first to fourth or the last of a weekday in each month. Weekly meetings take no such rule.",
        400
    );

    public static readonly Refusal Topics = new(
        "plan.topics",
        "后面的每次会议都要有一个主题，且不能超过主题的字数上限。",
        "Each of the later meetings needs one topic, within the usual length.",
        400
    );
}
