using System.Text.Json;
using System.Text.Json.Serialization;

namespace Modules.Study;

/// <summary>A question about an item, with what belongs to its answer.</summary>
/// <param name="Id">Chosen by the writer's device: a corrected question remains the same one.</param>
/// <param name="Right">Which of the options, counted from 0.</param>
/// <param name="Why">Shown once the question was answered.</param>
/// <param name="RightOnes">Only of a 多选题: all right options. An answer has to name exactly these.</param>
public sealed record QuizQuestion(
    string Id,
    [Text(QuizRules.TextCodePoints)] string Text,
    [Text(QuizRules.TextCodePoints)] string[] Options,
    int Right,
    [Text(QuizRules.TextCodePoints)] string Why,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int[]? RightOnes = null
)
{
    /// <summary>The right answer, as <see cref="ChosenOptions"/> stores one.</summary>
    [JsonIgnore]
    public int Key => ChosenOptions.Code(RightOnes ?? [Right]);

    /// <summary>As views say it: true or absent.</summary>
    [JsonIgnore]
    public bool? Multiple => RightOnes is null ? null : true;
}

/// <summary>
/// Five questions a day: what makes a question, what a round earns, and when a mistake comes back. Pure.
/// </summary>
public static class QuizRules
{
    public const int Round = 5;

    /// <summary>After the first round whoever likes goes on, up to here.</summary>
    public const int MaxRounds = 4;
    public const int MaxQuestions = 10;
    public const int MaxOptions = 6;
    public const int TextCodePoints = 200;
    private const int MinOptions = 2;
    private const int EnoughPercent = 60;

    /// <summary>
    /// Days until a question comes back: after the wrong answer, and after each right one that follows it.
    /// </summary>
    private static readonly int[] Back = [1, 7, 30];

    /// <summary>What a finished first round earns: 2 if all answers are right, 1 if 60 % are.</summary>
    public static int Points(int right, int requested) =>
        requested == 0 ? 0
        : right == requested ? 2
        : right * 100 >= requested * EnoughPercent ? 1
        : 0;

    /// <summary>When a question comes back that was wrong once; null: it does not.</summary>
    /// <param name="step">How often it was right since.</param>
    public static DateOnly? Returns(DateOnly today, int step) => step < Back.Length ? today.AddDays(Back[step]) : null;

    /// <summary>What was typed, cleaned; null where it can't be stored, not even as a draft.</summary>
    public static QuizQuestion[]? Clean(QuizQuestion[]? typed)
    {
        QuizQuestion[] cleaned =
        [
            .. (typed ?? []).Select(static it => new QuizQuestion(
                it?.Id ?? "",
                PlainText.Clean(it?.Text),
                [.. (it?.Options ?? []).Select(static option => PlainText.Clean(option))],
                it?.RightOnes is [_, ..] all ? all.Min() : it?.Right ?? 0,
                PlainText.Clean(it?.Why)
            )
            {
                RightOnes = it?.RightOnes?.Distinct().Order().ToArray(),
            }),
        ];
        return
            cleaned.Length <= MaxQuestions
            && cleaned.DistinctBy(static it => it.Id).Count() == cleaned.Length
            && cleaned.All(static it =>
                RequestId.IsValid(it.Id)
                && it.Options.Length <= MaxOptions
                && (it.RightOnes ?? []).All(static option => option is >= 0 and < MaxOptions)
                && it.Options.Append(it.Text)
                    .Append(it.Why)
                    .All(static text => PlainText.CodePoints(text) <= TextCodePoints)
            )
            ? cleaned
            : null;
    }

    /// <summary>
    /// Whether these can be asked: each with at least two different options, the right one among them, and why it is
    /// right. The refusal names the first question that lacks something.
    /// </summary>
    /// <param name="rule">Gives the refusal its rule and status.</param>
    public static Refusal? ValidateReady(IEnumerable<QuizQuestion> questions, Refusal? rule = null) =>
        questions
            .Select(
                (it, nth) =>
                    Lack(it) is { } lack
                        ? (rule ?? StudyRefusals.Question) with
                        {
                            Zh = $"第 {nth + 1} 题：{lack.Zh}。",
                            En = $"Question {nth + 1}: {lack.En}.",
                        }
                        : null
            )
            .FirstOrDefault(static it => it is not null);

    public static string Write(QuizQuestion[] questions) =>
        questions.Length == 0 ? "" : JsonSerializer.Serialize(questions);

    public static QuizQuestion[] Read(string questions) =>
        questions.Length == 0 ? [] : JsonSerializer.Deserialize<QuizQuestion[]>(questions)!;

    private static Bilingual? Lack(QuizQuestion it) =>
        it.Text.Length == 0 ? new("请填写题目", "write the question")
        : it.Options.Length < MinOptions ? new("请至少写 2 个选项", "give at least 2 options")
        : Array.IndexOf(it.Options, "") is >= 0 and var empty
            ? new($"请填写选项 {empty + 1}", $"fill in option {empty + 1}")
        : it.Options.Distinct().Count() < it.Options.Length
            ? new("有两个选项相同，请修改", "two options are the same, so change one")
        : ChosenOptions.Find(it, it.Right, it.RightOnes) is null ? new("请勾选正确答案", "mark the right answer")
        : it.Why.Length == 0 ? new("请填写解释", "explain why the answer is right")
        : null;
}
