namespace Modules.Supervision;

internal static class SecretaryFileRefusals
{
    public static readonly Refusal GoalTime = new(
        "goal.time",
        "目标在一月商定（十二月可以先提出；新任职的在 31 天内），在十二月评定（最迟次年一月）。",
        "Goals are agreed in January, or in the December before, or within 31 days of taking the post. They are marked in December, or in January at the latest."
    );

    public static readonly Refusal MaxGoals = new(
        "goal.most",
        "一年最多 5 项目标。",
        "There are at most 5 goals a year."
    );

    public static readonly Refusal GoalParty = new(
        "goal.party",
        "目标由一方提出、另一方同意；由上级评定，由本人回应。",
        "One side proposes a goal and the other agrees. The level above marks it, and its holder replies.",
        403
    );

    public static readonly Refusal GoalStage = new(
        "goal.stage",
        "这项目标现在不在这一步。",
        "The goal is not at this step now."
    );

    public static readonly Refusal DebriefEarly = new(
        "debrief.early",
        "述职报告在 12 月 1 日起草。",
        "The debrief is drafted on 1 December."
    );

    public static readonly Refusal FileOwnOnly = new(
        "secretary-file.own-only",
        "只有本人可以这样做。",
        "Only the person whose file this is can do that.",
        403
    );

    public static readonly Refusal ObjectionOpen = new(
        "secretary-file.objection",
        "这个数字已经报过有误，正在等答复。",
        "You have already objected to this figure, and the answer is still to come."
    );

    public static readonly Refusal ObjectionAtRoot = new(
        "secretary-file.root",
        "你的上级党组织不在本系统内，请直接向上级反映。",
        "The level above you isn't in this hub. Please take it up with them directly."
    );

    public static readonly Refusal ObjectionEntered = new(
        "secretary-file.entered",
        "这个数字有你录入的内容，须由别人答复。",
        "You entered part of this figure, so somebody else has to answer.",
        403
    );
}
