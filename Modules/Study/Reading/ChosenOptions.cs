namespace Modules.Study;

/// <summary>An answer as one number, for quizzes, exams and tests. One option is its place; several are 10 plus a bit for each.</summary>
public static class ChosenOptions
{
    private const int Several = 10;

    /// <summary>Null where the question cannot be answered so.</summary>
    /// <param name="choices">Where given, they count instead of <paramref name="choice"/>.</param>
    public static int? Find(QuizQuestion question, int choice, int[]? choices)
    {
        int[] all = [.. (choices ?? [choice]).Distinct()];
        return
            (all.Length == 1 || (all.Length > 1 && question.Multiple == true))
            && all.All(it => it >= 0 && it < question.Options.Length)
            ? Code(all)
            : null;
    }

    public static int Code(int[] options) => options is [var only] ? only : Several + options.Sum(static it => 1 << it);

    public static int[] In(int code) =>
        code < Several
            ? [code]
            : [.. Enumerable.Range(0, QuizRules.MaxOptions).Where(it => (((code - Several) >> it) & 1) == 1)];
}
