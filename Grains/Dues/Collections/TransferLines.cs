using System.Text.RegularExpressions;
using static Grains.Dues.TransferColumn;

namespace Grains.Dues;

/// <summary>Money that came in and stayed.</summary>
/// <param name="Key">The same in every statement that has this line.</param>
internal sealed record TransferLine(
    string Sheet,
    int Line,
    DateOnly Day,
    string Party,
    string Remark,
    long Fen,
    string Key
);

/// <summary>Reads the incoming lines of a statement. The preview counts the others.</summary>
internal sealed class TransferLines(TableReading reading, string books)
{
    private readonly Dictionary<string, int> _alike = [];

    public List<TransferLine> Read() => [.. reading.Records().Select(Read).OfType<TransferLine>()];

    private TransferLine? Read(TableRecord row)
    {
        var field = row.Sheet.Has(Received) ? Received : Amount;
        var cell = TableText.Squeeze(row.Plain(field));
        // Statements end with counts and sums in whatever columns they fall.
        if (cell.Length == 0 && TableDate.Read(row.Plain(Day)) is null)
        {
            row.PassOver(LineKind.Note);
            return null;
        }

        var fen = Money.Parse(cell.Replace("+", "", StringComparison.Ordinal));
        if (
            cell.Length == 0
            || fen == 0
            || Negative.IsMatch(cell)
            || (row.Sheet.Has(Direction) && !Incoming.IsMatch(row.Plain(Direction)))
        )
        {
            reading.Note("outgoing", "{n} 笔不是收入，不登记", "Lines that are no income and are left out: {n}");
            return null;
        }

        if (
            Unfinished.IsMatch(row.Plain(State))
            || Refund.IsMatch($"{row.Plain(TransferColumn.Type)} {row.Plain(Summary)}")
            || Money.Parse(row.Plain(Refunded)) > 0
        )
        {
            reading.Note(
                "refunded",
                "{n} 笔是退款、已退回或没有完成，不登记",
                "Lines that are refunds, were sent back or are not complete, and are left out: {n}",
                TableReading.PlaceOf(row)
            );
            return null;
        }

        var before = reading.Problems.Count;
        var day = row.Date(Day, reading.Problems);
        if (reading.Problems.Count == before && day is not { IsDay: true })
        {
            reading.Problems.Add(
                new TableProblem(row.Line, "date", "交易时间要写到哪一天", "the date has to name a day").In(Day)
            );
        }

        if (fen is null)
        {
            reading.Problems.Add(
                new TableProblem(
                    row.Line,
                    "amount",
                    "金额应为数字，最多两位小数",
                    "the amount is a number with at most two decimals"
                ).In(field)
            );
        }

        return reading.Problems.Count > before ? null : LineOf(row, day!.Value.First, fen!.Value);
    }

    private TransferLine LineOf(TableRecord row, DateOnly day, long fen)
    {
        var party = AccountNumber.Replace(row.Text(Party), "");
        // A spreadsheet program rounds a long number to 4.2E+27, which tells no two lines apart.
        var number = row.Plain(Number);
        var mark = number.Length > 0 && !number.Contains("E+", StringComparison.OrdinalIgnoreCase) ? number : party;
        var identity = $"{books} {day:O} {fen} {mark}";
        var nth = mark == party ? _alike[identity] = _alike.GetValueOrDefault(identity) + 1 : 0;
        return new TransferLine(
            row.Sheet.Name,
            row.Line,
            day,
            party,
            $"{row.Text(Summary)} {row.Text(Remark)}".Trim(),
            fen,
            DuesCollections.Digest([identity, $"{nth}"])
        );
    }

    private static Regex Incoming =>
        field ??= Regexes.Compile("^(收入?|已收入|贷方?|[转存]入|来账|C|CR)$", RegexOptions.IgnoreCase);

    private static Regex Negative => field ??= Regexes.Compile(@"^[¥￥]?[-−(]");

    private static Regex Unfinished => field ??= Regexes.Compile("退|关闭|失败|撤销|待|过期|处理中");

    private static Regex Refund => field ??= Regexes.Compile("退[款货回还汇]|冲正");

    /// <summary>建设银行 writes 6217…/张三.</summary>
    private static Regex AccountNumber => field ??= Regexes.Compile("^[0-9*]{6,}/");
}
