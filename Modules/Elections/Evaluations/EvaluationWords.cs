namespace Modules.Elections;

/// <summary>The wording that an evaluation's Word files share.</summary>
internal static class EvaluationWords
{
    public const string Exempt = "不定等次";
    public const string BlankDate = "　　年　　月　　日";

    public static string Get(Grade grade) =>
        grade switch
        {
            Grade.Excellent => "优秀",
            Grade.Qualified => "合格",
            Grade.BasicallyQualified => "基本合格",
            _ => "不合格",
        };

    public static string ResultOf(EvaluationView view, GradeLine line) =>
        line switch
        {
            { Grade: { } grade } => Get(grade),
            { Exempt: true } => Exempt,
            _ => view.Evaluation.Stage < EvaluationStage.Review ? "尚未评定" : "未定",
        };

    /// <summary>Null once the grades are released.</summary>
    public static string? DraftMark(EvaluationView view) =>
        view.Evaluation.Stage < EvaluationStage.Review ? "草稿，等次尚未告知本人" : null;

    public static string DayOf(EvaluationView view) => view.Day is { } day ? WordText.Date(day) : "未记录";
}
