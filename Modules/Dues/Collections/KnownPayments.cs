namespace Modules.Dues;

/// <summary>The payments that the books have, or that wait for a second officer, however they were entered.</summary>
internal sealed class KnownPayments
{
    private const int KeysAtOnce = 500;

    private readonly Dictionary<string, string> _holders = [];
    private readonly HashSet<(string Member, DateOnly Day, long Fen)> _received = [];

    public static async Task<KnownPayments> Load(
        HubDatabase database,
        HubCalendar calendar,
        string[] members,
        IReadOnlyList<TransferLine> lines,
        DateTimeOffset now
    )
    {
        var known = new KnownPayments();
        var rows = await database.Query<(string Member, long Fen, DateOnly? Day, DateTimeOffset At, string? Line)>(
            $"""
            select member, fen, received_on, at, line from dues_receipt
            where member in {members} and at >= {now.AddYears(-1).AddDays(-1)} and voided_at is null
            union all
            select member, coalesce(fen, 0), received_on, at, line from dues_request where decided_at is null and kind = 'OwnCash'
            """
        );
        foreach (var ofLine in rows.GroupBy(static it => it.Line?.Split('/')[0]))
        {
            foreach (var it in ofLine)
            {
                var day = it.Day ?? calendar.DateOf(it.At);
                known._received.Add((it.Member, day, it.Fen));
                if (ofLine.Key is { } key)
                {
                    known._holders[key] = it.Member;
                    known._received.Add((it.Member, day, ofLine.Sum(static share => share.Fen)));
                }
            }
        }

        // A line may have been booked on another branch's sheet.
        foreach (var keys in lines.SelectMany(static it => new[] { it.Key, it.EarlierKey }).Chunk(KeysAtOnce))
        {
            foreach (
                var (key, member) in await database.Query<(string, string)>(
                    $"select line, member from dues_receipt where line in {keys} and line is not null and voided_at is null"
                )
            )
            {
                known._holders[key] = member;
            }
        }

        return known;
    }

    /// <summary>No two receipts have one key, so each share of a line gets its own.</summary>
    public static string KeyOf(TransferLine line, int share) => share == 0 ? line.Key : $"{line.Key}/{share}";

    /// <summary>For whom the line with this key was booked; null where it was not.</summary>
    public string? HolderOf(string key) => _holders.GetValueOrDefault(key);

    public bool Has(string member, DateOnly day, long fen) => _received.Contains((member, day, fen));
}
