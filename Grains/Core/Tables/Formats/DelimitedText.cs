using System.Text;

namespace Grains.Core;

/// <summary>
/// Delimited text, RFC 4180: quotes double inside quotes, and quoted cells may hold separators and line ends.
/// </summary>
public static class DelimitedText
{
    /// <summary>Of two that are as common, the earlier separates.</summary>
    private static readonly char[] Separators = ['\t', ',', ';', '|', '，'];

    /// <summary>The one sheet of a text file.</summary>
    public static Table Table(string text)
    {
        // Excel's own way to name the separator, in a line above the table.
        var told = text is ['s', 'e', 'p', '=', var named, '\r' or '\n', ..] ? named : (char?)null;
        var separator = told ?? Separator(text);
        return new Table("", Count(text, separator), Read(text, separator).Skip(told is null ? 0 : 1))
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
    public static IEnumerable<TableRow> Read(string text, char separator)
    {
        var cells = new List<string>(12);
        var cell = new StringBuilder(64);
        int line = 1,
            position = 0;
        while (position < text.Length)
        {
            var start = line;
            cells.Clear();
            int end;
            do
            {
                cell.Clear();
                if (text.AsSpan(Math.Min(position, text.Length)).TrimStart(' ') is ['"', .. var inside])
                {
                    position = Quoted(text, text.Length - inside.Length, cell, ref line);
                }

                end = text.AsSpan(position).IndexOfAny(separator, '\r', '\n') is var rest and >= 0
                    ? position + rest
                    : text.Length;
                cell.Append(text, position, end - position);
                if (cells.Count < Core.Table.ColumnsMost)
                {
                    cells.Add(cell.ToString());
                }
                else if (cell.Length > 0)
                {
                    throw TableException.TooWide(start);
                }

                position = end + 1;
            } while (end < text.Length && text[end] == separator);

            position += text.AsSpan(end).StartsWith("\r\n") ? 1 : 0;
            line++;
            var row = new TableRow(start, [.. cells]);
            if (!row.IsBlank)
            {
                yield return row;
            }
        }
    }

    private static int Count(string text, char separator)
    {
        var (count, isQuoted, isFilled) = (0, false, false);
        foreach (var sign in text)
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

        return count + (isFilled ? 1 : 0);
    }

    /// <summary>Reads up to the closing quote and answers the position after it.</summary>
    private static int Quoted(string text, int position, StringBuilder cell, ref int line)
    {
        var opened = line;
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
            else if (sign == '\n' || (sign == '\r' && (position >= text.Length || text[position] != '\n')))
            {
                line++;
            }

            cell.Append(sign);
        }

        throw TableException.Quote(opened);
    }
}
