using Platform.Core;

namespace Testing;

/// <summary>The property that every import has: whatever a deciding column is called, the result is the same, or the hub asks.</summary>
public static class DecidingColumns
{
    private const int Seed = 2_026;
    private const int Rounds = 6;

    private static readonly string[] Headings = ["其他", "标记", "栏目甲", "补充", "字段三", "备注", "情况", "自定义"];

    /// <param name="clean">CSV that asks nothing.</param>
    /// <param name="deciding">The headings that are renamed.</param>
    /// <param name="against">Cells that speak against the first line, each in a column that is added.</param>
    /// <param name="read">Answers what would be stored.</param>
    public static async Task Hold(
        string clean,
        string[] deciding,
        string[] against,
        Func<string, Task<(string Result, TablePreview Preview)>> read
    )
    {
        var (random, rows) = (new Random(Seed), clean.Split('\n').Select(static it => it.Split(',')).ToList());
        var (right, preview) = await read(clean);
        List<string> breaches = Asks(preview) || right.Length == 0 ? [clean] : [];
        foreach (var heading in deciding.SelectMany(static it => Enumerable.Repeat(it, Rounds)))
        {
            await Try(
                [
                    [.. rows[0].Select(it => it == heading ? AnyHeading() : it)],
                    .. rows.Skip(1),
                ],
                isSame: true
            );
        }

        foreach (var cell in against.SelectMany(static it => Enumerable.Repeat(it, Rounds)))
        {
            await Try(
                [
                    [.. rows[0], AnyHeading()],
                    [.. rows[1], cell],
                    .. rows.Skip(2).Select(static it => (string[])[.. it, ""]),
                ],
                isSame: false
            );
        }

        if (breaches.Count > 0)
        {
            throw new InvalidOperationException(
                $"Read wrongly, and nothing was asked:\n{string.Join("\n\n", breaches.Distinct())}"
            );
        }

        string AnyHeading() => Headings[random.Next(Headings.Length)];

        async Task Try(string[][] table, bool isSame)
        {
            var text = string.Join('\n', table.Select(static it => string.Join(',', it)));
            var (result, shown) = await read(text);
            if (!Asks(shown) && (result == right) != isSame)
            {
                breaches.Add(text);
            }
        }
    }

    private static bool Asks(TablePreview preview) =>
        preview.Problems.Length > 0 || preview.Doubts?.Any(static it => it.Taken == false) == true;
}
