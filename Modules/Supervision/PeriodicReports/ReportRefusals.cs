namespace Modules.Supervision;

internal static class ReportRefusals
{
    public static readonly Refusal FormIssuer = new(
        "form.issuer",
        "报表由支部的上级下发。",
        "Forms are issued by the levels above the branches."
    );

    public static readonly Refusal FormText = new(
        "form.text",
        "请写明名称、依据、用途和每个问题。",
        "Give a title, a basis, a purpose and each question.",
        400
    );

    public static readonly Refusal FormDeadline = new(
        "form.deadline",
        "截止日期不能已经过去，不能早于报告期，也不能晚于一年后。",
        "The deadline cannot be in the past, before the period begins, or more than a year away.",
        400
    );

    public static readonly Refusal FormEmpty = new(
        "form.empty",
        "请至少选一项指标，或提一个问题。",
        "Choose at least one figure, or ask a question.",
        400
    );

    public static readonly Refusal FormQuestions = new(
        "form.questions",
        "一份报表最多提 5 个问题。",
        "A form can have 5 questions at most.",
        400
    );

    public static readonly Refusal FormKnown = new(
        "form.known",
        "有一个问题问的是系统里已有的数字，请改选对应的指标。",
        "One of the questions asks for a figure that Hub already has. Choose that figure instead.",
        400
    );

    public static readonly Refusal FormProof = new(
        "form.proof",
        "不得要求照片或笔记作为佐证（为基层减负若干规定）。",
        "A form may not ask for photos or notes as proof (2024 rules on easing the burden on branches).",
        400
    );

    public static readonly Refusal Sent = new(
        "report.sent",
        "这份报表已经报送，之后的变化会列为调整。",
        "This report has already been sent. Later changes are listed as adjustments."
    );

    public static readonly Refusal Own = new(
        "report.own",
        "报表由支部自己报送。",
        "A branch sends its report itself.",
        403
    );

    public static readonly Refusal Answer = new(
        "report.answer",
        "请按要求回答每个问题。",
        "Answer each question in the form it asks for.",
        400
    );

    public static readonly Refusal Changed = new(
        "report.changed",
        "数字刚有变化，请再看一遍后报送。",
        "A figure has just changed. Look at it again before you send the report."
    );

    public static readonly Refusal Withdrawn = new(
        "report.form-withdrawn",
        "这份报表已经被上级撤回，不用再更正。",
        "The level above has withdrawn this form, so there is nothing to correct."
    );

    /// <param name="place">In the form, counted from 0.</param>
    public static Refusal AnswerTo(int place, QuestionKind kind)
    {
        var (zh, en) = kind switch
        {
            QuestionKind.YesNo => ("请选择“是”或“否”", "choose yes or no"),
            QuestionKind.Number => (
                "请只填数字，如 20000，不带“万”或单位",
                "give only a number, such as 20000, without a unit"
            ),
            _ => (
                $"请填写回答，最多 {QuestionRules.MaxText} 个字",
                $"write an answer of up to {QuestionRules.MaxText} characters"
            ),
        };
        return Answer with { Zh = $"第 {place + 1} 个问题：{zh}。", En = $"Question {place + 1}: {en}." };
    }
}
