namespace Modules.Supervision;

internal static class DutyRefusals
{
    public static readonly Refusal MaxDuties = new(
        "duty.most",
        "一次会议最多计为三项任务。",
        "One gathering serves at most three duties.",
        400
    );

    public static readonly Refusal NotNamed = new(
        "duty.not-named",
        "只能计为会议类型、主题、议程或记录里写到的任务。",
        "A gathering serves only the duties that its kind, topic, agenda or notes name.",
        400
    );

    public static readonly Refusal Kind = new(
        "duty.kind",
        "只能改为应到人员相同、你有权召集的类型；有表决的会议和在线开的生活会不能改。",
        "The kind can change only to one that expects the same people and that you may call. A meeting with votes keeps its kind, and so does a life meeting held in Hub.",
        400
    );

    public static readonly Refusal NoGathering = new(
        "duty.no-gathering",
        "这项任务现在不需要安排会议。",
        "This duty needs no gathering to be planned now."
    );

    public static readonly Refusal NotMissed = new(
        "duty.not-missed",
        "只有未完成的任务才需要说明原因。",
        "Only a missed duty takes a reason."
    );

    public static readonly Refusal ReasonGiven = new(
        "duty.reason-given",
        "已经有人先说明了原因，页面上写着是谁。",
        "Somebody has given a reason first. The page says who."
    );

    public static readonly Refusal Self = new(
        "duty.self",
        "关于你自己的记录，要由别人来记。",
        "Somebody else has to record what is about you.",
        403
    );

    public static readonly Refusal TalkDenied = new(
        "duty.talk-denied",
        "对方已否认这一天的谈话。",
        "The other person has denied the talk of that day."
    );

    public static readonly Refusal ReviewText = new("duty.review-text", "请写下考察意见。", "Write the review.", 400);

    public static readonly Refusal PolicyVersion = new(
        "duty.policy-version",
        "别人刚改过这项规定，请看过新的一版再改。",
        "Somebody has just changed this policy. Look at the new version first.",
        409
    );

    public static readonly Refusal PolicySource = new("duty.policy-source", "请写明依据。", "Name the source.", 400);

    public static readonly Refusal PolicyStart = new(
        "duty.policy-start",
        "修改从某月 1 日起生效，最早下个月，最晚两年内。",
        "A change starts on the first of a month: next month at the earliest, and within two years.",
        400
    );

    public static readonly Refusal PolicyFigures = new(
        "duty.policy-figures",
        "时长 5 至 240 分钟，签署 1 至 30 天，比例 1 至 100，月数 1 至 24，且提醒不晚于待处理。",
        "Length: 5 to 240 minutes. Signing: 1 to 30 days. Share: 1 to 100. Months: 1 to 24, and the line comes no later than the case.",
        400
    );

    public static readonly Refusal PolicyList = new(
        "duty.policy-list",
        "清单有 1 至 30 项，名称至少 2 个字，不能重复；党费按月，换届按任期。",
        "The list has 1 to 30 duties, each with a name of its own of at least 2 characters. Dues go by the month, elections by the term.",
        400
    );

    public static readonly Refusal TalkDay = new(
        "duty.talk-day",
        "谈话日期要在去年 1 月 1 日到今天之间。",
        "The day of a talk has to be between 1 January of last year and today.",
        400
    );

    public static readonly Refusal TalkPerson = new(
        "duty.talk-person",
        "谈话那天或所选年度的年底，对方不是本支部的党员。请检查日期和年度。",
        "They were not a Party member of this branch on that day, or at the end of the chosen year. Check both.",
        400
    );

    public static readonly Refusal TalkNote = new(
        "duty.talk-note",
        "谈话备注太长。",
        "The note of the talk is too long.",
        400
    );

    public static readonly Refusal TalkTwice = new(
        "duty.talk-twice",
        "这一天和对方的谈话已经记过了。可以修改备注，或撤回后重记。",
        "Your talk with them on that day is already recorded. Edit its note, or take it back and record it again."
    );
}
