namespace Modules.Study;

internal static class TrainingRefusals
{
    public static readonly Refusal Text = new(
        "training.text",
        "请填写名称，其余各项不要太长。",
        "Enter a title, and keep the other texts within their limits.",
        400
    );

    public static readonly Refusal FiveFields = new(
        "training.five-fields",
        "课程、师资、经费、实施、认证五项都填好后才能开班。",
        "Fill in curriculum, teachers, funding, delivery and certification before you open the class.",
        400
    );

    public static readonly Refusal HalfDays = new(
        "training.half-days",
        "请安排 1 到 60 个半天，每个 30 分钟到 6 小时，互不重叠；最后一个要在今后两年内。",
        "Schedule 1 to 60 half-days of 30 minutes to 6 hours that don't overlap. The last one must end within the next two years.",
        400
    );

    public static readonly Refusal Places = new(
        "training.places",
        "名额为 1 到 2000 人，且不能少于已有名额的人数。",
        "Set 1 to 2,000 places, and no fewer than are already taken.",
        400
    );

    public static readonly Refusal Questions = new(
        "training.questions",
        "考试限时 1 到 180 分钟，最多 50 道题；每道题要有题目、2 到 6 个不同的选项、正确答案和解释。",
        "An exam lasts 1 to 180 minutes and has up to 50 questions. Each needs a text, 2 to 6 different options, the right answer and an explanation.",
        400
    );

    public static readonly Refusal Course = new(
        "training.course",
        "网络课程要有学习内容和至少 1 道题，学时为 0.5 到 32，以 0.5 为单位。",
        "An online course needs material, at least one question, and 0.5 to 32 hours in steps of 0.5.",
        400
    );

    public static readonly Refusal Reason = new("training.reason", "请填写原因。", "Enter a reason.", 400);

    public static readonly Refusal Members = new(
        "training.members",
        "请至少选择一位本支部的党员。",
        "Choose at least one Party member, and only from your own branch.",
        400
    );

    public static readonly Refusal Policy = new(
        "training.policy",
        "学时目标为 32 到 500，证书有效期为 1 到 10 年，生效日期不能早于今天。",
        "Set a target of 32 to 500 hours, a validity of 1 to 10 years, and a start date of today or later.",
        400
    );

    public static readonly Refusal Base = new(
        "training.base",
        "请填写基地名称、地址和 1 到 20 位接待人。",
        "A base needs a name, an address and 1 to 20 hosts.",
        400
    );

    public static readonly Refusal Visit = new(
        "training.visit",
        "请选择今后两年内的时间和本基地的一位接待人。",
        "Choose a time within the next two years and one of the base's hosts.",
        400
    );

    public static readonly Refusal VisitFull = new(
        "training.visit-full",
        "这一场的名额不够了，请减少人数或换一场。",
        "There aren't enough places left. Book for fewer people or choose another time."
    );

    public static readonly Refusal Version = new(
        "training.version",
        "有人刚刚改过，请刷新后再试。",
        "Someone has just changed this. Reload and try again."
    );

    public static readonly Refusal Started = new(
        "training.started",
        "已有学员签到或答题，或者已经取消，不能再改。",
        "This can't be changed: it was cancelled, or people have already checked in or taken the exam."
    );

    public static readonly Refusal Closed = new(
        "training.closed",
        "现在不开放：尚未发布、已经过时或已取消。",
        "This isn't open: it is unpublished, over or cancelled."
    );

    public static readonly Refusal NoPlace = new(
        "training.no-place",
        "要先报名并获得名额。",
        "This needs a place in the class."
    );

    public static readonly Refusal Attended = new(
        "training.attended",
        "已经签过到，不能再取消报名。",
        "An enrolment can't be cancelled after checking in."
    );

    public static readonly Refusal CheckInTime = new(
        "training.check-in-time",
        "现在不能签到。每个半天开始前 30 分钟开放签到。",
        "Check-in isn't open. It opens 30 minutes before each half-day."
    );

    public static readonly Refusal Code = new(
        "training.code",
        "签到码不对或已过期，请输入大屏上现在的 6 位数字。",
        "That code is wrong or has expired. Enter the 6 digits that are on the screen now.",
        400
    );

    public static readonly Refusal CodeTries = new(
        "training.code-tries",
        "尝试次数太多，请找工作人员为你签到。",
        "Too many tries. Ask the organiser to check you in by name."
    );

    public static readonly Refusal Own = new(
        "training.own",
        "不能为自己登记，请另一位负责人办理。",
        "You can't record this for yourself. Ask another officer.",
        403
    );

    public static readonly Refusal Certified = new(
        "training.certified",
        "这位学员已有证书，要先撤销证书才能取消签到。",
        "Revoke this person's certificate before you undo a check-in."
    );

    public static readonly Refusal Examiner = new(
        "training.examiner",
        "你出过题或看过答案，不能作答。",
        "You wrote these questions or saw the key, so you can't answer them.",
        403
    );

    public static readonly Refusal ExamTime = new(
        "training.exam-time",
        "考试从最后一个半天开始，到结课后 7 天为止。",
        "The exam is open from the last half-day until 7 days after the class ends."
    );

    public static readonly Refusal Attempts = new(
        "training.attempts",
        "次数用完了。结业考试共 2 次，课程测验每天 3 次。",
        "You have no attempts left. An exam allows 2, and a course quiz 3 a day."
    );

    public static readonly Refusal Passed = new("training.passed", "你已经通过了。", "You have already passed.");

    public static readonly Refusal HandedIn = new(
        "training.handed-in",
        "已经交卷，不能再改答案。",
        "The exam has been handed in, so answers can't be changed."
    );

    public static readonly Refusal BaseUsed = new(
        "training.base-used",
        "这个基地还有没开始的参观或没结束的培训班。请先取消，或给培训班换个地点。",
        "Visits or classes are still to come at this base. Cancel them or move the classes first."
    );
}
