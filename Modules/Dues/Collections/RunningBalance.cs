using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <summary>A line of a statement in either direction.</summary>
/// <param name="Fen">Without its sign; null where it cannot be read.</param>
/// <param name="Direction">As <see cref="TransferWords.Direction"/>.</param>
internal sealed record Movement(TableRecord Row, DateOnly? Day, string Party, long? Fen, int? Direction)
{
    /// <summary>A cell gave the direction, and not the balance.</summary>
    public bool IsStated { get; } = Direction is not null;

    public decimal? Balance { get; } = TableTotals.Number(Row.Plain(TransferColumn.Balance)) * 100;
}

/// <summary>Holds the lines of one sheet against its balances, which give the direction where no cell does.</summary>
internal static class RunningBalance
{
    private static readonly DoubtCause Differs = new(
        "balance",
        "余额的变化与这笔收入对不上",
        "the balance does not rise by this amount"
    );
    private static readonly DoubtCause EitherWay = new(
        "direction",
        "表格里的支出不带符号，看不出这一笔是收入还是支出",
        "this table writes payments out without a sign, and nothing shows that this one came in"
    );

    public static IEnumerable<Movement> Check(List<Movement> lines, TableReading reading)
    {
        var opening =
            TableTotals.Number(
                Opening
                    .Match(
                        TableText.Tidy(string.Join(' ', lines[0].Row.Sheet.TitleRows.SelectMany(static it => it.Cells)))
                    )
                    .Groups[1]
                    .Value
            ) * 100;
        // Banks list the oldest or the newest first.
        var (down, up) = (Steps(-1), Steps(1));
        var newestFirst = Nullable.Compare(lines[0].Day, lines[^1].Day);
        var order = (newestFirst, Fitting(up), Agreeing(up)).CompareTo((0, Fitting(down), Agreeing(down)));
        var steps = order > 0 ? up : down;
        var hidesOutgoing = lines.Where((it, nth) => it.Direction is null && steps[nth] < 0).Any();
        foreach (var (line, step) in lines.Zip(steps))
        {
            var fits = step is { } by && Math.Abs(by) == line.Fen;
            var direction = line.Direction ?? (fits ? Math.Sign(step!.Value) : null);
            if (direction is null or 1 && line.Fen > 0)
            {
                if (step is not null && step != line.Fen)
                {
                    reading.Doubt(line.Row, Differs);
                }
                else if (line.Direction is null && hidesOutgoing && (step is null || order == 0))
                {
                    reading.Doubt(line.Row, EitherWay);
                }
            }

            yield return line with
            {
                Direction = direction,
            };
        }

        // A line that somebody left out is missing between its neighbours.
        decimal?[] Steps(int earlier) =>
            [
                .. lines.Select(
                    (it, nth) =>
                        lines.ElementAtOrDefault(nth + earlier) is { } before
                        && !reading.Choices.Lines.Contains(new LineChoice(it.Row.Sheet.Name, it.Row.Line + earlier))
                            ? it.Balance - before.Balance
                        : nth == (earlier < 0 ? 0 : lines.Count - 1) ? it.Balance - opening
                        : null
                ),
            ];

        int Fitting(decimal?[] all) =>
            lines.Where((it, nth) => all[nth] is { } step && Math.Abs(step) == it.Fen).Count();

        int Agreeing(decimal?[] all) =>
            lines.Where((it, nth) => all[nth] is { } step && step == it.Fen * (it.Direction ?? 1)).Count();
    }

    private static Regex Opening =>
        field ??= Regexes.Compile("(?:期初|上[期月日]|月初|年初|承前)(?:余额|结[余转存])[: ¥￥]*(-?[0-9][0-9,.]*)");
}
