namespace Modules.Study;

/// <summary>What keeps a line of a question bank from becoming a question.</summary>
internal static class QuestionProblem
{
    public static TableProblem SeveralAnswers(int line) =>
        new TableProblem(
            line,
            "multiple-choice",
            "题型是单选或判断，答案却有几个。请改正题型或答案",
            "this is single choice or true or false, but has several answers; correct its kind or its answer"
        ).In(QuestionColumn.Answer);

    public static TableProblem NoOptions(int line) =>
        new(
            line,
            "no-options",
            "这是没有选项的题（填空、简答等），这里只有单选题、多选题和判断题。请跳过它，或指定哪些列是选项",
            "this question has no options to choose from, and the hub has only single choice, multiple choice and true or false; skip it, or say which columns are options"
        );

    public static TableProblem Options(int line) =>
        new(
            line,
            "options",
            $"一道题要有 2 到 {QuizRules.MaxOptions} 个各不相同的选项",
            $"a question has 2 to {QuizRules.MaxOptions} options that differ"
        );

    public static TableProblem Answer(int line) =>
        new TableProblem(
            line,
            "answer",
            "看不出答案是哪个选项。请写选项的字母；判断题写“对”或“错”",
            "the answer does not name one option; write its letter, or 对 or 错 for true or false"
        ).In(QuestionColumn.Answer);

    public static TableProblem TooLong(int line, TableField field) =>
        new TableProblem(
            line,
            "too-long",
            $"“{field.Zh}”超过 {QuizRules.TextCodePoints} 个字",
            $"the {field.En} is longer than {QuizRules.TextCodePoints} characters"
        ).In(field);
}
