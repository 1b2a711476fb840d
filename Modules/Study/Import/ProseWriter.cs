using System.Text;
using System.Text.RegularExpressions;

namespace Modules.Study;

/// <summary>How a run of words is shown.</summary>
internal readonly record struct RunStyle(bool Strong = false, string? Link = null, bool Superscript = false);

/// <summary>Collects what a reader finds in a document as the lines of an item's text (docs/api/integrations.md).</summary>
internal sealed class ProseWriter
{
    internal static readonly PictureSize InItem = new(1_080, 4_000, StudyPictures.MaxBytes);

    /// <summary>Readers recurse, so they refuse documents that nest deeper.</summary>
    public const int MaxDepth = 100;
    public const int MaxColumns = 63;
    private const int MaxPictures = 50;
    private const int MaxIndent = 3;

    private readonly List<string> _lines = [];
    private readonly List<(RunStyle Style, StringBuilder Words)> _runs = [];
    private readonly List<(int Line, string Alt, SmallPicture Picture)> _pictures = [];
    private readonly List<(string Alt, SmallPicture Picture)> _picturesInTable = [];
    private readonly SortedDictionary<Dropped, int> _dropped = [];
    private readonly List<OpeningLine> _opening = [];
    private bool _inline;
    private int _length;
    private int _picturesTried;

    /// <summary>The title that the file has beside its text. One that stands in the text goes before it.</summary>
    public string Title { get; set; } = "";

    /// <summary>Whether <see cref="Title"/> is sure, so that none is looked for in the text.</summary>
    public bool IsTitled { get; set; }

    /// <summary>How the line is set that is being written.</summary>
    public LineFormat Look { get; set; }

    /// <summary>Whether the title may still come, so that <see cref="Look"/> matters.</summary>
    public bool IsOpening => !IsTitled && _lines.Count < Opening.MaxLines;

    /// <summary>What the next line with words begins with: a mark, an indent or a list's number.</summary>
    public string Prefix { get; set; } = "";

    public bool IsEmpty => _lines.Count == 0;

    public static string HeadingMark(int level) => level <= 1 ? "# " : "## ";

    /// <param name="number">Null for a bullet.</param>
    public static string ListMark(int level, string? number) =>
        new string(' ', 2 * Math.Min(level, MaxIndent))
        + number switch
        {
            null => level == 0 ? "- " : "◦ ",
            [] or [.., '、' or '）' or '．'] => number,
            _ => number + " ",
        };

    public void Drop(Dropped what) => _dropped[what] = _dropped.GetValueOrDefault(what) + 1;

    public RunStyle Link(RunStyle style, string address)
    {
        if (Prose.IsSafe(address))
        {
            return style with
            {
                Link = new Uri(address)
                    .AbsoluteUri.Replace("(", "%28", StringComparison.Ordinal)
                    .Replace(")", "%29", StringComparison.Ordinal),
            };
        }

        Drop(Dropped.Links);
        return style;
    }

    public void Write(string words, RunStyle style = default)
    {
        words = Blanks.Replace(words, " ");
        if (style.Superscript)
        {
            // 10³ must not become 103. A reference such as [1] reads the same on the line.
            words = words.All(static it => it is '-' or (>= '0' and <= '9'))
                ? string.Concat(words.Select(static it => it == '-' ? '⁻' : "⁰¹²³⁴⁵⁶⁷⁸⁹"[it - '0']))
                : words;
            style = style with { Superscript = false };
        }

        Count(words.AsSpan().Trim().Length);
        // Word splits a sentence into runs wherever it was once edited.
        if (_runs.Count > 0 && _runs[^1].Style == style)
        {
            _runs[^1].Words.Append(words);
        }
        else
        {
            _runs.Add((style, new StringBuilder(words)));
        }
    }

    public void EndLine()
    {
        if (_inline)
        {
            Write(" ");
            return;
        }

        NoteOpening(_runs.Select(static run => run.Words.ToString()), Prefix is [] or ['#', ..] ? Look : default);
        if (TakeRuns(plain: Prefix.StartsWith('#')) is { Length: > 0 } words)
        {
            // With a no-break space, words that begin like a mark stay words.
            _lines.Add(Prefix + LeadingMark.Replace(words, "$1\u00A0"));
            Count(Prefix.Length);
            Prefix = "";
        }
    }

    /// <summary>Begins a paragraph. Inside a table's cell only its number is kept.</summary>
    public void BeginLine(string prefix)
    {
        EndLine();
        if (_inline)
        {
            Write(prefix.TrimStart('#', '>'));
        }
        else
        {
            Prefix = prefix;
        }
    }

