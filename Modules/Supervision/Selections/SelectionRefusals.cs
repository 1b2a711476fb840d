namespace Modules.Supervision;

internal static class SelectionRefusals
{
    public static readonly Refusal Organisation = new(
        "selection.organisation",
        "这家企业还没有单建或联建的党组织，请先组建。",
        "This enterprise has no branch of its own and no joint branch. Found one first."
    );

    public static readonly Refusal Post = new(
        "selection.post",
        "请填写岗位名称和说明。",
        "Give the post a title and a description.",
        400
    );

    public static readonly Refusal Days = new(
        "selection.days",
        "岗位至少公开 10 天，最多 180 天。",
        "A post is public for at least 10 days, and at most 180.",
        400
    );

    public static readonly Refusal Running = new(
        "selection.running",
        "这家企业已经有一项选聘在进行。",
        "A selection is already under way for this enterprise."
    );

    public static readonly Refusal Closed = new("selection.closed", "报名已经截止。", "Applications have closed.");

    public static readonly Refusal Full = new(
        "selection.full",
        "报名人数已满，请联系发布岗位的党组织。",
        "No more applications can be taken. Please contact the organisation that offers the post."
    );

    public static readonly Refusal Entered = new(
        "selection.entered",
        "已经报名或被推荐过了。",
        "This person has already applied or been recommended."
    );

    public static readonly Refusal Self = new(
        "selection.self",
        "负责这项选聘的人和考官不能参选，也不能推荐自己。",
        "Those who run or examine a selection can't be candidates in it, and nobody recommends themselves.",
        403
    );

    public static readonly Refusal Examiner = new(
        "selection.examiner",
        "考官要由不同的人担任，参选的人不能当考官。",
        "Each examiner is a different person, and none of them is a candidate."
    );

    public static readonly Refusal Step = new(
        "selection.step",
        "这一步已经有人办过，或者还没轮到。请看最新的进展。",
        "This step has been taken already, or is not due yet. Look at how things stand now."
    );

    public static readonly Refusal Answers = new(
        "selection.answers",
        "请回答每一道题。",
        "Please answer every question.",
        400
    );

    public static readonly Refusal Score = new(
        "selection.score",
        "分数是 0 到 100 的整数。",
        "A score is a whole number from 0 to 100.",
        400
    );

    public static readonly Refusal OwnScore = new(
        "selection.own-score",
        "这个分数是你录入的，要由别人答复。",
        "You entered this score, so somebody else has to answer.",
        403
    );

    public static readonly Refusal Public = new(
        "selection.public",
        "公开报名还没有截止，截止后才能确定人选。",
        "The post is still public. Nobody can be chosen before applications close."
    );

    public static readonly Refusal Yeses = new(
        "selection.yeses",
        "人选要通过考试和考察，并且企业和党组织都同意。",
        "The person has to pass the test, be examined, and get a yes from both the enterprise and the committee."
    );

    public static readonly Refusal Roster = new(
        "selection.roster",
        "人选还不在这个党组织的名册上，或者姓名与报名时不同。请先办理组织关系转接。",
        "The person is not on this organisation's roster, or has another name than the applicant. Transfer them first."
    );

    public static readonly Refusal MarkDisputed = new(
        "selection.mark-disputed",
        "本人已对这个分数提出有误，要由别的同志在答复时更正。",
        "The candidate has disputed this score, so it is for another officer to correct in the answer."
    );

    public static readonly Refusal DecidedSince = new(
        "selection.decided-since",
        "党委已经对这位人选表态。请先撤回表态。",
        "The committee has decided on this candidate since. Take that back first."
    );

    public static readonly Refusal EndedSince = new(
        "selection.ended-since",
        "这次选拔已经结束，不能再更正。",
        "This selection has ended, so that can't be corrected any more."
    );

    public static readonly Refusal ReopenLate = new(
        "selection.reopen-late",
        "选聘结束已超过 30 天，不能再撤回结果。请重新发起选聘。",
        "The selection ended more than 30 days ago, so its result stays. Open a new one."
    );

    public static readonly Refusal ElectionSince = new(
        "selection.election-since",
        "此后支部已经上报了选举的候选人，不能再撤回结果。",
        "The branch has since put forward the candidates of an election, so the result stays."
    );
}
