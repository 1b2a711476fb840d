namespace Grains.Gatherings;

/// <summary>
/// The errors of breakout groups and their summaries. Each has a stable code, a Chinese and an English message, and
/// optionally an HTTP status.
/// </summary>
public static class GroupRefusals
{
    public static readonly Refusal Question = new(
        "groups.question",
        "请写下讨论的问题。",
        "Write the question for the groups.",
        400
    );

    public static readonly Refusal Minutes = new(
        "groups.minutes",
        "分组讨论的时间是 1 到 120 分钟。",
        "Groups can talk for 1 to 120 minutes.",
        400
    );

    public static readonly Refusal Size = new(
        "groups.size",
        "每组的人数是 2 到 50 人。",
        "A group has 2 to 50 people.",
        400
    );

    public static readonly Refusal PastTheEnd = new(
        "groups.past-the-end",
        "分组讨论会超过会议的结束时间。请缩短讨论，或先延长会议。",
        "The groups would outlast the gathering. Shorten their time, or extend the gathering first."
    );

    public static readonly Refusal TooFew = new(
        "groups.too-few",
        "除主持人外，用手机或电脑在座的不到 2 人，分不了组。",
        "Apart from the chair, fewer than two people are here with a device, so there is nobody to split."
    );

    public static readonly Refusal TooMany = new(
        "groups.too-many",
        "这样会分出 1,000 个以上的组。请把每组的人数调大。",
        "That would make more than 1,000 groups. Choose larger ones."
    );

    public static readonly Refusal Out = new(
        "groups.out",
        "正在分组讨论，请等大家回到会场。",
        "The groups are out. Wait until everybody is back."
    );

    public static readonly Refusal NotOut = new(
        "groups.not-out",
        "分组讨论已经结束。",
        "The groups are back in the hall."
    );

    public static readonly Refusal NoVote = new(
        "groups.no-vote",
        "分组讨论期间不能表决，请先让大家回到会场。",
        "No vote can open while the groups are out. Call everybody back first."
    );

    public static readonly Refusal NotHere = new(
        "groups.not-here",
        "小组里只能说话、发文字和写小结。",
        "In a group you can talk, send text and write the summary."
    );

    public static readonly Refusal NoSuchGroup = new(
        "groups.no-such-group",
        "这次分组讨论里没有这个组。",
        "That is not one of the groups that are out.",
        404
    );

    public static readonly Refusal Full = new(
        "groups.full",
        "这个组已经有 50 人了，请换一个组。",
        "That group has 50 people already. Choose another one."
    );

    public static readonly Refusal NotMovable = new(
        "groups.not-movable",
        "这个人不参加分组：主持人和列席的人留在会场，不在座的人入座后才有组。",
        "This person takes no part in the groups. The chair and observers stay in the hall, and others get a group when they come."
    );

    public static readonly Refusal Caller = new(
        "groups.caller",
        "只有本组的人能呼叫主持人。",
        "Only the people of a group can call the chair to it.",
        403
    );

    public static readonly Refusal SummaryChanged = new(
        "summary.changed",
        "小结刚被改过，你写的还没有交。请先看看现在的小结，再交一次。",
        "The summary was changed meanwhile, so yours was not taken. Read it, then hand yours in again."
    );

    public static readonly Refusal OtherWriter = new(
        "summary.other-writer",
        "小结由另一位同志接着写了。等他写完，你可以再改。",
        "Somebody else is writing the summary. You can change it when they are done."
    );

    public static readonly Refusal SummaryLength = new(
        "summary.length",
        $"小结不能为空，也不能超过 {BreakoutLimits.SummaryCodePoints} 个字。",
        $"A summary has 1 to {BreakoutLimits.SummaryCodePoints} characters.",
        400
    );

    public static readonly Refusal Visitor = new(
        "summary.visitor",
        "小结由本组的人来写。",
        "The summary is written by the group itself.",
        403
    );

    public static readonly Refusal NoSummary = new(
        "summary.none",
        "这个组还没有交小结。",
        "This group has not handed in a summary."
    );
}
