using System.Text.RegularExpressions;

namespace Modules.Study;

/// <summary>How a line is set, as far as that tells a title.</summary>
/// <param name="IsTitle">The document itself calls it its title.</param>
/// <param name="Size">Of its letters, in any unit; null where the document does not say.</param>
/// <param name="Paragraph">The same object for the lines of one paragraph.</param>
internal readonly record struct LineFormat(bool IsCentred, bool IsTitle, bool IsRed, string? Size, object? Paragraph)
{
    public bool StandsOut => IsCentred || IsTitle;

    /// <param name="colour">As Word or CSS writes it.</param>
    public static bool Red(string? colour) =>
        colour?.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant().TrimStart('#')
            is "red"
                or "f00"
                or "rgb(255,0,0)"
                or [>= 'c' and <= 'f', _, >= '0' and <= '3', _, >= '0' and <= '3', _];
}

/// <summary>One of a document's first lines with words.</summary>
/// <param name="Index">Its place among all lines, pictures included.</param>
internal sealed record OpeningLine(int Index, string Words, LineFormat Look)
{
    /// <summary>Letterheads are spaced out, and numbers may be in full width.</summary>
    public string Compact { get; } =
        string.Concat(PlainText.HalfWidth(Words).Where(static it => !char.IsWhiteSpace(it)));
}

/// <summary>
/// The title of a document, and the letterhead above it. An official document (红头文件) begins with its issuer in red, then has its
/// number, and only then a title, which often takes several lines.
/// </summary>
internal sealed record Opening(string Title, OpeningLine[] TitleLines, OpeningLine[] Letterhead)
{
    public const int MaxLines = 20;
    private const int MaxTitleLines = 4;
    private const string Kinds =
        "通知|通报|通告|公告|公报|意见|决定|决议|请示|报告|批复|函|纪要|议案|命令|方案|办法|规定|条例|细则|制度|计划|总结|要点|安排|讲话|说明|倡议书";

    /// <summary>Null where no line stands out as the title.</summary>
    public static Opening? Find(IReadOnlyList<OpeningLine> lines)
    {
        var head = HeadOf(lines, out var letterhead);
        return TitleAt(lines, head, letterhead) ?? (head > 0 ? TitleAt(lines, 0, []) : null);
    }

    /// <summary>
    /// How many lines come before the title. Of those the number, the grade of secrecy and the signer stay in the text.
    /// </summary>
    private static int HeadOf(IReadOnlyList<OpeningLine> lines, out OpeningLine[] letterhead)
    {
        var (issuers, isNumbered, count) = (new List<OpeningLine>(), false, 0);
        for (; count < lines.Count; count++)
        {
            var line = lines[count];
            if (Number.IsMatch(line.Compact))
            {
                isNumbered = true;
            }
            else if (Rule.IsMatch(line.Compact) || (!isNumbered && IsLetterhead(lines, count)))
            {
                issuers.Add(line);
            }
            else if (!Label.IsMatch(line.Compact) && !(isNumbered && Dated.IsMatch(line.Compact)))
            {
                break;
            }
        }

        letterhead = [.. issuers];
        return count;
    }

    // The name of an issuer may as well be the first line of a title: it is a letterhead in red, with 文件, above the number, or
    // in another size than the title below it.
    private static bool IsLetterhead(IReadOnlyList<OpeningLine> lines, int at)
    {
        var line = lines[at];
        var next = lines
            .Skip(at + 1)
            .FirstOrDefault(static it =>
                !Issuer.IsMatch(it.Compact) || it.Compact.EndsWith("文件", StringComparison.Ordinal)
            );
        var isAboveNumber = next is not null && Number.IsMatch(next.Compact);
        if (Issuer.IsMatch(line.Compact))
        {
            return line.Look.IsRed
                || isAboveNumber
                || line.Compact.EndsWith("文件", StringComparison.Ordinal)
                || (next is not null && Issuer.IsMatch(next.Compact))
                || (
                    next is { Look.StandsOut: true }
                    && line.Look.Size != next.Look.Size
                    && next.Compact.StartsWith("关于", StringComparison.Ordinal)
                );
        }

        return isAboveNumber
            && !line.Compact.Contains("关于", StringComparison.Ordinal)
            && (line.Look.IsRed || Masthead.IsMatch(line.Compact));
    }

