using Zxcvbn.Matcher;

namespace Platform.Organisation;

/// <summary>
/// The one judgement of a chosen password, wherever one is set: 10 to 128 characters that take many guesses, also for
/// somebody who knows the member. What would make it better is said in words. No mixture of character classes is asked for.
/// </summary>
public sealed class PasswordPolicy
{
    public const int Shortest = 10;

    /// <summary>Bounds the work of one verification.</summary>
    public const int Longest = 128;

    /// <summary>Of 0 to 4: some hundred million guesses.</summary>
    private const int MinScore = 3;

    /// <summary>So many characters are judged: the work grows with the square, and what follows only helps.</summary>
    private const int Judged = 48;
    private const int RepeatedPiece = 4;

    /// <summary>A shorter piece of a name or number says nothing about anybody.</summary>
    private const int TellingLetters = 3;
    private const string Told = "user_inputs";

    /// <summary>What people here take before anything else; the judge itself knows the English ones.</summary>
    private static readonly string[] Common =
    [
        "gongchandang",
        "zhongguo",
        "dangyuan",
        "dangzhibu",
        "zhibu",
        "dangwei",
        "weirenminfuwu",
        "renmin",
        "woaini",
        "woaizhongguo",
        "mima",
        "beijing",
        "shanghai",
        "guangzhou",
        "shenzhen",
        "1314520",
        "5201314",
        "共产党",
        "中国",
        "党员",
        "党支部",
        "为人民服务",
    ];

    private readonly Lock _gate = new();
    private readonly Zxcvbn.Zxcvbn _judge = new();

    /// <summary>What would make the password better; null where it will do.</summary>
    /// <param name="member">Whose it is to be: name, phone, number and unit are the first that others try.</param>
    /// <param name="known">What else others know of somebody, such as an operator's name.</param>
    public Refusal? Advise(string password, Profile? member, params string[] known)
    {
        if (password.EnumerateRunes().Count() is < Shortest or > Longest)
        {
            return AccountRefusals.PasswordLength;
        }

        var plain = PlainText.HalfWidth(password).Trim();
        if (Repeats(plain))
        {
            return AccountRefusals.PasswordPattern;
        }

        string[] own =
        [
            .. (member is null ? [] : WordsOf(member))
                .Concat(known.Where(static word => word.Length > 1))
                .Select(static word => word.ToLowerInvariant())
                .Distinct(),
        ];
        Zxcvbn.Result result;
        // The judge does not promise to hear several at once.
        lock (_gate)
        {
            result = _judge.EvaluatePassword(plain[..Math.Min(plain.Length, Judged)], own.Concat(Common));
        }

        // However many guesses the judge counts: to who knows these words, a chain of them is short.
        return result.Score >= MinScore
            ? IsMostly(plain, own)
                ? AccountRefusals.PasswordPersonal
                : IsMostly(plain, own.Concat(Common))
                    ? AccountRefusals.PasswordCommon
                    : null
            : result
                .MatchSequence.OfType<DictionaryMatch>()
                .Any(match => match.DictionaryName == Told && own.Contains(match.MatchedWord))
                ? AccountRefusals.PasswordPersonal
                : result.MatchSequence.Any(static match =>
                    match is SequenceMatch or RepeatMatch or SpatialMatch or DateMatch
                )
                    ? AccountRefusals.PasswordPattern
                    : AccountRefusals.PasswordCommon;
    }

    /// <summary>The same for somebody of whom only a name and a phone are known.</summary>
    public Refusal? AdviseStranger(string password, string name, string phone) =>
        Advise(password, null, [.. WordsOf(name, phone.TrimStart('+')).Where(IsTelling)]);

    private static List<string> WordsOf(string name, params string[] digits)
    {
        var words = new List<string> { name };
        words.AddRange(Pinyin.GetAll(name).SelectMany(Typed));
        foreach (var number in digits.Where(static number => number.Length > TellingLetters))
        {
            // People take the end of a number, of four signs at least.
            words.AddRange(Enumerable.Range(0, number.Length - TellingLetters).Select(from => number[from..]));
        }

        return words;
    }

    private static IEnumerable<string> WordsOf(Profile member)
    {
        var words = WordsOf(member.Name, member.Number, member.Phone?.TrimStart('+') ?? "");
        words.AddRange([member.Number[..6], member.Number[6..12]]);
        foreach (var unit in member.Line.Select(static step => step.Name))
        {
            // What a unit is called by is some characters of it: 人力资源党支部, 人力资源, 人力.
            words.AddRange(Pairs([.. unit.EnumerateRunes().Select(static rune => rune.ToString())]));
            words.AddRange(Pinyin.GetAll(unit).SelectMany(Pairs));
        }

        return words.Where(IsTelling);
    }

    private static bool IsTelling(string word) =>
        word.Length >= (char.IsAscii(word.FirstOrDefault()) ? TellingLetters : 2);

    private static IEnumerable<string> Pairs(string[] signs) =>
        signs.Zip(signs.Skip(1), string.Concat).Prepend(string.Concat(signs));

    // More than half of the letters and digits belong to these words; what stands between them hides nothing.
    private static bool IsMostly(string password, IEnumerable<string> words)
    {
        var text = string.Concat(password.ToLowerInvariant().Where(char.IsLetterOrDigit));
        var told = new bool[text.Length];
        foreach (var word in words)
        {
            for (
                var at = text.IndexOf(word, StringComparison.Ordinal);
                at >= 0;
                at = text.IndexOf(word, at + 1, StringComparison.Ordinal)
            )
            {
                told.AsSpan(at, word.Length).Fill(true);
            }
        }

        return told.Count(static sign => sign) * 2 > text.Length;
    }

    // 张小明: zhangxiaoming, xiaomingzhang, xiaoming, zhang, xiao, ming, zhangxm, zxm.
    private static IEnumerable<string> Typed(string[] way)
    {
        if (way.Length == 0)
        {
            return [];
        }

        var (first, rest) = (way[0], string.Concat(way.Skip(1)));
        var initials = string.Concat(way.Select(static syllable => syllable[0]));
        return [first + rest, rest + first, rest, first + initials[1..], initials, .. way];
    }

    private static bool Repeats(string text) =>
        Enumerable
            .Range(1, RepeatedPiece)
            .Any(piece =>
                text.Length > piece && Enumerable.Range(piece, text.Length - piece).All(i => text[i] == text[i - piece])
            );
}
