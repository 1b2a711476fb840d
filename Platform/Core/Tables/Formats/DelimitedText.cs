using System.Text;

namespace Platform.Core;

/// <summary>
/// Delimited text, RFC 4180: quotes double inside quotes, and quoted cells may hold separators and line ends.
/// </summary>
public static class DelimitedText
{
    /// <summary>Of two that are as common, the earlier separates.</summary>
    private static readonly char[] Separators = ['\t', ',', ';', '|', '，'];

    /// <summary>Characters of a line, and of a quoted cell: no more than these are held at a time.</summary>
    private const int MaxHeld = 16 << 20;

    /// <summary>The one sheet of a text file.</summary>
    /// <param name="pieces">Its text, cut anywhere. They are read again with the rows.</param>
    public static Table Table(IEnumerable<string> pieces)
    {
        var head = pieces.First();
        // Excel's own way to name the separator, in a line above the table.
        var told = head is ['s', 'e', 'p', '=', var named, '\r' or '\n', ..] ? named : (char?)null;
        var separator = told ?? Separator(head);
        return new Table("", Count(pieces, separator), Read(pieces, separator).Skip(told is null ? 0 : 1))
        {
            IsDelimited = true,
        };
    }

    /// <summary>
    /// The sign that most of the first lines hold outside of quotes. Titles above the headings may hold none.
    /// </summary>
    public static char Separator(string text)
    {
        var (lines, times, last) = (new int[Separators.Length], new int[Separators.Length], new int[Separators.Length]);
        var (line, isQuoted) = (1, false);
        for (var at = 0; at < text.Length && line <= TableHeadings.Depth; at++)
        {
            isQuoted ^= text[at] == '"';
            line +=
                !isQuoted && (text[at] == '\n' || (text[at] == '\r' && text.ElementAtOrDefault(at + 1) != '\n'))
                    ? 1
                    : 0;
            // A tab at the start of a cell only keeps a spreadsheet from reading it as a number.
            var isGuard = text[at] == '\t' && at > 0 && text[at - 1] is ',' or ';';
            if (!isQuoted && !isGuard && Array.IndexOf(Separators, text[at]) is var which and >= 0)
            {
                lines[which] += last[which] == line ? 0 : 1;
                (times[which], last[which]) = (times[which] + 1, line);
            }
        }

        var best = Enumerable.Range(0, Separators.Length).MaxBy(it => (lines[it], times[it]));
        // A sign in a few lines of a list with one column is part of their text.
        return lines[best] > 0 && (best <= 2 || lines[best] * 2 >= line - 1) ? Separators[best] : ',';
    }

    /// <summary>Reads every record that is not blank.</summary>
    /// <exception cref="TableException">A quote opens and never closes: what follows could be read as anything.</exception>
    public static IEnumerable<TableRow> Read(string text, char separator) => Read([text], separator);

    private static IEnumerable<TableRow> Read(IEnumerable<string> pieces, char separator)
    {
        var cells = new List<string>(12);
        var cell = new StringBuilder(64);
        using var lines = Lines(pieces).GetEnumerator();
        while (lines.MoveNext())
        {
            var (start, position) = (lines.Current.Number, 0);
            cells.Clear();
            for (var isLast = false; !isLast; )
            {
                cell.Clear();
                if (lines.Current.Text.AsSpan(position).TrimStart(' ') is ['"', .. var inside])
                {
                    position = Quoted(lines, lines.Current.Text.Length - inside.Length, cell);
                }

                var text = lines.Current.Text;
                var end = text.AsSpan(position).IndexOfAny(separator, '\r', '\n') is var rest and >= 0
                    ? position + rest
                    : text.Length;
                cell.Append(text, position, end - position);
                if (cells.Count < Platform.Core.Table.MaxColumns)
                {
                    cells.Add(cell.ToString());
                }
                else if (cell.Length > 0)
                {
                    throw TableException.TooWide(start);
                }

                (position, isLast) = (end + 1, end == text.Length || text[end] != separator);
            }

            var row = new TableRow(start, [.. cells]);
            if (!row.IsBlank)
            {
                yield return row;
            }
        }
    }

    /// <summary>Each with its line end.</summary>
    private static IEnumerable<(int Number, string Text)> Lines(IEnumerable<string> pieces)
    {
        var (begun, number) = (new StringBuilder(), 1);
        foreach (var piece in pieces)
        {
            for (var at = 0; at < piece.Length; )
            {
                // Only the next character tells whether \r is all of a line end.
                var endsInReturn = begun is [.., '\r'];
                var length =
                    endsInReturn ? (piece[at] == '\n' ? 1 : 0)
                    : piece.AsSpan(at).IndexOfAny('\r', '\n') is var end and >= 0 ? end + 1
                    : piece.Length - at;
                begun.Append(piece, at, length);
                at += length;
                if (begun.Length > MaxHeld)
                {
                    throw TableException.LongLine(number);
                }

                if (endsInReturn || begun is [.., '\n'])
                {
                    yield return (number++, begun.ToString());
                    begun.Clear();
                }
            }
        }

        yield return (number, begun.ToString());
    }

    private static int Count(IEnumerable<string> pieces, char separator)
    {
        var (count, isQuoted, isFilled) = (0, false, false);
        foreach (var piece in pieces)
        {
            foreach (var sign in piece)
            {
                isQuoted ^= sign == '"';
                if (sign is '\r' or '\n' && !isQuoted)
                {
                    (count, isFilled) = (count + (isFilled ? 1 : 0), false);
                }
                else
                {
                    isFilled |= sign != separator && sign is not (' ' or '"');
                }
            }
        }

        return count + (isFilled ? 1 : 0);
    }

    /// <summary>Reads up to the closing quote and answers the position after it, in the line that holds it.</summary>
    private static int Quoted(IEnumerator<(int Number, string Text)> lines, int position, StringBuilder cell)
    {
        var opened = lines.Current.Number;
        do
        {
            var text = lines.Current.Text;
            while (position < text.Length)
            {
                var sign = text[position++];
                if (sign == '"')
                {
                    if (position >= text.Length || text[position] != '"')
                    {
                        return position;
                    }

                    position++;
                }

                cell.Append(sign);
            }

            position = 0;
        } while (cell.Length <= MaxHeld && lines.MoveNext());

        throw TableException.Quote(opened);
    }
}
