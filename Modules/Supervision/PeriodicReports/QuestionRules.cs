using System.Globalization;
using System.Text.RegularExpressions;
using Modules.Dues;

namespace Modules.Supervision;

/// <summary>
/// What a form may ask (为基层减负若干规定, 2024). A question is judged by its words, so this stops habit, not cunning.
/// </summary>
internal static class QuestionRules
{
    public const int Max = 5;
    public const int MaxText = 500;

    /// <summary>Questions with the same gist are one question.</summary>
    public static string GistOf(string text) => Folded.Get(text);

    public static Refusal? Validate(string text, QuestionKind kind, IEnumerable<Definition> catalogue)
    {
        if (GistOf(text).Length == 0 || PlainText.CodePoints(text) > MaxText)
        {
            return ReportRefusals.FormText;
        }

        if (Proof.IsMatch(Things.Replace(text, " ")) && (!Matter.IsMatch(text) || Demand.IsMatch(text)))
        {
            return ReportRefusals.FormProof;
        }

        return KnownFigures.AskedFor(text, kind, [.. catalogue]) is var (zh, en)
            ? ReportRefusals.FormKnown.And($"这个数字是{zh}。", $"The figure is {en}.")
            : null;
    }

    /// <summary>The answer as it is stored; null where it does not fit its question.</summary>
    public static string? Answer(QuestionKind kind, string? typed) =>
        PlainText.Clean(typed, lines: true) switch
        {
            var text when kind == QuestionKind.YesNo => text is "yes" or "no" ? text : null,
            var text when kind == QuestionKind.Number => decimal.TryParse(
                PlainText.HalfWidth(text),
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var number
            )
                ? number.ToString(CultureInfo.InvariantCulture)
            : Money.Parse(text) is { } fen ? Money.Yuan(fen).ToString("0.##", CultureInfo.InvariantCulture)
            : null,
            var text => PlainText.CodePoints(text) is > 0 and <= MaxText ? text : null,
        };

    // Things that are only named after pictures or notes.
    private static Regex Things =>
        field ??= Regexes.Compile(
            @"(照片|相片|图片)(墙|框|展板|打印机)|视频(会议|监控|设备)|笔记本电脑|\b(photo|picture) (wall|frame)",
            RegexOptions.IgnoreCase
        );

    // Equipment, needs and opinions can be about pictures or notes without asking for any.
    private static Regex Matter =>
        field ??= Regexes.Compile(
            @"视频会议|电脑|设备|经费|费用|预算|建议|意见|困难|负担|够用|需要|equipment|budget|\bcost|suggest",
            RegexOptions.IgnoreCase
        );

    private static Regex Demand =>
        field ??= Regexes.Compile(
            @"附|上传|提供|提交|报送|上报|发送|佐证|截图|\b(attach|upload|send|submit|provide|proof)",
            RegexOptions.IgnoreCase
        );

    private static Regex Proof =>
        field ??= Regexes.Compile(
            @"照片|相片|合影|影像|图片|截图|拍照|视频|笔记|记录本|手抄|佐证|留痕|\b(photo|picture|screenshot|notebook)|\bnotes\b|\bproof\b",
            RegexOptions.IgnoreCase
        );
}