    /// <param name="rows">For each cell, what writes its content; null for a cell that a merged one covers.</param>
    public void Table(IEnumerable<IEnumerable<Action?>> rows)
    {
        EndLine();
        if (_inline)
        {
            Drop(Dropped.TableLayout);
            foreach (var cell in rows.SelectMany(static row => row))
            {
                cell?.Invoke();
                EndLine();
            }

            return;
        }

        _inline = true;
        var table = rows.Select(row => row.Select(Cell).ToList())
            .Where(static row => row.Exists(static cell => cell.Length > 0))
            .ToList();
        _inline = false;
        if (table.Count > 0)
        {
            var columns = table.Max(static row => row.Count);
            Count(table.Sum(row => columns - row.Count));
            foreach (var row in table)
            {
                // Several issuers, or a number with its signer, are set side by side in a table. A title never is.
                NoteOpening(row.Select(static cell => cell.Replace("**", "", StringComparison.Ordinal)), default);
                _lines.Add($"| {string.Join(" | ", row.Concat(Enumerable.Repeat("", columns - row.Count)))} |");
            }

            _lines.Add("");
        }

        _picturesInTable.ForEach(it => Place(it.Alt, it.Picture));
        _picturesInTable.Clear();
    }

    public void Picture(byte[]? bytes, string? alt)
    {
        if (++_picturesTried > MaxPictures)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }

        if (bytes is null || SmallPicture.From(bytes, InItem) is not { } picture)
        {
            Drop(Dropped.UnreadablePictures);
        }
        else if (_inline)
        {
            _picturesInTable.Add((alt ?? "", picture));
        }
        else
        {
            EndLine();
            Place(alt ?? "", picture);
        }
    }

    /// <param name="store">Stores a picture and returns its id.</param>
    public async Task<ImportedText> Finish(Func<SmallPicture, Task<string>> store)
    {
        EndLine();
        foreach (var (line, alt, picture) in _pictures)
        {
            _lines[line] = Prose.PictureLine(
                new ProsePicture(await store(picture), picture.Width, picture.Height),
                alt
            );
        }

        TakeTitle();
        var body = PlainText.Clean(string.Join('\n', _lines), lines: true);
        return PlainText.CodePoints(body) > StudyRules.TextCodePoints
            ? throw new ImportRefusedException(StudyRefusals.ImportLength)
            : new ImportedText(Title, body, [.. _dropped.Select(static it => new DroppedCount(it.Key, it.Value))]);
    }

    private void NoteOpening(IEnumerable<string> parts, LineFormat look)
    {
        if (IsOpening && PlainText.Clean(string.Concat(parts)) is { Length: > 0 } words)
        {
            _opening.Add(new OpeningLine(_lines.Count, words, look));
        }
    }

    private void TakeTitle()
    {
        if (Opening.Find(_opening) is not { } opening)
        {
            return;
        }

        Title = opening.Title;
        if (opening.Letterhead.Length > 0)
        {
            Drop(Dropped.Letterhead);
        }

        foreach (
            var index in opening.Letterhead.Concat(opening.TitleLines).Select(static it => it.Index).OrderDescending()
        )
        {
            _lines.RemoveAt(index);
        }
    }

    private void Place(string alt, SmallPicture picture)
    {
        _pictures.Add((_lines.Count, alt, picture));
        _lines.Add("");
    }

    private string Cell(Action? write)
    {
        Count(1);
        write?.Invoke();
        return TakeRuns(plain: false);
    }

    // Stops early, before a huge document fills the memory. A character may be two UTF-16 units.
    private void Count(int units)
    {
        if ((_length += units) > 2 * StudyRules.TextCodePoints)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }
    }

    private string TakeRuns(bool plain)
    {
        var line = string.Concat(
            _runs.Select(run =>
            {
                var words = run.Words.Replace('|', '｜').Replace("**", "＊＊").Replace("](", "] (").ToString();
                return string.IsNullOrWhiteSpace(words) ? words
                    : run.Style.Link is { } link ? $"[{words.Replace('[', '［').Replace(']', '］')}]({link})"
                    : run.Style.Strong && !plain ? $"**{words.Replace('*', '＊')}**"
                    : words;
            })
        );
        _runs.Clear();
        return Blanks.Replace(line, " ").Trim();
    }

    private static Regex Blanks => field ??= Regexes.Compile(@"[ \t\r\n\u00A0]+");

    private static Regex LeadingMark => field ??= Regexes.Compile("^(#{1,2}|>) ");
}
