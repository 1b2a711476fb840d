namespace Modules.Services;

internal static class ActivityRefusals
{
    public static readonly Refusal Text = new(
        "activity.text",
        "请填写名称、地点和说明等必填的文字。",
        "Fill in the required texts, such as the name, the place and the description.",
        400
    );

    public static readonly Refusal Options = new(
        "activity.options",
        "一个活动有 1 至 3 个任务或场次，每个 1 至 2000 个名额。",
        "An activity has 1 to 3 tasks or times, each with 1 to 2,000 places.",
        400
    );

    public static readonly Refusal Time = new(
        "activity.time",
        "请选择今后一年内的时间；结束要晚于开始，一场最长 7 天。",
        "Choose a time within the coming year. It has to end after it begins, and lasts 7 days at most.",
        400
    );

    public static readonly Refusal Household = new(
        "activity.household",
        "救助活动不写受助家庭的姓名、门牌和证件号码，请删去后再提交。",
        "Households that are helped are never named. Remove their names, flat numbers and identity numbers.",
        400
    );

    public static readonly Refusal Proposals = new(
        "activity.proposals",
        "你已有 5 个活动提议在等答复，请等答复后再提。",
        "Five of your proposals are waiting already. Please wait for an answer first."
    );

    public static readonly Refusal Over = new(
        "activity.over",
        "这个活动已经结束或取消。",
        "This activity is over, or was cancelled."
    );

    public static readonly Refusal Changed = new(
        "activity.changed",
        "别人刚处理过这个活动，请看过最新情况再操作。",
        "Somebody has just changed this activity. Look at how it stands now."
    );

    public static readonly Refusal Taken = new(
        "activity.taken",
        "已经有人报名：名额不能少于已报人数，也不能改为仅限党员。",
        "People have signed up, so their places must remain and it cannot become members only."
    );

    public static readonly Refusal Reason = new("activity.reason", "请写明理由。", "Give a reason.", 400);

    public static readonly Refusal NotOpen = new(
        "activity.not-open",
        "现在不能报名：还没有承办单位，或已经取消。",
        "You cannot sign up now: it has no host yet, or was cancelled."
    );

    public static readonly Refusal MembersOnly = new(
        "activity.members-only",
        "这个活动仅限党员参加。",
        "This activity is for Party members only.",
        403
    );

    public static readonly Refusal NoUnits = new(
        "activity.no-units",
        "下面没有可以轮值的单位，请换一种方式。",
        "No unit below can take a turn. Choose another way."
    );

    public static readonly Refusal Joint = new(
        "activity.joint",
        "合办要 2 至 6 个不同的单位，每个都要有负责人。",
        "Joint hosting needs 2 to 6 different units, each with an officer.",
        400
    );

    public static readonly Refusal Claimed = new(
        "activity.claimed",
        "这个活动已有单位承办，页面上写着是哪一个。",
        "Another unit hosts this activity already; the page says which."
    );

    public static readonly Refusal NotAsked = new(
        "activity.not-asked",
        "这个活动现在没有请你的单位承办。",
        "Your unit is not being asked to host this activity."
    );

    public static readonly Refusal Room = new(
        "activity.room",
        "活动开始前 30 分钟到结束之间，才能开始闪聚。",
        "The gathering can open from 30 minutes before the activity until its end."
    );

    public static readonly Refusal BidCriteria = new(
        "bid.criteria",
        "评分标准要 3 至 6 项，各有名称，权重合计 100。",
        "Name 3 to 6 criteria, with weights that add up to 100.",
        400
    );

    public static readonly Refusal BidDeadline = new(
        "bid.deadline",
        "截止时间要晚于现在、早于活动；已定的评分时间只能延后。",
        "The deadline lies between now and the activity. The time for marking can only be extended.",
        400
    );

    public static readonly Refusal BidClosed = new("bid.closed", "已经截止，不能再提交。", "The deadline has passed.");

    public static readonly Refusal BidUnknown = new(
        "bid.unknown",
        "请从竞办的单位里选择。",
        "Choose one of the bidding units.",
        400
    );

    public static readonly Refusal BidJurors = new(
        "bid.jurors",
        "评委要 3 至 15 位在任的同志，不能来自竞办单位。",
        "Name 3 to 15 jurors who hold a post, none from a bidding unit.",
        400
    );

    public static readonly Refusal BidMarkRange = new(
        "bid.marks",
        "每项标准打 0 至 10 的整数分。",
        "Give each criterion a whole mark from 0 to 10.",
        400
    );

    public static readonly Refusal BidMarked = new(
        "bid.marked",
        "你已经给这份方案打过分，不能再改。",
        "You have marked this bid already, and marks are final."
    );

    public static readonly Refusal BidMarking = new(
        "bid.marking",
        "还有评委没打完分。请等他们打完，或等评分截止。",
        "Some jurors are still marking. Wait for them, or for the deadline."
    );

    public static readonly Refusal BidTooFew = new(
        "bid.too-few",
        "给全部方案打完分的评委不足 3 位。请增补评委或延长时间。",
        "Fewer than 3 jurors have marked every bid. Add jurors or extend the time."
    );

    public static readonly Refusal BidReason = new(
        "bid.reason",
        "选的不是排第一的方案，请写明理由。所有竞办单位都会收到。",
        "This bid is not the first. Give the reason; all bidders will get it.",
        400
    );

    public static readonly Refusal AwardUsed = new(
        "activity.award-used",
        "承办单位已经开始了这次活动，不能再撤回。",
        "The host has already begun the activity, so the award can't be taken back."
    );
}
