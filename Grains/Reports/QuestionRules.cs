using System.Globalization;
using System.Text.RegularExpressions;
using Grains.Rules;
using Grains.Statistics;
using Grains.Text;

namespace Grains.Reports;

/// <summary>What a form may ask (为基层减负若干规定, 2024). A question is judged by its words, so this stops habit, not cunning.</summary>
public static partial class QuestionRules
{
    public const int Most = 5;
    public const int TextMost = 500;

    /// <summary>Questions with the same gist are one question.</summary>
    public static string GistOf(string text) => Text.Folded.Of(text);

    public static Refusal? Ask(string text, QuestionKind kind, IEnumerable<Definition> catalogue)
    {
        var gist = GistOf(text);
        var names = catalogue.SelectMany(static it => new[] { it.Zh, it.En, it.NumeratorZh, it.NumeratorEn }).Select(GistOf).ToArray();
        var isCounted = Counted().IsMatch(text) || catalogue.Any(it => gist.Contains(GistOf(it.Zh), StringComparison.Ordinal));
        var asksForIt = kind == QuestionKind.Number || Amount().IsMatch(text) || Held().IsMatch(text);
        return gist.Length == 0 || PlainText.CodePoints(text) > TextMost ? Rulebook.FormText
            : Proof().IsMatch(text) ? Rulebook.FormProof
            : names.Contains(gist) || (isCounted && asksForIt && (kind == QuestionKind.Number || !Opinion().IsMatch(text))) ? Rulebook.FormKnown
            : null;
    }

    /// <summary>The answer as it is stored; null where it does not fit its question.</summary>
    public static string? Answer(QuestionKind kind, string? typed) => PlainText.Clean(typed, lines: true) switch
    {
        var text when kind == QuestionKind.YesNo => text is "yes" or "no" ? text : null,
        var text when kind == QuestionKind.Number =>
            decimal.TryParse(PlainText.HalfWidth(text), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
                ? number.ToString(CultureInfo.InvariantCulture)
                : Payments.Money.Parse(text) is { } fen ? Payments.Money.Yuan(fen).ToString("0.##", CultureInfo.InvariantCulture) : null,
        var text => PlainText.CodePoints(text) is > 0 and <= TextMost ? text : null,
    };

    // What the catalogue's figures count, as people put it.
    [GeneratedRegex(
        "党员(总|人)?数|(多少|几)[名个位]?(正式|预备|在册|口袋|流动)?党员(?![参报志获愿需])|党员(共|一共)?有?(多少|几)|(在册|预备|口袋)党员|积极分子|出勤|到会|参会|应到|实到|党费|主题党日|党课|支委会|党员大会|党小组会|三会一课|组织生活|覆盖|走访|专职党务|双培养|骨干|岗位(类别|分布)"
        + @"|(how many|number of) (party |registered |probationary |pocket )?members\W*($|are there|do you|does|in )|attend|\bpresent\b|\bdues\b|theme day|party lesson|(committee|members'|branch|group) meeting"
        + @"|\bduties\b|coverage|activists|key staff|job famil|full-time workers|enterprises .*visit|visited", RegexOptions.IgnoreCase)]
    private static partial Regex Counted();

    [GeneratedRegex(@"多少|几|人数|次数|总数|党员数|数量|率|比例|占比|how (many|often|much)|number of|\brate\b|\bshare\b|percent", RegexOptions.IgnoreCase)]
    private static partial Regex Amount();

    [GeneratedRegex(@"(是否|有没有|有无)(已经?|按时|按期)?(召开|开展|举行|开过|交齐|完成)|(开|交齐)了[吗没]|\b(held|did you hold)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Held();

    // No figure knows why, or what should be done.
    [GeneratedRegex(@"为什么|为何|原因|如何|怎[么样]|建议|打算|困难|\bwhy\b|\breason|\bsuggest|\bimprove", RegexOptions.IgnoreCase)]
    private static partial Regex Opinion();

    [GeneratedRegex(@"照片|相片|合影|影像|图片|截图|拍照|视频|笔记|记录本|手抄|佐证|留痕|\b(photo|picture|screenshot|notebook)|\bnotes\b|\bproof\b", RegexOptions.IgnoreCase)]
    private static partial Regex Proof();
}
