namespace Modules.Supervision;

internal static class CoverageRefusals
{
    public static readonly Refusal Measure = new(
        "coverage.measure",
        "请选择一项可以设定目标的覆盖指标。",
        "Please choose a coverage measure that can have a target.",
        400
    );

    public static readonly Refusal Goal = new(
        "coverage.goal",
        "目标应在 0.1% 到 100% 之间。",
        "A target lies between 0.1% and 100%.",
        400
    );

    public static readonly Refusal Period = new(
        "coverage.period",
        "完成日期最早为明天，最晚为五年后。",
        "The target date must be between tomorrow and five years from now.",
        400
    );

    public static readonly Refusal Text = new(
        "coverage.text",
        "请填写依据或理由。",
        "Give the source or the reason.",
        400
    );

    public static readonly Refusal Running = new(
        "coverage.running",
        "这项指标已有正在执行的目标，请先撤销。",
        "This measure already has a target. Please cancel it first."
    );

    public static readonly Refusal Empty = new(
        "coverage.empty",
        "这项指标目前没有分母，不能设定目标。",
        "There is nothing to measure yet, so no target can be set."
    );

    public static readonly Refusal Over = new("coverage.over", "这项目标已经结束。", "This target has ended.");

    public static readonly Refusal DemonstrationTitle = new(
        "demonstration.title",
        "请填写示范称号。",
        "Please enter what it is an example of.",
        400
    );

    public static readonly Refusal DemonstrationPeriod = new(
        "demonstration.period",
        "有效期最早到明天，最长三年。",
        "It must end between tomorrow and three years from now.",
        400
    );

    public static readonly Refusal DemonstrationHeld = new(
        "demonstration.held",
        "该组织已是示范单位，请复核或撤销。",
        "This organisation is already a demonstration unit. Review or revoke the award instead."
    );

    public static readonly Refusal DemonstrationOver = new(
        "demonstration.over",
        "该示范称号已经到期或撤销。",
        "This award has ended or was revoked."
    );

    public static readonly Refusal PolicyValues = new(
        "coverage.policy-values",
        "每人联系 1 至 100 家，每类至少 0 至 10 家，群团组织计 0 至 60 个月，并写明依据。",
        "Choose 1 to 100 enterprises a person, 0 to 10 ties of each kind and 0 to 60 months, and name the source.",
        400
    );

    public static readonly Refusal PolicyChanged = new(
        "coverage.policy-changed",
        "刚才已有人修改了规则，请刷新后再看。",
        "Somebody has just changed the policy. Please reload."
    );

    public static readonly Refusal DemonstrationCriteria = new(
        "demonstration.criteria",
        "示范单位在最近一次确认的考核中，六项指标都要达到 60 分。",
        "A demonstration unit needs 60 or more in all six criteria of its last confirmed assessment."
    );

    public static readonly Refusal DemonstrationFinding = new(
        "demonstration.finding",
        "还有严重问题没有销号，不能评为示范单位。",
        "An organisation with an open major finding cannot be a demonstration unit."
    );

    public static readonly Refusal DemonstrationProgramme = new(
        "demonstration.programme",
        "在本企业之外授予称号，须填写获批的创建示范活动项目编号。",
        "Outside the branch's own enterprise, the title needs the number of the approved programme.",
        400
    );
}
