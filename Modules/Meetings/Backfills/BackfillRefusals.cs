namespace Modules.Meetings;

internal static class BackfillRefusals
{
    public static readonly Refusal Chair = new(
        "backfill.chair",
        "党员大会和委员会会议要由书记、受书记委托的人或党务干事录入。",
        "A members' or committee meeting must be entered by the secretary, the secretary's delegate or the clerk.",
        403
    );

    public static readonly Refusal Time = new(
        "backfill.time",
        "只能补录今年和去年已经结束的会议。",
        "Only a meeting of this year or the last that has ended can be entered.",
        400
    );

    public static readonly Refusal Twice = new(
        "backfill.twice",
        "同一时间已经有一次同类会议，不能再录入。",
        "A meeting of this kind is on record for that time already."
    );

    public static readonly Refusal WaitsAlready = new(
        "backfill.waits-already",
        "这次会议已经提交过，正在等上级同意。",
        "This meeting was sent already, and waits for the level above."
    );

    public static readonly Refusal File = new(
        "backfill.file",
        "会议表格有问题，没有导入。",
        "The table of meetings has problems, so nothing was imported.",
        400
    );

    public static readonly Refusal Reason = new("backfill.reason", "不同意时请写明原因。", "Say why you decline.", 400);

    public static readonly Refusal Own = new(
        "backfill.own",
        "自己补录的会议要由别的负责人同意。",
        "Another officer has to agree to meetings that you entered.",
        403
    );

    public static readonly Refusal Decided = new(
        "backfill.decided",
        "这次补录已经不在等待审批。",
        "These meetings no longer wait for an answer."
    );

    public static readonly Refusal NotEntered = new(
        "backfill.not-entered",
        "上级同意后才能签署这些会议记录。",
        "These records can be signed once the level above has agreed."
    );

    public static readonly Refusal AuthorGone = new(
        "backfill.author-gone",
        "补录的人已经不能为这个组织录入会议。请退回，由现任负责人重新提交。",
        "Whoever entered these can no longer do so for this organisation. Decline them, and have its officers send them again."
    );

    public static readonly Refusal Counts = new(
        "backfill.counts",
        "人数对不上：实到至少 1 人，实到、请假和缺席加起来不能超过应到。",
        "The counts don't fit: at least one came, and those present, excused and absent are no more than those expected.",
        400
    );

    public static readonly Refusal LongReason = new(
        "backfill.long-reason",
        $"请假原因最多 {Table.MaxCell} 个字。",
        $"A reason for leave has at most {Table.MaxCell} characters.",
        400
    );

    public static readonly Refusal Ledger = new(
        "backfill.ledger",
        "只有补录的会议可以只记人数、不记时间或兼作别的会议。",
        "Only a backfilled meeting can have counts alone, lack its time, or be of several kinds.",
        400
    );
}
