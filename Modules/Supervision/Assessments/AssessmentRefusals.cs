namespace Modules.Supervision;

internal static class AssessmentRefusals
{
    public static readonly Refusal Text = new("assessment.text", "请把文字填写完整。", "Fill in each text.", 400);

    public static readonly Refusal Second = new(
        "assessment.second",
        "别人刚刚先办了这一步，页面上写着是谁。你的操作没有生效。",
        "Somebody else took this step first, and the page says who. Yours was not saved."
    );

    public static readonly Refusal SchemeWeights = new(
        "assessment.weights",
        "权重须是正整数，合计正好 100。",
        "Weights are whole numbers above 0 that sum to exactly 100.",
        400
    );

    public static readonly Refusal SchemeMeasured = new(
        "assessment.measured",
        "由系统计量的指标，权重合计不能少于 60。",
        "Criteria that are measured must make up at least 60 of the 100.",
        400
    );

    public static readonly Refusal SchemeCriteria = new(
        "assessment.criteria",
        "每项指标要有不重复的名称，所依据的数字须在目录里，最多 3 个。",
        "Each criterion needs a name of its own, and at most 3 figures from the catalogue.",
        400
    );

    public static readonly Refusal SchemeTooMany = new(
        "assessment.too-many",
        "属地考核最多 10 项指标，条线考核最多 6 项。",
        "The territorial line has at most 10 criteria, and an office on the sector line at most 6.",
        400
    );

    public static readonly Refusal SchemeStars = new(
        "assessment.stars",
        "二星到五星的分数线须在 1 到 100 之间，并且逐级提高。",
        "The scores for two to five stars lie between 1 and 100, each above the one before.",
        400
    );

    public static readonly Refusal SchemeNamed = new(
        "assessment.named",
        "只能点名本条线上的党组织，最多 200 个。",
        "Name at most 200 organisations, all of them on your sector line.",
        400
    );

    public static readonly Refusal JudgementScore = new(
        "assessment.score",
        "评分须在 0 到 100 之间。",
        "A score lies between 0 and 100.",
        400
    );

    public static readonly Refusal JudgementOwn = new(
        "assessment.own",
        "你在这个组织任职，不能给它评分。",
        "You hold a post in this organisation, so you cannot judge it.",
        403
    );

    public static readonly Refusal Period = new(
        "assessment.period",
        "只能评本期和上一期，只能确认刚结束的半年。",
        "You can judge this half-year and the last, and confirm only the last."
    );

    public static readonly Refusal Confirmed = new(
        "assessment.confirmed",
        "这一期已经确认，页面上写着是谁确认的。",
        "This half-year has been confirmed, and the page says by whom."
    );

    public static readonly Refusal AuditorInside = new(
        "branch-audit.auditor-inside",
        "审核员在过去 12 个月里不能在这个组织任职，也不能是它的成员。",
        "The auditor must have had no post or membership in this organisation for 12 months.",
        400
    );

    public static readonly Refusal AuditorUnknown = new(
        "branch-audit.auditor",
        "请从你所辖组织的干部和指导员中选择审核员。",
        "Choose the auditor from the officers and instructors of your organisations.",
        400
    );

    public static readonly Refusal AuditDay = new(
        "branch-audit.day",
        "审核须提前 3 个工作日通知，日期在半年之内。",
        "An audit is announced 3 working days before, and takes place within six months.",
        400
    );

    public static readonly Refusal AuditRunning = new(
        "branch-audit.running",
        "这个组织已经有一次审核在进行。",
        "An audit of this organisation is already under way."
    );

    public static readonly Refusal AuditEarly = new(
        "branch-audit.early",
        "还没到通知的审核日期。",
        "The announced day of the audit has not come yet."
    );

    public static readonly Refusal AuditOver = new("branch-audit.over", "这次审核已经结束。", "This audit is over.");

    public static readonly Refusal AuditFindings = new(
        "branch-audit.findings",
        "已经记下问题的审核不能取消，一次审核最多记 50 个问题。",
        "An audit with findings cannot be cancelled, and has at most 50 of them."
    );

    public static readonly Refusal AuditorOnly = new(
        "branch-audit.auditor-only",
        "这一步由审核员来办。",
        "This step is for the auditor.",
        403
    );

    public static readonly Refusal FindingOwn = new(
        "finding.own",
        "支部不能自己认可整改计划，也不能自己销号。",
        "A branch never agrees to its own plan or closes its own finding.",
        403
    );

    public static readonly Refusal FindingParty = new(
        "finding.party",
        "这一步不由你来办。",
        "This step is not yours to take.",
        403
    );

    public static readonly Refusal FindingStage = new(
        "finding.stage",
        "这个问题现在不在这一步。",
        "The finding is not at this step now."
    );

    public static readonly Refusal FindingDispute = new(
        "finding.dispute",
        "异议须在 5 个工作日内提出，每个结论只能提一次。",
        "A dispute is raised once, within 5 working days."
    );

    public static readonly Refusal StarLoss = new(
        "finding.star",
        "只有严重问题两次复核未通过，才能降一颗星；每半年最多一次，一星不再降。",
        "A star is taken only for a major finding that failed two re-audits, once a half-year at most, and never the last one."
    );

    public static readonly Refusal ReopenPeriod = new(
        "assessment.reopen-period",
        "只能撤回上一个半年的考核，更早的不能重新确认。",
        "Only the last half-year can be taken back, because an earlier one can't be confirmed again."
    );

    public static readonly Refusal StarsSince = new(
        "assessment.stars-since",
        "这之后星级又变过。请先撤回后来的那次变动。",
        "The stars have changed again since. Take back that later change first."
    );

    public static readonly Refusal ModelSince = new(
        "assessment.model-since",
        "这之后它已被命名为示范单位。请先撤销命名。",
        "It has been named a model unit since. Revoke that first."
    );

    public static readonly Refusal LaterAudit = new(
        "assessment.later-audit",
        "这个组织后来又有一次审核，这次的结论不能再撤回。",
        "The organisation has had another audit since, so this report can't be taken back."
    );

    public static readonly Refusal StarStands = new(
        "assessment.star-stands",
        "上级已经因这个问题降了星。请上级先恢复星级。",
        "A star was taken for this finding. The level above has to give it back first."
    );

    public static readonly Refusal NodeEnded = new(
        "assessment.node-ended",
        "这个组织已经撤销或合并，不能再重新办理。",
        "That organisation has been dissolved or merged, so this can't be reopened."
    );
}