    private static Opening? TitleAt(IReadOnlyList<OpeningLine> lines, int start, OpeningLine[] letterhead)
    {
        if (start >= lines.Count)
        {
            return null;
        }

        var first = lines[start];
        OpeningLine[] run =
        [
            first,
            .. lines.Skip(start + 1).TakeWhile((it, nth) => Follows(first, it, nth + 1)).Take(MaxTitleLines - 1),
        ];
        var byWords = LengthByWords(run);
        // Below a letterhead a title may be centred by spaces. Below a picture a centred line may be its caption.
        var isTitle =
            first.Look.IsTitle
            || (first.Look.IsCentred && (first.Index == 0 || start > 0 || byWords > 0))
            || (start > 0 && byWords > 0);
        var length =
            byWords > 0
                ? byWords
                : LengthByLook(run, lines.Skip(start).FirstOrDefault(static it => !it.Look.StandsOut));
        for (; isTitle && length > 0; length--)
        {
            if (Join(run[..length]) is var title && PlainText.CodePoints(title) <= StudyRules.TitleCodePoints)
            {
                return new Opening(title, run[..length], letterhead);
            }
        }

        return null;
    }

    private static bool Follows(OpeningLine first, OpeningLine line, int distance) =>
        line.Index == first.Index + distance
        && (line.Look.StandsOut, line.Look.Size) == (first.Look.StandsOut, first.Look.Size)
        && !Number.IsMatch(line.Compact)
        && !Dated.IsMatch(line.Compact)
        && !NoTitle.IsMatch(line.Compact);

    /// <summary>Up to the last line that ends as the title of an official document does; 0 where none does.</summary>
    private static int LengthByWords(OpeningLine[] run) =>
        Array.FindLastIndex(run, static it => Ending.IsMatch(it.Compact)) + 1;

    /// <summary>
    /// Lines belong together in one paragraph, in the title style, or in a size that the text below does not have.
    /// </summary>
    private static int LengthByLook(OpeningLine[] run, OpeningLine? below)
    {
        var look = run[0].Look;
        return look.Size is not null && look.Size != below?.Look.Size
            ? run.Length
            : 1
                + run.Skip(1)
                    .TakeWhile(it => it.Look.Paragraph == look.Paragraph || (look.IsTitle && it.Look.IsTitle))
                    .Count();
    }

    // Chinese breaks anywhere. Only Latin words and the halves of a couplet need a space between them.
    private static string Join(OpeningLine[] lines)
    {
        var isCouplet =
            lines is [var one, var other] && one.Compact.Length == other.Compact.Length && LengthByWords(lines) == 0;
        return lines
            .Select(static it => it.Words)
            .Aggregate(
                (title, next) =>
                    isCouplet || (char.IsAscii(title[^1]) && char.IsAsciiLetterOrDigit(next[0]))
                        ? $"{title} {next}"
                        : title + next
            );
    }

    private static Regex Issuer =>
        field ??= Regexes.Compile(
            @"^(?!学习|贯彻|传达|转发|解读|落实|.*关于)(文件|[\p{L}()、]{1,40}"
                + "(委|会|支部|总支|党组|部|厅|局|处|室|院|署|政府|公司|集团|中心|学校|大学|银行|小组|中央|厂)(文件)?)$"
        );

    private static Regex Masthead => field ??= Regexes.Compile("(文件|简报|简讯|动态|专报|快报|通讯|信息)$");

    /// <summary>远党发〔2026〕12号, perhaps with the signer beside it, or the issue of a bulletin.</summary>
    private static Regex Number =>
        field ??= Regexes.Compile(
            @"^(\p{L}{0,16}[〔\[【(﹝［]\d{4}[〕\]】)﹞］]第?\d{1,5}号|\(?(\d{4}年)?第[\d一二三四五六七八九十]{1,5}[期号]\)?(\(总第\d+期\))?)(签发人?:.*)?$"
        );

    /// <summary>The copy's serial, secrecy, urgency, the signer, and the mark of an annex.</summary>
    private static Regex Label =>
        field ??= Regexes.Compile(
            @"^((No\.?)?\d{4,8}|(绝密|机密|秘密)(★.{0,8})?|内部(文件|资料|材料).{0,8}|特急|加急|平急|急件|特提|签发人?:.{1,20}|附件\d{0,2}:?)$"
        );

    /// <summary>The red line, where it is typed.</summary>
    private static Regex Rule => field ??= Regexes.Compile("^[-_=—―─━★☆]{3,}$|^★$");

    private static Regex Dated =>
        field ??= Regexes.Compile(
            @"^(?!.*关于).{0,30}[\d〇○零一二三四五六七八九]{4}年.{1,2}月(.{1,3}日)?.{0,20}\)$|^(?!.*关于).{0,30}\d{4}年\d{1,2}月\d{1,2}日(印发)?$"
        );

    /// <summary>A subtitle, a byline, the first heading, whom it addresses, or a sentence.</summary>
    private static Regex NoTitle =>
        field ??= Regexes.Compile(@"^(—|--|作者|来源|[一二三四五六七八九十]+、|第.{1,3}[章节条]|目录$)|[:。;]$");

    private static Regex Ending => field ??= Regexes.Compile($@"({Kinds})$|\((试行|暂行|草案|修订|.{{2,4}}稿)\)$");
}
