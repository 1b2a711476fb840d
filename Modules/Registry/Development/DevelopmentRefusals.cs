namespace Modules.Registry;

internal static class DevelopmentRefusals
{
    public static readonly Refusal AdmissionReview = new(
        "admission.review",
        "接收预备党员前，须完成预审并确定两名入党介绍人。",
        "An admission needs a completed preliminary review and two introducers."
    );

    public static readonly Refusal AdmissionIntroducers = new(
        "admission.introducers",
        "请选择两名不同的正式党员作为入党介绍人。",
        "Choose two different full members as introducers.",
        400
    );

    public static readonly Refusal AdmissionConduct = new(
        "admission.conduct",
        "请填写本人的主要表现，它将写入决议。",
        "Describe the person's conduct. It goes into the resolution.",
        400
    );

    public static readonly Refusal AdmissionDecided = new(
        "admission.decided",
        "这个事项已经表决过、正在表决，或正在等待党委审批。",
        "This has already been voted on, is being voted on, or is waiting for approval."
    );

    public static readonly Refusal AdmissionOrder = new(
        "admission.order",
        "转正未通过才能表决延长预备期；延长也未通过或已延长过，才能表决取消资格。",
        "An extension follows a failed conversion. Cancellation follows when an extension has failed or was already used."
    );

    public static readonly Refusal AdmissionLapsed = new(
        "admission.lapsed",
        "支部大会已过 6 个月，或本人情况已有变化，须由支部大会重新表决。",
        "Six months have passed since the branch met, or the person's standing has changed. The branch has to vote again."
    );

    public static readonly Refusal AdmissionLate = new(
        "admission.late",
        "审批在支部大会 3 个月以后，请写明延长审批时间的原因。",
        "The approval comes more than 3 months after the branch's meeting. Give the reason for the delay.",
        400
    );

    public static readonly Refusal AdmissionAuthority = new(
        "admission.authority",
        "请先确认本党委是否有发展党员审批权（也可以在“发展党员”页确认），只需确认一次。",
        "First say whether this committee has the authority to approve admissions, here or on the page of membership development. Hub asks only once."
    );

    public static readonly Refusal AdmissionInHub = new(
        "admission.in-hub",
        "审批这份决议的党委在本系统内，请在它的党委会上表决。",
        "The committee that approves this resolution is in Hub. It votes on it in its own meeting."
    );

    public static readonly Refusal AdmissionDay = new(
        "admission.day",
        "批复日期须在支部大会当天到其后 6 个月之内，且不能晚于今天。",
        "The decision must be dated within 6 months from the branch's meeting, and not after today.",
        400
    );

    public static readonly Refusal AdmissionNothing = new(
        "admission.nothing",
        "没有等待审批的支部大会决议。请先在党员大会上表决。",
        "No resolution waits for approval. The branch has to vote first."
    );

    public static readonly Refusal AdmissionByVote = new(
        "admission.by-vote",
        "接收、转正、延长和取消预备期须经支部大会表决和党委审批；补录历史须填写两次会议的日期和票数。",
        "This step needs the branch's vote and the committee's approval. To enter history from paper, give the dates and counts of both meetings."
    );

    public static readonly Refusal AdmissionHistory = new(
        "admission.history",
        "两次会议应到都不少于 3 人，票数都须达到规定人数；党委须在支部大会后 6 个月内审批。",
        "Both meetings need at least 3 voters and must have met their gate and majority. The approval must follow within 6 months.",
        400
    );

    public static readonly Refusal AdmissionNotHistory = new(
        "admission.not-history",
        "只有本人进入系统之前已经审批的事项才能按纸质材料补录。此后召开的会议请用“事后录入”，由监票人确认票数。",
        "Only what was approved before the person was in the hub can be entered from paper. Enter later meetings as late entries, where scrutineers confirm the count."
    );

    public static readonly Refusal AdmissionApprover = new(
        "admission.approver",
        "须由有审批权的党委办理。",
        "Only the approving committee can do this.",
        403
    );

    public static readonly Refusal Order = new(
        "development.order",
        "发展党员须逐步进行：申请人、积极分子、发展对象、预备党员、正式党员。",
        "Development goes step by step: applicant, activist, candidate, probationary member, full member."
    );

    public static readonly Refusal Day = new(
        "development.day",
        "日期不能在今天之后，也不能早于上一步的日期。",
        "The date can't be in the future or before the previous step.",
        400
    );

    public static readonly Refusal Joined = new(
        "development.joined",
        "预备期不能早于档案中的入党日期。入党日期有误的，请先更正。",
        "Probation can't begin before the joining date on file. If that date is wrong, have it corrected first.",
        400
    );

    public static readonly Refusal Evidence = new(
        "development.evidence",
        "请填写依据：会议或闪聚编号，或纸质材料的名称。",
        "Please name the evidence: a meeting, a gathering or a paper.",
        400
    );

    public static readonly Refusal Reason = new("development.reason", "请填写理由。", "A reason is needed.", 400);

    public static readonly Refusal Undated = new(
        "development.undated",
        "请先补录现阶段的起始日期和依据。",
        "Please first record when the current stage began, with its evidence."
    );

    public static readonly Refusal Dated = new(
        "development.dated",
        "现阶段的起始日期已经登记。",
        "The start of the current stage is already on record."
    );

    public static readonly Refusal Training = new(
        "development.training",
        "积极分子须培养考察满一年，才能列为发展对象。",
        "An activist must be trained for at least a year before becoming a candidate."
    );

    public static readonly Refusal Probation = new(
        "development.probation",
        "预备期为一年，从支部大会通过之日算起；预备期满才能转正。",
        "Probation lasts one year from the meeting that admitted the member. Full membership comes after that."
    );

    public static readonly Refusal Extension = new(
        "development.extension",
        "预备期只能延长一次，延长 6 到 12 个月。",
        "Probation can be extended only once, by 6 to 12 months."
    );

    public static readonly Refusal Above = new(
        "development.above",
        "接收预备党员及之后的各个步骤须经上级组织批准，由上级组织登记。",
        "Admission and all later steps need approval from the organisation above, which records them.",
        403
    );

    public static readonly Refusal Early = new(
        "development.early",
        "这一天早于此人录入系统的日期，须由上级组织登记。",
        "This date is before the person was entered here, so the organisation above has to record the step.",
        403
    );

    public static readonly Refusal Self = new(
        "development.self",
        "不能办理自己的发展事项。",
        "You can't handle your own development.",
        403
    );

    public static readonly Refusal ChangedSince = new(
        "development.changed-since",
        "此后名册上的类别已被修改，请先撤销那项修改。",
        "The category has been changed on the roster since. Please undo that first."
    );

    public static readonly Refusal VotedSince = new(
        "development.voted-since",
        "此后已就这位同志进行过表决，这一步不能再撤回。",
        "There has been a vote about this person since, so the step can't be withdrawn."
    );

    public static readonly Refusal HoldsPost = new(
        "development.holds-post",
        "这位同志现有党内职务，请先结束职务。",
        "This person holds a post. Please end it first."
    );
}
